#include "cli/lab_play.h"

#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "lab/loading/theory.h"
#include "lab/runner/runner.h"

#include <csignal>

namespace halab::app {

namespace lab_play_detail {

volatile std::sig_atomic_t interrupted = 0;

void onInterrupt(int) { interrupted = 1; }

/// The lab's time that passes between two looks: short where it is real time.
Duration slice(lab::Session& session)
{
    if (session.world().kind() == "simulated")
        return std::chrono::seconds{1};
    const auto factor = std::max(1.0, session.world().speed());
    return Duration{static_cast<Duration::rep>(1e8 * factor)};
}

/// Solving goes on step by step; this begins the next one.
class Solving {
public:
    explicit Solving(lab::Session& session) : m_session(session) {}

    void go()
    {
        const auto& runner = m_session.runner();
        if (!runner.isReady() || m_session.isSolving() || runner.currentStep() <= m_done)
            return;
        m_done = runner.currentStep();
        (void)m_session.solveStep();
    }

    /// The solution has been tried, and a check says no or cannot say anything.
    bool hasEnded() const
    {
        return !m_session.solveError().empty() || (!m_session.isSolving() && (m_session.runner().hasFailed() || m_session.runner().isDoubtful()));
    }

private:
    lab::Session& m_session;
    int m_done = -1;
};

PlayResult resultOf(lab::Session& session, const PlayOptions& options, std::string why)
{
    PlayResult out;
    const auto snapshot = session.snapshot();
    out.guide = snapshot.guide;
    out.speed = snapshot.speed;
    out.speedReached = snapshot.actualSpeed;
    out.took = snapshot.now - snapshot.startedAt;
    out.why = std::move(why);
    const auto& runner = session.runner();
    if (session.exercise().isCluster()) { // it ends when somebody says so, and nobody judges it
        out.code = runner.isReady() ? exitPass : exitUnknown;
        if (runner.isReady())
            out.why.clear();
        return out;
    }
    if (!out.why.empty() || !runner.isReady() || !runner.isFinished())
        out.code = runner.hasFailed() ? exitFail : exitUnknown;
    else
        out.code = exitCodeOf(options.everyCheck ? runner.worst() : runner.verdict());
    return out;
}

} // namespace lab_play_detail

ExitCode exitCodeOf(lab::ExerciseVerdict verdict)
{
    return verdict == lab::ExerciseVerdict::Pass ? exitPass : verdict == lab::ExerciseVerdict::Fail ? exitFail : exitUnknown;
}

const char* verdictMark(lab::ExerciseVerdict verdict)
{
    return verdict == lab::ExerciseVerdict::Pass ? "✔" : verdict == lab::ExerciseVerdict::Fail ? "✖" : "○";
}

ExitCode judgeEndedRun(lab::Session& session) { return lab_play_detail::resultOf(session, {}, {}).code; }

bool wasInterrupted()
{
    return lab_play_detail::interrupted != 0;
}

void watchInterrupt()
{
    std::signal(SIGINT, lab_play_detail::onInterrupt);
    std::signal(SIGTERM, lab_play_detail::onInterrupt);
    if (std::signal(SIGHUP, lab_play_detail::onInterrupt) == SIG_IGN) // the terminal was closed
        std::signal(SIGHUP, SIG_IGN); // under nohup that does not matter
}

PlayResult play(lab::Session& session, const PlayOptions& options)
{
    namespace detail = lab_play_detail;
    const auto& runner = session.runner();
    const auto begin = session.world().now();
    const auto readyLimit = lab::readyTimeLimit(session.exercise());
    static constexpr auto solvedLimit = std::chrono::minutes{60};
    detail::Solving solving(session);
    while (!runner.isFinished()) {
        if (options.solve)
            solving.go();
        session.world().runUntil(
            [&] {
                if (options.solve)
                    solving.go();
                return wasInterrupted() || runner.isFinished();
            },
            std::min(detail::slice(session), options.patience()));
        if (wasInterrupted())
            return detail::resultOf(session, options, "interrupted");
        if (!options.between(session) && !runner.isFinished())
            return detail::resultOf(session, options, "the run ended before the exercise was finished");
        if (!runner.isReady() && !session.solveError().empty())
            return detail::resultOf(session, options, session.solveError());
        const auto passed = session.world().now() - begin;
        if (!runner.isReady() && passed > readyLimit)
            return detail::resultOf(
                session, options, "the lab did not get ready: it is still waiting until " + runner.view().waitingFor);
        if (options.solve && session.exercise().isCluster() && runner.isReady())
            return detail::resultOf(session, options, {}); // there is nothing to solve
        if (options.solve && solving.hasEnded())
            return detail::resultOf(session, options, session.solveError());
        if (options.solve && passed > solvedLimit)
            return detail::resultOf(session, options, "the solution did not finish within an hour of lab time");
    }
    return detail::resultOf(session, options, {});
}

} // namespace halab::app
