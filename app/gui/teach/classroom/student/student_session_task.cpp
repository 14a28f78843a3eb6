// The part of StudentSession that obtains and opens the class's exercise, and reports progress in the open one.

#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/classroom/student/student_session.h"
#include "gui/teach/classroom/student/task_lab.h"
#include "lab/live/class_progress.h"
#include "lab/loading/lab_bundle.h"
#include "share/link_lab.h"

#include <algorithm>
#include <utility>

namespace halab::app {

void StudentSession::acceptTask(const classroom::ClassTask& task, OpenReason cause)
{
    m_task = task;
    m_savedSeat.course = sanitizeLine(task.course);
    m_connection->attendance->downloadLab(task, nullptr);
    if (const auto lab = installedLabFor(m_labs, task))
        return open(*lab, cause, false);
    if (task.labDigest.empty())
        return setBlocker(classroom::TaskBlocker::LabMissing,
            tr("Your class is working on “%1”. You do not have this exercise. Ask your teacher for it.")
                .arg(sanitizeLine(task.labId()).section(u'.', -1)));
    setBlocker(classroom::TaskBlocker::Downloading, tr("Loading the exercise…"));
    m_connection->attendance->downloadLab(
        task, [this, cause, digest = task.labDigest](const Result<std::string>& bytes) {
            postIfStillJoined([=, this] {
                if (digest == m_task.labDigest)
                    onLabDownloaded(bytes, cause);
            });
        });
}

void StudentSession::onLabDownloaded(const Result<std::string>& bytes, OpenReason cause)
{
    const auto reportError = [this](const Error& error) {
        setBlocker(classroom::TaskBlocker::LoadFailed,
            tr("The exercise of your class could not be loaded: %1").arg(sanitizeLine(error.message)));
    };
    const auto bundle = bytes ? lab::LabBundle::fromBytes(*bytes) : std::unexpected(bytes.error());
    if (!bundle)
        return reportError(bundle.error());
    const auto name = QString::fromStdString(m_task.labId());
    m_labs.refresh();
    if (const auto existing = m_labs.find(LabList::classLabId(name));
        existing && existing->origin == LabInfo::Origin::Class) {
        const auto existingBundle =
            lab::LabBundle::read(m_connection->machine->host().disk(), existing->folder.toStdString());
        if (existingBundle && existingBundle->digest() == bundle->digest())
            return open(*existing, cause, false);
        if (m_controller.isOpen() && m_controller.options().labFolder == existing->folder.toStdString())
            Q_EMIT aboutToReplaceLab();
    }
    const auto lab = m_labs.addClassLab(name, *bundle);
    if (!lab)
        return reportError(lab.error());
    open(*lab, cause, true);
}

/// Opens the lab that the teacher has assigned. If the student has already worked on it in this class, it resumes where
/// the student left off, unless the teacher specified a starting step.
void StudentSession::open(const LabInfo& lab, OpenReason cause, bool isReplaced)
{
    const auto name = sanitizeLine(m_task.lab),
               digest = m_task.isTeachersOwnLab ? sanitizeLine(m_task.labDigest) : QString();
    const bool wasOpen = m_savedSeat.labs.contains(name);
    auto& work = m_savedSeat.labs[name];
    const bool isChanged = wasOpen && !work.digest.isEmpty() && work.digest != digest;
    work.digest = digest;
    if (isChanged)
        work.run = {};
    m_savedSeat.save();
    const auto& options = m_controller.options();
    const bool isAlreadyOpen = m_openLabName == m_task.lab ||
        (options.labFolder == lab.folder.toStdString() && (m_task.incident == 0 || options.seed == m_task.incident));
    const bool keepsOpenLab = cause != OpenReason::Command && m_controller.isOpen() && !m_isOtherStudentsRun &&
        !isReplaced && !isChanged && (isAlreadyOpen || (cause == OpenReason::Rejoin && wasOpen));
    if (keepsOpenLab)
        return setBlocker(classroom::TaskBlocker::None);
    Q_EMIT openTaskRequested(lab.id, sanitizeLine(m_task.timing), m_task.step,
        m_task.step == 0 ? work.run : lab::SavedRun(), m_task.incident);
    const bool isStarting = m_controller.isOpen() && !m_controller.snapshot() &&
        m_controller.options().labFolder == lab.folder.toStdString();
    if (isStarting) {
        m_openLabName = m_task.lab;
        m_isOtherStudentsRun = false;
    }
    setBlocker(isStarting ? classroom::TaskBlocker::None : classroom::TaskBlocker::AwaitingConfirmation);
}

void StudentSession::openTask()
{
    if (isInClass())
        acceptTask(m_task, OpenReason::Command);
}

bool StudentSession::canOpenTask() const
{
    return isInClass() && m_blocker != classroom::TaskBlocker::None && m_blocker != classroom::TaskBlocker::Downloading;
}

void StudentSession::setBlocker(classroom::TaskBlocker blocker, const QString& reason)
{
    m_blocker = blocker;
    m_blockerMessage = reason;
    m_connection->attendance->setTaskBlocker(blocker);
    Q_EMIT changed();
}

const std::string& StudentSession::exercise() const
{
    return m_blocker == classroom::TaskBlocker::None && !m_openLabName.empty() ? m_openLabName : m_task.lab;
}

/// Returns true if the open run appears to belong to another student: the machine is shared, and the run has more
/// points than this student has earned. That can happen because the start page resumes the run of whoever used the
/// machine last.
bool StudentSession::isOtherStudentsRun(const lab::GuideView& guide) const
{
    const auto ownWork = m_savedSeat.labs.value(sanitizeLine(m_openLabName));
    return std::max(guide.score, m_controller.options().resume.score()) >
        std::max(ownWork.best.points, ownWork.run.score()) &&
        m_savedSeat.sharesMachine();
}

/// Called when a different lab opens. Determines the lab name to report to the teacher. If the lab has resumed another
/// student's saved run, reopens the lab with this student's run.
void StudentSession::onLabChanged(const lab::GuideView& guide)
{
    m_openFolder = m_controller.options().labFolder;
    const auto folder = QString::fromStdString(m_openFolder);
    m_openIncident = guide.incident ? guide.incident->number : 0;
    m_openLabName = classroom::ClassTask::nameWithIncident(
        reportedName(m_labs, m_task, folder, guide.labId), m_task.incident != 0 ? m_openIncident : 0);
    m_isOtherStudentsRun = isOtherStudentsRun(guide);
    if (const auto lab = m_labs.findByFolder(folder); lab && m_isOtherStudentsRun) {
        postIfStillJoined([this, id = lab->id, run = m_savedSeat.labs.value(sanitizeLine(m_openLabName)).run] {
            if (m_isOtherStudentsRun && m_blocker == classroom::TaskBlocker::None)
                Q_EMIT openTaskRequested(id, sanitizeLine(m_controller.options().timing), 0, run, m_openIncident);
        });
    }
    if (m_openLabName == m_task.lab && m_blocker != classroom::TaskBlocker::Downloading)
        setBlocker(classroom::TaskBlocker::None);
    Q_EMIT changed();
}

/// Reports the student's progress to the class. While finished steps are being replayed to resume a run, keeps
/// reporting the previous progress.
void StudentSession::reportProgress(const lab::GuideView& guide)
{
    if (share::isFromLink(m_controller.options())) { // a linked lab is never the class's exercise, whatever its name
        m_openLabName.clear();
        return m_openFolder.clear();
    }
    if (m_openFolder != m_controller.options().labFolder ||
        (guide.incident && guide.incident->number != m_openIncident))
        onLabChanged(guide);
    if (m_isOtherStudentsRun)
        return;
    auto progress = progressOf(guide);
    progress.lab = m_openLabName;
    if (const int opened = m_controller.openedStep(); !progress.isDone() && opened < progress.step) {
        progress.stepsAhead = progress.step - opened;
        progress.step = opened;
    }
    if (guide.isCatchingUp() && m_progress.lab == m_openLabName) {
        m_progress.isWaiting = true;
    } else if (progress != m_progress) {
        m_progress = std::move(progress);
        saveWork(guide);
    }
    m_connection->attendance->setProgress(m_progress);
}

void StudentSession::saveWork(const lab::GuideView& guide)
{
    const auto name = sanitizeLine(m_openLabName);
    if (m_progress.step < 0 ||
        (!m_savedSeat.labs.contains(name) &&
            m_savedSeat.labs.size() >= qsizetype(classroom::ClassClient::queuedProgressMax)))
        return;
    auto& work = m_savedSeat.labs[name];
    if (!m_progress.isBehind(work.best))
        work.best = m_progress;
    const auto snapshot = m_controller.snapshot();
    const auto run = lab::captureSavedRun(guide, snapshot->timing, snapshot->seed);
    if (guide.finished || run.steps.size() >= work.run.steps.size())
        work.run = guide.finished ? lab::SavedRun() : run;
    m_savedSeat.save();
}

} // namespace halab::app
