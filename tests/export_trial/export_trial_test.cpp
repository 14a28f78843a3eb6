// Tests the simulated trial that verifies an export before the files are written. Also tests that an export keeps the
// meaning of the user's configuration.

#include "base/text.h"
#include "export/export_support.h"
#include "export_trial/export_trial.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

namespace trial_cases {

using exports::ExportPromise;
using Verdict = exports::PromiseOutcome::Verdict;

FileTextsByPath samplePairFiles()
{
    std::string compose = "services:\n  ledger: {image: example/ledger}\n";
    for (const std::string side : {"east", "west"})
        compose += "  eye-" + side + ":\n    image: prom/prometheus:v3.5.0\n    environment: {SIDE: " + side +
            ", COAST: cold}\n    volumes: ['./eye:/etc/prometheus']\n  horn-" + side +
            ":\n    image: prom/alertmanager:v0.28.1\n    volumes: ['./horn:/etc/alertmanager']\n";
    return {{"compose.yaml", compose},
        {"eye/prometheus.yml",
            "global:\n  scrape_interval: 15s\n  external_labels:\n    side: ${SIDE}\nalerting:\n  alertmanagers:\n"
            "  - static_configs:\n    - targets: [horn-east:9093]\nscrape_configs:\n- job_name: eyes\n"
            "  static_configs:\n  - targets: [eye-east:9090]\n"},
        {"horn/alertmanager.yml",
            "route:\n  receiver: crew\n  group_by: [alertname]\n  group_interval: 1m\nreceivers:\n- name: nobody\n"
            "- name: crew\n  webhook_configs: [{url: 'http://bell.example/'}]\n"}};
}

/// Exports samplePairFiles() for `target`, after replacing `before` with `after` in every file.
exports::ExportResult exportSamplePair(
    const char* target, const std::string& before = {}, const std::string& after = {})
{
    auto texts = samplePairFiles();
    for (auto& [name, text] : texts)
        if (!before.empty())
            replaceAll(text, before, after);
    auto exported =
        exports::exportDeployment(deploy::readDeployment(texts).deployment, *exports::findExportTarget(target), {});
    if (!exported)
        qFatal("%s", exported.error().toString().c_str());
    return std::move(*exported);
}

exports::ExportResult runTrialFor(exports::ExportResult exported, ExportPromise promise)
{
    exported.trialPlan.promises = {promise};
    if (promise == ExportPromise::PrometheusReturns)
        exported.trialPlan.promises.insert(ExportPromise::PrometheusStops);
    return export_trial::runExportTrial(std::move(exported));
}

void replaceInExport(exports::ExportResult& exported, const std::string& before, const std::string& after)
{
    for (auto& file : exported.files)
        for (auto& line : file.lines)
            replaceAll(line.text, before, after);
}

std::string joinExportedFiles(const exports::ExportResult& exported)
{
    return joined(textsOf(exported), "\n", [](const auto& file) { return file.second; });
}

} // namespace trial_cases

class ExportTrialTest : public QObject {
    Q_OBJECT

    using Promise = exports::ExportPromise;
    using Verdict = exports::PromiseOutcome::Verdict;

private Q_SLOTS:
    void allPromisesHold_data()
    {
        QTest::addColumn<QString>("target");
        for (const auto& target : exports::exportTargets())
            QTest::newRow(target.name.data()) << target.name.data();
    }
    void allPromisesHold()
    {
        QFETCH(const QString, target);
        const auto untried = trial_cases::exportSamplePair(qPrintable(target));
        QVERIFY(textsOf(untried).at("REPORT.md").find("Nobody has seen these files work") != std::string::npos);
        const auto exported = export_trial::runExportTrial(untried);
        const auto report = textsOf(exported).at("REPORT.md");
        QVERIFY2(exported.outcomes.size() >= 7, report.c_str());
        for (const exports::PromiseOutcome& outcome : exported.outcomes) {
            QVERIFY2(outcome.verdict == Verdict::Held, report.c_str());
            QVERIFY(report.find(exports::describeOutcome(outcome)) != std::string::npos);
            if (outcome.promise == Promise::TestAlert) // group_wait
                QVERIFY2(outcome.elapsed >= 30s && outcome.elapsed <= 35s, report.c_str());
            if (outcome.promise == Promise::PrometheusStops) // the rule's `for`, and group_wait
                QVERIFY2(outcome.elapsed >= 150s && outcome.elapsed <= 7min, report.c_str());
        }
        QVERIFY(report.find("Nobody has seen") == std::string::npos);
    }

