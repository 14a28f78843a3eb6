#include "gui/shell/clusters/open_menu.h"

#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/shell/home_page.h"
#include "gui/shell/window_pages.h"

#include <QMenu>

namespace halab::app {

void connectOpenMenu(WindowPages& pages)
{
    QMenu* menu = pages.home()->openMenu();
    menu->addSeparator();
    QObject::connect(menu, &QMenu::aboutToShow, &pages, [&pages, menu, fixedCount = menu->actions().size()] {
        qDeleteAll(menu->actions().mid(fixedCount));
        for (const RecentCluster& recent : RecentClusters::openable())
            if (!recent.paths.isEmpty())
                menu->addAction(sanitizeLabel(recent.caption()), &pages,
                    [&pages, paths = recent.paths] { pages.cluster()->open(paths); });
    });
}

} // namespace halab::app
