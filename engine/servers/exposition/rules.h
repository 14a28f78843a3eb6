#pragma once

namespace halab::exposition {

/// The Prometheus release whose exposition parsing rules apply.
enum class ParserVersion {
    /// Accepts only unquoted metric and label names in the legacy character set.
    V2_42,
    /// The parser of Prometheus 2.53. Names may be quoted, as in {"a b", "c d"="1"}. Errors include the input being
    /// parsed.
    V2_53,
    /// The parser of Prometheus 3. Names may be quoted, even in exemplars. The values of `le` and `quantile` are
    /// normalized to floats: le="1" becomes le="1.0".
    V3,
    /// The parser of Prometheus 3.11. A metric name inside the braces must be quoted.
    V3_11,
};

} // namespace halab::exposition
