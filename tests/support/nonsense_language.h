#pragma once

// A language in which no translated text has any of its words, for tests that no decision reads a sentence.

#include "base/hash.h"
#include "base/i18n.h"

#include <string>
#include <string_view>

namespace halab::test {

inline constexpr char nonsenseMarker[] = "¤";

/// Returns a word that is unique to `text`, and its placeholders in reverse order.
inline std::string translateToNonsense(const char* text, const char* /*note*/, int /*count*/)
{
    const std::string_view original = text;
    std::string out = nonsenseMarker + std::to_string(fnv1a(original, fnv1aOffset) % 1'000'000'007U);
    for (const char placeholder : std::string_view("987654321n"))
        if (const std::string name{'%', placeholder}; original.contains(name))
            out += "~" + name;
    return out;
}

/// Keeps the language code, so that no translation of a lab is looked for.
inline void useNonsenseLanguage(bool isOn) { I18n::setLanguage("en", isOn ? translateToNonsense : nullptr); }

} // namespace halab::test
