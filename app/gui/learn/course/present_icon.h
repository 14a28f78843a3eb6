#pragma once

// What all Present buttons have in common.

#include <QColor>
#include <QIcon>
#include <QString>

namespace halab::app {

/// Returns a projection screen on its stand.
QIcon presentIcon(const QColor& color);
/// Returns "F5", or an empty string in a browser, where that key reloads the page.
QString presentShortcutText();

} // namespace halab::app
