// Builds the widgets of DrillPage and adapts their layout to the window size.

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/accessibility/focus_order.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/drill/drill_details_view.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/drill/drill_table.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/workspace/panes/run_header_bar.h"

#include <QProgressBar>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// Size thresholds of the drill page, in multiples of the font size. A narrower page shows one tab at a time and hides
/// the summary. A shorter page hides the summary and the legend.
constexpr int drillWideWidthMin = 76, drillTallHeightMin = 44;

template <class Widget> Widget* withObjectName(Widget* widget, const char* name)
{
    widget->setObjectName(QString::fromLatin1(name));
    return widget;
}

template <class Label> Label* makeMutedLabel(QWidget* parent, const char* name)
{
    auto* label = withObjectName(new Label(parent), name);
    label->setProperty("role", "muted");
    return label;
}

QVBoxLayout* makeCardLayout(QWidget* parent, int margin)
{
    auto* card = makeCardBox(parent);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(margin, margin, margin, margin);
    column->setSpacing(2);
    return column;
}

} // namespace

DrillPage::DrillPage(QWidget* parent)
    : QWidget(parent)
    , m_runner(new AsyncDrillRunner(this))
    , m_header(new RunHeaderBar(this))
    , m_announcer(new Announcer(this))
{
    setObjectName(QStringLiteral("drillPage"));
    buildHeader();
    auto* body = new QVBoxLayout;
    body->setContentsMargins(12, 10, 12, 8);
    body->setSpacing(6);
    body->addWidget(makeVerdict());
    m_tabs = withObjectName(new TabStrip(this), "drillParts");
    m_tabs->setAccessibleName(tr("Parts of this page"));
    auto* row = new QHBoxLayout;
    row->setSpacing(10);
    row->addWidget(makeTable(), 16);
    row->addWidget(makeDetailsPane(), 9);
    body->addWidget(m_tabs);
    body->addLayout(row, 1);
    body->addWidget(makeFooter());
    auto* column = makeTightColumn(this);
    column->addWidget(m_header);
    column->addLayout(body, 1);
    connectSignals();
    updateLayout();
}

void DrillPage::buildHeader()
{
    auto* back = m_header->addButton("drillBack", Symbol::Back, tr("Back"), QStringLiteral("Esc"));
    m_runCountLabel = makeMutedLabel<ElidedLabel>(m_header, "drillRuns");
    m_progress = withObjectName(new QProgressBar(m_header), "drillProgress");
    m_progress->setAccessibleName(tr("Progress of the drill"));
    m_progress->setTextVisible(false);
    m_stopButton = withObjectName(new QPushButton(tr("Cancel"), m_header), "drillStop");
    m_simulatedBadge = makeLineLabel(tr("SIMULATED"), "ok", m_header);
    auto* theme = m_header->addButton("drillTheme", Symbol::Theme, tr("Light or dark"), QStringLiteral("Ctrl+T"));
    m_header->clock()->hide();
    auto* row = m_header->row();
    row->addWidget(back);
    row->addSpacing(4);
    row->addWidget(m_header->title());
    row->addWidget(m_runCountLabel);
    row->addStretch(1);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_progress, m_stopButton, m_simulatedBadge, theme})
        row->addWidget(widget, 0, Qt::AlignVCenter);
    connect(back, &QToolButton::clicked, this, &DrillPage::backRequested);
    connect(theme, &QToolButton::clicked, this, &DrillPage::themeToggleRequested);
}

QWidget* DrillPage::makeVerdict()
{
    auto* column = makeCardLayout(this, 10);
    m_verdictCard = static_cast<QFrame*>(column->parentWidget());
    m_headline = withObjectName(new WrapLabel(m_verdictCard), "drillHeadline");
    m_rows = withObjectName(new WrapLabel(m_verdictCard), "drillRows");
    m_caveats = withObjectName(new WrapLabel(m_verdictCard), "drillCaveats");
    m_deliveries = withObjectName(new WrapLabel(m_verdictCard), "drillDeliveries");
    m_summary = new WrapLabel(m_verdictCard);
    m_noteBox = new QWidget(m_verdictCard);
    m_note = withObjectName(new WrapLabel(m_noteBox), "drillNote");
    m_undoButton = withObjectName(new QPushButton(tr("Undo"), m_noteBox), "drillUndo");
    auto* row = new QHBoxLayout(m_noteBox);
    row->setContentsMargins(0, 2, 0, 0);
    row->addWidget(m_note, 1);
    row->addWidget(m_undoButton);
    for (QWidget* widget :
        std::initializer_list<QWidget*>{m_headline, m_rows, m_caveats, m_summary, m_deliveries, m_noteBox})
        column->addWidget(widget);
    return m_verdictCard;
}

