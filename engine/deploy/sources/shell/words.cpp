#include "deploy/sources/shell/words.h"

#include "deploy/paths.h"
#include "deploy/sources/shell/arithmetic.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::deploy::shell {

namespace {

constexpr std::size_t wordsMax = 1000; ///< Maximum number of words that one word may expand to.
constexpr int defaultsMax = 20; ///< Maximum depth of nested expansions: ${A:-${B:-…}}.

/// Prefixes a relative `folder` with workingDirectoryMarker.
std::string hereFolder(const std::string& folder)
{
    return folder.starts_with('/') ? folder : std::string(here) + (folder.empty() ? "." : folder);
}

/// Performs substitution, word splitting and quote removal on one shell word.
class Expander {
public:
    Expander(const Place& place, const Values& values, int depth)
        : m_place(place)
        , m_values(values)
        , m_depth(depth)
    {
    }

    std::vector<Text> expand(std::string_view word)
    {
        read(word, false);
        end();
        return std::move(m_out);
    }

private:
    void add(std::string_view text, bool known = true)
    {
        if (!m_isOpen)
            m_current = {.value = {}, .place = m_place, .known = true};
        m_isOpen = true;
        const bool isShort = m_current.value.size() + text.size() <= textMax;
        m_current.value += isShort ? text : std::string_view{};
        m_current.known = m_current.known && known && isShort;
    }

    void end()
    {
        if (m_isOpen && m_out.size() < wordsMax)
            m_out.push_back(std::move(m_current));
        m_isOpen = false;
    }

    /// Appends the result of an expansion, splitting it at whitespace unless it is quoted.
    void addValue(const Text& value, bool isQuoted)
    {
        if (isQuoted || !value.known) {
            add(value.value, value.known);
            return;
        }
        std::string_view rest = value.value;
        while (!rest.empty()) {
            const auto blank = std::min(rest.find_first_of(" \t\n"), rest.size());
            if (blank > 0)
                add(rest.substr(0, blank));
            rest.remove_prefix(blank);
            if (rest.empty())
                break;
            end();
            rest.remove_prefix(std::min(rest.find_first_not_of(" \t\n"), rest.size()));
        }
    }

    void addAll(const std::vector<Text>& values, bool isQuoted)
    {
        for (std::size_t i = 0; i < values.size(); ++i) {
            if (i > 0)
                end();
            addValue(values[i], isQuoted);
        }
    }

    void addUnknown(std::string_view name) { add("${" + std::string(name) + "}", false); }

    void read(std::string_view text, bool isQuoted)
    {
        while (!text.empty()) {
            const char c = text.front();
            std::size_t size = 1;
            if (c == '\\' && text.size() > 1) {
                const bool isEscape = !isQuoted || std::string_view("$`\"\\").find(text[1]) != std::string_view::npos;
                add(isEscape ? text.substr(1, 1) : text.substr(0, 2));
                size = 2;
            } else if (c == '\'' && !isQuoted) {
                size = std::min(text.find('\'', 1), text.size() - 1) + 1;
                add(text.substr(1, size > 1 ? size - 2 : 0));
            } else if (c == '"' && !isQuoted) {
                size = closingQuote(text);
                add("");
                read(text.substr(1, size > 1 ? size - 2 : 0), true);
            } else if (c == '`') {
                size = std::min(text.find('`', 1), text.size() - 1) + 1;
                addOutput(text.substr(1, size > 1 ? size - 2 : 0), isQuoted);
            } else if (c == '$') {
                size = dollar(text, isQuoted);
            } else {
                size = std::max<std::size_t>(1, std::min(text.find_first_of("\\'\"`$"), text.size()));
                add(text.substr(0, size));
            }
            text.remove_prefix(size);
        }
    }

    /// Returns the length of the double-quoted string at the start of `text`, including both quotes.
    static std::size_t closingQuote(std::string_view text)
    {
        for (std::size_t i = 1; i < text.size(); ++i) {
            if (text[i] == '\\')
                ++i;
            else if (text[i] == '$' && i + 1 < text.size() && text[i + 1] == '(')
                i += closingBracket(text.substr(i + 1)) - 1;
            else if (text[i] == '"')
                return i + 1;
        }
        return text.size();
    }

