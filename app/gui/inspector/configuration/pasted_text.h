#pragma once

#include <QString>

namespace halab::app {

/// What is written where somebody pastes lines of YAML behind `before`, the line's text so far. Where that is an
/// indentation, it stands in the place of the one that the text brought along, and the further lines follow.
QString pastedText(const QString& text, const QString& before);

} // namespace halab::app
