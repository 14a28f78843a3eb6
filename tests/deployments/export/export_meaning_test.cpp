// Tests that an export keeps the meaning of its input or lists the change, and that it harms nothing else.

#include "cluster/design/lab_text.h"
#include "convert/cluster.h"
#include "convert/design_deployment.h"
#include "convert/imported_cluster.h"
#include "deploy/production_pair.h"
#include "export/documents/markdown.h"
#include "lab/loading/loader.h"
#include "support/registry.h"
#include "verdict/export_trial.h"

#include <QRegularExpression>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::test;

class ExportMeaningTest : public QObject {
    Q_OBJECT

    static void addRowPerTarget()
    {
        QTest::addColumn<std::string>("target");
        for (const auto& target : exports::exportTargets())
            QTest::newRow(target.name.data()) << std::string(target.name);
    }

    static QString readmeOf(const exports::ExportResult& exported) { return textsOf(exported).at("README.md").c_str(); }
    static QString changesOf(const exports::ExportResult& exported)
    {
        return joined(exported.changeNotes, "\n").c_str();
    }
    static QString contentOf(const exports::ExportResult& exported)
    {
        auto texts = textsOf(exported);
        texts.erase("README.md");
        texts.erase("REPORT.md");
        return joined(texts, "\n", [](const auto& file) { return file.first + "\n" + file.second; }).c_str();
    }
    static exports::ExportResult exportTo(
        const char* target, const Result<deploy::Deployment>& deployment, const exports::ExportOptions& options = {})
    {
        return exports::exportDeployment(deployment.value(), *exports::findExportTarget(target), options).value();
    }

private Q_SLOTS:
    void keepsSettingsThereAndBack_data() { addRowPerTarget(); }
    void keepsSettingsThereAndBack()
    {
        QFETCH(const std::string, target);
        const auto there = exportFiles(productionPairFiles(), target);
        QVERIFY2(there, there ? "" : there.error().message.c_str());
        QCOMPARE(joined(there->newErrors), std::string());
        const auto changes = changesOf(*there);
        for (const char* kept :
            {"tide", "cranes", "ferries", "queue_config", "tls_", "limits.", "GOGC", "repeat_interval", "group_by",
                "inhibit_rules", "scrape_interval", "templates", "central", "berth", "retention", "urgent"})
            QVERIFY2(!changes.contains(kept), qPrintable(kept + ("\n" + changes)));
        QVERIFY2(changes.contains("`environment variables`: removed `BERTH: north`."), qPrintable(changes));
        QCOMPARE(changes.contains("removed `buoys: "), target == "debian"); // 2.42 has no scrape_config_files
        const auto back = contentOf(exportFiles(textsOf(*there), "compose").value());
        for (const char* part : {"mem_limit: 6G", "cpus: 1.50", "GOGC: '60'", "--web.config.file",
                 "--cluster.tls-config", "--query.max-samples=900", "resend-delay=20s", "--web.enable-admin-api",
                 "--no-storage.tsdb.wal-compression", "retry_on_http_429: true", "timeout: 7s", "server_name: horn",
                 "{{ crane }}", "crane.example", "alert: Low"})
            QVERIFY2(back.contains(part), qPrintable(part + ("\n" + back)));
    }

    void writesPlatformSettings()
    {
        const std::map<std::string, QStringList> expected{
            {"kubernetes", {"storage: 100Gi", "memory: 6Gi", "scheme: HTTPS", "=[$(POD_IP)]:9094"}},
            {"operator", {"walCompression: false", "rank: \"1\"", "name: ha-tides-low", "scrapeInterval: 1m"}},
            {"helm", {"repeat_interval: 4h", "group_by: []", "inhibit_rules: []", "urgent: \"yes\"", "create: false"}},
            {"debian", {"CPUQuota=150%", "InaccessiblePaths=-/etc/prometheus/secrets/alertmanager/"}},
            {"compose", {"./secrets/prometheus:/run/secrets:ro", "./secrets/alertmanager:/run/secrets:ro"}}};
        for (const auto& [target, parts] : expected) {
            const auto content = contentOf(exportFiles(productionPairFiles(), target).value());
            for (const QString& part : parts)
                QVERIFY2(content.contains(part), qPrintable(part + "\n" + content));
            QVERIFY(!content.contains("additionalArgs") && !content.contains("Sw0rdfish"));
        }
    }

    void listsWhatItCannotCarryOver()
    {
        auto files = textsOf(exportLab("lose-one-prometheus", "kubernetes").value());
        replaceAll(
            files["prometheus.yaml"], "      affinity:", "      tolerations: [{operator: Exists}]\n      affinity:");
        files["prometheus.yaml"] +=
            "---\napiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: graphs}\nspec:\n  rules:\n  - "
            "host: graphs.example\n    http: {paths: [{backend: {service: {name: prometheus-query}}}]}\n";
        files["conf/prometheus.yml"] += "tracing: {endpoint: 'traces.example:4317'}\n";
        const auto changes = changesOf(exportFiles(files, "operator").value());
        for (const char* lost :
            {"`tolerations: ", "`graphs.example`", "`endpoint: traces", "`prometheus-2.prometheus:9090`"})
            QVERIFY2(
                changes.contains(QRegularExpression(QString("removed [^;\n]*") + lost)), qPrintable(lost + changes));
    }

