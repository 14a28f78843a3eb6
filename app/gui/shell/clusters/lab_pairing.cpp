#include "gui/shell/clusters/lab_pairing.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/pair/pair_page.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/window_pages.h"
#include "lab/design_state.h"

#include <memory>
#include <string>

namespace halab::app {

namespace {

void reopenFiles(const OwnFiles& files, WindowPages& pages, LabOpener& labs)
{
    QStringList paths;
    for (const std::string& path : files.openedPaths())
        paths << QString::fromStdString(path);
    const auto start = clusterFromFiles(paths.isEmpty() ? QStringList{files.folder()} : paths);
    if (start)
        labs.openCluster(*start);
    else
        showMessageBox(pages.window(), sanitizeText(start.error().toString()));
}

PairPage* addPairPage(WindowPages& pages, LabOpener& labs, ClusterPanel* panel)
{
    auto* page = pages.addOverlay<PairPage>();
    const auto outdated = std::make_shared<std::weak_ptr<OwnFiles>>();
    QObject::connect(page, &PairPage::filesChanged, page, [outdated, panel] { *outdated = panel->openedFiles(); });
    const auto reopenIfOutdated = [outdated, panel, &pages, &labs] {
        const auto files = outdated->lock();
        if (!files || files != panel->openedFiles() || pages.currentWidget() != pages.lab())
            return;
        *outdated = {};
        reopenFiles(*files, pages, labs);
    };
    // Queued, so that the navigation is complete before another one starts.
    QObject::connect(&pages, &WindowPages::navigated, page, reopenIfOutdated, Qt::QueuedConnection);
    return page;
}

} // namespace

void connectPairPage(LabController& controller, WindowPages& pages, LabOpener& labs)
{
    ClusterPanel* panel = pages.lab()->cluster()->panel();
    const auto showPage = [&controller, &pages, &labs, panel] {
        auto* page = pages.findChild<PairPage*>();
        if (page == nullptr)
            page = addPairPage(pages, labs, panel);
        controller.fetchDesign(
            page, [page](const lab::DesignState& state) { page->setDesign(state.design); },
            pages.lab()->inspector()->configurationPage()->unsentCommands());
        pages.showOverlay(page);
        page->showFiles(panel->openedFiles(), panel->start().files);
    };
    QObject::connect(panel, &ClusterPanel::pairRequested, &pages,
        [&pages, showPage] { pages.lab()->cluster()->sidePanel()->resolveForms(showPage); });
}

} // namespace halab::app
