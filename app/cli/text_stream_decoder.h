#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace halab::app {

/// Applies decodeTextFile() to standard input, which arrives in chunks that can end inside a character or a CRLF.
class TextStreamDecoder {
public:
    /// Appends `bytes` and returns the decoded lines that they complete.
    std::string decodeLines(std::string_view bytes);
    /// Removes and returns the decoded text after the last line ending.
    std::string takeRest() { return take(m_pending.size() - m_pending.size() % unitBytes()); }
    std::size_t pendingBytes() const { return m_pending.size(); }

private:
    std::size_t unitBytes() const { return m_utf16Mark.empty() ? 1 : 2; }
    bool hasUnitAt(std::size_t offset, char ascii) const;
    std::string take(std::size_t byteCount);

    std::string m_pending;
    std::string m_utf16Mark; ///< The byte order mark. Empty for UTF-8.
    bool m_endedWithCr = false;
};

} // namespace halab::app
