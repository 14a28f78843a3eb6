#pragma once

// The only markup that the window shows: the texts of labs, and pages of our own.

#include "gui/kit/widgets/shown_text.h"

#include <QString>

#include <string_view>

class QLabel;
class QTextDocument;
class QWidget;

namespace halab::app {

/// A lab's text: paragraphs, lists, emphasis, code and blocks of code, as Markdown writes them. Anybody may have
/// written the lab, so nothing else counts: tags are text, a picture is its name, and a link is its words with the
/// address behind them. `lineHeight` is in percent; `codeLetters` fit into a line of the label.
void showLabText(QLabel* label, std::string_view markdown, int lineHeight = 100, int codeLetters = codeLettersMax);
/// The same without its emphasis, to be read aloud.
QString plainLabText(std::string_view markdown);

/// The same as tags, for a page that is made of them.
QString labTextAsHtml(std::string_view markdown);

/// A page of our own on paper: `html` is what the program has written, and texts of others in it are escaped.
void setOwnPage(QTextDocument& document, const QString& html);

/// A page that the program itself has written, with tags.
void showOwnPage(QWidget* parent, const QString& title, const QString& html);

} // namespace halab::app
