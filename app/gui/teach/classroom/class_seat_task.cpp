// The part of StudentSession that obtains and opens the class's exercise, and reports progress in the open one.

#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/classroom/class_seat.h"
#include "gui/teach/classroom/progress.h"
#include "gui/teach/classroom/task_lab.h"
#include "lab/loading/lab_bundle.h"
#include "share/link_lab.h"

#include <algorithm>
#include <utility>

namespace halab::app {

void ClassSeat::take(const classroom::Task& task, Cause cause)
{
    m_task = task;
    m_kept.course = shownLine(task.course);
    m_line->attendance->fetch(task, nullptr);
    if (const auto lab = installedLabFor(m_labs, task))
        return open(*lab, cause, false);
    if (task.digest.empty())
        return hinder(classroom::Hindrance::Missing,
            tr("Your class is working on “%1”. You do not have this exercise. Ask your teacher for it.")
                .arg(shownLine(task.lab).section(u'.', -1)));
    hinder(classroom::Hindrance::Fetching, tr("Loading the exercise…"));
    m_line->attendance->fetch(task, [this, cause, digest = task.digest](const Result<std::string>& bytes) {
        later([=, this] {
            if (digest == m_task.digest)
                receive(bytes, cause);
        });
    });
}

void ClassSeat::receive(const Result<std::string>& bytes, Cause cause)
{
    const auto complain = [this](const Error& error) {
        hinder(classroom::Hindrance::Broken,
            tr("The exercise of your class could not be loaded: %1").arg(shownLine(error.message)));
    };
    const auto bundle = bytes ? lab::LabBundle::fromBytes(*bytes) : tl::unexpected(bytes.error());
    if (!bundle)
        return complain(bundle.error());
    const auto name = QString::fromStdString(m_task.lab);
    m_labs.refresh();
    if (const auto had = m_labs.find(LabList::sentId(name)); had && had->origin == LabInfo::Origin::Class) {
        const auto before = lab::LabBundle::read(m_line->machine->host().disk(), had->folder.toStdString());
        if (before && before->digest() == bundle->digest())
            return open(*had, cause, false);
        if (m_controller.isOpen() && m_controller.options().labFolder == had->folder.toStdString())
            Q_EMIT replacing();
    }
    const auto lab = m_labs.addSent(name, *bundle);
    if (!lab)
        return complain(lab.error());
    open(*lab, cause, true);
}

/// Opens the task's lab. An exercise that was already open in this class resumes where it was left, unless the teacher
/// names a step.
void ClassSeat::open(const LabInfo& lab, Cause cause, bool isReplaced)
{
    const auto name = shownLine(m_task.lab), digest = m_task.isOwn ? shownLine(m_task.digest) : QString();
    const bool wasOpen = m_kept.labs.contains(name);
    auto& work = m_kept.labs[name];
    const bool isChanged = wasOpen && !work.digest.isEmpty() && work.digest != digest;
    work.digest = digest;
    if (isChanged)
        work.run = {};
    m_kept.save();
    const bool isThere = m_controller.options().labFolder == lab.folder.toStdString() || m_open == m_task.lab;
    const bool stays = cause != Cause::Order && m_controller.isOpen() && !m_isBorrowed && !isReplaced && !isChanged &&
        (isThere || (cause == Cause::Return && wasOpen));
    if (stays)
        return hinder(classroom::Hindrance::None);
    Q_EMIT taskWanted(lab.id, shownLine(m_task.timing), m_task.step, m_task.step == 0 ? work.run : lab::SavedRun());
    const bool isStarting = m_controller.isOpen() && !m_controller.snapshot() &&
        m_controller.options().labFolder == lab.folder.toStdString();
    if (isStarting) {
        m_open = m_task.lab;
        m_isBorrowed = false;
    }
    hinder(isStarting ? classroom::Hindrance::None : classroom::Hindrance::Asked);
}

void ClassSeat::openTask()
{
    if (isIn())
        take(m_task, Cause::Order);
}

bool ClassSeat::canOpenTask() const
{
    return isIn() && m_hindrance != classroom::Hindrance::None && m_hindrance != classroom::Hindrance::Fetching;
}

void ClassSeat::hinder(classroom::Hindrance hindrance, const QString& why)
{
    m_hindrance = hindrance;
    m_hindranceWhy = why;
    m_line->attendance->tell(hindrance);
    Q_EMIT changed();
}

const std::string& ClassSeat::exercise() const
{
    return m_hindrance == classroom::Hindrance::None && !m_open.empty() ? m_open : m_task.lab;
}

/// This can happen because the start page resumes the run of whoever used this machine last.
bool ClassSeat::isBorrowed(const lab::GuideView& guide) const
{
    const auto own = m_kept.labs.value(shownLine(m_open));
    return std::max(guide.score, m_controller.options().resume.score()) > std::max(own.best.points, own.run.score()) &&
        m_kept.sharesMachine();
}

/// Identifies the newly opened lab. If it has resumed another student's run, reopens it with this student's own.
void ClassSeat::noteLab(const lab::GuideView& guide)
{
    m_openFolder = m_controller.options().labFolder;
    const auto folder = QString::fromStdString(m_openFolder);
    m_open = reportedName(m_labs, m_task, folder, guide.labId);
    m_isBorrowed = isBorrowed(guide);
    if (const auto lab = m_labs.inFolder(folder); lab && m_isBorrowed) {
        later([this, id = lab->id, run = m_kept.labs.value(shownLine(m_open)).run] {
            if (m_isBorrowed && m_hindrance == classroom::Hindrance::None)
                Q_EMIT taskWanted(id, shownLine(m_controller.options().timing), 0, run);
        });
    }
    if (m_open == m_task.lab && m_hindrance != classroom::Hindrance::Fetching)
        hinder(classroom::Hindrance::None);
    Q_EMIT changed();
}

/// While finished steps are being replayed, the previous progress is reported.
void ClassSeat::tellProgress(const lab::GuideView& guide)
{
    if (links::isFromLink(m_controller.options())) { // a linked lab is never the class's exercise, whatever its name
        m_open.clear();
        return m_openFolder.clear();
    }
    if (m_openFolder != m_controller.options().labFolder)
        noteLab(guide);
    if (m_isBorrowed)
        return;
    auto progress = progressOf(guide);
    progress.lab = m_open;
    if (guide.isCatchingUp() && m_progress.lab == m_open) {
        m_progress.isWaiting = true;
    } else if (progress != m_progress) {
        m_progress = std::move(progress);
        keepWork(guide);
    }
    m_line->attendance->tell(m_progress);
}

void ClassSeat::keepWork(const lab::GuideView& guide)
{
    const auto name = shownLine(m_open);
    if (m_progress.step < 0 ||
        (!m_kept.labs.contains(name) && m_kept.labs.size() >= qsizetype(classroom::Attendance::untoldMax)))
        return;
    auto& work = m_kept.labs[name];
    if (!m_progress.isBehind(work.best))
        work.best = m_progress;
    const auto snapshot = m_controller.snapshot();
    const auto run = lab::savedRunOf(guide, snapshot->timing, snapshot->seed);
    if (guide.finished || run.steps.size() >= work.run.steps.size())
        work.run = guide.finished ? lab::SavedRun() : run;
    m_kept.save();
}

} // namespace halab::app
