// Tests the timing behaviour that the exercises teach, as measured on the real programs (Alertmanager 0.25 and 0.33,
// Prometheus 2.42 and 3.5). A failure here means that a change to a node has broken a lesson.

#include "base/rfc3339.h"
#include "host/vocabulary.h"
#include "support.h"
#include "support/registry.h"

#include <cstdio>

using namespace std::chrono_literals;
namespace kind = halab::kind;
namespace lt = halab::test::lab;

namespace {

struct Values {
    const char* wait = "2s";
    const char* interval = "5s";
    const char* repeat = "1h";
    const char* turn = "3s";
    const char* slow = "0s"; ///< the webhook's response time
    int servers = 0; ///< each scrapes the app and alerts when it is down
};

/// The beginning of the lab file, to which the remaining nodes are appended.
constexpr auto head = R"yaml(halab: 1
id: house
title: House
runtimes: [simulated]
timings: {classroom: {}}
ready:
  - {id: r, am.cluster: {at: [alertmanager-1, alertmanager-2], members: 2, status: ready}, eventually: {within: 20s}}
steps:
  - {id: s, title: S, text: T, kind: do, solve: [{stop: {node: webhook}}], checks: [{id: c, points: 100, node: {name: webhook, state: failed}}]}
topology:
  nodes:
    app: {kind: receiver}
)yaml";

/// A simulated lab with two Alertmanagers and a webhook, which records when notifications and other events occur.
class House {
public:
    explicit House(const Values& values)
        : m_folder(text(values))
    {
        write("am.yml",
            std::string("route: {receiver: hook, group_by: [alertname], group_wait: ") + values.wait +
                ", group_interval: " + values.interval + ", repeat_interval: " + values.repeat +
                "}\nreceivers: [{name: hook, webhook_configs: [{url: 'http://webhook:8080/'}]}]\n");
        write("p.yml",
            "global: {scrape_interval: 1s, evaluation_interval: 1s}\nrule_files: [rules.yml]\n"
            "alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager-1:9093', "
            "'alertmanager-2:9093']}]}]}\n"
            "scrape_configs: [{job_name: app, static_configs: [{targets: ['app:8080']}]}]\n");
        write("rules.yml", "groups: [{name: g, rules: [{alert: Down, expr: up == 0, for: 2s}]}]\n");
        auto opened = halab::lab::Session::open({.labFolder = m_folder.path(),
            .runtime = "simulated",
            .headless = true,
            .listener = [this](const halab::Event& event) { note(event); }});
        if (!opened) {
            m_error = opened.error().toString();
            return;
        }
        m_session = std::move(*opened);
        m_session->world().runUntil([this] { return m_session->runner().isReady(); }, 1min);
        if (values.servers > 0)
            run(12s); // a Prometheus neither scrapes nor alerts in its first 6 s
        begin();
    }