    /// Returns the length of the bracketed text at the start of `text`, including both brackets.
    static std::size_t closingBracket(std::string_view text)
    {
        const char close = text.front() == '(' ? ')' : '}';
        int depth = 0;
        for (std::size_t i = 0; i < text.size(); ++i) {
            depth += text[i] == text.front() ? 1 : 0;
            depth -= text[i] == close ? 1 : 0;
            if (depth == 0)
                return i + 1;
        }
        return text.size();
    }

    /// Expands the $-expression at the start of `text` and returns its length.
    std::size_t dollar(std::string_view text, bool isQuoted)
    {
        const char next = text.size() > 1 ? text[1] : '\0';
        if (next == '(' || next == '{') {
            const auto size = closingBracket(text.substr(1));
            const auto inside = text.substr(2, size > 2 ? size - 2 : 0);
            if (next == '{')
                braced(inside, isQuoted);
            else if (inside.starts_with('(') && inside.ends_with(')'))
                addNumber(inside.substr(1, inside.size() - 2));
            else
                addOutput(inside, isQuoted);
            return size + 1;
        }
        const auto name = nameIn(text.substr(1));
        if (name.empty())
            add("$");
        else
            addVariable(name, isQuoted);
        return name.size() + 1;
    }

    static std::string_view nameIn(std::string_view text)
    {
        const auto isLetter = [](char c) {
            return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
        };
        if (!text.empty() && (std::string_view("@*#?!-").find(text.front()) != std::string_view::npos))
            return text.substr(0, 1);
        if (!text.empty() && text.front() >= '0' && text.front() <= '9')
            return text.substr(0, 1);
        return text.substr(0, static_cast<std::size_t>(std::ranges::find_if_not(text, isLetter) - text.begin()));
    }

    std::optional<std::vector<Text>> find(std::string_view name) const
    {
        const auto found = m_values.variables.find(name);
        if (found != m_values.variables.end())
            return found->second;
        if (name == "PWD")
            return std::vector{Text{.value = hereFolder(m_values.folder), .place = m_place}};
        if (!m_values.hasArguments || name.empty())
            return std::nullopt;
        if (name == "@" || name == "*")
            return m_values.arguments;
        const auto index = static_cast<std::size_t>(name.front() - '0');
        if (index < 1 || index > 9)
            return std::nullopt;
        return index > m_values.arguments.size() ? std::vector<Text>{} : std::vector{m_values.arguments[index - 1]};
    }

    void addVariable(std::string_view name, bool isQuoted)
    {
        if (const auto values = find(name))
            addAll(*values, isQuoted);
        else
            addUnknown(name);
    }

    void braced(std::string_view inside, bool isQuoted)
    {
        const auto name = nameIn(inside);
        auto rest = inside.substr(name.size());
        if (rest.empty() || rest == "[@]" || rest == "[*]") {
            addVariable(name, isQuoted);
            return;
        }
        const auto values = find(name);
        const bool isEmpty = values && (values->empty() || (values->front().known && values->front().value.empty()));
        const bool countsEmpty = rest.starts_with(':');
        rest.remove_prefix(countsEmpty ? 1 : 0);
        const char what = rest.empty() ? '\0' : rest.front();
        const bool isSet = values && !(countsEmpty && isEmpty);
        if (std::string_view("-=?+").find(what) == std::string_view::npos || name.empty() || m_depth >= defaultsMax)
            addUnknown(name); // unsupported: substring, replacement or length
        else if (what == '+' ? isSet : !isSet && what != '?')
            addAll(Expander(m_place, m_values, m_depth + 1).expand(rest.substr(1)), isQuoted);
        else if (what != '+')
            addVariable(name, isQuoted);
    }

    void addNumber(std::string_view text)
    {
        const auto value = calculate(text, [&](const std::string& name) -> std::optional<std::string> {
            const auto values = find(name);
            return values && values->size() == 1 && values->front().known ? std::optional(values->front().value)
                                                                          : std::nullopt;
        });
        add(value ? std::to_string(*value) : "${" + std::string(text) + "}", value.has_value());
    }

