#include "gui/learn/report/takeaway_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/card_panels.h"
#include "gui/views/lanes/lane_view.h"
#include "gui/views/sequence/timeline_rows.h"

#include <QBoxLayout>

#include <cmath>

namespace halab::app {

namespace {

QWidget* makeRunPanel(const TakeawayCard::Run& run, QWidget* parent)
{
    auto* panel = makeCardPanel(parent);
    auto* header = new QHBoxLayout;
    static_cast<QBoxLayout*>(panel->layout())->addLayout(header);
    auto* title = makePlainLabel(sanitizeLine(run.title), "", panel);
    auto* result = makePlainLabel(sanitizeLine(describeCardResult(run)), "", panel);
    result->setObjectName(QStringLiteral("cardResult"));
    result->setAlignment(Qt::AlignRight);
    for (auto* label : {title, result}) {
        label->setFont(Theme::font(1.1, QFont::DemiBold));
        header->addWidget(label, label == result ? 2 : 1);
    }
    result->setHidden(result->text().isEmpty());
    Lanes lanes{.labStart = run.labStart, .from = run.from, .to = run.to};
    for (const auto& row : run.rows)
        lanes.rows.push_back(makeTimelineLane(row, run.from, run.to));
    auto* view = new LaneView(panel);
    view->setAccessibleName(title->text());
    view->setLanes(std::move(lanes));
    constexpr qreal linesPerRow = 1.25; // leaves room for entries that overlap
    view->setFixedHeight(int(
        view->sizes().axisHeight + std::ceil(linesPerRow * qreal(run.rows.size()) + 1) * view->sizes().lineHeightMin));
    panel->layout()->addWidget(view);
    static_cast<QBoxLayout*>(panel->layout())->addStretch(1);
    return panel;
}

} // namespace

TakeawayView::TakeawayView(const TakeawayCard& card, const QString& heading, QWidget* parent)
    : QFrame(parent)
    , m_runs(new QHBoxLayout)
{
    setObjectName(QStringLiteral("takeawayCard"));
    setProperty("card", true);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(22, 18, 22, 20);
    column->setSpacing(8);
    column->addWidget(makePlainLabel(heading, "section", this));
    auto* sentence = makePlainLabel(sanitizeLine(card.sentence), "", this);
    sentence->setFont(Theme::font(1.6, QFont::Bold));
    setAccessibleName(sentence->text());
    column->addWidget(sentence);
    if (!card.description.empty())
        column->addWidget(makePlainLabel(sanitizeLine(card.description), "muted", this));
    column->addLayout(m_runs);
    for (const auto& run : card.runs)
        m_runs->addWidget(makeRunPanel(run, this), 1);
    if (!card.changedLines.empty()) {
        column->addWidget(makePlainLabel(tr("YOUR CHANGE"), "section", this));
        column->addWidget(makeChangePanel(card.changedLines, this));
    }
    if (!card.moves.empty())
        column->addWidget(makePlainLabel(tr("Your actions: %1").arg(sanitizeLine(card.moves)), "", this));
}

void TakeawayView::resizeEvent(QResizeEvent* event)
{
    constexpr int runWidthMinEm = 28;
    const bool fitsSideBySide = width() >= m_runs->count() * runWidthMinEm * Theme::letter();
    m_runs->setDirection(fitsSideBySide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    QFrame::resizeEvent(event);
}

} // namespace halab::app
