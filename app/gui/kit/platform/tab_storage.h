#pragma once

// What a browser's tab keeps for itself over a reload (sessionStorage). Other tabs do not see it, but a tab that is
// duplicated begins with a copy. It ends with the tab. Where the browser denies it, and on a desktop, it is kept in
// memory until the program ends.

#include <QString>

namespace halab::app {

inline constexpr qsizetype keptInTabMax = 1024 * 1024; ///< letters of one text; browsers give five times that in all

/// Empty where nothing is kept.
QString keptInTab(const QString& key);
/// An empty text forgets the key. False where the text is in memory only, and a reload would lose it.
bool keepInTab(const QString& key, const QString& text);

} // namespace halab::app
