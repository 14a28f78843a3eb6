#include "gui/operate/drill/drill_table.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/shown_text.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>
#include <array>

namespace halab::app {

namespace drill_table {

using lab::drill::Cell, lab::drill::promises, lab::drill::Row;
using Verdict = Cell::Verdict;

/// The column that shows each row's worst cell. It replaces the promise columns in a narrow table.
constexpr int worstColumn = 1 + int(promises.size());

std::size_t worstOf(const Row& row)
{
    return std::size_t(std::ranges::max_element(row.cells, {}, &Cell::verdict) - row.cells.begin());
}

} // namespace drill_table

/// The model of DrillTable. It has one line per report row, plus a heading line between sections.
class DrillModel : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    /// Returns true if the set of rows changed, which resets the model.
    bool take(const std::vector<lab::drill::Row>& rows)
    {
        const auto title = &lab::drill::Row::title;
        if (std::ranges::equal(rows, m_rows, {}, title, title)) {
            m_rows = rows;
            if (!rows.empty())
                Q_EMIT dataChanged(index(0, 0), index(int(m_lines.size()) - 1, drill_table::worstColumn));
            return false;
        }
        beginResetModel();
        m_rows = rows;
        m_lines.clear();
        for (std::size_t i = 0; i < rows.size(); ++i) {
            if (i > 0 && rows[i].section != rows[i - 1].section)
                m_lines.push_back({.row = i, .isHeading = true});
            m_lines.push_back({.row = i, .isHeading = false});
        }
        endResetModel();
        return true;
    }

    /// Returns nullptr for a heading or an invalid line.
    const lab::drill::Row* rowAt(int line) const
    {
        const bool isRow = line >= 0 && line < int(m_lines.size()) && !m_lines[std::size_t(line)].isHeading;
        return isRow ? &m_rows[m_lines[std::size_t(line)].row] : nullptr;
    }

    const lab::drill::Cell* cellAt(const QModelIndex& at) const
    {
        const auto* row = rowAt(at.row());
        return row == nullptr || at.column() == 0 ? nullptr : &row->cells.at(promiseAt(*row, at.column()));
    }

    int rowCount(const QModelIndex& parent) const override { return parent.isValid() ? 0 : int(m_lines.size()); }
    int columnCount(const QModelIndex& parent) const override
    {
        return parent.isValid() ? 0 : drill_table::worstColumn + 1;
    }
    Qt::ItemFlags flags(const QModelIndex& at) const override
    {
        return rowAt(at.row()) != nullptr ? Qt::ItemIsEnabled | Qt::ItemIsSelectable : Qt::ItemFlags();
    }

    QVariant headerData(int column, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal)
            return {};
        if (role == Qt::TextAlignmentRole)
            return int(Qt::AlignVCenter | (column == 0 ? Qt::AlignLeft : Qt::AlignHCenter));
        const bool isPromise = column > 0 && column < drill_table::worstColumn;
        const auto promise = lab::drill::promises.at(isPromise ? std::size_t(column - 1) : 0);
        if (role == Qt::ToolTipRole && isPromise)
            return shownLine(meaningOf(promise));
        if (role != Qt::DisplayRole)
            return {};
        return isPromise  ? shownLine(titleOf(promise))
            : column == 0 ? DrillTable::tr("If this fails…")
                          : DrillTable::tr("Worst found");
    }

    QVariant data(const QModelIndex& at, int role) const override
    {
        const bool isSpoken = role == Qt::AccessibleTextRole || role == Qt::ToolTipRole;
        if (!at.isValid() || (role != Qt::DisplayRole && !isSpoken))
            return {};
        const auto* row = rowAt(at.row());
        if (row == nullptr)
            return at.column() == 0 ? shownLine(titleOf(m_rows[m_lines[std::size_t(at.row())].row].section))
                                    : QString();
        if (at.column() == 0)
            return shownLine(row->title);
        const auto& cell = *cellAt(at);
        const auto promise = shownLine(titleOf(lab::drill::promises.at(promiseAt(*row, at.column()))));
        const bool isWorst = at.column() == drill_table::worstColumn;
        const bool isFound = cell.verdict > drill_table::Verdict::Kept;
        const auto name = isWorst && !isFound ? QString() : promise + QStringLiteral(": ");
        if (!isSpoken)
            return !isWorst ? shownLine(cell.text) : isFound ? name + shownLine(cell.text) : QString();
        return QStringLiteral("%1. %2%3").arg(shownLine(row->title), name, drillCellText(cell));
    }

