#include "explain/timeline_builder.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/formatting.h"
#include "host/vocabulary.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <utility>

namespace halab::explain {

namespace {

constexpr std::size_t timelineEntriesMax = 60; ///< Maximum number of events in the timeline of one NotificationStory.
/// The timeline mentions a receiver's response time only if it is at least this long.
constexpr Duration notableResponseTimeMin = std::chrono::milliseconds{100};

std::string formatAlertNames(const std::vector<AlertRef>& alerts)
{
    static constexpr std::size_t namesMax = 3;
    std::set<std::string> names;
    for (const auto& alert : alerts)
        names.insert(alert.name);
    std::string out;
    std::size_t number = 0;
    for (const auto& name : names) {
        if (++number > namesMax)
            return out + " …";
        out += (out.empty() ? "" : ", ") + name;
    }
    return out;
}

std::string describeFlush(const HistoryEvent& event)
{
    if (event.number <= 0) // the line's alerts could not be parsed
        return I18n::tr("flushed the group");
    const auto resolved = std::ranges::count(event.alerts, false, &AlertRef::isFiring);
    return formatText(I18n::tr("flushed the group: %1%2"),
        {formatCount(static_cast<std::size_t>(event.number), "alert"),
            (resolved > 0 ? formatText(I18n::tr(", %1 resolved"), {std::to_string(resolved)}) : "")});
}

/// Returns the timeline text for an event, or an empty string if its kind is not shown.
std::string describeHistoryEvent(const HistoryEvent& event)
{
    const auto receiver = event.target.receiver.empty() ? I18n::tr("the receiver") : event.target.receiver;
    switch (event.kind) {
    case HistoryEventKind::Started:
        return I18n::tr("started", "a program");
    case HistoryEventKind::Stopping:
        return I18n::tr("received the signal to stop");
    case HistoryEventKind::Killed:
        return I18n::tr("was killed", "a program");
    case HistoryEventKind::Wiped:
        return I18n::tr("lost the data on its disk");
    case HistoryEventKind::ConfigLoaded:
        return I18n::tr("loaded its configuration");
    case HistoryEventKind::Paused:
        return formatText(I18n::tr("was suspended for %1"), {formatHumanDuration(event.duration.value_or(Duration{}))});
    case HistoryEventKind::AlertReceived:
        if (!event.peer.empty())
            return formatText(
                isFiringUpdate(event) ? I18n::tr("got %1 from %2, firing") : I18n::tr("got %1 from %2, resolved"),
                {formatAlertNames(event.alerts), event.peer});
        return formatText(event.alerts.front().isFiring ? I18n::tr("got %1, firing") : I18n::tr("got %1, resolved"),
            {formatAlertNames(event.alerts)});
    case HistoryEventKind::Flushed:
        return describeFlush(event);
    case HistoryEventKind::PeerWaitStarted:
        return formatText(
            I18n::tr("started to wait for its turn: %1"), {formatHumanDuration(event.duration.value_or(Duration{}))});
    case HistoryEventKind::Skipped:
        return formatText(I18n::tr("sent nothing because of %1"), {event.text});
    case HistoryEventKind::Sent:
        if (event.isAwaitingResponse())
            return formatText(I18n::tr("%1 received the notification and has not answered yet"), {receiver});
        return formatText(I18n::tr("%1 accepted the notification%2%3"),
            {receiver,
                (event.duration >= notableResponseTimeMin
                        ? formatText(I18n::tr(", after %1"), {formatHumanDuration(*event.duration)})
                        : ""),
                (event.number > 1 ? formatText(I18n::tr(", on attempt %1"), {std::to_string(event.number)}) : "")});
    case HistoryEventKind::Unconfirmed:
        return formatText(I18n::tr("%1 received the notification, but no confirmation came back"), {receiver});
    case HistoryEventKind::AttemptFailed:
        return formatText(I18n::tr("an attempt to notify %1 failed: %2"), {receiver, event.text});
    case HistoryEventKind::GaveUp:
        return formatText(I18n::tr("gave up: %1"), {event.text});
    case HistoryEventKind::EntryReceived:
        return formatText(I18n::tr("got the log entry of %1"), {memberDisplayName(event.entry->writer)});
    case HistoryEventKind::SnapshotEntry:
        return formatText(I18n::tr("its notification log has a notification to %1"), {receiver});
    case HistoryEventKind::UdpBlocked:
        if (event.source.message == kind::gossipSend)
            return formatText(I18n::tr("sent a log entry to %1 over UDP, but it did not arrive"), {event.peer});
        return event.source.message == kind::linkChanged
            ? formatText(I18n::tr("could no longer reach %1 over UDP"), {event.peer})
            : I18n::tr("reached a peer over TCP, but not over UDP");
    default:
        return {};
    }
}

std::string formatEventSource(const HistoryEventSource& source)
{
    if (source.file.empty())
        return source.message;
    return source.file + (source.line > 0 ? ":" + std::to_string(source.line) : "") + " “" + source.message + "”";
}

/// Converts `event` to a timeline entry. The entry's description is empty if the timeline should omit the event.
StoryTimelineEntry makeTimelineEntry(const HistoryEvent& event)
{
    StoryTimelineEntry out{.at = event.at, .member = event.member, .description = describeHistoryEvent(event)};
    if (out.description.empty())
        return out;
    out.evidence = formatEventSource(event.source);
    out.isObserved = !event.areAlertsInferred || std::ranges::all_of(event.alerts, &AlertRef::isFiring);
    out.kind = event.kind;
    out.duration = event.duration;
    out.isAwaitingResponse = event.isAwaitingResponse();
    out.source = event.source;
    if (event.kind == HistoryEventKind::Sent || event.kind == HistoryEventKind::Unconfirmed ||
        event.kind == HistoryEventKind::AttemptFailed)
        out.attempt = std::max(event.number, 1);
    if (event.kind == HistoryEventKind::Unconfirmed) {
        out.at = *event.arrivedAt;
        out.duration = out.at - event.at;
    }
    if (event.kind == HistoryEventKind::AlertReceived) {
        out.shortLabel = event.peer.empty() ? formatAlertNames(event.alerts) : event.peer;
        out.isResolved = !event.alerts.front().isFiring;
    }
    if (event.kind == HistoryEventKind::EntryReceived) {
        out.writtenAt = event.entry->at;
        out.writer = event.entry->writer;
    }
    return out;
}

/// Returns a label that distinguishes the notifications of `event` from those of the history `other`:
/// - the event's integration, if both have the same alert group;
/// - the event's group labels, if the groups differ but have the same route;
/// - otherwise the event's route.
std::string distinguishingLabel(const HistoryEvent& event, const GroupHistory& other)
{
    const auto& target = event.target;
    if (target.group == other.target.group)
        return target.integration;
    const auto key = tracking::parseGroupKey(target.group);
    return key.route == tracking::routeOfGroup(other.target.group) ? key.labels : key.route;
}

} // namespace

/// Selects the events to show in a timeline of notifications. For each chosen notification, includes the events from
/// its flush to its delivery. This period is called a round. Outside these periods, includes only non-routine events.
class TimelineBuilder::Selection {
public:
    std::set<const GroupHistory*> histories;
    /// The events that support the explanations. The timeline always includes these events.
    std::set<const HistoryEvent*> evidence;
    Time from = Time::max(), until = Time::min();

