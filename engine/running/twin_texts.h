#pragma once

// What a twin needs to be otherwise in the texts that the servers show.

#include "base/edit/edited_yaml.h"
#include "running/facts.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::running {

/// Applies `change` to a configuration. If that fails, returns the configuration unchanged, for its loader to report.
std::string editConfiguration(const std::string& configuration, const std::function<Status(edit::EditedYaml&)>& change);

/// prometheus.yml with the targets and Alertmanagers that the server has found, in place of the services that it asks
/// for them. Those that it does not reach get addresses at which nobody answers. `notes` says all that.
std::string withFoundTargets(const PrometheusFacts& facts, const std::string& name, std::vector<std::string>& notes);

inline constexpr std::string_view firingGroup = "fired when this cluster was copied";

/// A rule file whose alerts fire at once: those that fired on the server, but for those that its own rules fire
/// anywhere. Empty if there are none.
std::string rulesOfFiring(const PrometheusFacts& facts, const std::string& name, std::vector<std::string>& notes);
/// One more file of rules.
std::string withRuleFile(const std::string& configuration, const std::string& path);

/// Without keys that later servers print with their defaults, and that a lab has no use for.
std::string withoutIdleDefaults(const std::string& configuration);

/// alertmanager.yml in which addresses that are secret stand in files, which the builder of clusters fills in.
std::string withSecretFiles(const std::string& configuration);

/// Templates that alertmanager.yml uses and that stand in files, which no server shows: each says what fires. Empty if
/// there are none.
std::string missingTemplates(const std::string& configuration);
/// One more file of templates.
std::string withTemplateFile(const std::string& configuration, const std::string& path);

} // namespace halab::running
