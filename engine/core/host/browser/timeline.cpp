#include "host/browser/timeline.h"

#include <algorithm>
#include <chrono>
#include <emscripten/eventloop.h>
#include <utility>

namespace halab::browser {

BrowserTimeline::BrowserTimeline(MachineClocks clocks)
    : m_clocks(std::move(clocks))
    , m_start(m_clocks.steady())
{
}

BrowserTimeline::~BrowserTimeline()
{
    clear();
    cancelTimer();
}

void BrowserTimeline::cancelTimer()
{
    if (const int timerId = std::exchange(m_timerId, 0); timerId != 0)
        emscripten_clear_timeout(timerId);
}

void BrowserTimeline::armTimer()
{
    cancelTimer();
    const auto next = nextAt();
    if (!next)
        return;
    constexpr Duration maxWait = std::chrono::hours{1}; // the browser counts milliseconds in 32 bits
    const auto wait = std::clamp(*next - elapsed(), Duration::zero(), maxWait);
    const auto wake = [](void* self) { static_cast<BrowserTimeline*>(self)->runDueCallbacks(); };
    m_timerId = emscripten_set_timeout(wake, std::chrono::duration<double, std::milli>(wait).count(), this);
}

void BrowserTimeline::runDueCallbacks()
{
    m_timerId = 0;
    const auto now = elapsed(); // callbacks that become due later wait for the next timer, to keep the page responsive
    while (const auto callback = take(now))
        callback();
    armTimer();
}

} // namespace halab::browser
