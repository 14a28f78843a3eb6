#pragma once

// Plain-language explanations for the messages of Go libraries with which the servers reject files and flags. They are
// shown below the original message, which stays because people search for it.

#include <QString>

namespace halab::app {

/// Returns a one-sentence explanation based on `message` alone, or an empty string if it is not recognized.
QString explainLoadError(const QString& message);

/// Returns `message`, followed by its explanation on a new line if it has one.
QString withErrorExplanation(const QString& message);

} // namespace halab::app
