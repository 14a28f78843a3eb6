#pragma once

// Describes which releases of a server have a flag. Each server has one table of its release-dependent flags
// (prometheus/flags/release_flags.cpp, alertmanager/options.cpp), which its nodes, the linter and the exports use.

#include <charconv>
#include <string>
#include <string_view>

namespace halab {

/// A flag or --enable-feature name, and the releases that have it. Releases are numbers: 305 is Prometheus 3.5, 33 is
/// Alertmanager 0.33.
struct ReleaseFlag {
    enum class Note {
        None,
        /// The flag was introduced in `since` or slightly earlier. Because the exact release is unknown, users are not
        /// told that an older release rejects it.
        Approximate,
        DebianOnly, ///< The flag exists only in Debian's packages.
        AlwaysAccepted, ///< HA Lab's servers accept the flag regardless of which release --like selects.
    };
    static constexpr int never = 99'999; ///< A release number greater than any other, including "latest".

    std::string_view name; ///< The flag's name, without the leading dashes.
    /// `since` is the release that introduced the flag. `until` is the release that removed the flag, or `never`.
    int since = 0, until = never;
    std::string_view replacement = {}; ///< The newer flag that replaced this flag, or empty if there is none.
    Note note = Note::None;

    constexpr bool existsIn(int release) const { return since <= release && release < until; }
    /// Returns true if only HA Lab's nodes have this flag.
    constexpr bool isLabOnly() const { return since == never; }
};

/// Formats a release number: 305 becomes "3.5".
inline std::string releaseText(int number) { return std::to_string(number / 100) + "." + std::to_string(number % 100); }

/// Parses a release: "3.5" becomes 305. Returns 0 for any text that releaseText() would not produce.
inline int releaseNumber(std::string_view text)
{
    unsigned char majorVersion = 0, minorVersion = 0;
    const char* const end = text.data() + text.size();
    if (const char* const dot = std::from_chars(text.data(), end, majorVersion).ptr; dot != end)
        std::from_chars(dot + 1, end, minorVersion);
    const int number = majorVersion * 100 + minorVersion;
    return releaseText(number) == text ? number : 0;
}

} // namespace halab
