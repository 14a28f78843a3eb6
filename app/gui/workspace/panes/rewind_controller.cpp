#include "gui/workspace/panes/rewind_controller.h"

#include "common/lab_time.h"
#include "common/node_state/trial_picture.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/session/past_messages.h"
#include "gui/session/past_moment.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/sequence_page.h"
#include "gui/views/sequence/sequence_view.h"
#include "gui/views/time_controls/time_bar.h"
#include "gui/views/time_controls/time_controls.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/evidence_pane.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"

#include <QWidget>

#include <algorithm>

namespace halab::app {

namespace {

static_assert(ViewHistory::bytesMax + EventModel::bytesMax <= 60'000'000, "what the past of a run may take");

} // namespace

RewindController::RewindController(LabAccess& lab, const Panes& panes, QWidget* parent)
    : QObject(parent)
    , m_panes(panes)
    , m_timeControls(new TimeControls(m_playhead, parent))
    , m_sequence(new SequencePage(panes.events, m_playhead, parent))
    , m_evidence(new EvidencePane(lab, m_stateHistory, parent))
{
    panes.inspector.setModel(m_stateHistory.alerting());
    m_refreshTimer.setSingleShot(true);
    m_refreshTimer.setInterval(0);
    connect(&m_refreshTimer, &QTimer::timeout, this, &RewindController::showPlayheadMoment);
    connect(&m_playhead, &Playhead::moved, this, [this] {
        m_refreshTimer.start();
        Q_EMIT moved();
    });
    auto* sequenceView = m_sequence->view();
    connect(sequenceView, &SequenceView::scaleChanged, this, [this, sequenceView] {
        const bool isShown = sequenceView->isVisible();
        m_timeControls->bar()->setHighlightedRange(
            isShown ? sequenceView->scale().from : zeroTime, isShown ? sequenceView->scale().to : zeroTime);
    });
    connect(m_evidence, &EvidencePane::nodeSelected, this, &RewindController::nodeSelected);
    connect(sequenceView, &SequenceView::nodeSelected, this, &RewindController::nodeSelected);
    connect(sequenceView, &SequenceView::itemActivated, this, &RewindController::goToEvent);
    connect(&panes.events, &EventsPanel::eventChosen, this, &RewindController::goToEvent);
}

void RewindController::clear()
{
    m_latestSnapshot.reset();
    m_panes.inspector.showPast({});
    m_history.clear();
    m_stateHistory.clear();
    m_lastActionAt = zeroTime;
    Q_EMIT hasActionChanged(false);
    m_evidence->clear();
    m_reviewedStep = -1;
    m_playhead.clear();
    m_timeControls->clear();
    m_sequence->view()->clear();
    m_refreshTimer.stop();
}

void RewindController::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    m_latestSnapshot = snapshot;
    m_timeControls->showGuide(snapshot->guide);
    const auto begin = std::max(m_history.begin(), m_panes.events.model()->wholeSince());
    m_playhead.setRange(snapshot->startedAt, begin, snapshot->now);
    m_panes.inspector.showSnapshot(snapshot);
    if (!isLive())
        return;
    showLivePicture();
    m_sequence->view()->showSnapshot(snapshot);
}

void RewindController::hold(
    const std::shared_ptr<const lab::StepOutcome>& moment, const std::shared_ptr<const TrialPicture>& copy)
{
    m_heldCopy = copy;
    m_heldMoment = m_latestSnapshot ? moment : nullptr;
    if (m_heldMoment)
        m_heldState = m_stateHistory.forOutcome(*moment, m_latestSnapshot->guide);
    if (!m_latestSnapshot || !isLive())
        return;
    m_panes.topology.showMessages({});
    showLivePicture();
    m_evidence->refreshLanes();
}

void RewindController::showLivePicture()
{
    if (m_heldCopy) {
        m_panes.table.showSnapshot(m_heldCopy->snapshot);
        return m_panes.topology.showSnapshot(m_heldCopy->snapshot, m_heldCopy->state);
    }
    m_panes.table.showSnapshot(m_heldMoment ? m_heldMoment->snapshot : m_latestSnapshot);
    if (!m_heldMoment)
        return showTopology(m_latestSnapshot);
    m_panes.topology.showSnapshot(m_heldMoment->snapshot, m_heldState);
    m_evidence->showSnapshot(m_heldMoment->snapshot, m_heldState, {});
}

