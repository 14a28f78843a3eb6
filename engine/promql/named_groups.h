#pragma once

// Adapts the syntax of named capture groups for our regular expression library.

#include <string>
#include <string_view>

namespace halab::promql {

/// Rewrites (?<name>…) as (?P<name>…), the only form that our regex library accepts. Go accepts both since 1.22, and so
/// does Debian 13's build of Prometheus 2.53.
inline std::string withLongGroups(std::string pattern)
{
    bool isInClass = false;
    for (std::size_t at = 0; at < pattern.size(); ++at) {
        if (pattern[at] == '\\') {
            ++at;
        } else if (isInClass) {
            isInClass = pattern[at] != ']';
        } else if (pattern[at] == '[') {
            isInClass = true;
            at += pattern.compare(at + 1, 1, "^") == 0 ? 1 : 0;
            at += pattern.compare(at + 1, 1, "]") == 0 ? 1 : 0; // a leading ] is a literal character
        } else if (pattern.compare(at, 3, "(?<") == 0) {
            pattern.insert(at + 2, 1, 'P');
        }
    }
    return pattern;
}

} // namespace halab::promql
