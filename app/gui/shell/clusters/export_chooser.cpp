#include "gui/shell/clusters/export_chooser.h"

#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/lab_export.h"
#include "gui/shell/home_page.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/window_pages.h"

#include <QMenu>

#include <utility>

namespace halab::app {

ExportChooser::ExportChooser(LabController& controller, WindowPages& pages, LabOpener& labs, LabExport& labExport)
    : QObject(&pages)
    , m_pages(pages)
    , m_labs(labs)
{
    connect(pages.home()->exportMenu(), &QMenu::aboutToShow, this, &ExportChooser::fillMenu);
    connect(&pages, &WindowPages::navigated, this, [this] { m_isWaiting = false; });
    connect(&controller, &LabController::snapshotChanged, this, [this, &labExport] {
        if (std::exchange(m_isWaiting, false))
            labExport.show();
    });
}

void ExportChooser::exportWhenStarted() { m_isWaiting = m_pages.isInLab(); }

void ExportChooser::fillMenu()
{
    constexpr int recentClustersMax = 5;
    const auto exportCounts = [this](const convert::ClusterCounts& counts) {
        m_labs.openCluster(clusterFromCounts(counts));
        exportWhenStarted();
    };
    const auto exportPaths = [this](const QStringList& paths) {
        m_pages.cluster()->open(paths, [this] { exportWhenStarted(); });
    };
    auto* menu = m_pages.home()->exportMenu();
    menu->clear();
    menu->addAction(tr("A ready-made pair on two machines"), this, [exportCounts] { exportCounts({.machines = 2}); });
    menu->addAction(tr("A folder with your own files…"), this, [this, exportPaths] {
        chooseFolder(m_pages.window(), {.title = tr("Choose a folder with configuration files, or a saved cluster")},
            [exportPaths](const QString& folder) { exportPaths({folder}); });
    });
    menu->addSeparator();
    for (const auto& recent : RecentClusters::openable().mid(0, recentClustersMax))
        menu->addAction(sanitizeLabel(recent.caption()), this, [recent, exportCounts, exportPaths] {
            recent.paths.isEmpty() ? exportCounts(recent.counts) : exportPaths(recent.paths);
        });
}

} // namespace halab::app
