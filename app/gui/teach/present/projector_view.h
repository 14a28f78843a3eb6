#pragma once

// What the class sees: the picture, or a question in its place, one sentence, the steps. Nothing else, not even a
// pointer. Who sits eight metres away can read all that matters: it has letters of a thirtieth of the height.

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

    /// What the nodes hold. It is the window's, which has seen the run from its beginning, and outlives this.
    void setHistory(const StateHistory* history);
    /// Instead of what belongs to the moment; none: that.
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
    QWidget* wanted() const; ///< of the stack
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
    std::uint64_t m_told = 0; ///< its revision that is shown
    Time m_toldAt = zeroTime;
    std::optional<Pair> m_pair;
    QTimer m_pointer;
    int m_low = 0; ///< where the picture ends
};

} // namespace halab::app
