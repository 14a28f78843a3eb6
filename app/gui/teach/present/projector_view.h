#pragma once

// The full-screen window that the class sees: the lesson's topology view and evidence or a question, one sentence, and
// the row of steps. Nodes and links have their menus; a click anywhere else advances the lesson. The mouse cursor is
// hidden while idle. Essential text is 1/30 of the window's height, so that it is legible from eight metres away. Cards
// may be smaller in order to show their state.

#include "gui/teach/present/projector_content.h"
#include "lab/words/step_story.h"

#include <QTimer>
#include <QWidget>

#include <cstdint>
#include <optional>

class QLabel;
class QStackedWidget;

namespace halab::app {

class LabController;
class NodeComparisonView;
class Presenter;
class ProjectorQuestionView;
class SentenceView;
class StateHistory;
class StepRow;
class StepStoryView;
class TopologyView;

class EvidencePane;

class ProjectorView : public QWidget {
    Q_OBJECT

public:
    ProjectorView(LabController& controller, Presenter& presenter, QWidget* parent = nullptr);

    /// Sets the source of the nodes' internal state. The main window owns `history`, which covers the run from its
    /// start and must outlive this view.
    /// `events` are those of the run so far.
    void setHistory(const StateHistory& history, const lab::EventBatch& events);
    /// Overrides what the projector shows. `pair` selects two nodes side by side, the topology view or the step's
    /// timeline. Pass std::nullopt to return to the presentation's normal content.
    void setPair(const std::optional<ProjectorContent>& pair);
    const std::optional<ProjectorContent>& pair() const { return m_pair; }
    TopologyView* topologyView() const { return m_topologyView; }
    NodeComparisonView* pairView() const { return m_pairView; }
    ProjectorQuestionView* questionView() const { return m_question; }

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* pageToShow() const; ///< Returns the page of m_stack that should be visible.
    void updateLayout();
    void showMoment();
    void showSnapshot();
    void showStory(const lab::Snapshot& snapshot);
    void showCursorBriefly();
    void addEvents(const lab::EventBatch& events);
    void connectTopology();

    LabController& m_controller;
    Presenter& m_presenter;
    EvidencePane* m_evidence = nullptr;
    const StateHistory* m_history = nullptr;
    lab::StoryBuilder m_storyReader;
    QWidget* m_content;
    QWidget* m_header;
    QLabel* m_title;
    QLabel* m_waitingLabel;
    QLabel* m_clock;
    QStackedWidget* m_stack;
    TopologyView* m_topologyView;
    NodeComparisonView* m_pairView;
    ProjectorQuestionView* m_question;
    StepStoryView* m_story;
    SentenceView* m_sentence;
    StepRow* m_steps;
    /// The revision of the timeline data (m_storyReader) that the projector currently shows. Used to skip needless
    /// updates.
    std::uint64_t m_shownStoryRevision = 0;
    Time m_shownStoryTime = zeroTime;
    /// The view that the teacher chose in place of the lesson's normal content: a node comparison, the topology or the
    /// step's timeline. std::nullopt if there is no such override. Set by setPair().
    std::optional<ProjectorContent> m_pair;
    QTimer m_hideCursorTimer;
    /// Y coordinate of the top of the bottom panel, which shows the narration and the row of lesson steps.
    int m_bottomPanelTop = 0;
};

} // namespace halab::app
