#pragma once

#include "gui/learn/course/lab_info.h"
#include "gui/teach/classroom/day_plan.h"

#include <QAbstractTableModel>

#include <functional>

namespace halab::app {

/// The plan as rows: when, what, how long. A row can be dragged to another place, as far as it has not begun.
class PlanModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { When, What, Minutes, columnsMax };

    PlanModel(const QList<LabInfo>& labs, const DayPlan& plan, QObject* parent = nullptr);

    const DayPlan& plan() const { return m_plan; }
    void change(const std::function<void(DayPlan&)>& command);

    /// Its lab has gone, or cannot be played any more.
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
    void moved(int row); ///< to this place

private:
    QString textOf(int row, int column) const;

    QList<LabInfo> m_labs;
    DayPlan m_plan;
};

/// What an item is called: its exercise's title, or that it is a break.
QString planTitle(const PlanItem& item, const QList<LabInfo>& labs);

} // namespace halab::app
