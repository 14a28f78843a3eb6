#include "gui/shell/clusters/running_clusters.h"

#include "gui/operate/watching/open_running_dialog.h"
#include "gui/operate/watching/watch_page.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/explainer.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/window_pages.h"
#include "gui/workspace/panes/run_panes.h"

namespace halab::app {

RunningClusters::RunningClusters(WindowPages& pages, Explainer& explainer, LabOpener& labs, LabDrill& drill)
    : QObject(&pages)
    , m_pages(pages)
    , m_explainer(explainer)
    , m_labs(labs)
    , m_drill(drill)
{
}

WatchPage* RunningClusters::page()
{
    if (m_page)
        return m_page;
    m_page = m_pages.addOverlay<WatchPage>();
    m_pages.setStackable(m_page);
    connect(m_page, &WatchPage::backRequested, m_page, &WatchPage::stopWatching);
    connect(m_page, &WatchPage::storyRequested, &m_explainer, &Explainer::openLogs);
    connect(
        m_page, &WatchPage::clusterCopied, &m_labs, [this](const QString& folder) { m_labs.openFolder(folder, {}); });
    connect(m_page, &WatchPage::drillRequested, &m_drill, &LabDrill::showCopy);
    connect(&m_pages, &WindowPages::currentChanged, m_page, [this] {
        if (!m_pages.isOverlayShown()) // another lab was opened, so stop watching
            m_page->stopWatching();
    });
    return m_page;
}

void RunningClusters::choose()
{
    auto* dialog = new OpenRunningDialog(m_pages.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog] { open(dialog->options()); });
    dialog->open();
}

void RunningClusters::open(const observe::WatchOptions& options)
{
    page()->open(options);
    m_pages.showOverlay(m_page);
    m_page->panes()->focusCanvas();
}

} // namespace halab::app
