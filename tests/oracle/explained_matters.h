#pragma once

// A scenario for testing `halab explain` in which one Alertmanager pair handles alerts for many jobs, each with its own
// receiver. Most groups flush at the same moment, which makes the logs of older releases ambiguous.

#include "oracle/scene.h"

#include <algorithm>

namespace halab::test {

/// The expected diagnosis and notification counts for one job's alert.
struct Matter {
    const char* job;
    const char* causes; ///< Cause IDs, sorted and separated by spaces.
    int came; ///< Notifications that reach the receiver; -1 allows any number consistent with the logs.
    int accepted; ///< Successful notifications that the two logs together must show before the scenario ends.
};

/// Returns `cause`, or "group-not-named" for 0.25. Its log names neither muted alerts nor the group of a failure, so
/// groups that flush together cannot be told apart.
inline const char* ifNamed(const char* cause) { return comparedAlertmanager() == "0.25" ? "group-not-named" : cause; }

/// Returns the causes expected when only one member learns that an alert resolved. 0.33 logs flushed alerts without
/// fingerprints, so its log cannot show this.
inline const char* missed() { return comparedAlertmanager() == "0.33" ? "news" : "news resolved-missed"; }

inline std::vector<Matter> matters()
{
    return {{"fine", "", 1, 1}, {"slow", "short-turn", 2, 2}, {"busy", "retries", 2, 1}, {"never", "no-answer", -1, 0},
        {"gone", "refused", 0, 0}, {"rejected", ifNamed("refused"), -1, 0}, {"twice", "two-routes", 2, 2},
        {"pair", "two-alerts", 2, 2}, {"balanced", missed(), 3, 3}, {"resolved", "news", 2, 2}, {"grown", "news", 2, 2},
        {"long", "reminder", -1, 2}, {"silenced", ifNamed("muted"), 0, 0}, {"inhibited", ifNamed("muted"), 0, 0}};
}

namespace matters_detail {

inline Pager::Answer moodOf(const QByteArray& job, int number)
{
    if (job == "never")
        return {.status = 0};
    return {.status = job == "rejected"    ? 400
            : job == "busy" && number == 1 ? 503
                                           : 200,
        .until = job == "slow" ? 2 : 0};
}

inline QByteArray configuration(int pager)
{
    const auto url = "http://" + local(pager).toUtf8() + "/";
    const auto nobody = "http://" + local(freePort()).toUtf8() + "/";
    // Failing groups flush at distinct times, after the muted ones. Otherwise the order of two log lines would decide
    // whether their groups can be identified.
    const QHash<QByteArray, QByteArray> options{{"twice", ", continue: true"}, {"pair", ", group_by: [job, replica]"},
        {"long", ", repeat_interval: 9s"}, {"rejected", ", group_wait: 2s"}, {"never", ", group_wait: 3s"},
        {"gone", ", group_wait: 7s"}};
    QByteArray routes, receivers;
    for (const auto& matter : matters()) {
        const QByteArray job = matter.job;
        routes += "  - {receiver: " + job + ", matchers: [job=" + job + "]" + options.value(job) + "}\n";
        receivers +=
            "- {name: " + job + ", webhook_configs: [{url: '" + (job == "gone" ? nobody : url) + job + "'}]}\n";
    }
    return "route:\n  receiver: fine\n  group_by: [job]\n  group_wait: 1s\n  group_interval: 10s\n"
           "  repeat_interval: 1h\n  routes:\n" +
        routes + "  - {receiver: twice, matchers: [severity=page]}\nreceivers:\n" + receivers +
        "inhibit_rules: [{source_matchers: [job=fine], target_matchers: [job=inhibited]}]\n";
}

inline QByteArray allAlerts()
{
    QByteArrayList out;
    for (const auto& matter : matters())
        out << alertOf(matter.job, matter.job == QByteArray("twice") ? R"(,"severity":"page")" : "");
    return "[" + out.join(',') + "," + alertOf("pair", R"(,"replica":"b")") + "]";
}

inline qsizetype accepted(const Scene& scene, const QByteArray& job)
{
    return scene.pair.count({"Notify success", "receiver=" + job + " "});
}

/// Resolves or adds alerts in three groups that have had their first notification.
inline void tellNews(Scene& scene)
{
    ExplainedPair::alert(scene.pair.first(), "[" + resolvedAlertOf("balanced") + "]");
    scene.pair.alertBoth("[" + resolvedAlertOf("resolved") + "," + alertOf("grown", R"(,"replica":"b")") + "]");
}

inline bool haveGivenUp(const Scene& scene)
{
    const QByteArrayList jobs{"never", "gone", "rejected"};
    return std::all_of(jobs.begin(), jobs.end(), [&](const auto& job) {
        return scene.pair.count({"Notify for alerts failed", job + "/webhook[0]"}) > 0;
    });
}

} // namespace matters_detail

inline std::unique_ptr<Scene> sceneOfMatters()
{
    using namespace matters_detail;
    auto out = std::make_unique<Scene>("all at once", moodOf, configuration);
    auto& scene = *out;
    scene.startCluster([&scene] { silence(scene.pair[0], "silenced"); });
    scene.when(
        "both have the silence",
        [&scene] { return http(scene.pair[1].web, "GET", "/api/v2/silences").json().array().size() == 1; },
        [&scene] { scene.pair.alertBoth(allAlerts()); });
    scene.when(
        "they have notified once",
        [&scene] {
            const QByteArrayList jobs{"balanced", "resolved", "grown"};
            return std::all_of(jobs.begin(), jobs.end(), [&](const auto& job) { return accepted(scene, job) == 1; });
        },
        [&scene] { tellNews(scene); });
    scene.when("all notifications have come", [&scene] {
        const auto all = matters();
        return haveGivenUp(scene) && std::all_of(all.begin(), all.end(), [&](const Matter& matter) {
            return accepted(scene, matter.job) >= matter.accepted;
        });
    });
    // The notification log entry shows what the last notification contained.
    scene.when("the first one has the entry of the second one", [&scene] {
        return scene.pair.first().count({"gossiping new entry", "balanced"}) > 0;
    });
    return out;
}

} // namespace halab::test
