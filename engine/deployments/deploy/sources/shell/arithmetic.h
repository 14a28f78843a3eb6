#pragma once

// Evaluates shell arithmetic expansions.

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace halab::deploy::shell {

/// Evaluates an integer expression with + - * / % and parentheses, as in $((9092 + n)). `lookUpVariable` supplies
/// variable values. Returns std::nullopt for unknown variables, other syntax, division by zero or very large numbers.
std::optional<long long> evaluateArithmetic(
    std::string_view text, const std::function<std::optional<std::string>(const std::string&)>& lookUpVariable);

} // namespace halab::deploy::shell
