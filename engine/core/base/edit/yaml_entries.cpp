#include "base/edit/yaml_entries.h"

#include "base/hash.h"
#include "base/yaml_access.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::edit {

namespace {

constexpr auto itemNameKeys = std::to_array<std::string_view>({"alert", "record", "job_name", "name"});
constexpr auto routeNameKeys = std::to_array<std::string_view>({"matchers", "match", "match_re"});
/// The lists whose items have no names, and whose order still has no meaning.
constexpr auto unorderedListKeys = std::to_array<std::string_view>(
    {"targets", "static_configs", "rule_files", "inhibit_rules", "matchers", "group_by", "equal"});

std::uint64_t combineHashes(std::uint64_t first, std::uint64_t second)
{
    return xxh64(std::to_string(first) + ' ' + std::to_string(second));
}

std::string_view findItemNameKey(const yaml::Node& item)
{
    const auto* const found =
        std::ranges::find_if(itemNameKeys, [&](std::string_view key) { return item.find(key) != nullptr; });
    return found == itemNameKeys.end() ? std::string_view() : *found;
}

/// A recording rule is evaluated before the rules below it, which may read its result.
bool isOrderedList(const yaml::Node& list, std::string_view key)
{
    return !std::ranges::contains(unorderedListKeys, key) &&
        (key == "routes" || std::ranges::any_of(list.items, [](const yaml::Node& item) {
            const std::string_view nameKey = findItemNameKey(item);
            return nameKey.empty() || nameKey == "record";
        }));
}

/// `parentKey` is the key of the map or list that holds the entry.
YamlEntry makeEntry(const yaml::Node* key, const yaml::Node& value, std::string_view parentKey)
{
    const std::string_view ownKey = key != nullptr ? key->text() : std::string_view();
    YamlEntry out{.name = key != nullptr ? xxh64(ownKey) : 0, .key = key, .value = &value};
    out.isContainer =
        key != nullptr ? parentKey != "services" : value.find("rules") != nullptr || value.find("routes") != nullptr;
    out.isOrdered = isOrderedList(value, ownKey) && value.members.empty();
    if (value.kind == yaml::Node::Kind::Scalar)
        out.checksum = xxh64(value.scalar);
    for (const yaml::Node& item : value.items)
        out.parts.push_back(makeEntry(nullptr, item, ownKey));
    const bool hasMergeKey =
        std::ranges::any_of(value.members, [](const auto& member) { return member.key.part != 0; });
    for (const yaml::Member& member : value.members)
        if (!hasMergeKey || value.find(member.key.text()) == &member.value)
            out.parts.push_back(makeEntry(&member.key, member.value, ownKey));
    const std::string_view nameKey = key == nullptr ? findItemNameKey(value) : std::string_view();
    const auto isName = [&](const YamlEntry& part) {
        return part.key != nullptr &&
            (parentKey == "routes" ? std::ranges::contains(routeNameKeys, part.key->text())
                                   : !nameKey.empty() && part.key->text() == nameKey);
    };
    for (const YamlEntry& part : out.parts) {
        const std::uint64_t hash = combineHashes(part.name, part.checksum);
        if (isName(part))
            out.name += hash;
        else
            out.checksum = out.isOrdered ? combineHashes(out.checksum, hash) : out.checksum + hash;
    }
    return out;
}

} // namespace

YamlEntry findYamlEntries(const yaml::Node& documents)
{
    YamlEntry out = makeEntry(nullptr, documents, {});
    out.isContainer = true;
    return out;
}

YamlEntry toChecksums(const YamlEntry& entry, ChecksumDepth depth)
{
    YamlEntry out{.name = entry.name, .checksum = entry.checksum};
    if (entry.isContainer || depth == ChecksumDepth::Values)
        for (const YamlEntry& part : entry.parts)
            out.parts.push_back(toChecksums(part, depth));
    return out;
}

std::string titleOf(const YamlEntry& entry)
{
    return entry.key != nullptr ? entry.key->scalar : yaml::memberText(entry.value, findItemNameKey(*entry.value));
}

} // namespace halab::edit