    /// Each row breaks the exported files after they were generated. The trial must detect the damage, because it runs
    /// the files and not the export plan.
    void detectsBrokenExport_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<int>("promise");
        QTest::addColumn<QString>("expectedText");
        const auto row = [](const char* name, const char* target, const char* before, const char* after,
                             Promise promise, const char* says) {
            QTest::newRow(name) << target << before << after << int(promise) << says;
        };
        row("no peers", "compose", ":9094", ":6783", Promise::ClusterForms, "does not see all the others");
        row("twice", "compose", ":9094", ":6783", Promise::TestAlert, "crew gets the alert TryIt 2 times");
        row("at home", "debian", "[\"192.0.2.11:9090", "[\"localhost:9090", Promise::AllServersScraped,
            "down: localhost:9090");
        row("no route", "debian", "receiver: crew", "receiver: nobody", Promise::PrometheusStops,
            "PrometheusDown fires, but its route leads to the receiver nobody, which notifies nobody");
        row("the reloader counts", "helm", ", endpoint=\"http-web\"", "", Promise::PrometheusStops,
            "but no rule fires for that");
        row("no end", "compose", "{url_file:", "{send_resolved: false, url_file:", Promise::PrometheusReturns,
            "send_resolved of the receiver crew");
        row("no heartbeat", "docker", "receiver: heartbeat", "receiver: nobody", Promise::HeartbeatArrives,
            "notifies nobody");
    }
    void detectsBrokenExport()
    {
        QFETCH(const QString, target);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const int, promise);
        QFETCH(const QString, expectedText);
        auto exported = trial_cases::exportSamplePair(qPrintable(target));
        trial_cases::replaceInExport(exported, before.toStdString(), after.toStdString());
        exported = trial_cases::runTrialFor(std::move(exported), Promise(promise));
        const auto report = QString::fromStdString(textsOf(exported).at("REPORT.md"));
        QVERIFY2(exported.outcomes.back().verdict == Verdict::Failed, qPrintable(report));
        QVERIFY2(
            report.contains("DOES NOT HOLD") && report.contains(expectedText), exported.outcomes.back().detail.c_str());
    }

    void reportsUntriedPromises()
    {
        auto invalid = trial_cases::exportSamplePair("compose");
        trial_cases::replaceInExport(invalid, "group_by:", "groups_by:");
        const auto outcome = export_trial::runExportTrial(invalid).outcomes.at(0);
        QVERIFY2(outcome.verdict == Verdict::NotTried && outcome.detail.find("groups_by") != std::string::npos,
            outcome.detail.c_str());
        const auto cancelled = export_trial::runExportTrial(
            trial_cases::exportSamplePair("compose"), [](Promise current, std::size_t /*done*/, std::size_t /*total*/) {
                return current < Promise::AllServersScraped;
            });
        QVERIFY(cancelled.outcomes.at(1).verdict == Verdict::Held &&
            cancelled.outcomes.back().verdict == Verdict::NotTried);
    }

    void loopbackAddressesWorkOnlyWithoutContainers()
    {
        for (const char* target : {"debian", "compose-two-machines"}) {
            exports::ExportOptions answers;
            answers.machineAddresses = {"127.0.0.2", "127.0.0.3"};
            auto exported = exports::exportDeployment(deploy::readDeployment(trial_cases::samplePairFiles()).deployment,
                *exports::findExportTarget(target), answers)
                                .value();
            exported.trialPlan.unreachableReceivers.clear();
            exported.trialPlan.promises = {Promise::ClusterForms, Promise::AllServersScraped, Promise::TestAlert};
            // In a container, a loopback address refers to the container itself.
            const bool holds = target == std::string_view("debian");
            const auto outcomes = export_trial::runExportTrial(exported).outcomes;
            QVERIFY2(std::ranges::all_of(
                         outcomes, [&](const auto& outcome) { return (outcome.verdict == Verdict::Held) == holds; }),
                joined(outcomes, "\n", [](const auto& outcome) { return exports::describeOutcome(outcome); }).c_str());
        }
    }

    void triesOnePromisePerStep()
    {
        auto exported = trial_cases::exportSamplePair("compose");
        exported.trialPlan.promises = {Promise::ServersStart, Promise::ClusterForms, Promise::AllServersScraped};
        Promise next = Promise::ServersStart;
        const auto step =
            export_trial::beginExportTrial(exported, [&](Promise current, std::size_t /*done*/, std::size_t /*total*/) {
                next = current;
                return true;
            });
        QVERIFY(!step() && next == Promise::ClusterForms);
        QVERIFY(!step() && next == Promise::AllServersScraped);
        QVERIFY(!step());
        QCOMPARE(step().value().outcomes.size(), std::size_t{3});
    }

    void targetToFillInGetsNoStandIn()
    {
        const auto exported = trial_cases::runTrialFor(
            trial_cases::exportSamplePair("compose", "[eye-east:9090]", "[eye-east:9090, localhost:8080]"),
            Promise::AllServersScraped);
        QVERIFY(exported.trialPlan.unfilledAddresses.contains("localhost:8080"));
        QVERIFY2(exported.outcomes.at(0).verdict == Verdict::Failed, exported.outcomes.at(0).detail.c_str());
    }

    void addsNoTargetsToRelabeledJob()
    {
        const auto exported = trial_cases::runTrialFor(
            trial_cases::exportSamplePair("debian", "- job_name: eyes\n",
                "- job_name: eyes\n  relabel_configs: [{target_label: instance, replacement: other}]\n"),
            Promise::PrometheusStops);
        const auto allText = trial_cases::joinExportedFiles(exported);
        QVERIFY2(allText.find("targets: [\"192.0.2.11:9090\"]\n") != std::string::npos, allText.c_str());
        QVERIFY2(exported.outcomes.at(0).verdict == Verdict::Held, allText.c_str());
    }

    void preservesMeaningOfUserConfig_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("expectedText");
        QTest::addColumn<QString>("forbiddenText");
        const auto row = [](const char* name, const char* target, const char* before, const char* after,
                             const char* has,
                             const char* hasNot) { QTest::newRow(name) << target << before << after << has << hasNot; };
        const char* const side = "    side: ${SIDE}\n";
        row("the replica's variable", "compose", side, side, "side: ${REPLICA}", "\n    side: ${SIDE}");
        row("one value for all", "helm", side, "    side: ${SIDE}\n    coast: ${COAST}\n", "coast: cold",
            "Name: coast");
        row("no value", "operator", side, "    side: ${SIDE}\n    owner: ${owner}\n", "`${owner}` is a variable",
            "Name: owner");
        row("itself on a machine", "debian", "[eye-east:9090]", "[localhost:9090]",
            "targets`: removed `localhost:9090`; added `192.0.2.11:9090`", "\n  - targets: [localhost");
        row("itself in a container", "compose", "[eye-east:9090]", "[localhost:9090]", "[localhost:9090",
            "`localhost:9090` now");
        row("its neighbour on a machine", "debian", "[horn-east:9093]", "[localhost:9093]",
            "[\"192.0.2.11:9093\", \"192.0.2.12:9093\"]", "\n    - targets: [localhost");
        row("a bridge at home", "kubernetes", "bell.example", "localhost:8060",
            "`localhost:8060` now means the container", "`ledger` is");
        const char* const heartbeatRoute =
            "  group_interval: 1m\n  routes:\n  - {matchers: [alertname=Watchdog], receiver: "
            "crew, group_interval: 20s}\n";
        row("a quick heartbeat", "helm", "  group_interval: 1m\n", heartbeatRoute, "group_interval: 20s",
            "replicas: 3");
        row("a heartbeat by another name", "helm", "  group_interval: 1m\n",
            "  group_interval: 1m\n  routes:\n  - {matchers: [alertname=heartbeat], receiver: crew, group_interval: "
            "20s}\n",
            "group_interval: 20s", "replicas: 3");
        row("the release of the chart", "helm", side, side, "image: {tag: v3.5.0}", "`ledger` is");
    }
    void preservesMeaningOfUserConfig()
    {
        QFETCH(const QString, target);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, expectedText);
        QFETCH(const QString, forbiddenText);
        const auto allText = QString::fromStdString(trial_cases::joinExportedFiles(
            trial_cases::exportSamplePair(qPrintable(target), before.toStdString(), after.toStdString())));
        QVERIFY2(allText.contains(expectedText) && !allText.contains(forbiddenText), qPrintable(allText));
    }
};

HALAB_TEST(ExportTrialTest, "export_trial")
#include "export_trial_test.moc"
