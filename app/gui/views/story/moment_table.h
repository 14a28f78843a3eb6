#pragma once

// Lists the moments of a notification story with the source of each. It is the complete text equivalent of the story's
// diagram.

#include "explain/story.h"

#include <QAbstractTableModel>
#include <QTableView>

namespace halab::app {

/// Table model with one row for each event in the timeline of a NotificationStory.
class MomentModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Time, Node, Description, Evidence, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    /// Replaces the rows. `logFolder` is the common prefix that is stripped from the log file names.
    void setMoments(std::vector<explain::StoryTimelineEntry> moments, const QString& logFolder, halab::Time labStart);
    /// Returns a row as one line for the clipboard: "03:14:23.000 alertmanager-2 waited … concluded …".
    QString rowText(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QString sourceText(const explain::StoryTimelineEntry& moment) const;

    std::vector<explain::StoryTimelineEntry> m_moments;
    QString m_logFolder;
    halab::Time m_labStart = zeroTime; ///< zeroTime for log files, which use the time of day.
};

class MomentTable : public QTableView {
    Q_OBJECT

public:
    explicit MomentTable(QWidget* parent = nullptr);

    void setMoments(
        const std::vector<explain::StoryTimelineEntry>& moments, const QString& logFolder, halab::Time labStart);
    /// Selects the row with this index; -1 clears the selection.
    void selectMoment(int moment);
    /// Shows or hides the rows of directly observed events and those of concluded (inferred) events.
    void setVisibleKinds(bool observed, bool concluded);
    void copyCurrentRow() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void selectedMomentChanged(int moment);
    /// Emitted when a row is double-clicked or Enter is pressed. `moment` is the row's index.
    void momentActivated(int moment);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitColumns();
    int heightForRows(int rows) const;

    MomentModel* m_model;
    std::vector<bool> m_isRowObserved;
};

} // namespace halab::app
