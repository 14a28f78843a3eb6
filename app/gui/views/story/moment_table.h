#pragma once

// The moments of a story as a table: the full twin of its picture, with the source of each.

#include "explain/story.h"

#include <QAbstractTableModel>
#include <QTableView>

namespace halab::app {

class MomentModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Time, Node, What, How, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    /// `folder`: of the logs, which need not be named each time.
    void show(std::vector<explain::Moment> moments, const QString& folder);
    /// "03:14:23.000  alertmanager-2  waited …  concluded: …"
    QString line(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QString sourceOf(const explain::Moment& moment) const;

    std::vector<explain::Moment> m_moments;
    QString m_folder;
};

class MomentTable : public QTableView {
    Q_OBJECT

public:
    explicit MomentTable(QWidget* parent = nullptr);

    void show(const std::vector<explain::Moment>& moments, const QString& folder);
    /// −1: none.
    void choose(int moment);
    /// What was observed, or what was concluded, may be left out.
    void setShown(bool observed, bool concluded);
    void copyRow() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void chosenChanged(int moment);
    void opened(int moment); ///< by a double click, or Enter

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitColumns();
    int heightOf(int rows) const;

    MomentModel* m_model;
    std::vector<bool> m_areObserved;
};

} // namespace halab::app
