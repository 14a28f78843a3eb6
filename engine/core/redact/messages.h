#pragma once

// Redacts the texts that HA Lab shows about a configuration: errors, findings and quoted lines.

#include "redact/policy.h"
#include "redact/secret_set.h"

#include <map>
#include <string>
#include <string_view>

namespace halab::redact {

/// Returns the redaction policy for error messages and warnings. Use it for a Redactor that collects the secrets to
/// pass to redactMessage().
RedactionPolicy messagePolicy();

/// Returns the secrets in `files`, which maps file names to their contents.
SecretSet findSecretsInFiles(const std::map<std::string, std::string>& files);

/// Returns `message` with `secrets` and the credentials of URLs redacted. Also redacts the fragments of secrets that
/// Go's URL and YAML parsers quote in their errors.
std::string redactMessage(std::string_view message, const SecretSet& secrets = {});

/// Redacts a log line, or an error from one. A URL there may be a receiver's, so its path and query are redacted too,
/// unless it is that of an Alertmanager's API.
std::string redactLogText(std::string_view text);

/// Redacts the secrets in an excerpt of a configuration file. Also redacts values that merely look like secrets,
/// because the excerpt does not show their parent keys.
std::string redactExcerpt(std::string_view lines, const SecretSet& secrets = {});

/// Returns `text` with the password of each URL masked: "http://admin:***@example.org".
std::string redactUrlPasswords(std::string text);

} // namespace halab::redact
