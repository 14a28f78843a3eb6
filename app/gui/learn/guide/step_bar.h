#pragma once

// A progress bar above the workspace with one segment per exercise step. Clicking a finished step shows it again with
// its results.

#include "exercise/guide_view.h"

#include <QAbstractButton>
#include <QWidget>

class QHBoxLayout;
class QLabel;

namespace halab::app {

/// A clickable segment of the progress bar (StepBar). It represents one step of the exercise.
class StepSegment : public QAbstractButton {
    Q_OBJECT

public:
    explicit StepSegment(QWidget* parent);
    /// Shows the state of `step`. `number` is the step's one-based number. `count` is the total number of steps, which
    /// determines the segment's width.
    void show(int number, int count, const lab::StepView& step);
    void setShown(bool isShown); ///< marks this as the step that the guide displays
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void updateClickability();

    lab::StepState m_state = lab::StepState::Waiting;
    bool m_isShown = false;
    int m_stepCount = 1;
};

class StepBar : public QWidget {
    Q_OBJECT

public:
    explicit StepBar(QWidget* parent = nullptr);

    void show(const lab::GuideView& guide);
    /// Highlights the step that the guide displays. `firstUnread` is the first step that the student hasn't advanced to
    /// with "Next step". Both are zero-based, or -1 for none.
    void setShown(int step, int firstUnread);
    void clear();
    /// Returns the label that reads "Step 3 of 5 · 35 points". It is the first thing to hide when space is short.
    QLabel* text() const { return m_progressLabel; }

Q_SIGNALS:
    void stepClicked(int step);

private:
    void updateProgressLabel();

    QList<int> m_pointsByStep;
    int m_score = 0, m_currentStep = -1, m_shownStep = -1, m_firstUnreadStep = -1;
    QString m_completionText; ///< The text that replaces the step counter ("Step 3 of 5") once the last step is done.
    QHBoxLayout* m_row;
    QList<StepSegment*> m_segments;
    QLabel* m_progressLabel;
};

} // namespace halab::app
