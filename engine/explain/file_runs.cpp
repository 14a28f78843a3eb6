#include "explain/file_runs.h"

#include "base/hash.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace halab::explain {

namespace file_runs_detail {

/// How far the lines of one process may be out of chronological order.
constexpr Duration disorder = std::chrono::seconds{1};

/// Returns a hash that does not depend on the format in which the line was saved.
std::uint64_t hashOf(const LogLine& line)
{
    static constexpr std::array<const char*, 14> keys{"msg", "received", "memberlist", "aggrGroup", "receiver",
        "integration", "attempts", "alert", "alerts", "entry", "node", "peer", "alertmanager", "addr"};
    auto out = fnv1a(std::to_string(line.at.time_since_epoch().count()));
    for (const auto* key : keys)
        out = fnv1a(line.text(key) + "\n", out);
    return out;
}

} // namespace file_runs_detail

void FileRuns::add(const SavedLine& saved, std::optional<Fact> fact, bool dropsRoutine)
{
    auto& row = m_rows.emplace_back(Row{.at = saved.line.at,
        .origin = m_origins.try_emplace(saved.origin, static_cast<std::uint32_t>(m_origins.size())).first->second,
        .isDebug = saved.line.isDebug(),
        .isAlertmanagers = saved.line.isAlertmanagers(),
        .isOfPrometheus = saved.line.isOfPrometheus() || (fact && isOfPrometheus(fact->what)),
        .fact = {}});
    if (!fact)
        return;
    // Other programs also log shutdowns, configuration loads and gossip connections.
    const bool isCommon =
        fact->what == What::Stopping || fact->what == What::ConfigLoaded || fact->what == What::Visited;
    row.isAlertmanagers = row.isAlertmanagers || (!isCommon && !row.isOfPrometheus);
    if (dropsRoutine)
        for (const auto number : m_routines[row.origin].take(*fact, m_rows.size() - 1))
            m_free.push_back(*std::exchange(m_rows[number].fact, std::nullopt));
    if (m_free.empty()) {
        m_free.push_back(static_cast<std::uint32_t>(m_facts.size()));
        m_facts.emplace_back();
    }
    row.fact = m_free.back();
    m_free.pop_back();
    m_facts[*row.fact] = {.fact = PackedFact(std::move(*fact)), .line = file_runs_detail::hashOf(saved.line)};
}

bool FileRuns::isNewestFirst() const
{
    std::size_t later = 0, earlier = 0;
    for (std::size_t i = 1; i < m_rows.size(); ++i) {
        later += m_rows[i].at > m_rows[i - 1].at ? 1 : 0;
        earlier += m_rows[i].at < m_rows[i - 1].at ? 1 : 0;
    }
    return earlier > later;
}

void FileRuns::add(const Row& row, Run& run)
{
    run.from = std::min(run.from, row.at);
    run.until = std::max(run.until, row.at);
    run.isDebug = run.isDebug || row.isDebug;
    run.isAlertmanagers = run.isAlertmanagers || row.isAlertmanagers;
    run.isOfPrometheus = run.isOfPrometheus || row.isOfPrometheus;
    if (row.fact) {
        run.facts.push_back(std::move(m_facts[*row.fact].fact));
        run.lines.push_back(m_facts[*row.fact].line);
    }
}

void FileRuns::finish(std::vector<Run>& runs)
{
    if (isNewestFirst())
        std::reverse(m_rows.begin(), m_rows.end());
    std::vector<const Origin*> origins(m_origins.size());
    for (const auto& [origin, number] : m_origins)
        origins[number] = &origin;
    std::map<std::size_t, std::size_t> open; // by origin
    for (const auto& row : m_rows) {
        const auto& origin = *origins[row.origin];
        const auto known = open.find(row.origin);
        const bool goesOn = known != open.end() &&
            (!origin.empty() || row.at + file_runs_detail::disorder >= runs[known->second].until);
        if (!goesOn) {
            open[row.origin] = runs.size();
            runs.push_back(m_common);
            runs.back().origin = origin;
            runs.back().from = runs.back().until = row.at;
        }
        add(row, runs[open.at(row.origin)]);
    }
}

} // namespace halab::explain
