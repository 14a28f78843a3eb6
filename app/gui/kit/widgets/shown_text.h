#pragma once

// Prepares untrusted text (alerts, silences, labs, receiver responses) for display, and controls where it wraps.
//
// Widgets never interpret such text as markup, and bidirectional controls and invisible characters are escaped
// (base/visible.h). For trusted rich text, see markup.h.

#include <QString>

#include <functional>
#include <string_view>

class QRegularExpression;

namespace halab::app {

/// Escapes control and invisible characters for display. Keeps line breaks.
QString shownText(std::string_view text);
QString shownText(const QString& text);

/// Like sanitizeText(), but also escapes line breaks, so that a name, title or value can't fake a line of our output.
QString shownLine(std::string_view text);
QString shownLine(const QString& text);

/// Like sanitizeLine(), but also escapes &, which marks a mnemonic in menus, buttons and field labels.
QString shownName(const QString& text);

/// Lets long words wrap after a comma, /, = or _. The inserted characters are removed when the text is copied from a
/// label.
QString breakable(QString text);

/// Returns `text` with each match of `pattern` replaced by the result of `transform`.
QString withEachMatch(
    const QString& text, const QRegularExpression& pattern, const std::function<QString(QString)>& change);

/// The number of code characters that fit on one line in every pane.
inline constexpr int codeLettersMax = 26;

/// Inserts line break hints that keep identifiers in one piece. Only words longer than `charsMax` may wrap: preferably
/// after = or a comma, then after /, and inside an identifier only if it is too long by itself. The hints are removed
/// when the text is copied from a label.
QString withWholeNames(const QString& code, int lettersMax = codeLettersMax);

/// Joins numbers to their units with no-break spaces, which become ordinary spaces when the text is copied from a
/// label.
QString withUnits(QString text);

/// Like keepUnitsWithNumbers(), but also prevents line breaks inside --flags.
QString unbroken(const QString& text);

/// Makes every label, tooltip and message box show plain text unless its format is set explicitly. By default, Qt
/// auto-detects HTML. Also strips line break hints from text that is copied from a label.
void takeTextsAsTheyAre();

} // namespace halab::app
