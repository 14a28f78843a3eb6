#include "observe/watch/watcher.h"

#include "explain/logs/file_names.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>
#include <utility>

namespace halab::observe {

namespace {

/// Appends `more` to `events`. The two lists are numbered independently, so the event IDs and cause IDs in `more` are
/// increased by the highest ID in `events`.
void appendRenumbered(std::vector<Event>& events, std::vector<Event> more)
{
    EventId idOffset = 0;
    for (const auto& event : events)
        idOffset = std::max(idOffset, event.id);
    for (auto& event : more) {
        event.id += event.id == 0 ? 0 : idOffset;
        event.cause += event.cause == 0 ? 0 : idOffset;
    }
    std::ranges::move(more, std::back_inserter(events));
}

/// Returns true if `server` equals `shortName`, or starts with `shortName` followed by "." or ":". For example,
/// "alertmanager-main-0" matches "alertmanager-main-0.alertmanager-operated:9093".
bool matchesServerName(const std::string& server, const std::string& shortName)
{
    const bool isPrefix = !shortName.empty() && server.starts_with(shortName);
    return isPrefix &&
        (server.size() == shortName.size() || server[shortName.size()] == '.' || server[shortName.size()] == ':');
}

} // namespace

ClusterWatcher::ClusterWatcher()
    : m_logs([this](const explain::LogOrigin& origin, const std::string& log) { return resolveLogOwner(origin, log); },
          {.peer = [this](const std::string& peer) { return m_nameResolver.peerDisplayName(peer); },
              .receiver = [this](const std::string& group) { return receiverOfGroup(group); }})
{
}

void ClusterWatcher::addLog(const std::string& logName, const std::string& server, std::string_view chunk)
{
    if (!server.empty())
        m_logOwners[logName] = server;
    m_logs.add(logName, chunk);
}

std::string ClusterWatcher::resolveLogOwner(const explain::LogOrigin& origin, const std::string& logName) const
{
    if (const auto specified = m_logOwners.find(logName); specified != m_logOwners.end())
        return specified->second;
    auto candidateNames = origin;
    candidateNames.push_back(explain::memberNameFromPath(logName));
    std::vector<std::string> members;
    for (const auto& [name, facts] : m_lastPoll.servers) {
        if (facts.kind == deploy::ServerKind::Prometheus)
            continue;
        members.push_back(name);
        if (std::ranges::any_of(
                candidateNames, [&](const auto& shortName) { return matchesServerName(name, shortName); }))
            return name;
    }
    return members.size() == 1 ? members.front() : candidateNames.front();
}

/// Returns whether `event` is a server start that a log has already reported. A log can show a start, with its exact
/// time, before the server responds again.
bool ClusterWatcher::isStartAlreadyLogged(const Event& event, const ClusterPoll& before) const
{
    const auto logged = m_loggedStartTimes.find(event.node);
    return event.kind == kind::nodeStarted && logged != m_loggedStartTimes.end() &&
        logged->second > before.servers.at(event.node).startedAt;
}

/// Returns the receiver of the group, or an empty string if it is unknown or several receivers have a group with these
/// labels.
std::string ClusterWatcher::receiverOfGroup(const std::string& groupKey) const
{
    std::string out;
    for (const auto& [name, facts] : m_lastPoll.servers)
        for (const auto& alertGroup : facts.alertmanager.groups) {
            if (!groupKey.ends_with(":" + alertGroup.labels) || alertGroup.receiver == out)
                continue;
            if (!out.empty())
                return {};
            out = alertGroup.receiver;
        }
    return out;
}

std::vector<Event> ClusterWatcher::takeLogEvents()
{
    static constexpr std::array<std::string_view, 5> kindsReportedByApi{
        kind::alertReceived, kind::memberJoined, kind::memberLeft, kind::memberFailed, kind::memberSuspected};
    auto out = m_logs.takeEvents();
    std::erase_if(out, [this](const Event& event) {
        const auto server = m_lastPoll.servers.find(event.node);
        if (server == m_lastPoll.servers.end())
            return false;
        if (event.kind != kind::nodeStarted)
            return server->second.isUp && std::ranges::contains(kindsReportedByApi, event.kind);
        const bool isNewStart = event.at > server->second.startedAt;
        if (isNewStart)
            m_loggedStartTimes[event.node] = event.at;
        return !isNewStart;
    });
    return out;
}

void ClusterWatcher::addObservation(const ClusterObservation& observation, Time time)
{
    ClusterPoll now{.at = time, .servers = {}};
    for (const auto& server : observation.servers) {
        const auto previous = m_lastPoll.servers.find(server.name);
        auto& facts = now.servers[server.name];
        facts = updateWatchedServer(server, previous == m_lastPoll.servers.end() ? WatchedServer() : previous->second);
        m_nameResolver.update(server, facts);
    }
    const bool isFirst = isZero(m_startedAt);
    const auto before = isFirst ? now : std::exchange(m_lastPoll, now);
    if (isFirst) {
        m_startedAt = m_lastEventTime = now.at;
        m_lastPoll = now;
    }
    auto events = isFirst ? std::vector<Event>() : changesBetween(before, now, m_nameResolver);
    std::erase_if(events, [&](const Event& event) { return isStartAlreadyLogged(event, before); });
    appendRenumbered(events,
        m_notificationTracker.processPoll(isFirst ? ClusterPoll{} : before, now,
            [this](const std::string& server) { return m_logs.hasDebugLog(server); }));
    appendRenumbered(events, takeLogEvents());
    addEvents(std::move(events));
    auto snapshot = m_snapshotBuilder.build(observation, before, now, m_nameResolver);
    snapshot.serial = ++m_snapshotSerial;
    snapshot.startedAt = m_startedAt;
    snapshot.guide.isCluster = true;
    snapshot.guide.ready = true;
    m_snapshot = std::make_shared<const lab::Snapshot>(std::move(snapshot));
}

void ClusterWatcher::addEvents(std::vector<Event> events)
{
    std::ranges::stable_sort(events, {}, &Event::at);
    std::erase_if(events, [this](const Event& event) { return event.at < m_startedAt; });
    std::map<EventId, EventId> newIds;
    for (auto& event : events) {
        if (event.id != 0)
            newIds[event.id] = m_lastEventId + 1;
        event.id = ++m_lastEventId;
        m_lastEventTime = event.at = std::max(event.at, m_lastEventTime);
    }
    for (auto& event : events)
        if (const auto cause = newIds.find(event.cause); event.cause != 0)
            event.cause = cause == newIds.end() ? 0 : cause->second;
    std::ranges::move(events, std::back_inserter(m_events));
}

std::vector<Event> ClusterWatcher::takeEvents() { return std::exchange(m_events, {}); }

} // namespace halab::observe
