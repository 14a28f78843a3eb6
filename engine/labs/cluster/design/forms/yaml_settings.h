#pragma once

// Sets and removes single settings in a server's files, in whatever style they are written.

#include "base/edit/yaml_editor.h"
#include "exercise/exercise.h"

#include <functional>
#include <optional>
#include <string>

namespace halab::lab {

using edit::operator/;

using FileEdit = std::function<Status(edit::YamlEditor& file)>;

Status editNodeFile(NodeSpec& node, const std::string& path, const FileEdit& change);
/// Edits the file that --config.file names.
Status editNodeConfig(NodeSpec& node, const FileEdit& change);
/// Applies `change` to each file of `node` that `isConfig` accepts. `change` returns whether it modified the file.
Status editConfigFiles(NodeSpec& node, bool (*isConfig)(const edit::YamlEditor&),
    const std::function<Result<bool>(edit::YamlEditor&)>& change);

/// Sets a text in a mapping, which is created if needed. An empty `value` removes the key.
Status setYamlText(edit::YamlEditor& file, const edit::YamlPath& map, const std::string& key, const std::string& value);
/// Sets a key to `source`, which is YAML on one line, such as a number or a flow list.
Status setYamlSource(
    edit::YamlEditor& file, const edit::YamlPath& map, const std::string& key, const std::string& source);
Status removeYamlKey(edit::YamlEditor& file, const edit::YamlPath& map, const std::string& key);
/// Removes a list item, also a mapping from a flow list.
Status removeYamlItem(edit::YamlEditor& file, const edit::YamlPath& item);
/// Moves a list item, with the comments above it, to the place of another item of that list.
Status moveYamlItem(edit::YamlEditor& file, const edit::YamlPath& item, const edit::YamlPath& place);

} // namespace halab::lab
