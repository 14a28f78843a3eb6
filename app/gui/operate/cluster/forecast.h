#pragma once

// Predicts what would happen to an alert if it fired now, from an Alertmanager's running configuration, silences and
// alerts. It uses the real routing tree and matchers. Mute and active time intervals are not considered.

#include "exercise/snapshot.h"
#include "gui/operate/cluster/alert_texts.h"
#include "settings/prometheus_setup.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

struct AlertForecast {
    /// The notification that one matching route would send.
    struct Notification {
        QString group; ///< The labels of the alert group for display, such as {job="app"}.
        QString receiver; ///< The receiver's name and integration types for display, such as "team (webhook)".
        QString when; ///< When the notification would be sent, as display text such as "after 30 s".
        std::string groupKey; ///< Alertmanager's aggregation group key
    };
    std::vector<Notification> notifications = {};
    /// The silence or inhibition that mutes the alert, such as "by a silence". Empty if there is none.
    QString mutedBy = {};
    QString error = {}; ///< why no forecast is possible, or empty
};

/// Predicts how an alert with `labels` would be routed and when it would be notified, if it were sent to
/// `nodes`. `peerTimeout` is how long an Alertmanager waits per position in the cluster
/// (--cluster.peer-timeout). `servers` holds the configurations of the Prometheus servers among `nodes`.
AlertForecast forecastAlert(const AlertLabels& labels, const std::vector<std::string>& nodes,
    const lab::Snapshot& snapshot, Duration peerTimeout,
    const std::map<std::string, deploy::PrometheusSetup>& servers = {});

} // namespace halab::app
