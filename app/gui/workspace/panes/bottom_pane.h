#pragma once

#include "gui/kit/widgets/tab_strip.h"

#include <QFrame>
#include <QList>

class QHBoxLayout;
class QStackedWidget;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

/// The tabbed pane below the topology view. It holds the current step's timeline, the selected node's inspector pages,
/// and detail pages such as the event list. Double-clicking the tabs collapses the pane.
class BottomPane : public QFrame {
    Q_OBJECT

public:
    enum class Visibility { Always, WithDetails, Hidden };
    struct Page {
        QString id;
        QString title;
        QWidget* page = nullptr;
        /// The page's toolbar widget, shown beside the tabs while the page is current. May be nullptr.
        QWidget* tools = nullptr;
        Visibility visibility = Visibility::WithDetails;
        double heightEm = 0; ///< The height that the page needs, in multiples of the font size. 0 accepts any height.
        /// True if the page can show only the present state of the lab. The timeline is then hidden, and the page gets
        /// its space.
        bool isLiveOnly = false;
        bool isOverview = false; ///< True if the page is about the step as a whole. See setOnDemand().
        bool isLent = false; ///< True while its widgets are shown elsewhere. See setPageLent().
    };

    explicit BottomPane(QWidget* parent = nullptr);

    /// Places the widget `timeControls` below the pane's current page, and takes ownership. The widget belongs to the
    /// detailed view, which setHasDetails() switches on and off.
    void setTimeControls(QWidget* timeControls);
    /// Places `statusBar` below the pane's pages and takes ownership of it. The bar is shown with the pages of the
    /// detailed view.
    void setStatusBar(QWidget* statusBar);
    /// Inserts a tab at `index`, or appends it if `index` is negative. Takes ownership of the page and its tools.
    void addPage(const Page& page, int index = -1);
    void setPageTitle(const QString& id, const QString& title);
    void setPageVisibility(const QString& id, Visibility visibility);
    void setPageHeight(const QString& id, double heightEm);
    void setPageLiveOnly(const QString& id, bool isLiveOnly);
    /// Gives up the widgets of a page, so that the caller can place them elsewhere, or takes them back.
    void setPageLent(const QString& id, bool isLent);
    void setHasDetails(bool hasDetails);
    bool hasDetails() const { return m_hasDetails; }
    /// Leaves out the overview pages. The pane is then blank, except from showPage() until dismiss(). It keeps its
    /// height, so that the picture does not move when a page appears.
    void setOnDemand(bool isOnDemand);
    void dismiss();
    bool isBlank() const;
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

    void setCollapsesTimeControls(bool on); ///< Sets whether a collapsed pane hides the timeline, too.
    void setCollapsed(bool collapsed);
    bool isCollapsed() const { return m_isCollapsed; }

    enum class DisplayMode {
        Full, ///< The bottom pane shows the timeline, its tabs and the current page.
        /// The bottom pane shows only the timeline. Used in a small window while another pane is shown above it.
        TimeControlsOnly,
        /// Shows the current page and the timeline, but no tabs. Used in a small window, which has its own tab bar.
        SinglePage,
    };
    void setDisplayMode(DisplayMode mode);
    DisplayMode displayMode() const { return m_displayMode; }
    TabStrip* tabs() const { return m_tabs; }

Q_SIGNALS:
    void collapsedChanged(bool collapsed);
    void tabsChanged();
    void heightRequestChanged(); ///< Emitted when the height, isMaximized() or isBlank() may change.

protected:
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void setRequested(bool isRequested);
    Page& pageWithId(const QString& id);
    void updateTabs();
    void updateLayout();
    void applyTheme();

    QList<Page> m_pages;
    QVBoxLayout* m_column = nullptr;
    QWidget* m_timeControls = nullptr;
    QWidget* m_statusBar = nullptr;
    QWidget* m_header = nullptr;
    QHBoxLayout* m_headerRow = nullptr;
    TabStrip* m_tabs = nullptr;
    QToolButton* m_maximizeButton = nullptr;
    QToolButton* m_collapseButton = nullptr;
    QStackedWidget* m_stack = nullptr;
    DisplayMode m_displayMode = DisplayMode::Full;
    bool m_isCollapsed = false, m_hasDetails = true, m_isOnDemand = false, m_collapsesTimeControls = false;
    bool m_isRequested = false; ///< True from showPage() until dismiss().
    /// The last click expanded the panel, so completing a double click must not collapse it again.
    bool m_wasExpandedByClick = false;
};

} // namespace halab::app
