#pragma once

// Accounts for the fields of a resource, a chart's values or a Compose service. A field is modelled, or irrelevant to
// alerting, or else becomes a gap when the user sets it. A field that no row names may change anything.

#include "deploy/gaps.h"

#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Fields of one mapping that are treated alike.
struct FieldRow {
    std::string_view parent; ///< The dotted path of the mapping, without list indexes. Empty for the top level.
    AlertingImpact impact; ///< What the fields may change although HA Lab does not apply them.
    /// Separated by spaces. "name=a|b" lists the values that change nothing; without such a list, that is false.
    /// "*" stands for all other fields of the mapping.
    std::string_view names;
};

/// A reader applies the field, or reports its own gap for it.
inline constexpr AlertingImpact modelled = AlertingImpact::None;
/// The field does not decide whether, when or how often anybody is notified.
inline constexpr AlertingImpact irrelevant = AlertingImpact::None;

class FieldTable {
public:
    FieldTable(std::initializer_list<FieldRow> rows);

    /// Adds the fields of `table` below `parent`, except those that this table already has.
    FieldTable& include(std::string_view parent, const FieldTable& table);

    /// Returns true if a row names the field at this dotted path, or one of its members.
    bool isClassified(const std::string& path) const;
    /// Returns true if the members of the field are classified one by one.
    bool hasMembers(const std::string& path) const { return m_fields.contains(path) && m_fields.at(path).hasMembers; }

    /// Returns the names of the top-level fields.
    std::vector<std::string> listFields() const;

    /// Returns a gap for each field of `node` that is set, and neither modelled nor irrelevant.
    std::vector<Gap> findGaps(const yaml::Node* node, const std::string& file) const;

private:
    struct Field {
        AlertingImpact impact = AlertingImpact::None;
        std::vector<std::string> neutralValues = {"false"};
        bool hasMembers = false;
    };

    void addParents(std::string_view path);
    void collectGaps(
        const yaml::Node& node, const std::string& path, const std::string& file, std::vector<Gap>& out) const;

    std::map<std::string, Field> m_fields; ///< By dotted path.
};

/// Returns the gap for a setting, such as a field or a flag, that HA Lab does not apply.
Gap unappliedSettingGap(
    std::string_view setting, const SourceLocation& location, AlertingImpact impact = AlertingImpact::Delivery);

} // namespace halab::deploy
