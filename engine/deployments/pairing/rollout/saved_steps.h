#pragma once

// Writes PAIR.md, which keeps the warnings and the steps of a patch beside the user's files.

#include "pairing/draft.h"

#include <string>
#include <string_view>

namespace halab::pairing {

/// The first line of the file. A file without it is the user's own.
inline constexpr std::string_view savedStepsHeader = "<!-- Written by halab pair. Its --undo removes this file. -->\n";

/// Adds a section for the finished result to the file.
Status saveSteps(PairDraft& draft);

/// Fails if the user has a file of this name that does not start with `header`.
Status checkIsOwnFile(const deploy::DeploymentInput& input, const std::string& file, std::string_view header);
std::string describeSavedFile();

} // namespace halab::pairing
