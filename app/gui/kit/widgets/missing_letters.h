#pragma once

// Characters for which no font is there: they are drawn as boxes, or not at all.

#include <QFont>
#include <QList>
#include <QString>

class QLineEdit;
class QWidget;

namespace halab::app {

/// A PDF takes outlines only, and emoji in colour have none.
enum class DrawnOn { Screen, Paper };

/// Each once, in the order of the text. Of many, the first few and one more.
QList<char32_t> missingLetters(const QString& text, const QFont& font, DrawnOn where);
/// "U+738B U+5C0F …": they cannot stand for themselves.
QString codesOf(const QList<char32_t>& letters);

/// For the place below a field for one's name: it is seen while the name has such characters.
QWidget* noteOnMissingLetters(QLineEdit& name);

} // namespace halab::app
