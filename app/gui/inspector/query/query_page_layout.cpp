// The page's widgets and where they stand.

#include "gui/inspector/expression/expression_editor.h"
#include "gui/inspector/query/answer_table.h"
#include "gui/inspector/query/answer_texts.h"
#include "gui/inspector/query/chart_legend.h"
#include "gui/inspector/query/example_button.h"
#include "gui/inspector/query/query_page.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/button_menu.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/named_field.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/spinner.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// A button that stays pressed.
QToolButton* pageToggle(QWidget* parent, const char* name, const QString& text, const QString& tip)
{
    auto* toggle = makeIconButton(parent, name, tip, {});
    toggle->setText(text);
    toggle->setProperty("kind", "toggle");
    toggle->setCheckable(true);
    return toggle;
}

QToolButton* stepButton(QWidget* parent, const QString& text, const QString& tip)
{
    auto* button = makeIconButton(parent, "", tip, {});
    button->setText(text);
    button->setProperty("kind", "step");
    return button;
}

NamedField* timeField(QWidget* parent, const char* name, const QString& title, const QString& widest,
    const QString& accessible, const QString& tip)
{
    auto* field = new NamedField(title, widest, parent);
    field->setObjectName(QString::fromLatin1(name));
    field->setAccessibleName(accessible);
    field->setToolTip(tip);
    return field;
}

} // namespace

void QueryPage::makeEditor(QVBoxLayout* column)
{
    m_editor = new ExpressionEditor(this);
    column->addWidget(m_editor);
    m_fault = makePlainLabel({}, "error", this);
    m_fault->setObjectName(QStringLiteral("expressionFault"));
    m_fault->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_fault->hide();
    column->addWidget(m_fault);
}

/// What is wanted: a table or a chart, of this expression or an earlier one.
void QueryPage::makeCommands(QVBoxLayout* column)
{
    m_tabs = new TabStrip(this, TabStrip::Look::Segments);
    m_tabs->setObjectName(QStringLiteral("expressionTabs"));
    m_tabs->setTabs({{QStringLiteral("table"), tr("Table")}, {QStringLiteral("chart"), tr("Chart")}});
    m_historyButton = makeIconButton(this, "expressionHistory", tr("Earlier expressions and examples"), {});
    m_historyButton->setToolTip(tr("Earlier expressions and examples (Up in the editor)"));
    m_historyButton->setProperty("kind", "icon");
    m_historyMenu = new QMenu(m_historyButton);
    m_historyMenu->setToolTipsVisible(true);
    attachPopupMenu(*m_historyButton, m_historyMenu);
    connect(m_historyMenu, &QMenu::aboutToShow, this, &QueryPage::fillHistoryMenu);
    m_evaluate = makePushButton(this, "evaluate", tr("Evaluate"));
    m_evaluate->setProperty("kind", "primary");
    m_evaluate->setToolTip(tr("Enter evaluates, Shift+Enter starts a new line"));
    m_cancel = makePushButton(this, "cancelQuery", tr("Cancel"));
    m_cancel->setToolTip(tr("Stop the evaluation (Esc)"));
    m_cancel->hide();
    auto* row = new QHBoxLayout;
    row->setSpacing(4);
    row->addWidget(m_tabs);
    row->addStretch(1);
    row->addWidget(m_historyButton);
    row->addWidget(m_evaluate);
    row->addWidget(m_cancel);
    column->addLayout(row);
}

/// Reads as a sentence: last 5m, until now, step auto. Behind it is how the answer is shown.
void QueryPage::makeTimeRow(QVBoxLayout* column)
{
    auto* timeRow = new QWidget(this);
    auto* row = new FlowLayout(timeRow, 6, 6);
    m_rangeBox = new QWidget(timeRow);
    auto* range = new QHBoxLayout(m_rangeBox);
    range->setContentsMargins(0, 0, 0, 0);
    range->setSpacing(2);
    m_shorter = stepButton(m_rangeBox, QStringLiteral("−"), tr("Shorter range"));
    m_range = timeField(m_rangeBox, "expressionRange", tr("last"), QStringLiteral("30m"), tr("Range of the chart"),
        tr("How far back: 30s, 5m, 1h …"));
    m_longer = stepButton(m_rangeBox, QStringLiteral("+"), tr("Longer range"));
    range->addWidget(m_shorter);
    range->addWidget(m_range);
    range->addWidget(m_longer);
    m_end = timeField(timeRow, "expressionEnd", tr("until"), QStringLiteral("00:00"), tr("End of the range"),
        tr("Empty means now. You can also write a lab time such as 01:48, a Unix time or an RFC 3339 time"));
    m_step = timeField(timeRow, "expressionStep", tr("step"), QStringLiteral("auto"), tr("Step of the chart"),
        tr("Time between two points: 1s, 15s, 1m … Empty means a step that fits the range"));
    m_end->setPlaceholderText(tr("now"));
    m_step->setPlaceholderText(tr("auto"));
    m_stacked = pageToggle(timeRow, "expressionStacked", tr("Stacked"), tr("Stack the series on top of each other"));
    m_labels = pageToggle(timeRow, "expressionLabels", tr("Columns"), tr("Show each label in its own column"));
    for (QWidget* widget : std::initializer_list<QWidget*>{m_rangeBox, m_end, m_step, m_stacked, m_labels})
        row->addWidget(widget);
    column->addWidget(timeRow);
}

