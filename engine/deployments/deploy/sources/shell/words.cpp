#include "deploy/sources/shell/words.h"

#include "base/ascii.h"
#include "base/text.h"
#include "deploy/paths.h"
#include "deploy/sources/shell/arithmetic.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::deploy::shell {

namespace {

constexpr std::size_t wordsMax = 1000; ///< Maximum number of words that one word may expand to.
constexpr int expansionDepthMax = 20; ///< Maximum depth of nested expansions: ${A:-${B:-…}}.

/// Prefixes a relative `folder` with workingDirectoryMarker, the placeholder for the user's unknown working directory.
std::string addDirectoryMarker(const std::string& folder)
{
    return folder.starts_with('/') ? folder : std::string(workingDirectoryMarker) + (folder.empty() ? "." : folder);
}

/// Performs substitution, word splitting and quote removal on one shell word.
class WordExpander {
public:
    WordExpander(const SourceLocation& location, const ShellState& state, int depth)
        : m_location(location)
        , m_state(state)
        , m_depth(depth)
    {
    }

    std::vector<SourceValue> expand(std::string_view word)
    {
        expandText(word, false);
        endWord();
        return std::move(m_words);
    }

private:
    void appendToWord(std::string_view text, bool known = true)
    {
        if (!m_isInWord)
            m_currentWord = {.value = {}, .location = m_location, .known = true};
        m_isInWord = true;
        const bool fitsLimit = m_currentWord.value.size() + text.size() <= wordBytesMax;
        m_currentWord.value += fitsLimit ? text : std::string_view{};
        m_currentWord.known = m_currentWord.known && known && fitsLimit;
    }

    void endWord()
    {
        if (m_isInWord && m_words.size() < wordsMax)
            m_words.push_back(std::move(m_currentWord));
        m_isInWord = false;
    }

    /// Appends the result of an expansion, splitting it at whitespace unless it is quoted.
    void addValue(const SourceValue& value, bool isQuoted)
    {
        if (isQuoted || !value.known) {
            appendToWord(value.value, value.known);
            return;
        }
        std::string_view rest = value.value;
        while (!rest.empty()) {
            const auto space = std::min(rest.find_first_of(" \t\n"), rest.size());
            if (space > 0)
                appendToWord(rest.substr(0, space));
            rest.remove_prefix(space);
            if (rest.empty())
                break;
            endWord();
            rest.remove_prefix(std::min(rest.find_first_not_of(" \t\n"), rest.size()));
        }
    }

    void addValues(const std::vector<SourceValue>& values, bool isQuoted)
    {
        for (std::size_t i = 0; i < values.size(); ++i) {
            if (i > 0)
                endWord();
            addValue(values[i], isQuoted);
        }
    }

    void addUnknown(std::string_view name) { appendToWord("${" + std::string(name) + "}", false); }

    void expandText(std::string_view text, bool isQuoted)
    {
        while (!text.empty()) {
            const char c = text.front();
            std::size_t size = 1;
            if (c == '\\' && text.size() > 1) {
                const bool isEscape = !isQuoted || std::string_view("$`\"\\").contains(text[1]);
                appendToWord(isEscape ? text.substr(1, 1) : text.substr(0, 2));
                size = 2;
            } else if (c == '\'' && !isQuoted) {
                size = std::min(text.find('\'', 1), text.size() - 1) + 1;
                appendToWord(text.substr(1, size > 1 ? size - 2 : 0));
            } else if (c == '"' && !isQuoted) {
                size = quotedLength(text);
                appendToWord("");
                expandText(text.substr(1, size > 1 ? size - 2 : 0), true);
            } else if (c == '`') {
                size = std::min(text.find('`', 1), text.size() - 1) + 1;
                expandCommandSubstitution(text.substr(1, size > 1 ? size - 2 : 0), isQuoted);
            } else if (c == '$') {
                size = expandDollar(text, isQuoted);
            } else {
                size = std::max<std::size_t>(1, std::min(text.find_first_of("\\'\"`$"), text.size()));
                appendToWord(text.substr(0, size));
            }
            text.remove_prefix(size);
        }
    }

