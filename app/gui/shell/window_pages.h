#pragma once

#include "gui/shell/location.h"
#include "gui/shell/looks.h"

#include <QHash>
#include <QStackedWidget>

#include <utility>

namespace halab::app {

class ClusterPage;
class HomePage;
class LabController;
class LabPage;

/// The window's page stack. The three base pages are the start page, the lab page and the page for creating a cluster.
/// Overlay pages, such as a drill or a recording, cover a base page. A covered lab is paused.
class WindowPages : public QStackedWidget {
    Q_OBJECT

public:
    WindowPages(LabController& controller, QWidget* window);

    HomePage* home() const { return m_home; }
    LabPage* lab() const { return m_lab; }
    ClusterPage* cluster() const { return m_cluster; }
    bool isInLab() const;

    /// Shows one of the base pages, without any overlay.
    void showPage(QWidget* page, const Location& location);
    /// Returns the location of the current base page, even if an overlay covers it.
    const Location& location() const { return m_location; }
    /// Returns the locations from the start page to the current page. The Back button walks them in reverse.
    QList<Location> trail() const;

    /// Creates and registers an overlay page, without showing it.
    template <class Page, class... Arguments> Page* addFront(Arguments&... arguments)
    {
        auto* page = new Page(arguments..., this);
        addWidget(page);
        m_front << page;
        connect(page, &Page::backWanted, this, &WindowPages::goBack);
        connect(page, &Page::themeWanted, this, toggleTheme);
        return page;
    }
    /// Shows an overlay page. `link` is the fragment of the link that its content comes from, if any.
    void showFront(QWidget* page, const QString& link = {});
    /// Makes an overlay stay on the back stack when another overlay opens, instead of being replaced by it.
    void setWaiting(QWidget* page) { m_waiting << page; }
    /// Returns true if `page` is on the back stack, beneath the current overlay.
    bool isWaiting(QWidget* page) const { return isFront() && m_behind.contains(page); }
    bool isFront() const { return m_front.contains(currentWidget()); }
    /// Closes the current overlay and shows the page beneath it.
    void goBack();

Q_SIGNALS:
    void moved(); ///< Emitted when trail() may have changed.

private:
    LabController& m_controller;
    HomePage* m_home;
    LabPage* m_lab;
    ClusterPage* m_cluster;
    QList<QWidget*> m_front;
    QList<QWidget*> m_behind; ///< The covered pages, topmost last.
    /// The overlays passed to setStackable().
    QList<QWidget*> m_waiting;
    Location m_location;
    QHash<const QWidget*, QString> m_links; ///< Link fragment of each overlay.
    bool m_wasPaused = false; ///< Whether the lab was already paused when an overlay covered it.
};

} // namespace halab::app
