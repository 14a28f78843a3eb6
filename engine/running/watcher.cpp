#include "running/watcher.h"

#include "explain/file_names.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>
#include <utility>

namespace halab::running {

namespace watcher_detail {

/// Appends `more` to `events`. Its IDs and causes are local to it, so they are shifted past those of `events`.
void append(std::vector<Event>& all, std::vector<Event> more)
{
    EventId before = 0;
    for (const auto& event : all)
        before = std::max(before, event.id);
    for (auto& event : more) {
        event.id += event.id == 0 ? 0 : before;
        event.cause += event.cause == 0 ? 0 : before;
    }
    std::ranges::move(more, std::back_inserter(all));
}

/// Returns whether `shortName` is the server's name, or its part before a "." or ":". For example,
/// "alertmanager-main-0" matches "alertmanager-main-0.alertmanager-operated:9093".
bool isCalled(const std::string& server, const std::string& word)
{
    const bool begins = !word.empty() && server.starts_with(word);
    return begins && (server.size() == word.size() || server[word.size()] == '.' || server[word.size()] == ':');
}

} // namespace watcher_detail

Watcher::Watcher()
    : m_logs([this](const explain::Origin& origin, const std::string& log) { return ownerOf(origin, log); },
          {.peer = [this](const std::string& peer) { return m_who.peer(peer); },
              .receiver = [this](const std::string& group) { return receiverOf(group); }})
{
}

void Watcher::addLog(const std::string& log, const std::string& server, std::string_view piece)
{
    if (!server.empty())
        m_owners[log] = server;
    m_logs.add(log, piece);
}

std::string Watcher::ownerOf(const explain::Origin& origin, const std::string& log) const
{
    if (const auto said = m_owners.find(log); said != m_owners.end())
        return said->second;
    auto words = origin;
    words.push_back(explain::memberNamed(log));
    std::vector<std::string> members;
    for (const auto& [name, facts] : m_look.servers) {
        if (facts.kind == deploy::Kind::Prometheus)
            continue;
        members.push_back(name);
        if (std::ranges::any_of(words, [&](const auto& word) { return watcher_detail::isCalled(name, word); }))
            return name;
    }
    return members.size() == 1 ? members.front() : words.front();
}

/// Returns whether `event` is a server start that a log has already reported. A log can show a start, with its exact
/// time, before the server responds again.
bool Watcher::isStartTold(const Event& event, const Look& before) const
{
    const auto logged = m_startsLogged.find(event.node);
    return event.kind == kind::nodeStarted && logged != m_startsLogged.end() &&
        logged->second > before.servers.at(event.node).startedAt;
}

/// Returns the receiver of the group, or an empty string if it is unknown or several receivers have a group with these
/// labels.
std::string Watcher::receiverOf(const std::string& group) const
{
    std::string out;
    for (const auto& [name, facts] : m_look.servers)
        for (const auto& held : facts.alertmanager.groups) {
            if (!group.ends_with(":" + held.labels) || held.receiver == out)
                continue;
            if (!out.empty())
                return {};
            out = held.receiver;
        }
    return out;
}

std::vector<Event> Watcher::loggedEvents()
{
    static constexpr std::array<std::string_view, 5> seenAnyway{
        kind::alertReceived, kind::memberJoined, kind::memberLeft, kind::memberFailed, kind::memberSuspected};
    auto out = m_logs.takeEvents();
    std::erase_if(out, [this](const Event& event) {
        const auto server = m_look.servers.find(event.node);
        if (server == m_look.servers.end())
            return false;
        if (event.kind != kind::nodeStarted)
            return server->second.isUp && std::ranges::find(seenAnyway, event.kind) != seenAnyway.end();
        const bool isNews = event.at > server->second.startedAt;
        if (isNews)
            m_startsLogged[event.node] = event.at;
        return !isNews;
    });
    return out;
}

void Watcher::take(const Observation& seen, Time time)
{
    Look now{.at = time, .servers = {}};
    for (const auto& server : seen.servers) {
        const auto known = m_look.servers.find(server.name);
        auto& facts = now.servers[server.name];
        facts = readServer(server, known == m_look.servers.end() ? WatchedServer() : known->second);
        m_who.learn(server, facts);
    }
    const bool isFirst = isZero(m_startedAt);
    const auto before = isFirst ? now : std::exchange(m_look, now);
    if (isFirst) {
        m_startedAt = m_told = now.at;
        m_look = now;
    }
    auto events = isFirst ? std::vector<Event>() : changesBetween(before, now, m_who);
    std::erase_if(events, [&](const Event& event) { return isStartTold(event, before); });
    watcher_detail::append(events, m_notified.take(isFirst ? Look{} : before, now, [this](const std::string& server) {
        return m_logs.tellsAll(server);
    }));
    watcher_detail::append(events, loggedEvents());
    addEvents(std::move(events));
    auto snapshot = m_picture.show(seen, before, now, m_who);
    snapshot.serial = ++m_serial;
    snapshot.startedAt = m_startedAt;
    snapshot.guide.isCluster = true;
    snapshot.guide.ready = true;
    m_snapshot = std::make_shared<const lab::Snapshot>(std::move(snapshot));
}

void Watcher::addEvents(std::vector<Event> events)
{
    std::ranges::stable_sort(events, {}, &Event::at);
    std::erase_if(events, [this](const Event& event) { return event.at < m_startedAt; });
    std::map<EventId, EventId> numbers;
    for (auto& event : events) {
        if (event.id != 0)
            numbers[event.id] = m_last + 1;
        event.id = ++m_last;
        m_told = event.at = std::max(event.at, m_told);
    }
    for (auto& event : events)
        if (const auto cause = numbers.find(event.cause); event.cause != 0)
            event.cause = cause == numbers.end() ? 0 : cause->second;
    std::ranges::move(events, std::back_inserter(m_events));
}

std::vector<Event> Watcher::takeEvents() { return std::exchange(m_events, {}); }

} // namespace halab::running
