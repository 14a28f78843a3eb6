#pragma once

// A scenario for testing `halab explain` in which one Alertmanager pair handles alerts for many jobs, each with its own
// receiver. Most groups flush at the same moment, which makes the logs of older releases ambiguous.

#include "oracle/tools/pair_scenario.h"

#include <algorithm>

namespace halab::test {

/// The expected diagnosis and notification counts for one job's alert.
struct JobExpectation {
    const char* job;
    const char* causes; ///< The IDs of the causes that the diagnosis must report, sorted and separated by spaces.
    /// The expected number of notifications at the receiver. -1 allows any number consistent with the Alertmanagers'
    /// logs.
    int receivedCount;
    /// The number of successful notifications to wait for, counted over the logs of both Alertmanagers.
    int acceptedCount;
};

/// Returns the cause ID that the diagnosis must report: "group-not-named" when testing Alertmanager 0.25, and otherwise
/// `cause`. The log of 0.25 names neither muted alerts nor the group of a failed notification. Groups that flush
/// together therefore cannot be told apart.
inline const char* causeIfGroupIsLogged(const char* cause)
{
    return comparedAlertmanager() == "0.25" ? "group-not-named" : cause;
}

/// Returns the expected diagnoses, separated by spaces, when only one Alertmanager learns that an alert has resolved.
/// Omits "resolved-missed" for release 0.33, which logs flushed alerts without fingerprints.
inline const char* missedResolutionCauses()
{
    return comparedAlertmanager() == "0.33" ? "news" : "news resolved-missed";
}

inline std::vector<JobExpectation> jobExpectations()
{
    return {{"fine", "", 1, 1}, {"slow", "short-turn", 2, 2}, {"busy", "retries", 2, 1}, {"never", "no-answer", -1, 0},
        {"gone", "refused", 0, 0}, {"rejected", causeIfGroupIsLogged("refused"), -1, 0}, {"twice", "two-routes", 2, 2},
        {"pair", "two-alerts", 2, 2}, {"balanced", missedResolutionCauses(), 3, 3}, {"resolved", "news", 2, 2},
        {"grown", "news", 2, 2}, {"long", "reminder", -1, 2}, {"silenced", causeIfGroupIsLogged("muted"), 0, 0},
        {"inhibited", causeIfGroupIsLogged("muted"), 0, 0}};
}

inline ScriptedWebhook::Response receiverResponseForJob(const QByteArray& job, int attempt)
{
    if (job == "never")
        return {.status = 0};
    return {.status = job == "rejected"     ? 400
            : job == "busy" && attempt == 1 ? 503
                                            : 200,
        .holdUntilCount = job == "slow" ? 2 : 0};
}

inline QByteArray manyJobsConfig(int receiverPort)
{
    const auto url = "http://" + local(receiverPort).toUtf8() + "/";
    const auto unreachableUrl = "http://" + local(freePort()).toUtf8() + "/";
    // Give each failing group its own group_wait, longer than that of the muted groups. If they flushed together,
    // identifying their groups would depend on the order of two log lines.
    const QHash<QByteArray, QByteArray> options{{"twice", ", continue: true"}, {"pair", ", group_by: [job, replica]"},
        {"long", ", repeat_interval: 9s"}, {"rejected", ", group_wait: 2s"}, {"never", ", group_wait: 3s"},
        {"gone", ", group_wait: 7s"}};
    QByteArray routes, receivers;
    for (const auto& expectation : jobExpectations()) {
        const QByteArray job = expectation.job;
        routes += "  - {receiver: " + job + ", matchers: [job=" + job + "]" + options.value(job) + "}\n";
        receivers +=
            "- {name: " + job + ", webhook_configs: [{url: '" + (job == "gone" ? unreachableUrl : url) + job + "'}]}\n";
    }
    return "route:\n  receiver: fine\n  group_by: [job]\n  group_wait: 1s\n  group_interval: 10s\n"
           "  repeat_interval: 1h\n  routes:\n" +
        routes + "  - {receiver: twice, matchers: [severity=page]}\nreceivers:\n" + receivers +
        "inhibit_rules: [{source_matchers: [job=fine], target_matchers: [job=inhibited]}]\n";
}

inline QByteArray allJobAlertsJson()
{
    QByteArrayList out;
    for (const auto& expectation : jobExpectations())
        out << jobAlertJson(expectation.job, expectation.job == QByteArray("twice") ? R"(,"severity":"page")" : "");
    return "[" + out.join(',') + "," + jobAlertJson("pair", R"(,"replica":"b")") + "]";
}

inline qsizetype countAcceptedJobNotifications(const PairScenario& scenario, const QByteArray& job)
{
    return scenario.pair.count({"Notify success", "receiver=" + job + " "});
}

/// Updates three alert groups after their first notification:
/// - "balanced" is resolved on the first Alertmanager only.
/// - "resolved" is resolved on both Alertmanagers.
/// - "grown" gets a second alert.
inline void sendJobAlertUpdates(PairScenario& scenario)
{
    RelayedAlertmanagerPair::postAlerts(scenario.pair.first(), "[" + resolvedJobAlertJson("balanced") + "]");
    scenario.pair.postAlertsToBoth(
        "[" + resolvedJobAlertJson("resolved") + "," + jobAlertJson("grown", R"(,"replica":"b")") + "]");
}

inline bool haveFailingJobsGivenUp(const PairScenario& scenario)
{
    const QByteArrayList jobs{"never", "gone", "rejected"};
    return std::ranges::all_of(jobs, [&](const auto& job) {
        return scenario.pair.count({"Notify for alerts failed", job + "/webhook[0]"}) > 0;
    });
}

inline std::unique_ptr<PairScenario> makeManyJobsScenario()
{
    auto out = std::make_unique<PairScenario>("all at once", receiverResponseForJob, manyJobsConfig);
    auto& scenario = *out;
    scenario.startCluster([&scenario] { silenceJob(scenario.pair[0], "silenced"); });
    scenario.when(
        "both have the silence",
        [&scenario] { return http(scenario.pair[1].webPort, "GET", "/api/v2/silences").json().array().size() == 1; },
        [&scenario] { scenario.pair.postAlertsToBoth(allJobAlertsJson()); });
    scenario.when(
        "they have notified once",
        [&scenario] {
            const QByteArrayList jobs{"balanced", "resolved", "grown"};
            return std::ranges::all_of(
                jobs, [&](const auto& job) { return countAcceptedJobNotifications(scenario, job) == 1; });
        },
        [&scenario] { sendJobAlertUpdates(scenario); });
    scenario.when("all notifications have come", [&scenario] {
        const auto expectations = jobExpectations();
        return haveFailingJobsGivenUp(scenario) &&
            std::ranges::all_of(expectations, [&](const JobExpectation& expectation) {
                return countAcceptedJobNotifications(scenario, expectation.job) >= expectation.acceptedCount;
            });
    });
    // The notification log entry shows what the last notification contained.
    scenario.when("the first one has the entry of the second one", [&scenario] {
        return scenario.pair.first().count({"gossiping new entry", "balanced"}) > 0;
    });
    return out;
}

} // namespace halab::test