void RewindController::showTopology(const lab::SnapshotPtr& snapshot, const PastMomentPtr& past)
{
    const auto& guide = m_latestSnapshot->guide;
    m_panes.topology.showSnapshot(snapshot,
        guide.steps.empty() ? m_stateHistory.at(*snapshot, m_defaultDisplay)
                            : m_stateHistory.forStep(*snapshot, guide, m_reviewedStep));
    m_evidence->showSnapshot(snapshot, m_panes.topology.state(), past);
}

/// Replays the seconds after the last action. Without an action, replays the last seconds.
void RewindController::replayLastAction()
{
    constexpr std::chrono::milliseconds leadIn{500};
    const Time from =
        m_lastActionAt > m_playhead.begin() ? m_lastActionAt - leadIn : m_playhead.end() - InstantReplay::length;
    if (m_playhead.end() > m_playhead.begin())
        m_replay.start(from, from + 2 * InstantReplay::length, 1);
}

void RewindController::setReviewedStep(int step)
{
    if (std::exchange(m_reviewedStep, step) != step && m_latestSnapshot && isLive())
        showLivePicture();
}

void RewindController::addEvents(const lab::EventBatch& events)
{
    for (const auto& event : *events)
        if (event.kind != kind::answerGiven && lab::formatEventAsCommand(event) &&
            isZero(std::exchange(m_lastActionAt, event.at)))
            Q_EMIT hasActionChanged(true);
    m_stateHistory.add(*events);
    m_evidence->addEvents(events);
    m_timeControls->addEvents(events);
    m_panes.inspector.addEvents(events);
    m_panes.events.add(events);
}

void RewindController::showMessages(const std::vector<MovingGlyph>& messages)
{
    if (isLive() && !m_heldMoment && !m_heldCopy)
        m_panes.topology.showMessages(messages);
}

/// Moves the playhead to an event, selects its node and opens the relevant inspector page.
void RewindController::goToEvent(EventId id)
{
    const auto& events = m_panes.events.model()->events();
    const auto found = std::ranges::lower_bound(events, id, {}, &Event::id);
    if (found == events.end() || found->id != id)
        return;
    const auto& event = *found;
    m_playhead.goTo(event.at, id);
    Q_EMIT nodeSelected(QString::fromStdString(event.node));
    m_panes.inspector.showPageOf(event);
}

void RewindController::showPlayheadMoment()
{
    m_panes.events.showMoment(isLive() ? std::nullopt : std::optional(m_playhead.moment()), m_playhead.selectedEvent());
    if (!m_latestSnapshot)
        return;
    if (isLive()) {
        m_panes.inspector.showPast({});
        m_panes.topology.showMessages({});
        return showSnapshot(m_latestSnapshot);
    }
    const auto moment =
        std::make_shared<const PastMoment>(m_history, m_panes.events.model()->events(), m_playhead.moment());
    m_panes.inspector.showPast(moment);
    showTopology(moment->snapshot(), moment);
    // During a replay, make each message arrive when its effect appears, as it does live.
    const auto lookAhead = m_replay.isRunning() ? pastMessageTravelTime : Duration{};
    m_panes.topology.showMessages(messagesAt(m_panes.events.model()->events(), m_playhead.moment() + lookAhead));
    m_panes.table.showSnapshot(moment->snapshot());
    m_sequence->view()->showSnapshot(moment->snapshot());
}

bool RewindController::hasNode(const QString& name) const
{
    return (m_latestSnapshot && m_latestSnapshot->node(name.toStdString())) ||
        !m_panes.topology.cardRect(name).isNull();
}

QString RewindController::agoText() const
{
    return tr("PAST, %1 ago").arg(spanText(seconds(m_playhead.end() - m_playhead.moment())));
}

} // namespace halab::app
