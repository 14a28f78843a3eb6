#include "drill/caching_run_simulator.h"

#include <charconv>
#include <string_view>
#include <utility>

namespace halab::drill {

CachingRunSimulator::CachingRunSimulator(const Scenario& scenario, RunCache* cache, std::string key)
    : m_cache(cache)
    , m_key(std::move(key))
{
    if (!loadFromCache())
        m_simulator.emplace(scenario);
}

/// An entry is the number of steps, followed by the serialized result.
bool CachingRunSimulator::loadFromCache()
{
    const auto entry = m_cache != nullptr ? m_cache->find(m_key) : std::nullopt;
    if (!entry)
        return false;
    const char* end = entry->data() + entry->size();
    const auto [rest, error] = std::from_chars(entry->data(), end, m_cachedSteps);
    auto result = parseRunResult(std::string_view(rest, end));
    if (error != std::errc{} || !result)
        return false;
    m_cachedResult = std::move(*result);
    return true;
}

Status CachingRunSimulator::startStatus() const { return m_simulator ? m_simulator->startStatus() : Status(); }

std::optional<RunResult> CachingRunSimulator::advance(DrillRun& run, const RunSimulator::EndConditions& conditions)
{
    ++m_steps;
    if (!m_simulator)
        return m_steps < m_cachedSteps ? std::nullopt : std::optional(m_cachedResult);
    if (!m_simulator->advance(run, conditions))
        return std::nullopt;
    if (m_cache != nullptr)
        m_cache->store(m_key, std::to_string(m_steps) + serializeRunResult(m_simulator->result()));
    return m_simulator->result();
}

} // namespace halab::drill
