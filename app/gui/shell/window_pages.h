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

/// The pages of the window: the start page, the lab, and where a cluster of one's own begins. Others stand in front of
/// one of these, which waits meanwhile.
class WindowPages : public QStackedWidget {
    Q_OBJECT

public:
    WindowPages(LabController& controller, QWidget* window);

    HomePage* home() const { return m_home; }
    LabPage* lab() const { return m_lab; }
    ClusterPage* cluster() const { return m_cluster; }
    bool isInLab() const;

    /// One of the three, without any in front of it.
    void showPage(QWidget* page, const Location& location);
    /// Of the one of the three that is shown, or that waits behind others.
    const Location& location() const { return m_location; }
    /// The way from the start page to what is shown. The back button goes it backwards.
    QList<Location> trail() const;

    /// A page that stands in front of others when it is shown.
    template <class Page, class... Arguments> Page* addFront(Arguments&... arguments)
    {
        auto* page = new Page(arguments..., this);
        addWidget(page);
        m_front << page;
        connect(page, &Page::backWanted, this, &WindowPages::goBack);
        connect(page, &Page::themeWanted, this, toggleTheme);
        return page;
    }
    /// `link`: the fragment of the link that it shows.
    void showFront(QWidget* page, const QString& link = {});
    /// A page in front that waits as well while another one stands in front of it.
    void setWaiting(QWidget* page) { m_waiting << page; }
    bool isWaiting(QWidget* page) const { return isFront() && m_behind.contains(page); }
    bool isFront() const { return m_front.contains(currentWidget()); }
    /// To the page behind the one in front.
    void goBack();

Q_SIGNALS:
    void moved(); ///< trail() may be another one

private:
    LabController& m_controller;
    HomePage* m_home;
    LabPage* m_lab;
    ClusterPage* m_cluster;
    QList<QWidget*> m_front;
    QList<QWidget*> m_behind; ///< the pages that wait, the nearest one last
    QList<QWidget*> m_waiting;
    Location m_location;
    QHash<const QWidget*, QString> m_links; ///< of pages in front
    bool m_wasPaused = false; ///< before the lab had to wait
};

} // namespace halab::app
