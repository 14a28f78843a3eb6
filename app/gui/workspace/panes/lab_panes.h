#pragma once

#include <QWidget>

class QSplitter;
class QVBoxLayout;

namespace halab::app {

class EdgeTab;
class HistoryPanel;
class TabStrip;

/// Arranges the panes of a lab. Below, | means side by side and / means stacked.
///
///   Default:         guide | ((topology | inspector) / history)
///   Calm view:       guide | (topology / story)
///   Tall inspector:  guide | (topology / history or story) | inspector
///
/// The calm view is the simplified view of an exercise; its inspector opens beside the topology on demand. An inspector
/// is tall while it has an editor. When embedded in another page, only the guide and the topology are shown, and an
/// open node replaces the topology.
///
/// In a narrow window, panes collapse into tabs. Sizes are measured in em (the font height), so larger text also
/// collapses them. Sizes chosen by the user are saved in the settings.
class LabPanes : public QWidget {
    Q_OBJECT

public:
    /// Takes ownership of the panes.
    LabPanes(QWidget* guide, QWidget* topology, QWidget* inspector, HistoryPanel* history, QWidget* parent);

    /// Which panes are collapsed into tabs because the window is narrow.
    enum class CollapseLevel {
        Nothing,
        Inspector, ///< The inspector is behind an edge tab, and overlays the topology when opened.
        AllButGuide, ///< The guide stays visible, with one of the other panes beside it.
        Everything, ///< Only one pane is visible at a time.
    };
    CollapseLevel collapseLevel() const { return m_collapseLevel; }
    static CollapseLevel collapseLevelFor(double widthEm);

    /// Sets the widget with the current step's timeline. It replaces the history pane in the calm (simplified) view.
    /// Takes ownership.
    void setStory(QWidget* story);
    QWidget* story() const { return m_story; }
    /// Shows `cover` instead of all panes except the guide, until called with nullptr. Takes ownership.
    void setCover(QWidget* cover);
    /// Switches to or from the calm view, the simplified layout for exercises.
    void setCalm(bool isCalm);
    bool isCalm() const { return m_isCalm; }
    /// Opens or closes the inspector beside the topology in the calm view.
    void setNodeOpen(bool isOpen);
    bool isNodeOpen() const { return m_isNodeOpen; }

    /// Brings a pane to the front: "guide", "picture", "node", or the ID of a history page. Returns false if there is
    /// no such pane.
    bool showPage(const QString& id);
    /// Sets the title that the left pane has when it is a tab.
    void setGuideTitle(const QString& title);
    /// Sets whether there is a guide pane. An embedded cluster has only the topology.
    void setHasGuide(bool hasGuide);
    /// Sets the name of the inspected node, which is the title of the inspector's tab.
    void setNodeName(const QString& name);
    /// Gives the inspector more width at the expense of the other panes.
    void setInspectorWide(bool wide);
    /// Sets whether the inspector gets the full height. If so, the history or story pane lies below the topology only.
    /// Otherwise that pane also extends below the inspector.
    void setInspectorTall(bool tall);
    /// Returns the visible panes in reading order, for moving the keyboard focus between them.
    QList<QWidget*> focusStops() const;
    bool showsGuide() const;
    bool showsTopology() const; ///< Returns true if the topology is visible and not overlaid.
    TabStrip* tabs() const { return m_tabs; }
    EdgeTab* edgeTab() const { return m_edgeTab; }

Q_SIGNALS:
    void collapseLevelChanged();
    /// Reports how opening the calm view's inspector resizes the topology. The topology loses space.width() and gains
    /// space.height().
    void panelSpaceChanged(const QSize& space, bool isOpen);
    /// Emitted when the user requests a page that exists only in the detailed view, not in the simplified ("calm")
    /// view.
    void detailsRequested();
    void closeRequested(); ///< Emitted on Esc while the inspector is open in the calm view.
    void arranged(); ///< Emitted when the set of visible panes may have changed.

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setCollapseLevel(CollapseLevel level);
    CollapseLevel requiredCollapseLevel() const;
    bool usesSavedWidths() const; ///< Returns true if there is enough space for the pane widths that the user chose.
    void fillTabs();
    void showPanes();
    void updateLayout();
    void placeInspector();
    bool isStacked() const; ///< Returns true if the topology is above the guide, as when embedded and narrow.
    void updateStacking();
    /// Returns the ID of the pane that contains `widget`, or an empty string.
    QString pageContaining(const QWidget* widget) const;
    bool isTabbed() const
    {
        return m_collapseLevel == CollapseLevel::AllButGuide || m_collapseLevel == CollapseLevel::Everything;
    }
    bool isHistoryPage(const QString& page) const;
    bool shouldShowStory() const;
    bool isInspectorTall() const; ///< Returns true if the inspector has the full height beside the topology.
    /// Returns true if the area below the topology view is wide enough for the history pane or the step's event
    /// diagram.
    bool hasSpaceBelow() const;
    /// Returns the splitter that currently holds the lower panes: the event history and the timeline of the exercise
    /// step.
    QSplitter* lowerPaneSplitter() const { return isInspectorTall() ? m_topologyRows : m_rows; }
    void placeLowerPanes();
    int guideWidthMin() const;
    int inspectorWidthMin() const;
    int guideWidth() const;
    int inspectorWidth() const;
    int historyHeight() const;
    int storyHeight() const;
    void savePaneSizes();
    int timeLineHeight() const;
    void savePaneSize(const char* pane, double& sizeEm, int size);

    QWidget* m_guide;
    QWidget* m_topology;
    QWidget* m_inspector;
    HistoryPanel* m_history;
    QWidget* m_story = nullptr;
    QWidget* m_cover = nullptr;
    QVBoxLayout* m_column = nullptr;
    QSplitter* m_columns = nullptr; ///< Splits the guide from all other panes.
    QWidget* m_mainArea = nullptr;
    QVBoxLayout* m_mainAreaLayout = nullptr;
    /// The vertical splitter with the topology view and the inspector at the top, and the pane of past events below
    /// them.
    QSplitter* m_rows = nullptr;
    QSplitter* m_middle = nullptr; ///< Splits the topology from the inspector.
    /// The vertical splitter that holds the topology view. While the inspector has the full height, it also holds the
    /// pane of past events, below the topology.
    QSplitter* m_topologyRows = nullptr;
    EdgeTab* m_edgeTab = nullptr;
    QWidget* m_tabRow = nullptr;
    TabStrip* m_tabs = nullptr;
    QString m_nodeName, m_guideTitle;
    QStringList m_tabIds;
    CollapseLevel m_collapseLevel = CollapseLevel::Nothing;
    double m_guideWidthEm, m_inspectorWidthEm, m_historyHeightEm;
    double m_calmGuideWidthEm, m_storyHeightEm;
    bool m_isInspectorWide = false, m_isTallInspectorRequested = false, m_isCalm = false, m_isNodeOpen = false;
    bool m_hasGuide = true;
};

} // namespace halab::app
