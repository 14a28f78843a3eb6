#include "host/loopback/lab_timeline.h"

#include <algorithm>
#include <cmath>

namespace halab::loopback {

namespace {

/// The lab catches up at most this much lost real time. Longer delays slow it down.
constexpr Duration makeUpMax = std::chrono::milliseconds{20};
/// Maximum advance between two readings while the lab is busy. A longer gap counts as a stall.
constexpr Duration stepMax = std::chrono::milliseconds{20};
constexpr Duration measureOver = std::chrono::milliseconds{500};
/// Smaller differences between the real wall clock and the lab's are treated as zero.
constexpr Duration unnoticed = std::chrono::milliseconds{100};
constexpr Duration leeway = std::chrono::milliseconds{5};

Duration times(Duration time, double factor)
{
    return Duration(static_cast<std::int64_t>(static_cast<double>(time.count()) * factor));
}

} // namespace

LabTimeline::LabTimeline(double factor, MachineClocks clocks)
    : WallTimeline(std::move(clocks))
    , m_start(this->clocks().wall())
    , m_factor(std::clamp(factor, 0.0, factorMax))
    , m_last{.machine = this->clocks().steady(), .lab = {}}
    , m_pace(m_last)
    , m_measured(m_last)
    , m_reached(m_factor)
{
}

LabTimeline::~LabTimeline() { clear(); }

/// Returns the current time without skipping idle time. At factor 1, time is shared with external programs and must
/// continue through a stall. At any other factor, it omits stalls and stops at the next timer.
LabTimeline::Moment LabTimeline::now() const
{
    const auto machine = clocks().steady();
    const auto passed = times(machine - m_last.machine, std::min(m_factor, 1.0));
    if (m_factor == 1)
        return {.machine = machine, .lab = m_last.lab + passed};
    const auto lab = std::min(m_last.lab + std::min(passed, stepMax), nextAt().value_or(Duration::max()));
    return {.machine = machine, .lab = std::max(m_last.lab, lab)};
}

LabTimeline::Moment LabTimeline::wanted(Duration machine) const
{
    return {.machine = machine, .lab = m_pace.lab + times(machine - m_pace.machine, m_factor)};
}

Duration LabTimeline::elapsed() const
{
    // Between event loop iterations, the thread slept or did other work, and ready events have not been handled yet.
    if (!isInTurn() && !isAwaited())
        goOn();
    m_last = now();
    return m_last.lab;
}

void LabTimeline::quiet() { goOn(); }

void LabTimeline::goOn() const
{
    const auto here = now();
    const auto there = wanted(here.machine);
    const auto next = nextAt();
    m_last = {.machine = here.machine, .lab = std::max(here.lab, next ? std::min(there.lab, *next) : there.lab)};
    const auto lost = there.lab - m_last.lab - times(makeUpMax, m_factor);
    if (lost > Duration::zero())
        m_pace = {.machine = here.machine, .lab = there.lab - lost};
    measure(m_last);
}

void LabTimeline::measure(const Moment& now) const
{
    const auto machine = now.machine - m_measured.machine;
    if (machine < measureOver)
        return;
    m_reached = seconds(now.lab - m_measured.lab) / seconds(machine);
    m_measured = now;
}

double LabTimeline::reached() const { return std::min(m_reached, m_factor); }

/// Rounds the offset up, so that an external "now" never lies in the lab's future, where it would not be in effect yet.
/// Keeps the offset stable, so that repeated requests see the same timestamps despite clock jitter.
Duration LabTimeline::outsideAhead() const
{
    const auto exact = behind();
    if (std::chrono::abs(exact) < unnoticed)
        return {};
    if (m_outsideAhead < exact || m_outsideAhead > exact + 2 * leeway)
        m_outsideAhead = std::chrono::ceil<std::chrono::milliseconds>(exact + leeway);
    return m_outsideAhead;
}

void LabTimeline::setFactor(double factor)
{
    (void)elapsed();
    m_last = m_pace = m_measured = now();
    m_reached = m_factor = std::clamp(factor, 0.0, factorMax);
    arm();
}

std::optional<Duration> LabTimeline::wallUntil(Duration when) const
{
    const auto machine = clocks().steady();
    const auto lab = std::max(when - std::max(wanted(machine).lab, now().lab), Duration::zero());
    if (lab == Duration::zero())
        return lab; // already due, even if the lab is paused
    if (m_factor <= 0)
        return std::nullopt;
    return Duration(static_cast<std::int64_t>(std::ceil(std::min(static_cast<double>(lab.count()) / m_factor, 1e18))));
}

} // namespace halab::loopback
