// From a target that stops to the alert at every Alertmanager, with each time computed.

#include "base/rfc3339.h"
#include "bench.h"
#include "host/vocabulary.h"
#include "prometheus/rules/group.h"
#include "support/registry.h"

#include <cmath>

using namespace halab;
using namespace halab::test;
using namespace halab::prometheus;

namespace {

constexpr char alertsConfig[] = R"(
global:
  scrape_interval: 5s
  evaluation_interval: 5s
  external_labels: {replica: a, severity: none}
alerting:
  alert_relabel_configs: [{action: labeldrop, regex: replica}]
  alertmanagers:
  - static_configs:
    - targets: ['alertmanager-1:9093', 'alertmanager-2:9093']
rule_files: [rules.yml]
scrape_configs:
- job_name: page
  static_configs:
  - targets: ['page:80']
)";

constexpr char alertsRules[] = R"(
groups:
- name: core
  rules:
  - record: job:up:sum
    expr: sum by (job) (up)
  - alert: InstanceDown
    expr: up == 0
    for: 10s
    labels: {severity: page}
    annotations: {summary: "{{ $labels.instance }} of {{ $labels.job }} is {{ $value }}"}
)";

QString alertText(const Event* event, std::string_view field) { return QString::fromStdString(event->fieldText(field)); }

} // namespace

class AlertsTest : public QObject {
    Q_OBJECT

    struct Story {
        Bench bench;
        Page& page = bench.page("page", 80, "a 1\n");
        Page& first = bench.page("alertmanager-1", 9093, "");
        Page& second = bench.page("alertmanager-2", 9093, "");
        bool started = bench.prometheus("prometheus-1", {{"prometheus.yml", alertsConfig}, {"rules.yml", alertsRules}}).has_value();
    };

    static Time nextSlot(Time after) { return evaluationSlot(after, "rules.yml", "core", 5s, defaultRelease()) + 5s; }

private Q_SLOTS:
    /// A link names what answers: the machine, or the address where a node listens on that alone.
    void linksLeadToTheNode_data()
    {
        QTest::addColumn<QString>("listen");
        QTest::addColumn<QString>("external");
        QTest::addColumn<QString>("link");
        QTest::newRow("everywhere") << ":9090" << "" << "http://p:9090";
        QTest::newRow("for this machine") << "127.0.0.1:9191" << "" << "http://127.0.0.1:9191";
        QTest::newRow("behind a proxy") << "127.0.0.1:9191" << "https://prometheus.example/a/" << "https://prometheus.example/a";
    }
    void linksLeadToTheNode()
    {
        QFETCH(QString, listen);
        QFETCH(QString, external);
        QFETCH(QString, link);
        Bench bench;
        Options options{defaultRelease()};
        options.webListenAddresses = {listen.toStdString()};
        options.externalUrl = external.toStdString();
        QVERIFY(bench.prometheus("p",
            {{"prometheus.yml", "\nglobal: {evaluation_interval: 1s}\nrule_files: [r.yml]\n"},
                {"r.yml", "\ngroups: [{name: g, rules: [{alert: A, expr: vector(1), labels: {link: \"{{ $externalURL }}\"}}]}]\n"}},
            options));
        const auto* fired = bench.await(kind::alertFiring, "alertname", "A", 10s);
        QVERIFY(fired != nullptr);
        QVERIFY2(alertText(fired, "labels").contains("link=\"" + link + "\""), qPrintable(alertText(fired, "labels")));
    }

