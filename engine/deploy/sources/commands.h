#pragma once

// What scripts and Makefiles say about how other files are used: `helm upgrade -f a.yaml -f b.yaml`, `docker stack
// deploy`.

#include "deploy/sources/shell/script.h"
#include "deploy/sources/source.h"

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// The commands whose program's name begins with `program`, without "sudo" and the like before it.
std::vector<shell::Command> commandsOf(const Reading& reading, std::string_view program);

/// The values of an option that has several names, in their order: "-f a", "--values=b".
std::vector<Text> optionsOf(const shell::Command& command, std::initializer_list<std::string_view> names);

/// A path as it is meant in a folder or in one above it, such as the root of the repository. Empty if no such file is
/// at hand.
std::string fileNear(const Reading& reading, std::string folder, const std::string& path);

} // namespace halab::deploy
