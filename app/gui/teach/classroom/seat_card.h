#pragma once

#include "gui/teach/classroom/seat_view.h"

#include <QAbstractButton>

namespace halab::app {

/// A selectable card that shows one student's name, progress and whether they need help.
class SeatCard : public QAbstractButton {
    Q_OBJECT

public:
    explicit SeatCard(QWidget* parent = nullptr);

    void show(const SeatView& seat);
    using QWidget::show;
    const SeatView& seat() const { return m_seat; }
    /// Compact cards omit the step title. They are used for large classes.
    void setBrief(bool on);
    static QSize sizeForText(bool isBrief); ///< Returns the size of a card at the current text size.

    QSize sizeHint() const override { return sizeForText(m_isBrief); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintSteps(QPainter& painter, const QRectF& row) const;
    void paintState(QPainter& painter, const QRectF& row) const;

    SeatView m_seat;
    bool m_isBrief = false;
};

} // namespace halab::app
