#include "host/loopback/lab_timeline.h"

#include <algorithm>
#include <cmath>

namespace halab::loopback {

namespace {

/// Limits how much the lab's clock catches up after falling behind, measured in real time. Any delay beyond this limit
/// is dropped, so the lab runs slower.
constexpr Duration catchUpMax = std::chrono::milliseconds{20};
/// Limits how far lab time advances between two clock readings while the lab is busy. Any time beyond this counts as a
/// stall of the machine and is left out. Does not apply at speed factor 1.
constexpr Duration busyStepMax = std::chrono::milliseconds{20};
constexpr Duration speedMeasurementWindow = std::chrono::milliseconds{500};
/// Smaller differences between the real wall clock and the lab's are treated as zero.
constexpr Duration negligibleClockOffset = std::chrono::milliseconds{100};
constexpr Duration clockOffsetMargin = std::chrono::milliseconds{5};

Duration scaleDuration(Duration time, double factor)
{
    return Duration(static_cast<std::int64_t>(static_cast<double>(time.count()) * factor));
}

} // namespace

LabTimeline::LabTimeline(double factor, MachineClocks clocks)
    : WallTimeline(std::move(clocks))
    , m_start(this->clocks().wall())
    , m_factor(factor)
    , m_lastReading{.machine = this->clocks().steady(), .lab = {}}
    , m_paceOrigin(m_lastReading)
    , m_measurementStart(m_lastReading)
    , m_achievedFactor(m_factor)
{
}

LabTimeline::~LabTimeline() { clear(); }

/// Returns the current machine time and lab time, without fast-forwarding over idle periods. At speed factor 1, lab
/// time keeps running while the machine stalls, because external programs share the lab's time. At any other factor,
/// lab time omits stalls and never passes the next timer's deadline.
LabTimeline::ClockReading LabTimeline::now() const
{
    const auto machine = clocks().steady();
    const auto passed = scaleDuration(machine - m_lastReading.machine, std::min(m_factor, 1.0));
    if (m_factor == 1)
        return {.machine = machine, .lab = m_lastReading.lab + passed};
    const auto lab = std::min(m_lastReading.lab + std::min(passed, busyStepMax), nextAt().value_or(Duration::max()));
    return {.machine = machine, .lab = std::max(m_lastReading.lab, lab)};
}

LabTimeline::ClockReading LabTimeline::targetReading(Duration machine) const
{
    return {.machine = machine, .lab = m_paceOrigin.lab + scaleDuration(machine - m_paceOrigin.machine, m_factor)};
}

Duration LabTimeline::elapsed() const
{
    // Between event loop iterations, the thread slept or did other work, and ready events have not been handled yet.
    if (!isInTurn() && !isAwaited())
        skipIdleTime();
    m_lastReading = now();
    return m_lastReading.lab;
}

void LabTimeline::quiet() { skipIdleTime(); }

void LabTimeline::skipIdleTime() const
{
    const auto current = now();
    const auto target = targetReading(current.machine);
    const auto next = nextAt();
    m_lastReading = {
        .machine = current.machine, .lab = std::max(current.lab, next ? std::min(target.lab, *next) : target.lab)};
    const auto lost = target.lab - m_lastReading.lab - scaleDuration(catchUpMax, m_factor);
    if (lost > Duration::zero())
        m_paceOrigin = {.machine = current.machine, .lab = target.lab - lost};
    updateAchievedFactor(m_lastReading);
}

void LabTimeline::updateAchievedFactor(const ClockReading& now) const
{
    const auto machine = now.machine - m_measurementStart.machine;
    if (machine < speedMeasurementWindow)
        return;
    m_achievedFactor = seconds(now.lab - m_measurementStart.lab) / seconds(machine);
    m_measurementStart = now;
}

double LabTimeline::achievedFactor() const { return std::min(m_achievedFactor, m_factor); }

/// Returns how far the machine's wall clock is ahead of the lab's. The offset is rounded up. Otherwise an external
/// program's "now" could lie in the lab's future, and its request would not take effect yet. The offset is also kept
/// stable, so that repeated requests see the same timestamps despite clock jitter.
ClockOffset LabTimeline::outsideAhead() const
{
    const auto exact = lagBehindRealTime();
    if (std::chrono::abs(exact) < negligibleClockOffset)
        return {.rounded = {}, .exact = exact};
    if (m_outsideAhead < exact || m_outsideAhead > exact + 2 * clockOffsetMargin)
        m_outsideAhead = std::chrono::ceil<std::chrono::milliseconds>(exact + clockOffsetMargin);
    return {.rounded = m_outsideAhead, .exact = exact};
}

void LabTimeline::setFactor(double factor)
{
    (void)elapsed();
    m_lastReading = m_paceOrigin = m_measurementStart = now();
    m_achievedFactor = m_factor = factor;
    arm();
}

std::optional<Duration> LabTimeline::wallUntil(Duration when) const
{
    const auto machine = clocks().steady();
    const auto lab = std::max(when - std::max(targetReading(machine).lab, now().lab), Duration::zero());
    if (lab == Duration::zero())
        return lab; // already due, even if the lab is paused
    if (m_factor <= 0)
        return std::nullopt;
    return Duration(static_cast<std::int64_t>(std::ceil(std::min(static_cast<double>(lab.count()) / m_factor, 1e18))));
}

} // namespace halab::loopback
