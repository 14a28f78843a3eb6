#pragma once

// Options that control how an output is redacted. What counts as a secret is decided by this library alone.

#include <string>

namespace halab::redact {

/// Selects which values are redacted.
enum class RedactionScope {
    /// Redacts only values that are known to be secret from their field or their format. Used for files that must keep
    /// their meaning, such as exports.
    Recognized,
    /// Also redacts values that might be secret: unknown headers, and words or URL parts that look generated.
    Suspected,
};

/// Selects what happens to the comments of a redacted YAML file.
enum class CommentHandling {
    Redact, ///< Removes the secrets from comments. A comment on the same line as a secret value is removed entirely.
    KeepProse, ///< Keeps a comment only if it consists of ordinary words and the file contains no secrets.
    Remove,
};

struct RedactionPolicy {
    RedactionScope scope = RedactionScope::Suspected;
    CommentHandling comments = CommentHandling::Remove;
    /// The text that replaces each secret. If empty, secrets are replaced by mocks that still let the servers
    /// start: `removed`, a hash of that word, numbered URL paths, and a mock key pair.
    std::string placeholder = {};
    /// Text that is already public. A comment that occurs in this text is kept unchanged.
    std::string publishedText = {};

    bool usesMocks() const { return placeholder.empty(); }
    /// Returns the text that replaces a secret.
    std::string replacement() const { return usesMocks() ? "removed" : placeholder; }
};

} // namespace halab::redact