QWidget* DrillPage::makeTable()
{
    auto* column = makeCardLayout(this, 6);
    m_tableBox = column->parentWidget();
    m_table = new DrillTable(m_tableBox);
    m_legend = makeMutedLabel<WrapLabel>(m_tableBox, "drillLegend");
    m_legend->setText(tr("The worst found. Filled: a configuration can prevent it. Outlined: none can."));
    m_legend->setContentsMargins(10, 2, 10, 2);
    column->addWidget(m_table, 1);
    column->addWidget(m_legend);
    return m_tableBox;
}

QWidget* DrillPage::makeDetailsPane()
{
    auto* column = makeCardLayout(this, 6);
    m_detailsPane = column->parentWidget();
    m_details = new DrillDetailsView(m_detailsPane);
    m_buttons = new QWidget(m_detailsPane);
    m_watchButton = withObjectName(new QPushButton(tr("Watch it"), m_buttons), "drillWatch");
    m_watchButton->setProperty("kind", "primary");
    m_fixButton = withObjectName(new QPushButton(tr("Fix it and try again"), m_buttons), "drillFix");
    m_nextFindingButton = withObjectName(new QPushButton(tr("First finding"), m_buttons), "drillNext");
    m_nextFindingButton->setToolTip(tr("Go to the next finding (F8)"));
    m_copyLinkButton = withObjectName(new QPushButton(tr("Copy a link…"), m_buttons), "drillLink");
    auto* buttons = new FlowLayout(m_buttons, 6, 6);
    for (auto* button : {m_watchButton, m_fixButton, m_nextFindingButton, m_copyLinkButton})
        buttons->addWidget(button);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(12, 2, 12, 4);
    row->addWidget(m_buttons);
    column->addWidget(m_details, 1);
    column->addLayout(row);
    return m_detailsPane;
}

QWidget* DrillPage::makeFooter()
{
    auto* footer = new QWidget(this);
    m_limitsBox = new QWidget(footer);
    m_notTriedLabel = makeMutedLabel<ElidedLabel>(m_limitsBox, "drillNotTried");
    m_assumptionsLabel = makeMutedLabel<ElidedLabel>(m_limitsBox, "drillAssumed");
    auto* lines = new QVBoxLayout(m_limitsBox);
    lines->setContentsMargins(4, 0, 0, 0);
    lines->setSpacing(2);
    lines->addWidget(m_notTriedLabel);
    lines->addWidget(m_assumptionsLabel);
    m_tryMoreButton = withObjectName(new QPushButton(tr("Try two failures at once"), footer), "drillPairs");
    m_tryMoreButton->setToolTip(tr("This takes much longer. You can cancel it at any time."));
    auto* row = new QHBoxLayout(footer);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_limitsBox, 1);
    row->addWidget(m_tryMoreButton);
    return footer;
}

