#include "host/browser/timeline.h"

#include <algorithm>
#include <chrono>
#include <emscripten/eventloop.h>
#include <utility>

namespace halab::browser {

PageTimeline::PageTimeline(MachineClocks clocks)
    : m_clocks(std::move(clocks))
    , m_start(m_clocks.steady())
{
}

PageTimeline::~PageTimeline()
{
    clear();
    disarm();
}

void PageTimeline::disarm()
{
    if (const int running = std::exchange(m_timer, 0); running != 0)
        emscripten_clear_timeout(running);
}

void PageTimeline::arm()
{
    disarm();
    const auto next = nextAt();
    if (!next)
        return;
    constexpr Duration longest = std::chrono::hours{1}; // the browser counts milliseconds in 32 bits
    const auto wait = std::clamp(*next - elapsed(), Duration::zero(), longest);
    const auto wake = [](void* self) { static_cast<PageTimeline*>(self)->turn(); };
    m_timer = emscripten_set_timeout(wake, std::chrono::duration<double, std::milli>(wait).count(), this);
}

void PageTimeline::turn()
{
    m_timer = 0;
    const auto now = elapsed(); // callbacks that become due later wait for the next timer, to keep the page responsive
    while (const auto callback = take(now))
        callback();
    arm();
}

} // namespace halab::browser
