#pragma once

// Texts that were written for a desktop, as they are true in a browser's tab. Pure, so that each system can test them.

#include <QString>

namespace halab::app {

/// Without the folders into which the tab has copied what was chosen or dropped. A text that names a command of
/// `halab` also says that the page has none.
QString browserWords(const QString& text);
/// That in a browser, and the text itself on a desktop.
QString wordsHere(const QString& text);

} // namespace halab::app
