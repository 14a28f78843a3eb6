#pragma once

// The rules of ARCHITECTURE.md that can be read off a source file: what it may include, and
// which words it may not contain.

#include <string>
#include <string_view>
#include <vector>

namespace halab::test {

struct Violation {
    std::string file; ///< from the project's folder, e.g. "engine/servers/tsdb/head.cpp"
    int line = 0;     ///< from 1
    std::string what;
};

/// The text without comments and without what stands in literals (includes stay), line by line.
std::vector<std::string> codeLines(std::string_view text);

/// As a word of its own: "QFile" is not in "QFileDialog", "::bind" not in "std::bind".
bool containsWord(std::string_view line, std::string_view word);

/// All violations of one file. `path` is relative to the project and decides which rules hold.
std::vector<Violation> checkSource(std::string_view path, std::string_view text);

} // namespace halab::test
