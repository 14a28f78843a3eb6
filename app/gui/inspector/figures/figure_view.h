#pragma once

#include "gui/inspector/figures/figure_table.h"

#include <QAbstractTableModel>
#include <QTableView>

namespace halab::app {

class FigureModel : public QAbstractTableModel {
    Q_OBJECT

public:
    using QAbstractTableModel::QAbstractTableModel;

    void show(const FigureTable& table);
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

/// A table of figures as high as its rows. Ctrl+C copies it; a click or Enter opens a row.
class FigureView : public QTableView {
    Q_OBJECT

public:
    explicit FigureView(const QString& accessibleName, QWidget* parent = nullptr);

    void show(const FigureTable& table);
    using QTableView::show;
    const FigureTable& table() const { return m_model->table(); }
    /// Marks a row; −1: none.
    void setCurrent(int row);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

    static constexpr int rowsShown = 16; ///< more are scrolled to

Q_SIGNALS:
    void currentRowChanged(int row); ///< by the student
    void opened(int row);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    void fit();
    int widthOf(int column) const;

    FigureModel* m_model;
};

} // namespace halab::app
