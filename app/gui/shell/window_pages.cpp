#include "gui/shell/window_pages.h"

#include "gui/operate/cluster/cluster_page.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_page.h"

namespace halab::app {

WindowPages::WindowPages(LabController& controller, QWidget* window)
    : QStackedWidget(window)
    , m_controller(controller)
    , m_home(new HomePage(this))
    , m_lab(new LabPage(controller, this))
    , m_cluster(new ClusterPage(this))
{
    for (QWidget* page : std::initializer_list<QWidget*>{m_home, m_lab, m_cluster})
        addWidget(page);
    connect(m_home, &HomePage::themeToggleRequested, this, toggleTheme);
    connect(m_lab, &LabPage::themeToggleRequested, this, toggleTheme);
    connect(m_cluster, &ClusterPage::themeToggleRequested, this, toggleTheme);
}

bool WindowPages::isInLab() const { return currentWidget() == m_lab; }

void WindowPages::showPage(QWidget* page, const PageLocation& location, const PageLocation& parent)
{
    m_location = location;
    m_parentLocation = parent;
    setCurrentWidget(page);
    Q_EMIT navigated();
}

QList<PageLocation> WindowPages::trail() const
{
    QList<PageLocation> trail{PageLocation()};
    if (m_parentLocation != PageLocation())
        trail << m_parentLocation;
    if (m_location != PageLocation())
        trail << m_location;
    const auto overlays = isOverlayShown() ? m_backStack.mid(1) + QList{currentWidget()} : QList<QWidget*>();
    for (const auto* page : overlays)
        trail << PageLocation{.page = PageLocation::overlay,
            .link = m_links.value(page),
            .overlayClass = QLatin1String(page->metaObject()->className())};
    return trail;
}

void WindowPages::showOverlay(QWidget* page, const QString& link)
{
    m_links.insert(page, link);
    if (isInLab()) {
        m_wasPaused = m_controller.isPaused();
        m_controller.setPaused(true);
    }
    if (!isOverlayShown())
        m_backStack.clear();
    if (currentWidget() != page && (!isOverlayShown() || m_stackable.contains(currentWidget())))
        m_backStack << currentWidget();
    setCurrentWidget(page);
    Q_EMIT navigated();
}

void WindowPages::goBack()
{
    setCurrentWidget(m_backStack.isEmpty() ? m_home : m_backStack.takeLast());
    Q_EMIT navigated();
    if (currentWidget() == m_home)
        m_home->focusFirst();
    if (!isInLab())
        return;
    // The focus in the picture would select a node, whose form would replace the verdict.
    const bool showsVerdict = m_lab->cluster()->isCluster() && m_lab->cluster()->sidePanel()->isVisible();
    m_lab->showPage(showsVerdict ? QStringLiteral("guide") : QStringLiteral("picture"));
    if (!m_wasPaused)
        m_controller.setPaused(false);
}

} // namespace halab::app
