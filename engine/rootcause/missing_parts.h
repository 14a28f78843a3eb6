#pragma once

// Supplies what a drill needs but repositories often lack, because it is secret or generated. Each function changes a
// copy of the deployment, and adds a sentence for the top of the report to `caveats`.

#include "deploy/sources/source.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::rootcause {

/// Gives each server whose configuration was not read a file of `input` that looks like its source, such as
/// alertmanager.yml.example. An Alertmanager without such a file gets a single route.
void supplyConfigurations(
    const deploy::DeploymentInput& input, deploy::Deployment& deployment, std::vector<std::string>& caveats);
/// Finds the rule files and templates that an image build or an installer copies into place, by their names.
void supplyReferencedFiles(
    const deploy::DeploymentInput& input, deploy::Deployment& deployment, std::vector<std::string>& caveats);
/// Fills in the placeholders and blanked secrets that keep a configuration from loading. Real mistakes remain.
void supplyPlaceholderValues(deploy::Deployment& deployment, std::vector<std::string>& caveats);
/// Adds webhooks if no receiver of any Alertmanager has an integration.
void supplyReceivers(deploy::Deployment& deployment, std::vector<std::string>& caveats);
/// Adds an alert for each route if no Prometheus has one other than a heartbeat. Returns true if it did.
bool supplyRules(deploy::Deployment& deployment, std::vector<std::string>& caveats);

/// Returns true if the simulated server accepts the files and flags of `server`.
bool canStart(const deploy::DeployedServer& server);
/// Applies `change` to the YAML of the server's main configuration file, if it has one. Nodes keep their positions in
/// the user's file. Call readSetups() afterwards.
void editConfiguration(deploy::DeployedServer& server, const std::function<void(yaml::Node& root)>& change);

} // namespace halab::rootcause
