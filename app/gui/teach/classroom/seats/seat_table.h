#pragma once

// The students of a class as a table. The table is an alternative to the cards, for large classes, keyboard users and
// screen readers. Clicking a column header sorts by that column, and a third click restores the seating order. The
// context menu has the same sorting commands.

#include "gui/teach/classroom/seats/seat_view.h"

#include <QAbstractTableModel>
#include <QTableView>

class QSortFilterProxyModel;

namespace halab::app {

/// Table model with one row per student in the class.
class SeatModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Number, Name, Step, Points, State, RecentActivity, ColumnCount };
    static constexpr int sortRole = Qt::UserRole;

    using QAbstractTableModel::QAbstractTableModel;

    void show(const QList<SeatView>& seats);
    /// Returns the seat number that identifies the student in `row`, or 0 if there is no such row.
    int seatAt(int row) const { return row >= 0 && row < m_seats.size() ? m_seats[row].number : 0; }

    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : int(m_seats.size()); }
    int columnCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    static QString text(const SeatView& seat, int column);
    static int alignmentOf(int column);
    static QVariant sortKey(const SeatView& seat, int column);

    QList<SeatView> m_seats;
};

/// The sortable view of a SeatModel.
class SeatTable : public QTableView {
    Q_OBJECT

public:
    explicit SeatTable(QWidget* parent = nullptr);

    void show(const QList<SeatView>& seats);
    using QWidget::show;
    void selectSeats(const QList<int>& seats);
    QList<int> seats() const; ///< Returns the seat numbers in display order.

Q_SIGNALS:
    void selectedSeatsChanged(const QList<int>& seats);
    /// Emitted when the keyboard moves to `row`, which should be scrolled into view.
    void scrollToRowRequested(const QRect& row);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

private:
    int seatOf(int row) const;
    void onSelectionChanged();
    void showSortMenu(const QPoint& globalPosition);
    void updateHeight();

    SeatModel* m_model;
    QSortFilterProxyModel* m_sorted;
    QList<int> m_selectedSeats;
    /// True while the selection is changed by code, which must not emit selectedSeatsChanged().
    bool m_isSyncingSelection = false;
};

} // namespace halab::app
