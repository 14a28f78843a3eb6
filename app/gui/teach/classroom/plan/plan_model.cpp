#include "gui/teach/classroom/plan/plan_model.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QMimeData>

#include <algorithm>

namespace halab::app {

namespace {

const QString planRowMimeType = QStringLiteral("application/x-halab-plan-row");

} // namespace

QString planTitle(const PlanItem& item, const QList<LabInfo>& labs)
{
    if (item.isBreak())
        return PlanModel::tr("Break");
    const auto lab = std::ranges::find(labs, item.lab, &LabInfo::id);
    if (lab == labs.end())
        return PlanModel::tr("Not found: %1").arg(sanitizeLine(item.lab.section(u'.', -1)));
    return lab->isExercise() ? lab->title : PlanModel::tr("Cannot be played: %1").arg(lab->title);
}

PlanModel::PlanModel(const QList<LabInfo>& labs, const DayPlan& plan, QObject* parent)
    : QAbstractTableModel(parent)
    , m_labs(labs)
    , m_plan(plan)
{
}

void PlanModel::change(const std::function<void(DayPlan&)>& command)
{
    beginResetModel();
    command(m_plan);
    endResetModel();
}

bool PlanModel::isMissing(const PlanItem& item) const
{
    const auto lab = std::ranges::find(m_labs, item.lab, &LabInfo::id);
    return !item.isBreak() && (lab == m_labs.end() || !lab->isExercise());
}

int PlanModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : int(m_plan.items().size()); }

int PlanModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : columnsMax; }

QString PlanModel::textOf(int row, int column) const
{
    const auto& item = m_plan.items()[row];
    if (column == StartTime)
        return m_plan.startTimes(QDateTime::currentDateTime())[row].time().toString(QStringLiteral("HH:mm"));
    return column == Title ? planTitle(item, m_labs) : tr("%1 min").arg(item.minutes);
}

QVariant PlanModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid())
        return {};
    const bool hasBegun = index.row() < m_plan.next();
    if (role == Qt::ForegroundRole && !hasBegun && isMissing(m_plan.items()[index.row()]))
        return Theme::instance().colors().alert;
    switch (role) {
    case Qt::DisplayRole:
        return textOf(index.row(), index.column());
    case Qt::AccessibleTextRole:
        return hasBegun ? tr("%1, started").arg(textOf(index.row(), index.column())) : QVariant();
    case Qt::ForegroundRole:
        return hasBegun ? QVariant(Theme::instance().colors().muted) : QVariant();
    default:
        return {};
    }
}

QVariant PlanModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return section == StartTime ? tr("Time") : section == Title ? tr("Exercise or break") : tr("Duration");
}

Qt::ItemFlags PlanModel::flags(const QModelIndex& index) const
{
    const auto baseFlags = QAbstractTableModel::flags(index);
    if (!index.isValid())
        return baseFlags | Qt::ItemIsDropEnabled; // between two rows, or after the last
    return index.row() < m_plan.next() ? baseFlags : baseFlags | Qt::ItemIsDragEnabled;
}

QStringList PlanModel::mimeTypes() const { return {planRowMimeType}; }

QMimeData* PlanModel::mimeData(const QModelIndexList& indexes) const
{
    auto* data = new QMimeData;
    data->setData(planRowMimeType, QByteArray::number(indexes.isEmpty() ? -1 : indexes.front().row()));
    return data;
}

bool PlanModel::dropMimeData(
    const QMimeData* data, Qt::DropAction action, int row, int /*column*/, const QModelIndex& parent)
{
    if (action != Qt::MoveAction || !data->hasFormat(planRowMimeType))
        return false;
    const int from = data->data(planRowMimeType).toInt();
    const int before = row >= 0 ? row : parent.isValid() ? parent.row() : rowCount();
    int to = from;
    change([&](DayPlan& plan) { to = plan.move(from, before > from ? before - 1 : before); });
    Q_EMIT moved(to);
    return true;
}

} // namespace halab::app
