#pragma once

// The entry point of the redaction library. Links, recordings, exports, findings and warnings all use it:
//
//   1. Pass every input through one Redactor. Do it twice if a secret of one input may be repeated in an earlier one.
//   2. Pass derived texts, such as events and messages, through secrets().
//   3. Call SecretSet::verifyAbsent() on the output before it is written.
//
// docs/secrets.md describes what is found.

#include "redact/policy.h"
#include "redact/secret_set.h"
#include "redact/text_redactor.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::redact {

/// Removes secrets from files, values and command-line arguments, and records what it has removed.
class Redactor {
public:
    explicit Redactor(RedactionPolicy policy = {})
        : m_textRedactor(std::move(policy))
    {
    }

    /// Returns the file in UTF-8 without its secrets. Line numbers are preserved, unless a PEM block in a non-YAML file
    /// is replaced by a mock of a different length.
    std::string redactFile(const std::string& name, const std::string& content);
    /// Returns `value` without its secrets. `source` names the file or node that the value comes from. `path` is a
    /// flag, a label or a dotted path such as "global.smtp_auth_password". Pass an empty `path` for free text.
    std::string redactValue(const std::string& source, const std::string& path, const std::string& value);
    /// Redacts a command-line argument of the form "--name=value".
    std::string redactArgument(const std::string& source, const std::string& argument);

    /// Returns the values that were removed so far.
    SecretSet secrets() const;
    /// Returns a line for each removal, for the user: "rules.yml, line 3: password".
    const std::vector<std::string>& removals() const { return m_removals; }
    /// Adds a line to removals(), unless it is already listed. Callers use this for data that they removed themselves.
    void addRemoval(const std::string& source, const std::string& description);

private:
    /// Redacts each document of the YAML file `name`.
    std::string redactDocuments(const std::string& name, const std::string& text);

    TextRedactor m_textRedactor;
    /// The values that remain visible after redaction, one per line. secrets() searches this text to detect passwords
    /// that are also in use as ordinary names.
    std::string m_remainingText;
    std::vector<std::string> m_removals;
    /// The lines of the report on removed secrets (m_removals), as a set. Used to avoid listing a line twice.
    std::set<std::string> m_listedRemovals;
};

/// Returns whether the URL of a webhook holds a recognized secret, so that it must stay out of shared files.
bool isSecretWebhookUrl(const std::string& url);

} // namespace halab::redact
