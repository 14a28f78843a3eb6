#include "gui/workspace/runs/variation_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/past_messages.h"
#include "gui/views/sequence/step_story_view.h"
#include "gui/views/topology/topology_view.h"
#include "host/vocabulary.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

VariationView::VariationView(QWidget* parent)
    : QWidget(parent)
    , m_picture(new TopologyView(this))
    , m_story(new StepStoryView(m_reader, this))
{
    setObjectName(QStringLiteral("variation"));
    m_picture->setReadOnly(true);
    m_picture->setMinimumSize(1, 1); // The view must not prevent the window from shrinking.
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeHead());
    column->addWidget(m_picture, 1);
    column->addWidget(makeHairline(this));
    column->addWidget(m_story);
    m_frames.setInterval(std::chrono::milliseconds{40});
    connect(&m_frames, &QTimer::timeout, this, &VariationView::advance);
}

QWidget* VariationView::makeHead()
{
    auto* head = new QFrame(this);
    head->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(18, 10, 14, 10);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    for (auto** label : {&m_title, &m_summary, &m_details}) {
        *label = new WrapLabel(head);
        (*label)->setTextFormat(Qt::PlainText);
        texts->addWidget(*label);
    }
    m_title->setProperty("role", "muted");
    m_details->setProperty("role", "muted");
    m_summary->setObjectName(QStringLiteral("variationSummary"));
    m_summary->setFont(Theme::font(1.38, QFont::DemiBold));
    row->addLayout(texts, 1);
    m_play = new QPushButton(this);
    m_play->setObjectName(QStringLiteral("variationPlay"));
    m_back = new QPushButton(this);
    m_back->setObjectName(QStringLiteral("variationBack"));
    auto* buttons = new QVBoxLayout;
    buttons->setSpacing(4);
    buttons->addWidget(m_play);
    buttons->addWidget(m_back);
    row->addLayout(buttons);
    connect(m_play, &QPushButton::clicked, this, [this] { isPlaying() ? showEnd() : play(); });
    connect(m_back, &QPushButton::clicked, this, &VariationView::backWanted);
    return head;
}

void VariationView::showPlayed(const PlayedVariationPtr& played, const Texts& texts)
{
    m_played = played;
    m_texts = texts;
    m_story->clear();
    m_state.clear();
    m_state.add(played->events);
    m_reader.clear();
    for (const auto& event : played->events) {
        if (event.kind != kind::stepStarted && event.kind != kind::stepPassed) // These are not the student's steps.
            m_reader.take(event);
    }
    m_title->setText(tr("Simulation: %1").arg(texts.title));
    m_back->setText(shownName(texts.back));
    showEnd();
}

void VariationView::play()
{
    m_summary->setText(m_texts.question.isEmpty() ? m_texts.title : m_texts.question);
    m_details->setText(QStringLiteral(" ")); // Keeps the line's height, so the topology view does not move.
    m_play->setText(tr("Skip to the end"));
    m_playing.start();
    m_frames.start();
    advance();
}

void VariationView::advance()
{
    constexpr double secondsMax = 15;
    const auto from = m_played->frames.front()->now, end = m_played->frames.back()->now;
    const double speed = std::max(1.0, seconds(end - from) / secondsMax);
    const Time moment = from + std::chrono::milliseconds{qRound64(double(m_playing.elapsed()) * speed)};
    if (moment >= end)
        return showEnd();
    showMoment(moment);
    // A message arrives just as its effect appears.
    m_picture->showMessages(messagesAt(m_played->events, moment + pastMessageTime));
}

void VariationView::showEnd()
{
    m_frames.stop();
    m_summary->setText(shownText(m_played->summary));
    m_details->setText(shownText(m_played->details) + u' ');
    m_play->setText(tr("Watch it happen"));
    showMoment(m_played->frames.back()->now);
    m_picture->showMessages({});
    Q_EMIT ended(m_summary->text());
}

void VariationView::showMoment(Time moment)
{
    const auto& frames = m_played->frames;
    const auto later = std::ranges::upper_bound(frames, moment, {}, [](const auto& frame) { return frame->now; });
    const auto& frame = *std::prev(later);
    if (std::exchange(m_shown, frame) == frame)
        return;
    m_picture->showSnapshot(frame, m_state.at(*frame, m_played->picture));
    const auto passedAt = later == frames.end() ? frame->now : zeroTime;
    m_story->showPart({.from = frames.front()->now, .passedAt = passedAt, .until = frame->now}, *frame);
}

void VariationView::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Escape)
        return QWidget::keyPressEvent(event);
    Q_EMIT backWanted();
}

void VariationView::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    if (isPlaying())
        showEnd();
}

void VariationView::resizeEvent(QResizeEvent* event)
{
    constexpr double storyShare = 0.27;
    QWidget::resizeEvent(event);
    m_story->setMaximumHeight(std::max(m_story->minimumSizeHint().height(), int(height() * storyShare)));
}

} // namespace halab::app
