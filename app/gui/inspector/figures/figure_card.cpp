#include "gui/inspector/figures/figure_card.h"

#include "gui/inspector/figures/figure_view.h"
#include "gui/inspector/query/lab_chart.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QResizeEvent>

namespace halab::app {

namespace {

/// The minimum card width, in characters, for putting the table next to the chart.
constexpr double besideFrom = 44;

} // namespace

FigureCard::FigureCard(const QString& title, LabChart* chart, FigureView* table, QWidget* parent)
    : QFrame(parent)
    , m_chart(chart)
    , m_table(table)
{
    setProperty("card", "true");
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(16, 12, 16, 14);
    m_column->setSpacing(8);
    makeHead(title);
    m_nothing = new WrapLabel(this);
    m_nothing->setProperty("role", "muted");
    m_nothing->hide();
    m_column->addWidget(m_nothing);

    m_body = new QWidget(this);
    m_columns = new QHBoxLayout(m_body);
    m_columns->setContentsMargins(0, 0, 0, 0);
    m_columns->setSpacing(16);
    m_left = new QWidget(m_body);
    auto* left = new QVBoxLayout(m_left);
    left->setContentsMargins(0, 0, 0, 0);
    left->setSpacing(4);
    chart->setParent(m_left);
    left->addWidget(chart, 1);
    m_keyRow = new QWidget(m_left);
    new FlowLayout(m_keyRow, 14, 2);
    left->addWidget(m_keyRow);
    m_columns->addWidget(m_left, 6);
    auto* right = new QVBoxLayout;
    right->setSpacing(6);
    table->setParent(m_body);
    right->addWidget(table);
    m_first = new WrapLabel(m_body);
    m_first->setProperty("role", "title");
    right->addWidget(m_first);
    m_second = new WrapLabel(m_body);
    m_second->setProperty("role", "muted");
    right->addWidget(m_second);
    right->addStretch(1);
    m_columns->addLayout(right, 5);
    m_column->addWidget(m_body);
    const auto applyTheme = [this] {
        m_csv->setIcon(symbolIcon(Symbol::Copy, Theme::instance().colors().text));
        arrange();
    };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void FigureCard::makeHead(const QString& title)
{
    m_head = new QHBoxLayout;
    m_head->setSpacing(10);
    m_column->addLayout(m_head);
    m_title = new QLabel(title, this);
    m_title->setFont(Theme::font(1.08, QFont::DemiBold));
    m_subtitle = new ElidedLabel(this);
    m_subtitle->setProperty("role", "muted");
    m_subtitle->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_toolRow = new QWidget(this);
    m_tools = new QHBoxLayout(m_toolRow);
    m_tools->setContentsMargins(0, 0, 0, 0);
    m_toolRow->hide();
    m_csv = new QPushButton(tr("CSV"), this);
    m_csv->setObjectName(QStringLiteral("copyCsv"));
    m_csv->setAccessibleName(tr("Copy as CSV"));
    m_csv->setToolTip(tr("Copies the figures for a spreadsheet"));
    connect(m_csv, &QPushButton::clicked, this, &FigureCard::csvWanted);
}

void FigureCard::setTitle(const QString& title) { m_title->setText(shownLine(title)); }

void FigureCard::setSubtitle(const QString& text)
{
    m_subtitle->setText(shownLine(text));
    m_subtitle->setVisible(!text.isEmpty());
}

void FigureCard::addTool(QWidget* tool)
{
    m_tools->addWidget(tool);
    m_toolRow->show();
}

void FigureCard::setKeys(const QList<Key>& keys)
{
    while (m_keys.size() < keys.size()) {
        m_keys << new KeyLabel(m_keyRow);
        m_keyRow->layout()->addWidget(m_keys.last());
    }
    for (qsizetype i = 0; i < m_keys.size(); ++i) {
        m_keys[i]->setVisible(i < keys.size());
        if (i < keys.size())
            m_keys[i]->show(keys[i].sign, keys[i].color, keys[i].text);
    }
}

void FigureCard::setWords(const QString& first, const QString& second)
{
    m_first->setText(shownText(first));
    m_second->setText(shownText(second));
    m_second->setVisible(!second.isEmpty());
    setAccessibleName(shownLine(m_title->text()));
    setAccessibleDescription(shownText(first + u'\n' + m_table->table().spoken()));
}

void FigureCard::setNothing(const QString& text)
{
    m_nothing->setText(shownText(text));
    m_nothing->setVisible(!text.isEmpty());
    m_body->setVisible(text.isEmpty());
    m_csv->setVisible(text.isEmpty());
}

void FigureCard::setChartHidden(bool hidden) { m_left->setVisible(!hidden); }

void FigureCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        arrange();
}

void FigureCard::arrange()
{
    const bool isBeside = width() >= besideFrom * Theme::letter();
    m_title->setWordWrap(!isBeside);
    m_left->setFixedHeight(Theme::letter() * (isBeside ? 18 : 14));
    m_columns->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    for (QWidget* part : std::initializer_list<QWidget*>{m_title, m_subtitle, m_toolRow, m_csv}) {
        m_head->removeWidget(part);
        m_column->removeWidget(part);
    }
    m_head->addWidget(m_title, isBeside ? 0 : 1);
    if (isBeside) {
        m_head->addWidget(m_subtitle, 1);
        m_head->addWidget(m_toolRow);
    } else {
        m_column->insertWidget(1, m_subtitle);
        m_column->insertWidget(2, m_toolRow);
    }
    m_head->addWidget(m_csv);
}

} // namespace halab::app
