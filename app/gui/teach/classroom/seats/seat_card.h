#pragma once

#include "gui/teach/classroom/seats/seat_view.h"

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
    void setCompact(bool on);
    static QSize cardSize(bool isCompact); ///< Returns the size of a card at the current text size.

    QSize sizeHint() const override { return cardSize(m_isCompact); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintSteps(QPainter& painter, const QRectF& row) const;
    void paintState(QPainter& painter, const QRectF& row) const;

    SeatView m_seat;
    bool m_isCompact = false;
};

} // namespace halab::app