    void add(const NotificationRef& ref)
    {
        static constexpr Duration before = std::chrono::milliseconds{100}, after = std::chrono::seconds{2};
        const auto& notification = *ref.notification;
        histories.insert(ref.history);
        addRound(notification.flushedAt.value_or(notification.at) - before, notification.at + after);
        if (notification.flush != nullptr)
            evidence.insert(notification.flush);
        if (isFromSnapshotOnly(notification))
            m_snapshotEntries.emplace(notification.source.file, notification.at);
    }

    void add(const NotificationExplanation& explanation)
    {
        for (const auto& ref : explanation.notifications)
            add(ref);
        evidence.insert(explanation.diagnosis.events.begin(), explanation.diagnosis.events.end());
        for (const auto& inferred : explanation.diagnosis.inferredEvents)
            addRound(inferred.at, inferred.at);
    }

    /// Selects the events around the first flush of a group that never notified. Later flushes only repeat the same
    /// events.
    void addFirstRound(const GroupHistory& history)
    {
        histories.insert(&history);
        std::set<std::string> members;
        for (const auto* event : history.events) {
            if (event->kind == HistoryEventKind::Flushed && !members.insert(event->member).second)
                break;
            evidence.insert(event);
            addRound(event->at, event->at);
        }
    }

    /// Returns true if the timeline should show `event`. A flush is shown only if it led to a notification. An entry
    /// from a notification log snapshot is shown only if it is the sole record of a notification.
    bool includes(const HistoryEvent& event) const
    {
        if (evidence.contains(&event))
            return true;
        if (event.kind == HistoryEventKind::SnapshotEntry)
            return m_snapshotEntries.contains({event.source.file, event.at});
        if (event.kind == HistoryEventKind::PeerWaitStarted || event.kind == HistoryEventKind::Skipped) {
            const auto round = m_rounds.lower_bound(event.at);
            return round != m_rounds.end() && round->second <= event.at;
        }
        return event.kind != HistoryEventKind::Flushed && event.at >= from && event.at <= until;
    }

private:
    /// Adds a time interval whose events are selected for the timeline. Overlapping intervals are merged.
    void addRound(Time begin, Time end)
    {
        for (auto it = m_rounds.lower_bound(begin); it != m_rounds.end() && it->second <= end;
             it = m_rounds.erase(it)) {
            begin = std::min(begin, it->second);
            end = std::max(end, it->first);
        }
        m_rounds.emplace(end, begin);
        from = std::min(from, begin);
        until = std::max(until, end);
    }