    void tellsTheWholeStory()
    {
        Story story;
        Bench& bench = story.bench;
        QVERIFY(story.started);
        QVERIFY(bench.await(kind::targetUp, "to", "page", 15s));
        bench.pass(30s);

        // 1. The target answers no more: up is 0 from the next scrape on.
        story.page.status = 500;
        const Event* down = bench.await(kind::targetDown, "to", "page", 6s);
        QVERIFY(down);
        const Event downEvent = *down;
        // 2. The next slot of the rules makes the alert pending, because of that scrape.
        const Event* pending = bench.await(kind::alertPending, "alertname", "InstanceDown", 6s);
        QVERIFY(pending);
        QCOMPARE(pending->cause, downEvent.id);
        QVERIFY(pending->at == nextSlot(downEvent.at));
        QCOMPARE(alertText(pending, "instance"), QString("page:80"));
        const Event pendingEvent = *pending;
        QCOMPARE(story.first.requests.size(), std::size_t(0)); // nothing is sent of a pending alert
        // 3. `for` later it fires: 10 s are two intervals.
        const Event* firing = bench.await(kind::alertFiring, "alertname", "InstanceDown", 12s);
        QVERIFY(firing);
        QVERIFY(firing->at == pendingEvent.at + 10s);
        QCOMPARE(firing->cause, pendingEvent.id);
        const Event firingEvent = *firing;
        // 4. Both Alertmanagers get the same bytes.
        QVERIFY(bench.await(kind::alertPostOk, "to", "alertmanager-2", 2s));
        bench.pass(1s);
        QCOMPARE(story.first.requests.size(), std::size_t(1));
        QCOMPARE(story.second.requests.size(), std::size_t(1));
        QCOMPARE(story.first.requests[0].body, story.second.requests[0].body);
        const Event* post = bench.find(kind::alertPost, "to", "alertmanager-1");
        QVERIFY(post);
        QCOMPARE(post->cause, firingEvent.id);
        const auto parsed = json::parse(story.first.requests[0].body);
        QVERIFY(parsed.has_value());
        const json::Value& alert = parsed->at(0);
        QCOMPARE(alert["labels"]["alertname"].text(), std::string("InstanceDown"));
        QCOMPARE(alert["labels"]["replica"].text(), std::string()); // labeldrop
        QCOMPARE(alert["labels"]["severity"].text(), std::string("page")); // its own, not the external one
        QCOMPARE(alert["annotations"]["summary"].text(), std::string("page:80 of page is 0"));
        QCOMPARE(story.first.requests[0].body.substr(0, 16), std::string("[{\"annotations\":"));

        // 5. It comes back: resolved at the first slot after the scrape, and told at once.
        story.page.status = 200;
        const Event* resolved = bench.await(kind::alertResolved, "alertname", "InstanceDown", 15s);
        QVERIFY(resolved);
        const Event* up = bench.find(kind::targetUp, "to", "page", 0);
        QVERIFY(up);
        QVERIFY(bench.await(kind::alertPostOk, "to", "alertmanager-1", 2s));
        const Event* last = nullptr;
        for (const Event& event : bench.events)
            if (event.kind == kind::alertPost)
                last = &event;
        QCOMPARE(last->fieldInteger("resolved"), std::int64_t(1));
    }

    /// While it fires it is told again at the first slot that is more than a minute later.
    void resendsAfterTheDelay()
    {
        Story story;
        Bench& bench = story.bench;
        QVERIFY(story.started);
        story.page.status = 500;
        QVERIFY(bench.await(kind::alertFiring, "alertname", "InstanceDown", 40s));
        bench.pass(140s);
        std::vector<Time> posts;
        for (const Event& event : bench.events)
            if (event.kind == kind::alertPost && event.fieldText("to") == "alertmanager-1")
                posts.push_back(event.at);
        QCOMPARE(posts.size(), std::size_t(3));
        QVERIFY(posts[1] - posts[0] == 65s); // a minute is not enough: strictly later
        QVERIFY(posts[2] - posts[1] == 65s);
    }

