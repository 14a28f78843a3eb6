#pragma once

// Turns a setting into a comment, for a target whose programs would refuse the whole file because of it.

#include "base/yaml.h"
#include "deploy/annotated_line.h"

#include <functional>
#include <optional>

namespace halab::exports {

/// A map entry or list item, and its parent.
struct YamlElement {
    const yaml::Node* key = nullptr; ///< The key of the map entry, or nullptr if the element is a list item.
    const yaml::Node* value = nullptr;
    const yaml::Node* parent = nullptr;
};

/// Searches recursively for the first map entry whose key matches. If that entry is the only one in a list item,
/// returns the whole item. Does not search inside free-form maps such as `labels`.
std::optional<YamlElement> findElementByKey(
    const yaml::Node& node, const std::function<bool(const yaml::Node& key)>& matches);

/// Gives `line` another text, and marks it as changed unless it was added.
void changeLine(deploy::AnnotatedLine& line, std::string text, const deploy::EditReason& reason);
/// Comments out the element, or deletes it if its parent is in flow style. `element` must be parsed from `lines`.
void disableElement(deploy::AnnotatedLines& lines, const YamlElement& element, const deploy::EditReason& reason);

} // namespace halab::exports
