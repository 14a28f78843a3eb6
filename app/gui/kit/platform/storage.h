#pragma once

// Persistence of the settings and of the files in the home folder. The desktop uses its disk. The web build uses
// browser storage, which may be denied (web/page/storage.js).

#include <functional>

namespace halab::app {

/// Call this after changing files in the home folder, such as notes or saved clusters. In a browser, it persists them
/// and shares them with other tabs. Does nothing on the desktop.
void syncStorage();

/// Sets the callback that runs when this browser tab receives file changes made in another tab.
void watchOtherTabs(const std::function<void()>& onChanged);

/// Asks the browser not to evict the stored data. Call it once there is something that the user would miss.
void requestPersistentStorage();

enum class BrowserStorageError {
    Denied = 1, ///< Storage was unavailable from the start.
    Failed = 2, ///< A change could not be written.
};
/// Sets the callback that reports the first browser storage error. The callback is also called if that error has
/// already occurred. After an error, the program continues with its data in memory.
void setStorageErrorHandler(const std::function<void(BrowserStorageError)>& handler);

} // namespace halab::app
