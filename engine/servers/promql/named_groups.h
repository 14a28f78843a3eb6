#pragma once

// Adapts the syntax of named capture groups for our regular expression library.

#include <string>
#include <string_view>

namespace halab::promql {

/// Rewrites (?<name>…) as (?P<name>…), the only form that our regex library accepts. Go accepts both since 1.22, and so
/// does Debian 13's build of Prometheus 2.53.
inline std::string normalizeNamedGroups(std::string pattern)
{
    bool isInClass = false;
    for (std::size_t i = 0; i < pattern.size(); ++i) {
        if (pattern[i] == '\\') {
            ++i;
        } else if (isInClass) {
            isInClass = pattern[i] != ']';
        } else if (pattern[i] == '[') {
            isInClass = true;
            i += pattern.compare(i + 1, 1, "^") == 0 ? 1 : 0;
            i += pattern.compare(i + 1, 1, "]") == 0 ? 1 : 0; // a leading ] is a literal character
        } else if (pattern.compare(i, 3, "(?<") == 0) {
            pattern.insert(i + 2, 1, 'P');
        }
    }
    return pattern;
}

} // namespace halab::promql
