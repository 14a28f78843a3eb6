#pragma once

namespace halab::exposition {

/// The Prometheus release whose exposition parsing rules apply.
enum class ParserVersion {
    /// Only unquoted legacy names.
    V2_42,
    V2_53, ///< Names may be quoted, as in {"a b", "c d"="1"}, and errors include the input being parsed.
    /// Also allows quoted names in exemplars, and normalizes `le` and `quantile` to floats: le="1" becomes le="1.0".
    V3,
};

} // namespace halab::exposition
