#include "deploy/sources/variables.h"

#include "base/text.h"
#include "base/words.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace {

constexpr int nestingMax = 20; ///< Maximum depth of nested expansions: ${A:-${B:-…}}.
constexpr std::size_t growthMax = 16 * 1024; ///< A text that grows by more than this during expansion becomes unknown.
constexpr std::size_t variablesMax = 10'000; ///< Maximum number of variables read from one file.

bool isNameLetter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

/// Implements interpolateVariables() and tracks whether all variables could be resolved.
class Expander {
public:
    Expander(const Variables& variables, std::set<std::string>* used)
        : m_variables(variables)
        , m_used(used)
    {
    }

    std::string expand(std::string_view text, int depth = 0)
    {
        std::string out;
        const std::size_t sizeMax = text.size() + growthMax;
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
                const auto end = closing(text);
                out += braced(text.substr(1, end - 1), depth);
                text.remove_prefix(std::min(end + 1, text.size()));
            } else {
                const auto name = takeName(text);
                out += name.empty() ? "$" : value(name);
            }
        }
        return out;
    }

    bool isKnown() const { return m_isKnown; }

private:
    static std::string_view takeName(std::string_view& text)
    {
        const auto* const end = std::ranges::find_if_not(text, isNameLetter);
        const auto name = text.substr(0, static_cast<std::size_t>(end - text.begin()));
        text.remove_prefix(name.size());
        return name;
    }

    /// Returns the index of the brace that closes the leading one, or the size of `text` if there is none.
    static std::size_t closing(std::string_view text)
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
    const Text* find(std::string_view name)
    {
        if (m_used != nullptr)
            m_used->emplace(name);
        const auto found = m_variables.find(name);
        return found == m_variables.end() ? nullptr : &found->second;
    }

    /// Marks the result as unknown and returns "${name}".
    std::string unknown(std::string_view name)
    {
        m_isKnown = false;
        return "${" + std::string(name) + "}";
    }

    std::string value(std::string_view name)
    {
        const Text* given = find(name);
        return given == nullptr || !given->known ? unknown(name) : given->value;
    }

    std::string braced(std::string_view inside, int depth)
    {
        const auto name = takeName(inside);
        const bool countsEmpty = inside.starts_with(':');
        if (countsEmpty)
            inside.remove_prefix(1);
        if (name.empty() || inside.empty() || depth >= nestingMax)
            return value(name);
        const char what = inside.front();
        inside.remove_prefix(1);
        const Text* given = find(name);
        const bool isSet = given != nullptr && !(countsEmpty && given->known && given->value.empty());
        if (what == '+')
            return isSet ? expand(inside, depth + 1) : "";
        return isSet || what != '-' ? value(name) : expand(inside, depth + 1);
    }

    const Variables& m_variables;
    std::set<std::string>* m_used;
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

Text withVariables(std::string_view text, Place place, const Variables& variables, std::set<std::string>* used)
{
    Expander expander(variables, used);
    Text out{.value = expander.expand(text), .place = std::move(place)};
    out.known = expander.isKnown() && out.value.find("{{") == std::string::npos; // an unrendered template
    return out;
}

Variables readEnvironmentFile(
    std::string_view text, const std::string& file, const Variables& above, std::vector<Gap>* gaps)
{
    Variables out;
    Variables all = above;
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
        const Place place{.file = file, .line = line, .column = 1};
        Text read{.value = {}, .place = place};
        if (value.starts_with('\''))
            read.value = quotedValue(value);
        else if (value.starts_with('"'))
            read = withVariables(quotedValue(value), place, all);
        else
            read = withVariables(trimmed(value.substr(0, value.find(" #")), lineSpace), place, all);
        all[name] = read;
        out[name] = std::move(read);
    }
    if (!text.empty() && gaps != nullptr)
        gaps->push_back({.why = Gap::Why::CutOff,
            .aspect = Aspect::All,
            .place = {.file = file},
            .text = filled(
                Words::tr("HA Lab reads only the first %1 variables of this file."), {std::to_string(variablesMax)})});
    return out;
}

} // namespace halab::deploy
