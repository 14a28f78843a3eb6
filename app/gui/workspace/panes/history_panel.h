#pragma once

#include <QFrame>
#include <QList>

class QHBoxLayout;
class QStackedWidget;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

class TabStrip;

/// The panel below the topology view and the inspector that shows the run's history: the timeline, and tabbed pages
/// such as the events. Double-clicking the tabs collapses the pages; the timeline stays visible.
class HistoryPanel : public QFrame {
    Q_OBJECT

public:
    explicit HistoryPanel(QWidget* parent = nullptr);

    /// Places `timeLine` above the tabs at its preferred height, and takes ownership.
    void setTimeLine(QWidget* timeLine);
    QWidget* timeLine() const { return m_timeLine; }
    /// Adds a tab. `tools`, which may be nullptr, appears beside the tabs while the page is current. Takes ownership of
    /// both widgets.
    void addPage(const QString& id, const QString& title, QWidget* page, QWidget* tools = nullptr);
    /// Changes a tab's title, for example from "Events" to "Events 31".
    void setPageTitle(const QString& id, const QString& title);
    /// Switches to a page, and expands the panel if it is collapsed.
    void showPage(const QString& id);
    QString currentPage() const;

    void setCollapsed(bool collapsed);
    bool isCollapsed() const { return m_isCollapsed; }

    struct Page {
        QString id;
        QString title;
        QWidget* page = nullptr;
        QWidget* tools = nullptr;
    };
    const QList<Page>& pages() const { return m_pages; }

    enum class DisplayMode {
        Full, ///< The timeline, the tabs and the current page.
        TimeLineOnly, ///< Only the timeline, below another pane in a small window.
        SinglePage, ///< The current page and the timeline. For a small window, which provides the tabs itself.
    };
    void setDisplayMode(DisplayMode mode);
    DisplayMode displayMode() const { return m_displayMode; }
    TabStrip* tabs() const { return m_tabs; }

Q_SIGNALS:
    void collapsedChanged(bool collapsed);
    void titlesChanged();

protected:
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    void updateLayout();
    void showCurrentPage();
    void applyTheme();

    QList<Page> m_pages;
    QVBoxLayout* m_column = nullptr;
    QWidget* m_timeLine = nullptr;
    QWidget* m_header = nullptr;
    QHBoxLayout* m_headerRow = nullptr;
    TabStrip* m_tabs = nullptr;
    QToolButton* m_collapseButton = nullptr;
    QStackedWidget* m_stack = nullptr;
    DisplayMode m_displayMode = DisplayMode::Full;
    bool m_isCollapsed = false;
    /// The last click expanded the panel, so completing a double click must not collapse it again.
    bool m_wasExpandedByClick = false;
};

} // namespace halab::app
