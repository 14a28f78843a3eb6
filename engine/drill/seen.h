#pragma once

// Records the result of one drill run, in a form small enough to pass between processes. Times are relative to the
// start of the cluster.

#include "base/result.h"
#include "drill/failure.h"
#include "explain/deliveries.h"
#include "host/trace.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab::drill {

/// One attempt by an Alertmanager to send a notification.
struct Notification {
    Duration at{}; ///< The time of delivery, or of sending if it was not delivered.
    std::string sender, receiver, integration;
    std::string node = {}; ///< Empty if the notification did not arrive or was rejected.
    std::optional<std::size_t> alert = {}; ///< Index into Scenario::alerts, if this is a test alert's dedicated group.
    std::string group = {}; ///< Set only if `alertIndex` is not.
    /// Names of the firing alerts. Set only if `alertIndex` is not, once the sender has a response.
    std::vector<std::string> names = {};
    /// Numbers of alerts in the notification.
    int firing = 0, resolved = 0;
};

struct Seen {
    std::vector<Notification> notifications; ///< In the order of sending.
    std::map<std::string, Duration> fired; ///< When each of the user's own alerts last started firing, by alert name.
    std::vector<std::string> silences; ///< Comments of the silences that an Alertmanager accepted.
    Duration until{}, end{}; ///< When the failures and the run ended, including any extension.
};

std::string packed(const Seen& seen);
Result<Seen> unpacked(std::string_view bytes);

/// Builds a RunResult from trace events.
class Witness {
public:
    static constexpr std::size_t notificationsMax = 50'000; ///< Per run. Further notifications are not recorded.
    /// Returns the kinds of events that must be passed to onEvent().
    static std::array<std::string_view, 5> kinds();

    void hear(const Event& event);
    Seen& seen() { return m_seen; }

private:
    void hearSend(const Event& event, Duration at);

    Seen m_seen;
    std::map<EventId, std::size_t> m_byEvent; ///< Indexes into RunResult::notifications.
    explain::Deliveries m_deliveries;
};

} // namespace halab::lab::drill
