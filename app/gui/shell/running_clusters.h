#pragma once

#include "running/watch.h"

#include <QObject>

namespace halab::app {

class Explainer;
class LabDrill;
class LabOpener;
class WatchPage;
class WindowPages;

/// Clusters that run somewhere, and are watched here. A failure of one is rehearsed in a lab of its own.
class RunningClusters : public QObject {
    Q_OBJECT

public:
    RunningClusters(WindowPages& pages, Explainer& explainer, LabOpener& labs, LabDrill& drill);

    void choose(); ///< asks for the addresses
    void open(const running::WatchOptions& options);
    WatchPage* page(); ///< made when it is first asked for

private:
    WindowPages& m_pages;
    Explainer& m_explainer;
    LabOpener& m_labs;
    LabDrill& m_drill;
    WatchPage* m_page = nullptr;
};

} // namespace halab::app
