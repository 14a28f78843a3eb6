#include "explain/logs/log_segments.h"

#include "base/text.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <set>
#include <utility>

namespace halab::explain {

namespace {

/// Two log segments count as concurrent if they overlap by more than this. A clock correction could cause a shorter
/// overlap. For short segments, an overlap of more than half the shorter segment is enough.
constexpr Duration segmentOverlapMin = std::chrono::seconds{10};

/// The log of one server, assembled from segments. A segment is a chronological run of lines from one file.
struct ProcessLog {
    std::string folder; ///< The parent folder of the file that holds the first part (LogSegment) of this log.
    std::vector<std::pair<Time, Time>> timeRanges;
    std::vector<std::uint64_t> lineHashes; ///< Hashes of the server's log lines, sorted.
    std::vector<LogSegment*> segments;
};

/// Derives a short server name from each LogOrigin. The name is the first component that is unique among all origins.
/// This is typically the pod name, or the host name if all origins have the same systemd unit. Without a unique
/// component, all components are joined with "/".
class OriginNames {
public:
    explicit OriginNames(const std::vector<LogSegment>& segments)
    {
        std::set<LogOrigin> origins;
        for (const auto& segment : segments)
            origins.insert(segment.origin);
        for (const auto& origin : origins)
            for (const auto& part : origin)
                ++m_partCounts[part];
    }

