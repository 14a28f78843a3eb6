#pragma once

// What stays when the program ends: the settings, and the files below the home folder. A desktop has them on its disk.
// A page has to ask the browser, which may refuse (web/page/storage.js).

#include <functional>

namespace halab::app {

/// Files below the home folder have changed: notes, saved clusters. A browser keeps them from now on, and shows them to
/// its other tabs; a desktop has done so already.
void syncStorage();

/// `changed` is called when files of another tab have arrived here.
void watchOtherTabs(const std::function<void()>& changed);

/// There is something that the user would miss. A browser is asked not to delete it when it tidies up.
void askForLastingStorage();

enum class StorageTrouble {
    Denied = 1, ///< from the start
    Failed = 2, ///< a change was not written
};
/// `told` hears of the first trouble, also of one that came before. The program goes on with what it has in memory.
void watchStorage(const std::function<void(StorageTrouble)>& told);

} // namespace halab::app
