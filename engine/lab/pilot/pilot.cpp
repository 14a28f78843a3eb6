#include "lab/pilot/pilot.h"

#include "exercise/exercise.h"
#include "lab/pilot/rehearsal.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace pilot_detail {

/// The speed reported in snapshots during a replay. The replay is delivered in slices of one second, and observers
/// derive the lab time between two snapshots from the speed.
constexpr double repeatedSpeed = 7;
constexpr auto solvedSlice = std::chrono::seconds{1};
constexpr auto solvedMax = std::chrono::hours{1};

Status solveAll(journal::JournaledSession& run, const journal::GoOn& goOn)
{
    const auto& runner = run.runner();
    int solved = -1;
    while (!runner.isFinished()) {
        if (runner.isReady() && runner.currentStep() > solved && !run.isSolving()) {
            solved = runner.currentStep();
            HALAB_TRY(run.solveStep());
        }
        run.run(1, RunUntil::Nothing);
        run.world().runUntil([&] { return runner.isFinished(); }, solvedSlice);
        if (!run.solveError().empty())
            return fail(ErrorKind::Internal, run.solveError());
        const auto done = double(std::max(0, runner.currentStep())) / double(run.exercise().steps.size());
        if (!goOn(done) || run.world().now() - run.startedAt() > solvedMax)
            return fail(ErrorKind::Canceled, "the lab's own solution did not finish");
    }
    return {};
}

} // namespace pilot_detail

LabMode Pilot::mode() const
{
    if (m_unseen)
        return *m_unseen;
    if (m_run && m_run->isResuming())
        return LabMode::Resuming;
    return m_solving.isBusy() ? LabMode::Solving : LabMode::Student;
}

Snapshot Pilot::snapshot() const
{
    auto out = m_run->snapshot();
    if (m_unseen == LabMode::Repeating) {
        out.guide.mode = LabMode::Repeating;
        out.speed = pilot_detail::repeatedSpeed;
    }
    return out;
}

void Pilot::open(const SessionOptions& options)
{
    close();
    start(options);
}

void Pilot::adopt(std::unique_ptr<journal::JournaledSession> run, const SessionOptions& options)
{
    close();
    m_options = options;
    m_run = std::move(run);
}

void Pilot::repeat(const journal::Journal& journal, const journal::Place& until, int fork, const journal::Place& end,
    const SessionOptions& options)
{
    close();
    start(
        journal::optionsOf(journal, options), [&](journal::JournaledSession& run, const journal::GoOn& goOn) -> Status {
            HALAB_TRY(journal::follow(run, journal, until, goOn));
            if (fork < 0)
                return {};
            HALAB_TRY(run.tryFork(std::size_t(fork)));
            return journal::follow(run, journal::Journal(run.journal()), end, goOn);
        });
}

void Pilot::openSolved(const SessionOptions& options)
{
    close();
    start(options, pilot_detail::solveAll);
}

void Pilot::close()
{
    m_solving = {};
    m_restart.reset();
    endRun();
}

void Pilot::endRun()
{
    if (m_run)
        m_listener.runEnds();
    m_run.reset();
    ++m_runsEnded;
}

/// Opens a new run. If `play` is set, it advances the run to where the student takes over.
void Pilot::start(const SessionOptions& options, const Play& play)
{
    m_options = options;
    m_listener.runOpens();
    const auto ended = m_runsEnded;
    auto run = journal::open(options);
    if (m_runsEnded != ended)
        return; // opening processes events, and one of them closed or replaced this lab
    if (!run)
        return m_listener.runFailed(run.error());
    m_run = std::move(*run);
    if (play) {
        if (const auto played = playUnseen(play); !played) {
            close();
            return m_listener.runFailed(played.error());
        }
        m_run->run(0, RunUntil::Nothing);
    } else if (options.runtime == "simulated") {
        m_run->run(options.speed, RunUntil::Nothing); // other runtimes are opened with their speed
    }
    m_run->setWaitsForReader(m_waitsForReader);
    m_listener.runBegins();
}

Status Pilot::playUnseen(const Play& play)
{
    m_unseen = LabMode::Repeating;
    auto played = play(*m_run, [this](double done) { return m_listener.goesOn(done); });
    if (!m_listener.goesOn(1) && played)
        played = fail(ErrorKind::Canceled, "the run was not restored, because you canceled it");
    m_unseen.reset();
    return played;
}

void Pilot::solveStep()
{
    (void)needsNewRun(); // the previous step may have just ended
    m_solving.begin();
}

void Pilot::tryStepAgain()
{
    if (!m_run)
        return;
    m_solving = {};
    m_unseen = LabMode::Rehearsing;
    bool isWanted = true;
    const auto beginning = passableBeginning(*m_run, [&](double done) {
        isWanted = m_listener.goesOn(done);
        return isWanted;
    });
    m_unseen.reset();
    if (!isWanted)
        return;
    if (beginning == journal::Beginning::AsItWas)
        beginStepAgain(beginning);
    else if (m_run->runner().currentStep() >= 0 && hasEarlierEdits(*m_run))
        m_listener.editsAreAtStake();
    else
        replayFinishedSteps();
}

void Pilot::replayFinishedSteps()
{
    const bool isNews = m_run && m_options.runtime == "simulated" && m_run->runner().currentStep() > 0 &&
        !m_run->isResuming(); // in real time, steps always restart like this
    m_solving = {};
    m_restart = Restart{.beginning = journal::Beginning::AsSolved, .notice = isNews ? whyNotAsItWas() : std::string()};
}

void Pilot::beginStepAgain(journal::Beginning beginning)
{
    m_solving = {}; // the student takes over
    m_restart = Restart{.beginning = beginning};
}

void Pilot::skipStep()
{
    m_solving = {};
    if (const auto skipped = m_run ? m_run->skipStep() : Status{}; !skipped)
        m_listener.declined(skipped.error().toString());
}

void Pilot::setLabPauses(bool on)
{
    m_options.labPauses = on;
    if (m_run)
        m_run->setLabPauses(on);
}

void Pilot::setWaitsForReader(bool on)
{
    m_waitsForReader = on;
    if (m_run)
        m_run->setWaitsForReader(on);
}

bool Pilot::needsNewRun()
{
    if (!m_run) {
        m_restart.reset();
    } else if (!m_restart) {
        if (const auto beginning = m_solving.look(*m_run))
            m_restart = Restart{.beginning = *beginning, .error = m_solving.takeError()};
    }
    return m_restart.has_value();
}

void Pilot::attend()
{
    while (needsNewRun()) {
        const auto due = *std::exchange(m_restart, std::nullopt);
        restart(due.beginning);
        if (!due.notice.empty())
            m_listener.noticed(due.notice);
        if (!due.error.empty())
            m_listener.declined(due.error);
    }
}

void Pilot::restart(journal::Beginning beginning)
{
    const auto way = journal::wayBack(*m_run, beginning);
    if (!way)
        return m_listener.declined(way.error().toString());
    const auto options = journal::optionsOf(way->journal, m_options);
    m_listener.stepBeginsAgain();
    endRun(); // both runs would bind the same addresses
    if (options.runtime != "simulated")
        return start(options); // the finished steps are replayed visibly
    start(options,
        [&](journal::JournaledSession& run, const journal::GoOn& goOn) { return journal::goBack(run, *way, goOn); });
}

} // namespace halab::lab
