#pragma once

#include "gui/learn/course/lab_info.h"
#include "gui/teach/classroom/plan/day_plan.h"

#include <QAbstractTableModel>

#include <functional>

namespace halab::app {

/// Table model of a DayPlan, with columns for start time, title and duration. Items that have not started can be
/// reordered by dragging.
class PlanModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { StartTime, Title, Minutes, columnsMax };

    PlanModel(const QList<LabInfo>& labs, const DayPlan& plan, QObject* parent = nullptr);

    const DayPlan& plan() const { return m_plan; }
    /// Applies `command` to the plan and resets the model.
    void change(const std::function<void(DayPlan&)>& command);

    /// Returns true if the item's lab no longer exists or cannot be played.
    bool isMissing(const PlanItem& item) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    Qt::DropActions supportedDropActions() const override { return Qt::MoveAction; }
    QStringList mimeTypes() const override;
    QMimeData* mimeData(const QModelIndexList& indexes) const override;
    bool dropMimeData(
        const QMimeData* data, Qt::DropAction action, int row, int column, const QModelIndex& parent) override;

Q_SIGNALS:
    void moved(int row); ///< Emitted after a drag, with the item's new row.

private:
    QString textOf(int row, int column) const;

    QList<LabInfo> m_labs;
    DayPlan m_plan;
};

/// Returns the display title of a plan item: "Break" or the exercise's title. A missing or broken exercise gets a
/// prefix such as "Not found:".
QString planTitle(const PlanItem& item, const QList<LabInfo>& labs);

} // namespace halab::app
