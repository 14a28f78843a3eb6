#pragma once

#include "exercise/guide_view.h"

#include <QAbstractButton>

namespace halab::app {

/// The head of a step: its number or a tick, its title, its points. That of a finished step is a button that unfolds
/// it.
class StepTitle : public QAbstractButton {
    Q_OBJECT

public:
    static int textLeft(); ///< where the title begins, and all below it

    StepTitle(int number, QWidget* parent);
    void show(const lab::StepView& step, bool isOpen);

    QSize sizeHint() const override { return {200, minimumSizeHint().height()}; }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void openWanted(bool open);

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QRect titleRect(int width) const;
    int lineWidth(int width) const; ///< for the title and the points
    int pointsWidth() const;
    /// Beside the title they would leave too little room for one of its words.
    bool hasPointsBelow(int width) const;
    void paintMark(QPainter& painter, const QRectF& box) const;
    bool isDone() const { return m_state == lab::StepState::Passed || m_state == lab::StepState::Skipped; }

    int m_number;
    lab::StepState m_state = lab::StepState::Waiting;
    QString m_points;
    bool m_open = false;
};

/// "Step 2, Stop one Prometheus, done, 20 of 20 points": for who hears it, and for a tool tip.
QString stepTold(int number, const lab::StepView& step);

} // namespace halab::app
