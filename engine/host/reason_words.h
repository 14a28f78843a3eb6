#pragma once

// User-facing texts for the reason codes in vocabulary.h. The trace, the console, the GUI and `halab explain` share
// this table.

#include <map>
#include <string>
#include <string_view>

namespace halab {

/// The untranslated wordings of one reason for sending or not sending a notification.
struct ReasonWords {
    std::string_view label; ///< Short form: "first notification".
    std::string_view sentence; ///< Long form: "the first notification of this group".
    std::string_view cause = {}; ///< Why nobody was notified, worded to follow "because of": "a silence".
};

/// Returns the texts by reason code.
const std::map<std::string_view, ReasonWords>& reasonWords();

/// These return one translated field of ReasonTexts, or `reason` itself if there is no such text.
std::string reasonInShort(std::string_view reason);
std::string reasonInWords(std::string_view reason);
std::string reasonAsCause(std::string_view reason);

} // namespace halab
