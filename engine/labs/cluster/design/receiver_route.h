#pragma once

// Adds a lab receiver to an Alertmanager configuration, or removes it. The receiver gets copies of the alerts, and the
// routing to other receivers is unchanged.

#include "base/edit/yaml_editor.h"
#include "base/result.h"
#include "exercise/exercise.h"
#include "host/address.h"
#include "settings/alertmanager_setup.h"

#include <functional>
#include <string>

namespace halab::lab {

/// Adds `receiver` and its route to the Alertmanager's configuration. Does nothing if a URL there already points to the
/// receiver. Returns an error if the receiver's name is taken or the file cannot be edited.
Status addReceiverRoute(NodeSpec& alertmanager, const NodeSpec& receiver);
/// Undoes addReceiverRoute(). Removes the receiver's route that has no matchers and `continue: true`. All other routes
/// stay, including the fallback route. The receiver is removed too, unless another route uses it.
Status removeReceiverRoute(NodeSpec& alertmanager, const std::string& receiver);

/// Makes the alertmanager.yml `file` send to `receiver` the alerts that `matchers` selects, or all if it is empty.
Status linkReceiver(edit::YamlEditor& file, const NodeSpec& receiver, const std::string& matchers);
/// Removes the integrations that send to an endpoint that `isTarget` accepts. A receiver that is left without any is
/// removed with its routes, if that changes the routing of no other alert.
Status unlinkReceiver(edit::YamlEditor& file, const std::function<bool(const Endpoint&)>& isTarget);
/// Inserts `route`, which has `continue: true`, as the top-level route `index`. The alerts that it matches keep going
/// to their other receivers, including that of the root route.
Status insertCopyRoute(edit::YamlEditor& file, std::size_t index, const std::string& route);

/// Returns true if the last top-level route has no matchers and leads to the receiver of the root route.
bool hasFallbackRoute(const edit::YamlEditor& file);
/// Appends such a route to the existing ones, unless it is there.
Status addFallbackRoute(edit::YamlEditor& file);

/// Returns the root route, as the file now is.
deploy::DeployedRoute readRootRoute(const edit::YamlEditor& file);
std::optional<deploy::DeployedReceiver> findReceiverIn(const edit::YamlEditor& file, const std::string& name);

/// Renames a receiver, also in its routes. Does nothing if another receiver has the new name.
void renameReceiver(edit::YamlEditor& file, const std::string& name, const std::string& newName);

} // namespace halab::lab
