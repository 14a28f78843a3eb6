#pragma once

// Gives access to the flags and YAML lists by which a node refers to other nodes. Used by the edits in this folder.

#include "base/edit/yaml_editor.h"
#include "exercise/exercise.h"
#include "settings/alertmanager_setup.h"
#include "settings/prometheus_setup.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

inline constexpr std::string_view clusterPeerFlag = "cluster.peer";

std::vector<std::string> flagValuesOf(const NodeSpec& node, std::string_view flag);
void setFlagValues(NodeSpec& node, std::string_view flag, std::vector<std::string> values);
/// Returns true if the Alertmanager's --cluster.listen-address is empty, so that it can have no peers.
bool hasGossipDisabled(const NodeSpec& member);
/// Returns "name:port" of the node's HTTP API.
std::string webAddressOf(const NodeSpec& node);

/// Returns the path of the file that --config.file names, or an empty string if the node has no such file.
std::string mainConfigPathOf(const NodeSpec& node);
/// Parses the file that --config.file names. Returns an error if there is none, or if it is no YAML.
Result<yaml::Node> loadMainConfig(const NodeSpec& node);

/// Returns the scrape jobs in that file. Empty if it cannot be parsed.
std::vector<deploy::ScrapeJob> readJobsOf(const NodeSpec& prometheus);
/// Returns the routes and receivers in that file. There are none if it cannot be parsed.
deploy::AlertmanagerSetup readRoutesOf(const NodeSpec& alertmanager);

/// Called with a static target list of a prometheus.yml, and with the job or Alertmanager entry that owns it.
using TargetListVisitor = std::function<void(const edit::YamlPath& owner, const edit::YamlPath& list)>;
void forEachTargetList(const edit::YamlEditor& file, const TargetListVisitor& visit);
/// Adds a "- item" block to a list, and creates the list if it is missing or null.
Status appendListItem(edit::YamlEditor& file, const edit::YamlPath& list, const std::string& block);
/// Removes a list item. Unlike YamlEditor::removeItem(), it also removes a mapping that is alone in a flow list.
Status removeListItem(edit::YamlEditor& file, const edit::YamlPath& list, std::size_t index);

} // namespace halab::lab