    /// Returns the length of the double-quoted string at the start of `text`, including both quotes.
    static std::size_t quotedLength(std::string_view text)
    {
        for (std::size_t i = 1; i < text.size(); ++i) {
            if (text[i] == '\\')
                ++i;
            else if (text[i] == '$' && i + 1 < text.size() && text[i + 1] == '(')
                i += bracketedLength(text.substr(i + 1)) - 1;
            else if (text[i] == '"')
                return i + 1;
        }
        return text.size();
    }

    /// Returns the length of the bracketed text at the start of `text`, including both brackets.
    static std::size_t bracketedLength(std::string_view text)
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
    std::size_t expandDollar(std::string_view text, bool isQuoted)
    {
        const char next = text.size() > 1 ? text[1] : '\0';
        if (next == '(' || next == '{') {
            const auto size = bracketedLength(text.substr(1));
            const auto inside = text.substr(2, size > 2 ? size - 2 : 0);
            if (next == '{')
                expandBracedVariable(inside, isQuoted);
            else if (inside.starts_with('(') && inside.ends_with(')'))
                expandArithmetic(inside.substr(1, inside.size() - 2));
            else
                expandCommandSubstitution(inside, isQuoted);
            return size + 1;
        }
        const auto name = leadingVariableName(text.substr(1));
        if (name.empty())
            appendToWord("$");
        else
            addVariable(name, isQuoted);
        return name.size() + 1;
    }

    static std::string_view leadingVariableName(std::string_view text)
    {
        if (!text.empty() && (std::string_view("@*#?!-").contains(text.front())))
            return text.substr(0, 1);
        if (!text.empty() && text.front() >= '0' && text.front() <= '9')
            return text.substr(0, 1);
        return text.substr(
            0, static_cast<std::size_t>(std::ranges::find_if_not(text, isAsciiWordCharacter) - text.begin()));
    }

    std::optional<std::vector<SourceValue>> lookUpVariable(std::string_view name) const
    {
        const auto found = m_state.variables.find(name);
        if (found != m_state.variables.end())
            return found->second;
        if (name == "PWD")
            return std::vector{SourceValue{.value = addDirectoryMarker(m_state.folder), .location = m_location}};
        if (!m_state.hasArguments || name.empty())
            return std::nullopt;
        if (name == "@" || name == "*")
            return m_state.arguments;
        const auto index = static_cast<std::size_t>(name.front() - '0');
        if (index < 1 || index > 9)
            return std::nullopt;
        return index > m_state.arguments.size() ? std::vector<SourceValue>{}
                                                : std::vector{m_state.arguments[index - 1]};
    }

    void addVariable(std::string_view name, bool isQuoted)
    {
        if (const auto values = lookUpVariable(name))
            addValues(*values, isQuoted);
        else
            addUnknown(name);
    }

    void expandBracedVariable(std::string_view inside, bool isQuoted)
    {
        const auto name = leadingVariableName(inside);
        auto rest = inside.substr(name.size());
        if (rest.empty() || rest == "[@]" || rest == "[*]") {
            addVariable(name, isQuoted);
            return;
        }
        const auto values = lookUpVariable(name);
        const bool isEmpty = values && (values->empty() || (values->front().known && values->front().value.empty()));
        const bool treatsEmptyAsUnset = rest.starts_with(':');
        rest.remove_prefix(treatsEmptyAsUnset ? 1 : 0);
        const char modifier = rest.empty() ? '\0' : rest.front();
        const bool isSet = values && !(treatsEmptyAsUnset && isEmpty);
        if (!std::string_view("-=?+").contains(modifier) || name.empty() || m_depth >= expansionDepthMax)
            addUnknown(name); // unsupported: substring, replacement or length
        else if (modifier == '+' ? isSet : !isSet && modifier != '?')
            addValues(WordExpander(m_location, m_state, m_depth + 1).expand(rest.substr(1)), isQuoted);
        else if (modifier != '+')
            addVariable(name, isQuoted);
    }

