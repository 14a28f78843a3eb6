#pragma once

// Classifies single names and values. The rest of the redaction library builds on these predicates.

#include <string_view>
#include <vector>

namespace halab::redact {

bool isAlphanumeric(char c);

/// Returns the runs of ASCII letters and digits in `text`.
std::vector<std::string_view> splitWords(std::string_view text);

/// Returns whether `word` is in `list`, which has a space before and after each entry.
bool isListed(std::string_view list, std::string_view word);

/// Returns whether a setting, flag or variable of this name holds a secret: "smtp_auth_password", "api-token".
bool isSecretName(std::string_view name);

/// Returns true if a user-chosen name, such as "X-Auth" or "sig", suggests a secret value. Accepts more names than
/// isSecretName().
bool suggestsSecret(std::string_view name);

/// Returns whether the text starts like the tokens of a well-known service, such as "xoxb-".
bool hasTokenPrefix(std::string_view text);

/// Returns whether the text looks like a generated token. That is the case if it has a known token prefix, or a run of
/// at least `minLength` characters that mixes letters and digits.
bool looksGenerated(std::string_view text, std::size_t minLength);

/// Returns whether the text is a name such as "Http5xxErrorRateTooHigh", which looksGenerated() cannot tell from a
/// token.
bool isCamelCaseName(std::string_view text);

/// Returns true if `value` is unlikely to appear in other text by chance. The value must have at least 8 characters,
/// and must not consist only of ordinary words and numbers.
bool isDistinctive(std::string_view value);

/// Returns whether the whole value is a variable, template or placeholder, such as "${PASSWORD}", "{{ .Token }}" or
/// "<secret>".
bool isReference(std::string_view value);

/// Returns whether a comment consists of ordinary words, none of which is about credentials.
bool isProse(std::string_view comment);

} // namespace halab::redact
