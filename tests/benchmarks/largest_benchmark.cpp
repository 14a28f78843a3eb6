// Measures the window with the largest supported cluster, software-rendered at 1920 × 1080. The cluster has 8
// Prometheus servers, 9 Alertmanagers and 500 targets in 5 jobs, on 9 machines in 3 zones, with production intervals.
// By default one node serves all targets of a job, as in an opened deployment. With the argument "nodes", each target
// is a separate node.
//
//     QT_QPA_PLATFORM=offscreen benchmark_largest [loopback|simulated [nodes]]

#include "benchmarks/usage.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/live_verdict.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/main_window.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/views/topology/topology_view.h"

#include <QApplication>
#include <QDir>
#include <QEventLoop>
#include <QFile>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTimer>

#include <algorithm>
#include <cstdio>

using namespace halab;

namespace {

constexpr int prometheusCount = 8, alertmanagerCount = 9, jobCount = 5, targetsPerJob = 100, machineCount = 9,
              zoneCount = 3;

QString numberedYamlList(const QString& pattern, int count)
{
    QStringList items;
    for (int i = 1; i <= count; ++i)
        items << pattern.arg(i);
    return u'[' + items.join(QStringLiteral(", ")) + u']';
}

void writeLab(const QTemporaryDir& folder, bool hasNodePerTarget)
{
    QString lab = "halab: 2\nid: largest\ntitle: The largest cluster\ntopology:\n  zones: " +
        numberedYamlList("zone-%1", zoneCount) + "\n  machines:\n";
    for (int i = 0; i < machineCount; ++i)
        lab += QString("    machine-%1: {zone: zone-%2}\n").arg(i + 1).arg(i % zoneCount + 1);
    lab += "  nodes:\n    pager: {kind: receiver}\n";
    for (int i = 1; i <= prometheusCount; ++i)
        lab += QString(
            "    prometheus-%1: {kind: prometheus, machine: machine-%1, localhost: own, args: {config.file: /p.yml}, "
            "files: {/p.yml: p.yml, /rules.yml: rules.yml}}\n")
                   .arg(i);
    for (int i = 1; i <= alertmanagerCount; ++i)
        lab += QString(
            "    alertmanager-%1: {kind: alertmanager, machine: machine-%1, localhost: own, files: {/a.yml: a.yml}, "
            "args: {config.file: /a.yml, cluster.peer: %2}}\n")
                   .arg(i)
                   .arg(numberedYamlList("'alertmanager-%1:9094'", alertmanagerCount));
    QString config = "global: {scrape_interval: 15s, evaluation_interval: 15s}\nrule_files: [/rules.yml]\n"
                     "alerting: {alertmanagers: [{static_configs: [{targets: " +
        numberedYamlList("'alertmanager-%1:9093'", alertmanagerCount) + "}]}]}\nscrape_configs:\n";
    for (int job = 1; job <= jobCount; ++job) {
        const auto name = QString("app-%1").arg(job);
        config += "- {job_name: " + name +
            ", static_configs: [{targets: " + numberedYamlList("'" + name + "-%1:8080'", targetsPerJob) + "}]}\n";
        if (!hasNodePerTarget)
            lab += "    " + name + ": {kind: target, names: " + numberedYamlList(name + "-%1", targetsPerJob) + "}\n";
        for (int i = 1; i <= targetsPerJob && hasNodePerTarget; ++i)
            lab += QString("    %1-%2: {kind: target}\n").arg(name).arg(i);
    }
    const std::pair<QString, QString> files[] = {{"lab.yaml", lab}, {"p.yml", config},
        {"rules.yml", "groups: [{name: all, rules: [{alert: Down, expr: up == 0}]}]\n"},
        {"a.yml",
            "route: {receiver: pager, group_by: [job], group_wait: 5s}\n"
            "receivers: [{name: pager, webhook_configs: [{url: 'http://pager:8080/'}]}]\n"}};
    for (const auto& [name, text] : files)
        if (QFile file(folder.filePath("largest/" + name)); file.open(QIODevice::WriteOnly))
            file.write(text.toUtf8());
}

void runEventLoopFor(int milliseconds)
{
    QEventLoop loop;
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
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

/// Prints how long the verdict takes. It uses all cores, so it is switched off if it has not ended after five minutes.
void measureVerdict(app::LiveVerdict& verdict)
{
    constexpr double secondsMax = 300;
    const double start = benchmark::usageNow().wall;
    const auto elapsed = [start] { return benchmark::usageNow().wall - start; };
    while (!verdict.isFinished() && elapsed() < secondsMax)
        runEventLoopFor(100);
    std::printf("the verdict is %s after %.0f s\n", verdict.isFinished() ? "complete" : "incomplete", elapsed());
    verdict.setAutomatic(false);
}

/// Prints the median and maximum CPU time of a full repaint. Every change of the selection causes such a repaint.
void measurePainting(const char* label, app::TopologyView& topology)
{
    std::vector<double> times;
    for (int i = 0; i < 21; ++i) {
        const auto before = benchmark::usageNow(RUSAGE_THREAD);
        topology.setSelectedNode(i % 2 == 0 ? QString() : QStringLiteral("alertmanager-1"));
        topology.repaint();
        times.push_back(1e3 * (benchmark::usageNow(RUSAGE_THREAD).cpu - before.cpu));
    }
    std::ranges::sort(times);
    std::printf("painted anew, %s, %dx%d: %.1f ms (median), %.1f ms (most)\n", label, topology.width(),
        topology.height(), times[times.size() / 2], times.back());
}

} // namespace

int main(int argc, char** argv)
{
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    QStandardPaths::setTestModeEnabled(true);
    const QApplication application(argc, argv);
    QApplication::setOrganizationName(QStringLiteral("halab-benchmark"));
    app::Theme::instance().apply(app::Theme::Mode::Light);
    const QTemporaryDir folder;
    const bool hasNodePerTarget = argc > 2;
    QDir(folder.path()).mkdir(QStringLiteral("largest"));
    writeLab(folder, hasNodePerTarget);
    app::MainWindow window(folder.path()); // as a built-in lab, so that it opens without a confirmation
    window.labOpener().setOptions({.runtime = argc > 1 ? argv[1] : "loopback"});
    window.resize(1920, 1080);
    window.show();
    window.openLab(QStringLiteral("largest"), {});
    measureVerdict(window.drill().liveVerdict());
    constexpr int scrapeIntervalMs = 15'000;
    runEventLoopFor(3 * scrapeIntervalMs); // until the startup events have scrolled out of the sequence diagram
    if (const auto snapshot = window.controller().snapshot(); !snapshot || !snapshot->guide.ready) {
        std::fprintf(stderr, "benchmark_largest: the cluster did not get ready\n");
        return 1;
    }
    measureCpuLoad("nothing happens", scrapeIntervalMs);
    window.controller().perform({.fault = "stop", .node = hasNodePerTarget ? "app-1-1" : "app-1", .otherNode = {}});
    measureCpuLoad(hasNodePerTarget ? "a target is down" : "100 targets are down", 2 * scrapeIntervalMs);
    auto& topology = *window.labPage()->topology();
    measurePainting("as it opens", topology);
    topology.setAlwaysFitted(true);
    measurePainting("fitted", topology);
}
