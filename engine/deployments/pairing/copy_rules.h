#pragma once

// Says for each key of a unit, a Compose service or a pod what the second server gets of it. A key that no row names
// stops the patch, because it might make the copy act on the first server.

#include "base/result.h"
#include "base/source_location.h"

#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::yaml {
struct Node;
} // namespace halab::yaml

namespace halab::pairing {

enum class CopyRule {
    Copy, ///< The value suits both servers, whatever it is.
    Adapt, ///< The platform reads the value, and changes or refuses it.
    LeaveOut, ///< Only the first server can have it.
    Refuse,
};

/// Keys of one mapping or section that are treated alike.
struct CopyRow {
    std::string_view parent; ///< The dotted path of the mapping without list indexes, or the section of a unit.
    CopyRule rule;
    std::string_view names; ///< Separated by spaces. A final "*" stands for the rest of a name.
};

class CopyTable {
public:
    CopyTable(std::initializer_list<CopyRow> rows);

    /// Returns the rule of a key, or std::nullopt if the key is unknown.
    std::optional<CopyRule> find(std::string_view parent, std::string_view name) const;
    /// Fails if the key is unknown or refused. `server` is named in the error.
    Status checkKey(
        const std::string& server, std::string_view parent, const std::string& name, const SourceLocation& where) const;
    /// Checks each key of `node`, and of those of its members that are the parent of a row.
    Status checkKeys(const std::string& server, const yaml::Node& node, const std::string& file,
        const std::string& parent = {}) const;
    /// Removes the keys that are left out, at the same levels.
    void removeLeftOutKeys(yaml::Node& node, const std::string& parent = {}) const;

private:
    std::map<std::string, std::map<std::string, CopyRule, std::less<>>, std::less<>> m_rules; ///< By parent and name.
};

/// Returns the error for a setting that keeps HA Lab from copying `server`.
std::unexpected<Error> refuseToCopy(
    const std::string& server, const std::string& setting, const SourceLocation& where = {});

} // namespace halab::pairing
