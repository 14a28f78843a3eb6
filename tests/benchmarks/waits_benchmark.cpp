// Measures how long a student waits for a lab on loopback, in seconds, until the window's controller presents the step.
//
//     benchmark_waits [LAB...]        (default: all labs, with their classroom timing)
//
// open:     from opening the lab to its first step
// continue: from opening a saved run to its last step
// retry:    "Try this step again" in the last step
// undo:     taking back the first move of a challenge
// clock:    how far the lab's clock is behind the machine's at the first step

#include "gui/session/lab_controller.h"
#include "lab/prepared_run.h"

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QTimer>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <map>
#include <string>
#include <vector>

using namespace halab;

namespace {

using WaitsByKind = std::map<std::string, std::vector<double>>;

/// Returns the seconds from `request` until a new run has reached `step`. Ends the program if it does not.
double measureWait(app::LabController& controller, int step, const std::function<void()>& request)
{
    QEventLoop loop;
    bool isNewRun = false;
    QObject::connect(&controller, &app::LabController::opened, &loop, [&] { isNewRun = true; });
    QObject::connect(&controller, &app::LabController::failed, &loop, [&] { loop.exit(1); });
    QObject::connect(&controller, &app::LabController::refused, &loop, [&] { loop.exit(1); });
    QObject::connect(&controller, &app::LabController::snapshotChanged, &loop, [&](const lab::SnapshotPtr& snapshot) {
        if (isNewRun && snapshot->guide.ready && !snapshot->guide.isCatchingUp())
            loop.exit(snapshot->guide.currentStep == step ? 0 : 1);
    });
    QTimer::singleShot(std::chrono::minutes{10}, &loop, [&] { loop.exit(1); });
    QElapsedTimer timer;
    timer.start();
    request();
    if (loop.exec() != 0) {
        std::printf("  FAILED to reach step %d\n", step + 1);
        std::exit(1);
    }
    return static_cast<double>(timer.elapsed()) / 1000;
}

void measureLab(const QString& folder, WaitsByKind& waits)
{
    app::LabController controller;
    lab::SessionOptions options{.labFolder = folder.toStdString(), .timing = "classroom"};
    const auto measure = [&](const char* kind, int step, const std::function<void()>& request) {
        std::printf("  %s %6.2f", kind, waits[kind].emplace_back(measureWait(controller, step, request)));
    };
    measure("open", 0, [&] { controller.open(options); });
    const auto first = controller.snapshot();
    const int lastStep = static_cast<int>(first->guide.steps.size()) - 1;
    if (lastStep > 0) {
        options.resume = lab::preparedRun(lab::stepIdsOf(first->guide), lastStep, options.timing);
        measure("continue", lastStep, [&] { controller.open(options); });
    }
    measure("retry", lastStep, [&] { controller.tryStepAgain(); });
    if (first->guide.steps.front().moves) {
        controller.request(QString::fromStdString(first->nodes.front().name), "POST", "/-/reload", {}, &controller,
            [](const auto& /*response*/) {});
        measure("undo", lastStep, [&] { controller.undoMove(); });
    }
    std::printf("  clock %+.1f\n", seconds(first->clockBehind));
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const QDir labs(qEnvironmentVariable("HALAB_SOURCE_DIR", QStringLiteral(".")) + QStringLiteral("/labs"));
    const auto names =
        argc > 1 ? QCoreApplication::arguments().mid(1) : labs.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    WaitsByKind waits;
    for (const auto& name : names) {
        std::printf("%-22s", qPrintable(name));
        measureLab(labs.filePath(name), waits);
        std::fflush(stdout);
    }
    for (auto& [kind, times] : waits) {
        std::ranges::sort(times);
        std::printf("%s: median %.2f, slowest %.2f\n", kind.c_str(), times[times.size() / 2], times.back());
    }
}
