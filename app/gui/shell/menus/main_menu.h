#pragma once

#include <QList>
#include <QObject>

class QAction;
class QMenu;
class QMenuBar;

namespace halab::app {

class MainWindow;
class WindowPages;

/// Builds the window's menus and their shortcuts. In a small window, the menus move behind a button in the lab header.
class MainMenu : public QObject {
    Q_OBJECT

public:
    explicit MainMenu(MainWindow& window);

private:
    void fillFileMenu(QMenu& menu);
    void fillLabMenu(QMenu& menu);
    void fillViewMenu(QMenu& menu);
    void fillClassMenu(QMenu& menu);
    void fillHelpMenu(QMenu& menu);
    /// Wraps `action` in a callable that runs it only while a lab is shown.
    template <class Action> auto onlyInLab(Action action);
    void toggleTable();
    /// Focuses the event filter if a lab is shown, and otherwise the search field of the start page.
    void find();
    void updateForCurrentPage();

    MainWindow& m_window;
    WindowPages& m_pages;
    QMenuBar& m_bar;
    QMenu* m_labMenu = nullptr;
    /// The actions that apply only to exercises, and those that apply only to a user's own cluster.
    QList<QAction*> m_exerciseActions, m_clusterActions;
};

} // namespace halab::app
