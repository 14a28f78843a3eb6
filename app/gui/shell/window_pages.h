#pragma once

#include "gui/shell/history/page_location.h"
#include "gui/shell/menus/appearance.h"

#include <QHash>
#include <QStackedWidget>

#include <utility>

namespace halab::app {

class ClusterPage;
class HomePage;
class LabController;
class LabPage;

/// The window's page stack. The base pages are the start page, the lab page, the page for creating a cluster and the
/// board of incidents. Overlay pages, such as a drill or a recording, cover a base page. A covered lab is paused.
class WindowPages : public QStackedWidget {
    Q_OBJECT

public:
    WindowPages(LabController& controller, QWidget* window);

    HomePage* home() const { return m_home; }
    LabPage* lab() const { return m_lab; }
    ClusterPage* cluster() const { return m_cluster; }
    bool isInLab() const;

    /// Switches to `page` and records its `location`. `page` is no overlay. Back leads to `parent`.
    void showPage(QWidget* page, const PageLocation& location, const PageLocation& parent = {});
    const PageLocation& parentLocation() const { return m_parentLocation; }
    /// Returns the location of the current base page, even if an overlay covers it.
    const PageLocation& location() const { return m_location; }
    /// Returns the locations from the start page to the current page. The Back button walks them in reverse.
    QList<PageLocation> trail() const;

    /// Creates and registers an overlay page, without showing it.
    template <class Page, class... Arguments> Page* addOverlay(Arguments&... arguments)
    {
        auto* page = new Page(arguments..., this);
        addWidget(page);
        m_overlays << page;
        connect(page, &Page::backRequested, this, &WindowPages::goBack);
        connect(page, &Page::themeToggleRequested, this, toggleTheme);
        return page;
    }
    /// Shows `page` as an overlay, and pauses a lab that it covers. If the page's content came from a share link,
    /// `link` is that link's URL fragment.
    void showOverlay(QWidget* page, const QString& link = {});
    /// Keeps the overlay `page` on the back stack when another overlay opens. By default, a new overlay replaces the
    /// current overlay.
    void setStackable(QWidget* page) { m_stackable << page; }
    /// Returns true if `page` is on the back stack, beneath the current overlay.
    bool isCovered(QWidget* page) const { return isOverlayShown() && m_backStack.contains(page); }
    bool isOverlayShown() const { return m_overlays.contains(currentWidget()); }
    /// Closes the current overlay and shows the page beneath it.
    void goBack();

Q_SIGNALS:
    void navigated(); ///< Emitted when the current page, or the sequence of pages that leads to it, may have changed.

private:
    LabController& m_controller;
    HomePage* m_home;
    LabPage* m_lab;
    ClusterPage* m_cluster;
    QList<QWidget*> m_overlays;
    /// The pages hidden beneath the current overlay. Closing the overlay returns to the last entry.
    QList<QWidget*> m_backStack;
    /// The overlay pages that stay on the back stack when another overlay opens, instead of being replaced.
    QList<QWidget*> m_stackable;
    PageLocation m_location, m_parentLocation;
    /// For each overlay page, the URL fragment of the share link that the page shows.
    QHash<const QWidget*, QString> m_links;
    bool m_wasPaused = false; ///< Whether the lab was already paused when an overlay covered it.
};

} // namespace halab::app
