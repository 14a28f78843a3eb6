#include "gui/operate/drill/drill_table.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

using drill::DrillCell, drill::promises, drill::DrillRow;
using Verdict = DrillCell::Verdict;

/// The index of the column that shows each row's worst verdict. A narrow table shows this column instead of one column
/// per alerting guarantee (DrillPromise).
constexpr int worstColumn = 1 + int(promises.size());

std::size_t worstCellIndex(const DrillRow& row)
{
    return std::size_t(std::ranges::max_element(row.cells, {}, &DrillCell::verdict) - row.cells.begin());
}

} // namespace

/// The model of DrillTable. It has one line per report row, plus a heading line between sections.
class DrillModel : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    /// Replaces the rows. If the list of row titles changed, resets the model and returns true.
    bool setRows(const std::vector<drill::DrillRow>& rows)
    {
        const auto title = &drill::DrillRow::title;
        if (std::ranges::equal(rows, m_rows, {}, title, title)) {
            m_rows = rows;
            if (!rows.empty())
                Q_EMIT dataChanged(index(0, 0), index(int(m_lines.size()) - 1, worstColumn));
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

    /// Returns the report row at this table line, or nullptr for a heading or an invalid line.
    const drill::DrillRow* rowAt(int line) const
    {
        const bool isRow = line >= 0 && line < int(m_lines.size()) && !m_lines[std::size_t(line)].isHeading;
        return isRow ? &m_rows[m_lines[std::size_t(line)].row] : nullptr;
    }

    const drill::DrillCell* cellAt(const QModelIndex& modelIndex) const
    {
        const auto* row = rowAt(modelIndex.row());
        return row == nullptr || modelIndex.column() == 0 ? nullptr
                                                          : &row->cells.at(promiseIndexAt(*row, modelIndex.column()));
    }

    int rowCount(const QModelIndex& parent) const override { return parent.isValid() ? 0 : int(m_lines.size()); }
    int columnCount(const QModelIndex& parent) const override { return parent.isValid() ? 0 : worstColumn + 1; }
    Qt::ItemFlags flags(const QModelIndex& modelIndex) const override
    {
        return rowAt(modelIndex.row()) != nullptr ? Qt::ItemIsEnabled | Qt::ItemIsSelectable : Qt::ItemFlags();
    }

    QVariant headerData(int column, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal)
            return {};
        if (role == Qt::TextAlignmentRole)
            return int(Qt::AlignVCenter | (column == 0 ? Qt::AlignLeft : Qt::AlignHCenter));
        const bool isPromise = column > 0 && column < worstColumn;
        const auto promise = drill::promises.at(isPromise ? std::size_t(column - 1) : 0);
        if (role == Qt::ToolTipRole && isPromise)
            return sanitizeLine(describePromise(promise));
        if (role != Qt::DisplayRole)
            return {};
        return isPromise  ? sanitizeLine(titleOf(promise))
            : column == 0 ? DrillTable::tr("If this fails…")
                          : DrillTable::tr("Worst found");
    }

    QVariant data(const QModelIndex& modelIndex, int role) const override
    {
        const bool isDescription = role == Qt::AccessibleTextRole || role == Qt::ToolTipRole;
        if (!modelIndex.isValid() || (role != Qt::DisplayRole && !isDescription))
            return {};
        const auto* row = rowAt(modelIndex.row());
        if (row == nullptr)
            return modelIndex.column() == 0
                ? sanitizeLine(titleOf(m_rows[m_lines[std::size_t(modelIndex.row())].row].section))
                : QString();
        if (modelIndex.column() == 0)
            return sanitizeLine(row->title);
        const auto& cell = *cellAt(modelIndex);
        const auto promise = sanitizeLine(titleOf(drill::promises.at(promiseIndexAt(*row, modelIndex.column()))));
        const bool isWorst = modelIndex.column() == worstColumn;
        const bool isViolation = cell.verdict > Verdict::Kept;
        const auto name = isWorst && !isViolation ? QString() : promise + QStringLiteral(": ");
        if (!isDescription)
            return !isWorst ? sanitizeLine(cell.text) : isViolation ? name + sanitizeLine(cell.text) : QString();
        return QStringLiteral("%1. %2%3").arg(sanitizeLine(row->title), name, drillCellText(cell));
    }

private:
    /// One displayed row of the drill table. It shows the report row at index `row`. If `isHeading` is true, it shows
    /// the heading of that row's section instead.
    struct Line {
        std::size_t row = 0;
        bool isHeading = false;
    };

    static std::size_t promiseIndexAt(const drill::DrillRow& row, int column)
    {
        return column == worstColumn ? worstCellIndex(row) : std::size_t(column - 1);
    }

    std::vector<drill::DrillRow> m_rows;
    std::vector<Line> m_lines;
};

namespace {

/// Paints one verdict of the drill table. A broken guarantee gets a filled box, and an unavoidable violation gets an
/// outlined box. Both contain a text or symbol, so that colour is never the only cue.
void paintCell(QPainter& painter, const QRectF& box, const DrillCell& cell, const QString& text)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const qreal fontSize = Theme::letter();
    const bool isBroken = cell.verdict == Verdict::Broken, isViolation = cell.verdict > Verdict::Kept;
    if (isViolation) {
        painter.setPen(isBroken ? colors.alert : colors.muted);
        painter.setBrush(isBroken ? colors.alert : colors.panel);
        painter.drawRoundedRect(
            QRectF(box.left() + 4, box.center().y() - 0.85 * fontSize, box.width() - 8, 1.7 * fontSize), 5, 5);
    }
    if (text.isEmpty() && (cell.verdict == Verdict::Kept || isViolation)) {
        const QRectF symbolRect(box.center() - QPointF(fontSize, fontSize) / 2, QSizeF(fontSize, fontSize));
        const auto& violationColor = isBroken ? colors.panel : colors.muted;
        return drawSymbol(
            painter, symbolRect, isViolation ? Symbol::Cross : Symbol::Check, isViolation ? violationColor : colors.ok);
    }
    const auto placeholder = cell.verdict == Verdict::Waiting ? QString() : QStringLiteral("–");
    painter.setFont(Theme::font(12.0 / 13, QFont::DemiBold));
    painter.setPen(isBroken ? colors.panel : cell.verdict == Verdict::Kept ? colors.text : colors.muted);
    painter.drawText(box, Qt::AlignCenter,
        text.isEmpty() ? placeholder : painter.fontMetrics().elidedText(text, Qt::ElideRight, int(box.width()) - 10));
}

class DrillCellDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& modelIndex) const override
    {
        const auto& colors = Theme::instance().colors();
        const auto* model = static_cast<const DrillModel*>(modelIndex.model());
        const auto text = modelIndex.data().toString();
        const bool isHeading = model->rowAt(modelIndex.row()) == nullptr;
        painter->save();
        painter->setClipRect(option.rect);
        painter->setRenderHint(QPainter::Antialiasing);
        if (option.state.testFlag(QStyle::State_Selected))
            painter->fillRect(option.rect, colors.accentSoft);
        if (const auto* cell = model->cellAt(modelIndex)) {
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

} // namespace

QString drillCellText(const drill::DrillCell& cell)
{
    const auto verdict = cell.verdict == Verdict::Waiting ? DrillTable::tr("not tried yet")
        : cell.verdict == Verdict::NotEvaluated           ? DrillTable::tr("not judged")
        : cell.verdict == Verdict::Kept                   ? DrillTable::tr("kept")
        : cell.verdict == Verdict::Unavoidable            ? DrillTable::tr("cannot be avoided")
                                                          : DrillTable::tr("broken");
    return cell.text.empty() ? verdict : QStringLiteral("%1 (%2)").arg(verdict, sanitizeLine(cell.text));
}

DrillTable::DrillTable(QWidget* parent)
    : QTableView(parent)
    , m_model(new DrillModel(this))
{
    setObjectName(QStringLiteral("drillTable"));
    setAccessibleName(tr("Failures and promises"));
    configureRowTable(*this);
    QTableView::setModel(m_model);
    setItemDelegate(new DrillCellDelegate(this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    connect(&Theme::instance(), &Theme::changed, this, &DrillTable::updateSectionSizes);
}

void DrillTable::showRows(const std::vector<drill::DrillRow>& rows)
{
    const int line = currentIndex().row(), column = currentIndex().column();
    const QSignalBlocker blocker(this);
    if (m_model->setRows(rows))
        setCurrentIndex(m_model->index(line, column));
    updateSectionSizes();
}

void DrillTable::goToFinding(std::size_t finding)
{
    const QSignalBlocker blocker(this);
    for (int line = 0; line < m_model->rowCount({}); ++line)
        for (int column = 1; column < worstColumn; ++column)
            if (const auto* cell = m_model->cellAt(m_model->index(line, column)); cell && cell->findingIndex == finding)
                return setCurrentIndex(m_model->index(line, isColumnHidden(column) ? 0 : column));
}

const drill::DrillRow* DrillTable::currentRow() const { return m_model->rowAt(currentIndex().row()); }

std::optional<std::size_t> DrillTable::currentFinding() const
{
    if (const auto* cell = m_model->cellAt(currentIndex()); cell && cell->findingIndex)
        return cell->findingIndex;
    const auto* row = currentRow();
    return row != nullptr ? row->cells.at(worstCellIndex(*row)).findingIndex : std::nullopt;
}

void DrillTable::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    Q_EMIT cellSelectedByUser();
}

void DrillTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    updateSectionSizes();
}

/// Fits the columns and rows to their contents. If too little space remains for the failure names, the worst-result
/// column replaces the promise columns.
void DrillTable::updateSectionSizes()
{
    constexpr int titleWidthMin = 12, cellWidthMin = 5, padding = 20;
    const int fontSize = Theme::letter(), lines = m_model->rowCount({});
    const QFontMetrics bold(Theme::font(12.0 / 13, QFont::DemiBold)), plain(Theme::font());
    std::array<int, worstColumn + 1> widths{};
    int promiseWidths = 0;
    for (int column = 1; column <= worstColumn; ++column) {
        int widest = plain.horizontalAdvance(m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
        for (int line = 0; line < lines; ++line)
            widest = std::max(widest, bold.horizontalAdvance(m_model->index(line, column).data().toString()));
        widths.at(std::size_t(column)) = std::max(widest + padding, cellWidthMin * fontSize);
        promiseWidths += column < worstColumn ? widths.at(std::size_t(column)) : 0;
    }
    const bool isNarrow = viewport()->width() < promiseWidths + titleWidthMin * fontSize;
    widths.front() = viewport()->width() - (isNarrow ? widths.back() : promiseWidths);
    for (int column = 0; column <= worstColumn; ++column) {
        setColumnHidden(column, column > 0 && (column == worstColumn) != isNarrow);
        setColumnWidth(column, widths.at(std::size_t(column)));
    }
    const QRect titleBounds(0, 0, widths.front() - 10, 0);
    for (int line = 0; line < lines; ++line) {
        const int textHeight =
            plain.boundingRect(titleBounds, Qt::TextWordWrap, m_model->index(line, 0).data().toString()).height();
        setRowHeight(line, Theme::target(textHeight + fontSize));
    }
}

} // namespace halab::app
