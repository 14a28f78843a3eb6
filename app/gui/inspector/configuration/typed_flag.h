#pragma once

// Parses a flag as people type or paste it: from the guide, a shell script, a systemd unit or a compose file.

#include "gui/inspector/configuration/node_config_draft.h"

#include <QString>

#include <optional>

namespace halab::app {

/// Parses the name and value fields of a flag row. Returns std::nullopt if both are empty. Either field may hold a
/// complete `--name=value`, `-name=value` or `--name value`. Quotes, surrounding spaces and a trailing backslash are
/// removed. A bare name is a boolean flag. If the input is not exactly one flag, or is a help or version flag, the
/// result has the raw texts and FlagText::error is set.
std::optional<FlagText> parseTypedFlag(const QString& nameField, const QString& valueField);

} // namespace halab::app
