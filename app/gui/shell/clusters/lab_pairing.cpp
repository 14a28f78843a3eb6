#include "gui/shell/clusters/lab_pairing.h"

#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/pair/pair_page.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/window_pages.h"

namespace halab::app {

void connectPairPage(WindowPages& pages)
{
    ClusterPanel* panel = pages.lab()->cluster()->panel();
    QObject::connect(panel, &ClusterPanel::pairRequested, &pages, [&pages, panel] {
        auto* page = pages.findChild<PairPage*>();
        if (page == nullptr)
            page = pages.addOverlay<PairPage>();
        pages.showOverlay(page);
        page->showFiles(panel->openedFiles(), panel->start().files);
    });
}

} // namespace halab::app
