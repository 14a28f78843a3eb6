#include "lab/live/pace_log.h"

#include <algorithm>

namespace halab::lab {

namespace {

constexpr std::size_t lagSamplesMax = 1000;
// Fractions of the requested speed. The hysteresis keeps a borderline lab from being reported repeatedly.
constexpr double slowThreshold = 0.8;
constexpr double recoveredThreshold = 0.95;

} // namespace

bool PaceLog::poll()
{
    const auto pace = m_world.pace();
    if (pace.late != (m_lagHistory.empty() ? Duration::zero() : m_lagHistory.back().second))
        m_lagHistory.emplace_back(m_world.now(), pace.late);
    if (m_lagHistory.size() > lagSamplesMax)
        m_lagHistory.pop_front();
    const auto requestedSpeed = m_world.speed();
    const bool isSlow = pace.reached < requestedSpeed * (m_isSlow ? recoveredThreshold : slowThreshold);
    return std::exchange(m_isSlow, isSlow) != isSlow;
}

double PaceLog::effectiveSpeed() const { return m_isSlow ? m_world.pace().reached : m_world.speed(); }

Duration PaceLog::lagSince(Time since) const
{
    const auto after = std::ranges::upper_bound(m_lagHistory, since, {}, &std::pair<Time, Duration>::first);
    const auto before = after == m_lagHistory.begin() ? Duration::zero() : std::prev(after)->second;
    return m_world.pace().late - before;
}

} // namespace halab::lab
