#include "gui/shell/window_pages.h"

#include "gui/operate/cluster/cluster_page.h"
#include "gui/session/lab_controller.h"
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
    connect(m_home, &HomePage::themeWanted, this, toggleTheme);
    connect(m_lab, &LabPage::themeWanted, this, toggleTheme);
    connect(m_cluster, &ClusterPage::themeWanted, this, toggleTheme);
}

bool WindowPages::isInLab() const { return currentWidget() == m_lab; }

void WindowPages::showPage(QWidget* page, const Location& location)
{
    m_location = location;
    setCurrentWidget(page);
    Q_EMIT moved();
}

QList<Location> WindowPages::trail() const
{
    QList<Location> trail{Location()};
    if (m_location.page == Location::cluster)
        trail << Location{.page = Location::clusters};
    if (m_location != Location())
        trail << m_location;
    const auto inFront = isFront() ? m_behind.mid(1) + QList{currentWidget()} : QList<QWidget*>();
    for (const auto* page : inFront)
        trail << Location{.page = Location::front, .link = m_links.value(page)};
    return trail;
}

void WindowPages::showFront(QWidget* page, const QString& link)
{
    m_links.insert(page, link);
    if (isInLab()) {
        m_wasPaused = m_controller.isPaused();
        m_controller.setPaused(true);
    }
    if (!isFront())
        m_behind.clear();
    if (currentWidget() != page && (!isFront() || m_waiting.contains(currentWidget())))
        m_behind << currentWidget();
    setCurrentWidget(page);
    Q_EMIT moved();
}

void WindowPages::goBack()
{
    setCurrentWidget(m_behind.isEmpty() ? m_home : m_behind.takeLast());
    Q_EMIT moved();
    if (currentWidget() == m_home)
        m_home->focusFirst();
    if (!isInLab())
        return;
    m_lab->showPage(QStringLiteral("picture"));
    if (!m_wasPaused)
        m_controller.setPaused(false);
}

} // namespace halab::app
