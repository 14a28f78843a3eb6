#pragma once

#include "observe/watch/watch_loop.h"

#include <QObject>

namespace halab::app {

class Explainer;
class LabDrill;
class LabOpener;
class WatchPage;
class WindowPages;

/// Opens the page for watching a live cluster. To test failures, the user opens a copy of the cluster in a separate lab
/// or in a failure drill.
class RunningClusters : public QObject {
    Q_OBJECT

public:
    RunningClusters(WindowPages& pages, Explainer& explainer, LabOpener& labs, LabDrill& drill);

    void choose(); ///< Asks for the servers' addresses and starts watching them.
    void open(const observe::WatchOptions& options);
    WatchPage* page(); ///< Returns the watch page, creating it on first use.

private:
    WindowPages& m_pages;
    Explainer& m_explainer;
    LabOpener& m_labs;
    LabDrill& m_drill;
    WatchPage* m_page = nullptr;
};

} // namespace halab::app
