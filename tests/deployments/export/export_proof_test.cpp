// Runs the scripts that an export ships, and compares its verdicts with the routes that the real amtool takes.
// HALAB_SEED and HALAB_CASES choose the generated rules and routes.

#include "base/i18n.h"
#include "export/filled_secrets.h"
#include "oracle/processes.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <random>

using namespace halab;
using namespace halab::test;

namespace {

using LabelMap = std::map<std::string, std::string>;

/// Returns the tool of the newest release at hand, or for `debian` that of Debian 12.
QString toolFor(std::string_view target, const char* name)
{
    return target == "debian" ? findInstalledProgram(name) : upstreamReleasesDir() + "/sid/usr/bin/" + name;
}

/// Generates a pair whose alerts always fire, so that their labels are known without an evaluation.
class RandomPair {
public:
    explicit RandomPair(unsigned seed)
        : m_random(seed)
    {
    }

    FileTextsByPath makeFiles()
    {
        std::string rules = "groups:\n- name: quay\n  rules:\n";
        for (const char* name : {"Ebb", "Flood", "Fog", "Ice"})
            rules += formatText("  - alert: %1\n    expr: absent(tide)\n    labels: {team: %2, severity: %3}\n",
                {name, pick({"db", "web", "ops"}), pick({"page", "ticket"})});
        std::string config = "route:\n  receiver: a\n  routes: " + makeRoutes(0) + "\nreceivers:\n";
        for (const char* name : {"a", "b", "c", "d"})
            config += formatText("- {name: %1, pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]}\n", {name});
        return composePairFiles({.prometheusFlags = ", '--enable-feature=expand-external-labels'",
            .prometheusConfig = "global:\n  external_labels: {site: oslo, replica: '${REPLICA}'}\n"
                                "rule_files: [rules.yml]\nalerting:\n  alertmanagers:\n"
                                "  - static_configs: [{targets: ['alertmanager-1:9093', 'alertmanager-2:9093']}]\n",
            .alertmanagerConfig = config,
            .rules = rules});
    }

private:
    std::string pick(const std::vector<std::string>& values) { return values[m_random() % values.size()]; }

    std::string makeRoutes(int depth)
    {
        std::vector<std::string> routes(depth < 2 ? m_random() % 3 + (depth == 0 ? 1 : 0) : 0);
        for (std::string& route : routes)
            route = formatText("{receiver: %1, continue: %2, matchers: ['%3'], routes: %4}",
                {pick({"a", "b", "c", "d"}), pick({"true", "false", "false"}),
                    pick({"team=db", "team!=web", "team=~db|ops", "severity=page", "site=oslo", "site!=oslo",
                        "alertname=~F.*", "replica=1", "replica!=2", "prometheus=~.+"}),
                    makeRoutes(depth + 1)});
        return "[" + joined(routes) + "]";
    }

    std::mt19937 m_random;
};

} // namespace

class ExportProofTest : public QObject {
    Q_OBJECT

    static Ran runTests(const QTemporaryDir& folder, std::string_view target)
    {
        return run("env",
            {"PROMTOOL=" + toolFor(target, "promtool"), "AMTOOL=" + toolFor(target, "amtool"),
                folder.filePath("test.sh")});
    }

    /// Returns the receivers that amtool names for the alert, over all Prometheus servers of the deployment.
    static std::set<QByteArray> askAmtool(const deploy::Deployment& deployment, const std::string& alert, bool isExport)
    {
        const QTemporaryDir folder;
        writeFile(folder.filePath("routes.yml"),
            deployment.serversOfKind(deploy::ServerKind::Alertmanager).at(0)->files.at(0).document.text.c_str());
        const auto& alerts = deployment.serversOfKind(deploy::ServerKind::Prometheus).at(0)->prometheus->alerts;
        const auto rule = std::ranges::find(alerts, alert, [](const auto& item) { return item.name.value; });
        QStringList arguments{"config", "routes", "test", "--config.file=" + folder.filePath("routes.yml"), "site=oslo",
            ("alertname=" + alert).c_str()};
        for (const auto& [name, value] : rule != alerts.end() ? rule->labels : LabelMap())
            arguments << formatText("%1=%2", {name, value}).c_str();
        std::set<QByteArray> out;
        // An export drops the replica label from its alerts, which export_trial tests.
        for (const char* label : isExport ? std::vector{"none=1"} : std::vector{"replica=1", "replica=2"})
            for (const QByteArray& name :
                run(toolFor("", "amtool"), arguments + QStringList{label}).out.trimmed().split(','))
                out.insert(name);
        return out;
    }

private Q_SLOTS:
    static void initTestCase()
    {
        if (!QFile::exists(toolFor("debian", "amtool")) || !QFile::exists(toolFor("compose", "amtool")))
            QSKIP("the upstream programs are not installed");
    }

