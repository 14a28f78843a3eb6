#pragma once

// What would become of an alert if it fired now, by the configuration that an Alertmanager runs with and by what it
// has: the same routing tree, the same matchers.

#include "exercise/snapshot.h"
#include "gui/operate/cluster/alert_texts.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

struct Forecast {
    /// One message for each route that takes it.
    struct Message {
        QString group; ///< {job="app"}
        QString receiver; ///< "team (webhook)"
        QString when; ///< "after 30 s"
        std::string key; ///< of the group, as the Alertmanagers call it
    };
    std::vector<Message> messages = {};
    QString muted = {}; ///< by what; empty = by nothing
    QString mistake = {}; ///< why nothing can be said
};

/// `turn`: how long a member waits for each one before it in line (--cluster.peer-timeout).
Forecast forecastOf(
    const AlertLabels& labels, const std::vector<std::string>& told, const lab::Snapshot& snapshot, Duration turn);

} // namespace halab::app
