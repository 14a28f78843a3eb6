// Tests the lab copy of a running cluster: it starts, fires the same alerts as the original, and has the same silences.

#include "base/text.h"
#include "exercise/exercise.h"
#include "host/vocabulary.h"
#include "lab/session.h"
#include "running/twin.h"
#include "running_cluster.h"
#include "support/opened_cluster.h"
#include "support/registry.h"

#include <QTemporaryDir>
#include <QtTest>

using namespace halab;
using halab::test::alertmanagerPages;
using namespace std::chrono_literals;
using halab::test::OpenedCluster;
using halab::test::peer;
using halab::test::prometheusPages;
using halab::test::RunningCluster;

namespace {

running::Observation lookAtPair()
{
    RunningCluster cluster;
    const auto peers = peer("one", "10.0.0.1:9094") + "," + peer("two", "10.0.0.2:9094");
    auto prometheus = prometheusPages();
    replaceAll(prometheus["/api/v1/rules"], "\"query\":\"vector(1)\",\"duration\":60",
        "\"query\":\"up == 0\",\"duration\":60");
    for (const char* name : {"alertmanager-1", "alertmanager-2"}) {
        auto pages = alertmanagerPages(name == std::string("alertmanager-1") ? "one" : "two", peers);
        replaceAll(pages["/api/v2/status"], "- name: team\\n",
            "- name: team\\n  slack_configs:\\n  - api_url: <secret>\\n    channel: '#on-call'\\n");
        replaceAll(pages["/api/v2/silences"], "\"id\":\"s1\"",
            "\"id\":\"s1\",\"endsAt\":\"2026-01-01T02:00:00Z\",\"comment\":\"quiet\",\"createdBy\":\"me\"");
        // otherwise it would silence everything
        replaceAll(pages["/api/v2/silences"], "\"isEqual\":false", "\"isEqual\":true");
        cluster.serve(name, 9093, pages);
    }
    cluster.serve("prometheus-1", 9090, prometheus);
    cluster.serve("prometheus-2", 9090, prometheus);
    return cluster.look({"http://prometheus-1:9090", "http://prometheus-2:9090", "http://alertmanager-1:9093",
        "http://alertmanager-2:9093"});
}

} // namespace

