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

/// The values that a Redactor has removed. It finds their copies in other texts, such as events and API responses,
/// also if they are escaped for JSON, YAML or a URL, or encoded in Base64.
///
/// A distinctive value (see isDistinctive()) is found anywhere. A password such as "monitoring" could also be a name,
/// so it is only found as a whole word, and not at all if it has fewer than four bytes or is in use as a name.
class SecretSet {
public:
    /// `source` names the file or node for error messages.
    void add(std::string_view value, const std::string& replacement, const std::string& source);
    /// Stops searching for the non-distinctive values that occur in `publicText`.
    void ignoreNamesIn(std::string_view publicText);

    bool empty() const { return m_values.empty(); }
    bool anyStartsWith(std::string_view prefix) const;

    std::string replaceIn(std::string_view text) const { return replace(text, Search::All); }
    std::string replaceDistinctiveIn(std::string_view text) const { return replace(text, Search::Distinctive); }
    /// Replaces only within the string values of a JSON text, so that its structure stays valid.
    std::string replaceInJson(std::string_view text) const;

    /// The last check before an output is written. Returns an error if `output` contains a distinctive value.
    /// The message names `outputName` and the source of the value, but not the value.
    Status verifyAbsent(std::string_view output, const std::string& outputName) const;

private:
    enum class Search { All, Distinctive };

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

    std::set<std::string, std::less<>> m_values;
    std::map<std::string, Pattern, std::less<>> m_patterns; ///< By each spelling of each value.
    std::set<std::size_t, std::greater<>> m_lengths; ///< Of the patterns, longest first.
    std::bitset<1 << 16> m_prefixHashes; ///< Rules out most offsets of a text without a lookup.
};

} // namespace halab::redact
