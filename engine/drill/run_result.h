#pragma once

// Records the result of one drill run, in a form small enough to pass between processes. Times are relative to the
// start of the cluster.

#include "base/result.h"
#include "drill/failure.h"
#include "explain/delivery_tracker.h"
#include "host/trace.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab::drill {

/// One attempt by an Alertmanager to send a notification.
struct DrillNotification {
    Duration at{}; ///< The time of delivery, or of sending if it was not delivered.
    std::string sender, receiver, integration;
    std::string receiverNode = {}; ///< Empty if the notification did not arrive or was rejected.
    /// Index into Scenario::alerts if the notification is for a test alert that has a group of its own, otherwise
    /// std::nullopt.
    std::optional<std::size_t> alertIndex = {};
    std::string groupKey = {}; ///< Set only if `alertIndex` is not.
    /// Names of the firing alerts. Filled in when the sender gets a successful response, and only if `alertIndex` is
    /// std::nullopt.
    std::vector<std::string> firingNames = {};
    /// Numbers of alerts in the notification.
    int firing = 0, resolved = 0;
};

struct RunResult {
    std::vector<DrillNotification> notifications; ///< In the order of sending.
    /// When each of the user's own alerts last started firing, by alert name.
    std::map<std::string, Duration> lastFiredAt;
    std::vector<std::string> silenceComments; ///< Comments of the silences that an Alertmanager accepted.
    Duration failureEnd{}, end{}; ///< When the failures and the run ended, including any extension.
};

std::string serializeRunResult(const RunResult& result);
Result<RunResult> parseRunResult(std::string_view bytes);

/// Builds a RunResult from trace events.
class RunRecorder {
public:
    static constexpr std::size_t notificationsMax = 50'000; ///< Per run. Further notifications are not recorded.
    /// Returns the kinds of events that must be passed to onEvent().
    static std::array<std::string_view, 5> eventKinds();

    void onEvent(const Event& event);
    RunResult& result() { return m_result; }

private:
    void onSend(const Event& event, Duration at);

    RunResult m_result;
    std::map<EventId, std::size_t> m_indexBySendEvent; ///< Indexes into RunResult::notifications.
    explain::DeliveryTracker m_deliveries;
};

} // namespace halab::lab::drill
