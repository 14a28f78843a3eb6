#include "gui/inspector/query/answer_model.h"

#include "gui/inspector/query/query_range.h"
#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace halab::app {

namespace {

/// NaN comes last in both directions.
bool answerValueLess(double a, double b, bool descending)
{
    if (std::isnan(a) || std::isnan(b))
        return !std::isnan(a) && std::isnan(b);
    return descending ? b < a : a < b;
}

} // namespace

void AnswerModel::show(const QueryAnswerPtr& answer, Time labStart)
{
    beginResetModel();
    m_answer = answer;
    m_labStart = labStart;
    makeOrder();
    endResetModel();
}

void AnswerModel::setLabelColumns(bool columns)
{
    if (columns == m_labelColumns)
        return;
    beginResetModel();
    m_labelColumns = columns;
    m_sortColumn = -1;
    makeOrder();
    endResetModel();
}

void AnswerModel::makeOrder()
{
    m_order.clear();
    if (!m_answer || !m_answer->error.isEmpty())
        return;
    for (int i = 0; i < m_answer->series.size(); ++i)
        for (int p = 0; p < m_answer->series[i].points.size() && m_order.size() < rowsMax; ++p)
            m_order.push_back({i, p});
    if (m_sortColumn < 0 || m_sortColumn >= columnCount())
        return;
    const bool descending = m_sortOrder == Qt::DescendingOrder;
    const int value = valueColumn();
    std::stable_sort(m_order.begin(), m_order.end(), [&](const Row& a, const Row& b) {
        const auto& first = m_answer->series[a.series].points[a.point];
        const auto& second = m_answer->series[b.series].points[b.point];
        if (m_sortColumn == value)
            return answerValueLess(first.y(), second.y(), descending);
        if (m_sortColumn > value)
            return descending ? second.x() < first.x() : first.x() < second.x();
        const int order = text(a, m_sortColumn).compare(text(b, m_sortColumn));
        return descending ? order > 0 : order < 0;
    });
}

void AnswerModel::sort(int column, Qt::SortOrder order)
{
    if (column == m_sortColumn && order == m_sortOrder)
        return;
    Q_EMIT layoutAboutToBeChanged();
    m_sortColumn = column;
    m_sortOrder = order;
    makeOrder();
    Q_EMIT layoutChanged();
}

bool AnswerModel::hasTimes() const { return m_answer && m_answer->type == QueryAnswer::Type::Matrix; }

int AnswerModel::valueColumn() const { return m_labelColumns && m_answer && !m_answer->labelNames.isEmpty() ? int(m_answer->labelNames.size()) : 1; }

int AnswerModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : valueColumn() + 1 + (hasTimes() ? 1 : 0);
}

const AnswerSeries* AnswerModel::seriesAt(int row) const
{
    return row >= 0 && row < int(m_order.size()) ? &m_answer->series[m_order[std::size_t(row)].series] : nullptr;
}

QString AnswerModel::text(const Row& row, int column) const
{
    const auto& series = m_answer->series[row.series];
    const auto& point = series.points[row.point];
    const int value = valueColumn();
    if (column == value)
        return row.point < series.values.size() ? series.values[row.point] : valueText(point.y());
    if (column > value)
        return momentText(point.x(), m_labStart, true);
    return m_labelColumns && !m_answer->labelNames.isEmpty() ? series.label(m_answer->labelNames[column]) : series.text;
}

QVariant AnswerModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= int(m_order.size()))
        return {};
    const auto& row = m_order[std::size_t(index.row())];
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
    case Qt::ToolTipRole:
        return sanitizeLine(text(row, index.column()));
    case Qt::TextAlignmentRole:
        return index.column() >= valueColumn() ? int(Qt::AlignRight | Qt::AlignVCenter) : int(Qt::AlignLeft | Qt::AlignVCenter);
    default:
        return {};
    }
}

QVariant AnswerModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    const int value = valueColumn();
    if (role == Qt::TextAlignmentRole)
        return section >= value ? int(Qt::AlignRight | Qt::AlignVCenter) : int(Qt::AlignLeft | Qt::AlignVCenter);
    if (role != Qt::DisplayRole)
        return {};
    if (section == value)
        return tr("Value");
    if (section > value)
        return tr("Time");
    return m_labelColumns && m_answer && !m_answer->labelNames.isEmpty() ? m_answer->labelNames.value(section) : tr("Series");
}

QString AnswerModel::asText(const QList<int>& rows) const
{
    QString out;
    const auto line = [&](const auto& cell) {
        for (int column = 0; column < columnCount(); ++column)
            out += (column > 0 ? QStringLiteral("\t") : QString()) +
                QString(cell(column)).replace(u'\t', u' ').replace(u'\n', u' ');
        out += u'\n';
    };
    line([&](int column) { return headerData(column, Qt::Horizontal, Qt::DisplayRole).toString(); });
    for (const int row : rows)
        line([&](int column) { return text(m_order[std::size_t(row)], column); });
    return out;
}

QString AnswerModel::asText() const
{
    QList<int> rows(rowCount());
    std::iota(rows.begin(), rows.end(), 0);
    return asText(rows);
}

} // namespace halab::app
