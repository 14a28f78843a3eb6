#pragma once

// Keys for a browser's tab. Pure, so that each system can test them.

#include <QKeySequence>
#include <QString>

namespace halab::app {

/// Ctrl+N opens a window of the browser, Ctrl+R loads the page anew: commands with such keys have others. The rest
/// stays.
QKeySequence browserKeys(const QKeySequence& usual);
/// The same wherever a text names such keys, in each language of the window.
QString browserKeys(const QString& text);

} // namespace halab::app
