#pragma once

// Fault scenarios for testing `halab explain`. Each runs on its own pair of real Alertmanagers and causes two
// notifications for one alert.

#include "oracle/scene.h"

namespace halab::test {

struct Fault {
    const char* name;
    const char* cause;
    int until; ///< The receiver withholds its first response until this many notifications have arrived.
    void (*play)(Scene& scene);
};

namespace faults_detail {

inline QByteArray theAlert() { return "[" + alertOf("app") + "]"; }

inline void startAndAlert(Scene& scene)
{
    scene.startCluster([&scene] { scene.pair.alertBoth(theAlert()); });
}
/// Adds a step that waits for `count` notifications at the receiver and then runs `action`.
inline void whenCame(Scene& scene, int number, std::function<void()> act = {})
{
    scene.when(
        number == 1 ? "a notification has come" : "two notifications have come",
        [&scene, number] { return scene.pager.received("app") >= number; }, std::move(act));
}
inline void whenBothNotified(Scene& scene)
{
    scene.when("both have notified",
        [&scene] { return scene.pair[0].has("Notify success") && scene.pair[1].has("Notify success"); });
}
inline void whenNotified(Scene& scene, std::function<const ExplainedPair::Member&()> member)
{
    scene.when("a notification is accepted", [member = std::move(member)] { return member().has("Notify success"); });
}

/// Adds steps in which a standalone Alertmanager notifies, is terminated by `signal`, restarts and notifies again.
inline void twice(Scene& scene, int signal, bool isDiskLost)
{
    scene.pair.launch(0, true);
    const auto alert = [&scene] { ExplainedPair::alert(scene.pair[0], theAlert()); };
    const auto isUp = [&scene] { return ExplainedPair::isUp(scene.pair[0]); };
    scene.when("it runs", isUp, alert);
    scene.when(
        "it has notified", [&scene] { return scene.pair[0].has("Notify success"); },
        [&scene, signal] { scene.pair[0].signal(signal); });
    scene.when(
        "it has ended", [&scene] { return !scene.pair[0].isRunning(); },
        [&scene, isDiskLost] {
            scene.pair[0].end();
            if (isDiskLost)
                scene.pair.wipe(0);
            scene.pair.launch(0, true);
        });
    scene.when("it runs again", isUp, alert);
    scene.when("it has notified again", [&scene] { return scene.pair[0].count({"Notify success"}) == 2; });
}

} // namespace faults_detail

inline std::vector<Fault> faults()
{
    using namespace faults_detail;
    return {
        {"a cut", "gossip-lost", 0,
            [](Scene& scene) {
                scene.startCluster([&scene] {
                    scene.pair[0].relay->cut();
                    scene.pair[1].relay->cut();
                    scene.pair.alertBoth(theAlert());
                });
                whenBothNotified(scene);
            }},
        {"blocked UDP", "udp-blocked", 0,
            [](Scene& scene) {
                // The TCP fallback probe gets the rest of the interval. A member that misses it cannot refute the
                // suspicion without UDP.
                for (const std::size_t i : {0, 1})
                    scene.pair[i].probes = QStringList{"--cluster.probe-interval=5s"};
                scene.startCluster([&scene] {
                    scene.pair[0].relay->blockUdp();
                    scene.pair[1].relay->blockUdp();
                });
                scene.when(
                    "UDP fails", [&scene] { return scene.pair.count({"probes failed"}) > 0; },
                    [&scene] { scene.pair.alertBoth(theAlert()); });
                whenBothNotified(scene);
            }},
        {"killed while the receiver works", "interrupted", 2,
            [](Scene& scene) {
                scene.pair.second().probes.clear(); // default probes, so that it detects the first member's failure
                startAndAlert(scene);
                whenCame(scene, 1, [&scene] { scene.pair.first().end(); });
                whenCame(scene, 2);
                whenNotified(scene, [&scene]() -> auto& { return scene.pair.second(); });
            }},
        {"stopped while the receiver works", "interrupted", 2,
            [](Scene& scene) {
                startAndAlert(scene);
                whenCame(scene, 1, [&scene] { scene.pair.first().signal(SIGTERM); });
                whenCame(scene, 2);
                whenNotified(scene, [&scene]() -> auto& { return scene.pair.second(); });
                scene.when("the first one has ended", [&scene] { return !scene.pair.first().isRunning(); });
            }},
        {"a reload while the receiver works", "interrupted", 2,
            [](Scene& scene) {
                startAndAlert(scene);
                whenCame(scene, 1, [&scene] { post(scene.pair.first().web, "/-/reload", {}); });
                whenCame(scene, 2);
                whenNotified(scene, [&scene]() -> auto& { return scene.pair.first(); });
            }},
        {"a pause", "slept", 2,
            [](Scene& scene) {
                scene.pair.second().probes.clear(); // default probes, so that it detects the first member's failure
                startAndAlert(scene);
                whenCame(scene, 1, [&scene] { scene.pair.first().signal(SIGSTOP); });
                whenCame(scene, 2);
                scene.when(
                    "the second one misses the first one",
                    [&scene] { return scene.pair.second().count({"memberlist: Suspect "}) >= 2; },
                    [&scene] { scene.pair.first().signal(SIGCONT); });
                whenBothNotified(scene);
            }},
        {"two configurations", "two-configurations", 0,
            [](Scene& scene) {
                startAndAlert(scene);
                whenBothNotified(scene);
                // Up to 0.27 only these lines say which group a notification was about.
                scene.when("each has the entry of the other one", [&scene] {
                    return scene.pair[0].has("gossiping new entry") && scene.pair[1].has("gossiping new entry");
                });
            }},
        {"no cluster", "not-connected", 0,
            [](Scene& scene) {
                scene.pair.launch(0, true);
                scene.pair.launch(1, true);
                scene.when(
                    "both run",
                    [&scene] { return ExplainedPair::isUp(scene.pair[0]) && ExplainedPair::isUp(scene.pair[1]); },
                    [&scene] { scene.pair.alertBoth(theAlert()); });
                whenBothNotified(scene);
            }},
        {"a crash", "forgotten", 0, [](Scene& scene) { twice(scene, SIGKILL, false); }},
        {"a disk that is lost", "forgotten", 0, [](Scene& scene) { twice(scene, SIGTERM, true); }},
    };
}

} // namespace halab::test