    /// Discards the recorded events and measures times from now on.
    void begin()
    {
        m_zero = m_session ? m_session->world().now() : halab::zeroTime;
        m_told.clear();
        m_seen.clear();
    }
    void run(halab::Duration time)
    {
        if (m_session)
            m_session->world().runUntil([] { return false; }, time);
    }
    void command(const char* fault, const char* node, const char* other = "")
    {
        const auto done =
            m_session->perform({.fault = fault, .node = node, .other = other}, halab::lab::Actor::Student);
        if (!done)
            m_error = done.error().toString();
    }
    /// Posts an alert that started `age` ago to both Alertmanagers, as a Prometheus does.
    void alert(const char* name, halab::Duration age = {})
    {
        const auto since = halab::formatRfc3339Milli(m_session->world().now() - age);
        for (const char* node : {"alertmanager-1", "alertmanager-2"}) {
            halab::http::Request request;
            request.method = "POST";
            request.path = "/api/v2/alerts";
            request.headers = {{"Content-Type", "application/json"}};
            request.body = std::string(R"([{"labels":{"alertname":")") + name + R"("},"startsAt":")" + since + R"("}])";
            m_session->request(node, request, 5s, [](const auto&) {});
        }
    }

    /// Returns the sender and time in seconds of each notification, as in "alertmanager-1 2.0, alertmanager-2 5.0".
    /// Returns the error message instead if the setup or a command failed.
    std::string told() const { return m_error.empty() ? m_told : m_error; }
    /// Returns the seconds until the first event of this kind at `node`, or -1 if there was none.
    double first(const char* what, const char* node) const
    {
        const auto found = m_seen.find(std::string(what) + "@" + node);
        return found == m_seen.end() ? -1 : found->second;
    }

private:
    static std::string text(const Values& values)
    {
        std::string out = head;
        out += std::string("    webhook: {kind: receiver, args: {answer.delay: ") + values.slow + "}}\n";
        for (const std::string one : {"1", "2"}) {
            out += "    alertmanager-" + one + ":\n      kind: alertmanager\n      files: {/am.yml: am.yml}\n" +
                "      args: {config.file: /am.yml, storage.path: /data, cluster.peer-name: alertmanager-" + one +
                ", cluster.peer: ['alertmanager-1:9094', 'alertmanager-2:9094'], cluster.peer-timeout: " + values.turn +
                ", cluster.gossip-interval: 50ms, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, " +
                "cluster.reconnect-interval: 2s, cluster.pushpull-interval: 10s}\n";
        }
        for (int i = 1; i <= values.servers; ++i)
            out += "    prometheus-" + std::to_string(i) +
                ": {kind: prometheus, files: {/p.yml: p.yml, /rules.yml: rules.yml}, "
                "args: {config.file: /p.yml, storage.tsdb.path: /data, rules.alert.resend-delay: 2s}}\n";
        return out;
    }

    void write(const char* name, const std::string& text) const
    {
        QFile file(m_folder.folder.filePath(name));
        if (file.open(QIODevice::WriteOnly))
            file.write(text.data(), qint64(text.size()));
    }

    void note(const halab::Event& event)
    {
        const double at = halab::isZero(m_zero) ? 0 : halab::seconds(event.at - m_zero); // unset while the lab opens
        m_seen.try_emplace(event.kind + "@" + event.node, at);
        if (event.kind != kind::notificationReceived)
            return;
        char when[32];
        std::snprintf(when, sizeof when, " %.1f", at);
        const bool isOver = event.fieldText("status") == "resolved";
        m_told += (m_told.empty() ? "" : ", ") + event.fieldText("from") + (isOver ? " over" : "") + when;
    }

    lt::LabFolder m_folder;
    halab::Time m_zero = halab::zeroTime;
    std::string m_told, m_error;
    /// Seconds since the measurement began, keyed by "kind@node".
    std::map<std::string, double> m_seen;
    std::unique_ptr<halab::lab::Session> m_session;
};

bool isWithin(double value, double from, double to) { return value >= from && value <= to; }

} // namespace

class LawsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theFirstMessageComesAfterGroupWait()
    {
        House house({});
        house.alert("New");
        house.run(4s);
        QCOMPARE(house.told(), std::string("alertmanager-1 2.0"));
        house.begin();
        house.alert("Old", 1min);
        house.run(4s);
        QCOMPARE(house.told(), std::string("alertmanager-1 0.0"));
    }

    void aReminderComesWithTheFirstTickAfterRepeatInterval_data()
    {
        QTest::addColumn<QString>("repeat");
        QTest::addColumn<QString>("told");
        QTest::newRow("after three ticks") << "14s"
                                           << "alertmanager-1 2.0, alertmanager-1 17.0";
        // 0.25 evaluates repeat_interval after its peer wait, whereas 0.33 waits for the next flush.
        QTest::newRow("between a tick and a turn") << "12s"
                                                   << "alertmanager-1 2.0, alertmanager-2 15.0";
    }
    void aReminderComesWithTheFirstTickAfterRepeatInterval()
    {
        QFETCH(QString, repeat);
        QFETCH(QString, told);
        const auto text = repeat.toStdString();
        House house({.repeat = text.c_str()});
        house.alert("A");
        house.run(17500ms);
        QCOMPARE(QString::fromStdString(house.told()), told);
    }

    void whoIsLostBeforeItTells_data()
    {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("told");
        QTest::newRow("stopped: the other moves up") << "stop"
                                                     << "alertmanager-2 2.0";
        QTest::newRow("killed: the other still waits its turn") << "kill"
                                                                << "alertmanager-2 5.0";
        QTest::newRow("asleep: the other waits its turn") << "pause"
                                                          << "alertmanager-2 5.0";
    }
    void whoIsLostBeforeItTells()
    {
        QFETCH(QString, fault);
        QFETCH(QString, told);
        House house({});
        house.alert("A");
        house.run(1s);
        house.command(qPrintable(fault), "alertmanager-1");
        house.run(8s);
        QCOMPARE(QString::fromStdString(house.told()), told);
    }

    void aSleeperTellsAgainWhenItWakes()
    {
        House house({});
        house.alert("A");
        house.run(1s);
        house.command("pause", "alertmanager-1");
        house.run(5s);
        house.command("resume", "alertmanager-1");
        house.run(2s);
        QCOMPARE(house.told(), std::string("alertmanager-2 5.0, alertmanager-1 6.0"));
    }

    void aDeathIsNoticedLateAndALeaveAtOnce()
    {
        House killed({});
        killed.command("kill", "alertmanager-1");
        killed.run(10s);
        const auto death = killed.first(kind::memberFailed, "alertmanager-2");
        QVERIFY2(isWithin(death, 2.5, 3.6), qPrintable(QString::number(death)));
        House stopped({});
        stopped.command("stop", "alertmanager-1");
        stopped.run(1s);
        const auto leave = stopped.first(kind::memberLeft, "alertmanager-2");
        QVERIFY2(isWithin(leave, 0, 0.1), qPrintable(QString::number(leave)));
    }

    void aCutIsToldTwice()
    {
        House unnoticed({});
        unnoticed.command("partition", "alertmanager-1", "alertmanager-2");
        unnoticed.alert("A");
        unnoticed.run(8s);
        QCOMPARE(unnoticed.told(), std::string("alertmanager-1 2.0, alertmanager-2 5.0"));
        House noticed({});
        noticed.command("partition", "alertmanager-1", "alertmanager-2");
        noticed.run(10s);
        noticed.begin();
        noticed.alert("A");
        noticed.run(4s);
        const auto told = noticed.told();
        QVERIFY2(told == "alertmanager-1 2.0, alertmanager-2 2.0" || told == "alertmanager-2 2.0, alertmanager-1 2.0",
            told.c_str());
        noticed.begin();
        noticed.command("heal", "alertmanager-1", "alertmanager-2");
        noticed.run(14s);
        QCOMPARE(noticed.told(), std::string()); // healing causes no notification
        const auto joined = noticed.first(kind::memberJoined, "alertmanager-1");
        QVERIFY2(isWithin(joined, 0, 2.5), qPrintable(QString::number(joined)));
    }

    void aPagerThatIsSlowerThanATurnIsToldTwice()
    {
        House slow({.turn = "1s", .slow = "2s"});
        slow.alert("A");
        slow.run(4500ms);
        QCOMPARE(slow.told(), std::string("alertmanager-1 2.0, alertmanager-2 3.0"));
        House patient({.turn = "3s", .slow = "2s"});
        patient.alert("A");
        patient.run(6500ms);
        QCOMPARE(patient.told(), std::string("alertmanager-1 2.0"));
    }

    void onePairSurvivesTheLossOfAnyProgram_data()
    {
        QTest::addColumn<QString>("lost");
        for (const char* lost : {"alertmanager-1", "alertmanager-2", "prometheus-1", "prometheus-2"})
            QTest::newRow(lost) << lost;
    }
    void onePairSurvivesTheLossOfAnyProgram()
    {
        QFETCH(QString, lost);
        House house({.servers = 2});
        house.command("stop", qPrintable(lost));
        house.run(5s);
        house.begin();
        house.command("stop", "app");
        house.run(9s);
        const auto told = QString::fromStdString(house.told());
        QVERIFY2(told.count("alertmanager") == 1, qPrintable(told));
        const double at = told.section(' ', -1).toDouble();
        QVERIFY2(isWithin(at, 4.0, 6.2), qPrintable(told));
    }

    void anAlertThatNobodyRepeatsIsGivenUpAfterFourResendDelays()
    {
        House house({.interval = "1s", .servers = 1});
        house.command("stop", "app");
        house.run(8s);
        house.begin();
        house.command("stop", "prometheus-1");
        house.run(12s);
        const auto told = QString::fromStdString(house.told());
        QVERIFY2(told.startsWith("alertmanager-1 over "), qPrintable(told));
        // The alert was last sent up to three evaluations before the stop, and is valid for 8 s.
        QVERIFY2(isWithin(told.section(' ', -1).toDouble(), 5.0, 9.1), qPrintable(told));
    }

    void aServerMakesItsFirstScrapeSixSecondsAfterItsStart()
    {
        House house({.servers = 1});
        house.command("stop", "prometheus-1");
        house.run(2s);
        house.begin();
        house.command("start", "prometheus-1");
        house.run(10s);
        const auto first = house.first(kind::scrapeOk, "prometheus-1");
        QVERIFY2(isWithin(first, 5.0, 6.2), qPrintable(QString::number(first)));
    }
};

HALAB_TEST(LawsTest, "laws")

#include "laws_test.moc"
