// Tests the lab copy of a running cluster. The copy must start, and reproduce the original's firing alerts, broken
// links and up to 500 active silences.

#include "base/text.h"
#include "exercise/exercise.h"
#include "host/vocabulary.h"
#include "lab/session.h"
#include "observe/copy/cluster_copy.h"
#include "running_cluster.h"
#include "support/opened_cluster.h"
#include "support/registry.h"

#include <QTemporaryDir>
#include <QtTest>

using namespace halab;
using halab::test::alertmanagerResponses;
using namespace std::chrono_literals;
using halab::test::OpenedCluster;
using halab::test::peerJson;
using halab::test::prometheusResponses;
using halab::test::RunningCluster;

namespace {

observe::ClusterObservation observePairWithFiringAlert()
{
    RunningCluster cluster;
    const auto peers = peerJson("one", "10.0.0.1:9094") + "," + peerJson("two", "10.0.0.2:9094");
    auto prometheus = prometheusResponses();
    replaceAll(prometheus["/api/v1/rules"], "\"query\":\"vector(1)\",\"duration\":60",
        "\"query\":\"up == 0\",\"duration\":60");
    for (const char* name : {"alertmanager-1", "alertmanager-2"}) {
        auto pages = alertmanagerResponses(name == std::string("alertmanager-1") ? "one" : "two", peers);
        replaceAll(pages["/api/v2/status"], "- name: team\\n",
            "- name: team\\n  slack_configs:\\n  - api_url: <secret>\\n    channel: '#on-call'\\n");
        replaceAll(pages["/api/v2/silences"], "\"id\":\"s1\"",
            "\"id\":\"s1\",\"endsAt\":\"2026-01-01T02:00:00Z\",\"comment\":\"quiet\",\"createdBy\":\"me\"");
        // Turn the silence's matcher a!="b" into a="b". Otherwise the silence would mute every alert.
        replaceAll(pages["/api/v2/silences"], "\"isEqual\":false", "\"isEqual\":true");
        cluster.serve(name, 9093, pages);
    }
    cluster.serve("prometheus-1", 9090, prometheus);
    cluster.serve("prometheus-2", 9090, prometheus);
    return cluster.observe({"http://prometheus-1:9090", "http://prometheus-2:9090", "http://alertmanager-1:9093",
        "http://alertmanager-2:9093"});
}

} // namespace

