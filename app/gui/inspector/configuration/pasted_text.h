#pragma once

// Adjusts the indentation of YAML that is pasted into the editor.

#include <QString>

namespace halab::app {

/// Returns the text to insert for pasting `text` after `linePrefix`, the part of the line before the cursor. If that is
/// only indentation, it replaces the text's own, and the following lines shift to match.
QString reindentPastedYaml(const QString& text, const QString& linePrefix);

} // namespace halab::app
