// Tests the verdicts that come from sending each alert through the input and through the export.

#include "export/filled_secrets.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;
using exports::AlertFate;

class ExportDeliveryTest : public QObject {
    Q_OBJECT

    struct Input {
        std::string expression = "load > 9";
        std::string prometheus = {}; ///< More keys of prometheus.yml.
        std::string routes = "[]";
        std::string alertmanager = {}; ///< More keys of alertmanager.yml.
        std::string pager = "pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]";
    };

    /// Returns a pair of Prometheus 2.53 with one alert, CraneSlow, which goes to `pager` unless a route takes it.
    static FileTextsByPath filesOf(const Input& input)
    {
        auto out = composePairFiles({.prometheusFlags = ", '--enable-feature=expand-external-labels'",
            .prometheusConfig = input.prometheus +
                "rule_files: [rules.yml]\nalerting: {alertmanagers: [{static_configs: [{targets: "
                "['alertmanager-1:9093']}]}]}\n"
                "scrape_configs: [{job_name: cranes, static_configs: [{targets: ['crane.example:80']}]}]\n",
            .alertmanagerConfig = input.alertmanager + "route: {receiver: pager, routes: " + input.routes +
                "}\nreceivers:\n- {name: pager, " + input.pager +
                "}\n- {name: chat, opsgenie_configs: [{api_key: Kq7Zt2Lm9Xx3}]}\n- {name: nobody}\n"});
        out["conf/rules.yml"] =
            "groups:\n- name: quay\n  rules:\n  - {record: 'quay:load', expr: 'sum by (job) (load)'}\n"
            "  - alert: CraneSlow\n    expr: " +
            input.expression + "\n";
        return out;
    }

    static exports::AlertVerdict verdictOf(const FileTextsByPath& files, const std::string& target)
    {
        return exportWithFilledSecrets(files, target, newestReleases(target)).alertVerdicts.alerts.at(0);
    }

private Q_SLOTS:
    static void makesExpressionFire_data()
    {
        QTest::addColumn<bool>("isTried");
        for (const char* expression : {"up == 0", "load > 9", "rate(lifts_total[5m]) > 100", "absent(load)",
                 "errors / lifts > 0.05", "quay:load < 3", "changes(started[1h]) > 2", "load{side=~'port|bow'} != 1",
                 "histogram_quantile(0.9, rate(lift_seconds_bucket[5m])) > 2", "lift_seconds_bucket{le='1'} > 5"})
            QTest::newRow(expression) << true;
        QTest::newRow("load > 9 and load < 3") << false;
    }
    static void makesExpressionFire()
    {
        QFETCH(const bool, isTried);
        const auto verdict = verdictOf(filesOf({.expression = QTest::currentDataTag()}), "compose");
        QVERIFY2(verdict.fate == AlertFate::Kept, verdict.reason.c_str());
        QCOMPARE(verdict.isExpressionTried, isTried);
        QCOMPARE(verdict.delivery.substr(0, 29), "It notifies `pager` every 4 h");
    }

    static void comparesDeliveries_data()
    {
        QTest::addColumn<FileTextsByPath>("files");
        QTest::addColumn<std::string>("target");
        QTest::addColumn<AlertFate>("fate");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char* name, const Input& input, AlertFate fate, const char* reason,
                             const char* target = "compose") {
            QTest::newRow(name) << filesOf(input) << std::string(target) << fate << reason;
        };
        const std::string replica = "global: {external_labels: {replica: '${REPLICA}', site: oslo}}\n";
        row("a range that Prometheus 3 opens", {.expression = "rate(lifts_total[1m:1m]) > 0"}, AlertFate::Lost,
            "it does not fire");
        row("a route by the site", {.prometheus = replica, .routes = "[{receiver: chat, matchers: [site=oslo]}]"},
            AlertFate::Kept, "");
        row("a route by the replica", {.prometheus = replica, .routes = "[{receiver: chat, matchers: [replica=1]}]"},
            AlertFate::Lost, "no longer lead to the receiver chat");
        row("a muted replica", {.prometheus = replica, .routes = "[{receiver: nobody, matchers: [replica=2]}]"},
            AlertFate::Rerouted, "other receivers");
        row("a route by labels of the series",
            {.prometheus = replica, .routes = "[{receiver: chat, matchers: [replica=1, side=port]}]"},
            AlertFate::MaybeLost, "no longer lead to the receiver chat");
        row("the added heartbeat inhibits",
            {.alertmanager = "inhibit_rules: [{source_matchers: [alertname=Watchdog], target_matchers: "
                             "[alertname=CraneSlow]}]\n"},
            AlertFate::Lost, "inhibits");
        const std::string proxy = "global:\n  http_config:\n    proxy_from_environment: true\n";
        row("a dropped proxy", {.alertmanager = proxy}, AlertFate::MaybeLost, "without proxy_from_environment",
            "debian");
        row("a kept proxy", {.alertmanager = proxy}, AlertFate::Kept, "");
        row("a dropped proxy that the receiver does not use",
            {.alertmanager = proxy,
                .pager = "pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2, http_config: {enable_http2: true}}]"},
            AlertFate::Kept, "", "debian");
        auto headers = filesOf({});
        replaceAll(headers["conf/prometheus.yml"], "cranes,", "cranes, http_headers: {X-Quay: {values: [north]}},");
        QTest::newRow("a dropped header of a job")
            << headers << std::string("debian") << AlertFate::MaybeLost << "cranes has to connect without http_headers";
        row("one of two integrations",
            {.pager = Input().pager + ", msteams_configs: [{webhook_url: 'https://teams.example/a'}]"},
            AlertFate::MaybeLost, "no longer notifies by msteams", "debian");
    }
    static void comparesDeliveries()
    {
        QFETCH(const FileTextsByPath, files);
        QFETCH(const std::string, target);
        QFETCH(const AlertFate, fate);
        QFETCH(const QString, reason);
        const auto verdict = verdictOf(files, target);
        QVERIFY2(verdict.fate == fate && QString(verdict.reason.c_str()).contains(reason),
            (verdict.reason + " " + verdict.delivery).c_str());
    }

    static void mailReachesPort465InEachRelease()
    {
        const auto files = filesOf({.alertmanager = "global: {smtp_smarthost: 'mail.example:465'}\n",
            .pager = "email_configs: [{to: a@b.example, from: a@b.example}]"});
        const auto dropsStartTls = [&](const exports::ExportOptions& options) {
            return QString(textsOf(exportFiles(files, "compose", options).value()).at("conf/alertmanager.yml").c_str())
                .contains("require_tls: false");
        };
        QVERIFY(dropsStartTls({}));
        QVERIFY(!dropsStartTls(newestReleases("compose")));
    }

    static void keptReleaseKeepsRange()
    {
        const auto exported = exportFiles(filesOf({.expression = "rate(lifts_total[1m:1m]) > 0"}), "compose").value();
        QVERIFY(exported.alertVerdicts.alerts.at(0).isExpressionTried && !exported.alertVerdicts.hasLosses());
    }
};

HALAB_TEST(ExportDeliveryTest, "export_delivery")
#include "export_delivery_test.moc"
