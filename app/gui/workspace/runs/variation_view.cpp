#include "gui/workspace/runs/variation_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/past_messages.h"
#include "gui/views/sequence/step_timeline_view.h"
#include "gui/views/story/story_page.h"
#include "gui/views/topology/topology_view.h"
#include "host/vocabulary.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

VariationView::VariationView(QWidget* parent)
    : QWidget(parent)
    , m_topologyView(new TopologyView(this))
    , m_story(new StepTimelineView(m_timelineReader, this))
{
    setObjectName(QStringLiteral("variation"));
    m_topologyView->setReadOnly(true);
    m_topologyView->setMinimumSize(1, 1); // The view must not prevent the window from shrinking.
    auto* column = makeTightColumn(this);
    column->addWidget(makeHeader());
    column->addWidget(m_topologyView, 1);
    column->addWidget(makeHairline(this));
    column->addWidget(m_story);
    m_frameTimer.setInterval(std::chrono::milliseconds{40});
    connect(&m_frameTimer, &QTimer::timeout, this, &VariationView::advancePlayback);
    connect(m_topologyView, &TopologyView::whyRequested, this, &VariationView::explain);
}

QWidget* VariationView::makeHeader()
{
    auto [header, row] = makePageBar(this, "topBar", {18, 10, 14, 10});
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    m_title = makePlainLabel({}, "muted", header);
    m_summary = makePlainLabel({}, "", header);
    m_details = makePlainLabel({}, "muted", header);
    for (auto* label : {m_title, m_summary, m_details})
        texts->addWidget(label);
    m_summary->setObjectName(QStringLiteral("variationSummary"));
    m_summary->setFont(Theme::font(1.38, QFont::DemiBold));
    row->addLayout(texts, 1);
    m_playButton = new QPushButton(this);
    m_playButton->setObjectName(QStringLiteral("variationPlay"));
    m_backButton = new QPushButton(this);
    m_backButton->setObjectName(QStringLiteral("variationBack"));
    m_closeWhyButton = makePushButton(this, "variationCloseWhy", tr("Close the explanation"));
    row->addWidget(m_closeWhyButton, 0, Qt::AlignBottom);
    m_closeWhyButton->hide();
    connect(m_closeWhyButton, &QPushButton::clicked, this, &VariationView::closeExplanation);
    auto* buttons = new QVBoxLayout;
    buttons->setSpacing(4);
    buttons->addWidget(m_playButton);
    buttons->addWidget(m_backButton);
    row->addLayout(buttons);
    connect(m_playButton, &QPushButton::clicked, this, [this] { isPlaying() ? showEnd() : play(); });
    connect(m_backButton, &QPushButton::clicked, this, &VariationView::backRequested);
    return header;
}

void VariationView::showPlayed(const PlayedVariationPtr& played, const Texts& texts)
{
    closeExplanation();
    m_played = played;
    m_texts = texts;
    m_story->clear();
    m_state.clear();
    m_state.add(played->events);
    m_timelineReader.clear();
    for (const auto& event : played->events) {
        if (event.kind != kind::stepStarted && event.kind != kind::stepPassed) // These are not the student's steps.
            m_timelineReader.onEvent(event);
    }
    m_title->setText(tr("Simulation: %1").arg(texts.title));
    m_backButton->setText(sanitizeLabel(texts.backLabel));
    showEnd();
}

void VariationView::play()
{
    closeExplanation();
    m_summary->setText(m_texts.question.isEmpty() ? m_texts.title : m_texts.question);
    m_details->setText(QStringLiteral(" ")); // Keeps the line's height, so the topology view does not move.
    m_playButton->setText(tr("Skip to the end"));
    m_playbackClock.start();
    m_frameTimer.start();
    advancePlayback();
}

void VariationView::advancePlayback()
{
    constexpr double secondsMax = 15;
    const auto from = m_played->frames.front()->now, end = m_played->frames.back()->now;
    const double speed = std::max(1.0, seconds(end - from) / secondsMax);
    const Time moment = from + std::chrono::milliseconds{qRound64(double(m_playbackClock.elapsed()) * speed)};
    if (moment >= end)
        return showEnd();
    showMoment(moment);
    // A message arrives just as its effect appears.
    m_topologyView->showMessages(messagesAt(m_played->events, moment + pastMessageTravelTime));
}

void VariationView::showEnd()
{
    m_frameTimer.stop();
    m_summary->setText(sanitizeText(m_played->summary));
    m_details->setText(sanitizeText(m_played->details) + u' ');
    m_playButton->setText(tr("Watch it happen"));
    showMoment(m_played->frames.back()->now);
    m_topologyView->showMessages({});
    Q_EMIT ended(m_summary->text());
}

void VariationView::showMoment(Time moment)
{
    const auto& frames = m_played->frames;
    const auto nextFrame = std::ranges::upper_bound(frames, moment, {}, [](const auto& frame) { return frame->now; });
    const auto& frame = *std::prev(nextFrame);
    if (std::exchange(m_shownFrame, frame) == frame)
        return;
    m_topologyView->showSnapshot(frame, m_state.at(*frame, m_played->diagram));
    const auto passedAt = nextFrame == frames.end() ? frame->now : zeroTime;
    m_story->showPart({.from = frames.front()->now, .passedAt = passedAt, .until = frame->now}, *frame);
}

void VariationView::explain(const QString& group, const QString& received)
{
    if (isPlaying())
        showEnd();
    if (!m_whyPage) {
        m_whyPage = new StoryPage(this);
        m_whyPage->embedInPane();
        m_whyPage->setMinimumSize(1, 1);
        static_cast<QVBoxLayout*>(layout())->addWidget(m_whyPage, 1);
        connect(m_whyPage, &StoryPage::backRequested, this, &VariationView::closeExplanation);
        connect(m_whyPage, &StoryPage::eventRequested, this, &VariationView::showEventMoment);
    }
    m_whyPage->readEvents(m_played->events, m_played->frames.back()->startedAt);
    m_whyPage->showStoryOf(group, {}, received);
    m_story->hide();
    m_whyPage->show();
    m_closeWhyButton->show();
    m_whyPage->focusFirst();
}

void VariationView::closeExplanation()
{
    if (!m_whyPage || m_whyPage->isHidden())
        return;
    if (isAncestorOf(QApplication::focusWidget()))
        m_backButton->setFocus(Qt::OtherFocusReason);
    m_whyPage->hide();
    m_closeWhyButton->hide();
    m_story->show();
    showMoment(m_played->frames.back()->now);
}

void VariationView::showEventMoment(EventId id)
{
    if (const auto event = std::ranges::find(m_played->events, id, &Event::id); event != m_played->events.end())
        showMoment(std::max(event->at, m_played->frames.front()->now));
}

void VariationView::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Escape)
        return QWidget::keyPressEvent(event);
    Q_EMIT backRequested();
}

void VariationView::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    if (isPlaying())
        showEnd();
}

void VariationView::resizeEvent(QResizeEvent* event)
{
    constexpr double timelineShare = 0.27;
    QWidget::resizeEvent(event);
    m_story->setMaximumHeight(std::max(m_story->minimumSizeHint().height(), int(height() * timelineShare)));
}

} // namespace halab::app
