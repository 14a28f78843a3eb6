#include "gui/teach/classroom/student/task_lab.h"

#include "common/labs/user_labs.h"
#include "gui/learn/course/lab_list.h"

namespace halab::app {

namespace {

/// Returns the ID under which to look for the task's lab among the student's own labs. The ID is derived from the lab's
/// name. This applies only to a teacher's own lab that was handed out as a folder, not through the class server. For
/// any other lab, returns an empty string.
QString ownIdOfUnsent(const classroom::ClassTask& task)
{
    const bool isUnsent = task.isTeachersOwnLab && task.labDigest.empty();
    return isUnsent ? userLabId(QString::fromStdString(task.labId()).section(u'.', 1)) : QString();
}

} // namespace

QString taskNameOf(const LabInfo& lab)
{
    const bool isListed = lab.origin != LabInfo::Origin::Unlisted;
    const auto name = isListed ? lab.id : QStringLiteral("opened.") + userLabId(lab.folder).section(u'.', 1);
    return name.left(qsizetype(classroom::idBytesMax));
}

std::optional<LabInfo> installedLabFor(const LabList& list, const classroom::ClassTask& task)
{
    const auto id = task.isTeachersOwnLab ? ownIdOfUnsent(task) : QString::fromStdString(task.labId());
    const auto lab = list.find(id);
    return lab && lab->id == id ? lab : std::nullopt;
}

std::string reportedName(
    const LabList& list, const classroom::ClassTask& task, const QString& folder, const std::string& id)
{
    if (const auto lab = list.findByFolder(folder); lab && lab->origin == LabInfo::Origin::Class)
        return lab->id.mid(LabList::classLabId({}).size()).toStdString();
    return userLabId(folder) == ownIdOfUnsent(task) ? task.labId() : id;
}

} // namespace halab::app
