// Tests that an export keeps the settings and neighbours of its input, or names them, and adds nothing of a simulation.

#include "base/durations.h"
#include "cluster/design/cluster_design.h"
#include "convert/cluster.h"
#include "convert/cluster_nodes.h"
#include "convert/design_deployment.h"
#include "convert/imported_cluster.h"
#include "deploy/production_pair.h"
#include "export/documents/summary.h"
#include "pairing/pair_inputs.h"
#include "support/design_texts.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class ExportSettingsTest : public QObject {
    Q_OBJECT

    static QString allTextOf(const exports::ExportResult& exported)
    {
        return joined(textsOf(exported), "", [](const auto& file) { return file.second; }).c_str();
    }

    /// Returns the value of `flag` for each exported Prometheus.
    static std::string flagsOf(const exports::ExportResult& exported, const char* flag)
    {
        return joined(exports::readExportBack(exported).deployment.serversOfKind(deploy::ServerKind::Prometheus), " ",
            [&](const auto* server) { return server->flag(flag) != nullptr ? server->flag(flag)->value : "none"; });
    }

    static FileTextsByPath packagedServer()
    {
        return {{"quay/etc/default/prometheus", "ARGS=\"--storage.tsdb.path=/mnt/tides\"\n"},
            {"quay/etc/prometheus/prometheus.yml",
                "scrape_configs: [{job_name: a, static_configs: [{targets: ['localhost:81']}]}]\n"}};
    }

