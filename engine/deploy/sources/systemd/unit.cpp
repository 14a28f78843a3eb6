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

    Environment read()
    {
        while (m_at < m_text.size())
            assignment();
        return std::move(m_out);
    }

private:
    char next()
    {
        const char c = m_text[m_at++];
        ++m_column;
        if (c == '\n') {
            ++m_line;
            m_column = 1;
        }
        return c;
    }

    void assignment()
    {
        const auto end = std::min(m_text.find('\n', m_at), m_text.size());
        const auto line = trimmed(m_text.substr(m_at, end - m_at), lineSpace);
        const auto equals = m_text.find('=', m_at);
        if (line.empty() || line.front() == '#' || line.front() == ';' || equals >= end) {
            while (m_at < m_text.size() && next() != '\n') { }
            return;
        }
        const std::string name(trimmed(m_text.substr(m_at, equals - m_at), lineSpace));
        m_value = {};
        m_value.text.place = {.file = m_file, .line = m_line, .column = m_column};
        while (m_at <= equals)
            next();
        value();
        m_out[name] = std::move(m_value);
    }

    void value()
    {
        char quote = '\0';
        m_isInWord = false;
        m_wordQuote = '\0';
        while (m_at < m_text.size()) {
            const Place place{.file = m_file, .line = m_line, .column = m_column};
            char c = next();
            if (c == '\\' && quote != '\'' && m_at < m_text.size()) {
                c = next();
                if (c != '\n')
                    add(c, place);
            } else if (quote != '\0' ? c == quote : c == '"' || c == '\'') {
                quote = quote == '\0' ? c : '\0';
            } else if (c == '\n' && quote == '\0') {
                break;
            } else {
                add(c, place);
            }
        }
        auto& all = m_value.text.value;
        if (quote == '\0')
            all = trimmed(all, lineSpace);
    }

    void add(char c, const Place& place)
    {
        m_value.text.value += c;
        const bool isBlank = m_wordQuote == '\0' && (c == ' ' || c == '\t' || c == '\n' || c == '\r');
        if (!isBlank && !m_isInWord)
            m_value.words.push_back({.value = {}, .place = place});
        m_isInWord = !isBlank;
        if (m_wordQuote != '\0' ? c == m_wordQuote : c == '"' || c == '\'')
            m_wordQuote = m_wordQuote == '\0' ? c : '\0'; // quotes inside the value prevent word splitting
        else if (!isBlank)
            m_value.words.back().value += c;
    }

    std::string_view m_text;
    const std::string& m_file;
    std::size_t m_at = 0;
    int m_line = 1, m_column = 1;
    Environment m_out;
    Value m_value;
    bool m_isInWord = false;
    /// The open quote character inside the value, or 0.
    char m_wordQuote = '\0';
};

} // namespace

Environment readEnvironment(std::string_view text, const std::string& file)
{
    return EnvironmentReader(text, file).read();
}

std::vector<Entry> readEntries(std::string_view text, const std::string& file)
{
    std::vector<Entry> out;
    std::string section;
    int line = 0;
    while (!text.empty()) {
        const int first = ++line;
        std::string whole;
        bool goesOn = true;
        while (goesOn && !text.empty()) {
            auto part = trimmed(text.substr(0, text.find('\n')), lineSpace);
            text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
            goesOn = part.ends_with('\\');
            if (goesOn) {
                part.remove_suffix(1);
                ++line;
            }
            whole += part;
            whole += goesOn ? " " : "";
        }
        const auto equals = whole.find('=');
        if (whole.starts_with('['))
            section = whole.substr(1, whole.find(']') - 1);
        else if (!whole.starts_with('#') && !whole.starts_with(';') && equals != std::string::npos)
            out.push_back({.section = section,
                .key = std::string(trimmed(std::string_view(whole).substr(0, equals), lineSpace)),
                .value = {.value = std::string(trimmed(std::string_view(whole).substr(equals + 1), lineSpace)),
                    .place = {.file = file, .line = first, .column = 1}}});
    }
    return out;
}

void readUnit(std::string_view text, const std::string& file, Unit& unit)
{
    for (const auto& [section, key, value] : readEntries(text, file)) {
        const auto addTo = [&value = value](std::vector<Text>& all) {
            if (value.value.empty())
                all.clear();
            else
                all.push_back(value);
        };
        if (key == "ExecStart")
            unit.command = value;
        else if (key == "Environment")
            addTo(unit.environment);
        else if (key == "EnvironmentFile")
            addTo(unit.environmentFiles);
    }
}

std::vector<Text> readCommand(const Text& command, const Environment& environment, bool isAll)
{
    Variables variables;
    for (const auto& [name, value] : environment)
        variables[name] = value.text;
    std::vector<Text> out;
    for (const Text& word : shell::splitWords(command)) {
        const bool isOne =
            word.value.starts_with('$') && !word.value.starts_with("${") && !word.value.starts_with("$$");
        const auto found = isOne ? environment.find(word.value.substr(1)) : environment.end();
        if (found != environment.end())
            out.insert(out.end(), found->second.words.begin(), found->second.words.end());
        else if (!isOne || !isAll)
            out.push_back(withVariables(word.value, word.place, variables));
    }
    if (!out.empty()) // strip ExecStart prefixes such as "-" (ignore failure)
        out.front().value.erase(0, std::min(out.front().value.find_first_not_of("-@:+!"), out.front().value.size()));
    return out;
}

} // namespace halab::deploy::systemd
