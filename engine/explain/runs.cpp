#include "explain/runs.h"

#include "base/text.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <set>
#include <utility>

namespace halab::explain {

namespace runs_detail {

/// Shorter overlaps may be caused by clock corrections.
constexpr Duration overlapMin = std::chrono::seconds{10};

/// The segments attributed to one server.
struct Lane {
    std::string folder; ///< The folder of the first segment.
    std::vector<std::pair<Time, Time>> spans;
    std::vector<std::uint64_t> lines; ///< sorted
    std::vector<Run*> runs;
};

/// Names each origin by the first part that no other one shares: the pod, or the host where all have the same unit.
class OriginNames {
public:
    explicit OriginNames(const std::vector<Run>& runs)
    {
        std::set<Origin> origins;
        for (const auto& run : runs)
            origins.insert(run.origin);
        for (const auto& origin : origins)
            for (const auto& part : origin)
                ++m_uses[part];
    }

    std::string of(const Origin& origin) const
    {
        const auto own =
            std::find_if(origin.begin(), origin.end(), [&](const std::string& part) { return m_uses.at(part) == 1; });
        return own == origin.end() ? joined(origin, "/") : *own;
    }

private:
    std::map<std::string, int> m_uses;
};

bool overlap(const Run& run, const std::pair<Time, Time>& span)
{
    const auto both = std::min(run.until, span.second) - std::max(run.from, span.first);
    const auto shorter = std::min(run.until - run.from, span.second - span.first);
    return both > std::min(overlapMin, shorter / 2);
}

/// Returns true if the segment does not overlap the process's log in time, or is another copy of it.
bool fits(const Run& run, const Lane& lane)
{
    if (std::ranges::none_of(lane.spans, [&](const auto& span) { return overlap(run, span); }))
        return true;
    std::size_t known = 0, inside = 0;
    for (std::size_t i = 0; i < run.facts.size(); ++i) {
        known += std::ranges::binary_search(lane.lines, run.lines[i]) ? 1 : 0;
        const bool isInside = std::ranges::any_of(
            lane.spans, [at = run.facts[i].at](const auto& span) { return at >= span.first && at <= span.second; });
        inside += isInside ? 1 : 0;
    }
    return known > 0 && known * 2 >= inside;
}

/// Adds the segment to `process`, dropping the events that it already has.
void put(Run& run, Lane& lane)
{
    std::deque<PackedFact> facts;
    for (std::size_t i = 0; !run.facts.empty(); ++i, run.facts.pop_front())
        if (!std::ranges::binary_search(lane.lines, run.lines[i]))
            facts.push_back(std::move(run.facts.front()));
    run.facts = std::move(facts);
    std::ranges::sort(run.lines);
    std::ranges::inplace_merge(lane.lines, lane.lines.insert(lane.lines.end(), run.lines.begin(), run.lines.end()));
    lane.spans.emplace_back(run.from, run.until);
    lane.runs.push_back(&run);
    if (lane.runs.size() == 1)
        lane.folder = run.folder;
}

/// Disambiguates processes with the same name by folder ("mon1/am") or else by number ("all (2)").
std::string nameOf(const std::string& name, const std::vector<Lane>& lanes, std::size_t index)
{
    if (lanes.size() == 1)
        return name;
    const auto& folder = lanes[index].folder;
    const bool isAlone =
        !folder.empty() && std::ranges::count(lanes, folder, [](const Lane& lane) { return lane.folder; }) == 1;
    return isAlone ? folder + "/" + name : name + " (" + std::to_string(index + 1) + ")";
}

void addFacts(const std::string& name, Run& run, PackedLogs& logs)
{
    for (; !run.facts.empty(); run.facts.pop_front()) {
        if (isOfPrometheus(run.facts.front().what))
            logs.frame.senders.try_emplace(name);
        logs.facts.emplace_back(std::move(run.facts.front())).owner = static_cast<std::uint32_t>(logs.owners.size());
    }
    logs.owners.push_back({.member = name, .file = run.file});
}

void addMember(const std::string& name, Lane& lane, PackedLogs& logs)
{
    auto& member = logs.frame.members[name];
    for (auto* run : lane.runs) {
        member.from = member.hasLog ? std::min(member.from, run->from) : run->from;
        member.until = member.hasLog ? std::max(member.until, run->until) : run->until;
        member.hasLog = true;
        member.tellsAll = member.tellsAll || run->isDebug;
        member.isNamed = member.isNamed || run->isNamed || !run->origin.empty();
        addFacts(name, *run, logs);
    }
}

/// Moves the segments of Prometheus servers from `segments` to `logs`.
void addSenders(std::vector<Run>& runs, PackedLogs& logs)
{
    const auto isSender = [](const Run& run) { return run.isOfPrometheus && !run.isAlertmanagers; };
    const OriginNames names(runs);
    std::map<std::string, Lane> lanes;
    for (auto& run : runs) {
        if (!isSender(run))
            continue;
        const auto name = run.isNamed || run.origin.empty() ? run.name : names.of(run.origin);
        put(run, lanes[name]);
        logs.frame.senders.try_emplace(name);
        std::erase_if(run.facts, [](const PackedFact& fact) { return !isOfPrometheus(fact.what); });
        addFacts(name, run, logs);
    }
    std::erase_if(runs, isSender);
}

} // namespace runs_detail

void addRuns(std::vector<Run> runs, PackedLogs& logs)
{
    using namespace runs_detail;
    addSenders(runs, logs);
    if (std::ranges::any_of(runs, &Run::isAlertmanagers) || !logs.frame.senders.empty())
        std::erase_if(runs, [](const Run& run) { return !run.isAlertmanagers && !run.isNamed; });
    const OriginNames names(runs);
    std::map<std::string, std::vector<Lane>> members;
    for (auto& run : runs) {
        const bool isSure = run.isNamed || !run.origin.empty();
        auto& lanes = members[run.isNamed || run.origin.empty() ? run.name : names.of(run.origin)];
        auto lane = std::ranges::find_if(lanes, [&](const Lane& one) { return isSure || fits(run, one); });
        if (lane == lanes.end())
            lane = lanes.insert(lanes.end(), Lane{});
        put(run, *lane);
    }
    for (auto& [name, lanes] : members)
        for (std::size_t i = 0; i < lanes.size(); ++i)
            addMember(nameOf(name, lanes, i), lanes[i], logs);
}

} // namespace halab::explain