private Q_SLOTS:
    static void keepsOrNamesDataFolder()
    {
        QCOMPARE(flagsOf(exportFiles(packagedServer(), "debian").value(), "storage.tsdb.path"), "/mnt/tides");
        QVERIFY(allTextOf(exportFiles(packagedServer(), "compose").value()).contains("`/mnt/tides` of `prometheus"));
        QCOMPARE(flagsOf(exportFiles(composePairFiles({}), "debian").value(), "storage.tsdb.path"), "none none");
    }

    static void localhostBreaksOnlyOnNewMachine()
    {
        auto input = deploy::readDeployment(packagedServer()).deployment;
        const auto brokenAddresses = [&] {
            return joined(exports::exportDeployment(input, *exports::findExportTarget("debian"), {})
                              .value()
                              .trialPlan.brokenAddresses);
        };
        QCOMPARE(brokenAddresses(), "");
        input.servers.emplace_back(input.servers.front()).name = "second";
        QCOMPARE(brokenAddresses(), "localhost:81");
    }

    static void summaryNamesOmittedServices()
    {
        auto files = composePairFiles({});
        replaceAll(files["compose.yaml"], "services:\n", "services:\n  charts: {image: example/charts}\n");
        const auto summary = exports::summarizeExport(exportFiles(files, "compose").value());
        QCOMPARE(std::ranges::count(
                     summary, "The export leaves these services behind: charts", &exports::ExportSummaryLine::text),
            1);
    }

    static void keepsReleaseOfDesign()
    {
        auto files = convert::buildCluster({}).files;
        replaceAll(files.at("lab.yaml"), "like: 3.13", "like: 2.53");
        auto design = convert::readLabFiles(files).value();
        design.hasRealIntervals = true;
        const auto exported = exports::exportDeployment(design, *exports::findExportTarget("compose"), {}).value();
        const QString text = allTextOf(exported);
        QVERIFY(text.contains("prom/prometheus:v2.53.3") && text.contains("prom/alertmanager:v0.34.2"));
        QVERIFY(!text.contains("release in your input"));
        QVERIFY(
            text.contains("recommends the newer Prometheus 3.13. To get it") && !text.contains("newer Alertmanager"));
        QVERIFY(text.contains("--prometheus-release=recommended"));
        QCOMPARE(joined(exported.releaseCaveats),
            "The design has Prometheus 2.53. HA Lab recommends the newer Prometheus 3.13.");
    }

    /// A journal of release 1.5.0 must build the same server again, or its run cannot be replayed.
    static void editOfOlderJournalKeepsItsRelease()
    {
        lab::ClusterDesign design;
        QVERIFY(
            applyDesignEdit(design, {.verb = lab::DesignEdit::addNode, .name = "prometheus", .defaultsVersion = 1}));
        const auto values = readForm(design, {lab::PartKind::Server, "prometheus-1"}).values();
        QCOMPARE(values.at("release"), "3.5");
        QCOMPARE(values.at("evaluation_interval"), "");
    }

    static void newDesignStartsAsExportOfLab_data()
    {
        QTest::addColumn<bool>("startsEmpty");
        QTest::newRow("Start cluster") << false;
        QTest::newRow("empty canvas") << true;
    }
    /// The export of a lab has the recommended releases and intervals, so a new design must have the same.
    static void newDesignStartsAsExportOfLab()
    {
        QFETCH(const bool, startsEmpty);
        const auto design = startsEmpty
            ? makeCompanyDesign()
            : lab::designOf(convert::loadLabFromFiles(convert::buildCluster({}).files).value());
        const auto describe = [](const deploy::Deployment& deployment) {
            const auto releases = exports::releasesOf(deployment);
            const auto& prometheus = *deployment.serversOfKind(deploy::ServerKind::Prometheus).front()->prometheus;
            const auto& route = deployment.serversOfKind(deploy::ServerKind::Alertmanager).front()->alertmanager->route;
            return deploy::formatImageTag(releases.prometheus.value()) +
                deploy::formatImageTag(releases.alertmanager.value()) +
                joined(std::array{prometheus.scrapeInterval, prometheus.evaluationInterval, route.groupWait,
                           route.groupInterval, route.repeatInterval},
                    " ", [](Duration value) { return formatDuration(value); });
        };
        QCOMPARE(describe(convert::makeDesignDeployment(design, "/design")),
            describe(exports::readExportBack(exportLab("lose-one-prometheus", "compose").value()).deployment));
    }

    static void keepsExternalUrlOfEachServer()
    {
        auto files = composePairFiles({.prometheusFlags = ", '--web.external-url=https://west.example/'"});
        files["compose.yaml"].replace(files["compose.yaml"].find("west"), 4, "east");
        for (const char* target : {"docker", "compose", "compose-two-machines", "debian"})
            QCOMPARE(flagsOf(exportFiles(files, target).value(), "web.external-url"),
                "https://east.example/ https://west.example/");
    }

    static void leavesOutMockJobOfChart()
    {
        const auto exported =
            exportFiles({{"up.sh", "helm install quay prometheus-community/prometheus -f quay.yaml\n"},
                            {"quay.yaml", "server: {replicaCount: 2}\n"}},
                "kubernetes")
                .value();
        QVERIFY(!allTextOf(exported).contains("role: pod"));
    }

    static void openedClusterIsRefusedLikeItsFiles()
    {
        auto files = composePairFiles({});
        files.erase("conf/prometheus.yml");
        const auto source = deploy::readDeployment(files).deployment;
        const auto lab = convert::toLabFolder(convert::makeNodesWithoutRejectedSettings(source).value(), "quay");
        const auto opened = convert::applyClusterEdits(source, convert::readLabFiles(lab.files).value()).value();
        QVERIFY(!exportFiles(files, "compose"));
        QVERIFY(!exports::exportDeployment(opened, *exports::findExportTarget("compose"), {}));
    }

    static void addedReplicaHasNoNameOfTheLab()
    {
        const auto source = deploy::readDeployment(test::readPairInput("debian")).deployment;
        auto design =
            lab::designOf(convert::loadLabFromFiles(convert::makeClusterFiles(source, "quay")->files).value());
        QVERIFY(lab::applyDesignEdit(design, {.verb = lab::DesignEdit::addNode, .name = "prometheus"}));
        const auto opened = convert::applyClusterEdits(source, convert::makeDesignDeployment(design, "quay")).value();
        const auto text =
            allTextOf(exports::exportDeployment(opened, *exports::findExportTarget("compose"), {}).value());
        QVERIFY(text.contains("  prometheus-2:") && !text.contains("  prometheus-on-"));
    }

    static void keepsFilesWhoseNamesAreNotAscii()
    {
        auto files = composePairFiles({.prometheusConfig = "rule_files: [кран*.yml]\n"});
        files["conf/краны.yml"] = "groups: [{name: a, rules: [{alert: Slow, expr: lifts < 1}]}]\n";
        files["conf/крана.yml"] = "groups: [{name: b, rules: [{alert: Fast, expr: lifts > 9}]}]\n";
        for (const char* target : {"kubernetes", "operator", "helm"}) {
            const auto verdicts = exportFiles(files, target).value().alertVerdicts;
            QVERIFY2(verdicts.alerts.size() == 2 && !verdicts.hasLosses(), target);
        }
    }

    static void reportsRuleThatItsPromtoolRefuses()
    {
        const auto files = composePairFiles({.prometheusFlags = ", '--enable-feature=promql-experimental-functions'",
            .prometheusConfig = "rule_files: [rules.yml]\n",
            .rules = "groups: [{name: a, rules: [{alert: Rough, expr: 'mad_over_time(tide[1h]) > 1'}]}]\n"});
        QVERIFY(joined(exportFiles(files, "compose").value().newErrors).starts_with("The rule `Rough` needs"));
        const auto newest = exportFiles(files, "compose", newestReleases("compose")).value();
        QVERIFY(
            newest.newErrors.empty() && allTextOf(newest).contains("promtool --enable-feature=promql-experimental"));
    }
};

HALAB_TEST(ExportSettingsTest, "export_settings")
#include "export_settings_test.moc"
