#pragma once

// How commands read standard input in place of a file.

#include <string>

namespace halab {

/// The file name by which messages refer to standard input.
inline constexpr char standardInputName[] = "<stdin>";
inline constexpr char standardInputPath[] = "/dev/stdin";

/// Returns the path from which to read a file that a command line names. "-" stands for standard input.
inline std::string pathOfArgument(const std::string& argument)
{
    return argument == "-" ? standardInputPath : argument;
}

} // namespace halab
