#include "redact/secret_lines.h"

#include "base/letters.h"
#include "base/text.h"
#include "redact/messages.h"
#include "redact/redactor.h"

namespace halab::redact {

namespace {

/// Removes the line break and a byte order mark.
std::string normalizeLine(std::string_view line) { return toUtf8(trimmed(line, "\r\n")); }

} // namespace

SecretLines::SecretLines(
    const std::string& name, std::initializer_list<std::string_view> versions, const SecretSet& known)
{
    for (const std::string_view text : versions) {
        Redactor redactor(messagePolicy());
        const auto lines = splitAt(text, '\n');
        auto redactedLines = splitAt(redactor.redactFile(name, std::string(text)), '\n');
        redactedLines.resize(lines.size());
        const SecretSet own = redactor.secrets();
        for (std::size_t i = 0; i < lines.size(); ++i) {
            const std::string line = normalizeLine(lines[i]);
            const std::string masked = known.replaceIn(own.replaceDistinctiveIn(normalizeLine(redactedLines[i])));
            // The later lines of a secret block are redacted to empty lines.
            if (masked != line && !trimmed(line).empty())
                m_maskedLines[line] = masked.empty() ? messagePolicy().placeholder : masked;
        }
    }
}

bool SecretLines::mayHoldSecret(std::string_view line) const
{
    const std::string text = normalizeLine(line);
    return m_maskedLines.contains(text) || redactExcerpt(text) != text;
}

std::string SecretLines::mask(std::string_view line) const
{
    const auto masked = m_maskedLines.find(normalizeLine(line));
    return masked == m_maskedLines.end() ? std::string(line) : masked->second;
}

std::string SecretLines::maskDiff(std::string_view diff) const
{
    return joined(splitAt(diff, '\n'), "\n",
        [&](const std::string& line) { return line.empty() ? line : line.front() + mask(line.substr(1)); });
}

} // namespace halab::redact
