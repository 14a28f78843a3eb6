#pragma once

// The full-screen window that the class sees: the topology view or a question, one sentence, and the row of steps. The
// mouse cursor is hidden while idle. Essential text is 1/30 of the window's height, so that it is legible from eight
// metres away.

#include "gui/teach/present/pair.h"
#include "lab/words/step_story.h"

#include <QTimer>
#include <QWidget>

#include <cstdint>
#include <optional>

class QLabel;
class QStackedWidget;

namespace halab::app {

class LabController;
class PairView;
class Presenter;
class QuestionView;
class SentenceView;
class StateHistory;
class StepRow;
class StepStoryView;
class TopologyView;

class ProjectorView : public QWidget {
    Q_OBJECT

public:
    ProjectorView(LabController& controller, Presenter& presenter, QWidget* parent = nullptr);

    /// Sets the source of the nodes' internal state. The main window owns `history`, which covers the run from its
    /// start and must outlive this view.
    void setHistory(const StateHistory* history);
    /// Shows `pair` (a side-by-side comparison, the topology view or the story) instead of the current moment's own
    /// content. std::nullopt returns to that content.
    void setPair(const std::optional<Pair>& pair);
    const std::optional<Pair>& pair() const { return m_pair; }
    TopologyView* picture() const { return m_picture; }
    PairView* pairView() const { return m_pairView; }
    QuestionView* questionView() const { return m_question; }

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* wanted() const; ///< Returns the page of m_stack that should be visible.
    void arrange();
    void showMoment();
    void showPicture();
    void showStory(const lab::Snapshot& snapshot);
    void showPointer();

    Presenter& m_presenter;
    const StateHistory* m_history = nullptr;
    lab::StoryReader m_reader;
    QWidget* m_content;
    QWidget* m_head;
    QLabel* m_title;
    QLabel* m_waiting;
    QLabel* m_clock;
    QStackedWidget* m_stack;
    TopologyView* m_picture;
    PairView* m_pairView;
    QuestionView* m_question;
    StepStoryView* m_story;
    SentenceView* m_sentence;
    StepRow* m_steps;
    std::uint64_t m_told = 0; ///< Revision of m_storyReader that m_story displays.
    Time m_toldAt = zeroTime;
    /// Content chosen by the teacher; see setPair().
    std::optional<Pair> m_pair;
    QTimer m_pointer;
    int m_low = 0; ///< Y coordinate of the panel with the sentence and the steps.
};

} // namespace halab::app
