#pragma once

// Routes the alert about failed notifications to a second receiver, because the receiver that fails cannot get it. An
// export and `halab pair` add these routes, and the drill proposes them.

#include "base/edit/yaml_editor.h"
#include "settings/alertmanager_setup.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::exports {

/// The name of the added rule that reports failed notifications. See also chooseAlertName().
inline constexpr char failedNotificationsAlert[] = "AlertmanagerCannotNotify";
/// The label by which Alertmanager's metrics name the service of a failed notification, such as "slack".
inline constexpr char integrationLabel[] = "integration";

struct SecondReceiver {
    std::string name;
    std::string firstReceiver; ///< The receiver that gets the alert anyway.
    /// The labels that the new routes ask for: the alert's name and, if it has one, the first receiver's integration.
    std::map<std::string, std::string> conditions;
    bool isFirstDefault = false; ///< True if the alert matches no route, so that the root route takes it.
};

/// Returns the receiver that is least likely to fail together with those that get an alert with `labels`. Returns
/// std::nullopt if the alert reaches nobody, or if no receiver would add anything. The value of `integrationLabel` in
/// `labels` does not matter. `heartbeatReceivers` are never chosen, because no person reads what they get.
std::optional<SecondReceiver> chooseSecondReceiver(const deploy::AlertmanagerSetup& setup,
    std::map<std::string, std::string> labels, const std::set<std::string>& heartbeatReceivers);

/// Returns the members of each route that must come first below the root route, one line for each member. If
/// `knowsMatchers` is false, the routes use `match`, which every release accepts.
std::vector<std::vector<std::string>> formatSecondReceiverRoutes(const SecondReceiver& second, bool knowsMatchers);

/// Adds these routes to the Alertmanager configuration at `root`.
Status addSecondReceiverRoutes(
    edit::YamlEditor& file, const edit::YamlPath& root, const SecondReceiver& second, bool knowsMatchers);

} // namespace halab::exports
