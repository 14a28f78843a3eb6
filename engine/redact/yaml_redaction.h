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
    std::string values = {}; ///< All keys and values that remain, one per line.
    std::vector<Change> changes = {};
    bool changedComments = false;
    bool changedUnparsedText = false; ///< The document has a syntax error, and was redacted as unstructured text.
};

RedactedDocument redactYaml(const std::string& text, TextRedactor& redactor);

} // namespace halab::redact
