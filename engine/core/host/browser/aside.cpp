// Browser implementation of background work. There is only one thread, so the work runs immediately and its completion
// is delivered as an event.

#include "host/aside.h"

#include "host/parallel_for.h"

#include <chrono>
#include <memory>
#include <utility>

namespace halab {

Call runAside(Clock& clock, std::function<void()> work, std::function<void()> done)
{
    struct PendingCompletion final : Pending {
        Timer timer;
    };
    work();
    auto call = std::make_unique<PendingCompletion>();
    call->timer = clock.after(Duration::zero(), std::move(done));
    return call;
}

void parallelFor(std::size_t parts, const std::function<void(std::size_t)>& work)
{
    for (std::size_t part = 0; part < parts; ++part)
        work(part);
}

std::function<Duration()> stopwatchOf(const Clock& clock)
{
    if (clock.isVirtual())
        return [] { return Duration{}; };
    return [] { return Duration{std::chrono::steady_clock::now().time_since_epoch()}; };
}

} // namespace halab
