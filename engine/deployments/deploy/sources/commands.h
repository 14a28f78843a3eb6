#pragma once

// Finds commands in scripts and Makefiles that show how other files are used, such as `helm upgrade -f a.yaml -f
// b.yaml` or `docker stack deploy`.

#include "deploy/sources/shell/script.h"
#include "deploy/sources/source.h"

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Returns the script commands whose program name starts with `program`, with prefixes such as "sudo" removed.
std::vector<shell::ShellCommand> findScriptCommands(const DeploymentInput& input, std::string_view program);

/// Returns all values of the option spelled as any of `names`, in order. Accepts both "-f a" and "--values=b".
std::vector<SourceValue> optionValues(
    const shell::ShellCommand& command, std::initializer_list<std::string_view> names);

/// Resolves `path` against `folder` and then against each parent, such as the repository root. Returns the first match
/// among the input files, or an empty string.
std::string findFileUpwards(const DeploymentInput& input, std::string folder, const std::string& path);

} // namespace halab::deploy
