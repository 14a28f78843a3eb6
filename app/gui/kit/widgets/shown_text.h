#pragma once

// Texts from outside (alerts, silences, labs, answers of receivers) on their way into the window.
//
// No widget reads markup out of them, and what would turn the words around them or hide is spelled out
// (base/visible.h). Markup of our own is made in markup.h.

#include <QString>

#include <functional>
#include <string_view>

class QRegularExpression;

namespace halab::app {

/// The text as a widget may show it; may have several lines.
QString shownText(std::string_view text);
QString shownText(const QString& text);

/// A name, a title, a value: what has one line. A text cannot begin a line of ours.
QString shownLine(std::string_view text);
QString shownLine(const QString& text);

/// The same for menus, buttons and labels of a field, where a & marks the next letter.
QString shownName(const QString& text);

/// The same text, whose long words may break after a comma, /, = or _; copied out of a label it is as before.
QString breakable(QString text);

/// The text with each match of `pattern` as `change` makes it.
QString withEachMatch(
    const QString& text, const QRegularExpression& pattern, const std::function<QString(QString)>& change);

/// So many letters of code fit into a line of any pane.
inline constexpr int codeLettersMax = 26;

/// Code whose names are not broken at the end of a line. Only a word with more than `lettersMax` letters breaks: after
/// = or a comma if that is enough, else after /, and inside a name only if the name alone is too long. Copied as
/// before.
QString withWholeNames(const QString& code, int lettersMax = codeLettersMax);

/// The same text, whose numbers stay in one line with their units; copied out of a label it is as before.
QString withUnits(QString text);

/// The same text, whose numbers stay in one line with their units, and whose flags stay whole; copied as before.
QString unbroken(const QString& text);

/// From now on every label, tooltip and message box of the program takes its text as it is, unless it was told
/// otherwise: Qt's own default is to look for tags.
void takeTextsAsTheyAre();

} // namespace halab::app
