#pragma once

// The servers refuse files and flags in the words of Go's libraries. Those words stay, because people search for them.
// This is the sentence that stands below them.

#include <QString>

namespace halab::app {

/// What a message means, as far as the message itself shows it; empty for one that is not in the table.
QString plainSentence(const QString& message);

/// The message, and its plain sentence in the next line if it has one.
QString withPlainSentence(const QString& message);

} // namespace halab::app
