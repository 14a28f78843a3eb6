#pragma once

#include <QList>
#include <QObject>

class QAction;
class QMenu;
class QMenuBar;

namespace halab::app {

class MainWindow;
class WindowPages;

/// The menus of the window, and with them its keys. A small window has them behind a button of the lab's head.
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
    /// What does something only while a lab is shown.
    template <class Act> auto inLab(Act act);
    void toggleTable();
    void find();
    void fit();

    MainWindow& m_window;
    WindowPages& m_pages;
    QMenuBar& m_bar;
    QMenu* m_lab = nullptr;
    QList<QAction*> m_ofExercises, m_ofClusters; ///< of one of them alone
};

} // namespace halab::app
