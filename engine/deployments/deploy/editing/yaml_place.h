#pragma once

// Addresses a YAML node by its keys, so that the address survives other edits. The node may be in any document of a
// file, and in YAML that a literal block embeds, as in a ConfigMap.

#include "base/edit/yaml_editor.h"
#include "base/source_location.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

using edit::operator/;

struct YamlPlace {
    std::string file;
    edit::YamlPath path = {};
    std::size_t document = 0;
    std::vector<edit::YamlPath> blocks = {}; ///< The literal blocks around the node, from the outermost.

    YamlPlace at(edit::YamlPath other) const { return {file, std::move(other), document, blocks}; }
    YamlPlace operator/(std::string_view key) const { return at(path / key); }
    YamlPlace parent() const { return at({path.begin(), path.end() - (path.empty() ? 0 : 1)}); }
    auto operator<=>(const YamlPlace&) const = default;
};

/// Returns the outermost node of the file `text` that begins at `location`. For a key, returns its value.
std::optional<YamlPlace> findPlace(const std::string& text, const SourceLocation& location);

/// Returns the error for a file whose form allows no safe edit. Its kind is ErrorKind::Limit.
std::unexpected<Error> refuseToChange(const std::string& file);

using YamlChange = std::function<Status(edit::YamlEditor& editor)>;
/// Returns the file `text` after `change` has edited the innermost document of `place`.
Result<std::string> editDocumentOf(const std::string& text, const YamlPlace& place, const YamlChange& change);

/// Appends "- item" lines to a list. Creates the list if it is missing, and writes it out if it is an alias or merged.
Status appendItems(edit::YamlEditor& editor, const edit::YamlPath& list, const std::string& items);
Status prependItems(edit::YamlEditor& editor, const edit::YamlPath& list, const std::string& items);
/// Sets a scalar, and creates the maps that lead to it.
Status setValue(edit::YamlEditor& editor, const edit::YamlPath& path, const std::string& value);

} // namespace halab::deploy
