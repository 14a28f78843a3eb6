#include "pairing/copy_rules.h"

#include "base/i18n.h"
#include "base/text.h"
#include "pairing/draft.h"
#include "settings/yaml_values.h"

namespace halab::pairing {

namespace {

std::string joinKeyPath(std::string_view parent, const std::string& name)
{
    return parent.empty() ? name : std::string(parent) + "." + name;
}

} // namespace

CopyTable::CopyTable(std::initializer_list<CopyRow> rows)
{
    for (const CopyRow& row : rows)
        for (const std::string& name : splitAt(row.names, ' '))
            m_rules[std::string(row.parent)][name] = row.rule;
}

std::optional<CopyRule> CopyTable::find(std::string_view parent, std::string_view name) const
{
    const auto rules = m_rules.find(parent);
    if (rules == m_rules.end())
        return std::nullopt;
    if (const auto exact = rules->second.find(name); exact != rules->second.end())
        return exact->second;
    for (const auto& [pattern, rule] : rules->second)
        if (pattern.ends_with('*') && name.starts_with(pattern.substr(0, pattern.size() - 1)))
            return rule;
    return std::nullopt;
}

Status CopyTable::checkKey(
    const std::string& server, std::string_view parent, const std::string& name, const SourceLocation& where) const
{
    const auto rule = find(parent, name);
    if (!rule)
        return refuseAt(where,
            I18n::tr("HA Lab does not know “%2”, so it cannot tell that a copy of %1 is safe. Comment that key out, "
                     "make the pair, and then add it to each server that needs it."),
            {server, joinKeyPath(parent, name)});
    return rule == CopyRule::Refuse ? refuseToCopy(server, name, where) : Status();
}

Status CopyTable::checkKeys(
    const std::string& server, const yaml::Node& node, const std::string& file, const std::string& parent) const
{
    if (!m_rules.contains(parent))
        return {};
    for (const yaml::Node& item : node.items)
        HALAB_TRY(checkKeys(server, item, file, parent));
    for (const auto& [key, value] : node.members) {
        HALAB_TRY(checkKey(server, parent, key.scalar, deploy::locationOf(key, file)));
        HALAB_TRY(checkKeys(server, value, file, joinKeyPath(parent, key.scalar)));
    }
    return {};
}

void CopyTable::removeLeftOutKeys(yaml::Node& node, const std::string& parent) const
{
    if (!m_rules.contains(parent))
        return;
    for (yaml::Node& item : node.items)
        removeLeftOutKeys(item, parent);
    std::erase_if(node.members,
        [&](const yaml::Member& member) { return find(parent, member.key.scalar) == CopyRule::LeaveOut; });
    for (auto& [key, value] : node.members)
        removeLeftOutKeys(value, joinKeyPath(parent, key.scalar));
}

std::unexpected<Error> refuseToCopy(const std::string& server, const std::string& setting, const SourceLocation& where)
{
    return refuseAt(
        where, I18n::tr("HA Lab cannot tell that a copy of %1 is safe, because of “%2”."), {server, setting});
}

} // namespace halab::pairing
