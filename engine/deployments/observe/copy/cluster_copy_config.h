#pragma once

// Adapts the configurations that running servers report, so that they work in a cluster copy.

#include "base/edit/yaml_editor.h"
#include "convert/cluster_note.h"
#include "observe/facts.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::observe {

/// Applies `change` to a configuration and returns the new text. If parsing or editing fails, returns the configuration
/// unchanged. An invalid configuration is reported later, when it is loaded.
std::string editConfiguration(const std::string& configuration, const std::function<Status(edit::YamlEditor&)>& change);

/// Returns prometheus.yml with service discovery replaced by static lists of the discovered targets and Alertmanagers.
/// An address that the real server cannot reach is made unreachable in the copy, too. Describes the changes in `notes`.
std::string configWithStaticTargets(
    const PrometheusFacts& facts, const std::string& serverName, convert::ClusterNotes& notes);

/// The name of the rule group that makeFiringAlertRules() generates.
inline constexpr std::string_view firingRuleGroupName = "fired when this cluster was copied";

/// Returns a rule file that reproduces a running Prometheus' firing alerts in a lab copy of the cluster. The rules fire
/// immediately. At most 500 alerts are copied. Alerts with a constant expression are skipped, because their original
/// rule fires anyway. Returns an empty string if there are no alerts to copy.
std::string makeFiringAlertRules(
    const PrometheusFacts& facts, const std::string& serverName, convert::ClusterNotes& notes);
/// Returns the configuration with `path` as the first item of the top-level list `key`, such as "rule_files".
std::string withListedFile(const std::string& configuration, const std::string& key, const std::string& path);

/// Returns the configuration without some settings that newer servers print but a lab does not use. The `runtime` and
/// `otlp` blocks are always removed. The other settings, such as `pagerduty_url`, are removed only if they have their
/// default value.
std::string withoutUnusedDefaults(const std::string& configuration);

/// Returns alertmanager.yml with each `<secret>` URL replaced by a `…_file` setting. The cluster builder creates those
/// files.
std::string withSecretFiles(const std::string& configuration);

/// Returns mock definitions for the custom templates that alertmanager.yml uses, because the API does not expose
/// template files. Each mock prints the status and the alert name. Returns an empty string if no custom template is
/// used.
std::string makeMockTemplates(const std::string& configuration);

} // namespace halab::observe
