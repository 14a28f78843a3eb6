#pragma once

// Which releases of a server have a flag. Each server has one table of the flags that not all of its releases have
// (prometheus/flags/release_flags.cpp, alertmanager/options.cpp): its nodes, the linter and the exports read it.

#include <charconv>
#include <string>
#include <string_view>

namespace halab {

/// A flag, or a name of --enable-feature. Releases are numbers: 305 is Prometheus 3.5, 33 is Alertmanager 0.33.
struct ReleaseFlag {
    enum class Note {
        None,
        About, ///< it came with this release or a little earlier: too vague to tell people that theirs refuses it
        Debian, ///< only Debian's packages have it
        Taken, ///< our nodes take it with every --like
    };
    static constexpr int never = 99'999; ///< later than "latest"

    std::string_view name; ///< without dashes
    int since = 0, until = never; ///< the release that brought it, and the first one without it
    std::string_view instead = {}; ///< the flag that took its place
    Note note = Note::None;

    constexpr bool isOf(int release) const { return since <= release && release < until; }
    /// Only our nodes have it.
    constexpr bool isOurs() const { return since == never; }
};

/// "3.5" of 305.
inline std::string releaseText(int number) { return std::to_string(number / 100) + "." + std::to_string(number % 100); }

/// 305 of "3.5"; 0 of a text that releaseText() does not give.
inline int releaseNumber(std::string_view text)
{
    unsigned char first = 0, second = 0;
    const char* const end = text.data() + text.size();
    if (const char* const dot = std::from_chars(text.data(), end, first).ptr; dot != end)
        std::from_chars(dot + 1, end, second);
    const int number = first * 100 + second;
    return releaseText(number) == text ? number : 0;
}

} // namespace halab
