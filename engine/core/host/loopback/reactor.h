#pragma once

// The sockets of one world under the thread's Qt event loop: one epoll set, of which the event
// loop sees a single descriptor, whatever the number of hosts.

#include "base/time.h"
#include "host/loopback/descriptor.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <unordered_map>

class QSocketNotifier;

namespace halab::loopback {

class Reactor {
public:
    using Ready = std::function<void(std::uint32_t events)>; ///< EPOLLIN and so on

    /// `turn` is called by the event loop when a descriptor is ready or the time set by wakeIn() has come; it
    /// calls handle() as often as it likes.
    explicit Reactor(std::function<void()> turn);
    ~Reactor();
    Reactor(const Reactor&) = delete;
    Reactor& operator=(const Reactor&) = delete;

    /// Returns an id > 0. The callback may remove any watch, its own too.
    std::uint64_t watch(int fd, std::uint32_t events, Ready ready);
    void change(std::uint64_t id, std::uint32_t events);
    void unwatch(std::uint64_t id);

    /// Of the wall clock; none = not at all.
    void wakeIn(std::optional<Duration> wall);

    /// Handles the descriptors that are ready; false if none was.
    bool handle();
    /// Whether something is ready and not yet handled.
    bool isReady() const;
    /// For a thread without an event loop: waits for at most `milliseconds`, then has its turn.
    void wait(int milliseconds);

private:
    struct Watch {
        int fd;
        std::shared_ptr<Ready> ready;
    };

    std::function<void()> m_turn;
    Descriptor m_epoll;
    Descriptor m_timer;
    std::unique_ptr<QSocketNotifier> m_notifier;
    std::unordered_map<std::uint64_t, Watch> m_watches;
    std::uint64_t m_nextId = 1;
};

} // namespace halab::loopback
