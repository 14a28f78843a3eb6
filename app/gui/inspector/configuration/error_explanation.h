#pragma once

// Explains configuration and flag errors in plain language. The servers report these errors in the wording of Go
// libraries. The explanation appears below the original message, which is kept because people search for it.

#include <QString>

namespace halab::app {

/// Returns a one-sentence explanation of `message`, an error from loading a configuration file. Uses only the text of
/// the message. Returns an empty string if the message is not recognized.
QString explainLoadError(const QString& message);

/// Returns `message`, followed by its explanation on a new line if it has one.
QString withErrorExplanation(const QString& message);

} // namespace halab::app
