#include "gui/shell/page_kind.h"

#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/pair/pair_page.h"
#include "gui/operate/watching/watch_page.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/home_page.h"
#include "gui/shell/incident_board_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/window_pages.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/views/story/story_page.h"
#include "gui/workspace/recordings/recording_page.h"

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

struct PageDescription {
    PageKind kind;
    const QMetaObject* widgetClass;
    const char* manualPage;
};

const std::array pageDescriptions{
    PageDescription{PageKind::Start, &HomePage::staticMetaObject, "docs/tutorial.md"},
    PageDescription{PageKind::Exercise, &LabPage::staticMetaObject, "docs/exercises.md"},
    PageDescription{PageKind::OpenIncident, &LabPage::staticMetaObject, "docs/on-call.md"},
    PageDescription{PageKind::Design, &LabPage::staticMetaObject, "docs/clusters.md"},
    PageDescription{PageKind::NewCluster, &ClusterPage::staticMetaObject, "docs/clusters.md"},
    PageDescription{PageKind::IncidentBoard, &IncidentBoardPage::staticMetaObject, "docs/on-call.md"},
    PageDescription{PageKind::Recording, &RecordingPage::staticMetaObject, "docs/runs.md"},
    PageDescription{PageKind::LiveCluster, &WatchPage::staticMetaObject, "docs/live-clusters.md"},
    PageDescription{PageKind::Drill, &DrillPage::staticMetaObject, "docs/drill.md"},
    PageDescription{PageKind::Export, &ExportPage::staticMetaObject, "docs/export.md"},
    PageDescription{PageKind::Pair, &PairPage::staticMetaObject, "docs/pair.md"},
    PageDescription{PageKind::Explanation, &StoryPage::staticMetaObject, "docs/explain.md"},
    PageDescription{PageKind::Class, &ClassPage::staticMetaObject, "docs/teaching.md"},
};

} // namespace

PageKind currentPageKind(const WindowPages& pages)
{
    if (pages.isInLab() && pages.lab()->cluster()->isCluster())
        return PageKind::Design;
    if (pages.isInLab() && pages.lab()->hasOpenIncident())
        return PageKind::OpenIncident;
    const auto found =
        std::ranges::find(pageDescriptions, pages.currentWidget()->metaObject(), &PageDescription::widgetClass);
    Q_ASSERT(found != pageDescriptions.end());
    return found->kind;
}

const char* manualPageFor(PageKind kind)
{
    return std::ranges::find(pageDescriptions, kind, &PageDescription::kind)->manualPage;
}

} // namespace halab::app
