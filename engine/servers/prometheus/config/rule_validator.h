#pragma once

// Validates rules after their YAML has been parsed: missing and conflicting fields, names, expressions and templates.

#include "base/result.h"
#include "base/yaml.h"
#include "prometheus/config/rule_file.h"

#include <cstddef>
#include <string>
#include <vector>

namespace halab::prometheus {

class RuleValidator {
public:
    /// Creates a validator for the Prometheus rule file `file`. It appends the problems that it finds to `errors`.
    /// `traits`, `semantics` and `errors` must outlive the validator.
    RuleValidator(
        std::string file, const Traits& traits, const promql::Semantics& semantics, std::vector<Error>& errors)
        : m_file(std::move(file))
        , m_traits(traits)
        , m_semantics(semantics)
        , m_errors(errors)
    {
    }

    /// Validates the name and labels of a group. `node` is the group's YAML node.
    void checkGroup(const yaml::Node& node, const RuleGroupConfig& group, const Texts& labels, bool isDuplicateName);
    /// Validates the rule at `index` in the group. `node` is the rule's YAML node.
    void checkRule(const yaml::Node& node, const RuleGroupConfig& group, std::size_t index);

private:
    void addError(const yaml::Node* location, const std::string& message);
    void checkKindAndExpression(const yaml::Node& node, const RuleConfig& rule);
    void checkRecordingRule(const yaml::Node* record, const RuleConfig& rule);
    void checkLabelsAndAnnotations(const yaml::Node& node, const RuleConfig& rule);
    void checkLabels(const yaml::Node* labels, const Texts& texts);
    void checkTemplates(const yaml::Node& node, const RuleConfig& rule);
    bool isAllowedLabelName(std::string_view name) const;

    std::string m_file;
    const Traits& m_traits;
    const promql::Semantics& m_semantics;
    std::vector<Error>& m_errors;
    /// Identifies the current rule in error messages: `group "g", rule 1, "name": `. Empty while the group itself is
    /// validated.
    std::string m_errorPrefix;
};

} // namespace halab::prometheus
