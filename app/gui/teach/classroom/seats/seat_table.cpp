#include "gui/teach/classroom/seats/seat_table.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_table.h"

#include <QContextMenuEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScopedValueRollback>
#include <QSortFilterProxyModel>

#include <algorithm>
#include <utility>

namespace halab::app {

void SeatModel::show(const QList<SeatView>& seats)
{
    if (seats == m_seats)
        return;
    const bool hasSameSeats = std::ranges::equal(seats, m_seats, {}, &SeatView::number, &SeatView::number);
    if (!hasSameSeats)
        beginResetModel();
    m_seats = seats;
    if (!hasSameSeats)
        endResetModel();
    else
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

QString SeatModel::text(const SeatView& seat, int column)
{
    switch (column) {
    case Number:
        return QString::number(seat.number);
    case Name:
        return seat.name;
    case Step:
        if (seat.steps == 0 || seat.step < 0)
            return seat.title;
        return QStringLiteral("%1/%2  %3").arg(std::min(seat.step + 1, seat.steps)).arg(seat.steps).arg(seat.title);
    case Points:
        return QString::number(seat.points);
    case State:
        return seat.stateText();
    case RecentActivity:
        return seat.recentActivity.value(seat.recentActivity.size() - 1);
    default:
        return {};
    }
}

/// Returns the value by which a student's row is sorted in `column`. The State column sorts by urgency, with blocked
/// students first and stuck students next. Within a state, the student with the most `minutes` comes first.
QVariant SeatModel::sortKey(const SeatView& seat, int column)
{
    constexpr int minutesMax = 10'000;
    switch (column) {
    case Number:
        return seat.number;
    case Step:
        return seat.step;
    case Points:
        return seat.points;
    case State:
        return int(seat.state) * minutesMax - std::min(seat.minutes, minutesMax - 1);
    default:
        return text(seat, column);
    }
}

/// Returns the text alignment of `column`: right for the seat number and the points, otherwise left.
int SeatModel::alignmentOf(int column)
{
    return int((column == Number || column == Points ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
}

QVariant SeatModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= m_seats.size())
        return {};
    const auto& seat = m_seats[index.row()];
    switch (role) {
    case Qt::DisplayRole:
        return text(seat, index.column());
    case sortRole:
        return sortKey(seat, index.column());
    case Qt::ToolTipRole:
        return seat.recentActivity.join(u'\n');
    case Qt::TextAlignmentRole:
        return alignmentOf(index.column());
    case Qt::ForegroundRole:
        if (index.column() == State && seat.needsHelp())
            return Theme::instance().colors().pending;
        if (index.column() == State && seat.state == SeatView::State::Done)
            return Theme::instance().colors().ok;
        return {};
    default:
        return {};
    }
}

QVariant SeatModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::TextAlignmentRole)
        return alignmentOf(section);
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Seat"), tr("Name"), tr("Step"), tr("Points"), tr("State"), tr("Recently")}.value(section);
}

SeatTable::SeatTable(QWidget* parent)
    : QTableView(parent)
    , m_model(new SeatModel(this))
    , m_sorted(new QSortFilterProxyModel(this))
{
    setObjectName(QStringLiteral("seatTable"));
    setAccessibleName(tr("Seats"));
    m_sorted->setSourceModel(m_model);
    m_sorted->setSortRole(SeatModel::sortRole);
    m_sorted->setSortLocaleAware(true);
    setModel(m_sorted);
    configureRowTable(*this);
    setSelectionMode(ExtendedSelection);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // the page scrolls
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    // columns with long texts share the remaining width
    for (const int column : {SeatModel::Name, SeatModel::Step, SeatModel::RecentActivity})
        horizontalHeader()->setSectionResizeMode(column, QHeaderView::Stretch);
    horizontalHeader()->setSortIndicatorClearable(true); // a third click restores the seating order
    horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    setSortingEnabled(true);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, &SeatTable::onSelectionChanged);
    connect(&Theme::instance(), &Theme::changed, this, &SeatTable::updateHeight);
    updateHeight();
}

/// Makes the table exactly as tall as its rows.
void SeatTable::updateHeight()
{
    const int row = QFontMetrics(Theme::font()).height() + 11;
    verticalHeader()->setMinimumSectionSize(row);
    verticalHeader()->setDefaultSectionSize(row);
    setFixedHeight(horizontalHeader()->sizeHint().height() + row * m_sorted->rowCount() + 2 * frameWidth() + 4);
}

