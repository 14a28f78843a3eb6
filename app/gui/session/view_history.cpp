#include "gui/session/view_history.h"

#include "gui/session/event_text.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace halab::app {

namespace {

/// Number of event times stored per node or link. No more events than this occur within the detection delay.
constexpr std::size_t toldMax = 64;

/// Returns the key of a link in m_eventTimes. Link events come from the lab's own host, so their node cannot be the
/// key.
std::string linkName(const std::string& from, const std::string& to) { return from + '\n' + to; }

/// At the memory limit, the oldest 1/evictionDivisor of the recorded period is evicted.
constexpr int sharesForgotten = 16;

std::size_t heapOf(const std::string& text) { return text.capacity() > 15 ? text.capacity() + 1 : 0; }

std::size_t heapOf(const lab::NodeView& node)
{
    return heapOf(node.name) + heapOf(node.stateText) + heapOf(node.address) + heapOf(node.ownAddress) +
        heapOf(node.addressNote) + heapOf(node.badge) + heapOf(node.badgeKind);
}

std::size_t heapOf(const lab::LinkView& link) { return heapOf(link.from) + heapOf(link.to); }

std::size_t heapOf(const lab::SiteView& site)
{
    return site.machines.size() * sizeof(lab::MachineView) + site.zones.size() * sizeof(lab::ZoneView);
}

std::size_t heapOf(const QByteArray& bytes) { return std::size_t(bytes.capacity()) + 2 * sizeof(void*); }

template <class Entry> std::size_t bytesOf(const Entry& entry)
{
    return sizeof(Entry) + (entry.second ? heapOf(*entry.second) : 0);
}

/// Returns the value in effect at `moment`, or nullptr if there was none.
template <class Track> auto valueAt(const Track& track, Time moment) -> decltype(&*track.front().second)
{
    const auto after = std::ranges::upper_bound(track, moment, {}, [](const auto& entry) { return entry.first; });
    return after == track.begin() || !std::prev(after)->second ? nullptr : &*std::prev(after)->second;
}

/// Returns the track of `key`, creating it if needed. Snapshots have a stable order, so the index `next` is tried
/// first. Advances `next` past the result.
template <class Tracks, class Key> auto& trackOf(Tracks& tracks, const Key& key, std::size_t& next)
{
    const auto isIt = [&](const auto& named) { return named.first == key; };
    if (next >= tracks.size() || !isIt(tracks[next]))
        next = std::size_t(std::ranges::find_if(tracks, isIt) - tracks.begin());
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
    m_bytes += bytesOf(track.back());
}

template <class Value> void ViewHistory::forgetBefore(Track<Value>& track, Time moment)
{
    while (track.size() > 1 && track[1].first <= moment) {
        m_bytes -= bytesOf(track.front());
        track.pop_front();
    }
}

void ViewHistory::note(const std::vector<Event>& events)
{
    for (const auto& event : events) {
        if (isChatter(event) || event.kind == kind::alertMerged) // the node already had the alert
            continue;
        const bool isOfPlace = event.kind == kind::fault && event.field("place");
        auto& told = m_told[isOfPlace             ? std::string()
                : event.kind == kind::linkChanged ? linkName(event.fieldText("from"), event.fieldText("to"))
                                                  : event.node];
        told.push_back(event.at);
        if (told.size() > toldMax)
            told.pop_front();
    }
}

template <class Value>
Time ViewHistory::dateOf(const std::string& whose, const Track<Value>& track, Time seen, Duration lag) const
{
    const Time earliest = std::max({m_begin, seen - lag, track.empty() ? m_begin : track.back().first});
    const auto told = m_told.find(whose);
    if (told == m_told.end())
        return earliest;
    const auto event = std::ranges::upper_bound(told->second, earliest);
    return event != told->second.end() && *event <= seen ? *event : earliest;
}

void ViewHistory::add(const lab::Snapshot& snapshot)
{
    if (isZero(m_begin)) {
        m_begin = snapshot.now;
        m_frame.runtime = snapshot.runtime;
        m_frame.timing = snapshot.timing;
        m_frame.seed = snapshot.seed;
        m_frame.startedAt = snapshot.startedAt;
    }
    m_end = std::max(m_end, snapshot.now);
    const auto lag = Duration(noticedAfter) * std::max(1L, std::lround(snapshot.speed));
    std::set<std::string> names;
    std::size_t nextNode = 0, nextLink = 0;
    for (const auto& node : snapshot.nodes) {
        names.insert(node.name);
        auto& track = trackOf(m_nodes, node.name, nextNode);
        append(track, dateOf(node.name, track, snapshot.now, lag), std::optional(node));
    }
    for (auto& [name, track] : m_nodes)
        if (!names.contains(name))
            append(track, dateOf(name, track, snapshot.now, lag), std::optional<lab::NodeView>());
    for (const auto& link : snapshot.links) {
        auto kept = link;
        kept.perSecond = std::round(kept.perSecond * 2) / 2; // smaller differences are not visible
        auto& track = trackOf(m_links, LinkKey{link.from, link.to, link.layer}, nextLink);
        append(track, dateOf(linkName(link.from, link.to), track, snapshot.now, lag), std::optional(std::move(kept)));
    }
    append(m_site, dateOf({}, m_site, snapshot.now, lag), std::optional(snapshot.site));
    addAnswers(snapshot, lag);
    makeRoom();
}

void ViewHistory::addAnswers(const lab::Snapshot& snapshot, Duration lag)
{
    for (const auto& answer : snapshot.answers) {
        auto& kept = m_answers[{answer.node, answer.path}];
        if (kept.last == answer.body)
            continue;
        kept.last = answer.body;
        constexpr int fastest = 1;
        append(kept.track, dateOf(answer.node, kept.track, snapshot.now, lag),
            std::optional(
                qCompress(QByteArray::fromRawData(answer.body->data(), qsizetype(answer.body->size())), fastest)));
    }
}

void ViewHistory::makeRoom()
{
    while (m_bytes > bytesMax && m_end > m_begin) {
        m_begin += std::max<Duration>((m_end - m_begin) / sharesForgotten, std::chrono::milliseconds{1});
        for (auto& [name, track] : m_nodes)
            forgetBefore(track, m_begin);
        for (auto& [key, track] : m_links)
            forgetBefore(track, m_begin);
        forgetBefore(m_site, m_begin);
        for (auto& [asked, answers] : m_answers)
            forgetBefore(answers.track, m_begin);
    }
}

lab::SnapshotPtr ViewHistory::at(Time moment) const
{
    auto snapshot = std::make_shared<lab::Snapshot>(m_frame);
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

std::optional<QByteArray> ViewHistory::answer(const std::string& node, const std::string& path, Time moment) const
{
    const auto found = m_answers.find({node, path});
    const auto* body = found == m_answers.end() ? nullptr : valueAt(found->second.track, moment);
    return body ? std::optional(qUncompress(*body)) : std::nullopt;
}

} // namespace halab::app