    std::string nameFor(const LogOrigin& origin) const
    {
        const auto unique =
            std::ranges::find_if(origin, [&](const std::string& part) { return m_partCounts.at(part) == 1; });
        return unique == origin.end() ? joined(origin, "/") : *unique;
    }

private:
    std::map<std::string, int> m_partCounts;
};

bool overlapsInTime(const LogSegment& segment, const std::pair<Time, Time>& range)
{
    const auto shared = std::min(segment.until, range.second) - std::max(segment.from, range.first);
    const auto shorter = std::min(segment.until - segment.from, range.second - range.first);
    return shared > std::min(segmentOverlapMin, shorter / 2);
}

/// Returns true if the server process `process` could have written `segment`, a part of a log file. A segment that does
/// not overlap the process's log in time always qualifies. An overlapping segment must be another copy of that log:
/// `process` must already have at least half of the overlapping events.
bool mayBeSameProcess(const LogSegment& segment, const ProcessLog& process)
{
    if (std::ranges::none_of(process.timeRanges, [&](const auto& range) { return overlapsInTime(segment, range); }))
        return true;
    std::size_t known = 0, inside = 0;
    for (std::size_t i = 0; i < segment.events.size(); ++i) {
        known += std::ranges::binary_search(process.lineHashes, segment.lineHashes[i]) ? 1 : 0;
        const bool isInside = std::ranges::any_of(process.timeRanges,
            [at = segment.events[i].at](const auto& range) { return at >= range.first && at <= range.second; });
        inside += isInside ? 1 : 0;
    }
    return known > 0 && known * 2 >= inside;
}

/// Adds `segment`, a part of a log file, to the log of `process`. Removes from `segment` the events that `process`
/// already has.
void mergeSegment(LogSegment& segment, ProcessLog& process)
{
    std::deque<PackedEvent> events;
    for (std::size_t i = 0; !segment.events.empty(); ++i, segment.events.pop_front())
        if (!std::ranges::binary_search(process.lineHashes, segment.lineHashes[i]))
            events.push_back(std::move(segment.events.front()));
    segment.events = std::move(events);
    std::ranges::sort(segment.lineHashes);
    process.lineHashes.append_range(segment.lineHashes);
    std::ranges::inplace_merge(process.lineHashes, process.lineHashes.end() - std::ssize(segment.lineHashes));
    process.timeRanges.emplace_back(segment.from, segment.until);
    process.segments.push_back(&segment);
    if (process.segments.size() == 1)
        process.folder = segment.folder;
}

/// Returns a unique name for `processes[index]`, where all `processes` are called `name`. Adds the log's folder if that
/// is unique ("mon1/am"), and otherwise a number ("all (2)"). A single process keeps `name`.
std::string uniqueMemberName(const std::string& name, const std::vector<ProcessLog>& processes, std::size_t index)
{
    if (processes.size() == 1)
        return name;
    const auto& folder = processes[index].folder;
    const bool isFolderUnique = !folder.empty() && std::ranges::count(processes, folder, &ProcessLog::folder) == 1;
    return isFolderUnique ? folder + "/" + name : name + " (" + std::to_string(index + 1) + ")";
}

void moveSegmentEvents(const std::string& name, LogSegment& segment, PackedLogs& logs)
{
    for (; !segment.events.empty(); segment.events.pop_front()) {
        if (isPrometheusEvent(segment.events.front().kind))
            logs.metadata.prometheusEvents.try_emplace(name);
        logs.events.emplace_back(std::move(segment.events.front())).ownerIndex =
            static_cast<std::uint32_t>(logs.owners.size());
    }
    logs.owners.push_back({.member = name, .file = segment.file});
}

void addMember(const std::string& name, ProcessLog& process, PackedLogs& logs)
{
    auto& member = logs.metadata.members[name];
    for (auto* segment : process.segments) {
        member.from = member.hasLog ? std::min(member.from, segment->from) : segment->from;
        member.until = member.hasLog ? std::max(member.until, segment->until) : segment->until;
        member.hasLog = true;
        member.hasDebugLog = member.hasDebugLog || segment->isDebug;
        member.isNamed = member.isNamed || segment->isNamedByUser || !segment->origin.empty();
        moveSegmentEvents(name, *segment, logs);
    }
}

/// Removes the log sections written by Prometheus servers from `segments`, and adds their events to `logs`.
void extractPrometheusSegments(std::vector<LogSegment>& segments, PackedLogs& logs)
{
    const auto isPrometheusSegment = [](const LogSegment& segment) {
        return segment.isFromPrometheus && !segment.isFromAlertmanager;
    };
    const OriginNames names(segments);
    std::map<std::string, ProcessLog> processes;
    for (auto& segment : segments) {
        if (!isPrometheusSegment(segment))
            continue;
        const auto name =
            segment.isNamedByUser || segment.origin.empty() ? segment.name : names.nameFor(segment.origin);
        mergeSegment(segment, processes[name]);
        logs.metadata.prometheusEvents.try_emplace(name);
        std::erase_if(segment.events, [](const PackedEvent& event) { return !isPrometheusEvent(event.kind); });
        moveSegmentEvents(name, segment, logs);
    }
    std::erase_if(segments, isPrometheusSegment);
}

} // namespace

void addSegments(std::vector<LogSegment> segments, PackedLogs& logs)
{
    extractPrometheusSegments(segments, logs);
    if (std::ranges::any_of(segments, &LogSegment::isFromAlertmanager) || !logs.metadata.prometheusEvents.empty())
        std::erase_if(
            segments, [](const LogSegment& segment) { return !segment.isFromAlertmanager && !segment.isNamedByUser; });
    const OriginNames names(segments);
    std::map<std::string, std::vector<ProcessLog>> members;
    for (auto& segment : segments) {
        const bool isIdentified = segment.isNamedByUser || !segment.origin.empty();
        auto& processes =
            members[segment.isNamedByUser || segment.origin.empty() ? segment.name : names.nameFor(segment.origin)];
        auto process = std::ranges::find_if(processes,
            [&](const ProcessLog& candidate) { return isIdentified || mayBeSameProcess(segment, candidate); });
        if (process == processes.end())
            process = processes.insert(processes.end(), ProcessLog{});
        mergeSegment(segment, *process);
    }
    for (auto& [name, processes] : members)
        for (std::size_t i = 0; i < processes.size(); ++i)
            addMember(uniqueMemberName(name, processes, i), processes[i], logs);
}

} // namespace halab::explain
