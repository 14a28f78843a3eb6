#pragma once

#include <QKeySequence>
#include <QString>

namespace halab::app {

/// The keys of a command where the program runs: some of a desktop's belong to the browser.
QKeySequence keysHere(const QKeySequence& usual);
/// The same in a text that names them: "Light or dark (Ctrl+T)".
QString keysHere(const QString& text);

} // namespace halab::app
