#include "host/aside.h"

#include "host/parallel_for.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <memory>
#include <thread>
#include <vector>

namespace halab {

namespace {

// The longer the work takes, the later its end is noticed: by an eighth of that time, but not more than this.
constexpr Duration askFirst = std::chrono::microseconds{500};
constexpr Duration askLast = std::chrono::milliseconds{8};

/// The thread holds nothing but the flag and its work, so that it may outlive everything else.
class Aside final : public Pending {
public:
    Aside(Clock& clock, std::function<void()> work, std::function<void()> done)
        : m_clock(clock), m_done(std::move(done))
    {
        if (clock.isVirtual()) {
            work();
            m_ready->store(true);
        } else {
            std::thread([ready = m_ready, work = std::move(work)] {
                work();
                ready->store(true); // what the work owns goes after this, and still on this thread
            }).detach();
        }
        ask();
    }

private:
    void ask()
    {
        m_timer = m_clock.after(m_ready->load() ? Duration::zero() : m_pause, [this] {
            if (!m_ready->load())
                return ask();
            const auto done = std::move(m_done); // it may destroy this
            done();
        });
        m_pause = std::min(askLast, m_pause + m_pause / 8);
    }

    Clock& m_clock;
    std::function<void()> m_done;
    std::shared_ptr<std::atomic<bool>> m_ready = std::make_shared<std::atomic<bool>>(false);
    Duration m_pause = askFirst;
    Timer m_timer;
};

} // namespace

Call runAside(Clock& clock, std::function<void()> work, std::function<void()> done)
{
    return std::make_unique<Aside>(clock, std::move(work), std::move(done));
}

void parallelFor(std::size_t parts, const std::function<void(std::size_t)>& work)
{
    std::atomic<std::size_t> next = 0;
    const auto help = [&] {
        for (auto part = next++; part < parts; part = next++)
            work(part);
    };
    const auto cores = std::min<std::size_t>(parts, std::thread::hardware_concurrency());
    std::vector<std::jthread> helpers;
    helpers.reserve(cores);
    while (helpers.size() + 1 < cores)
        helpers.emplace_back(help);
    help();
}

std::function<Duration()> stopwatchOf(const Clock& clock)
{
    if (clock.isVirtual())
        return [] { return Duration{}; };
    return [] { return Duration{std::chrono::steady_clock::now().time_since_epoch()}; };
}

} // namespace halab
