#pragma once

// Per-tab storage that survives a reload (sessionStorage) and ends with the tab. Other tabs cannot see it, but a
// duplicated tab starts with a copy. On the desktop, or if the browser denies it, values are held in memory until the
// program ends.

#include <QString>

namespace halab::app {

/// The maximum length of one value in the tab's storage, in characters. Browsers allow about five times as much for all
/// values together.
inline constexpr qsizetype tabValueLengthMax = 1024 * 1024;

/// Returns the stored text, or an empty string.
QString readTabStorage(const QString& key);
/// Stores `text` under `key`; an empty text removes the key. Returns false if the text exceeds tabValueLengthMax or the
/// browser refuses to store it. The text is then held only in memory, and is lost on reload.
bool writeTabStorage(const QString& key, const QString& text);

} // namespace halab::app
