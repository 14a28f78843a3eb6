#include "gui/session/view_history.h"

#include "gui/session/event_text.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace halab::app {

namespace {

/// The maximum number of event times stored per node or link. This is assumed to be enough for all events between a
/// change and the snapshot that shows it (ViewHistory::detectionDelay).
constexpr std::size_t eventTimesMax = 64;

/// Returns the key of a link in m_eventTimes. Event::node cannot be the key, because link events are emitted by the
/// lab's own host, not by either end of the link.
std::string linkName(const std::string& from, const std::string& to) { return from + '\n' + to; }

/// At the memory limit, the oldest 1/evictionDivisor of the recorded period is evicted.
constexpr int evictionDivisor = 16;

std::size_t heapBytes(const std::string& text) { return text.capacity() > 15 ? text.capacity() + 1 : 0; }

std::size_t heapBytes(const lab::NodeView& node)
{
    return heapBytes(node.name) + heapBytes(node.stateText) + heapBytes(node.address) + heapBytes(node.ownAddress) +
        heapBytes(node.addressNote) + heapBytes(node.badge) + heapBytes(node.badgeKind) +
        (node.alerts ? node.alerts->capacity() * sizeof(model::HeldAlert) : 0);
}

std::size_t heapBytes(const lab::LinkView& link) { return heapBytes(link.from) + heapBytes(link.to); }

std::size_t heapBytes(const lab::SiteView& site)
{
    return site.machines.size() * sizeof(lab::MachineView) + site.zones.size() * sizeof(lab::ZoneView);
}

std::size_t heapBytes(const QByteArray& bytes) { return std::size_t(bytes.capacity()) + 2 * sizeof(void*); }

template <class Entry> std::size_t entryBytes(const Entry& entry)
{
    return sizeof(Entry) + (entry.second ? heapBytes(*entry.second) : 0);
}

/// Returns the value in effect at `moment`, or nullptr if there was none.
template <class Track> auto valueAt(const Track& track, Time moment) -> decltype(&*track.front().second)
{
    const auto after = std::ranges::upper_bound(track, moment, {}, [](const auto& entry) { return entry.first; });
    return after == track.begin() || !std::prev(after)->second ? nullptr : &*std::prev(after)->second;
}

/// Returns the value history of `key` in `tracks`, creating it if needed. Snapshots list their objects in a stable
/// order, so the index `next` is tried first. Advances `next` past the result.
template <class Tracks, class Key> auto& findOrAddTrack(Tracks& tracks, const Key& key, std::size_t& next)
{
    const auto hasKey = [&](const auto& entry) { return entry.first == key; };
    if (next >= tracks.size() || !hasKey(tracks[next]))
        next = std::size_t(std::ranges::find_if(tracks, hasKey) - tracks.begin());
    if (next == tracks.size())
        tracks.emplace_back(key, typename Tracks::value_type::second_type{});
    return tracks[next++].second;
}

} // namespace

template <class Value> void ViewHistory::append(Track<Value>& track, Time at, std::optional<Value> value)
{
    if (track.empty() ? !value : track.back().second == value)
        return;
    track.emplace_back(at, std::move(value));
    m_bytes += entryBytes(track.back());
}

template <class Value> void ViewHistory::evictBefore(Track<Value>& track, Time moment)
{
    while (track.size() > 1 && track[1].first <= moment) {
        m_bytes -= entryBytes(track.front());
        track.pop_front();
    }
}

void ViewHistory::recordEventTimes(const std::vector<Event>& events)
{
    for (const auto& event : events) {
        if (isChatter(event) || event.kind == kind::alertMerged) // the node already had the alert
            continue;
        const bool isSiteFault = event.kind == kind::fault && event.field("place");
        auto& eventTimes = m_eventTimes[isSiteFault ? std::string()
                : event.kind == kind::linkChanged   ? linkName(field::from(event), field::to(event))
                                                    : event.node];
        eventTimes.push_back(event.at);
        if (eventTimes.size() > eventTimesMax)
            eventTimes.pop_front();
    }
}

