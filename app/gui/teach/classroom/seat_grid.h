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
    QList<int> chosen() const { return m_chosen; }
    void choose(const QList<int>& seats);
    SeatCard* card(int seat) const { return m_cards.value(seat); }

Q_SIGNALS:
    void chosenChanged();
    void moveWanted(int seat, int other); ///< Asks to move `seat` to the position of seat `other`.
    /// Emitted when the keyboard or a drag moves to `card`, which should be scrolled into view.
    void cardReached(QWidget* card);

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void place();
    void press(int seat);
    bool step(int seat, const QKeyEvent& key);
    // Drag handling, from mouse press to release.
    bool follow(SeatCard& card, const QMouseEvent& mouse);
    /// Moves the dragged seat to the cell at `at` and shifts the other cards.
    void makeRoom(const QPoint& at);
    void drop(bool isWanted);
    QRect placeAt(int index) const;

    QMap<int, SeatCard*> m_cards;
    /// Seat numbers in display order, and those that are selected.
    QList<int> m_order, m_chosen;
    int m_columns = 1;
    bool m_isBrief = false; ///< True for a large class.

    struct Drag {
        int seat = 0;
        QPoint grip; ///< Position of the mouse press within the card.
        bool hasBegun = false;
        QList<int> before; ///< The seat order before the drag.
    };
    Drag m_drag; ///< Its seat is 0 if nothing is being dragged.
};

} // namespace halab::app
