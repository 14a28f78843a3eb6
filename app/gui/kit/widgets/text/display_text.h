#pragma once

// Prepares untrusted text (alerts, silences, labs, receiver responses) for display, and controls where it wraps.
//
// Widgets never interpret such text as markup, and bidirectional controls and invisible characters are escaped
// (base/display_escape.h). For trusted rich text, see markup.h.

#include "common/plain_text.h"

#include <QString>

#include <functional>

class QRegularExpression;

namespace halab::app {

/// Escapes untrusted text for a menu, button or field label. Escapes control characters, invisible characters and line
/// breaks, and also &, which would mark a mnemonic.
QString sanitizeLabel(const QString& text);

/// Lets long words wrap after a comma, /, = or _. The inserted characters are removed when the text is copied from a
/// label.
QString addBreakHints(QString text);

/// Returns `text` with each match of `pattern` replaced by the result of `transform`.
QString replaceMatches(
    const QString& text, const QRegularExpression& pattern, const std::function<QString(QString)>& transform);

/// The number of code characters that fit on one line in every pane.
inline constexpr int codeLineCharsMax = 26;

/// Inserts invisible hints into `code` that control where lines wrap. A word of up to `charsMax` characters stays in
/// one piece. A longer word may wrap after "=", ",", "(" or "{". Pieces that are still too long may wrap after "/" or
/// ":", then after "_", "." or "-", and finally within camelCase. Copying the text from a label removes the hints.
QString addCodeBreakHints(const QString& code, int charsMax = codeLineCharsMax);

/// Joins numbers to their units with no-break spaces, which become ordinary spaces when the text is copied from a
/// label.
QString keepUnitsWithNumbers(QString text);

/// Returns `text` with no-break characters that prevent line breaks inside --flags and between a number and its unit.
QString keepFlagsAndUnitsIntact(const QString& text);

/// Makes every label, tooltip and message box show plain text unless its format is set explicitly. By default, Qt
/// auto-detects HTML. Also strips line break hints from text that is copied from a label.
void installPlainTextDefault();

} // namespace halab::app
