#include "export/review/matcher_examples.h"

#include <algorithm>
#include <string>

namespace halab::exports {

namespace {

/// Removes one character, escape or character class from `pattern`, and returns a text that it matches.
std::string takeAtom(std::string_view& pattern)
{
    const char first = pattern.front();
    std::size_t length = 1;
    std::string out(first == '^' || first == '$' ? 0 : 1, first);
    if (first == '\\' && pattern.size() > 1) {
        out = std::ranges::contains(std::string_view("dwS"), pattern[1]) ? '1' : pattern[1];
        length = 2;
    } else if (first == '[' && pattern.size() > 2) {
        out = std::ranges::contains(std::string_view("^\\["), pattern[1]) ? '1' : pattern[1];
        length = std::min(pattern.find(']', 2), pattern.size() - 1) + 1;
    }
    pattern.remove_prefix(length);
    return out;
}

/// Removes a quantifier from `pattern`, and returns the smallest count that it allows, or 1 without a quantifier.
std::size_t takeMinimumCount(std::string_view& pattern)
{
    if (pattern.size() > 2 && pattern[0] == '{' && pattern[1] >= '0' && pattern[1] <= '9') {
        const auto count = static_cast<std::size_t>(pattern[1] - '0');
        pattern.remove_prefix(std::min(pattern.find('}'), pattern.size() - 1) + 1);
        return count;
    }
    const bool isOptional = pattern.starts_with('*') || pattern.starts_with('?');
    pattern.remove_prefix(std::min(pattern.find_first_not_of("*+?"), pattern.size()));
    return isOptional ? 0 : 1;
}

/// Consumes `pattern` up to the end of the current group, and returns a text that its first alternative matches.
std::string takeGroup(std::string_view& pattern, int depth)
{
    constexpr int depthMax = 20;
    constexpr std::size_t lengthMax = 200;
    std::string out;
    bool isFirstAlternative = true;
    while (!pattern.empty() && pattern.front() != ')') {
        std::string part;
        if (pattern.front() == '|') {
            isFirstAlternative = false;
            pattern.remove_prefix(1);
        } else if (pattern.front() == '(' && depth < depthMax) {
            const auto flagsEnd = pattern.starts_with("(?") ? pattern.find_first_of(":>)") : 0;
            const bool hasOnlyFlags = flagsEnd < pattern.size() && pattern[flagsEnd] == ')';
            pattern.remove_prefix(hasOnlyFlags ? flagsEnd : std::min(flagsEnd, pattern.size() - 1) + 1);
            part = takeGroup(pattern, depth + 1);
            pattern.remove_prefix(pattern.empty() ? 0 : 1);
        } else {
            part = takeAtom(pattern);
        }
        for (auto count = takeMinimumCount(pattern); isFirstAlternative && count > 0 && out.size() < lengthMax; --count)
            out += part;
    }
    return out;
}

} // namespace

model::Labels withExampleValues(model::Labels labels, const std::vector<model::Matcher>& matchers)
{
    for (const model::Matcher& matcher : matchers) {
        if (labels.has(matcher.name()) || matcher.matchesEmpty())
            continue;
        std::string_view pattern = matcher.value();
        const std::string example = matcher.isRegex() ? takeGroup(pattern, 0) : matcher.value();
        for (const std::string& value : {example, std::string("example")})
            if (!labels.has(matcher.name()) && std::ranges::all_of(matchers, [&](const model::Matcher& other) {
                    return other.name() != matcher.name() || other.matches(value);
                }))
                labels.set(matcher.name(), value);
    }
    return labels;
}

} // namespace halab::exports
