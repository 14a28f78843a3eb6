#pragma once

// The long form of an expression: what is longer than a line is broken and indented. Answers /api/v1/format_query.
// Source: Prometheus 2.42 promql/parser/prettier.go.

#include "promql/ast.h"

#include <cstddef>
#include <string>

namespace halab::promql {

/// Bytes. Of the part alone, as printExpr writes it; indentation does not count.
inline constexpr std::size_t prettyLineMax = 100;

/// Means the same as printExpr: it parses to the same tree.
std::string prettify(const Expr& expr);

} // namespace halab::promql
