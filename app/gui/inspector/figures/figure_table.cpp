#include "gui/inspector/figures/figure_table.h"

namespace halab::app {

namespace {

QString csvCell(QString cell)
{
    bool isNumber = false;
    (void)cell.toDouble(&isNumber);
    if (!isNumber && !cell.isEmpty() && QStringLiteral("=+-@\t\r").contains(cell.front()))
        cell.prepend(u'\'');
    if (!cell.contains(u'"') && !cell.contains(u',') && !cell.contains(u'\n') && !cell.contains(u'\r'))
        return cell;
    return u'"' + cell.replace(u'"', QStringLiteral("\"\"")) + u'"';
}

QString csvLine(const QStringList& cells)
{
    QStringList out;
    for (const auto& cell : cells)
        out << csvCell(cell);
    return out.join(u',') + QStringLiteral("\r\n");
}

} // namespace

QString FigureTable::toCsv() const
{
    auto out = csvLine(headers);
    for (const auto& row : rows)
        out += csvLine(row.cells);
    return out;
}

QString FigureTable::accessibleText() const
{
    QStringList lines;
    for (const auto& row : rows)
        lines << (row.toolTip.isEmpty() ? row.cells.join(QStringLiteral(", ")) : row.toolTip);
    return lines.join(QStringLiteral(".\n"));
}

} // namespace halab::app