    void expandArithmetic(std::string_view text)
    {
        const auto value = evaluateArithmetic(text, [&](const std::string& name) -> std::optional<std::string> {
            const auto values = lookUpVariable(name);
            return values && values->size() == 1 && values->front().known ? std::optional(values->front().value)
                                                                          : std::nullopt;
        });
        appendToWord(value ? std::to_string(*value) : "${" + std::string(text) + "}", value.has_value());
    }

    /// Expands a command substitution. Supports `pwd`, the `dirname $0` idioms and `seq`; any other output is unknown.
    void expandCommandSubstitution(std::string_view command, bool isQuoted)
    {
        const auto has = [&](std::string_view part) { return command.contains(part); };
        if (command == "pwd" || (has("dirname") && (has("$0") || has("BASH_SOURCE")))) {
            std::string folder = addDirectoryMarker(command == "pwd" ? m_state.folder : m_state.scriptFolder);
            for (auto up = command.find("/.."); up != std::string_view::npos; up = command.find("/..", up + 1))
                folder += "/..";
            appendToWord(folder);
            return;
        }
        if (!command.starts_with("seq ") || m_depth >= expansionDepthMax) {
            appendToWord("$(…)", false);
            return;
        }
        std::vector<long long> numbers;
        for (const SourceValue& word : splitWords({.value = std::string(command.substr(4)), .location = m_location})) {
            const auto text = WordExpander(m_location, m_state, m_depth + 1).expand(word.value);
            const auto number =
                text.size() == 1 && text.front().known ? evaluateArithmetic(text.front().value, {}) : std::nullopt;
            if (!number) {
                appendToWord("$(…)", false);
                return;
            }
            numbers.push_back(*number);
        }
        const long long first = numbers.size() > 1 ? numbers.front() : 1;
        const long long last = numbers.empty() ? 0 : numbers.back();
        const long long step = numbers.size() > 2 ? numbers[1] : 1;
        std::string sequence;
        for (long long n = first, left = wordsMax; step > 0 && n <= last && left > 0; n += step, --left)
            sequence += std::to_string(n) + " ";
        addValue({.value = sequence, .location = m_location}, isQuoted);
    }

    const SourceLocation& m_location;
    const ShellState& m_state;
    int m_depth;
    std::vector<SourceValue> m_words;
    SourceValue m_currentWord;
    bool m_isInWord = false;
};

/// Expands the first "{1..3}" or "{a,b}" in `word`.
std::vector<std::string> expandBraces(const std::string& word)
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
        const auto first = evaluateArithmetic(inside.substr(0, dots), {});
        const auto last = evaluateArithmetic(inside.substr(dots + 2), {});
        for (long long n = first.value_or(1); first && last && n <= *last && out.size() < wordsMax; ++n)
            add(std::to_string(n));
    } else if (inside.contains(',') && !inside.contains('$')) {
        for (const std::string& part : splitAt(inside, ','))
            add(part);
    }
    return out.empty() ? std::vector{word} : out;
}

} // namespace

std::string resolveCommandPath(const std::string& folder, const std::string& path)
{
    return path.starts_with(workingDirectoryMarker)
        ? normalizePath(std::string_view(path).substr(workingDirectoryMarker.size()))
        : resolvePath(folder, path);
}

std::vector<SourceValue> expandWord(std::string_view word, const SourceLocation& location, const ShellState& state)
{
    std::vector<SourceValue> out;
    for (const std::string& alternative : expandBraces(std::string(word))) {
        auto words = WordExpander(location, state, 0).expand(alternative);
        std::ranges::move(words, std::back_inserter(out));
    }
    return out;
}

std::vector<SourceValue> splitWords(const SourceValue& text)
{
    std::vector<SourceValue> out;
    bool isInWord = false;
    char quote = '\0';
    const auto add = [&](std::string_view part) {
        if (!isInWord)
            out.push_back({.value = {}, .location = text.location});
        isInWord = true;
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
            isInWord = false;
        else
            add(std::string_view(text.value).substr(i, 1));
    }
    for (SourceValue& word : out)
        word.known = text.known || !word.value.contains("${");
    return out;
}

} // namespace halab::deploy::shell
