#pragma once

// What can be known of a regular expression without running it: that it accepts a few literal values only, or that
// it is a literal with anything before or behind. After the idea of Prometheus 2.42's FastRegexMatcher.

#include "model/matcher.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::tsdb {

/// More literal values than these are not looked up one by one.
inline constexpr std::size_t literalValuesMax = 256;

/// The values that the (anchored) expression accepts, if it is made of literals, alternatives, groups, small classes
/// and `?` only. Sorted, each once.
std::optional<std::vector<std::string>> literalValues(std::string_view pattern);

/// Answers for one matcher's expression and many values, by comparing texts where that is enough.
class ShapedMatcher {
public:
    explicit ShapedMatcher(const model::Matcher& matcher);

    /// What matcher.matches(value) says.
    bool matches(std::string_view value) const;

private:
    /// What is around the literal: nothing, anything (.*) or something (.+); Other: an expression, and the literal is
    /// only how it begins.
    enum class Rest : unsigned char { Nothing, Anything, Something, Other };

    const model::Matcher& m_matcher;
    bool m_isPlain = false; ///< `before` literal `behind` is all there is
    Rest m_before = Rest::Nothing;
    Rest m_behind = Rest::Other;
    std::string m_literal;
};

} // namespace halab::tsdb
