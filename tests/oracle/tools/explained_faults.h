#pragma once

// Fault scenarios for testing `halab explain`. Each runs on its own pair of real Alertmanagers and causes two
// notifications for one alert.

#include "oracle/tools/pair_scenario.h"

namespace halab::test {

struct DuplicateScenario {
    const char* name;
    const char* expectedCause;
    int holdUntilCount; ///< The receiver withholds its first response until this many notifications have arrived.
    void (*setUp)(PairScenario& scenario);
};

inline QByteArray appAlertJson() { return "[" + jobAlertJson("app") + "]"; }

inline void startClusterAndPostAppAlert(PairScenario& scenario)
{
    scenario.startCluster([&scenario] { scenario.pair.postAlertsToBoth(appAlertJson()); });
}
/// Adds a step that waits for `count` notifications at the receiver and then runs `action`.
inline void whenAppNotificationsReceived(PairScenario& scenario, int count, std::function<void()> action = {})
{
    scenario.when(
        count == 1 ? "a notification has come" : "two notifications have come",
        [&scenario, count] { return scenario.receiver.receivedCount("app") >= count; }, std::move(action));
}
inline void whenBothMembersNotified(PairScenario& scenario)
{
    scenario.when("both have notified", [&scenario] {
        return scenario.pair[0].logContains("Notify success") && scenario.pair[1].logContains("Notify success");
    });
}
inline void whenMemberNotified(PairScenario& scenario, std::function<const RelayedAlertmanagerPair::Member&()> member)
{
    scenario.when(
        "a notification is accepted", [member = std::move(member)] { return member().logContains("Notify success"); });
}

/// Adds steps in which a standalone Alertmanager notifies, is terminated by `signal`, restarts and notifies again.
inline void notifyBeforeAndAfterRestart(PairScenario& scenario, int signal, bool isDiskLost)
{
    scenario.pair.launch(0, true);
    const auto alert = [&scenario] { RelayedAlertmanagerPair::postAlerts(scenario.pair[0], appAlertJson()); };
    const auto isUp = [&scenario] { return RelayedAlertmanagerPair::isUp(scenario.pair[0]); };
    scenario.when("it runs", isUp, alert);
    scenario.when(
        "it has notified", [&scenario] { return scenario.pair[0].logContains("Notify success"); },
        [&scenario, signal] { scenario.pair[0].sendSignal(signal); });
    scenario.when(
        "it has ended", [&scenario] { return !scenario.pair[0].isRunning(); },
        [&scenario, isDiskLost] {
            scenario.pair[0].end();
            if (isDiskLost)
                scenario.pair.wipeStorage(0);
            scenario.pair.launch(0, true);
        });
    scenario.when("it runs again", isUp, alert);
    scenario.when("it has notified again", [&scenario] { return scenario.pair[0].count({"Notify success"}) == 2; });
}

inline std::vector<DuplicateScenario> duplicateScenarios()
{
    return {
        {"a cut", "gossip-lost", 0,
            [](PairScenario& scenario) {
                scenario.startCluster([&scenario] {
                    scenario.pair[0].relay->blockAll();
                    scenario.pair[1].relay->blockAll();
                    scenario.pair.postAlertsToBoth(appAlertJson());
                });
                whenBothMembersNotified(scenario);
            }},
        {"blocked UDP", "udp-blocked", 0,
            [](PairScenario& scenario) {
                // Use a 5 s probe interval, because the TCP fallback probe only gets the time left in the interval. If
                // that probe times out, the suspected member cannot refute the suspicion without UDP.
                for (const std::size_t i : {0, 1})
                    scenario.pair[i].probeFlags = QStringList{"--cluster.probe-interval=5s"};
                scenario.startCluster([&scenario] {
                    scenario.pair[0].relay->blockUdp();
                    scenario.pair[1].relay->blockUdp();
                });
                scenario.when(
                    "UDP fails", [&scenario] { return scenario.pair.count({"probes failed"}) > 0; },
                    [&scenario] { scenario.pair.postAlertsToBoth(appAlertJson()); });
                whenBothMembersNotified(scenario);
            }},
        {"killed while the receiver works", "interrupted", 2,
            [](PairScenario& scenario) {
                // Use the default probe timing, so that the second member detects the first member's failure.
                scenario.pair.second().probeFlags.clear();
                startClusterAndPostAppAlert(scenario);
                whenAppNotificationsReceived(scenario, 1, [&scenario] { scenario.pair.first().end(); });
                whenAppNotificationsReceived(scenario, 2);
                whenMemberNotified(scenario, [&scenario]() -> auto& { return scenario.pair.second(); });
            }},
        {"stopped while the receiver works", "interrupted", 2,
            [](PairScenario& scenario) {
                startClusterAndPostAppAlert(scenario);
                whenAppNotificationsReceived(scenario, 1, [&scenario] { scenario.pair.first().sendSignal(SIGTERM); });
                whenAppNotificationsReceived(scenario, 2);
                whenMemberNotified(scenario, [&scenario]() -> auto& { return scenario.pair.second(); });
                scenario.when("the first one has ended", [&scenario] { return !scenario.pair.first().isRunning(); });
            }},
        {"a reload while the receiver works", "interrupted", 2,
            [](PairScenario& scenario) {
                startClusterAndPostAppAlert(scenario);
                whenAppNotificationsReceived(
                    scenario, 1, [&scenario] { post(scenario.pair.first().webPort, "/-/reload", {}); });
                whenAppNotificationsReceived(scenario, 2);
                whenMemberNotified(scenario, [&scenario]() -> auto& { return scenario.pair.first(); });
            }},
        {"a pause", "slept", 2,
            [](PairScenario& scenario) {
                // Use the default probe timing, so that the second member detects the first member's failure.
                scenario.pair.second().probeFlags.clear();
                startClusterAndPostAppAlert(scenario);
                whenAppNotificationsReceived(scenario, 1, [&scenario] { scenario.pair.first().sendSignal(SIGSTOP); });
                whenAppNotificationsReceived(scenario, 2);
                scenario.when(
                    "the second one misses the first one",
                    [&scenario] { return scenario.pair.second().count({"memberlist: Suspect "}) >= 2; },
                    [&scenario] { scenario.pair.first().sendSignal(SIGCONT); });
                whenBothMembersNotified(scenario);
            }},
        {"two configurations", "two-configurations", 0,
            [](PairScenario& scenario) {
                startClusterAndPostAppAlert(scenario);
                whenBothMembersNotified(scenario);
                // Up to 0.27, only the "gossiping new entry" log lines name the group of a notification.
                scenario.when("each has the entry of the other one", [&scenario] {
                    return scenario.pair[0].logContains("gossiping new entry") &&
                        scenario.pair[1].logContains("gossiping new entry");
                });
            }},
        {"no cluster", "not-connected", 0,
            [](PairScenario& scenario) {
                scenario.pair.launch(0, true);
                scenario.pair.launch(1, true);
                scenario.when(
                    "both run",
                    [&scenario] {
                        return RelayedAlertmanagerPair::isUp(scenario.pair[0]) &&
                            RelayedAlertmanagerPair::isUp(scenario.pair[1]);
                    },
                    [&scenario] { scenario.pair.postAlertsToBoth(appAlertJson()); });
                whenBothMembersNotified(scenario);
            }},
        {"a crash", "forgotten", 0,
            [](PairScenario& scenario) { notifyBeforeAndAfterRestart(scenario, SIGKILL, false); }},
        {"a disk that is lost", "forgotten", 0,
            [](PairScenario& scenario) { notifyBeforeAndAfterRestart(scenario, SIGTERM, true); }},
    };
}

} // namespace halab::test