namespace twin_test {

/// A text replacement in the canned API responses.
struct ResponseEdit {
    /// Replaces the text `before` with `after` in the responses of `server`. An empty `server` means all servers.
    std::string server, before, after;
};

constexpr char discoveredJobYaml[] =
    "- job_name: found/0\\n  relabel_configs:\\n  - target_label: job\\n    replacement: "
    "buoys\\n  kubernetes_sd_configs:\\n  - role: pod\\n";

test::ResponsesByPath healthyPrometheusResponses()
{
    const auto data = [](const std::string& text) { return "{\"status\":\"success\",\"data\":" + text + "}"; };
    const auto rule = [](const std::string& name, const std::string& query) {
        return "{\"type\":\"alerting\",\"name\":\"" + name + "\",\"query\":\"" + query +
            "\",\"duration\":10,\"alerts\":[]}";
    };
    std::string metrics;
    for (const std::string host : {"horn-1", "horn-2"})
        for (const std::string line : {"sent_total{@} 40\n", "latency_seconds_count{@} 40\n", "errors_total{@} 0\n"}) {
            metrics += "prometheus_notifications_" + line;
            replaceAll(metrics, "@", "alertmanager=\"http://" + host + ":9093/api/v2/alerts\"");
        }
    return {{"/api/v1/status/buildinfo", data("{\"version\":\"3.5.3\",\"revision\":\"a\",\"goVersion\":\"go1.24\"}")},
        {"/api/v1/status/config",
            data(std::string(
                     "{\"yaml\":\"global:\\n  scrape_interval: 5s\\n  scrape_timeout: 2s\\n  evaluation_interval: 5s\\n"
                     "alerting:\\n  alertmanagers:\\n  - scheme: http\\n    static_configs:\\n    - targets:\\n"
                     "      - horn-1:9093\\n      - horn-2:9093\\nrule_files:\\n- /etc/rules.yml\\nscrape_configs:\\n"
                     "- job_name: eyes\\n  static_configs:\\n  - targets:\\n    - eye-1:9090\\n    - eye-2:9090\\n") +
                discoveredJobYaml + "\"}")},
        {"/api/v1/status/flags",
            data("{\"config.file\":\"/etc/prometheus.yml\",\"enable-feature\":\"promql-experimental-functions\"}")},
        {"/api/v1/status/runtimeinfo",
            data("{\"startTime\":\"2025-12-31T00:00:00Z\",\"CWD\":\"/srv\",\"reloadConfigSuccess\":true}")},
        {"/api/v1/alertmanagers",
            data("{\"activeAlertmanagers\":[{\"url\":\"http://horn-1:9093/api/v2/alerts\"},{\"url\":\"http://"
                 "horn-2:9093/api/v2/alerts\"}]}")},
        {"/api/v1/rules",
            data("{\"groups\":[{\"name\":\"g\",\"file\":\"/etc/rules.yml\",\"interval\":5,\"rules\":[" +
                rule("Down", "up == 0") + "," + rule("Quiet", "absent(up{job=\\\"buoys\\\"})") + "]}]}")},
        {"/api/v1/targets?state=active",
            data("{\"activeTargets\":[{\"scrapePool\":\"found/"
                 "0\",\"discoveredLabels\":{\"__address__\":\"10.0.0.9:80\"},"
                 "\"labels\":{\"job\":\"buoys\",\"instance\":\"10.0.0.9:80\"},\"scrapeUrl\":\"http://10.0.0.9:80/"
                 "metrics\",\"health\":\"up\"}]}")},
        {"/metrics", metrics}};
}

test::ResponsesByPath healthyAlertmanagerResponses(const std::string& name)
{
    auto pages = alertmanagerResponses(name, peerJson("one", "10.0.0.1:9094") + "," + peerJson("two", "10.0.0.2:9094"));
    replaceAll(pages["/api/v2/status"], "receivers:\\n- name: team\\n",
        "  group_by: [alertname]\\n  group_wait: 2s\\nreceivers:\\n- name: team\\n  webhook_configs:\\n  - url: "
        "<secret>\\n");
    replaceAll(pages["/api/v2/status"], "0.28.1", "0.33.1");
    pages["/api/v2/alerts"] = "[]";
    pages["/api/v2/silences"] = "[ ]";
    pages["/metrics"] = "alertmanager_config_last_reload_successful 1\n";
    return pages;
}

/// Builds the canned responses of a healthy pair, applies `edits` to them, and returns the lab files that copy this
/// cluster. The Prometheus servers are called eye-N, and the Alertmanagers horn-N.
Result<convert::ClusterFiles> copyEditedPair(
    const std::vector<ResponseEdit>& edits, const std::string& alertmanagerPathPrefix = {})
{
    RunningCluster cluster;
    std::vector<std::string> addresses;
    for (const std::string name : {"eye-1", "eye-2", "horn-1", "horn-2"}) {
        const bool isPrometheus = name.starts_with("eye");
        auto pages = isPrometheus ? healthyPrometheusResponses()
                                  : healthyAlertmanagerResponses(name == "horn-1" ? "one" : "two");
        for (auto& [page, text] : pages) {
            replaceAll(text, "2025-12-31T00:00:00Z", "2025-12-31T00:00:0" + std::to_string(addresses.size()) + "Z");
            for (const ResponseEdit& edit : edits)
                if (edit.server.empty() || edit.server == name)
                    replaceAll(text, edit.before, edit.after);
        }
        cluster.serve(name, isPrometheus ? 9090 : 9093, pages, isPrometheus ? "" : alertmanagerPathPrefix);
        addresses.push_back("http://" + name + (isPrometheus ? ":9090" : ":9093" + alertmanagerPathPrefix));
    }
    return observe::copyClusterAsLab(cluster.observe(addresses), "Twin");
}

} // namespace twin_test

class ClusterCopyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Each host becomes one machine in the copy, so servers on the same host fail together. Two hosts might really be
    /// one machine, which cannot be observed. The copy must have a note that says so.
    void mapsEachHostToMachine()
    {
        RunningCluster cluster;
        const auto peers = peerJson("one", "10.0.0.1:9094") + "," + peerJson("two", "10.0.0.2:9094");
        cluster.serve("alertmanager-1", 9093, alertmanagerResponses("one", peers));
        cluster.serve("alertmanager-2", 9093, alertmanagerResponses("two", peers));
        cluster.serve("alertmanager-2", 9090, prometheusResponses());
        OpenedCluster copy(observe::copyClusterAsLab(
            cluster.observe({"http://alertmanager-1:9093", "http://alertmanager-2:9093", "http://alertmanager-2:9090"}),
            "Twin"));
        std::multiset<std::string> machines;
        for (const auto& node : copy.session().exercise().nodes)
            if (!node.machine.empty())
                machines.insert(node.machine);
        QCOMPARE(
            joined(machines), std::string("machine-alertmanager-1, machine-alertmanager-2, machine-alertmanager-2"));
        QVERIFY2(copy.hasNote("not known whether these are different machines"), copy.labYaml());
        QVERIFY2(copy.hasNote("outlast a restart"), copy.labYaml());
    }

    void healthyPairNotifiesOnce()
    {
        OpenedCluster copy(twin_test::copyEditedPair({}));
        copy.runFor(40s);
        QVERIFY2(copy.count(kind::notificationSent) == 0 && copy.count(kind::targetDown) == 0, copy.labYaml());
        copy.stop("eye-1");
        copy.runFor(60s);
        QVERIFY2(copy.notificationCount("Down") == 1, copy.labYaml());
    }

    void preservesBrokenAlertmanagerLink()
    {
        OpenedCluster copy(twin_test::copyEditedPair({{"eye-2", "} 0\n", "} 40\n"}}));
        copy.runFor(20s);
        copy.stop("eye-1");
        copy.runFor(60s);
        QVERIFY2(copy.count(kind::notificationSent) == 0, copy.labYaml());
        QVERIFY2(copy.count(kind::alertFiring) == 1, "it still scrapes the Alertmanagers");
        QVERIFY2(copy.hasNote("eye-2 fails to send alerts to http://horn-1:9093"), copy.labYaml());
    }

    void preservesClusterPartition()
    {
        OpenedCluster copy(twin_test::copyEditedPair({{"horn-1", "," + peerJson("two", "10.0.0.2:9094"), ""},
            {"horn-2", peerJson("one", "10.0.0.1:9094") + ",", ""}}));
        copy.runFor(20s);
        copy.stop("eye-1");
        copy.runFor(60s);
        QVERIFY2(copy.notificationCount("Down") == 2 && copy.hasNote("horn-1 does not see horn-2"), copy.labYaml());
    }

    void preservesDownTarget()
    {
        OpenedCluster copy(
            twin_test::copyEditedPair({{"eye-2", "/metrics\",\"health\":\"up\"", "/metrics\",\"health\":\"down\""}}));
        copy.runFor(20s);
        QVERIFY2(copy.count(kind::targetDown, {{"node", "eye-2"}, {"instance", "10.0.0.9:80"}}) == 1, copy.labYaml());
        QVERIFY2(copy.count(kind::targetDown) == 1 && copy.hasNote("eye-2 cannot scrape"), copy.labYaml());
    }

    /// Lists configurations that copying a running cluster must handle. Each was seen on real servers.
    void copiesRealWorldConfigurations_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("note");
        const auto row = [](const char* name, const char* before, const char* after, const char* note = "") {
            QTest::newRow(name) << before << after << note;
        };
        const char* const quiet = "absent(up{job=\\\"buoys\\\"})";
        const char* const hook = "  webhook_configs:\\n  - url: <secret>\\n";
        row("a series of a target", quiet, "absent(lamp_on)", "with the value 1: Quiet");
        row("a series of nobody", quiet, "absent(coast:lamps:sum)", "silenced: Quiet");
        row("a server that is young", quiet, "time() - process_start_time_seconds < 3600", "silenced: Quiet");
        row("an experimental function", quiet, "mad_over_time(up[5m]) > 1");
        row("jobs in other files", twin_test::discoveredJobYaml, "scrape_config_files:\\n- /etc/jobs/*.yml\\n",
            "default settings: found/0");
        row("a later release", "3.5.3", "3.19.0", "You run Prometheus 3.19. Here it runs as 3.13");
        row("a token", hook,
            "  webhook_configs:\\n  - url: <secret>\\n    http_config:\\n      oauth2:\\n        client_id: a\\n       "
            " client_secret: <secret>\\n        token_url: https://gate.example/token\\n",
            "gate.example");
        row("a bot", hook, "  slack_configs:\\n  - api_url: <secret>\\n    app_token: <secret>\\n    channel: deck\\n");
        row("a bot that updates", hook,
            "  slack_configs:\\n  - api_url: <secret>\\n    channel: deck\\n    update_message: true\\n");
    }
    /// Copies a running cluster into a lab. The lab must start, send no notification while healthy, and notify once
    /// when a server stops.
    void copiesRealWorldConfigurations()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, note);
        OpenedCluster copy(twin_test::copyEditedPair({{"", before.toStdString(), after.toStdString()}}));
        copy.runFor(40s);
        QVERIFY2(copy.count(kind::notificationSent) == 0 && copy.hasNote(note.toStdString()), copy.labYaml());
        copy.stop("eye-1");
        copy.runFor(40s);
        QVERIFY2(copy.notificationCount("Down") == 1, copy.labYaml());
    }

    void preservesPathPrefix()
    {
        OpenedCluster copy(twin_test::copyEditedPair(
            {{"", ":9093/api", ":9093/horn/api"}, {"", "scheme: http", "path_prefix: /horn"}}, "/horn"));
        copy.runFor(20s);
        copy.stop("eye-1");
        copy.runFor(40s);
        QVERIFY2(copy.notificationCount("Down") == 1, copy.labYaml());
    }

    void limitsCopiedSilences()
    {
        std::string list;
        for (int i = 0; i < 510; ++i)
            list += std::string(i == 0 ? "" : ",") + "{\"id\":\"" + std::to_string(i) +
                "\",\"status\":{\"state\":\"active\"},\"endsAt\":\"2026-01-02T00:00:00Z\",\"matchers\":[{\"name\":"
                "\"pier\",\"value\":\"" +
                std::to_string(i) + "\"}]}";
        const auto copy = twin_test::copyEditedPair({{"", "[ ]", "[" + list + "]"}});
        QVERIFY(copy);
        const auto text = QByteArray::fromStdString(copy->files.at("lab.yaml"));
        QCOMPARE(text.count("silence.create"), 500);
        QVERIFY(text.contains("500 of the 510 active silences"));
    }

    void notifiesOnceForCopiedAlert()
    {
        const auto copy = observe::copyClusterAsLab(observePairWithFiringAlert(), "Twin");
        QVERIFY2(copy.has_value(), copy ? "" : copy.error().toString().c_str());
        const QTemporaryDir folder;
        const auto path = folder.path().toStdString();
        const auto machine = makeMachineHost();
        QVERIFY(convert::writeCluster(machine->host().disk(), path, *copy).has_value());
        const auto& text = copy->files.at("lab.yaml");
        int firing = 0, resolved = 0, silences = 0;
        const auto session = lab::Session::open(
            {.labFolder = path, .runtime = "simulated", .headless = true, .listener = [&](const Event& event) {
                 firing += event.kind == kind::notificationReceived && event.fieldText("status") != "resolved";
                 resolved += event.kind == kind::notificationReceived && event.fieldText("status") == "resolved";
                 silences += event.kind == kind::silenceMerged;
             }});
        QVERIFY2(session.has_value(), session ? "" : (session.error().toString() + "\n" + text).c_str());
        (*session)->run(1, lab::RunUntil::Nothing);
        QVERIFY2((*session)->world().runUntil([&] { return firing > 0 && silences > 0; }, std::chrono::minutes{5}),
            (std::to_string(firing) + " " + std::to_string(silences) + "\n" + text).c_str());
        (*session)->world().runUntil([] { return false; }, std::chrono::minutes{1});
        QCOMPARE(firing, 1);
        // The other Prometheus keeps sending the alert, so there is no new notification.
        QVERIFY((*session)
                    ->perform({.fault = "stop", .node = "prometheus-1", .otherNode = {}}, lab::Actor::Student)
                    .has_value());
        (*session)->world().runUntil([] { return false; }, std::chrono::minutes{15});
        QCOMPARE(firing, 1);
        QCOMPARE(resolved, 0);
    }
};

HALAB_TEST(ClusterCopyTest, "twin")

#include "twin_test.moc"
