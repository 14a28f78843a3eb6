#pragma once

// Adjusts the indentation of YAML that is pasted into the editor.

#include <QString>

namespace halab::app {

/// Returns `text` reindented for pasting. `linePrefix` is the part of the line before the cursor. If the prefix
/// consists of indentation, the first pasted line takes that indentation and the other lines shift to match. Otherwise
/// `text` is returned unchanged.
QString reindentPastedYaml(const QString& text, const QString& linePrefix);

int countLeadingSpaces(const QString& line);

} // namespace halab::app
