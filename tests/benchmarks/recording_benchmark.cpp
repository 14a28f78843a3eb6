// Measures the memory and CPU cost of a run's history, and the time to display a past moment. The five-node exercise is
// solved in the simulated world and then idles for the rest of half an hour, with 25 snapshots per second as in the
// window.
//
//     benchmark_recording [MINUTES]

#include "benchmarks/usage.h"
#include "gui/inspector/pages/group_cards.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/past_moment.h"
#include "gui/session/view_history.h"
#include "gui/views/events/event_model.h"
#include "gui/views/topology/topology_view.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

#include <QApplication>
#include <QImage>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <vector>

using namespace halab;
using namespace std::chrono_literals;

namespace {

constexpr auto betweenSnapshots = 40ms;
constexpr int momentsLookedAt = 200;

std::string labFolder()
{
    const auto* folder = std::getenv("HALAB_SOURCE_DIR");
    return std::string(folder ? folder : ".") + "/labs/lose-one-prometheus";
}

double megabytes(std::size_t bytes) { return static_cast<double>(bytes) / 1e6; }

/// Returns the sorted times, in milliseconds, to seek to a moment, paint the topology and build the inspector's cards.
std::vector<double> timesToShow(const app::ViewHistory& recording, const app::EventModel& events)
{
    app::TopologyView picture;
    picture.resize(760, 520);
    QImage image(picture.size(), QImage::Format_ARGB32_Premultiplied);
    std::vector<double> times;
    for (int i = 0; i < momentsLookedAt; ++i) {
        // Jump back and forth, like a user who drags the playhead.
        const auto share = (i * 37 % momentsLookedAt) / static_cast<double>(momentsLookedAt);
        const auto whole = static_cast<double>((recording.end() - recording.begin()).count());
        const auto at = recording.begin() + Duration(static_cast<Duration::rep>(whole * share));
        const auto before = benchmark::usageNow().wall;
        const app::PastMoment moment(recording, events.events(), at);
        picture.showSnapshot(moment.snapshot());
        picture.render(&image);
        for (const auto& node : moment.snapshot()->nodes)
            app::groupCards(moment.deliveries(), QString::fromStdString(node.name), at, moment.snapshot()->startedAt);
        times.push_back((benchmark::usageNow().wall - before) * 1e3);
    }
    std::ranges::sort(times);
    return times;
}

} // namespace

int main(int argc, char** argv)
{
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    app::Theme::instance().apply(app::Theme::Mode::Light);
    const int minutes = argc > 1 ? std::max(1, std::atoi(argv[1])) : 30;
    std::vector<Event> waiting;
    lab::SessionOptions options;
    options.labFolder = labFolder();
    options.runtime = "simulated";
    options.listener = [&](const Event& event) { waiting.push_back(event); };
    const auto session = lab::Session::open(options);
    if (!session) {
        std::fprintf(stderr, "benchmark_recording: %s\n", session.error().toString().c_str());
        return 1;
    }
    auto& lab = **session;
    app::ViewHistory recording;
    app::EventModel events;
    long snapshots = 0;
    int begun = -1;
    double spent = 0;
    while (lab.world().now() - lab.startedAt() < std::chrono::minutes{minutes}) {
        lab.world().runUntil([] { return false; }, betweenSnapshots);
        if (lab.runner().isReady() && !lab.isSolving() && lab.runner().currentStep() > begun) {
            begun = lab.runner().currentStep();
            if (const auto status = lab.solveStep(); !status)
                std::fprintf(stderr, "benchmark_recording: %s\n", status.error().toString().c_str());
        }
        const auto snapshot = lab.snapshot();
        const auto before = benchmark::usageNow().cpu;
        recording.add(snapshot);
        events.add(std::make_shared<const std::vector<Event>>(std::exchange(waiting, {})));
        spent += benchmark::usageNow().cpu - before;
        ++snapshots;
    }
    std::printf("%d min, %zu nodes, %ld snapshots: %.1f MB (nodes, links and answers %.1f, %d events %.1f), %.0f us "
                "for each snapshot\n",
        minutes, lab.snapshot().nodes.size(), snapshots, megabytes(recording.bytes() + events.bytes()),
        megabytes(recording.bytes()), events.rowCount(), megabytes(events.bytes()),
        spent / static_cast<double>(snapshots) * 1e6);
    const auto times = timesToShow(recording, events);
    std::printf("a moment is shown after %.1f ms (median of %zu), %.1f ms (slowest)\n", times[times.size() / 2],
        times.size(), times.back());
}
