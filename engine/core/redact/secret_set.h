#pragma once

#include "base/result.h"

#include <bitset>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::redact {

/// The secrets that a Redactor has removed, kept to find their copies in other texts, such as events and API responses.
/// Copies are also found if they are escaped for JSON, YAML or a URL, or encoded in Base64. A distinctive value (see
/// isDistinctive()) is found anywhere. Any other value, such as "monitoring", could also be a name, so it is found only
/// as a whole word. Such a value is ignored if it is shorter than four bytes or is in use as a name.
class SecretSet {
public:
    /// With `MayBeNames`, a value is treated like one that is not distinctive, whatever it looks like.
    enum class Copies { AreSecret, MayBeNames };

    /// Registers the secret `value`, whose copies are to be replaced by `replacement`. `source` names its file or node
    /// for error messages.
    void add(std::string_view value, const std::string& replacement, const std::string& source,
        Copies copies = Copies::AreSecret);
    /// Like add(), for a value that a program is about to send as a credential. It is found anywhere, even if it is an
    /// ordinary word. If it is shorter than four bytes, it is found as a whole JSON string or a whole part of a URL.
    void addCredential(std::string_view value, const std::string& replacement);
    /// Stops redacting a secret if it occurs in `publicText` and is not distinctive (it is short, or an ordinary word).
    /// Such a value is assumed to be in use as a name too.
    void ignoreNamesIn(std::string_view publicText);

    bool empty() const { return m_values.empty(); }
    std::size_t size() const { return m_values.size(); }
    /// Returns whether any secret starts with `prefix`. Returns false for an empty prefix.
    bool anyStartsWith(std::string_view prefix) const;

    /// Returns `text` with all secrets replaced.
    std::string replaceIn(std::string_view text) const { return replace(text, Search::All); }
    /// Returns `text` with secrets replaced, except secrets that could occur by chance: short values and ordinary
    /// words.
    std::string replaceDistinctiveIn(std::string_view text) const { return replace(text, Search::Distinctive); }
    /// Returns the JSON `text` with its secrets replaced. Only string values are changed, so that the JSON stays valid.
    std::string replaceInJson(std::string_view text) const;

    /// Returns an error if `output` still contains a secret. This is the last check before an output is written. Only
    /// secrets that cannot be mistaken for ordinary names are searched for (see isDistinctive()). The message names
    /// `outputName` and the source of the secret, but not the secret itself.
    Status verifyAbsent(std::string_view output, const std::string& outputName) const;

private:
    /// Selects which secrets to search for. `Distinctive` skips values that could also be ordinary names, such as
    /// "monitoring".
    enum class Search { All, Distinctive };

    /// Describes one encoding of a secret. The text to search for is its key in m_patterns.
    struct Pattern {
        std::string replacement, source;
        bool isDistinctive = false;
    };
    struct Match {
        std::size_t offset = 0, length = 0;
        const Pattern* pattern = nullptr;
    };

    void addPattern(std::string text, const Pattern& pattern);
    std::vector<Match> findAll(std::string_view text, Search search) const;
    std::string replace(std::string_view text, Search search) const;

    /// The secrets, without any encoding.
    std::set<std::string, std::less<>> m_values;
    /// The search patterns for finding secrets, keyed by the text to search for. Each secret has one pattern per
    /// encoding.
    std::map<std::string, Pattern, std::less<>> m_patterns;
    std::map<std::string, std::string> m_shortCredentials; ///< Maps each to its replacement.
    std::set<std::size_t, std::greater<>> m_lengths; ///< The lengths of the keys of m_patterns, longest first.
    /// Has a bit set for the hash of each pattern's first four bytes. Rules out most offsets of a text without a map
    /// lookup.
    std::bitset<1 << 16> m_prefixHashes;
};

} // namespace halab::redact