namespace twin_test {

/// A text replacement in the canned API responses.
struct Change {
    std::string server, before, after; ///< An empty `server` applies it to all servers.
};

constexpr char foundJob[] = "- job_name: found/0\\n  relabel_configs:\\n  - target_label: job\\n    replacement: "
                            "buoys\\n  kubernetes_sd_configs:\\n  - role: pod\\n";

test::Pages eyePages()
{
    const auto data = [](const std::string& text) { return "{\"status\":\"success\",\"data\":" + text + "}"; };
    const auto rule = [](const std::string& name, const std::string& query) {
        return "{\"type\":\"alerting\",\"name\":\"" + name + "\",\"query\":\"" + query +
            "\",\"duration\":10,\"alerts\":[]}";
    };
    std::string metrics;
    for (const std::string horn : {"horn-1", "horn-2"})
        for (const std::string line : {"sent_total{@} 40\n", "latency_seconds_count{@} 40\n", "errors_total{@} 0\n"}) {
            metrics += "prometheus_notifications_" + line;
            replaceAll(metrics, "@", "alertmanager=\"http://" + horn + ":9093/api/v2/alerts\"");
        }
    return {{"/api/v1/status/buildinfo", data("{\"version\":\"3.5.3\",\"revision\":\"a\",\"goVersion\":\"go1.24\"}")},
        {"/api/v1/status/config",
            data(std::string(
                     "{\"yaml\":\"global:\\n  scrape_interval: 5s\\n  scrape_timeout: 2s\\n  evaluation_interval: 5s\\n"
                     "alerting:\\n  alertmanagers:\\n  - scheme: http\\n    static_configs:\\n    - targets:\\n"
                     "      - horn-1:9093\\n      - horn-2:9093\\nrule_files:\\n- /etc/rules.yml\\nscrape_configs:\\n"
                     "- job_name: eyes\\n  static_configs:\\n  - targets:\\n    - eye-1:9090\\n    - eye-2:9090\\n") +
                foundJob + "\"}")},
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

test::Pages hornPages(const std::string& name)
{
    auto pages = alertmanagerPages(name, peer("one", "10.0.0.1:9094") + "," + peer("two", "10.0.0.2:9094"));
    replaceAll(pages["/api/v2/status"], "receivers:\\n- name: team\\n",
        "  group_by: [alertname]\\n  group_wait: 2s\\nreceivers:\\n- name: team\\n  webhook_configs:\\n  - url: "
        "<secret>\\n");
    replaceAll(pages["/api/v2/status"], "0.28.1", "0.33.1");
    pages["/api/v2/alerts"] = "[]";
    pages["/api/v2/silences"] = "[ ]";
    pages["/metrics"] = "alertmanager_config_last_reload_successful 1\n";
    return pages;
}

/// Returns the cluster copy of a healthy pair after applying `edits` to its responses. The Prometheus servers are
/// called eye-N and the Alertmanagers horn-N.
Result<deploy::ClusterFiles> twinAfter(const std::vector<Change>& changes, const std::string& path = {})
{
    RunningCluster cluster;
    std::vector<std::string> addresses;
    for (const std::string name : {"eye-1", "eye-2", "horn-1", "horn-2"}) {
        const bool isEye = name.starts_with("eye");
        auto pages = isEye ? eyePages() : hornPages(name == "horn-1" ? "one" : "two");
        for (auto& [page, text] : pages) {
            replaceAll(text, "2025-12-31T00:00:00Z", "2025-12-31T00:00:0" + std::to_string(addresses.size()) + "Z");
            for (const Change& change : changes)
                if (change.server.empty() || change.server == name)
                    replaceAll(text, change.before, change.after);
        }
        cluster.serve(name, isEye ? 9090 : 9093, pages, isEye ? "" : path);
        addresses.push_back("http://" + name + (isEye ? ":9090" : ":9093" + path));
    }
    return running::twinOf(cluster.look(addresses), "Twin");
}

} // namespace twin_test

class TwinTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Servers on the same host fail together. Whether two hosts are different machines cannot be observed, which a
    /// note must say.
    void theHostOfAnAddressIsAMachine()
    {
        RunningCluster cluster;
        const auto peers = peer("one", "10.0.0.1:9094") + "," + peer("two", "10.0.0.2:9094");
        cluster.serve("alertmanager-1", 9093, alertmanagerPages("one", peers));
        cluster.serve("alertmanager-2", 9093, alertmanagerPages("two", peers));
        cluster.serve("alertmanager-2", 9090, prometheusPages());
        OpenedCluster twin(running::twinOf(
            cluster.look({"http://alertmanager-1:9093", "http://alertmanager-2:9093", "http://alertmanager-2:9090"}),
            "Twin"));
        std::multiset<std::string> machines;
        for (const auto& node : twin.session().exercise().nodes)
            if (!node.machine.empty())
                machines.insert(node.machine);
        QCOMPARE(
            joined(machines), std::string("machine-alertmanager-1, machine-alertmanager-2, machine-alertmanager-2"));
        QVERIFY2(twin.notes("not known whether these are different machines"), twin.said());
        QVERIFY2(twin.notes("outlast a restart"), twin.said());
    }

    void aSoundPairPagesOnce()
    {
        OpenedCluster twin(twin_test::twinAfter({}));
        twin.pass(40s);
        QVERIFY2(twin.count(kind::notificationSent) == 0 && twin.count(kind::targetDown) == 0, twin.said());
        twin.stop("eye-1");
        twin.pass(60s);
        QVERIFY2(twin.notified("Down") == 1, twin.said());
    }

    void aBrokenLinkStaysBroken()
    {
        OpenedCluster twin(twin_test::twinAfter({{"eye-2", "} 0\n", "} 40\n"}}));
        twin.pass(20s);
        twin.stop("eye-1");
        twin.pass(60s);
        QVERIFY2(twin.count(kind::notificationSent) == 0, twin.said());
        QVERIFY2(twin.count(kind::alertFiring) == 1, "it still scrapes the Alertmanagers");
        QVERIFY2(twin.notes("eye-2 fails to send alerts to http://horn-1:9093"), twin.said());
    }

    void membersStayApart()
    {
        OpenedCluster twin(twin_test::twinAfter(
            {{"horn-1", "," + peer("two", "10.0.0.2:9094"), ""}, {"horn-2", peer("one", "10.0.0.1:9094") + ",", ""}}));
        twin.pass(20s);
        twin.stop("eye-1");
        twin.pass(60s);
        QVERIFY2(twin.notified("Down") == 2 && twin.notes("horn-1 does not see horn-2"), twin.said());
    }

    void aTargetStaysDown()
    {
        OpenedCluster twin(
            twin_test::twinAfter({{"eye-2", "/metrics\",\"health\":\"up\"", "/metrics\",\"health\":\"down\""}}));
        twin.pass(20s);
        QVERIFY2(twin.count(kind::targetDown, {{"node", "eye-2"}, {"instance", "10.0.0.9:80"}}) == 1, twin.said());
        QVERIFY2(twin.count(kind::targetDown) == 1 && twin.notes("eye-2 cannot scrape"), twin.said());
    }

    /// Each of these cases was seen on real servers.
    void whatTheServersShow_data()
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
        row("jobs in other files", twin_test::foundJob, "scrape_config_files:\\n- /etc/jobs/*.yml\\n",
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
    /// The copy starts, sends no notification while healthy, and notifies once when a server stops.
    void whatTheServersShow()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, note);
        OpenedCluster twin(twin_test::twinAfter({{"", before.toStdString(), after.toStdString()}}));
        twin.pass(40s);
        QVERIFY2(twin.count(kind::notificationSent) == 0 && twin.notes(note.toStdString()), twin.said());
        twin.stop("eye-1");
        twin.pass(40s);
        QVERIFY2(twin.notified("Down") == 1, twin.said());
    }