    /// So is its end, for a quarter of an hour: the first message about it may have been lost.
    void tellsTheEndAgain()
    {
        Story story;
        Bench& bench = story.bench;
        QVERIFY(story.started);
        story.page.status = 500;
        QVERIFY(bench.await(kind::alertFiring, "alertname", "InstanceDown", 40s));
        story.page.status = 200;
        QVERIFY(bench.await(kind::alertResolved, "alertname", "InstanceDown", 15s));
        bench.pass(20min);
        const auto told = std::count_if(bench.events.begin(), bench.events.end(), [](const Event& event) {
            return event.kind == kind::alertPost && event.fieldText("to") == "alertmanager-1"
                && event.fieldInteger("resolved") == 1;
        });
        QCOMPARE(told, 14); // every 65 seconds
    }

    /// An alert is good for four resend delays: two sendings may fail before an Alertmanager takes it for over.
    void anAlertOutlivesTwoFailedSendings()
    {
        Story story;
        Bench& bench = story.bench;
        QVERIFY(story.started);
        story.page.status = 500;
        const Event* posted = bench.await(kind::alertPostOk, "to", "alertmanager-1", 40s);
        QVERIFY(posted);
        const auto body = json::parse(story.first.requests.at(0).body);
        QVERIFY(body);
        const auto end = parseRfc3339(body->at(0)["endsAt"].text());
        QVERIFY(end);
        const double valid = seconds(end->instant - posted->at);
        QVERIFY2(valid > 235 && valid <= 240, std::to_string(valid).c_str()); // the delay is a minute
    }

    /// Who answers later gets the alert all the same.
    void aSlowAlertmanagerGetsTheAlertToo()
    {
        Story story;
        Bench& bench = story.bench;
        QVERIFY(story.started);
        for (const auto& [from, to] : {std::pair{"prometheus-1", "alertmanager-2"}, std::pair{"alertmanager-2", "prometheus-1"}})
            bench.world->links().set(from, to, {.delay = 2s});
        bench.world->linksChanged();
        story.page.status = 500;
        QVERIFY(bench.await(kind::alertPostOk, "to", "alertmanager-1", 60s));
        QVERIFY(bench.await(kind::alertPostOk, "to", "alertmanager-2", 10s));
        QCOMPARE(story.second.requests.size(), std::size_t(1));
    }

    /// One that hangs is given up after the `timeout` of its block, so that the next alerts need not wait longer.
    void aHangingAlertmanagerIsGivenUpAfterItsTimeout()
    {
        Bench bench;
        Page& page = bench.page("page", 80, "a 1\n");
        bench.page("alertmanager-1", 9093, "");
        bench.page("alertmanager-2", 9093, "");
        std::string config = alertsConfig;
        config.replace(config.find("  - static_configs:\n    - targets: ['alertmanager-1"), 4, "  - timeout: 3s\n    ");
        QVERIFY(bench.prometheus("prometheus-1", {{"prometheus.yml", config}, {"rules.yml", alertsRules}}));
        bench.world->pause("alertmanager-2");
        page.status = 500;
        const Event* posted = bench.await(kind::alertPost, "to", "alertmanager-2", 60s);
        QVERIFY(posted);
        const Time begin = posted->at;
        const Event* failed = bench.await(kind::alertPostFailed, "to", "alertmanager-2", 20s);
        QVERIFY(failed);
        QCOMPARE(std::round(seconds(failed->at - begin)), 3.0);
    }

