#include "deploy/sources/variables.h"

#include "base/ascii.h"
#include "base/i18n.h"
#include "base/text.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace {

constexpr int nestingMax = 20; ///< Maximum depth of nested expansions: ${A:-${B:-…}}.
/// Maximum number of bytes that variable expansion may add to a text. Beyond this limit, the text's value is treated as
/// unknown.
constexpr std::size_t growthBytesMax = 16 * 1024;
constexpr std::size_t variablesMax = 10'000; ///< Maximum number of variables read from one file.

/// Implements interpolateVariables() and tracks whether all variables could be resolved.
class VariableExpander {
public:
    VariableExpander(const VariableMap& variables, std::set<std::string>* referenced)
        : m_variables(variables)
        , m_referencedNames(referenced)
    {
    }

    std::string expand(std::string_view text, int depth = 0)
    {
        std::string out;
        const std::size_t sizeMax = text.size() + growthBytesMax;
        while (!text.empty()) {
            if (out.size() > sizeMax) {
                m_isKnown = false;
                return {};
            }
            const auto dollar = std::min(text.find('$'), text.size());
            out += text.substr(0, dollar);
            text.remove_prefix(dollar);
            if (text.size() < 2) {
                out += text;
                break;
            }
            text.remove_prefix(1);
            if (text.front() == '$') {
                out += '$';
                text.remove_prefix(1);
            } else if (text.front() == '{') {
                const auto end = findClosingBrace(text);
                out += expandBraced(text.substr(1, end - 1), depth);
                text.remove_prefix(std::min(end + 1, text.size()));
            } else {
                const auto name = takeName(text);
                out += name.empty() ? "$" : expandName(name);
            }
        }
        return out;
    }

    bool isKnown() const { return m_isKnown; }

private:
    static std::string_view takeName(std::string_view& text)
    {
        const auto* const end = std::ranges::find_if_not(text, isAsciiWordCharacter);
        const auto name = text.substr(0, static_cast<std::size_t>(end - text.begin()));
        text.remove_prefix(name.size());
        return name;
    }

    /// Returns the index of the brace that closes the leading one, or the size of `text` if there is none.
    static std::size_t findClosingBrace(std::string_view text)
    {
        int open = 0;
        for (std::size_t i = 0; i < text.size(); ++i) {
            open += text[i] == '{' ? 1 : 0;
            open -= text[i] == '}' ? 1 : 0;
            if (open == 0)
                return i;
        }
        return text.size();
    }

    /// Records `name` as referenced and returns its value, or nullptr if it is not set.
    const SourceValue* lookUp(std::string_view name)
    {
        if (m_referencedNames != nullptr)
            m_referencedNames->emplace(name);
        const auto found = m_variables.find(name);
        return found == m_variables.end() ? nullptr : &found->second;
    }

    /// Marks the result as unknown and returns "${name}".
    std::string markUnresolved(std::string_view name)
    {
        m_isKnown = false;
        return "${" + std::string(name) + "}";
    }

    std::string expandName(std::string_view name)
    {
        const SourceValue* variable = lookUp(name);
        return variable == nullptr || !variable->known ? markUnresolved(name) : variable->value;
    }

    std::string expandBraced(std::string_view inside, int depth)
    {
        const auto name = takeName(inside);
        const bool treatsEmptyAsUnset = inside.starts_with(':');
        if (treatsEmptyAsUnset)
            inside.remove_prefix(1);
        if (name.empty() || inside.empty() || depth >= nestingMax)
            return expandName(name);
        const char modifier = inside.front();
        inside.remove_prefix(1);
        const SourceValue* variable = lookUp(name);
        const bool isSet = variable != nullptr && !(treatsEmptyAsUnset && variable->known && variable->value.empty());
        if (modifier == '+')
            return isSet ? expand(inside, depth + 1) : "";
        return isSet || modifier != '-' ? expandName(name) : expand(inside, depth + 1);
    }

    const VariableMap& m_variables;
    std::set<std::string>* m_referencedNames;
    bool m_isKnown = true;
};

/// Returns the content of the quoted string at the start of `text`. Backslash escapes apply only in double quotes.
std::string quotedValue(std::string_view text)
{
    const char quote = text.front();
    std::string out;
    for (std::size_t i = 1; i < text.size() && text[i] != quote; ++i) {
        if (quote == '"' && text[i] == '\\' && i + 1 < text.size())
            ++i;
        out += text[i];
    }
    return out;
}

} // namespace

SourceValue interpolateVariables(
    std::string_view text, SourceLocation location, const VariableMap& variables, std::set<std::string>* referenced)
{
    VariableExpander expander(variables, referenced);
    SourceValue out{.value = expander.expand(text), .location = std::move(location)};
    out.known = expander.isKnown() && !out.value.contains("{{"); // an unrendered template
    return out;
}

VariableMap readEnvironmentFile(
    std::string_view text, const std::string& file, const VariableMap& inherited, std::vector<Gap>* gaps)
{
    VariableMap out;
    VariableMap scope = inherited;
    for (int line = 1; !text.empty() && out.size() < variablesMax; ++line) {
        auto rest = trimmed(text.substr(0, text.find('\n')), lineSpace);
        text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
        if (rest.starts_with("export "))
            rest = trimmed(rest.substr(7), lineSpace);
        const auto equals = rest.find('=');
        if (rest.starts_with('#') || equals == std::string_view::npos)
            continue;
        const std::string name(trimmed(rest.substr(0, equals), lineSpace));
        const auto value = trimmed(rest.substr(equals + 1), lineSpace);
        const SourceLocation location{.file = file, .line = line, .column = 1};
        SourceValue parsed{.value = {}, .location = location};
        if (value.starts_with('\''))
            parsed.value = quotedValue(value);
        else if (value.starts_with('"'))
            parsed = interpolateVariables(quotedValue(value), location, scope);
        else
            parsed = interpolateVariables(trimmed(value.substr(0, value.find(" #")), lineSpace), location, scope);
        scope[name] = parsed;
        out[name] = std::move(parsed);
    }
    if (!text.empty() && gaps != nullptr)
        gaps->push_back({.reason = Gap::Reason::Truncated,
            .aspect = ServerAspect::All,
            .location = {.file = file},
            .text = formatText(
                I18n::tr("HA Lab reads only the first %1 variables of this file."), {std::to_string(variablesMax)})});
    return out;
}

} // namespace halab::deploy
