#pragma once

// Changes the configuration of a server in a copy of the deployment. Call readSetups() afterwards.

#include "deploy/deployment.h"

#include <functional>

namespace halab::convert {

/// Makes `document` the main configuration file of `server`.
void setConfiguration(deploy::DeployedServer& server, deploy::SourceDocument document);
/// Applies `change` to the YAML of the server's main configuration file, if it has one. Nodes keep their positions in
/// the user's file.
void editConfiguration(deploy::DeployedServer& server, const std::function<void(yaml::Node& root)>& change);
/// Returns the text of `edited`, a changed copy of the YAML in `text`. Keeps the comments and the layout if only a few
/// values were changed or removed, so that later edits can go back to the user's file.
std::string formatEditedYaml(const std::string& text, const yaml::Node& edited);
/// Returns true if the simulated server accepts the files and flags of `server`.
bool canStart(const deploy::DeployedServer& server);

} // namespace halab::convert
