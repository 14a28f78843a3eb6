#pragma once

// A flag as people type or paste it: as the guide prints it, or as a line of a shell script, a unit or a compose file.

#include "gui/inspector/configuration/draft.h"

#include <QString>

#include <optional>

namespace halab::app {

/// What the two fields of a row mean; nothing if both are empty. Each field may hold all of `--name=value`,
/// `-name=value` or `--name value`, with quotes, blanks around it and a backslash behind it. A name alone is a switch.
/// A row that is not exactly one flag keeps its two texts, and FlagText::refusal says what is wrong.
std::optional<FlagText> typedFlag(const QString& nameField, const QString& valueField);

} // namespace halab::app