    /// Expands a command substitution. Supports `pwd`, the `dirname $0` idioms and `seq`; any other output is unknown.
    void addOutput(std::string_view command, bool isQuoted)
    {
        const auto has = [&](std::string_view part) { return command.find(part) != std::string_view::npos; };
        if (command == "pwd" || (has("dirname") && (has("$0") || has("BASH_SOURCE")))) {
            std::string folder = hereFolder(command == "pwd" ? m_values.folder : m_values.scriptFolder);
            for (auto up = command.find("/.."); up != std::string_view::npos; up = command.find("/..", up + 1))
                folder += "/..";
            add(folder);
            return;
        }
        if (!command.starts_with("seq ") || m_depth >= defaultsMax) {
            add("$(…)", false);
            return;
        }
        std::vector<long long> numbers;
        for (const Text& word : splitWords({.value = std::string(command.substr(4)), .place = m_place})) {
            const auto text = Expander(m_place, m_values, m_depth + 1).expand(word.value);
            const auto number =
                text.size() == 1 && text.front().known ? calculate(text.front().value, {}) : std::nullopt;
            if (!number) {
                add("$(…)", false);
                return;
            }
            numbers.push_back(*number);
        }
        const long long first = numbers.size() > 1 ? numbers.front() : 1;
        const long long last = numbers.empty() ? 0 : numbers.back();
        const long long step = numbers.size() > 2 ? numbers[1] : 1;
        std::string all;
        for (long long n = first, left = wordsMax; step > 0 && n <= last && left > 0; n += step, --left)
            all += std::to_string(n) + " ";
        addValue({.value = all, .place = m_place}, isQuoted);
    }

    const Place& m_place;
    const Values& m_values;
    int m_depth;
    std::vector<Text> m_out;
    Text m_current;
    bool m_isOpen = false;
};

/// Expands the first "{1..3}" or "{a,b}" in `word`.
std::vector<std::string> withoutBraces(const std::string& word)
{
    const auto open = word.find('{');
    const auto close = word.find('}', std::min(open, word.size()));
    if (close == std::string::npos || (open > 0 && word[open - 1] == '$') || word.find_first_of("'\"") < open)
        return {word};
    const std::string inside = word.substr(open + 1, close - open - 1);
    std::vector<std::string> out;
    const auto add = [&](const std::string& part) {
        out.push_back(word.substr(0, open) + part + word.substr(close + 1));
    };
    if (const auto dots = inside.find(".."); dots != std::string::npos) {
        const auto first = calculate(inside.substr(0, dots), {});
        const auto last = calculate(inside.substr(dots + 2), {});
        for (long long n = first.value_or(1); first && last && n <= *last && out.size() < wordsMax; ++n)
            add(std::to_string(n));
    } else if (inside.find(',') != std::string::npos && inside.find('$') == std::string::npos) {
        for (std::size_t from = 0; from <= inside.size();) {
            const auto comma = std::min(inside.find(',', from), inside.size());
            add(inside.substr(from, comma - from));
            from = comma + 1;
        }
    }
    return out.empty() ? std::vector{word} : out;
}

} // namespace

std::string withoutHere(const std::string& path)
{
    return path.starts_with(here) ? tidyPath(std::string_view(path).substr(here.size())) : path;
}

std::vector<Text> expandWord(std::string_view word, const Place& place, const Values& values)
{
    std::vector<Text> out;
    for (const std::string& one : withoutBraces(std::string(word))) {
        auto words = Expander(place, values, 0).expand(one);
        std::ranges::move(words, std::back_inserter(out));
    }
    return out;
}

std::vector<Text> splitWords(const Text& text)
{
    std::vector<Text> out;
    bool isOpen = false;
    char quote = '\0';
    const auto add = [&](std::string_view part) {
        if (!isOpen)
            out.push_back({.value = {}, .place = text.place});
        isOpen = true;
        out.back().value += part;
    };
    for (std::size_t i = 0; i < text.value.size(); ++i) {
        const char c = text.value[i];
        if (c == '\\' && quote != '\'' && i + 1 < text.value.size())
            add(std::string_view(text.value).substr(++i, 1));
        else if (quote != '\0' ? c == quote : c == '\'' || c == '"') {
            quote = quote == '\0' ? c : '\0';
            add("");
        } else if (quote == '\0' && (c == ' ' || c == '\t' || c == '\n'))
            isOpen = false;
        else
            add(std::string_view(text.value).substr(i, 1));
    }
    for (Text& word : out)
        word.known = text.known || word.value.find("${") == std::string::npos;
    return out;
}

} // namespace halab::deploy::shell
