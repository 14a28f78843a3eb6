#pragma once

// Detects characters that no available font can render. They appear as boxes, or not at all.

#include <QFont>
#include <QList>
#include <QString>

class QLineEdit;
class QWidget;

namespace halab::app {

/// Where text is rendered. A PDF can only contain outline glyphs, which excludes colour emoji.
enum class DrawnOn { Screen, Paper };

/// Returns the distinct characters of `text` that can't be rendered, in order. Stops at one more than
/// formatCodePoints() lists.
QList<char32_t> missingLetters(const QString& text, const QFont& font, DrawnOn where);
/// Formats the first few characters as "U+738B U+5C0F …", for characters that can't be displayed directly.
QString codesOf(const QList<char32_t>& letters);

/// Creates a label to put below a name field. It is visible while the field contains characters that can't be rendered.
QWidget* noteOnMissingLetters(QLineEdit& name);

} // namespace halab::app