    void aPathIsKept()
    {
        OpenedCluster twin(twin_test::twinAfter(
            {{"", ":9093/api", ":9093/horn/api"}, {"", "scheme: http", "path_prefix: /horn"}}, "/horn"));
        twin.pass(20s);
        twin.stop("eye-1");
        twin.pass(40s);
        QVERIFY2(twin.notified("Down") == 1, twin.said());
    }

    void silencesAreCounted()
    {
        std::string list;
        for (int i = 0; i < 510; ++i)
            list += std::string(i == 0 ? "" : ",") + "{\"id\":\"" + std::to_string(i) +
                "\",\"status\":{\"state\":\"active\"},\"endsAt\":\"2026-01-02T00:00:00Z\",\"matchers\":[{\"name\":"
                "\"pier\",\"value\":\"" +
                std::to_string(i) + "\"}]}";
        const auto twin = twin_test::twinAfter({{"", "[ ]", "[" + list + "]"}});
        QVERIFY(twin);
        const auto text = QByteArray::fromStdString(twin->files.at("lab.yaml"));
        QCOMPARE(text.count("silence.create"), 500);
        QVERIFY(text.contains("500 of the 510 active silences"));
    }

    void theTwinNotifiesOnce()
    {
        const auto twin = running::twinOf(lookAtPair(), "Twin");
        QVERIFY2(twin.has_value(), twin ? "" : twin.error().toString().c_str());
        const QTemporaryDir folder;
        const auto path = folder.path().toStdString();
        const auto machine = makeMachineHost();
        QVERIFY(deploy::writeCluster(machine->host().disk(), path, *twin).has_value());
        const auto& text = twin->files.at("lab.yaml");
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
                    ->perform({.fault = "stop", .node = "prometheus-1", .other = {}}, lab::Actor::Student)
                    .has_value());
        (*session)->world().runUntil([] { return false; }, std::chrono::minutes{15});
        QCOMPARE(firing, 1);
        QCOMPARE(resolved, 0);
    }
};

HALAB_TEST(TwinTest, "twin")

#include "twin_test.moc"
