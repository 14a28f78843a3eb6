#include "host/loopback/lab_timeline.h"

#include <algorithm>
#include <cmath>

namespace halab::loopback {

namespace {

/// How much of the machine's time a lab makes up for; what is lost beyond that slows it down.
constexpr Duration makeUpMax = std::chrono::milliseconds{20};
/// How far time moves between two readings while something is going on. Whatever took longer counts as a stall.
constexpr Duration stepMax = std::chrono::milliseconds{20};
constexpr Duration measureOver = std::chrono::milliseconds{500};
/// Between the date outside and the lab's.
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

/// Time as it runs while something is going on. At the speed of the wall it is shared with programs outside, and has to
/// go on through a stall. At any other speed it leaves the stall out, and waits for the next timer.
LabTimeline::Moment LabTimeline::now() const
{
    const auto machine = clocks().steady();
    const auto passed = times(machine - m_last.machine, std::min(m_factor, 1.0));
    if (m_factor == 1)
        return {.machine = machine, .lab = m_last.lab + passed};
    const auto lab = std::min(m_last.lab + std::min(passed, stepMax), nextAt().value_or(Duration::max()));
    return {.machine = machine, .lab = std::max(m_last.lab, lab)};
}

/// Where the factor wants time to be.
LabTimeline::Moment LabTimeline::wanted(Duration machine) const
{
    return {.machine = machine, .lab = m_pace.lab + times(machine - m_pace.machine, m_factor)};
}

Duration LabTimeline::elapsed() const
{
    // Between two turns the thread slept or did something else; what is ready has not been handled yet.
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

/// "Now", said outside, has to be now or a little earlier in here: what begins later is not there yet. Who asks twice
/// shall see the same dates, though the machine's clocks never agree to the nanosecond.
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
        return lab; // even while the world stands still: this was due before
    if (m_factor <= 0)
        return std::nullopt;
    return Duration(static_cast<std::int64_t>(std::ceil(std::min(static_cast<double>(lab.count()) / m_factor, 1e18))));
}

} // namespace halab::loopback