void DrillPage::connectSignals()
{
    connect(m_runner, &AsyncDrillRunner::progressed, this, &DrillPage::onDrillUpdate);
    connect(m_runner, &AsyncDrillRunner::recorded, this, [this](const QByteArray& file) {
        const auto finding = m_findingBeingRecorded.value_or(drill::DrillFinding());
        resetRecordingState();
        const auto& findings = m_lastUpdate.result.report.findings;
        const auto* cause = m_lastUpdate.result.causeOf(
            std::size_t(std::ranges::find(findings, finding.id, &drill::DrillFinding::id) - findings.begin()));
        Q_EMIT recordingReady(file, finding, cause ? std::optional(*cause) : std::nullopt);
    });
    connect(m_runner, &AsyncDrillRunner::recordingFailed, this, [this](const QString& error) {
        resetRecordingState();
        showNote(tr("Could not record this run: %1").arg(error));
    });
    connect(m_table, &DrillTable::cellSelectedByUser, this, [this] {
        m_hasUserSelection = true;
        m_shownFindingId.clear();
        if (m_tabs->current() != drill_part::table)
            m_tabs->setCurrent(drill_part::finding);
        showSelection();
    });
    // in a narrow window, the details are on another tab
    for (const auto signal : {&DrillTable::clicked, &DrillTable::activated})
        connect(m_table, signal, this, [this] {
            m_tabs->setCurrent(drill_part::finding);
            focusFirst();
        });
    connect(m_tabs, &TabStrip::currentChanged, this, [this] {
        showSelection();
        updateLayout();
    });
    connect(m_stopButton, &QPushButton::clicked, this, [this] {
        if (m_lastUpdate.isFinished)
            return start(m_options.simultaneousFailures);
        m_isStopped = true;
        m_runner->stop();
    });
    connect(m_tryMoreButton, &QPushButton::clicked, this, [this] { start(m_isResultBorrowed ? 1 : 2); });
    connect(m_watchButton, &QPushButton::clicked, this, &DrillPage::recordSelectedFinding);
    connect(m_copyLinkButton, &QPushButton::clicked, this, &DrillPage::copyLinkRequested);
    connect(m_fixButton, &QPushButton::clicked, this, &DrillPage::applyRepair);
    connect(m_undoButton, &QPushButton::clicked, this, &DrillPage::undoRepair);
    connect(m_nextFindingButton, &QPushButton::clicked, this, [this] { goToFinding(1); });
    const auto addShortcut = [this](const QKeySequence& keys, auto action) {
        new QShortcut(keys, this, this, action, Qt::WidgetWithChildrenShortcut);
    };
    addShortcut(Qt::Key_F8, [this] { goToFinding(1); });
    addShortcut(Qt::SHIFT | Qt::Key_F8, [this] { goToFinding(-1); });
    addShortcut(Qt::Key_Escape, [this] { Q_EMIT backRequested(); });
    connect(&Theme::instance(), &Theme::changed, this, &DrillPage::updateLayout);
}

/// Moves the keyboard focus after recomputing the tab order, because the position of the tab strip depends on the
/// window's width.
bool DrillPage::focusNextPrevChild(bool next)
{
    const auto order = focusOrder(this);
    for (qsizetype i = 1; i < order.size(); ++i)
        setTabOrder(order[i - 1], order[i]);
    return QWidget::focusNextPrevChild(next);
}

void DrillPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

void DrillPage::updateLayout()
{
    const int fontSize = Theme::letter();
    const bool isWide = width() >= drillWideWidthMin * fontSize, isTall = height() >= drillTallHeightMin * fontSize;
    QList<TabStrip::Tab> tabs{{.id = drill_part::finding, .title = tr("Finding")},
        {.id = drill_part::alerts, .title = tr("Alerts"), .about = tr("Who gets what when nothing fails")},
        {.id = drill_part::limits, .title = tr("Limits"), .about = tr("What was not tried, and what was assumed")}};
    if (!isWide)
        tabs.prepend({.id = drill_part::table, .title = tr("Table")});
    m_tabs->setTabs(tabs);
    auto* tabsLayout = static_cast<QBoxLayout*>(isWide ? m_detailsPane->layout() : layout()->itemAt(1)->layout());
    if (tabsLayout->indexOf(m_tabs) < 0) { // put the tabs above the content that they switch
        m_tabs->setContentsMargins(isWide ? 14 : 4, 0, 4, 0);
        tabsLayout->insertWidget(isWide ? 0 : 1, m_tabs);
        m_tabs->show();
    }
    const bool isTable = m_tabs->current() == drill_part::table;
    m_tableBox->setVisible(isWide || isTable);
    m_detailsPane->setVisible(!isTable);
    m_summary->setVisible(isWide && isTall && !m_summary->text().isEmpty());
    m_rows->setVisible(isWide && isTall && !m_rows->text().isEmpty());
    m_deliveries->setVisible(isWide && isTall && !m_deliveries->text().isEmpty());
    m_caveats->setVisible(!m_caveats->text().isEmpty());
    m_legend->setVisible(isTall);
    m_limitsBox->setVisible(isWide);
    m_simulatedBadge->setVisible(isWide);
    m_headline->setFont(Theme::font(isWide && isTall ? 1.5 : 1.1, QFont::DemiBold));
    m_progress->setFixedSize((isWide ? 12 : 3) * fontSize, fontSize / 2);
}

} // namespace halab::app
