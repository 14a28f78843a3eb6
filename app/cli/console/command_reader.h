#pragma once

// Reads the command lines of `halab run` from standard input or from a script.

#include "base/result.h"

#include <QString>
#include <QStringDecoder>

#include <optional>
#include <string>
#include <vector>

namespace halab::app {

class CommandReader {
public:
    static constexpr std::size_t lineLengthMax = 64 * 1024, scriptBytesMax = 1024 * 1024;

    /// Creates a reader for standard input.
    CommandReader() = default;
    static Result<CommandReader> fromScript(const std::string& path);

    /// Returns the next line, or std::nullopt if no complete line is available. If `blocking` is true, waits for a
    /// line. The wait ends early on a signal, on an overlong line, or at the end of the input.
    std::optional<std::string> next(bool blocking);
    bool atEnd() const { return !m_isStdinOpen && m_buffer.isEmpty(); }
    bool isScript() const { return !m_scriptPath.empty(); }
    /// Returns the location of the script line read last, such as "drill.txt:3".
    std::string location() const { return m_scriptPath + ":" + std::to_string(m_lineNumber); }

private:
    void append(QByteArrayView bytes);

    std::string m_scriptPath;
    QString m_buffer; ///< Decoded text that has not been returned yet. Its lines end with LF.
    std::optional<QStringDecoder> m_decoder; ///< Chosen by the byte order mark of the first bytes.
    bool m_followsCarriageReturn = false;
    int m_lineNumber = 0;
    bool m_isStdinOpen = true;
};

/// Returns `line` without its comment and surrounding whitespace. After a command, only an unquoted "#" between blanks
/// starts a comment, so that "#alerts" remains a value.
std::string stripCommandComment(const std::string& line);

struct CommandWords {
    std::vector<std::string> words;
    char openQuote = 0; ///< The quote that the line does not close, or 0.
};

/// Splits `line` at spaces and tabs, and removes quotes, as a shell does. A backslash escapes only a quote or a space,
/// so that a regular expression needs no quotes.
CommandWords splitCommandWords(const std::string& line);

/// Returns the position of the first pipe, or the size of `line`. A "|" in quotes or inside a word, as in a regular
/// expression, is none.
std::size_t findCommandPipe(const std::string& line);

} // namespace halab::app
