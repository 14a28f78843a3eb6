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

inline constexpr std::string_view startingUpNotice = "Prometheus is starting and replaying the write-ahead log (WAL).";
inline constexpr std::string_view reloadFailedNotice = "Configuration reload has failed.";
inline constexpr std::string_view shuttingDownNotice =
    "Prometheus is shutting down and gracefully stopping all operations.";

class WebNotifications {
public:
    explicit WebNotifications(Services& services);

    /// Shows `text` as a notice in Prometheus' web UI. The notice stays active until withdraw() is called with the same
    /// text.
    void show(std::string_view text);
    void withdraw(std::string_view text);
    /// Returns the active notifications for Prometheus' web UI as a JSON array.
    std::string toJson() const;

    /// Returns false if --web.max-notifications-subscribers has been reached.
    bool canAddSubscriber() const { return m_subscribers.size() < m_subscribersMax; }
    /// Sends the active notifications, and then every change, as server-sent events. Calls `onDisconnected` when the
    /// stream ends.
    void subscribe(const http::Responder& responder, http::Response head, std::function<void()> onDisconnected);
    /// Ends the streams of all subscribers.
    void disconnectAll();

private:
    struct Notice {
        std::string_view text;
        Time activeSince;
    };
    struct Subscriber {
        http::Responder responder;
        std::function<void()> onDisconnected;
    };

    void sendEvent(const Subscriber& subscriber, const Notice& notice, bool isActive) const;
    void broadcast(const Notice& notice, bool isActive) const;
    void unsubscribe(std::uint64_t subscriberId);

    Host& m_host;
    std::size_t m_subscribersMax = 16;
    exposition::Scalar& m_sentCounter;
    std::vector<Notice> m_notices;
    std::map<std::uint64_t, Subscriber> m_subscribers;
    std::uint64_t m_nextSubscriberId = 0;
};

} // namespace halab::prometheus