private:
    /// A table line: the report row at index `row`, or the heading of that row's section.
    struct Line {
        std::size_t row = 0;
        bool isHeading = false;
    };

    static std::size_t promiseAt(const lab::drill::Row& row, int column)
    {
        return column == drill_table::worstColumn ? drill_table::worstOf(row) : std::size_t(column - 1);
    }

    std::vector<lab::drill::Row> m_rows;
    std::vector<Line> m_lines;
};

namespace drill_table {

/// Paints a broken promise filled and an unavoidable violation outlined, with a text or symbol, so that colour is never
/// the only cue.
void paintCell(QPainter& painter, const QRectF& box, const Cell& cell, const QString& word)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const qreal letter = Theme::letter();
    const bool isBroken = cell.verdict == Verdict::Broken, isFound = cell.verdict > Verdict::Kept;
    if (isFound) {
        painter.setPen(isBroken ? colors.alert : colors.muted);
        painter.setBrush(isBroken ? colors.alert : colors.panel);
        painter.drawRoundedRect(
            QRectF(box.left() + 4, box.center().y() - 0.85 * letter, box.width() - 8, 1.7 * letter), 5, 5);
    }
    if (word.isEmpty() && (cell.verdict == Verdict::Kept || isFound)) {
        const QRectF place(box.center() - QPointF(letter, letter) / 2, QSizeF(letter, letter));
        const auto& ofFound = isBroken ? colors.panel : colors.muted;
        return drawSymbol(painter, place, isFound ? Symbol::Cross : Symbol::Check, isFound ? ofFound : colors.ok);
    }
    const auto sign = cell.verdict == Verdict::Waiting ? QString() : QStringLiteral("–");
    painter.setFont(Theme::font(12.0 / 13, QFont::DemiBold));
    painter.setPen(isBroken ? colors.panel : cell.verdict == Verdict::Kept ? colors.text : colors.muted);
    painter.drawText(box, Qt::AlignCenter,
        word.isEmpty() ? sign : painter.fontMetrics().elidedText(word, Qt::ElideRight, int(box.width()) - 10));
}

class CellPainter : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& at) const override
    {
        const auto& colors = Theme::instance().colors();
        const auto* model = static_cast<const DrillModel*>(at.model());
        const auto text = at.data().toString();
        const bool isHeading = model->rowAt(at.row()) == nullptr;
        painter->save();
        painter->setClipRect(option.rect);
        painter->setRenderHint(QPainter::Antialiasing);
        if (option.state.testFlag(QStyle::State_Selected))
            painter->fillRect(option.rect, colors.accentSoft);
        if (const auto* cell = model->cellAt(at)) {
            paintCell(*painter, option.rect, *cell, text);
        } else {
            const auto box = option.rect.adjusted(8, 0, -2, isHeading ? -2 : 0);
            painter->setFont(isHeading ? Theme::font(12.0 / 13, QFont::DemiBold) : Theme::font());
            painter->setPen(isHeading ? colors.muted : colors.text);
            painter->drawText(box, int(Qt::TextWordWrap) | int(isHeading ? Qt::AlignBottom : Qt::AlignVCenter), text);
        }
        if (option.state.testFlag(QStyle::State_HasFocus)) {
            painter->setPen(QPen(colors.accent, 2));
            painter->setBrush(Qt::NoBrush);
            painter->drawRoundedRect(option.rect.adjusted(1, 1, -1, -1), 6, 6);
        }
        painter->restore();
    }
};

} // namespace drill_table