    void listsIngressOfOperatorServiceWithoutHost()
    {
        auto files = textsOf(exportLab("lose-one-prometheus", "operator").value());
        files["prometheus.yaml"] +=
            "---\napiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: graphs, namespace: monitoring}\n"
            "spec: {defaultBackend: {service: {name: prometheus-operated}}}\n";
        const auto changes = changesOf(exportFiles(files, "kubernetes").value());
        QVERIFY2(changes.contains("`graphs.ingress`"), qPrintable(changes));
    }

    void refusesToDropPasswords()
    {
        auto files = productionPairFiles();
        files["conf/web.yml"] += "basic_auth_users: {pilot: $2y$04$abcdefghijklmnopqrstuv}\n";
        const auto refused = exportFiles(files, "helm");
        QVERIFY(!refused && refused.error().message.contains("basic_auth_users"));
        const auto content = contentOf(exportFiles(files, "kubernetes").value());
        QVERIFY(content.contains("tcpSocket") && content.contains("pilot") && !content.contains("abcdefgh"));
    }

    void reportsOnlyNewErrors()
    {
        exports::ExportOptions options;
        options.machineAddresses = {"127.0.0.2", "127.0.0.3"}; // no other container reaches these
        const auto broken = exportLab("lose-one-prometheus", "compose-two-machines", options).value();
        QVERIFY(!broken.newErrors.empty() && readmeOf(broken).contains("Do not apply"));
        QCOMPARE(joined(exportFiles(textsOf(broken), "compose-two-machines", options)->newErrors), std::string());
    }

    void readmeIsSafeToFollow_data() { addRowPerTarget(); }
    void readmeIsSafeToFollow()
    {
        QFETCH(const std::string, target);
        const auto exported = exportFiles(productionPairFiles(), target).value();
        const auto readme = readmeOf(exported);
        QVERIFY(readme.contains("You need:") && !readme.contains("kill --signal"));
        QCOMPARE(readme.count(" stop prometheus"), readme.count(" start prometheus"));
        QVERIFY(textsOf(exported).at(".gitignore").ends_with("\nsecrets/\n"));
        const QString paths =
            (joined(exported.files, " ", &exports::ExportedFile::path) + joined(requestedSecretFiles(exported)))
                .c_str();
        for (const auto& name : QRegularExpression("[\\w-]+\\.(ya?ml|env|sh)\\b").globalMatch(readme))
            QVERIFY2(paths.contains(name.captured()), qPrintable(name.captured()));
    }

    void usersTextStaysText()
    {
        QCOMPARE(exports::escapeMarkdownLine("`<a>` <b> [c](d) `e"), std::string("`<a>` \\<b> \\[c](d) \\`e"));
        const auto readme = readmeOf(exportFiles(
            composePairFiles({.prometheusConfig = "rule_files: [rules.yml]\n",
                .rules = "groups: [{name: a, rules: [{alert: \"Down\\e[2J\\n```\\nreboot\", expr: up == 0}]}]"}),
            "compose")
                                         .value());
        QVERIFY(readme.contains("reboot") && !readme.contains("\nreboot") && !readme.contains('\x1b'));
    }

    void usesNameAndNamespace()
    {
        exports::ExportOptions options;
        options.name = "quay";
        QCOMPARE(joined(exportLab("lose-one-prometheus", "docker", options)->newErrors), std::string());
        QVERIFY(!exportLab("lose-one-prometheus", "debian", options));
        options.nameSpace = "harbour";
        QVERIFY(!exportLab("lose-one-prometheus", "compose", options));
        for (const char* target : {"kubernetes", "operator", "helm"}) {
            const auto exported = exportLab("lose-one-prometheus", target, options).value();
            QCOMPARE(joined(exported.newErrors), std::string());
            const auto text = contentOf(exported) + readmeOf(exported);
            QVERIFY(!text.contains(QRegularExpression("namespace:? monitoring|kind: Namespace")));
            for (const auto& selector : QRegularExpression("(matchLabels|selector): \\{.*").globalMatch(text))
                QVERIFY2(selector.captured().contains("quay"), qPrintable(selector.captured()));
        }
        for (const char* name : {"Quay", "a b", "a-", "7", "no", "a-name-that-is-too-long"})
            QVERIFY2(!exports::validateExportName(name), name);
    }

