#include "gui/workspace/panes/rewind.h"

#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/session/past_messages.h"
#include "gui/session/past_moment.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/sequence_page.h"
#include "gui/views/sequence/sequence_view.h"
#include "gui/views/timeline/time_bar.h"
#include "gui/views/timeline/time_line.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_view.h"

#include <QWidget>

#include <algorithm>

namespace halab::app {

namespace {

static_assert(ViewHistory::bytesMax + EventModel::bytesMax <= 60'000'000, "what the past of a run may take");

} // namespace

Rewind::Rewind(const Panes& panes, QWidget* parent)
    : QObject(parent)
    , m_panes(panes)
    , m_timeLine(new TimeLine(m_playhead, parent))
    , m_sequence(new SequencePage(panes.events, m_playhead, parent))
{
    m_soon.setSingleShot(true);
    m_soon.setInterval(0);
    connect(&m_soon, &QTimer::timeout, this, &Rewind::showMoment);
    connect(&m_playhead, &Playhead::moved, this, [this] {
        m_soon.start();
        Q_EMIT moved();
    });
    auto* lanes = m_sequence->view();
    connect(lanes, &SequenceView::scaleChanged, this, [this, lanes] {
        const bool isSeen = lanes->isVisible();
        m_timeLine->bar()->setWindow(isSeen ? lanes->scale().from : zeroTime, isSeen ? lanes->scale().to : zeroTime);
    });
    connect(lanes, &SequenceView::nodeChosen, this, &Rewind::nodeChosen);
    connect(lanes, &SequenceView::opened, this, &Rewind::goToEvent);
    connect(&panes.events, &EventsPanel::eventChosen, this, &Rewind::goToEvent);
}

void Rewind::clear()
{
    m_newest.reset();
    m_panes.inspector.showPast({});
    m_history.clear();
    m_state.clear();
    m_readStep = -1;
    m_playhead.clear();
    m_timeLine->clear();
    m_sequence->view()->clear();
    m_soon.stop();
}

void Rewind::show(const lab::SnapshotPtr& snapshot)
{
    m_newest = snapshot;
    m_timeLine->showGuide(snapshot->guide);
    const auto begin = std::max(m_history.begin(), m_panes.events.model()->wholeSince());
    m_playhead.setRun(snapshot->startedAt, begin, snapshot->now);
    m_panes.inspector.showSnapshot(snapshot);
    if (!isLive())
        return;
    showPicture(snapshot);
    m_panes.table.showSnapshot(snapshot);
    m_sequence->view()->showSnapshot(snapshot);
}

void Rewind::showPicture(const lab::SnapshotPtr& snapshot)
{
    const auto& guide = m_newest->guide;
    const bool isRead = m_readStep >= 0 && m_readStep < int(guide.steps.size());
    const auto parts = isRead ? guide.steps[std::size_t(m_readStep)].picture : m_state.partsAt(guide, snapshot->now);
    m_panes.picture.showSnapshot(snapshot, m_state.at(*snapshot, parts));
}

void Rewind::readStep(int step)
{
    m_readStep = step;
    if (m_newest && isLive())
        showPicture(m_newest);
}

void Rewind::add(const lab::EventBatch& events)
{
    m_state.add(*events);
    m_timeLine->add(events);
    m_panes.inspector.addEvents(events);
    m_panes.events.add(events);
}

void Rewind::showMessages(const std::vector<MovingGlyph>& messages)
{
    if (isLive())
        m_panes.picture.showMessages(messages);
}

/// Moves the playhead to an event, selects its node and opens the relevant inspector page.
void Rewind::goToEvent(EventId id)
{
    const auto& events = m_panes.events.model()->events();
    const auto found = std::ranges::lower_bound(events, id, {}, &Event::id);
    if (found == events.end() || found->id != id)
        return;
    const auto& event = *found;
    m_playhead.goTo(event.at, id);
    Q_EMIT nodeChosen(QString::fromStdString(event.node));
    m_panes.inspector.showPageOf(event);
}

void Rewind::showMoment()
{
    m_panes.events.showMoment(isLive() ? std::nullopt : std::optional(m_playhead.moment()), m_playhead.chosenEvent());
    if (!m_newest)
        return;
    if (isLive()) {
        m_panes.inspector.showPast({});
        m_panes.picture.showMessages({});
        return show(m_newest);
    }
    const auto moment =
        std::make_shared<const PastMoment>(m_history, m_panes.events.model()->events(), m_playhead.moment());
    m_panes.inspector.showPast(moment);
    showPicture(moment->snapshot());
    // During a replay, make each message arrive when its effect appears, as it does live.
    const auto ahead = m_replay.isRunning() ? pastMessageTime : Duration{};
    m_panes.picture.showMessages(messagesAt(m_panes.events.model()->events(), m_playhead.moment() + ahead));
    m_panes.table.showSnapshot(moment->snapshot());
    m_sequence->view()->showSnapshot(moment->snapshot());
}

bool Rewind::hasNode(const QString& name) const
{
    const auto isIt = [name = name.toStdString()](const lab::NodeView& node) { return node.name == name; };
    return (m_newest && std::ranges::any_of(m_newest->nodes, isIt)) || !m_panes.picture.cardOf(name).isNull();
}

QString Rewind::agoText() const
{
    return tr("PAST, %1 ago").arg(spanText(seconds(m_playhead.end() - m_playhead.moment())));
}

} // namespace halab::app
