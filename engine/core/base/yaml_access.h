#pragma once

// Lenient accessors for users' YAML. A missing value or one of the wrong type gives an empty result, never an error,
// because the file is meant for another program that may accept more than we do.

#include "base/yaml.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::yaml {

/// Returns the value of `key`, or nullptr if `node` is nullptr or not a map, or if the key is missing or null.
const Node* memberOf(const Node* node, std::string_view key);
/// Returns the items of a list, or an empty vector if `node` is not a list.
const std::vector<Node>& itemsOf(const Node* node);

/// Returns the scalar values of a map by key, or an empty map for other nodes.
std::map<std::string, std::string> stringMapOf(const Node* node);
/// Returns the scalar value of `key`, or an empty string if there is none.
std::string memberText(const Node* node, std::string_view key);
/// Returns the value at a dotted `path` such as "spec.template", or nullptr.
const Node* memberAt(const Node* node, std::string_view path);
/// Returns the items of the list at `key`, or an empty vector.
const std::vector<Node>& itemsOf(const Node* node, std::string_view key);

/// Returns the node at a path of keys and list indices, or nullptr.
const Node* nodeAt(const Node& root, const std::vector<std::string>& path);

/// Calls `visit` with `node` and then with all items and values below it, in file order. Keys are not visited.
void forEachNode(const Node& node, const std::function<void(const Node&)>& visit);

/// Removes, at all levels, the members that a later key of the same name overrides. Merge keys cause these.
void removeOverriddenMembers(Node& node);

} // namespace halab::yaml
