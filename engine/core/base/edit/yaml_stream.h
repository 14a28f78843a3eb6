#pragma once

// Presents a YAML file as one document, so that one editor reaches all of its entries. A file may hold several
// Kubernetes objects, and such an object may hold a server's configuration as a block of text.

#include <set>
#include <string>
#include <string_view>

namespace halab::edit {

class YamlStream {
public:
    /// `text` has LF line endings.
    explicit YamlStream(std::string_view text);

    /// Returns the text of a map with a member for each document, named by its `kind` and `metadata.name`. A text block
    /// whose key is the name of a YAML file has become that key's value.
    const std::string& unfolded() const { return m_unfolded; }
    /// Converts a line of unfolded() to one of the file. Both start at 1.
    int lineInFile(int line) const { return line + m_lineOffset; }
    /// Converts `edited`, a changed unfolded(), back to a file. It may have parts of `donor`.
    std::string fold(std::string_view edited, const YamlStream& donor) const;

private:
    std::string m_preamble; ///< The first "---" and the comments above it, if no document precedes it.
    std::string m_unfolded;
    std::set<std::string, std::less<>> m_blockKeys; ///< The keys of the text blocks, each with its colon.
    int m_lineOffset = -1;
};

} // namespace halab::edit
