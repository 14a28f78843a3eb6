// Tests the simulated trial that verifies an export before the files are written. Also tests that an export keeps the
// meaning of the user's configuration.

#include "base/text.h"
#include "export/export_support.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "verdict/export_trial.h"

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

namespace trial_cases {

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

    using Part = drill::FailedPart;
    using Tone = drill::VerdictTone;

    static std::string reportOf(const exports::ExportResult& exported) { return textsOf(exported).at("REPORT.md"); }

private Q_SLOTS:
    void soundExportSurvivesEachServer_data()
    {
        QTest::addColumn<QString>("target");
        for (const auto& target : exports::exportTargets())
            addSampledRow(target.name.data(), target.name.data());
    }
    void soundExportSurvivesEachServer()
    {
        QFETCH(const QString, target);
        const auto untried = trial_cases::exportSamplePair(qPrintable(target));
        QVERIFY(reportOf(untried).contains("Nobody has seen these files work"));
        const auto exported = verdict::runExportTrial(untried);
        const auto report = reportOf(exported);
        const drill::ClusterVerdict& verdict = *exported.verdict;
        QVERIFY2(verdict.tone == Tone::Good || verdict.tone == Tone::Warning, report.c_str());
        for (const Part part : {Part::Prometheus, Part::Alertmanager, Part::Everything}) {
            QVERIFY2(verdict.row(part) != nullptr && verdict.row(part)->tone == Tone::Good, report.c_str());
            QVERIFY(report.contains(describeRow(*verdict.row(part))));
        }
        const Duration noticedAfter = verdict.row(Part::Prometheus)->noticedAfter; // the rule's `for`, and group_wait
        QVERIFY2(noticedAfter >= 150s && noticedAfter <= 7min, report.c_str());
        QVERIFY(report.contains(verdict.sentence) && !report.contains("Nobody has seen"));
    }

    /// Each row breaks the exported files after they were generated. The trial must detect the damage, because it runs
    /// the files and not the export plan.
    void detectsBrokenExport_data()
    {
        for (const char* column : {"target", "before", "after", "expectedText"})
            QTest::addColumn<QString>(column);
        const auto row = [](const char* name, const char* target, const char* before, const char* after,
                             const char* says) { addSampledRow(name, target, before, after, says); };
        row("no peers", "compose", ":9094", ":6783", "A Prometheus: two pages");
        row("at home", "debian", "[\"192.0.2.11:9090", "[\"localhost:9090", "No running Prometheus scrapes");
        row("no route", "debian", "receiver: crew", "receiver: nobody", "the receiver nobody, which notifies nobody");
        row("the reloader counts", "helm", ", endpoint=\"http-web\"", "", "but no rule fires for that");
        row("no heartbeat", "docker", "receiver: heartbeat", "receiver: nobody", "Everything: nobody notices");
        row("an unknown key", "compose", "group_by:", "groups_by:", "groups_by");
    }
    void detectsBrokenExport()
    {
        QFETCH(const QString, target);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, expectedText);
        auto exported = trial_cases::exportSamplePair(qPrintable(target));
        trial_cases::replaceInExport(exported, before.toStdString(), after.toStdString());
        exported = verdict::runExportTrial(std::move(exported));
        const auto trial = QString::fromStdString(reportOf(exported)).section("## The drill", 1);
        QVERIFY2(exported.verdict->tone != Tone::Good && trial.contains(expectedText), qPrintable(trial));
    }

    void cancelledTrialIsNotGreen()
    {
        const auto cancelled = verdict::runExportTrial(
            trial_cases::exportSamplePair("debian"), [](std::size_t done, std::size_t /*total*/) { return done < 2; });
        QVERIFY2(cancelled.verdict->tone == Tone::Unknown && cancelled.verdict->sentence.ends_with("runs were done."),
            cancelled.verdict->sentence.c_str());
    }

    void loopbackAddressesWorkOnlyWithoutContainers()
    {
        for (const char* target : {"debian", "compose-two-machines"}) {
            exports::ExportOptions answers;
            answers.machineAddresses = {"127.0.0.2", "127.0.0.3"};
            const auto exported = verdict::runExportTrial(
                exports::exportDeployment(deploy::readDeployment(trial_cases::samplePairFiles()).deployment,
                    *exports::findExportTarget(target), answers)
                    .value());
            // In a container, a loopback address refers to the container itself.
            QVERIFY2((exported.verdict->tone == Tone::Good) == (target == std::string_view("debian")),
                reportOf(exported).c_str());
        }
    }

    void namesTargetToFillIn()
    {
        const auto input = verdict::makeTrialInput(
            trial_cases::exportSamplePair("compose", "[eye-east:9090]", "[eye-east:9090, localhost:8080]"));
        QVERIFY(joined(input->cluster.caveats).contains("for real: localhost:8080"));
    }

    void addsNoTargetsToRelabeledJob()
    {
        const auto exported = verdict::runExportTrial(trial_cases::exportSamplePair("debian", "- job_name: eyes\n",
            "- job_name: eyes\n  relabel_configs: [{target_label: instance, replacement: other}]\n"));
        const auto allText = trial_cases::joinExportedFiles(exported);
        QVERIFY2(allText.contains("targets: [\"192.0.2.11:9090\"]\n"), allText.c_str());
        QVERIFY2(exported.verdict->row(Part::Prometheus)->tone == Tone::Good, allText.c_str());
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
