// Tests how a server loads prometheus.yml and the files that it references at startup.

#include "bench.h"
#include "host/vocabulary.h"
#include "prometheus/config/load.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class ConfigLoadTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The `rule_files` patterns follow Go's path/filepath syntax. A malformed pattern is an error, because upstream
    /// Prometheus refuses to start with it.
    void expandsRuleFileGlobs_data()
    {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<int>("groups"); // -1 if the pattern is rejected
        const auto row = [](const char* pattern, int groups) { QTest::newRow(pattern) << pattern << groups; };
        row("a.yml", 1);
        row("*.yml", 2);
        row("[ab].yml", 2);
        row("[^a].yml", 1);
        row("[a-b].yml", 2);
        row("[\\\\a].yml", 1);
        row("none.yml", 0);
        row("a[.yml", -1);
        row("a[].yml", -1);
        row("[a-].yml", -1);
        row("[-a].yml", -1);
        row("*[", -1);
        row("a\\\\", -1);
    }
    void expandsRuleFileGlobs()
    {
        QFETCH(QString, pattern);
        QFETCH(int, groups);
        const std::string rules = "groups: [{name: g, rules: []}]\n";
        const auto world = makeSimulatedWorld();
        const auto& disk =
            world
                ->addHost({.name = "p",
                    .publishedPorts = {},
                    .mountedFiles = {{"etc/prometheus.conf", "rule_files: [\"" + pattern.toStdString() + "\"]\n"},
                        {"etc/a.yml", rules}, {"etc/b.yml", rules}, {"etc/c.yaml", rules}}})
                .disk();
        const auto config = prometheus::loadConfigFile(disk, "etc/prometheus.conf", prometheus::defaultRelease());
        QVERIFY2(config.has_value(), config ? "" : config.error().message.c_str());
        const auto loaded =
            prometheus::loadRuleFiles(disk, *config, prometheus::defaultRelease(), promql::Semantics::v2_42);
        QCOMPARE(loaded ? static_cast<int>(loaded->size()) : -1, groups);
        if (!loaded)
            QCOMPARE(loaded.error().message,
                "error retrieving rule files for " + config->ruleFiles.front() + ": syntax error in pattern");
    }

    /// Jobs can come from files listed in `scrape_config_files`. Relative paths inside such a file are resolved against
    /// that file's directory.
    void loadsScrapeConfigFiles_data()
    {
        QTest::addColumn<QString>("file");
        /// The expected error text. Empty if the file is valid and adds a second scrape job.
        QTest::addColumn<QString>("error");
        QTest::newRow("a job") << "scrape_configs: [{job_name: b, file_sd_configs: [{files: [t.json]}]}]\n"
                               << "";
        QTest::newRow("a name twice")
            << "scrape_configs: [{job_name: a}]\n"
            << "found multiple scrape configs with job name \"a\", first found in main config file";
        QTest::newRow("no such key") << "global: {}\n"
                                     << "field global not found in type config.ScrapeConfigs";
    }
    void loadsScrapeConfigFiles()
    {
        QFETCH(QString, file);
        QFETCH(QString, error);
        const auto world = makeSimulatedWorld();
        const auto& disk =
            world
                ->addHost({.name = "p",
                    .publishedPorts = {},
                    .mountedFiles =
                        {{"etc/p.yml",
                             "global: {scrape_interval: 7s}\nscrape_config_files: ['jobs/*.yml']\nscrape_configs: "
                             "[{job_name: a}]\n"},
                            {"etc/jobs/b.yml", file.toStdString()}}})
                .disk();
        const auto& traits = *prometheus::findRelease("3.5");
        const auto config = prometheus::loadConfigFile(disk, "etc/p.yml", traits);
        if (!config) {
            QVERIFY2(!error.isEmpty() && config.error().message.contains(error.toStdString()),
                config.error().message.c_str());
            return;
        }
        QCOMPARE(error, QString());
        QCOMPARE(config->scrapeConfigs.size(), std::size_t(2));
        const auto& job = config->scrapeConfigs[1];
        QCOMPARE(job.scrapeInterval, Duration(std::chrono::seconds{7}));
        QCOMPARE(job.discoveries.files.at(0).files.at(0), std::string("etc/jobs/t.json"));
        QVERIFY(!prometheus::printConfig(*config, traits).contains("job_name: b"));
    }

    /// The server must log a warning if an external label contains an unexpanded variable such as ${HOSTNAME}.
    /// Otherwise both servers of a pair would silently get the same label value.
    void warnsAboutUnexpandedLabelVariable_data()
    {
        QTest::addColumn<QString>("value");
        /// Whether variables in external labels are expanded. A feature flag enables this, and it is the default in
        /// 3.5.
        QTest::addColumn<bool>("isExpanded");
        QTest::addColumn<bool>("expectsWarning");
        QTest::newRow("a variable") << "${HOSTNAME}" << false << true;
        QTest::newRow("with the feature") << "${HOSTNAME}" << true << false;
        QTest::newRow("no variable") << "a$$b 5$" << false << false;
    }
    void warnsAboutUnexpandedLabelVariable()
    {
        QFETCH(QString, value);
        QFETCH(bool, isExpanded);
        QFETCH(bool, expectsWarning);
        Bench bench;
        prometheus::Options options{prometheus::defaultRelease()};
        options.environment["HOSTNAME"] = "p";
        if (isExpanded)
            options.features = {"expand-external-labels"};
        QVERIFY(bench.prometheus("p",
            {{"prometheus.yml", "\nglobal: {external_labels: {replica: \"" + value.toStdString() + "\"}}\n"}},
            options));
        if (isExpanded) {
            Bench modern;
            options.features.clear();
            options.like = "3.5";
            QVERIFY(modern.prometheus("p",
                {{"prometheus.yml", "\nglobal: {external_labels: {replica: \"" + value.toStdString() + "\"}}\n"}},
                options));
            QVERIFY(modern.data("p", "/api/v1/status/config")["yaml"].text().contains("replica: p"));
        }
        const auto* logEvent = bench.find(kind::log, "label", "replica");
        QCOMPARE(logEvent != nullptr && logEvent->fieldText("level") == "warn", expectsWarning);
    }
};

HALAB_TEST(ConfigLoadTest, "config_load")
#include "config_load_test.moc"
