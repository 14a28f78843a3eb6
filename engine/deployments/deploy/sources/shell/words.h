#pragma once

// Shell word expansion: quote removal and substitution. Values that only running the script would reveal are marked as
// unknown.

#include "settings/source_value.h"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::shell {

/// The prefix that represents the user's working directory in expanded paths such as "$PWD/conf". The real absolute
/// path is unknown.
inline constexpr std::string_view workingDirectoryMarker = "//here/";

/// Converts a path in a command to an input path. `folder` is the command's working directory.
std::string resolveCommandPath(const std::string& folder, const std::string& path);

/// The maximum size of an expanded word. Longer words become unknown. This stops the exponential growth caused by
/// repeating X=$X$X.
inline constexpr std::size_t wordBytesMax = 16 * 1024;

/// The state of a shell script that is needed to expand its words: variables, positional arguments and folders.
struct ShellState {
    /// The values of the shell variables, keyed by variable name. Only an array variable has more than one value.
    std::map<std::string, std::vector<SourceValue>, std::less<>> variables;
    std::vector<SourceValue> arguments; ///< The arguments of the current function, starting with "$1".
    /// True if the positional parameters ($1, $2, …) are known. False outside shell functions, because the script's own
    /// arguments are unknown.
    bool hasArguments = false;
    /// The shell's working directory and the folder that contains the script. Both have the same form as the paths of
    /// the input files.
    std::string folder, scriptFolder;
};

/// Applies shell expansion, such as of braces and variables, to one word of a script. The result has zero or more
/// words.
std::vector<SourceValue> expandWord(std::string_view word, const SourceLocation& location, const ShellState& state);

/// Splits `text` at unquoted whitespace and removes the quotes. Does not expand variables.
std::vector<SourceValue> splitWords(const SourceValue& text);

} // namespace halab::deploy::shell
