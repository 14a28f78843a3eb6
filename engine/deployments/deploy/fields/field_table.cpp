#include "deploy/fields/field_table.h"

#include "base/i18n.h"
#include "base/text.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::deploy {

namespace {

std::string joinFieldPath(std::string_view parent, std::string_view name)
{
    return parent.empty() ? std::string(name) : std::string(parent) + "." + std::string(name);
}

/// Returns true if `value` is empty or neutral, or is a section of a chart that is switched off.
bool changesNothing(const yaml::Node& value, const std::vector<std::string>& neutralValues)
{
    if (value.kind == yaml::Node::Kind::Scalar)
        return value.scalar.empty() || std::ranges::contains(neutralValues, value.scalar);
    const yaml::Node* enabled = memberOf(&value, "enabled");
    const auto isUnset = [](const yaml::Member& member) { return changesNothing(member.value, {}); };
    return (enabled != nullptr && enabled->scalar == "false") ||
        (value.items.empty() && std::ranges::all_of(value.members, isUnset));
}

} // namespace

FieldTable::FieldTable(std::initializer_list<FieldRow> rows)
{
    for (const FieldRow& row : rows) {
        addParents(row.parent);
        for (const std::string& entry : splitAt(row.names, ' ')) {
            const auto parts = splitAt(entry, '=');
            Field& field = m_fields[joinFieldPath(row.parent, parts.front())];
            field.impact = row.impact;
            if (parts.size() > 1)
                field.neutralValues = splitAt(parts.back(), '|');
        }
    }
}

void FieldTable::addParents(std::string_view path)
{
    while (!path.empty()) {
        m_fields[std::string(path)].hasMembers = true;
        const auto dot = path.rfind('.');
        path = path.substr(0, dot == std::string_view::npos ? 0 : dot);
    }
}

std::vector<std::string> FieldTable::listFields() const
{
    std::vector<std::string> out;
    for (const auto& [path, field] : m_fields)
        if (!path.contains('.'))
            out.push_back(path);
    return out;
}

FieldTable& FieldTable::include(std::string_view parent, const FieldTable& table)
{
    addParents(parent);
    for (const auto& [path, field] : table.m_fields)
        m_fields.try_emplace(joinFieldPath(parent, path), field);
    return *this;
}

bool FieldTable::isClassified(const std::string& path) const
{
    return m_fields.contains(path) || m_fields.contains(path.substr(0, path.rfind('.') + 1) + "*");
}

std::vector<Gap> FieldTable::findGaps(const yaml::Node* node, const std::string& file) const
{
    std::vector<Gap> out;
    if (node != nullptr)
        collectGaps(*node, {}, file, out);
    return out;
}

void FieldTable::collectGaps(
    const yaml::Node& node, const std::string& path, const std::string& file, std::vector<Gap>& out) const
{
    static const Field unknown{.impact = AlertingImpact::Delivery};
    for (const yaml::Node& item : node.items)
        collectGaps(item, path, file, out);
    for (const auto& [key, value] : node.members) {
        const std::string name = joinFieldPath(path, key.text());
        auto found = !key.scalar.contains('.') ? m_fields.find(name) : m_fields.end();
        if (found == m_fields.end())
            found = m_fields.find(joinFieldPath(path, "*"));
        const Field& field = found == m_fields.end() ? unknown : found->second;
        const bool isExtension = key.scalar.starts_with("x-"); // holds anchors, and no tool reads it
        if (field.hasMembers)
            collectGaps(value, name, file, out);
        else if (field.impact != AlertingImpact::None && !isExtension && !changesNothing(value, field.neutralValues))
            out.push_back(unappliedSettingGap(name, locationOf(key, file), field.impact));
    }
}

Gap unappliedSettingGap(std::string_view setting, const SourceLocation& location, AlertingImpact impact)
{
    return {.reason = Gap::Reason::Skipped,
        .location = location,
        .text = formatText(I18n::tr("HA Lab does not apply %1."), {setting}),
        .impact = impact};
}

} // namespace halab::deploy
