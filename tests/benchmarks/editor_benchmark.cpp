// Measures the cluster editor with the builder's default pair: the time until an edit is in the picture, until the
// verdict has its first red row, and until it is complete. Also reports the longest stall of the window's thread.
//
//     QT_QPA_PLATFORM=offscreen benchmark_editor [TARGETS]
//
// With TARGETS, it measures the edits in a company's design with that many targets instead, and the memory.

#include "gui/kit/theme/theme.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/alert_following.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/live_verdict.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/main_window.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/views/topology/topology_view.h"
#include "support/company_design.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QStandardPaths>
#include <QTimer>

#include <algorithm>
#include <cstdio>
#include <sys/resource.h>

using namespace halab;

namespace {

/// Runs the event loop until `isDone`, and prints how long that took.
void measureUntil(const char* label, const std::function<bool()>& isDone)
{
    constexpr qint64 limitMs = 120'000;
    QElapsedTimer total;
    total.start();
    qint64 lastTick = 0, longestStall = 0;
    QEventLoop loop;
    QTimer ticker;
    QObject::connect(&ticker, &QTimer::timeout, &loop, [&] {
        longestStall = std::max(longestStall, total.elapsed() - lastTick);
        lastTick = total.elapsed();
        if (isDone() || lastTick > limitMs)
            loop.quit();
    });
    ticker.start(2);
    loop.exec();
    std::printf("%s: %lld ms%s, longest stall %lld ms\n", label, lastTick, isDone() ? "" : " (not done)", longestStall);
}

} // namespace

int main(int argc, char** argv)
{
    QStandardPaths::setTestModeEnabled(true);
    const QApplication application(argc, argv);
    QApplication::setOrganizationName(QStringLiteral("halab-benchmark"));
    app::Theme::instance().apply(app::Theme::Mode::Light);
    app::MainWindow window(qEnvironmentVariable("HALAB_SOURCE_DIR", QStringLiteral(".")) + QStringLiteral("/labs"));
    window.resize(1440, 900);
    window.show();
    const int targets = QApplication::arguments().value(1).toInt();
    window.labOpener().openCluster(targets > 0 ? app::emptyCluster() : app::clusterFromCounts({.machines = 2}));
    auto& page = *window.labPage();
    const auto* view = page.topology();
    measureUntil("the cluster is ready", [&] { return view->snapshot() && view->snapshot()->guide.ready; });
    if (targets > 0) {
        for (const auto& edit : test::companyDesignEdits(targets))
            page.cluster()->editing().request(edit);
        measureUntil("the design runs", [&] {
            const auto* server = view->plan().cardOf("prometheus-2");
            return view->plan().cardOf("heartbeat") && server && server->targetsTotal >= targets;
        });
    }
    const auto edit = [&](const char* verb) {
        const auto links = view->snapshot()->links.size();
        page.cluster()->editing().request(
            {.verb = verb, .name = "prometheus-1", .to = "alertmanager-2", .layer = "alert"});
        measureUntil(verb, [&] { return view->snapshot()->links.size() != links; });
    };
    for (const char* verb : {"unlink", "link", "unlink", "link"})
        edit(verb);
    auto& following = page.cluster()->following();
    following.follow(lab::DesignPart{.kind = lab::PartKind::Rule, .name = "InstanceDown"});
    measureUntil("the ways are known", [&] { return following.way() != nullptr; });
    following.follow(std::nullopt);
    QElapsedTimer lighting;
    lighting.start();
    following.follow(lab::DesignPart{.kind = lab::PartKind::Rule, .name = "InstanceDown"});
    page.topology()->repaint();
    std::printf("a way is lit and painted: %lld ms\n", lighting.elapsed());
    if (rusage usage{}; targets > 0 && getrusage(RUSAGE_SELF, &usage) == 0) {
        std::printf("peak memory: %ld MB\n", usage.ru_maxrss / 1024);
        return 0;
    }
    const auto& live = window.drill().liveVerdict();
    measureUntil("all failures of the pair", [&] { return live.isFinished(); });
    edit("unlink");
    measureUntil("first red row of the pair without that link", [&] {
        return std::ranges::contains(live.verdict().rows, drill::VerdictTone::Error, &drill::VerdictRow::tone);
    });
    measureUntil("the others, with their causes", [&] { return live.isFinished(); });
    edit("link");
    for (const char* verb : {"unlink", "link", "unlink"}) {
        measureUntil("the next verdict keeps all cores busy", [&] { return !live.verdict().scope.empty(); });
        edit(verb);
    }
    return 0;
}
