#pragma once

#include "gui/teach/classroom/seat_view.h"

#include <QList>
#include <QMap>
#include <QWidget>

class QKeyEvent;
class QMouseEvent;

namespace halab::app {

class SeatCard;

/// The seats of the class in rows. Cards change in place, so that the one with the keyboard keeps it. A click chooses
/// one seat, with Ctrl several; arrows go from seat to seat. A card is dragged to where the seat stands in the room, or
/// goes there with Ctrl and the arrows; Esc puts back what is dragged.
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
    void moveWanted(int seat, int other); ///< to the other's place
    void cardReached(QWidget* card); ///< by the keyboard or a drag: it should be in sight

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void place();
    void press(int seat);
    bool step(int seat, const QKeyEvent& key);
    // A drag, from the press to the release.
    bool follow(SeatCard& card, const QMouseEvent& mouse);
    void makeRoom(const QPoint& at);
    void drop(bool isWanted);
    QRect placeAt(int index) const;

    QMap<int, SeatCard*> m_cards;
    QList<int> m_order, m_chosen;
    int m_columns = 1;
    bool m_isBrief = false; ///< the cards of a large class

    struct Drag {
        int seat = 0;
        QPoint grip; ///< within the card
        bool hasBegun = false;
        QList<int> before; ///< the order, as it was
    };
    Drag m_drag; ///< of no seat: nothing is dragged
};

} // namespace halab::app
