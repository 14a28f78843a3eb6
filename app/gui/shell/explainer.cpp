#include "gui/shell/explainer.h"

#include "base/durations.h"
#include "gui/inspector/pages/card_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/window_pages.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/story/story_page.h"
#include "gui/workspace/panes/rewind_controller.h"

namespace halab::app {

Explainer::Explainer(WindowPages& pages, LabOpener& labs)
    : QObject(&pages)
    , m_pages(pages)
    , m_labs(labs)
{
    connectReplay(pages.lab()->run()->whyPage());
}

void Explainer::connectReplay(StoryPage* page)
{
    connect(page, &StoryPage::replayRequested, this,
        [this](const convert::NotificationReplaySpec& message, const std::map<std::string, std::string>& labels) {
            const auto peerTimeout = QString::fromStdString(formatGoDuration(message.peerTimeout));
            m_labs.openCluster(
                clusterFromDuplicate(message, labels, tr("replay with --cluster.peer-timeout=%1").arg(peerTimeout)));
        });
}

StoryPage* Explainer::page()
{
    if (m_page)
        return m_page;
    m_page = m_pages.addOverlay<StoryPage>();
    connect(m_page, &StoryPage::filesChosen, this, [this] {
        if (m_pages.currentWidget() != m_page)
            show();
    });
    connect(m_page, &StoryPage::filesRead, this, &Explainer::logsRead);
    connectReplay(m_page);
    return m_page;
}

void Explainer::show()
{
    m_pages.showOverlay(m_page);
    m_page->focusFirst();
}

void Explainer::openLogs(const QStringList& paths)
{
    page()->readFiles(paths);
    show();
}

void Explainer::chooseLogs() { page()->chooseFiles(); }

void Explainer::explain()
{
    m_pages.lab()->showPage(QStringLiteral("picture")); // closes a "What if" view, which covers the panes
    m_pages.lab()->run()->explain();
}

} // namespace halab::app
