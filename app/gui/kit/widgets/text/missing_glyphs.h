#pragma once

// Detects characters that no available font can render. They appear as boxes, or not at all.

#include <QFont>
#include <QList>
#include <QString>

class QLineEdit;
class QWidget;

namespace halab::app {

/// Where text is rendered. A PDF can only contain outline glyphs, which excludes colour emoji.
enum class GlyphTarget { Screen, Pdf };

/// Returns the distinct characters of `text` that can't be rendered, in order. Returns at most seven.
/// formatCodePoints() displays six, and the seventh tells it that there are more.
QList<char32_t> findMissingGlyphs(const QString& text, const QFont& font, GlyphTarget target);
/// Formats the first few characters as "U+738B U+5C0F …", for characters that can't be displayed directly.
QString formatCodePoints(const QList<char32_t>& characters);

/// Creates a label to put below a name field. It is visible while the field contains characters that can't be rendered.
QWidget* makeMissingGlyphsNote(QLineEdit& nameField);

} // namespace halab::app
