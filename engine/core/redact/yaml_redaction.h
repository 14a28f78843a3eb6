#pragma once

// Redacts one YAML or JSON document for Redactor, and keeps its layout and line numbers.

#include "redact/text_redactor.h"

#include <string>
#include <vector>

namespace halab::redact {

struct RedactedDocument {
    /// The line and key of a value that was redacted.
    struct Change {
        int line = 0;
        std::string key;
    };

    std::string text = {};
    std::string values = {}; ///< All YAML keys and values that remain in the document after redaction, one per line.
    std::vector<Change> changes = {};
    bool changedComments = false;
    /// True if the document had to be redacted as plain text because of a syntax error, and this changed more than its
    /// comments.
    bool changedUnparsedText = false;
};

RedactedDocument redactYaml(const std::string& text, TextRedactor& redactor);

} // namespace halab::redact
