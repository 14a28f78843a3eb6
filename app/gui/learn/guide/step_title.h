#pragma once

#include "exercise/guide_view.h"

#include <QAbstractButton>

namespace halab::app {

/// The title row of a step: its number or a check mark, its title and its points. Once the step is done, the row is a
/// button that expands it.
class StepTitle : public QAbstractButton {
    Q_OBJECT

public:
    static int textLeft(); ///< x position of the title and of the content below it

    StepTitle(int number, QWidget* parent);
    void show(const lab::StepView& step, bool isExpanded);

    QSize sizeHint() const override { return {200, minimumSizeHint().height()}; }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void expandRequested(bool expanded);

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QRect titleRect(int width) const;
    int lineWidth(int width) const; ///< width available for the title and the points
    int pointsWidth() const;
    /// Returns true if the points must move below the title. That happens when the title's longest word doesn't fit
    /// next to the points.
    bool hasPointsBelow(int width) const;
    void paintBadge(QPainter& painter, const QRectF& box) const;
    bool isDone() const { return m_state == lab::StepState::Passed || m_state == lab::StepState::Skipped; }

    int m_number;
    lab::StepState m_state = lab::StepState::Waiting;
    QString m_pointsText;
    bool m_isExpanded = false;
};

/// Describes a step for screen readers and tooltips: "Step 2, Stop one Prometheus, done, 20 of 20 points".
QString stepAccessibleName(int number, const lab::StepView& step);

} // namespace halab::app