    /// `keep_firing_for` counts from the last evaluation at which the alert was true, not from an earlier gap.
    void keepsFiringFromTheLastTimeThatItWasTrue()
    {
        Bench bench;
        Page& page = bench.page("page", 80, "a 1\n");
        QVERIFY(bench.prometheus("prometheus-1", {{"prometheus.yml", alertsConfig}, {"rules.yml", R"(
groups: [{name: core, rules: [{alert: High, expr: a > 0, keep_firing_for: 20s}]}]
)"}}));
        QVERIFY(bench.await(kind::alertFiring, "alertname", "High", 40s));
        for (const char* body : {"a 0\n", "a 1\n"}) {
            page.body = body;
            bench.pass(12s); // scrapes and evaluations are 5 s apart
        }
        page.body = "a 0\n";
        const Time gone = bench.world->now();
        bench.pass(40s);
        const Event* resolved = bench.find(kind::alertResolved, "alertname", "High");
        QVERIFY(resolved);
        const double kept = seconds(resolved->at - gone);
        QVERIFY2(kept >= 20 && kept <= 31, std::to_string(kept).c_str());
    }

    /// What no longer fits into the queue is what has waited longest.
    void aFullQueueDropsTheOldest()
    {
        Bench bench;
        const Page& page = bench.page("alertmanager-1", 9093, "");
        prometheus::Options options{prometheus::defaultRelease()};
        options.notificationQueueCapacity = 2;
        QVERIFY(bench.prometheus("prometheus-1", {{"prometheus.yml", alertsConfig}, {"rules.yml", R"(
groups:
- name: core
  rules:
  - {alert: A, expr: vector(1), for: 10s}
  - {alert: B, expr: vector(1), for: 10s}
  - {alert: C, expr: vector(1), for: 10s}
)"}}, options));
        QVERIFY(bench.await(kind::alertPostOk, "to", "alertmanager-1", 40s));
        const auto alerts = json::parse(page.requests.at(0).body);
        QVERIFY(alerts);
        std::string names;
        for (const auto& alert : *alerts->array())
            names += alert["labels"]["alertname"].text() + " ";
        QCOMPARE(names, std::string("B C "));
    }

    /// An alert that goes before its time was never one.
    void dropsWhatDidNotLast()
    {
        Story story;
        Bench& bench = story.bench;
        QVERIFY(bench.await(kind::targetUp, "to", "page", 15s));
        story.page.status = 500;
        QVERIFY(bench.await(kind::alertPending, "alertname", "InstanceDown", 12s));
        story.page.status = 200;
        QVERIFY(bench.await(kind::alertDropped, "alertname", "InstanceDown", 12s));
        QCOMPARE(story.first.requests.size(), std::size_t(0));
    }

    /// ALERTS begins with the third evaluation of the process, and ends with the alert.
    void writesItsSeries()
    {
        Story story;
        Bench& bench = story.bench;
        QVERIFY(bench.await(kind::targetUp, "to", "page", 15s));
        bench.pass(20s);
        story.page.status = 500;
        QVERIFY(bench.await(kind::alertPending, "alertname", "InstanceDown", 12s));
        QCOMPARE(bench.query("prometheus-1", "ALERTS"),
            QStringList(R"(ALERTS{alertname="InstanceDown", alertstate="pending", instance="page:80", job="page", severity="page"} 1)"));
        QVERIFY(bench.await(kind::alertFiring, "alertname", "InstanceDown", 12s));
        QCOMPARE(bench.query("prometheus-1", "ALERTS"),
            QStringList(R"(ALERTS{alertname="InstanceDown", alertstate="firing", instance="page:80", job="page", severity="page"} 1)"));
        QCOMPARE(bench.query("prometheus-1", "ALERTS_FOR_STATE").size(), 1);
        QCOMPARE(bench.query("prometheus-1", "job:up:sum"), QStringList(R"(job:up:sum{job="page"} 0)"));
        const auto alerts = bench.data("prometheus-1", "/api/v1/alerts");
        QCOMPARE(alerts["alerts"].at(0)["value"].text(), std::string("0e+00"));
        story.page.status = 200;
        QVERIFY(bench.await(kind::alertResolved, "alertname", "InstanceDown", 15s));
        QCOMPARE(bench.query("prometheus-1", "ALERTS").size(), 0);
    }

    /// One dead Alertmanager does not keep the other from its alerts.
    void goesOnWithOneAlertmanager()
    {
        Story story;
        Bench& bench = story.bench;
        story.first.server.reset();
        story.page.status = 500;
        const Event* failed = bench.await(kind::alertPostFailed, "to", "alertmanager-1", 40s);
        QVERIFY(failed);
        QVERIFY(alertText(failed, "error").startsWith("Post \"http://alertmanager-1:9093/api/v2/alerts\": dial tcp "));
        bench.pass(1s);
        QCOMPARE(story.second.requests.size(), std::size_t(1));
        QVERIFY(bench.ask("prometheus-1", "/metrics").body.find("prometheus_notifications_dropped_total 0")
            != std::string::npos);
    }

    void aGroupMayHaveAnIntervalOfItsOwn()
    {
        Bench bench;
        QVERIFY(bench.prometheus("prometheus-1", {{"prometheus.yml", alertsConfig}, {"rules.yml", R"(
groups: [{name: slow, interval: 20s, rules: [{record: r, expr: vector(1)}]}]
)"}}));
        bench.pass(90s);
        QCOMPARE(bench.query("prometheus-1", "count_over_time(r[1m])").join(' '), QString("{} 3"));
    }

    /// A rule that cannot be evaluated says so and stops nobody else.
    void reportsARuleThatFails()
    {
        Bench bench;
        bench.page("page", 80, "a{x=\"1\"} 1\na{x=\"2\"} 2\n");
        QVERIFY(bench.prometheus("prometheus-1", {{"prometheus.yml", alertsConfig}, {"rules.yml", R"(
groups:
- name: core
  rules:
  - {record: bad, expr: 'a + on() a'}
  - {record: good, expr: sum(a)}
)"}}));
        QVERIFY(bench.await(kind::ruleFailed, "rule", "bad", 30s));
        bench.pass(6s);
        QCOMPARE(bench.query("prometheus-1", "good"), QStringList("good 3"));
        const auto group = bench.data("prometheus-1", "/api/v1/rules")["groups"].at(0);
        QCOMPARE(group["rules"].at(0)["health"].text(), std::string("err"));
        QCOMPARE(group["rules"].at(1)["health"].text(), std::string("ok"));
    }

    /// A series that a changed rule does not write any more ends with its first evaluation, not five minutes later.
    void aReloadEndsWhatIsWrittenNoMore()
    {
        Story story;
        Bench& bench = story.bench;
        bench.pass(30s);
        QCOMPARE(bench.query("prometheus-1", "job:up:sum"), QStringList(R"(job:up:sum{job="page"} 1)"));
        std::string changed = alertsRules;
        changed.replace(changed.find("(up)"), 4, "(up) > 9");
        QVERIFY(bench.world->host("prometheus-1")->disk().replace("rules.yml", changed));
        QVERIFY(bench.nodes["prometheus-1"]->reload());
        bench.pass(6s);
        QCOMPARE(bench.query("prometheus-1", "job:up:sum").join(" "), QString());
    }

    void reloadKeepsWhatIsGood()
    {
        Story story;
        Bench& bench = story.bench;
        story.page.status = 500;
        QVERIFY(bench.await(kind::alertPending, "alertname", "InstanceDown", 30s));
        Disk& disk = bench.world->host("prometheus-1")->disk();
        // A bad file changes nothing …
        QVERIFY(disk.replace("rules.yml", "groups: [{name: core, rules: [{alert: A, expr: 'up =='}]}]"));
        const Status refused = bench.nodes["prometheus-1"]->reload();
        QVERIFY(!refused);
        QCOMPARE(refused.error().line, 1);
        QVERIFY(bench.ask("prometheus-1", "/metrics").body.find("prometheus_config_last_reload_successful 0")
            != std::string::npos);
        // … and a longer `for` keeps the alert's age.
        std::string longer = alertsRules;
        longer.replace(longer.find("for: 10s"), 8, "for: 20s");
        QVERIFY(disk.replace("rules.yml", longer));
        const Time pendingSince = bench.find(kind::alertPending)->at;
        QVERIFY(bench.nodes["prometheus-1"]->reload());
        const Event* firing = bench.await(kind::alertFiring, "alertname", "InstanceDown", 40s);
        QVERIFY(firing);
        QVERIFY(firing->at == pendingSince + 20s);
    }
};

HALAB_TEST(AlertsTest, "alerts")
#include "alerts_test.moc"
