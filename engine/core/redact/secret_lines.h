#pragma once

#include "redact/secret_set.h"

#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>

namespace halab::redact {

/// The lines of a file that hold a secret. Patches use it to keep these lines out of their context, and to mask them
/// for display. Lines are identified by their text, and may be passed with their line break.
class SecretLines {
public:
    SecretLines() = default;
    /// Examines each of the `versions` of the file `name`. A line that repeats one of `known` counts as secret, too.
    SecretLines(const std::string& name, std::initializer_list<std::string_view> versions, const SecretSet& known = {});

    bool empty() const { return m_maskedLines.empty(); }
    /// Returns true if `line` holds a secret, or a value that only looks like one.
    bool mayHoldSecret(std::string_view line) const;
    /// Returns `line` without its secrets.
    std::string mask(std::string_view line) const;
    /// Masks each line in a unified diff of the file. Returns `diff` unchanged if it holds no secret.
    std::string maskDiff(std::string_view diff) const;

private:
    std::map<std::string, std::string, std::less<>> m_maskedLines; ///< Keyed by the original line.
};

} // namespace halab::redact
