#pragma once

// User-facing texts for the reason codes in vocabulary.h. The trace, the console, the GUI and `halab explain` share
// this table.

#include <map>
#include <string>
#include <string_view>

namespace halab {

/// The untranslated wordings of one reason for sending or not sending a notification.
struct ReasonTexts {
    std::string_view label; ///< The short wording of the reason, such as "first notification".
    std::string_view sentence; ///< The long wording of the reason, such as "the first notification of this group".
    std::string_view cause = {}; ///< Why nobody was notified, worded to follow "because of": "a silence".
};

/// Returns the user-facing texts that say why a notification was or was not sent, keyed by reason code.
const std::map<std::string_view, ReasonTexts>& reasonTexts();

/// Each of these functions returns a translated text for the reason code `reason`: a short label, a long form, or a
/// phrase to follow "because of". If there is no such text, it returns `reason` itself.
std::string reasonLabel(std::string_view reason);
std::string reasonSentence(std::string_view reason);
std::string reasonAsCause(std::string_view reason);

} // namespace halab
