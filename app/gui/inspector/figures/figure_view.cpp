#include "gui/inspector/figures/figure_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/shown_text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int cellRoom = 26; ///< The total horizontal padding of a cell, in pixels.
constexpr int cellSpare = 6; ///< The part of figureCellPadding that is dropped when space is tight.

} // namespace

void FigureModel::show(const FigureTable& table)
{
    if (table == m_table)
        return;
    // If the shape is unchanged, avoid a model reset, which would lose the selection and a screen reader's position.
    if (table.head == m_table.head && table.rows.size() == m_table.rows.size()) {
        m_table = table;
        if (!table.rows.isEmpty())
            Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
        return;
    }
    beginResetModel();
    m_table = table;
    endResetModel();
}

int FigureModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_table.head.size());
}

QVariant FigureModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= m_table.rows.size())
        return {};
    const auto& row = m_table.rows[index.row()];
    const auto& colors = Theme::instance().colors();
    switch (role) {
    case Qt::DisplayRole:
        return shownLine(row.cells.value(index.column()));
    case Qt::ToolTipRole:
    case Qt::AccessibleDescriptionRole:
        return shownText(row.toolTip);
    case Qt::TextAlignmentRole:
        return int((m_table.numbers.contains(index.column()) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    case Qt::ForegroundRole:
        return row.isFaint ? colors.muted : colors.text;
    case Qt::BackgroundRole:
        return row.isMarked ? QVariant(Theme::instance().soft(colors.pending)) : QVariant();
    case Qt::FontRole:
        return row.isMarked ? Theme::font(1, QFont::DemiBold) : Theme::font();
    default:
        return {};
    }
}

QVariant FigureModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::DisplayRole)
        return shownLine(m_table.head.value(section));
    if (role == Qt::TextAlignmentRole)
        return int((m_table.numbers.contains(section) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    return {};
}

FigureView::FigureView(const QString& accessibleName, QWidget* parent)
    : QTableView(parent)
    , m_model(new FigureModel(this))
{
    setAccessibleName(accessibleName);
    setModel(m_model);
    makeRowTable(*this);
    setEditTriggers(NoEditTriggers);
    setTextElideMode(Qt::ElideRight);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setTextElideMode(Qt::ElideRight);
    connect(this, &QTableView::clicked, this, [this](const QModelIndex& index) { Q_EMIT opened(index.row()); });
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, this,
        [this](const QModelIndex& index) { Q_EMIT currentRowChanged(index.row()); });
    connect(&Theme::instance(), &Theme::changed, this, &FigureView::fit);
}

void FigureView::show(const FigureTable& table)
{
    if (table == m_model->table())
        return;
    m_model->show(table);
    setAccessibleDescription(shownText(table.spoken()));
    fit();
}

void FigureView::setCurrent(int row)
{
    const QSignalBlocker quiet(selectionModel());
    if (row < 0) {
        selectionModel()->clear();
    } else if (row < m_model->rowCount()) {
        const auto index = m_model->index(row, 0);
        selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        scrollTo(index);
    }
    viewport()->update();
}

int FigureView::widthOf(int column) const
{
    const QFontMetrics metrics(Theme::font(1, QFont::DemiBold));
    int width = metrics.horizontalAdvance(m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
    for (int row = 0; row < m_model->rowCount(); ++row)
        width = std::max(width, metrics.horizontalAdvance(m_model->index(row, column).data().toString()));
    return width + cellRoom;
}

void FigureView::fit()
{
    const int row = QFontMetrics(Theme::font()).height() + 9;
    verticalHeader()->setMinimumSectionSize(row);
    verticalHeader()->setDefaultSectionSize(row);
    const int columns = m_model->columnCount(), wide = m_model->table().wide;
    const int room = viewport()->width();
    int needed = 0;
    for (int column = 0; column < columns; ++column)
        needed += widthOf(column);
    // Elide text only if the columns don't fit, and reduce their padding first.
    const bool isTight = needed > room;
    QList<int> widths;
    int left = room;
    for (int column = 0; column < columns; ++column) {
        widths << (column == wide ? 0
                : isTight         ? std::min(widthOf(column) - cellSpare, room * 2 / 5)
                                  : widthOf(column));
        left -= widths.last();
    }
    if (columns == 0)
        return updateGeometry();
    const QFontMetrics metrics(Theme::font(1, QFont::DemiBold));
    const auto head = m_model->headerData(wide, Qt::Horizontal, Qt::DisplayRole).toString();
    const int least = std::min(metrics.horizontalAdvance(head) + cellRoom, room * 2 / 5);
    for (; left < least; ++left)
        --*std::ranges::max_element(widths);
    widths[wide] = left;
    for (int column = 0; column < columns; ++column)
        setColumnWidth(column, widths[column]);
    updateGeometry();
}

QSize FigureView::sizeHint() const
{
    const int head = horizontalHeader()->sizeHint().height();
    const int rows = std::min(m_model->rowCount(), rowsShown) * verticalHeader()->defaultSectionSize();
    return {240, head + rows + (2 * frameWidth()) + 4};
}

QSize FigureView::minimumSizeHint() const { return {120, sizeHint().height()}; }

void FigureView::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        fit();
}

/// Keeps Qt from selecting the first row when the table gets the focus. Rows are selected with the arrow keys.
void FigureView::focusInEvent(QFocusEvent* event)
{
    const QSignalBlocker quiet(selectionModel());
    const bool hadCurrent = currentIndex().isValid();
    QTableView::focusInEvent(event);
    if (!hadCurrent)
        selectionModel()->clear();
}

void FigureView::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::Copy))
        QGuiApplication::clipboard()->setText(m_model->table().toCsv());
    else if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && currentIndex().isValid())
        Q_EMIT opened(currentIndex().row());
    else
        QTableView::keyPressEvent(event);
}

} // namespace halab::app
