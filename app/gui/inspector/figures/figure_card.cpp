#include "gui/inspector/figures/figure_card.h"

#include "gui/inspector/figures/figure_view.h"
#include "gui/inspector/query/lab_chart.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QResizeEvent>

namespace halab::app {

namespace {

/// The minimum card width, in characters, for putting the table next to the chart.
constexpr double sideBySideCharsMin = 44;

} // namespace

FigureCard::FigureCard(const QString& title, LabChart* chart, FigureView* table, QWidget* parent)
    : QFrame(parent)
    , m_table(table)
{
    setProperty("card", "true");
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(16, 12, 16, 14);
    m_column->setSpacing(8);
    buildHeader(title);
    m_placeholderLabel = makePlainLabel({}, "muted", this);
    m_placeholderLabel->hide();
    m_column->addWidget(m_placeholderLabel);

    m_body = new QWidget(this);
    m_bodyLayout = new QHBoxLayout(m_body);
    m_bodyLayout->setContentsMargins(0, 0, 0, 0);
    m_bodyLayout->setSpacing(16);
    m_chartPane = new QWidget(m_body);
    auto* left = new QVBoxLayout(m_chartPane);
    left->setContentsMargins(0, 0, 0, 0);
    left->setSpacing(4);
    chart->setParent(m_chartPane);
    left->addWidget(chart, 1);
    m_legendRow = new QWidget(m_chartPane);
    new FlowLayout(m_legendRow, 14, 2);
    left->addWidget(m_legendRow);
    m_bodyLayout->addWidget(m_chartPane, 6);
    auto* right = new QVBoxLayout;
    right->setSpacing(6);
    table->setParent(m_body);
    right->addWidget(table);
    m_summaryLabel = makePlainLabel({}, "title", m_body);
    right->addWidget(m_summaryLabel);
    m_detailLabel = makePlainLabel({}, "muted", m_body);
    right->addWidget(m_detailLabel);
    right->addStretch(1);
    m_bodyLayout->addLayout(right, 5);
    m_column->addWidget(m_body);
    const auto applyTheme = [this] {
        m_csvButton->setIcon(symbolIcon(Symbol::Copy, Theme::instance().colors().text));
        updateLayout();
    };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void FigureCard::buildHeader(const QString& title)
{
    m_headerLayout = new QHBoxLayout;
    m_headerLayout->setSpacing(10);
    m_column->addLayout(m_headerLayout);
    m_title = new QLabel(title, this);
    m_title->setFont(Theme::font(1.08, QFont::DemiBold));
    m_subtitle = new ElidedLabel(this);
    m_subtitle->setProperty("role", "muted");
    m_subtitle->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_toolRow = new QWidget(this);
    m_toolLayout = new QHBoxLayout(m_toolRow);
    m_toolLayout->setContentsMargins(0, 0, 0, 0);
    m_toolRow->hide();
    m_csvButton = makePushButton(this, "copyCsv", tr("CSV"));
    m_csvButton->setAccessibleName(tr("Copy as CSV"));
    m_csvButton->setToolTip(tr("Copies the figures for a spreadsheet"));
    connect(m_csvButton, &QPushButton::clicked, this, &FigureCard::csvCopyRequested);
}

void FigureCard::setTitle(const QString& title) { m_title->setText(sanitizeLine(title)); }

void FigureCard::setSubtitle(const QString& text)
{
    m_subtitle->setText(sanitizeLine(text));
    m_subtitle->setVisible(!text.isEmpty());
}

void FigureCard::addTool(QWidget* tool)
{
    m_toolLayout->addWidget(tool);
    m_toolRow->show();
}

void FigureCard::setLegend(const QList<LegendEntry>& entries)
{
    while (m_legendLabels.size() < entries.size()) {
        m_legendLabels << new LegendLabel(m_legendRow);
        m_legendRow->layout()->addWidget(m_legendLabels.last());
    }
    for (qsizetype i = 0; i < m_legendLabels.size(); ++i) {
        m_legendLabels[i]->setVisible(i < entries.size());
        if (i < entries.size())
            m_legendLabels[i]->show(entries[i].swatch, entries[i].color, entries[i].text);
    }
}

void FigureCard::setSummary(const QString& summary, const QString& detail)
{
    m_summaryLabel->setText(sanitizeText(summary));
    m_detailLabel->setText(sanitizeText(detail));
    m_detailLabel->setVisible(!detail.isEmpty());
    setAccessibleName(sanitizeLine(m_title->text()));
    setAccessibleDescription(sanitizeText(summary + u'\n' + m_table->table().accessibleText()));
    shareWidth();
}

/// Gives the table beside the chart as much of the width as its texts need, within limits.
void FigureCard::shareWidth()
{
    const int percent = std::clamp(110 * m_table->preferredWidth() / std::max(width(), 1), 45, 65);
    m_bodyLayout->setStretch(0, 100 - percent);
    m_bodyLayout->setStretch(1, percent);
}

void FigureCard::setPlaceholder(const QString& text)
{
    m_placeholderLabel->setText(sanitizeText(text));
    m_placeholderLabel->setVisible(!text.isEmpty());
    m_body->setVisible(text.isEmpty());
    m_csvButton->setVisible(text.isEmpty());
}

void FigureCard::setChartHidden(bool hidden) { m_chartPane->setVisible(!hidden); }

void FigureCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        updateLayout();
}

void FigureCard::updateLayout()
{
    const bool isWide = width() >= sideBySideCharsMin * Theme::letter();
    m_title->setWordWrap(!isWide);
    shareWidth();
    m_chartPane->setFixedHeight(Theme::letter() * (isWide ? 18 : 14));
    m_bodyLayout->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    for (QWidget* part : std::initializer_list<QWidget*>{m_title, m_subtitle, m_toolRow, m_csvButton}) {
        m_headerLayout->removeWidget(part);
        m_column->removeWidget(part);
    }
    m_headerLayout->addWidget(m_title, isWide ? 0 : 1);
    if (isWide) {
        m_headerLayout->addWidget(m_subtitle, 1);
        m_headerLayout->addWidget(m_toolRow);
    } else {
        m_column->insertWidget(1, m_subtitle);
        m_column->insertWidget(2, m_toolRow);
    }
    m_headerLayout->addWidget(m_csvButton);
}

} // namespace halab::app
