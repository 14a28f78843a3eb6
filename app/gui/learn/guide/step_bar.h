#pragma once

// The steps of an exercise in one line over the work: what is done, what is current, what comes. A finished step opens
// again with what came of it.

#include "exercise/guide_view.h"

#include <QAbstractButton>
#include <QWidget>

class QHBoxLayout;
class QLabel;

namespace halab::app {

/// One step of the bar.
class StepSegment : public QAbstractButton {
    Q_OBJECT

public:
    explicit StepSegment(QWidget* parent);
    /// `count`: of all, which share the room.
    void show(int number, int count, const lab::StepView& step);
    void setShown(bool isShown); ///< in the guide
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void arrange();

    lab::StepState m_state = lab::StepState::Waiting;
    bool m_isShown = false;
    int m_count = 1;
};

class StepBar : public QWidget {
    Q_OBJECT

public:
    explicit StepBar(QWidget* parent = nullptr);

    void show(const lab::GuideView& guide);
    /// The step that the guide shows, from 0; -1: none. `unread`: the first one that waits behind *Next step*; -1: none
    /// does.
    void setShown(int step, int unread);
    void clear();
    /// "Step 3 of 5 · 35 points"; goes first where there is little room.
    QLabel* text() const { return m_text; }

Q_SIGNALS:
    void chosen(int step);

private:
    void showText();

    QList<int> m_earned; ///< by step
    int m_score = 0, m_current = -1, m_shown = -1, m_unread = -1;
    QString m_stage; ///< in the place of a step, after the last one
    QHBoxLayout* m_row;
    QList<StepSegment*> m_segments;
    QLabel* m_text;
};

} // namespace halab::app
