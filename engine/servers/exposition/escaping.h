#pragma once

// Escapes names with characters outside [a-zA-Z0-9_:] for scrapers without UTF-8 support. Source: prometheus/common
// model/metric.go.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace halab::exposition {

enum class EscapingScheme : std::uint8_t {
    AllowUtf8, ///< Names are quoted, not escaped.
    Underscores, ///< Replaces each invalid character of a name with an underscore: a.b → a_b.
    Dots, ///< Replaces each dot in a name with "_dot_": a.b → a_dot_b
    Values, ///< Adds the prefix "U__" and writes each invalid character as its hexadecimal code point: a.b → U__a_2e_b.
};

/// Parses "allow-utf-8", "underscores", "dots" or "values". Returns std::nullopt for anything else.
std::optional<EscapingScheme> parseEscapingScheme(std::string_view name);
std::string_view escapingSchemeName(EscapingScheme escaping);

/// Escapes a metric or label name. Valid legacy names are returned unchanged.
std::string escapeName(std::string_view name, EscapingScheme escaping);

} // namespace halab::exposition
