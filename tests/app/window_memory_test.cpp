// Tests that the memory of the window levels off, however long a lab runs. The views get the events of one stretch of a
// run again and again, each time with later times and with new alerts and groups.

#include "app/lab_window.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "lab/runner/posted_alerts.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "support/heap_usage.h"
#include "support/registry.h"

#include <algorithm>
#include <memory>
#include <string>
#include <variant>
#include <vector>

using namespace halab;
using namespace std::chrono_literals;

class WindowMemoryTest : public QObject {
    Q_OBJECT

    static constexpr auto labName = "lose-one-prometheus";
    /// With the stopped server's, a round has 77 alerts and groups. DeliveryTracker drops 1001 groups every 13 rounds,
    /// and AlertHistory first drops its 5000 alerts after 65. Both are then full at once, so no later peak is higher.
    static constexpr int alertsPerRound = 76, busyPeriod = 65;

    static void runFor(lab::Session& session, Duration time)
    {
        session.world().runUntil([] { return false; }, time);
    }

    /// Fires and resolves alerts in groups of their own, while a server stops and the Alertmanagers lose contact.
    static void causeTrouble(lab::Session& session)
    {
        const auto perform = [&](const char* fault, const char* node, const char* otherNode = "") {
            QVERIFY(session.perform({.fault = fault, .node = node, .otherNode = otherNode}, lab::Actor::Student));
        };
        for (int alert = 0; alert < alertsPerRound; ++alert)
            QVERIFY(session.fire({.nodes = {"alertmanager-1", "alertmanager-2"},
                                     .labels = {{"alertname", "Busy"}, {"job", "job-" + std::to_string(alert)}},
                                     .duration = 7s},
                [](const Status&) {}));
        perform("stop", "prometheus-2");
        runFor(session, 7s);
        perform("partition", "alertmanager-1", "alertmanager-2");
        runFor(session, 5s);
        perform("heal", "alertmanager-1", "alertmanager-2");
        perform("start", "prometheus-2");
    }

    static std::vector<Event> recordEvents(bool isBusy)
    {
        std::vector<Event> events;
        const auto session = lab::Session::open(
            {.labFolder = test::LabWindow::labs().toStdString() + '/' + labName,
                .runtime = "simulated",
                .timing = "classroom",
                .listener = [&](const Event& event) {
                    events.push_back(event);
                }}).value();
        session->world().runUntil([&] { return session->runner().isReady(); }, 2min);
        events.clear();
        if (isBusy)
            causeTrouble(*session);
        runFor(*session, isBusy ? 30s : 3min);
        std::erase_if(
            events, [](const Event& event) { return event.kind.starts_with("step."); }); // a lab has only a few
        return events;
    }

    /// Returns the events as they would be if their stretch came again after `previous`.
    static lab::EventBatch repeat(std::vector<Event> events, const Event& previous)
    {
        const EventId idShift = previous.id + 1;
        const Duration timeShift = previous.at + 1s - events.front().at;
        const auto prefix = std::to_string(10'000'000 + previous.id);
        for (auto& event : events) {
            event.id += idShift;
            event.cause += event.cause == 0 ? 0 : idShift;
            event.at += timeShift;
            for (auto& [name, value] : event.fields)
                if (name == "group" || name.starts_with("fingerprint"))
                    std::get<std::string>(value).insert(0, prefix);
        }
        return std::make_shared<const std::vector<Event>>(std::move(events));
    }

    /// Gives the window `rounds` repetitions of `events` after `latest`, which it updates. Returns the most memory that
    /// was allocated after one of them.
    static std::int64_t measurePeak(
        app::LabController& controller, const std::vector<Event>& events, int rounds, Event& latest)
    {
        std::int64_t peak = 0;
        for (int round = 0; round < rounds; ++round) {
            const auto batch = repeat(events, latest);
            latest = batch->back();
            Q_EMIT controller.rawEventsReceived(batch);
            Q_EMIT controller.eventsArrived(batch);
            peak = std::max(peak, test::allocatedBytes());
            if (qEnvironmentVariableIsSet("HALAB_SHOW_OUTPUT"))
                qInfo("round %d, %zu events: %lld kB", round, events.size(), qlonglong(test::allocatedBytes() / 1000));
        }
        return peak;
    }

private Q_SLOTS:
    static void initTestCase() { test::LabWindow::useOwnSettings(); }

    /// The busy lab comes first, because an idle one needs more than a day to fill the logs and the sequence diagram.
    static void levelsOff()
    {
        const auto busy = recordEvents(true), idle = recordEvents(false);
        QVERIFY(std::ranges::count(busy, kind::notificationReceived, &Event::kind) >= 60);
        QVERIFY(idle.size() > 1000);
        test::LabWindow window;
        window.open(QString::fromLatin1(labName));
        auto& controller = window.window().controller();
        // No event loop runs from here on, so the window gets no other events, and nothing depends on real time.
        controller.close();

        constexpr std::int64_t tolerance = 200'000;
        Event latest = busy.back();
        const auto verifyNoGrowth = [&](const std::vector<Event>& events, int period) {
            const auto first = measurePeak(controller, events, period, latest);
            const auto growth = measurePeak(controller, events, period, latest) - first;
            QVERIFY2(growth < tolerance, qPrintable(QString::number(growth)));
        };
        verifyNoGrowth(busy, busyPeriod);
        measurePeak(controller, idle, 50, latest); // replaces the busy events in the histories
        verifyNoGrowth(idle, 25);
    }
};

HALAB_TEST(WindowMemoryTest, "window_memory")
#include "window_memory_test.moc"
