// Measures the window with an open lab, software-rendered at 1440 × 900: the CPU load while idle and while an alert is
// delivered, and the CPU time of a theme change (Ctrl+T).
//
//     QT_QPA_PLATFORM=offscreen benchmark_running [LAB [NODE]]

#include "benchmarks/usage.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/main_window.h"

#include <QApplication>
#include <QEventLoop>
#include <QSettings>
#include <QStandardPaths>
#include <QTimer>

#include <cstdio>

using namespace halab;

namespace {

void runEventLoopFor(int milliseconds)
{
    QEventLoop loop;
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
}

bool waitUntilReady(app::LabController& controller)
{
    constexpr int pollMs = 200, pollsMax = 600;
    for (int i = 0; i < pollsMax; ++i) {
        runEventLoopFor(pollMs);
        if (const auto snapshot = controller.snapshot(); snapshot && snapshot->guide.ready)
            return true;
    }
    return false;
}

void measureCpuLoad(const char* label, int milliseconds)
{
    const auto process = benchmark::usageNow(), window = benchmark::usageNow(RUSAGE_THREAD);
    runEventLoopFor(milliseconds);
    const auto processAfter = benchmark::usageNow(), windowAfter = benchmark::usageNow(RUSAGE_THREAD);
    const double wall = processAfter.wall - process.wall;
    std::printf("%s: %.1f %% of a core, %.1f %% of it in the window's thread\n", label,
        100 * (processAfter.cpu - process.cpu) / wall, 100 * (windowAfter.cpu - window.cpu) / wall);
}

void measureThemeChanges()
{
    constexpr int changes = 6;
    for (int i = 0; i < changes; ++i) {
        const auto before = benchmark::usageNow(RUSAGE_THREAD);
        app::Theme::instance().toggle();
        const auto afterToggle = benchmark::usageNow(RUSAGE_THREAD);
        QApplication::processEvents();
        const auto after = benchmark::usageNow(RUSAGE_THREAD);
        std::printf("change of theme: %.0f ms of processor time, %.0f ms of it until it returns\n",
            1e3 * (after.cpu - before.cpu), 1e3 * (afterToggle.cpu - before.cpu));
        runEventLoopFor(300);
    }
    std::printf("%zu widgets\n", std::size_t(QApplication::allWidgets().size()));
}

} // namespace

int main(int argc, char** argv)
{
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    QStandardPaths::setTestModeEnabled(true);
    QApplication application(argc, argv);
    QApplication::setOrganizationName(QStringLiteral("halab-benchmark"));
    app::Theme::instance().apply(app::Theme::Mode::Light);
    app::MainWindow window(qEnvironmentVariable("HALAB_SOURCE_DIR", QStringLiteral(".")) + QStringLiteral("/labs"));
    window.resize(1440, 900);
    window.show();
    const auto lab = argc > 1 ? QString::fromLocal8Bit(argv[1]) : QStringLiteral("lose-one-prometheus");
    window.openLab(lab, QStringLiteral("classroom"));
    if (!waitUntilReady(window.controller())) {
        std::fprintf(stderr, "benchmark_running: the lab did not get ready\n");
        return 1;
    }
    constexpr int settleMs = 6000, idleMs = 10'000, activeMs = 15'000;
    runEventLoopFor(settleMs);
    measureCpuLoad("nothing happens", idleMs);
    window.controller().perform({.fault = "stop", .node = argc > 2 ? argv[2] : "prometheus-2", .otherNode = {}});
    measureCpuLoad("an alert goes its way", activeMs);
    measureThemeChanges();
}
