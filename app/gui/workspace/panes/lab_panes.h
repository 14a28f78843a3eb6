#pragma once

#include "exercise/step_display.h"

#include <QWidget>

class QSplitter;
class QVBoxLayout;

namespace halab::app {

class BottomPane;
class TabStrip;

/// Arranges the panes of a run: the guide on the left, the topology view over the remaining width, and the bottom pane
/// below the topology view.
///
/// In a small window, and when embedded in another page, the panes collapse into tabs. Sizes are measured in em (the
/// font size), so larger text also collapses them. Sizes chosen by the user are saved in the settings.
class LabPanes : public QWidget {
    Q_OBJECT

public:
    /// Takes ownership of the panes.
    LabPanes(QWidget* guide, QWidget* topology, BottomPane* bottomPane, QWidget* parent);

    /// Which panes are collapsed into tabs because the window is small.
    enum class CollapseLevel {
        Nothing,
        AllButGuide, ///< The guide stays visible, with one of the other panes beside it.
        Everything, ///< Only one pane is visible at a time.
    };
    CollapseLevel collapseLevel() const { return m_collapseLevel; }
    bool isTabbed() const { return m_collapseLevel != CollapseLevel::Nothing; }

    /// Shows `cover` instead of all panes except the guide, until called with nullptr. Takes ownership.
    void setCover(QWidget* cover);
    /// Brings a pane to the front: "guide", "picture", or the ID of a page of the bottom pane. Returns false if there
    /// is no such pane.
    bool showPage(const QString& id);
    /// Sets the title that the left pane has when it is a tab.
    void setGuideTitle(const QString& title);
    /// Sets the height that the current step wants for the bottom pane. A height chosen by the user takes precedence.
    void setPaneHeight(lab::PaneHeight height);
    /// Moves the guide pane to the right of the others, where a cluster has its settings, or back to the left.
    void setGuideOnRight(bool isOnRight);
    /// Sets whether there is a guide pane. An embedded cluster has only the topology view.
    void setHasGuide(bool hasGuide);

    /// Returns the visible panes in reading order, for moving the keyboard focus between them.
    QList<QWidget*> focusStops() const;
    bool showsGuide() const;
    bool showsTopology() const;
    TabStrip* tabs() const { return m_tabs; }

Q_SIGNALS:
    /// Emitted when the user requests a page that is available only in the lab's detailed view.
    void detailsRequested();
    void closeRequested(); ///< Emitted when the user presses Esc while the inspector shows a node.
    void lentPageRequested(); ///< Emitted by showPage() for a page of the bottom pane that the guide pane shows.
    void arranged(); ///< Emitted when the set of visible panes may have changed.

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    CollapseLevel requiredCollapseLevel() const;
    void setCollapseLevel(CollapseLevel level);
    void fillTabs();
    void updateLayout();
    void updateVisibility();
    void updateSizes();
    /// Returns true if the topology view is above the exercise guide instead of beside it. That is the case if the app
    /// is embedded in a web page and is narrow.
    bool isStacked() const;
    /// Returns the ID of the pane that contains `widget`, or an empty string.
    QString pageContaining(const QWidget* widget) const;
    int guideWidth() const;
    int bottomPaneHeight() const;
    void onBottomPaneResized();

    QWidget* m_guide;
    QWidget* m_topology;
    BottomPane* m_bottomPane;
    QWidget* m_cover = nullptr;
    QVBoxLayout* m_column;
    QSplitter* m_columns; ///< Splits the guide from the other panes.
    QWidget* m_mainArea;
    QVBoxLayout* m_mainAreaLayout;
    QSplitter* m_rows; ///< Splits the topology view from the bottom pane.
    QWidget* m_tabRow;
    TabStrip* m_tabs;
    QString m_guideTitle = tr("Guide");
    CollapseLevel m_collapseLevel = CollapseLevel::Nothing;
    double m_guideWidthEm;
    /// The bottom pane's height in em, as chosen by the user. If 0, the height is derived from the window's height.
    double m_bottomPaneHeightEm;
    lab::PaneHeight m_paneHeight = lab::PaneHeight::Normal;
    double m_sideWidthEm; ///< The width of the guide pane while it is on the right.
    bool m_hasGuide = true, m_isGuideOnRight = false;
};

} // namespace halab::app
