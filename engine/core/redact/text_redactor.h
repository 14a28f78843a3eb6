#pragma once

#include "redact/field.h"
#include "redact/policy.h"
#include "redact/secret_set.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace halab::redact {

/// Redacts single values and unstructured text, and collects what it removes. Redactor applies it to whole files.
class TextRedactor {
public:
    /// Controls how aggressively parts of a text are classified as secrets.
    enum class Strictness {
        Recognized, ///< Redacts only values that are known to be secret from their field or their format.
        /// Redacts known secrets, and also values that might be secret: unknown headers, and words or URL parts that
        /// look generated.
        Suspected,
        /// The strictest level, for YAML with a syntax error. Redacts known and suspected secrets. Also redacts every
        /// URL path, every value with a YAML anchor, and every value whose key suggests a secret.
        Unparsed,
    };

    explicit TextRedactor(RedactionPolicy policy)
        : m_policy(std::move(policy))
    {
    }

    const RedactionPolicy& policy() const { return m_policy; }
    const SecretSet& secrets() const { return m_secrets; }
    /// Sets the name of the file or node that the following texts come from.
    void setSource(std::string source) { m_source = std::move(source); }
    /// Declares the name of a receiver, job or alert. If a later URL ends with that name, the URL is redacted, but the
    /// name stays wherever else it occurs.
    void addName(std::string_view name);

    std::string redactValue(const ConfigField& field, std::string_view value);
    /// Redacts URLs, PEM blocks, tokens and assignments such as "password=…".
    std::string redactText(std::string_view text, Strictness strictness);
    /// Redacts suspected secrets in a comment. They are not added to secrets(), because a guess about a comment must
    /// not change other text.
    std::string redactComment(std::string_view comment) const;
    /// Redacts the secrets in a URL's user information, path and query. If `isWebhook` is true, the path and query are
    /// redacted even if they look harmless. As an exception, they may be kept if the host name has no dot, as with a
    /// lab node.
    std::string redactUrl(std::string_view url, bool isWebhook, Strictness strictness);

    /// Returns the end of the URL whose "://" is at `separator`.
    static std::size_t findUrlEnd(std::string_view text, std::size_t separator);

private:
    /// Records `secret` in secrets() and returns its replacement. With RedactionScope::Recognized, a reference such as
    /// "${PASSWORD}" is returned unchanged.
    std::string replaceSecret(std::string_view secret);
    /// Redacts the secrets in `text`, word by word. Expects `text` to contain no PEM blocks.
    std::string redactWords(std::string_view text, Strictness strictness);
    std::string redactPemBlock(std::string_view block);
    std::string redactUserInfo(std::string_view userInfo);
    std::string redactPath(const std::string& host, const std::string& path);
    /// Redacts the keys in a path that has no host, and the secrets in its query.
    std::string redactRequestPath(std::string_view target, Strictness strictness);
    /// Returns how to search for copies of a part of a URL that ends with `ending`.
    SecretSet::Copies copiesOfUrlPart(std::string_view ending) const;
    std::string redactQuery(std::string_view query, bool isWebhook, Strictness strictness);

    RedactionPolicy m_policy;
    SecretSet m_secrets;
    std::string m_source;
    std::set<std::string> m_names; ///< The letters and digits of each name, in lower case.
    /// The number given to each redacted URL path, so that different webhooks stay distinct.
    std::map<std::string, std::size_t> m_pathNumbers;
};

} // namespace halab::redact
