// Measures how long it takes to restore a simulated lab by replaying half an hour of its journal. Reports the engine's
// CPU time, the wall time in the window, and the CPU time of the GUI thread.
//
//     benchmark_past [LAB...]        (default: all)

#include "benchmarks/usage.h"
#include "exercise/exercise.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/main_window.h"
#include "gui/shell/opening/lab_opener.h"
#include "lab/journal/replay.h"
#include "lab/runner/runner.h"

#include <QApplication>
#include <QDir>
#include <QEventLoop>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <ctime>

using namespace halab;
using namespace halab::benchmark;
using namespace std::chrono_literals;

namespace {

QString labsFolder() { return qEnvironmentVariable("HALAB_SOURCE_DIR", QStringLiteral(".")) + QStringLiteral("/labs"); }

/// Prints `message` and exits, because a partial measurement would be misleading.
[[noreturn]] void exitWithError(const std::string& message)
{
    std::fprintf(stderr, "benchmark_past: %s\n", message.c_str());
    std::exit(1);
}

void solveAllSteps(lab::Session& session)
{
    int lastStartedStep = -1;
    const auto& runner = session.runner();
    const auto isOver = [&] {
        if (runner.isReady() && !session.isSolving() && runner.currentStep() > lastStartedStep) {
            lastStartedStep = runner.currentStep();
            (void)session.solveStep();
        }
        return runner.isFinished() || !session.solveError().empty();
    };
    if (!session.world().runUntil(isOver, 1h) || !runner.isFinished())
        exitWithError("the lab's own solution did not come to an end " + session.solveError());
}

struct JournaledRun {
    lab::journal::Journal journal;
    lab::journal::JournalPosition end;
    /// Digest of the trace, used to verify that the replay is identical.
    std::uint64_t digest = 0;
};

/// Solves the lab, and then lets it idle until half an hour of lab time has passed.
JournaledRun recordHalfHourRun(const lab::SessionOptions& options)
{
    auto run = lab::journal::open(options);
    if (!run)
        exitWithError(run.error().toString());
    solveAllSteps(**run);
    if (const auto solved = (*run)->position().at; solved < 30min)
        (*run)->world().runUntil([] { return false; }, 30min - solved);
    return {(*run)->journal(), (*run)->position(), (*run)->world().trace().digest()};
}

/// Replays `run` as the window does: with recording, an event listener and one snapshot per second of lab time. Returns
/// the CPU time in seconds.
double measureReplay(const std::string& lab, lab::SessionOptions options, const JournaledRun& run)
{
    long events = 0;
    options.records = true;
    options.listener = [&](const Event&) { ++events; };
    const auto begin = usageNow();
    auto replayed = lab::journal::open(lab::journal::replayOptions(run.journal, options));
    if (!replayed)
        exitWithError(replayed.error().toString());
    std::size_t nodes = 0;
    const auto followed = lab::journal::continueReplay(**replayed, run.journal, run.end, [&](double /*done*/) {
        nodes = (*replayed)->snapshot().nodes.size();
        return true;
    });
    const auto cpu = usageNow().cpu - begin.cpu;
    if (!followed)
        exitWithError(lab + ": " + followed.error().toString());
    const bool isSame = (*replayed)->world().trace().digest() == run.digest;
    std::printf("%-22s %2zu nodes, %6ld events%s: %5.2f s of processor time", lab.c_str(), nodes, events,
        isSame ? "" : ", IT IS ANOTHER RUN", cpu);
    return cpu;
}

double threadCpuSeconds()
{
    timespec time{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

void measureReplayInWindow(app::MainWindow& window, const std::string& lab, const JournaledRun& run)
{
    auto& controller = window.controller();
    QEventLoop loop;
    const QObject context;
    QObject::connect(&controller, &app::LabController::failed, &context,
        [](const QString& message) { exitWithError(message.toStdString()); });
    window.openLab(QString::fromStdString(lab), QString::fromStdString(run.journal.timing));
    QObject::connect(&controller, &app::LabController::opened, &loop, &QEventLoop::quit);
    loop.exec();
    const auto begin = usageNow();
    const auto threadCpuBefore = threadCpuSeconds();
    controller.openReplay(run.journal, run.end, {});
    loop.exec();
    std::printf("; in the window %5.2f s on the clock, %5.2f s of them its own work\n", usageNow().wall - begin.wall,
        threadCpuSeconds() - threadCpuBefore);
    std::fflush(stdout);
}

} // namespace

int main(int argc, char** argv)
{
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    app::Theme::instance().apply(app::Theme::Mode::Light);
    auto labs = QApplication::arguments().mid(1);
    if (labs.isEmpty())
        labs = QDir(labsFolder()).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    lab::SessionOptions options{.runtime = "simulated"};
    app::MainWindow window(labsFolder());
    window.labOpener().setOptions(options);
    window.show();
    double slowest = 0;
    for (const auto& name : labs) {
        const auto lab = name.toStdString();
        options.labFolder = labsFolder().toStdString() + "/" + lab;
        const auto run = recordHalfHourRun(options);
        slowest = std::max(slowest, measureReplay(lab, options, run));
        measureReplayInWindow(window, lab, run);
    }
    std::printf("the slowest: %.2f s of processor time\n", slowest);
}
