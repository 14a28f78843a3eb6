#pragma once

// Records the result of one drill run, in a form small enough to pass between processes. Times are relative to the
// start of the cluster.

#include "base/result.h"
#include "drill/failure.h"
#include "host/trace.h"
#include "tracking/delivery_tracker.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::drill {

/// One attempt by an Alertmanager to send a notification.
struct DrillNotification {
    Duration at{}; ///< When the notification was delivered. For an undelivered notification, when it was sent.
    std::string sender, receiver, integration;
    /// The name of the lab node that accepted the notification. Empty if the notification did not arrive or was
    /// rejected.
    std::string receiverNode = {};
    /// The test alert that this notification is about, as an index into Scenario::alerts. std::nullopt if the
    /// notification is not for a test alert, or if that alert has no alert group of its own.
    std::optional<std::size_t> alertIndex = {};
    std::string groupKey = {}; ///< The key of the notification's alert group. Empty if `alertIndex` is set.
    /// The names of the notification's firing alerts. Filled in when the sending Alertmanager gets a successful
    /// response. Stays empty for a test alert that has its own group (`alertIndex` is set).
    std::vector<std::string> firingNames = {};
    /// Numbers of alerts in the notification.
    int firing = 0, resolved = 0;
};

struct RunResult {
    /// The notifications of the run, in the order in which they were sent.
    std::vector<DrillNotification> notifications;
    /// When each of the user's own alerts last started firing, by alert name.
    std::map<std::string, Duration> lastFiredAt;
    /// When each test alert first fired, by its index and the server. serializeRunResult() leaves this out.
    std::map<std::size_t, std::map<std::string, Duration>> testFiringTimes = {};
    std::vector<std::string> silenceComments; ///< Comments of the silences that an Alertmanager accepted.
    /// `failureEnd` is when the injected failures ended, and `end` is when the run ended. Both differ from the plan
    /// if the run was extended or shortened.
    Duration failureEnd{}, end{};
};

/// Returns the value of alertIndexLabel in a formatted label set or group key, or std::nullopt.
std::optional<std::size_t> findTestAlertIndex(std::string_view labels);

std::string serializeRunResult(const RunResult& result);
Result<RunResult> parseRunResult(std::string_view bytes);

/// Builds a RunResult from trace events.
class RunRecorder {
public:
    /// Maximum number of notifications recorded per run. Further notifications are ignored.
    static constexpr std::size_t notificationsMax = 50'000;
    /// Returns the kinds of events that must be passed to onEvent().
    static std::array<std::string_view, 5> eventKinds();

    void onEvent(const Event& event);
    RunResult& result() { return m_result; }

private:
    void onSend(const Event& event, Duration at);

    RunResult m_result;
    /// Maps the ID of a notification's send event to the notification's index in RunResult::notifications.
    std::map<EventId, std::size_t> m_indexBySendEvent;
    tracking::DeliveryTracker m_deliveries;
};

} // namespace halab::drill
