#pragma once

// Reads shared links from files and from command-line arguments.

#include <optional>
#include <string>

namespace halab::app {

inline constexpr char linkFileSuffix[] = ".halablink";

/// Returns the text of the file at `path` if it is a link file, otherwise std::nullopt. A link file either has the
/// suffix .halablink, or its first 1024 bytes contain a link and no spaces between words.
std::optional<std::string> readLinkFile(const std::string& path);
/// Returns the shared link that a command-line argument gives, or std::nullopt. `argument` can be the path of a link
/// file or the link itself.
std::optional<std::string> linkFromArgument(const std::string& argument);

} // namespace halab::app
