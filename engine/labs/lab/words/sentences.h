#pragma once

// Splits a lab's texts into sentences, so that demos and a teacher's messages can leave some out.

#include <string>
#include <string_view>

namespace halab::lab {

/// Returns `text` without the sentences that contain `marker`, and without trailing whitespace. A line break also ends
/// a sentence.
std::string removeSentencesWith(std::string_view text, std::string_view marker);

} // namespace halab::lab
