#pragma once

// What the window's current page shows. The menus and the manual choose their entries by it.

#include <QFlags>

namespace halab::app {

class WindowPages;

enum class PageKind {
    Start = 1 << 0,
    Exercise = 1 << 1,
    OpenIncident = 1 << 2, ///< An incident whose cause is still hidden. Afterwards, it counts as an exercise.
    Design = 1 << 3, ///< The user's own cluster, running.
    NewCluster = 1 << 4,
    IncidentBoard = 1 << 5,
    Recording = 1 << 6,
    LiveCluster = 1 << 7,
    Drill = 1 << 8,
    Export = 1 << 9,
    Pair = 1 << 10,
    Explanation = 1 << 11,
    Class = 1 << 12,
};
Q_DECLARE_FLAGS(PageKinds, PageKind)

PageKind currentPageKind(const WindowPages& pages);

/// Returns the path of the manual's page about this kind of page, relative to the manual's folder.
const char* manualPageFor(PageKind kind);

} // namespace halab::app

// Inside the namespace, these would hide the operators that combine Qt's keys and modifiers.
Q_DECLARE_OPERATORS_FOR_FLAGS(halab::app::PageKinds)
