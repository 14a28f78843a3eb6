#include "gui/inspector/figures/figure_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int figureCellPadding = 26; ///< The total horizontal padding of a cell, in pixels.
constexpr int optionalCellPadding = 6; ///< The part of figureCellPadding that is dropped when space is tight.

} // namespace

void FigureModel::setTable(const FigureTable& table)
{
    if (table == m_table)
        return;
    // If the shape is unchanged, avoid a model reset, which would lose the selection and a screen reader's position.
    if (table.headers == m_table.headers && table.rows.size() == m_table.rows.size()) {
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
    return parent.isValid() ? 0 : int(m_table.headers.size());
}

QVariant FigureModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= m_table.rows.size())
        return {};
    const auto& row = m_table.rows[index.row()];
    const auto& colors = Theme::instance().colors();
    switch (role) {
    case Qt::DisplayRole:
        return sanitizeLine(row.cells.value(index.column()));
    case Qt::ToolTipRole:
    case Qt::AccessibleDescriptionRole:
        return sanitizeText(row.toolTip);
    case Qt::TextAlignmentRole:
        return int(
            (m_table.numericColumns.contains(index.column()) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    case Qt::ForegroundRole:
        return row.isDimmed ? colors.muted : colors.text;
    case Qt::BackgroundRole:
        return row.isHighlighted ? QVariant(Theme::instance().soft(colors.pending)) : QVariant();
    case Qt::FontRole:
        return row.isHighlighted ? Theme::font(1, QFont::DemiBold) : Theme::font();
    default:
        return {};
    }
}

QVariant FigureModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::DisplayRole)
        return sanitizeLine(m_table.headers.value(section));
    if (role == Qt::TextAlignmentRole)
        return int((m_table.numericColumns.contains(section) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    return {};
}

FigureView::FigureView(const QString& accessibleName, QWidget* parent)
    : QTableView(parent)
    , m_model(new FigureModel(this))
{
    setAccessibleName(accessibleName);
    setModel(m_model);
    configureRowTable(*this);
    setEditTriggers(NoEditTriggers);
    setTextElideMode(Qt::ElideRight);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setTextElideMode(Qt::ElideRight);
    connect(this, &QTableView::clicked, this, [this](const QModelIndex& index) { Q_EMIT rowActivated(index.row()); });
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, this,
        [this](const QModelIndex& index) { Q_EMIT currentRowChanged(index.row()); });
    connect(&Theme::instance(), &Theme::changed, this, &FigureView::fitRowsAndColumns);
}

void FigureView::show(const FigureTable& table)
{
    if (table == m_model->table())
        return;
    m_model->setTable(table);
    setAccessibleDescription(sanitizeText(table.accessibleText()));
    fitRowsAndColumns();
}

void FigureView::setCurrentRow(int row)
{
    const QSignalBlocker blocker(selectionModel());
    if (row < 0) {
        selectionModel()->clear();
    } else if (row < m_model->rowCount()) {
        const auto index = m_model->index(row, 0);
        selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        scrollTo(index);
    }
    viewport()->update();
}

int FigureView::preferredColumnWidth(int column) const
{
    const QFontMetrics metrics(Theme::font(1, QFont::DemiBold));
    int width = metrics.horizontalAdvance(m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
    for (int row = 0; row < m_model->rowCount(); ++row)
        width = std::max(width, metrics.horizontalAdvance(m_model->index(row, column).data().toString()));
    return width + figureCellPadding;
}

int FigureView::preferredWidth() const
{
    int width = 0;
    for (int column = 0; column < m_model->columnCount(); ++column)
        width += preferredColumnWidth(column);
    return width;
}

void FigureView::fitRowsAndColumns()
{
    const int rowHeight = QFontMetrics(Theme::font()).height() + 9;
    verticalHeader()->setMinimumSectionSize(rowHeight);
    verticalHeader()->setDefaultSectionSize(rowHeight);
    const int columns = m_model->columnCount(), stretchColumn = m_model->table().stretchColumn;
    const int availableWidth = viewport()->width();

    // Elide text only if the columns don't fit, and reduce their padding first.
    const bool isTight = preferredWidth() > availableWidth;
    QList<int> widths;
    int remaining = availableWidth;
    for (int column = 0; column < columns; ++column) {
        widths << (column == stretchColumn ? 0
                : isTight ? std::min(preferredColumnWidth(column) - optionalCellPadding, availableWidth * 2 / 5)
                          : preferredColumnWidth(column));
        remaining -= widths.last();
    }
    if (columns == 0)
        return updateGeometry();
    const QFontMetrics metrics(Theme::font(1, QFont::DemiBold));
    const auto head = m_model->headerData(stretchColumn, Qt::Horizontal, Qt::DisplayRole).toString();
    const int stretchWidthMin = std::min(metrics.horizontalAdvance(head) + figureCellPadding, availableWidth * 2 / 5);
    for (; remaining < stretchWidthMin; ++remaining)
        --*std::ranges::max_element(widths);
    widths[stretchColumn] = remaining;
    for (int column = 0; column < columns; ++column)
        setColumnWidth(column, widths[column]);
    updateGeometry();
}

QSize FigureView::sizeHint() const
{
    const int head = horizontalHeader()->sizeHint().height();
    const int rows = std::min(m_model->rowCount(), visibleRowsMax) * verticalHeader()->defaultSectionSize();
    return {240, head + rows + (2 * frameWidth()) + 4};
}

QSize FigureView::minimumSizeHint() const { return {120, sizeHint().height()}; }

void FigureView::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        fitRowsAndColumns();
}

/// Keeps Qt from selecting the first row when the table gets the focus. Rows are selected with the arrow keys.
void FigureView::focusInEvent(QFocusEvent* event)
{
    const QSignalBlocker blocker(selectionModel());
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
        Q_EMIT rowActivated(currentIndex().row());
    else
        QTableView::keyPressEvent(event);
}

} // namespace halab::app
