#pragma once

// User-facing texts for the reason codes in vocabulary.h. The trace, the console, the GUI and `halab explain` share
// this table.

#include <map>
#include <string>
#include <string_view>

namespace halab {

/// The untranslated wordings of one reason for sending or not sending a notification.
struct ReasonTexts {
    std::string_view label; ///< Short form: "first notification".
    std::string_view sentence; ///< Long form: "the first notification of this group".
    std::string_view cause = {}; ///< Why nobody was notified, worded to follow "because of": "a silence".
};

/// Returns the texts by reason code.
const std::map<std::string_view, ReasonTexts>& reasonTexts();

/// These return one translated field of ReasonTexts, or `reason` itself if there is no such text.
std::string reasonLabel(std::string_view reason);
std::string reasonSentence(std::string_view reason);
std::string reasonAsCause(std::string_view reason);

} // namespace halab