template <class Value>
Time ViewHistory::estimateChangeTime(
    const std::string& name, const Track<Value>& track, Time detectedAt, Duration lag) const
{
    const Time earliest = std::max({m_begin, detectedAt - lag, track.empty() ? m_begin : track.back().first});
    const auto eventTimes = m_eventTimes.find(name);
    if (eventTimes == m_eventTimes.end())
        return earliest;
    const auto event = std::ranges::upper_bound(eventTimes->second, earliest);
    return event != eventTimes->second.end() && *event <= detectedAt ? *event : earliest;
}

void ViewHistory::add(const lab::Snapshot& snapshot)
{
    if (isZero(m_begin)) {
        m_begin = snapshot.now;
        m_baseSnapshot.runtime = snapshot.runtime;
        m_baseSnapshot.timing = snapshot.timing;
        m_baseSnapshot.seed = snapshot.seed;
        m_baseSnapshot.startedAt = snapshot.startedAt;
    }
    m_end = std::max(m_end, snapshot.now);
    const auto lag = Duration(detectionDelay) * std::max(1L, std::lround(snapshot.speed));
    std::set<std::string> names;
    std::size_t nextNode = 0, nextLink = 0;
    for (const auto& node : snapshot.nodes) {
        names.insert(node.name);
        auto& track = findOrAddTrack(m_nodes, node.name, nextNode);
        append(track, estimateChangeTime(node.name, track, snapshot.now, lag), std::optional(node));
    }
    for (auto& [name, track] : m_nodes)
        if (!names.contains(name))
            append(track, estimateChangeTime(name, track, snapshot.now, lag), std::optional<lab::NodeView>());
    for (const auto& link : snapshot.links) {
        auto rounded = link;
        // smaller differences are not visible
        rounded.messagesPerSecond = std::round(rounded.messagesPerSecond * 2) / 2;
        auto& track = findOrAddTrack(m_links, LinkKey{link.from, link.to, link.layer}, nextLink);
        append(track, estimateChangeTime(linkName(link.from, link.to), track, snapshot.now, lag),
            std::optional(std::move(rounded)));
    }
    append(m_site, estimateChangeTime({}, m_site, snapshot.now, lag), std::optional(snapshot.site));
    addResponses(snapshot, lag);
    enforceMemoryLimit();
}

void ViewHistory::addResponses(const lab::Snapshot& snapshot, Duration lag)
{
    for (const auto& response : snapshot.responses) {
        auto& history = m_responses[{response.node, response.path}];
        if (history.latestBody == response.body)
            continue;
        history.latestBody = response.body;
        constexpr int fastestCompression = 1;
        append(history.track, estimateChangeTime(response.node, history.track, snapshot.now, lag),
            std::optional(qCompress(
                QByteArray::fromRawData(response.body->data(), qsizetype(response.body->size())), fastestCompression)));
    }
}

void ViewHistory::enforceMemoryLimit()
{
    while (m_bytes > bytesMax && m_end > m_begin) {
        m_begin += std::max<Duration>((m_end - m_begin) / evictionDivisor, std::chrono::milliseconds{1});
        for (auto& [name, track] : m_nodes)
            evictBefore(track, m_begin);
        for (auto& [key, track] : m_links)
            evictBefore(track, m_begin);
        evictBefore(m_site, m_begin);
        for (auto& [key, answers] : m_responses)
            evictBefore(answers.track, m_begin);
    }
}

lab::SnapshotPtr ViewHistory::at(Time moment) const
{
    auto snapshot = std::make_shared<lab::Snapshot>(m_baseSnapshot);
    snapshot->now = std::clamp(moment, m_begin, m_end);
    for (const auto& [name, track] : m_nodes)
        if (const auto* node = valueAt(track, snapshot->now))
            snapshot->nodes.push_back(*node);
    for (const auto& [key, track] : m_links)
        if (const auto* link = valueAt(track, snapshot->now))
            snapshot->links.push_back(*link);
    if (const auto* site = valueAt(m_site, snapshot->now))
        snapshot->site = *site;
    return snapshot;
}

std::optional<QByteArray> ViewHistory::response(const std::string& node, const std::string& path, Time moment) const
{
    const auto found = m_responses.find({node, path});
    const auto* body = found == m_responses.end() ? nullptr : valueAt(found->second.track, moment);
    return body ? std::optional(qUncompress(*body)) : std::nullopt;
}

} // namespace halab::app
