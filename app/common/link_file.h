#pragma once

// Reads shared links from files and from command-line arguments.

#include <optional>
#include <string>

namespace halab::app {

inline constexpr char linkFileSuffix[] = ".halablink";

/// Returns the file's text if it holds only a link or has the suffix of a link file, otherwise std::nullopt.
std::optional<std::string> readLinkFile(const std::string& path);
/// Returns the link in the file that `argument` names, or `argument` itself if it is a link, otherwise std::nullopt.
std::optional<std::string> linkFromArgument(const std::string& argument);

} // namespace halab::app
