#include "lab/live/pace_log.h"

#include <algorithm>

namespace halab::lab {

namespace pace_log_detail {

constexpr std::size_t entriesMax = 1000;
// Fractions of the requested speed. The hysteresis keeps a borderline lab from being reported repeatedly.
constexpr double slowBelow = 0.8;
constexpr double fineFrom = 0.95;

} // namespace pace_log_detail

bool PaceLog::look()
{
    namespace detail = pace_log_detail;
    const auto pace = m_world.pace();
    if (pace.late != (m_late.empty() ? Duration::zero() : m_late.back().second))
        m_late.emplace_back(m_world.now(), pace.late);
    if (m_late.size() > detail::entriesMax)
        m_late.pop_front();
    const auto asked = m_world.speed();
    const bool isSlow = pace.reached < asked * (m_isSlow ? detail::fineFrom : detail::slowBelow);
    return std::exchange(m_isSlow, isSlow) != isSlow;
}

double PaceLog::speed() const { return m_isSlow ? m_world.pace().reached : m_world.speed(); }

Duration PaceLog::late(Time since) const
{
    const auto after = std::upper_bound(
        m_late.begin(), m_late.end(), since, [](Time t, const auto& entry) { return t < entry.first; });
    const auto before = after == m_late.begin() ? Duration::zero() : std::prev(after)->second;
    return m_world.pace().late - before;
}

} // namespace halab::lab
