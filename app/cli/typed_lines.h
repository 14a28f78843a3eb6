#pragma once

// The lines that `halab run` obeys: of standard input, or of a script.

#include "base/result.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

class TypedLines {
public:
    static constexpr std::size_t lineBytesMax = 64 * 1024, scriptBytesMax = 1024 * 1024;

    /// Of standard input.
    TypedLines() = default;
    static Result<TypedLines> ofScript(const std::string& path);

    /// Nothing where no whole line has come yet. With `waits` that is so only after a signal, or at the end.
    std::optional<std::string> next(bool waits);
    bool isOver() const { return !m_isOpen && m_text.empty(); }
    bool isScript() const { return !m_script.empty(); }
    /// Of the last line of a script: "drill.txt:3".
    std::string place() const { return m_script + ":" + std::to_string(m_number); }

private:
    std::string m_script, m_text;
    int m_number = 0;
    bool m_isOpen = true; ///< standard input may still say something
};

/// Separated by blanks, except within double quotes, which are dropped.
std::vector<std::string> typedWords(const std::string& line);

} // namespace halab::app
