#pragma once

#include "gui/teach/classroom/seats/seat_view.h"

#include <QList>
#include <QMap>
#include <QWidget>

class QKeyEvent;
class QMouseEvent;

namespace halab::app {

class SeatCard;

/// Shows the class's seats as a grid of cards. Cards are updated in place, so the focused one keeps the focus. A click
/// selects one seat and Ctrl+click several; the arrow keys move between seats. Dragging or Ctrl+arrow moves a card to
/// match the seating in the room, and Esc cancels a drag.
class SeatGrid : public QWidget {
    Q_OBJECT

public:
    explicit SeatGrid(QWidget* parent = nullptr);

    void show(const QList<SeatView>& seats);
    using QWidget::show;
    QList<int> selectedSeats() const { return m_selectedSeats; }
    void selectSeats(const QList<int>& seats);
    SeatCard* card(int seat) const { return m_cards.value(seat); }

Q_SIGNALS:
    void selectedSeatsChanged();
    /// Asks to move one student's card to the position of another's. `seat` and `other` are the students' roster
    /// numbers.
    void moveRequested(int seat, int other);
    /// Emitted when the keyboard or a drag moves to `card`, which should be scrolled into view.
    void scrollToCardRequested(QWidget* card);

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void layOutCards();
    void onCardClicked(int seat);
    bool handleArrowKey(int seat, const QKeyEvent& key);
    // Drag handling, from mouse press to release.
    bool handleDragMove(SeatCard& card, const QMouseEvent& mouse);
    /// Moves the student card that is being dragged to the grid cell under the point `at`. The other cards shift to
    /// make room.
    void previewDropAt(const QPoint& at);
    void endDrag(bool commit);
    QRect cellRect(int index) const;

    QMap<int, SeatCard*> m_cards;
    /// `m_order` has the seat numbers of all students, in display order. `m_selectedSeats` has the seat numbers of the
    /// selected students.
    QList<int> m_order, m_selectedSeats;
    int m_columns = 1;
    bool m_isCompact = false; ///< True if the students' cards are drawn in compact size, because the class is large.

    struct Drag {
        int seat = 0;
        QPoint grabOffset; ///< Position of the mouse press within the card.
        bool hasBegun = false;
        QList<int> originalOrder; ///< The order of the students' cards before the drag, as roster numbers.
    };
    /// The state of dragging a student's card to another position. `m_drag.seat` is 0 if no card is being dragged.
    Drag m_drag;
};

} // namespace halab::app