/// What the answer cost, or that it is being waited for.
void QueryPage::makeStatus(QVBoxLayout* column)
{
    m_running = new QWidget(this);
    m_running->setObjectName(QStringLiteral("expressionRunning"));
    auto* waiting = new QHBoxLayout(m_running);
    waiting->setContentsMargins(0, 0, 0, 0);
    waiting->addWidget(new Spinner(m_running));
    m_runningText = new QLabel(m_running);
    m_runningText->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    waiting->addWidget(m_runningText, 1);
    m_running->hide();
    m_status = makePlainLabel({}, "muted", this);
    m_status->setObjectName(QStringLiteral("expressionStatus"));
    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column->addWidget(m_running);
    column->addWidget(m_status);
}

void QueryPage::makeAnswer(QVBoxLayout* column)
{
    m_pages = new QStackedWidget(this);
    m_table = new AnswerTable(m_pages);
    m_chartPage = new QWidget(m_pages);
    auto* chart = new QVBoxLayout(m_chartPage);
    chart->setContentsMargins(0, 0, 0, 0);
    chart->setSpacing(4);
    m_chart = new RangeChart(m_chartPage);
    m_legend = new ChartLegend(*m_chart, m_chartPage);
    auto* copy = m_chart->addAction(tr("&Copy the values as a table"));
    copy->setShortcut(QKeySequence::Copy);
    copy->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_chart->setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(copy, &QAction::triggered, this, [this] {
        AnswerModel values;
        values.show(m_chart->answer(), labStart());
        QGuiApplication::clipboard()->setText(values.asText());
    });
    chart->addWidget(m_chart, 1);
    chart->addWidget(m_legend);
    m_messagePage = makeMessagePage();
    for (QWidget* page : {static_cast<QWidget*>(m_table), m_chartPage, m_messagePage})
        m_pages->addWidget(page);
    column->addWidget(m_pages, 1);
}

QWidget* QueryPage::makeMessagePage()
{
    auto* area = makeVerticalScrollArea(m_pages);
    area->setFrameShape(QFrame::NoFrame);
    area->setMinimumHeight(QFontMetrics(Theme::font()).height() * 8);
    auto* inside = new QWidget(area);
    auto* column = new QVBoxLayout(inside);
    column->setContentsMargins(0, 4, 0, 4);
    column->setSpacing(6);
    m_messageTitle = new WrapLabel(inside);
    m_messageTitle->setObjectName(QStringLiteral("expressionMessageTitle"));
    m_messageTitle->setFont(Theme::font(1.0, QFont::DemiBold));
    m_message = makeSelectableLabel({}, inside);
    m_message->setObjectName(QStringLiteral("expressionMessage"));
    column->addWidget(m_messageTitle);
    column->addWidget(m_message);
    m_examples = new QWidget(inside);
    auto* list = new QVBoxLayout(m_examples);
    list->setContentsMargins(0, 0, 0, 0);
    list->setSpacing(2);
    for (const auto& example : exampleExpressions()) {
        auto* button = new ExampleButton(example.expression, example.about, m_examples);
        connect(button, &ExampleButton::clicked, this, [this, text = example.expression] { ask(text); });
        list->addWidget(button);
    }
    column->addWidget(m_examples);
    column->addStretch(1);
    area->setWidget(inside);
    return area;
}

void QueryPage::fillHistoryMenu()
{
    m_historyMenu->clear();
    const QFontMetrics metrics(Theme::font());
    const auto add = [&](QMenu* menu, const QString& expression, const QString& tip) {
        auto shown = metrics.elidedText(expression.simplified(), Qt::ElideMiddle, metrics.averageCharWidth() * 70);
        auto* action = menu->addAction(sanitizeLabel(shown), this, [this, expression] { ask(expression); });
        action->setToolTip(tip);
    };
    constexpr qsizetype shownMax = 15;
    for (const auto& entry : m_history.entries().mid(0, shownMax))
        add(m_historyMenu, entry, entry);
    if (!m_history.entries().isEmpty())
        m_historyMenu->addSeparator();
    auto* examples = m_historyMenu->addMenu(tr("&Examples"));
    examples->setToolTipsVisible(true);
    for (const auto& example : exampleExpressions())
        add(examples, example.expression, example.about);
    auto* clear = m_historyMenu->addAction(tr("&Clear the history"), this, [this] { m_history.clear(); });
    clear->setEnabled(!m_history.entries().isEmpty());
}

void QueryPage::applyTheme()
{
    m_historyButton->setIcon(symbolIcon(Symbol::Clock, Theme::instance().colors().text));
}

} // namespace halab::app
