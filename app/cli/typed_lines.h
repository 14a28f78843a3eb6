#pragma once

// Reads the command lines of `halab run` from standard input or from a script.

#include "base/result.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

class TypedLines {
public:
    static constexpr std::size_t lineBytesMax = 64 * 1024, scriptBytesMax = 1024 * 1024;

    /// Creates a reader for standard input.
    TypedLines() = default;
    static Result<TypedLines> ofScript(const std::string& path);

    /// Returns the next line, or std::nullopt if no complete line is available. If `blocking` is true, that happens
    /// only after a signal, after an overlong line, or at the end of the input.
    std::optional<std::string> next(bool waits);
    bool isOver() const { return !m_isOpen && m_text.empty(); }
    bool isScript() const { return !m_script.empty(); }
    /// Returns the location of the script line read last, such as "drill.txt:3".
    std::string place() const { return m_script + ":" + std::to_string(m_number); }

private:
    std::string m_script, m_text;
    int m_number = 0;
    bool m_isOpen = true;
};

/// Splits `line` at spaces and tabs, except within double quotes. Removes the quotes.
std::vector<std::string> typedWords(const std::string& line);

} // namespace halab::app
