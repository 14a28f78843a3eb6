#include "deploy/sources/systemd/unit.h"

#include "base/text.h"
#include "deploy/sources/shell/words.h"
#include "deploy/sources/variables.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::systemd {

namespace {

/// Parses an environment file character by character, recording the location of each word.
class EnvironmentReader {
public:
    EnvironmentReader(std::string_view text, const std::string& file)
        : m_text(text)
        , m_file(file)
    {
    }

    UnitEnvironment read()
    {
        while (m_offset < m_text.size())
            parseAssignment();
        return std::move(m_environment);
    }

private:
    char nextChar()
    {
        const char c = m_text[m_offset++];
        ++m_column;
        if (c == '\n') {
            ++m_line;
            m_column = 1;
        }
        return c;
    }

    void parseAssignment()
    {
        const auto end = std::min(m_text.find('\n', m_offset), m_text.size());
        const auto line = trimmed(m_text.substr(m_offset, end - m_offset), lineSpace);
        const auto equals = m_text.find('=', m_offset);
        if (line.empty() || line.front() == '#' || line.front() == ';' || equals >= end) {
            while (m_offset < m_text.size() && nextChar() != '\n') { }
            return;
        }
        const std::string name(trimmed(m_text.substr(m_offset, equals - m_offset), lineSpace));
        m_currentValue = {};
        m_currentValue.text.location = {.file = m_file, .line = m_line, .column = m_column};
        while (m_offset <= equals)
            nextChar();
        parseValue();
        m_environment[name] = std::move(m_currentValue);
    }

    void parseValue()
    {
        char quote = '\0';
        m_isInWord = false;
        m_wordQuote = '\0';
        while (m_offset < m_text.size()) {
            const SourceLocation location{.file = m_file, .line = m_line, .column = m_column};
            char c = nextChar();
            if (c == '\\' && quote != '\'' && m_offset < m_text.size()) {
                c = nextChar();
                if (c != '\n')
                    appendToValue(c, location);
            } else if (quote != '\0' ? c == quote : c == '"' || c == '\'') {
                quote = quote == '\0' ? c : '\0';
            } else if (c == '\n' && quote == '\0') {
                break;
            } else {
                appendToValue(c, location);
            }
        }
        auto& text = m_currentValue.text.value;
        if (quote == '\0')
            text = trimmed(text, lineSpace);
    }

    void appendToValue(char c, const SourceLocation& location)
    {
        m_currentValue.text.value += c;
        const bool isSeparator = m_wordQuote == '\0' && (c == ' ' || c == '\t' || c == '\n' || c == '\r');
        if (!isSeparator && !m_isInWord)
            m_currentValue.words.push_back({.value = {}, .location = location});
        m_isInWord = !isSeparator;
        if (m_wordQuote != '\0' ? c == m_wordQuote : c == '"' || c == '\'')
            m_wordQuote = m_wordQuote == '\0' ? c : '\0'; // quotes inside the value prevent word splitting
        else if (!isSeparator)
            m_currentValue.words.back().value += c;
    }

    std::string_view m_text;
    const std::string& m_file;
    std::size_t m_offset = 0;
    int m_line = 1, m_column = 1;
    UnitEnvironment m_environment;
    UnitVariable m_currentValue;
    bool m_isInWord = false;
    /// The open quote character inside the value, or 0.
    char m_wordQuote = '\0';
};

} // namespace

UnitEnvironment readEnvironment(std::string_view text, const std::string& file)
{
    return EnvironmentReader(text, file).read();
}

std::vector<UnitEntry> readEntries(std::string_view text, const std::string& file)
{
    std::vector<UnitEntry> out;
    std::string section;
    int line = 0;
    while (!text.empty()) {
        int first = 0;
        std::string logicalLine;
        for (bool isContinued = true; isContinued && !text.empty();) {
            auto part = trimmed(text.substr(0, text.find('\n')), lineSpace);
            text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
            ++line;
            // A comment neither continues nor ends a line: systemd.syntax(7).
            if (part.starts_with('#') || part.starts_with(';'))
                continue;
            first = first == 0 ? line : first;
            isContinued = part.ends_with('\\');
            part.remove_suffix(isContinued ? 1 : 0);
            logicalLine += part;
            logicalLine += isContinued ? " " : "";
        }
        const auto equals = logicalLine.find('=');
        if (logicalLine.starts_with('['))
            section = logicalLine.substr(1, logicalLine.find(']') - 1);
        else if (equals != std::string::npos)
            out.push_back({.section = section,
                .key = std::string(trimmed(std::string_view(logicalLine).substr(0, equals), lineSpace)),
                .value = {.value = std::string(trimmed(std::string_view(logicalLine).substr(equals + 1), lineSpace)),
                    .location = {.file = file, .line = first, .column = 1}}});
    }
    return out;
}

void readUnit(std::string_view text, const std::string& file, ServiceUnit& unit)
{
    for (const auto& [section, key, value] : readEntries(text, file)) {
        const auto addTo = [&value = value](std::vector<SourceValue>& values) {
            if (value.value.empty())
                values.clear();
            else
                values.push_back(value);
        };
        if (key == "ExecStart")
            unit.command = value;
        else if (key == "Environment")
            addTo(unit.environment);
        else if (key == "EnvironmentFile")
            addTo(unit.environmentFiles);
        else
            unit.platform.readOption(key, value.value);
    }
}

std::vector<SourceValue> expandExecLine(
    const SourceValue& command, const UnitEnvironment& environment, bool isEnvironmentComplete)
{
    VariableMap variables;
    for (const auto& [name, value] : environment)
        variables[name] = value.text;
    std::vector<SourceValue> out;
    for (const SourceValue& word : shell::splitWords(command)) {
        const bool isBareVariable =
            word.value.starts_with('$') && !word.value.starts_with("${") && !word.value.starts_with("$$");
        const auto found = isBareVariable ? environment.find(word.value.substr(1)) : environment.end();
        if (found != environment.end())
            out.append_range(found->second.words);
        else if (!isBareVariable || !isEnvironmentComplete)
            out.push_back(interpolateVariables(word.value, word.location, variables));
    }
    if (!out.empty()) // strip ExecStart prefixes such as "-" (ignore failure)
        out.front().value.erase(0, std::min(out.front().value.find_first_not_of("-@:+!"), out.front().value.size()));
    return out;
}

} // namespace halab::deploy::systemd
