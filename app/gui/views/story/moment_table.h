#pragma once

// Lists the moments of a notification story with the source of each. It is the complete text equivalent of the story's
// diagram.

#include "explain/story.h"

#include <QAbstractTableModel>
#include <QTableView>

namespace halab::app {

/// Table model with one row for each moment of a story.
class MomentModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Time, Node, What, How, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    /// Replaces the rows. `logFolder` is the common prefix that is stripped from the log file names.
    void show(std::vector<explain::Moment> moments, const QString& folder);
    /// Returns a row as one line for the clipboard: "03:14:23.000 alertmanager-2 waited … concluded …".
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
    /// Selects the row with this index; -1 clears the selection.
    void choose(int moment);
    /// Shows or hides the directly observed moments and the concluded (inferred) ones.
    void setShown(bool observed, bool concluded);
    void copyRow() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void chosenChanged(int moment);
    void opened(int moment); ///< Emitted on a double click or Enter.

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
