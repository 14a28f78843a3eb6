#pragma once

// The status notifications in the header of the 3.x web UI, such as "starting" or "reload failed". Subscribers receive
// every change. Source: Prometheus 3.5 util/notifications.

#include "exposition/registry.h"
#include "host/http/server.h"
#include "prometheus/services.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

inline constexpr std::string_view startingUp = "Prometheus is starting and replaying the write-ahead log (WAL).";
inline constexpr std::string_view reloadFailed = "Configuration reload has failed.";
inline constexpr std::string_view shuttingDown = "Prometheus is shutting down and gracefully stopping all operations.";

class Notifications {
public:
    explicit Notifications(Services& services);

    /// Activates a notification until withdraw() is called with the same text.
    void show(std::string_view text);
    void withdraw(std::string_view text);
    /// Returns the active notifications as a JSON array.
    std::string json() const;

    /// Returns false if --web.max-notifications-subscribers has been reached.
    bool hasPlace() const { return m_listeners.size() < m_listenersMax; }
    /// Sends the active notifications, and then every change, as server-sent events. Calls `onDisconnected` when the
    /// stream ends.
    void listen(const http::Responder& responder, http::Response head, std::function<void()> done);
    /// Ends the streams of all subscribers.
    void end();

private:
    struct Notice {
        std::string_view text;
        Time since;
    };
    struct Listener {
        http::Responder responder;
        std::function<void()> done;
    };

    void tell(const Listener& listener, const Notice& notice, bool isActive) const;
    void tellAll(const Notice& notice, bool isActive) const;
    void leave(std::uint64_t number);

    Host& m_host;
    std::size_t m_listenersMax = 16;
    exposition::Scalar& m_sent;
    std::vector<Notice> m_notices;
    std::map<std::uint64_t, Listener> m_listeners;
    std::uint64_t m_next = 0;
};

} // namespace halab::prometheus