    /// The selected time intervals, each from a flush to its delivery. Maps the end of each interval to its start.
    std::map<Time, Time> m_rounds;
    /// The file name and time of each notification that is known only from a notification log snapshot.
    std::set<std::pair<std::string, Time>> m_snapshotEntries;
};

TimelineBuilder::TimelineBuilder(
    const ClusterHistory& clusterHistory, const ClusterTimeline& cluster, const ReceivedAlertIndex& receivedAlerts)
    : m_clusterHistory(clusterHistory)
    , m_cluster(cluster)
    , m_receivedAlerts(receivedAlerts)
{
    for (const auto& event : clusterHistory.events)
        if (isLifecycleEvent(event.kind) || event.kind == HistoryEventKind::UdpBlocked)
            m_lifecycleEvents.push_back(&event);
}

const HistoryEvent* TimelineBuilder::findTriggeringUpdate(
    const HistoryEvent& flush, const HistoryEvent* previousFlush) const
{
    const HistoryEvent* out = nullptr;
    for (const auto& alert : flush.alerts) {
        const auto* update = m_receivedAlerts.lastStateChange(flush, alert, previousFlush);
        if (update == nullptr)
            continue;
        const bool matchesFlush = alert.fingerprint.empty() || isFiringUpdate(*update) == alert.isFiring;
        if (matchesFlush && (out == nullptr || update < out))
            out = update;
    }
    // A reload creates the groups again, so this group has not collected alerts since the update.
    const auto isReloadInBetween = [&](const HistoryEvent* event) {
        return event->kind == HistoryEventKind::ConfigLoaded && event->member == flush.member && out < event &&
            event < &flush;
    };
    return out != nullptr && std::ranges::any_of(m_lifecycleEvents, isReloadInBetween) ? nullptr : out;
}

void TimelineBuilder::fillTimeline(const Selection& selection, NotificationStory& story) const
{
    std::map<const HistoryEvent*, StoryTimelineEntry> entries; // in chronological order
    std::set<std::string> members;
    const auto add = [&](const HistoryEvent& event) -> StoryTimelineEntry& {
        members.insert(event.member);
        return entries.insert_or_assign(&event, makeTimelineEntry(event)).first->second;
    };
    for (const auto* event : selection.evidence)
        add(*event);
    for (const auto* history : selection.histories) {
        const auto* other =
            history == *selection.histories.begin() ? *selection.histories.rbegin() : *selection.histories.begin();
        std::map<std::string, const HistoryEvent*> flushes; // the last one of each member
        std::set<std::string> waiting; // Members whose peer wait is shown. The end of the wait must be shown too.
        for (const auto* event : history->events) {
            const auto* previousFlush =
                event->kind == HistoryEventKind::Flushed ? std::exchange(flushes[event->member], event) : nullptr;
            const bool endsWait = event->kind != HistoryEventKind::EntryReceived && waiting.erase(event->member) > 0;
            if (!selection.includes(*event) && !(endsWait && event->kind == HistoryEventKind::Skipped))
                continue;
            auto& entry = add(*event);
            if (event->kind == HistoryEventKind::PeerWaitStarted)
                waiting.insert(event->member);
            if (const auto label = other == history ? std::string() : distinguishingLabel(*event, *other);
                !label.empty())
                entry.description += " (" + label + ")";
            if (const auto* update =
                    event->kind == HistoryEventKind::Flushed ? findTriggeringUpdate(*event, previousFlush) : nullptr) {
                entry.duration = event->at - update->at;
                add(*update);
            }
        }
    }
    std::set<std::string> warned; // show one UDP warning per member
    for (const auto* event : m_lifecycleEvents)
        if (selection.includes(*event) && members.contains(event->member) &&
            (event->kind != HistoryEventKind::UdpBlocked || warned.insert(event->member).second))
            add(*event);
    story.timeline.clear();
    for (auto& [event, entry] : entries)
        if (!entry.description.empty())
            story.timeline.push_back(std::move(entry));
    for (const auto& explanation : story.explanations)
        for (const auto& inferred : explanation.diagnosis.inferredEvents)
            story.timeline.push_back({.at = inferred.at,
                .member = inferred.member,
                .description = inferred.description,
                .isObserved = inferred.isObserved,
                .evidence = inferred.evidence,
                .kind = HistoryEventKind::NflogChecked});
    std::ranges::stable_sort(story.timeline, {}, &StoryTimelineEntry::at);
    story.omittedCount = story.timeline.size() - std::min(story.timeline.size(), timelineEntriesMax);
}

void TimelineBuilder::fillPositions(Time at, NotificationStory& story) const
{
    story.positions.clear();
    for (const auto& [name, member] : m_clusterHistory.members)
        if (const auto position = m_cluster.position(name, at))
            story.positions[name] = *position;
}

void TimelineBuilder::build(const std::vector<const GroupHistory*>& histories, NotificationStory& story) const
{
    Selection selection;
    for (const auto& explanation : story.explanations)
        if (!explanation.diagnosis.isExpected)
            selection.add(explanation);
    if (selection.histories.empty())
        for (const auto& ref : mergeNotifications(histories))
            selection.add(ref);
    if (selection.histories.empty())
        selection.addFirstRound(*histories.front());
    fillTimeline(selection, story);
    story.timeline.resize(story.timeline.size() - story.omittedCount);
    story.timeline.shrink_to_fit();
    if (!story.timeline.empty())
        fillPositions(story.timeline.back().at, story);
}

void TimelineBuilder::buildForExplanation(const NotificationExplanation& explanation, NotificationStory& story) const
{
    Selection selection;
    selection.add(explanation);
    fillTimeline(selection, story);
    // Trim from the middle, because the notifications are at both ends. Flushes are always kept.
    std::vector<StoryTimelineEntry> kept;
    auto surplus = story.omittedCount;
    for (auto& entry : story.timeline) {
        if (surplus > 0 && kept.size() >= timelineEntriesMax / 2 && entry.kind != HistoryEventKind::Flushed)
            --surplus;
        else
            kept.push_back(std::move(entry));
    }
    story.timeline = std::move(kept);
    const auto& notification = *explanation.notifications.back().notification;
    fillPositions(notification.flushedAt.value_or(notification.at), story);
}

} // namespace halab::explain
