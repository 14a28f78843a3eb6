#pragma once

// Divides a YAML document into entries, such as jobs, rules and receivers, and gives each a checksum of its parsed
// value. Formatting, comments and an order without meaning do not change a checksum. yaml_merge.h compares by them.

#include "base/yaml.h"

#include <cstdint>
#include <string>
#include <vector>

namespace halab::edit {

/// A member of a map, an item of a list, or a whole document.
struct YamlEntry {
    /// A hash of the member's key or the item's name. A route is named by its matchers. 0 for an item without a name.
    std::uint64_t name = 0;
    std::uint64_t checksum = 0; ///< Does not cover the name. 0 for a null value and for an empty collection.
    std::vector<YamlEntry> parts = {}; ///< In the order of the file.

    // The other fields are not set in the result of toChecksums().
    const yaml::Node* key = nullptr; ///< nullptr unless the entry is a member.
    const yaml::Node* value = nullptr;
    /// True if the parts are independent, as the rules of a group are. False if they belong together, as those of one
    /// rule do.
    bool isContainer = false;
    bool isOrdered = false; ///< True if the order of the parts has a meaning.
};

/// Returns the entries of a map of documents, which must outlive the result.
YamlEntry findYamlEntries(const yaml::Node& documents);

enum class ChecksumDepth {
    Entries, ///< Only containers have parts.
    Values, ///< Each value has a checksum. A short secret could be guessed from it, so do not store these.
};

/// Returns a copy of `entry` that does not refer to the document.
YamlEntry toChecksums(const YamlEntry& entry, ChecksumDepth depth);

/// Returns the key of a member or the name of an item. Returns an empty string for an item without a name.
std::string titleOf(const YamlEntry& entry);

} // namespace halab::edit
