#pragma once

#include "gui/teach/classroom/seat_view.h"

#include <QAbstractButton>

namespace halab::app {

/// One seat of the class: who, how far, and whether help is needed.
class SeatCard : public QAbstractButton {
    Q_OBJECT

public:
    explicit SeatCard(QWidget* parent = nullptr);

    void show(const SeatView& seat);
    using QWidget::show;
    const SeatView& seat() const { return m_seat; }
    /// Without the name of the step: there are many.
    void setBrief(bool on);
    static QSize sizeForText(bool isBrief); ///< grows with the text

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
