#include "gui/workspace/runs/branching.h"

#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/lab_controller.h"
#include "gui/views/timeline/time_line.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/runs/runs_page.h"
#include "lab/recording/go_on.h"

#include <algorithm>

namespace halab::app {

namespace {

QString fullText() { return Branching::tr("You already have %1 runs. Delete one of them first.").arg(Runs::runsMax); }

} // namespace

Branching::Branching(LabController& controller, Rewind& rewind, QWidget* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_rewind(rewind)
    , m_page(new RunsPage(m_runs, parent))
{
    // Take events as they are produced, not as they are displayed: messages still being animated when the user leaves a
    // run belong to it too.
    connect(&controller, &LabController::eventsMade, &m_runs, &Runs::add);
    connect(&controller, &LabController::snapshotMade, this, &Branching::show); // also while a run is being restored
    connect(&controller, &LabController::opened, this, [this] {
        m_runs.noteCurrent(Runs::Current::Here);
        beginFork();
    });
    connect(&controller, &LabController::restarting, this, [this] {
        m_runs.goTo(m_runs.current()); // its later part has been discarded
        Q_EMIT restarting();
    });
    connect(&controller, &LabController::failed, this, [this] { m_runs.noteCurrent(Runs::Current::Lost); });
    connect(rewind.timeLine(), &TimeLine::goOnWanted, this, &Branching::goOnFromHere);
    connect(m_page, &RunsPage::runWanted, this, &Branching::showRun);
    connect(m_page, &RunsPage::worldWanted, this, &Branching::worldWanted);
    connect(m_page, &RunsPage::momentWanted, this, [this](Time at) { m_rewind.playhead().goTo(at); });
    begin();
}

void Branching::begin()
{
    m_fork = {};
    m_runs.begin();
    const bool isSimulated = m_controller.isSimulated();
    m_page->setSimulated(isSimulated);
    m_rewind.timeLine()->setChangeable(isSimulated);
}

void Branching::show(const lab::SnapshotPtr& snapshot) { m_runs.setEnd(snapshot->startedAt, snapshot->now); }

void Branching::goOnFromHere()
{
    if (!m_controller.isSimulated())
        return Q_EMIT worldWanted();
    const auto& playhead = m_rewind.playhead();
    branchAt(playhead.moment() - playhead.start());
}

void Branching::branchAt(Duration at)
{
    if (m_runs.isFull())
        return Q_EMIT refused(fullText());
    m_controller.journal(this, [this, at](const lab::journal::Journal& journal, const lab::journal::Place& now) {
        leaveAt(at, journal, now);
    });
}

/// Saves the current run at position `now`, and starts a new one that branches from it at `at`.
void Branching::leaveAt(Duration at, const lab::journal::Journal& journal, const lab::journal::Place& now)
{
    m_runs.leave(journal, now);
    m_runs.branch(at);
    Q_EMIT restarting();
    m_controller.openAgain(journal, lab::journal::Place::endOf(at),
        tr("You are back at %1, and the cluster is exactly as it was. Do something else, then press “Continue”.")
            .arg(labTime(m_runs.start() + at, m_runs.start())));
}

void Branching::goOnFrom(const lab::Recording& recording, Time moment)
{
    const auto journal = lab::journalOf(recording);
    if (!journal)
        return Q_EMIT refused(shownText(journal.error().toString()));
    std::vector<Event> events;
    for (const auto& entry : recording.entries) {
        if (const auto* heard = std::get_if<lab::HeardEvent>(&entry); heard && !heard->isSecret)
            events.push_back(heard->event);
    }
    const auto start = recording.lab.startedAt, end = recording.result.at;
    m_runs.begin();
    m_runs.setEnd(start, end);
    m_runs.add(std::make_shared<const std::vector<Event>>(std::move(events)));
    m_runs.markTried(tr("Recording"));
    leaveAt(moment - start, *journal, lab::journal::Place::endOf(end - start));
}

void Branching::showRun(int run)
{
    if (run < 0 || run >= m_runs.count() || run == m_runs.current())
        return;
    if (!m_controller.isOpen()) { // the current run failed to restore, so there is nothing to save
        const int lost = m_runs.current();
        m_runs.goTo(run);
        m_runs.remove(lost);
        return bringBack();
    }
    m_controller.journal(this, [this, run](const lab::journal::Journal& journal, const lab::journal::Place& now) {
        if (run >= m_runs.count() || run == m_runs.current())
            return;
        m_runs.leave(journal, now);
        m_runs.goTo(run);
        bringBack();
    });
}

void Branching::bringBack()
{
    Q_EMIT restarting();
    const auto& left = m_runs.at(m_runs.current());
    m_controller.openAgain(left.journal, left.place, tr("“%1” is as you left it.").arg(left.name));
}

void Branching::tryFork(int index, const lab::GuideView& guide)
{
    if (index < 0 || index >= int(guide.forks.size()))
        return;
    const auto& fork = guide.forks[std::size_t(index)];
    const auto step = std::ranges::find(guide.steps, fork.from, &lab::StepView::id);
    m_fork = {.index = index,
        .title = shownLine(fork.title),
        .step = {.id = shownLine(fork.from), .title = step == guide.steps.end() ? QString() : shownLine(step->title)}};
    if (m_controller.isSimulated())
        return beginFork();
    ask(m_page->window(), tr("Try this in the simulated world?"),
        tr("This run used real sockets and real time, so you cannot change its past. The lab plays the exercise again "
           "in the simulated world, first as it is and then with the change. You can compare both runs, and your "
           "result stays."),
        tr("Try it"), [this] {
            m_runs.begin();
            m_runs.markTried(tr("The lab's solution"));
            Q_EMIT restarting();
            m_controller.openSolved();
            m_page->setSimulated(true);
            m_rewind.timeLine()->setChangeable(true);
        });
}

/// Branches at the start of the fork's step, and plays the variant up to the current run's end time.
void Branching::beginFork()
{
    if (m_fork.index < 0 || !m_controller.isSimulated())
        return;
    const auto fork = std::exchange(m_fork, {});
    const auto& marks = m_runs.at(m_runs.current()).marks;
    const auto step = std::ranges::find_if(
        marks, [&](const RunMark& mark) { return mark.kind == RunMark::Kind::Step && mark.text == fork.step.id; });
    if (step == marks.end())
        return Q_EMIT refused(
            tr("This run no longer contains the start of that step. Start the exercise over, then try again."));
    if (m_runs.isFull())
        return Q_EMIT refused(fullText());
    m_controller.journal(this,
        [this, fork, at = step->at - m_runs.start()](
            const lab::journal::Journal& journal, const lab::journal::Place& now) {
            m_runs.leave(journal, now);
            m_runs.branch(at);
            m_runs.markTried(tr("What if: %1").arg(fork.title), fork.step);
            Q_EMIT restarting();
            m_controller.openFork(journal, lab::journal::Place::endOf(at), fork.index,
                lab::journal::Place::endOf(now.at),
                tr("This is what would have happened. You can compare both runs below."));
            Q_EMIT compared();
        });
}

} // namespace halab::app
