#include "explain/logs/parts.h"

#include "base/hash.h"
#include "explain/story.h"

#include <algorithm>
#include <set>
#include <unordered_set>
#include <utility>

namespace halab::explain {

namespace {

/// Splits the log's events into consecutive parts of similar size, so that each part fits into `memoryMax`. Returns the
/// index of each part's first event, followed by the total event count.
std::vector<std::size_t> findPartBoundaries(const PackedLogs& logs, std::size_t memoryMax)
{
    std::size_t total = 0, sum = 0;
    for (const PackedEvent& event : logs.events)
        total += event.estimatedMemory();
    const std::size_t perPart = total <= memoryMax ? total : total / (total / (memoryMax / 4 * 3) + 1);
    std::vector<std::size_t> out{0};
    for (std::size_t i = 0; i < logs.events.size(); sum += logs.events[i++].estimatedMemory())
        if (sum > perPart * out.size())
            out.push_back(i);
    out.push_back(logs.events.size());
    return out;
}

/// Analyzes long logs in consecutive time slices. Unpacks the compactly stored events of one slice at a time.
class PartAnalyzer {
public:
    PartAnalyzer(const PackedLogs& logs, std::size_t overlapBytes)
        : m_logs(logs)
        , m_overlapBytes(overlapBytes)
    {
    }

    DiagnosisReport explainRange(std::size_t first, std::size_t end)
    {
        const auto& events = m_logs.events;
        std::size_t from = first, until = end;
        for (std::size_t sum = 0; from > m_passedCount && sum < m_overlapBytes;)
            sum += events[--from].estimatedMemory();
        for (std::size_t sum = 0; until < events.size() && sum < m_overlapBytes;)
            sum += events[until++].estimatedMemory();
        ClusterHistory clusterHistory = historyBefore(from, until - from);
        std::set<std::string> groups{{}}; // the part's own groups, without the overlap
        for (std::size_t i = from; i < until; ++i) {
            const bool isInPart = i >= first && i < end;
            if (isInPart || !isPrometheusEvent(events[i].kind))
                m_logs.unpack(events[i], clusterHistory);
            if (isPrometheusEvent(events[i].kind))
                continue;
            const std::string& group = clusterHistory.events.back().target.group;
            if (isInPart)
                groups.insert(group);
            if (m_flushedGroupHashes.contains(fnv1a(group)))
                clusterHistory.olderGroups.insert(group);
        }
        for (auto& entry : clusterHistory.members)
            if (until < events.size())
                entry.second.until = std::min(entry.second.until, events[until].at);
        if (end < events.size()) // only the last part quotes them
            clusterHistory.warnings.clear();
        DiagnosisReport out = explain(std::move(clusterHistory));
        const auto isInPart = [&](const std::string& group) { return groups.contains(group); };
        std::erase_if(out.stories, [&](const NotificationStory& story) {
            return !isInPart(story.target.group) && std::ranges::none_of(story.relatedGroups, isInPart);
        });
        return out;
    }

private:
    /// Returns a history that holds the logs' metadata and the cluster membership events before event index `from`.
    /// Reserves space for `extraCapacity` more events.
    ClusterHistory historyBefore(std::size_t from, std::size_t extraCapacity)
    {
        for (; m_passedCount < from; ++m_passedCount)
            if (const PackedEvent& event = m_logs.events[m_passedCount]; event.kind == HistoryEventKind::Flushed)
                m_flushedGroupHashes.insert(fnv1a(event.unpacked().target.group));
            else if (affectsMembership(event.kind))
                m_membershipEvents.push_back(&event);
        ClusterHistory out = m_logs.metadata;
        out.events.reserve(m_membershipEvents.size() + extraCapacity);
        for (const PackedEvent* event : m_membershipEvents)
            m_logs.unpack(*event, out);
        return out;
    }

    const PackedLogs& m_logs;
    std::size_t m_overlapBytes;
    /// The number of events at the start of the log that historyBefore() has already scanned. They all precede the time
    /// slice being analyzed, including that slice's overlap with the previous slice.
    std::size_t m_passedCount = 0;
    /// Hashes of the alert groups that were flushed before the current time slice of the log.
    std::unordered_set<std::uint64_t> m_flushedGroupHashes;
    /// The Alertmanagers' lifecycle and cluster membership events that precede the time slice being analyzed.
    std::vector<const PackedEvent*> m_membershipEvents;
};

} // namespace

void PackedLogs::unpack(const PackedEvent& packed, ClusterHistory& clusterHistory) const
{
    const Owner& owner = owners[packed.ownerIndex];
    HistoryEvent& event =
        (isPrometheusEvent(packed.kind) ? clusterHistory.prometheusEvents[owner.member] : clusterHistory.events)
            .emplace_back(packed.unpacked());
    if (event.member.empty())
        event.member = owner.member;
    if (event.source.file.empty())
        event.source.file = owner.file;
}

ClusterHistory PackedLogs::unpackAll() const
{
    ClusterHistory out = metadata;
    out.events.reserve(events.size());
    for (const PackedEvent& event : events)
        unpack(event, out);
    return out;
}

void explainInParts(const PackedLogs& logs, const std::function<void(const DiagnosisReport&, const LogPart&)>& onPart,
    std::size_t memoryMax)
{
    const auto boundaries = findPartBoundaries(logs, memoryMax);
    if (boundaries.size() == 2)
        return onPart(explain(logs.unpackAll()), {});
    PartAnalyzer analyzer(logs, memoryMax / 8);
    for (std::size_t i = 1; i < boundaries.size(); ++i)
        onPart(analyzer.explainRange(boundaries[i - 1], boundaries[i]),
            {.number = i,
                .count = boundaries.size() - 1,
                .from = logs.events[boundaries[i - 1]].at,
                .until = logs.events[boundaries[i] - 1].at});
}

} // namespace halab::explain
