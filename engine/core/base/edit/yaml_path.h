#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace halab::edit {

/// A path of map keys and list indices, such as {"receivers", "0", "name"}.
using YamlPath = std::vector<std::string>;

inline YamlPath operator/(YamlPath path, std::string_view name)
{
    path.emplace_back(name);
    return path;
}

inline YamlPath operator/(YamlPath path, std::size_t index)
{
    path.push_back(std::to_string(index));
    return path;
}

} // namespace halab::edit
