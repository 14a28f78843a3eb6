#pragma once

// Finds, adds and removes the alerting rules in the files of a Prometheus.

#include "base/edit/yaml_editor.h"
#include "exercise/exercise.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

struct DesignedRule {
    /// Unique within the server: the alert's name, followed by " (2)" for the second rule of that name.
    std::string name;
    std::string file;
    edit::YamlPath path;
    yaml::Node node;

    std::string alert() const;
    /// Evaluates the expression, and returns true if it always fires.
    bool isHeartbeat() const;
};

std::vector<DesignedRule> listAlertingRules(const NodeSpec& prometheus);
/// Returns the rules of all Prometheus servers in `nodes`, each name once.
std::vector<DesignedRule> listAlertingRules(const std::vector<NodeSpec>& nodes);
std::optional<DesignedRule> findAlertingRule(const NodeSpec& prometheus, const std::string& name);

/// Appends a "- alert: …" block to the last group of the first rule file. Creates that file if there is none.
Status appendAlertingRule(NodeSpec& prometheus, const std::string& block);
Status removeAlertingRule(NodeSpec& prometheus, const DesignedRule& rule);

} // namespace halab::lab
