#pragma once

// Adapts the configurations that running servers report, so that they work in a cluster copy.

#include "base/edit/yaml_editor.h"
#include "running/facts.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::running {

/// Applies `change` to a configuration. If that fails, returns the configuration unchanged, for its loader to report.
std::string editConfiguration(const std::string& configuration, const std::function<Status(edit::YamlEditor&)>& change);

/// Returns prometheus.yml with service discovery replaced by the targets and Alertmanagers that the server has
/// discovered. Those that it cannot reach get unreachable addresses. Describes the changes in `notes`.
std::string configWithStaticTargets(
    const PrometheusFacts& facts, const std::string& serverName, std::vector<std::string>& notes);

/// The name of the rule group that makeFiringAlertRules() generates.
inline constexpr std::string_view firingRuleGroupName = "fired when this cluster was copied";

/// Returns a rule file that immediately fires the alerts that are firing on the server, except those whose own rule
/// always fires. Returns an empty string if there are none.
std::string makeFiringAlertRules(
    const PrometheusFacts& facts, const std::string& serverName, std::vector<std::string>& notes);
/// Returns the configuration with `path` added to `rule_files`.
std::string withRuleFile(const std::string& configuration, const std::string& path);

/// Returns the configuration without the keys that newer servers print with their defaults, and that a lab does not
/// use.
std::string withoutUnusedDefaults(const std::string& configuration);

/// Returns alertmanager.yml with each `<secret>` URL replaced by a `…_file` setting. The cluster builder creates those
/// files.
std::string withSecretFiles(const std::string& configuration);

/// Returns stand-in definitions for the custom templates that alertmanager.yml uses, because the API does not expose
/// template files. Each prints the status and the alert name. Returns an empty string if there are none.
std::string makeStandInTemplates(const std::string& configuration);
/// Returns the configuration with `path` added to `templates`.
std::string withTemplateFile(const std::string& configuration, const std::string& path);

} // namespace halab::running
