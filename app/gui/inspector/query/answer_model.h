#pragma once

// An answer as a table: a row a series, or a row a sample where a series has several. Nothing is copied but an order.

#include "base/time.h"
#include "gui/inspector/query/query_answer.h"

#include <QAbstractTableModel>

#include <vector>

namespace halab::app {

class AnswerModel : public QAbstractTableModel {
    Q_OBJECT

public:
    using QAbstractTableModel::QAbstractTableModel;

    /// More rows are not shown; the page says so.
    static constexpr int rowsMax = 100'000;

    void show(const QueryAnswerPtr& answer, Time labStart);
    void clear() { show({}, {}); }
    /// The labels in columns of their own, instead of the series' text in one.
    void setLabelColumns(bool columns);
    bool hasLabelColumns() const { return m_labelColumns; }
    int valueColumn() const;

    const AnswerSeries* seriesAt(int row) const; ///< null where there is no such row
    /// The rows as lines of columns divided by tabs, with a head.
    QString asText(const QList<int>& rows) const;
    QString asText() const; ///< of all

    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : int(m_order.size()); }
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// A negative column: the node's own order.
    void sort(int column, Qt::SortOrder order) override;

private:
    struct Row {
        int series = 0;
        int point = 0;
    };
    bool hasTimes() const;
    QString text(const Row& row, int column) const;
    void makeOrder();

    QueryAnswerPtr m_answer;
    Time m_labStart{};
    std::vector<Row> m_order;
    bool m_labelColumns = false;
    int m_sortColumn = -1;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
};

} // namespace halab::app