QString drillCellText(const lab::drill::Cell& cell)
{
    using drill_table::Verdict;
    const auto verdict = cell.verdict == Verdict::Waiting ? DrillTable::tr("not tried yet")
        : cell.verdict == Verdict::NotJudged              ? DrillTable::tr("not judged")
        : cell.verdict == Verdict::Kept                   ? DrillTable::tr("kept")
        : cell.verdict == Verdict::Unavoidable            ? DrillTable::tr("cannot be avoided")
                                                          : DrillTable::tr("broken");
    return cell.text.empty() ? verdict : QStringLiteral("%1 (%2)").arg(verdict, shownLine(cell.text));
}

DrillTable::DrillTable(QWidget* parent)
    : QTableView(parent)
    , m_model(new DrillModel(this))
{
    setObjectName(QStringLiteral("drillTable"));
    setAccessibleName(tr("Failures and promises"));
    makeRowTable(*this);
    QTableView::setModel(m_model);
    setItemDelegate(new drill_table::CellPainter(this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    connect(&Theme::instance(), &Theme::changed, this, &DrillTable::arrange);
}

void DrillTable::showRows(const std::vector<lab::drill::Row>& rows)
{
    const int line = currentIndex().row(), column = currentIndex().column();
    const QSignalBlocker quiet(this);
    if (m_model->take(rows))
        setCurrentIndex(m_model->index(line, column));
    arrange();
}

void DrillTable::goToFinding(std::size_t finding)
{
    const QSignalBlocker quiet(this);
    for (int line = 0; line < m_model->rowCount({}); ++line)
        for (int column = 1; column < drill_table::worstColumn; ++column)
            if (const auto* cell = m_model->cellAt(m_model->index(line, column)); cell && cell->finding == finding)
                return setCurrentIndex(m_model->index(line, isColumnHidden(column) ? 0 : column));
}

const lab::drill::Row* DrillTable::currentRow() const { return m_model->rowAt(currentIndex().row()); }

std::optional<std::size_t> DrillTable::currentFinding() const
{
    if (const auto* cell = m_model->cellAt(currentIndex()); cell && cell->finding)
        return cell->finding;
    const auto* row = currentRow();
    return row != nullptr ? row->cells.at(drill_table::worstOf(*row)).finding : std::nullopt;
}

void DrillTable::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    Q_EMIT chosen();
}

void DrillTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    arrange();
}

/// Sizes each column to its contents. If that leaves too little space for the failure names, shows only the
/// worst-result column.
void DrillTable::arrange()
{
    using drill_table::worstColumn;
    constexpr int titleLetters = 12, cellLetters = 5, padding = 20;
    const int letter = Theme::letter(), lines = m_model->rowCount({});
    const QFontMetrics bold(Theme::font(12.0 / 13, QFont::DemiBold)), plain(Theme::font());
    std::array<int, worstColumn + 1> widths{};
    int promiseWidths = 0;
    for (int column = 1; column <= worstColumn; ++column) {
        int widest = plain.horizontalAdvance(m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
        for (int line = 0; line < lines; ++line)
            widest = std::max(widest, bold.horizontalAdvance(m_model->index(line, column).data().toString()));
        widths.at(std::size_t(column)) = std::max(widest + padding, cellLetters * letter);
        promiseWidths += column < worstColumn ? widths.at(std::size_t(column)) : 0;
    }
    const bool isNarrow = viewport()->width() < promiseWidths + titleLetters * letter;
    widths.front() = viewport()->width() - (isNarrow ? widths.back() : promiseWidths);
    for (int column = 0; column <= worstColumn; ++column) {
        setColumnHidden(column, column > 0 && (column == worstColumn) != isNarrow);
        setColumnWidth(column, widths.at(std::size_t(column)));
    }
    const QRect room(0, 0, widths.front() - 10, 0);
    for (int line = 0; line < lines; ++line) {
        const int text = plain.boundingRect(room, Qt::TextWordWrap, m_model->index(line, 0).data().toString()).height();
        setRowHeight(line, Theme::target(text + letter));
    }
}

} // namespace halab::app