    void keepsMachineNamesAndTakesIpv6()
    {
        auto files = convert::buildCluster({.machines = 2}).files;
        replaceAll(files["lab.yaml"], "machine-1", "north");
        replaceAll(files["lab.yaml"], "machine-2", "south");
        for (const auto& target : exports::exportTargets()) {
            exports::ExportOptions options;
            if (target.needsMachineAddresses)
                options.machineAddresses = {"2001:db8::1", "2001:db8::2"};
            const auto exported = exportTo(target.name.data(), convert::readLabFiles(files), options);
            QCOMPARE(joined(exported.newErrors), std::string());
            QVERIFY(readmeOf(exported).contains("`south`") && !readmeOf(exported).contains("machine-"));
            QCOMPARE(contentOf(exported).contains("\nsouth") && contentOf(exported).contains("=[2001:db8::2]"),
                target.needsMachineAddresses);
        }
        QVERIFY(exports::validateMachineAddress("2001:db8::1") && !exports::validateMachineAddress("2001:db8::1%$x"));
    }

    void savingDoesNotChangeTheExport()
    {
        const QTemporaryDir folder;
        const auto machine = makeMachineHost();
        Disk& disk = machine->host().disk();
        const auto built = folder.filePath("built").toStdString(), saved = folder.filePath("saved").toStdString();
        QVERIFY(convert::writeCluster(disk, built, convert::buildCluster({.alertmanagers = 3, .machines = 3})));
        const auto run = [&](const std::string& lab) {
            const auto exercise = lab::loadExercise(disk, lab, "classroom").value();
            return lab::generateLabFiles(
                {.title = exercise.title, .timingsYaml = {}, .site = exercise.site}, exercise.nodes);
        };
        const auto loaded = lab::loadExercise(disk, built, "classroom").value();
        writeTexts(
            lab::generateDesignFiles(lab::designOf(loaded), lab::TimingPreset(loaded)), QString::fromStdString(saved));
        QVERIFY(run(saved) == run(built));
        exports::ExportOptions options;
        for (const bool keepsTimings : {false, true}) {
            options.keepLabTimings = keepsTimings;
            QVERIFY(textsOf(exportTo("debian", convert::readLabFolder(disk, saved), options)) ==
                textsOf(exportTo("debian", convert::makeDesignDeployment(lab::designOf(loaded), built), options)));
            // 1.1 saved the classroom's values into the files.
            QCOMPARE(contentOf(exportTo("debian", convert::readLabFiles(run(built)), options))
                         .contains("scrape_timeout: 1s"),
                keepsTimings);
        }
    }

    void openedDeploymentKeepsItsSettings()
    {
        const QTemporaryDir folder;
        const auto machine = makeMachineHost();
        const auto source = deploy::readDeployment(productionPairFiles()).deployment;
        auto cluster = convert::makeClusterFiles(source, "Harbour").value().files;
        const auto restore = [&] {
            return convert::restoreImportedSettings(
                machine->host().disk(), folder.path().toStdString(), convert::readLabFiles(cluster).value());
        };
        writeTexts({{convert::importedFromFileName, folder.filePath("own").toStdString()}}, folder.path());
        QVERIFY(!restore());
        writeTexts(productionPairFiles(), folder.filePath("own"));
        QCOMPARE(contentOf(exportTo("kubernetes", restore())), contentOf(exportTo("kubernetes", source)));
        replaceAll(cluster.at("conf/tides/low.yml"), "Low", "Ebb");
        replaceAll(cluster.at("lab.yaml"), "max-samples: 900", "max-samples: 800");
        const auto edited = contentOf(exportTo("kubernetes", restore()));
        for (const char* part : {"alert: Ebb", "max-samples=800", "--web.config.file", "memory: 6Gi"})
            QVERIFY2(edited.contains(part), part);
    }

    void trialDoesNotVouchForTls()
    {
        for (const char* target : {"debian", "helm"}) {
            const auto verdict = verdict::runExportTrial(exportFiles(productionPairFiles(), target).value()).verdict;
            QVERIFY2(verdict->tone == drill::VerdictTone::Unknown, verdict->sentence.c_str());
            QCOMPARE(std::ranges::count(verdict->rows, drill::VerdictTone::Good, &drill::VerdictRow::tone), 0);
        }
    }

    void trialWaitsForSlowRule()
    {
        auto exported = exportLab("lose-one-prometheus", "helm").value();
        for (auto& file : exported.files) // Disable the lab's own rule, which would report the failure sooner.
            for (auto& line : file.lines)
                replaceAll(line.text, "expr: up == 0", "expr: up == 2");
        const auto verdict = verdict::runExportTrial(exported).verdict;
        const drill::VerdictRow* row = verdict->row(drill::FailedPart::Prometheus);
        QVERIFY2(row != nullptr && row->noticedAfter > std::chrono::minutes{5}, verdict->sentence.c_str());
    }
};

HALAB_TEST(ExportMeaningTest, "export_meaning")
#include "export_meaning_test.moc"
