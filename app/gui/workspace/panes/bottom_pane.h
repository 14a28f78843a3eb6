#pragma once

#include "gui/kit/widgets/tab_strip.h"

#include <QFrame>
#include <QList>

class QHBoxLayout;
class QStackedWidget;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

/// The tabbed pane below the topology view. It holds the story of the step, the pages of the selected node, and the
/// detail pages such as the events. Double-clicking the tabs collapses it.
class BottomPane : public QFrame {
    Q_OBJECT

public:
    enum class Visibility { Always, WithDetails, Hidden };
    struct Page {
        QString id;
        QString title;
        QWidget* page = nullptr;
        QWidget* tools = nullptr; ///< Shown beside the tabs while the page is current. May be nullptr.
        Visibility visibility = Visibility::WithDetails;
        double heightEm = 0; ///< The height that the page needs, in multiples of the font size. 0 accepts any height.
        bool isLiveOnly = false; ///< The page cannot show the past, so it also gets the space of the timeline.
    };

    explicit BottomPane(QWidget* parent = nullptr);

    /// Places `timeLine` below the page, and takes ownership. It is one of the details.
    void setTimeLine(QWidget* timeLine);
    /// Places `statusBar` below the pages that belong to the details, and takes ownership.
    void setStatusBar(QWidget* statusBar);
    /// Inserts a tab at `index`, or appends it if `index` is negative. Takes ownership of the page and its tools.
    void addPage(const Page& page, int index = -1);
    void setPageTitle(const QString& id, const QString& title);
    void setPageVisibility(const QString& id, Visibility visibility);
    void setPageHeight(const QString& id, double heightEm);
    void setPageLiveOnly(const QString& id, bool isLiveOnly);
    void setHasDetails(bool hasDetails);
    bool hasDetails() const { return m_hasDetails; }
    /// Returns the page with this ID, or nullptr.
    const Page* findPage(const QString& id) const;
    QList<TabStrip::Tab> visibleTabs() const;

    /// Switches to a page, and expands the pane if it is collapsed.
    void showPage(const QString& id);
    QString currentPage() const;
    /// Returns the height in pixels that the pane needs for its current page, or 0 if the page accepts any height.
    int requestedHeight() const;
    /// Sets whether the pane also takes the space of the topology view.
    void setMaximized(bool isMaximized);
    bool isMaximized() const;

    void setCollapsed(bool collapsed);
    bool isCollapsed() const { return m_isCollapsed; }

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
    void tabsChanged();
    void heightRequestChanged(); ///< Emitted when requestedHeight() or isMaximized() may have changed.

protected:
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    Page& pageWithId(const QString& id);
    void updateTabs();
    void updateLayout();
    void applyTheme();

    QList<Page> m_pages;
    QVBoxLayout* m_column = nullptr;
    QWidget* m_timeLine = nullptr;
    QWidget* m_statusBar = nullptr;
    QWidget* m_header = nullptr;
    QHBoxLayout* m_headerRow = nullptr;
    TabStrip* m_tabs = nullptr;
    QToolButton* m_maximizeButton = nullptr;
    QToolButton* m_collapseButton = nullptr;
    QStackedWidget* m_stack = nullptr;
    DisplayMode m_displayMode = DisplayMode::Full;
    bool m_isCollapsed = false, m_hasDetails = true;
    /// The last click expanded the panel, so completing a double click must not collapse it again.
    bool m_wasExpandedByClick = false;
};

} // namespace halab::app