    static void shippedTestsFindMistakes_data()
    {
        QTest::addColumn<std::string>("target");
        for (const auto& target : exports::exportTargets()) // The others get test.sh as `compose` does.
            if (isWholeSweep() || QStringList{"compose", "debian", "operator", "helm"}.contains(target.name.data()))
                QTest::newRow(std::string(target.name).c_str()) << std::string(target.name);
    }
    static void shippedTestsFindMistakes()
    {
        QFETCH(const std::string, target);
        const auto original = textsOf(exportLab("lose-one-prometheus", target.c_str()).value());
        const std::vector<std::array<std::string, 3>> edits{{"", "", "All tests passed"},
            {"last_reload_successful", "last_reload_succesful", "ReloadFailed"},
            {"receiver: heartbeat", "receiver: web.hook", "should go to heartbeat"}};
        for (const auto& [before, after, output] : edits) {
            auto files = original;
            for (auto& [path, text] : files)
                if (!before.empty() && !path.starts_with("tests/"))
                    replaceAll(text, before, after);
            const QTemporaryDir folder;
            writeTexts(files, folder.path());
            const Ran result = runTests(folder, target);
            const QByteArray printed = result.out + result.err;
            QVERIFY2((result.code == 0) == before.empty() && printed.contains(output.c_str()), printed.constData());
        }
    }

    static void keptAlertHasSameReceiversInAmtool()
    {
        const unsigned firstSeed = qEnvironmentVariable("HALAB_SEED", "1").toUInt();
        std::map<bool, int> counts;
        for (unsigned i = 0; i < qEnvironmentVariable("HALAB_CASES", "4").toUInt(); ++i) {
            const auto files = RandomPair(firstSeed + i).makeFiles();
            const auto input = deploy::readDeployment(files).deployment;
            std::map<std::string, std::set<QByteArray>> expected;
            for (const auto& target : exports::exportTargets()) {
                const auto exported = exportWithFilledSecrets(files, std::string(target.name));
                const auto output = exports::readExportBack(exported).deployment;
                for (const exports::AlertVerdict& verdict : exported.alertVerdicts.alerts) {
                    if (!expected.contains(verdict.alert))
                        expected[verdict.alert] = askAmtool(input, verdict.alert, false);
                    const bool isSame = askAmtool(output, verdict.alert, true) == expected[verdict.alert];
                    const auto context = formatText("seed %1, %2, %3: %4",
                        {std::to_string(firstSeed + i), std::string(target.name), verdict.alert, verdict.reason});
                    QVERIFY2(!expected[verdict.alert].contains(""), context.c_str());
                    QVERIFY2(verdict.fate != (isSame ? exports::AlertFate::Lost : exports::AlertFate::Kept),
                        context.c_str());
                    ++counts[verdict.fate == exports::AlertFate::Kept];
                }
            }
        }
        qInfo("%d alerts kept, %d not", counts[true], counts[false]);
        QVERIFY(counts[true] > 0);
    }

    static void reloadChecksFirstAndConfirms_data()
    {
        QTest::addColumn<QString>("message");
        QTest::addColumn<int>("signalCount");
        QTest::newRow("none") << "prometheus-2 runs with the new files" << 4;
        QTest::newRow("check") << "Nothing was reloaded" << 0;
        QTest::newRow("load") << "alertmanager-1 has not loaded the new files" << 1;
        QTest::newRow("tls") << "prometheus-2 runs with the new files" << 4;
        QTest::newRow("password") << "alertmanager-1 has not loaded the new files" << 1;
    }
    static void reloadChecksFirstAndConfirms()
    {
        QFETCH(const QString, message);
        QFETCH(const int, signalCount);
        auto files = textsOf(exportLab("lose-one-prometheus", "compose").value());
        files["bin/sleep"] = "#!/bin/sh\n";
        files["bin/docker"] = "#!/bin/sh\ntouch signals\ncase $FAULT$* in\n"
                              "tls*http://* | password*wget*) false ;;\n"
                              "*logs*) echo Completed loading of configuration file, failed to apply new config ;;\n"
                              "*amtool*) [ $FAULT != check ] ;;\n"
                              "*'kill -HUP 1') echo >>signals ;;\n"
                              "*wget*) echo x_config_last_reload_success_timestamp_seconds "
                              "$([ $FAULT = load ] || wc -l <signals) ;;\nesac\n";
        const QTemporaryDir folder;
        writeTexts(files, folder.path());
        const Ran result = run("env",
            {"PATH=" + folder.filePath("bin") + ":" + qEnvironmentVariable("PATH"),
                QString("FAULT=") + QTest::currentDataTag(), folder.filePath("reload.sh")});
        QVERIFY2(QString::fromUtf8(result.out + result.err).contains(message), (result.out + result.err).constData());
        QCOMPARE(result.code == 0, signalCount == 4);
        QCOMPARE(QFileInfo(folder.filePath("signals")).size(), signalCount);
    }
};

HALAB_TEST(ExportProofTest, "export_proof")
#include "export_proof_test.moc"
