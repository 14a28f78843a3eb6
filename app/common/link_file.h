#pragma once

// Links as files and as words of the command line.

#include <optional>
#include <string>

namespace halab::app {

inline constexpr char linkEnding[] = ".halablink";

/// The text of a file that holds a link and nothing else, or that has the ending of one.
std::optional<std::string> linkInFile(const std::string& path);
/// The word itself if it is a link, or the link in the file that it names.
std::optional<std::string> linkNamedBy(const std::string& word);

} // namespace halab::app
