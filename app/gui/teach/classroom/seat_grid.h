#pragma once

#include "gui/teach/classroom/seat_view.h"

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
    void moveRequested(int seat, int other); ///< Asks to move `seat` to the position of seat `other`.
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
    /// Moves the dragged seat to the cell at `at` and shifts the other cards.
    void previewDropAt(const QPoint& at);
    void endDrag(bool commit);
    QRect cellRect(int index) const;

    QMap<int, SeatCard*> m_cards;
    /// Seat numbers in display order, and those that are selected.
    QList<int> m_order, m_selectedSeats;
    int m_columns = 1;
    bool m_isCompact = false; ///< True for a large class.

    struct Drag {
        int seat = 0;
        QPoint grabOffset; ///< Position of the mouse press within the card.
        bool hasBegun = false;
        QList<int> originalOrder; ///< The seat order before the drag.
    };
    Drag m_drag; ///< Its seat is 0 if nothing is being dragged.
};

} // namespace halab::app
