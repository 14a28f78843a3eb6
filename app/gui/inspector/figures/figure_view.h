#pragma once

// The Qt model and view that display a FigureTable.

#include "gui/inspector/figures/figure_table.h"

#include <QAbstractTableModel>
#include <QTableView>

namespace halab::app {

class FigureModel : public QAbstractTableModel {
    Q_OBJECT

public:
    using QAbstractTableModel::QAbstractTableModel;

    void setTable(const FigureTable& table);
    const FigureTable& table() const { return m_table; }

    int rowCount(const QModelIndex& parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_table.rows.size());
    }
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    FigureTable m_table;
};

/// Shows a FigureTable, sized to fit its rows. Ctrl+C copies it as CSV; a click or Enter activates a row.
class FigureView : public QTableView {
    Q_OBJECT

public:
    explicit FigureView(const QString& accessibleName, QWidget* parent = nullptr);

    void show(const FigureTable& table);
    using QTableView::show;
    const FigureTable& table() const { return m_model->table(); }
    /// Selects a row without emitting currentRowChanged(). -1 clears the selection.
    void setCurrentRow(int row);

    int preferredWidth() const; ///< Returns the width at which no text is elided.
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

    static constexpr int visibleRowsMax = 16; ///< Maximum number of rows shown at once. Longer tables scroll.

Q_SIGNALS:
    /// Emitted when the user selects another table row, but not when code selects one.
    void currentRowChanged(int row);
    void rowActivated(int row);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    void fitRowsAndColumns();
    int preferredColumnWidth(int column) const;

    FigureModel* m_model;
};

} // namespace halab::app