void SeatTable::show(const QList<SeatView>& seats)
{
    const int currentSeat = seatOf(currentIndex().row());
    {
        const QScopedValueRollback guard(m_isSyncingSelection, true);
        m_model->show(seats);
    }
    updateHeight();
    // the model was reset
    if (const auto row = this->seats().indexOf(currentSeat); row >= 0 && !currentIndex().isValid())
        selectionModel()->setCurrentIndex(m_sorted->index(int(row), 0), QItemSelectionModel::NoUpdate);
    selectSeats(std::exchange(m_selectedSeats, {}));
}

int SeatTable::seatOf(int row) const { return m_model->seatAt(m_sorted->mapToSource(m_sorted->index(row, 0)).row()); }

QList<int> SeatTable::seats() const
{
    QList<int> seats;
    for (int row = 0; row < m_sorted->rowCount(); ++row)
        seats << seatOf(row);
    return seats;
}

void SeatTable::selectSeats(const QList<int>& seats)
{
    if (seats == m_selectedSeats)
        return;
    m_selectedSeats = seats;
    const QScopedValueRollback guard(m_isSyncingSelection, true);
    QItemSelection rows;
    for (int row = 0; row < m_sorted->rowCount(); ++row)
        if (seats.contains(seatOf(row)))
            rows.select(m_sorted->index(row, 0), m_sorted->index(row, SeatModel::ColumnCount - 1));
    selectionModel()->select(rows, QItemSelectionModel::ClearAndSelect);
}

void SeatTable::onSelectionChanged()
{
    if (m_isSyncingSelection)
        return;
    QList<int> selected;
    const auto rows = selectionModel()->selectedRows();
    for (const auto& index : rows)
        selected << seatOf(index.row());
    m_selectedSeats = selected;
    Q_EMIT selectedSeatsChanged(selected);
}

void SeatTable::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    if (current.isValid() && hasFocus())
        Q_EMIT scrollToRowRequested(visualRect(current).translated(0, horizontalHeader()->height()));
}

/// Opens the sort menu on the Menu key or Shift+F10. Passes Esc and printable keys on to the page's shortcuts, instead
/// of using them for the table's keyboard search.
void SeatTable::keyPressEvent(QKeyEvent* event)
{
    const bool isPrintable =
        !event->text().isEmpty() && event->text().front().isPrint() && event->key() != Qt::Key_Space;
    if (event->key() == Qt::Key_Menu || (event->key() == Qt::Key_F10 && event->modifiers() == Qt::ShiftModifier))
        showSortMenu(viewport()->mapToGlobal(visualRect(currentIndex()).bottomLeft()));
    else if ((isPrintable && event->modifiers() == Qt::NoModifier) || event->key() == Qt::Key_Escape)
        event->ignore();
    else
        QTableView::keyPressEvent(event);
}

/// Hides the column with the students' recent activity if the table is narrow. The tooltip still shows that activity.
void SeatTable::resizeEvent(QResizeEvent* event)
{
    constexpr int fullWidthMin = 60; // in characters
    setColumnHidden(SeatModel::RecentActivity, width() < fullWidthMin * Theme::letter());
    QTableView::resizeEvent(event);
}

void SeatTable::contextMenuEvent(QContextMenuEvent* event) { showSortMenu(event->globalPos()); }

void SeatTable::showSortMenu(const QPoint& globalPosition)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(QStringLiteral("seatSorting"));
    for (int column = 0; column < SeatModel::ColumnCount; ++column) {
        const auto title = m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        menu->addAction(tr("Sort by: %1").arg(title), this, [this, column] {
            const auto* header = horizontalHeader();
            const bool isAlreadyAscending =
                header->sortIndicatorSection() == column && header->sortIndicatorOrder() == Qt::AscendingOrder;
            sortByColumn(column, isAlreadyAscending ? Qt::DescendingOrder : Qt::AscendingOrder);
        });
    }
    menu->addSeparator();
    menu->addAction(tr("Seating order"), this, [this] { sortByColumn(-1, Qt::AscendingOrder); });
    menu->popup(globalPosition);
}

} // namespace halab::app
