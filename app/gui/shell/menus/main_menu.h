#pragma once

#include "gui/shell/page_kind.h"

#include <QMap>
#include <QObject>

#include <optional>

class QAction;
class QMenu;
class QMenuBar;

namespace halab::app {

class MainWindow;

/// Builds the window's menus and their shortcuts. A menu shows only the entries that apply to the current page. In a
/// lab, the menus are behind a button in its header.
class MainMenu : public QObject {
    Q_OBJECT

public:
    explicit MainMenu(MainWindow& window);

    bool dependsOnPage(QAction* action) const { return m_pagesOfActions.contains(action); }

private:
    void fillFileMenu(QMenu& menu);
    void fillLabMenu(QMenu& menu);
    void fillViewMenu(QMenu& menu);
    void fillClassMenu(QMenu& menu);
    void fillHelpMenu(QMenu& menu);
    /// Offers `action` and its shortcut only on these pages. Returns `action`.
    QAction* showOn(PageKinds pages, QAction* action);
    void saveTopologyImage(const QString& format);
    void toggleTable();
    /// Focuses the event filter if a lab is shown, and otherwise the search field of the start page.
    void find();
    void updateForCurrentPage();

    MainWindow& m_window;
    WindowPages& m_pages;
    QMenuBar& m_bar;
    QMenu* m_labMenu = nullptr;
    QMap<QAction*, PageKinds> m_pagesOfActions;
    std::optional<PageKind> m_pageKind; ///< The page for which the menus were last updated.
};

} // namespace halab::app
