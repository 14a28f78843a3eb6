#pragma once

#include <QWidget>

class QSplitter;
class QVBoxLayout;

namespace halab::app {

class EdgeTab;
class HistoryPanel;
class TabStrip;

/// Where the panes of a lab stand: guide | ((picture | inspector) / history). Where the window is too narrow for that,
/// panes fold behind tabs. Widths are counted in letters (the height of the text), so that larger text folds them, too;
/// the sizes that somebody gave them are in the settings.
///
/// The calm view of an exercise has guide | (picture / story). There the inspector opens beside the picture, and
/// closes.
///
/// An inspector with an editor has the whole height: guide | (picture / history or story) | inspector.
///
/// Embedded in another page there are only the guide and the picture, whose place a node takes while it is open.
class LabPanes : public QWidget {
    Q_OBJECT

public:
    /// Takes the panes.
    LabPanes(QWidget* guide, QWidget* picture, QWidget* inspector, HistoryPanel* history, QWidget* parent);

    enum class Fold {
        Nothing,
        Inspector, ///< waits behind a tab at the edge, and lies over the picture when it is opened
        Pages, ///< the guide, and beside it one of the others
        Everything, ///< one pane
    };
    Fold fold() const { return m_fold; }
    static Fold foldFor(double letters);

    /// The story of the current step, which the calm view has in the place of the history. Takes it.
    void setStory(QWidget* story);
    QWidget* story() const { return m_story; }
    /// Stands in the place of all panes but the guide, until it is called with null. Takes it.
    void setCover(QWidget* cover);
    void setCalm(bool isCalm);
    bool isCalm() const { return m_isCalm; }
    /// In the calm view: whether the inspector stands beside the picture.
    void openNode(bool isOpen);
    bool isNodeOpen() const { return m_isNodeOpen; }

    /// Brings a pane to the front: "guide", "picture", "node", or a page of the history by its id. False: there is
    /// none.
    bool showPage(const QString& id);
    /// What the left pane is called where it is a tab.
    void setGuideTitle(const QString& title);
    /// An embedded cluster has only its picture.
    void setHasGuide(bool hasGuide);
    /// The node that the inspector shows names its tab.
    void setNode(const QString& name);
    /// More room for the inspector, at the cost of the others.
    void widenInspector(bool wide);
    /// The whole height for the inspector: what stood below it moves below the picture.
    void heightenInspector(bool tall);
    /// What can be seen, in the order of reading: for the way from pane to pane.
    QList<QWidget*> stops() const;
    bool showsGuide() const;
    bool showsPicture() const; ///< and nothing lies over it
    TabStrip* tabs() const { return m_tabs; }
    EdgeTab* edge() const { return m_edge; }

Q_SIGNALS:
    void foldChanged();
    /// What the inspector of the calm view takes from the picture's width when it opens, and adds to its height.
    void panelRoomChanged(const QSize& room, bool isOpen);
    void detailsWanted(); ///< somebody wants to see a page that the calm view does not have
    void closeWanted(); ///< Esc, while the inspector is open in the calm view
    void arranged(); ///< other panes may be in sight now

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setFold(Fold fold);
    Fold wantedFold() const;
    bool isRoomy() const; ///< panes have the widths that somebody gave them
    void fillTabs();
    void showPanes();
    void arrange();
    void placeInspector();
    bool isStacked() const; ///< embedded and narrow: the picture stands above the guide
    void stack();
    QString pageWith(const QWidget* widget) const;
    bool isTabbed() const { return m_fold == Fold::Pages || m_fold == Fold::Everything; }
    bool isHistory(const QString& page) const;
    bool hasStory() const;
    bool isTall() const; ///< the inspector has the whole height, beside the picture
    bool hasRoomBelow() const; ///< for the history or the story
    QSplitter* rows() const { return isTall() ? m_pictureRows : m_rows; } ///< where these two stand
    void placeLowerPanes();
    int leastGuide() const;
    int leastInspector() const;
    int guideWidth() const;
    int inspectorWidth() const;
    int historyHeight() const;
    int storyHeight() const;
    void keepSizes();
    int timeLineHeight() const;
    void keep(const char* pane, double& letters, int size);

    QWidget* m_guide;
    QWidget* m_picture;
    QWidget* m_inspector;
    HistoryPanel* m_history;
    QWidget* m_story = nullptr;
    QWidget* m_cover = nullptr;
    QVBoxLayout* m_column = nullptr;
    QSplitter* m_columns = nullptr; ///< guide | the rest
    QWidget* m_rest = nullptr;
    QVBoxLayout* m_restColumn = nullptr;
    QSplitter* m_rows = nullptr; ///< picture and inspector / history or story
    QSplitter* m_middle = nullptr; ///< picture | inspector
    QSplitter* m_pictureRows = nullptr; ///< picture / history or story, beside a tall inspector
    EdgeTab* m_edge = nullptr;
    QWidget* m_tabRow = nullptr;
    TabStrip* m_tabs = nullptr;
    QString m_node, m_guideTitle;
    QStringList m_tabIds;
    Fold m_fold = Fold::Nothing;
    double m_guideLetters, m_inspectorLetters, m_historyLetters;
    double m_calmGuideLetters, m_storyLetters;
    bool m_isWide = false, m_wantsTall = false, m_isCalm = false, m_isNodeOpen = false;
    bool m_hasGuide = true;
};

} // namespace halab::app
