// Tests which releases an export is written for, and how its files are adapted to them.

#include "deploy/production_pair.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;
using deploy::ServerKind;

class ExportReleasesTest : public QObject {
    Q_OBJECT

    static std::optional<deploy::Version> prometheusVersion(const std::string& text)
    {
        if (text.empty())
            return std::nullopt;
        return exports::parseExportVersion(ServerKind::Prometheus, text).value();
    }

    static exports::ReleaseChoice releasesIn(const exports::ExportResult& exported)
    {
        return exports::releasesOf(exports::readExportBack(exported).deployment);
    }

private Q_SLOTS:
    static void choosesRelease_data()
    {
        QTest::addColumn<QString>("tag");
        QTest::addColumn<QString>("chosen");
        QTest::addColumn<QString>("existing");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const std::array<QString, 4>& values) {
            QTest::newRow(name) << values[0] << values[1] << values[2] << values[3];
        };
        row("that of the input", {"v2.53.5", "", "", "2.53.5"});
        row("no release", {"latest", "", "", "recommended"});
        row("too old for a pair", {"v2.20.0", "", "", "recommended"});
        row("a chosen one", {"v2.53.5", "3.5.1", "", "3.5.1"});
        row("over a newer export", {"v2.53.5", "", "3.5.1", "3.5.1"});
        row("over an older export", {"v2.53.5", "", "2.45.0", "2.53.5"});
        row("a downgrade on request", {"v3.5.1", "2.53.5", "3.5.1", "2.53.5"});
    }
    static void choosesRelease()
    {
        QFETCH(const QString, tag);
        QFETCH(const QString, chosen);
        QFETCH(const QString, existing);
        QFETCH(const QString, expected);
        auto files = composePairFiles({});
        replaceAll(files["compose.yaml"], "v2.53.5", tag.toStdString());
        exports::ExportOptions options;
        options.releases.prometheus = prometheusVersion(chosen.toStdString());
        options.existingReleases.prometheus = prometheusVersion(existing.toStdString());
        for (const exports::ExportTarget& target : exports::exportTargets()) {
            if (target.name == "debian")
                continue;
            const auto releases = releasesIn(exportFiles(files, std::string(target.name), options).value());
            QVERIFY2(
                releases.prometheus == prometheusVersion(expected.toStdString()), std::string(target.name).c_str());
            QVERIFY((releases.alertmanager == deploy::Version{.minor = 28, .patch = 1}));
        }
    }

    static void rejectsInvalidRelease()
    {
        for (const char* text : {"", "3", "three", "2.20", "9.0", "2.56", "3.4.9", "3.5.1\nimage: x", "3.5-rc"})
            QVERIFY2(!exports::parseExportVersion(ServerKind::Prometheus, text), text);
    }

    static void completesTheLastPatch() { QVERIFY(prometheusVersion("2.55") == prometheusVersion("2.55.1")); }

    static void debian13KeepsNewerReceiver()
    {
        const auto files = composePairFiles({.prometheusConfig = "rule_files: [rules.yml]\n",
            .alertmanagerConfig = "route: {receiver: crew}\nreceivers:\n- name: crew\n  msteams_configs:\n"
                                  "  - webhook_url: https://teams.example/a\n",
            .rules = "groups: [{name: a, rules: [{alert: Open, expr: door == 1}]}]\n"});
        const auto losesAlert = [&](const exports::ExportOptions& options) {
            return exportFiles(files, "debian", options).value().alertVerdicts.hasLosses();
        };
        exports::ExportOptions chosen, replacing;
        chosen.releases.needsDebian13 = true;
        QVERIFY(losesAlert({}) && !losesAlert(chosen));
        replacing.existingReleases = releasesIn(exportFiles(files, "debian", chosen).value());
        QVERIFY(!losesAlert(replacing));
        replacing.needsDebian12 = true;
        QVERIFY(losesAlert(replacing));
    }

    static void adaptsFilesToPrometheus2()
    {
        auto files = composePairFiles({.prometheusConfig = "rule_files: [rules.yml]\n",
            .rules = "groups: [{name: a, rules: [{alert: Far, expr: 'double_exponential_smoothing(x[5m], 0.5, 0.5) > "
                     "1'}]}]\n"});
        replaceAll(files["compose.yaml"], "v2.53.5", "v3.5.1");
        exports::ExportOptions options;
        options.releases.prometheus = prometheusVersion("2.53.5");
        const auto texts = textsOf(exportFiles(files, "compose", options).value());
        QVERIFY(texts.at("conf/rules.yml").contains("holt_winters("));
        QVERIFY(texts.at("compose.yaml").contains("--enable-feature=expand-external-labels"));
    }
};

HALAB_TEST(ExportReleasesTest, "export_releases")
#include "export_releases_test.moc"
