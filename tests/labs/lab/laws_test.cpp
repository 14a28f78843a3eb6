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

struct TimingLabSettings {
    const char* groupWait = "2s";
    const char* groupInterval = "5s";
    const char* repeatInterval = "1h";
    const char* peerTimeout = "3s";
    const char* webhookDelay = "0s"; ///< the webhook's response time
    /// The number of Prometheus servers. Each server scrapes the app and alerts when the app is down.
    int prometheusCount = 0;
};

/// The beginning of the lab.yaml for the timing tests. It ends inside `nodes`, so that further node definitions can be
/// appended.
constexpr auto timingLabYamlPrefix = R"yaml(halab: 1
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
class TimingLab {
public:
    explicit TimingLab(const TimingLabSettings& settings)
        : m_folder(labYaml(settings))
    {
        writeLabFile("am.yml",
            std::string("route: {receiver: hook, group_by: [alertname], group_wait: ") + settings.groupWait +
                ", group_interval: " + settings.groupInterval + ", repeat_interval: " + settings.repeatInterval +
                "}\nreceivers: [{name: hook, webhook_configs: [{url: 'http://webhook:8080/'}]}]\n");
        writeLabFile("p.yml",
            "global: {scrape_interval: 1s, evaluation_interval: 1s}\nrule_files: [rules.yml]\n"
            "alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager-1:9093', "
            "'alertmanager-2:9093']}]}]}\n"
            "scrape_configs: [{job_name: app, static_configs: [{targets: ['app:8080']}]}]\n");
        writeLabFile("rules.yml", "groups: [{name: g, rules: [{alert: Down, expr: up == 0, for: 2s}]}]\n");
        auto opened = halab::lab::Session::open({.labFolder = m_folder.path(),
            .runtime = "simulated",
            .headless = true,
            .listener = [this](const halab::Event& event) { onEvent(event); }});
        if (!opened) {
            m_error = opened.error().toString();
            return;
        }
        m_session = std::move(*opened);
        m_session->world().runUntil([this] { return m_session->runner().isReady(); }, 1min);
        if (settings.prometheusCount > 0)
            runFor(12s); // a Prometheus neither scrapes nor alerts in its first 6 s
        startMeasuring();
    }

    /// Discards the recorded events and measures times from now on.
    void startMeasuring()
    {
        m_measurementStart = m_session ? m_session->world().now() : halab::zeroTime;
        m_notifications.clear();
        m_firstEventTimes.clear();
    }
    void runFor(halab::Duration time)
    {
        if (m_session)
            m_session->world().runUntil([] { return false; }, time);
    }
    void performFault(const char* fault, const char* node, const char* other = "")
    {
        const auto status =
            m_session->perform({.fault = fault, .node = node, .otherNode = other}, halab::lab::Actor::Student);
        if (!status)
            m_error = status.error().toString();
    }
    /// Posts an alert that started `age` ago to both Alertmanagers, as a Prometheus does.
    void postAlert(const char* name, halab::Duration age = {})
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
    std::string notifications() const { return m_error.empty() ? m_notifications : m_error; }
    /// Returns the seconds from startMeasuring() to the first event of this kind at `node`, or -1 if there was none.
    double firstEventTime(const char* eventKind, const char* node) const
    {
        const auto found = m_firstEventTimes.find(std::string(eventKind) + "@" + node);
        return found == m_firstEventTimes.end() ? -1 : found->second;
    }

private:
    static std::string labYaml(const TimingLabSettings& settings)
    {
        std::string out = timingLabYamlPrefix;
        out += std::string("    webhook: {kind: receiver, args: {answer.delay: ") + settings.webhookDelay + "}}\n";
        for (const std::string number : {"1", "2"}) {
            out += "    alertmanager-" + number + ":\n      kind: alertmanager\n      files: {/am.yml: am.yml}\n" +
                "      args: {config.file: /am.yml, storage.path: /data, cluster.peer-name: alertmanager-" + number +
                ", cluster.peer: ['alertmanager-1:9094', 'alertmanager-2:9094'], cluster.peer-timeout: " +
                settings.peerTimeout +
                ", cluster.gossip-interval: 50ms, cluster.probe-interval: 500ms, cluster.probe-timeout: 250ms, " +
                "cluster.reconnect-interval: 2s, cluster.pushpull-interval: 10s}\n";
        }
        for (int i = 1; i <= settings.prometheusCount; ++i)
            out += "    prometheus-" + std::to_string(i) +
                ": {kind: prometheus, files: {/p.yml: p.yml, /rules.yml: rules.yml}, "
                "args: {config.file: /p.yml, storage.tsdb.path: /data, rules.alert.resend-delay: 2s}}\n";
        return out;
    }

    void writeLabFile(const char* name, const std::string& text) const
    {
        QFile file(m_folder.folder.filePath(name));
        if (file.open(QIODevice::WriteOnly))
            file.write(text.data(), qint64(text.size()));
    }

    void onEvent(const halab::Event& event)
    {
        const double at = halab::isZero(m_measurementStart)
            ? 0
            : halab::seconds(event.at - m_measurementStart); // unset while the lab opens
        m_firstEventTimes.try_emplace(event.kind + "@" + event.node, at);
        if (event.kind != kind::notificationReceived)
            return;
        char when[32];
        std::snprintf(when, sizeof when, " %.1f", at);
        const bool isResolved = event.fieldText("status") == "resolved";
        m_notifications +=
            (m_notifications.empty() ? "" : ", ") + event.fieldText("from") + (isResolved ? " over" : "") + when;
    }

    lt::LabFolder m_folder;
    halab::Time m_measurementStart = halab::zeroTime;
    std::string m_notifications, m_error;
    /// When each kind of event first occurred on each node, in seconds since the measurement began. Keyed by
    /// "kind@node".
    std::map<std::string, double> m_firstEventTimes;
    std::unique_ptr<halab::lab::Session> m_session;
};

bool isWithin(double value, double from, double to) { return value >= from && value <= to; }

} // namespace

class LawsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void firstNotificationComesAfterGroupWait()
    {
        TimingLab lab({});
        lab.postAlert("New");
        lab.runFor(4s);
        QCOMPARE(lab.notifications(), std::string("alertmanager-1 2.0"));
        lab.startMeasuring();
        lab.postAlert("Old", 1min);
        lab.runFor(4s);
        QCOMPARE(lab.notifications(), std::string("alertmanager-1 0.0"));
    }

    void reminderComesWithFirstFlushAfterRepeatInterval_data()
    {
        QTest::addColumn<QString>("repeat");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("after three ticks") << "14s"
                                           << "alertmanager-1 2.0, alertmanager-1 17.0";
        // 0.25 evaluates repeat_interval after its peer wait, whereas 0.33 waits for the next flush.
        QTest::newRow("between a tick and a turn") << "12s"
                                                   << "alertmanager-1 2.0, alertmanager-2 15.0";
    }
    void reminderComesWithFirstFlushAfterRepeatInterval()
    {
        QFETCH(QString, repeat);
        QFETCH(QString, expectedText);
        const auto text = repeat.toStdString();
        TimingLab lab({.repeatInterval = text.c_str()});
        lab.postAlert("A");
        lab.runFor(17500ms);
        QCOMPARE(QString::fromStdString(lab.notifications()), expectedText);
    }

    void peerNotifiesWhenFirstMemberIsLost_data()
    {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("stopped: the other moves up") << "stop"
                                                     << "alertmanager-2 2.0";
        QTest::newRow("killed: the other still waits its turn") << "kill"
                                                                << "alertmanager-2 5.0";
        QTest::newRow("asleep: the other waits its turn") << "pause"
                                                          << "alertmanager-2 5.0";
    }
    void peerNotifiesWhenFirstMemberIsLost()
    {
        QFETCH(QString, fault);
        QFETCH(QString, expectedText);
        TimingLab lab({});
        lab.postAlert("A");
        lab.runFor(1s);
        lab.performFault(qPrintable(fault), "alertmanager-1");
        lab.runFor(8s);
        QCOMPARE(QString::fromStdString(lab.notifications()), expectedText);
    }

    void pausedMemberSendsDuplicateOnResume()
    {
        TimingLab lab({});
        lab.postAlert("A");
        lab.runFor(1s);
        lab.performFault("pause", "alertmanager-1");
        lab.runFor(5s);
        lab.performFault("resume", "alertmanager-1");
        lab.runFor(2s);
        QCOMPARE(lab.notifications(), std::string("alertmanager-2 5.0, alertmanager-1 6.0"));
    }

    void detectsCrashLateAndLeaveImmediately()
    {
        TimingLab killed({});
        killed.performFault("kill", "alertmanager-1");
        killed.runFor(10s);
        const auto death = killed.firstEventTime(kind::memberFailed, "alertmanager-2");
        QVERIFY2(isWithin(death, 2.5, 3.6), qPrintable(QString::number(death)));
        TimingLab stopped({});
        stopped.performFault("stop", "alertmanager-1");
        stopped.runFor(1s);
        const auto leave = stopped.firstEventTime(kind::memberLeft, "alertmanager-2");
        QVERIFY2(isWithin(leave, 0, 0.1), qPrintable(QString::number(leave)));
    }

    void partitionCausesDuplicate()
    {
        TimingLab unnoticed({});
        unnoticed.performFault("partition", "alertmanager-1", "alertmanager-2");
        unnoticed.postAlert("A");
        unnoticed.runFor(8s);
        QCOMPARE(unnoticed.notifications(), std::string("alertmanager-1 2.0, alertmanager-2 5.0"));
        TimingLab noticed({});
        noticed.performFault("partition", "alertmanager-1", "alertmanager-2");
        noticed.runFor(10s);
        noticed.startMeasuring();
        noticed.postAlert("A");
        noticed.runFor(4s);
        const auto notifications = noticed.notifications();
        QVERIFY2(notifications == "alertmanager-1 2.0, alertmanager-2 2.0" ||
                notifications == "alertmanager-2 2.0, alertmanager-1 2.0",
            notifications.c_str());
        noticed.startMeasuring();
        noticed.performFault("heal", "alertmanager-1", "alertmanager-2");
        noticed.runFor(14s);
        QCOMPARE(noticed.notifications(), std::string()); // healing causes no notification
        const auto joined = noticed.firstEventTime(kind::memberJoined, "alertmanager-1");
        QVERIFY2(isWithin(joined, 0, 2.5), qPrintable(QString::number(joined)));
    }

    void receiverSlowerThanPeerTimeoutGetsDuplicate()
    {
        TimingLab slow({.peerTimeout = "1s", .webhookDelay = "2s"});
        slow.postAlert("A");
        slow.runFor(4500ms);
        QCOMPARE(slow.notifications(), std::string("alertmanager-1 2.0, alertmanager-2 3.0"));
        TimingLab patient({.peerTimeout = "3s", .webhookDelay = "2s"});
        patient.postAlert("A");
        patient.runFor(6500ms);
        QCOMPARE(patient.notifications(), std::string("alertmanager-1 2.0"));
    }

    void pairSurvivesLossOfAnyServer_data()
    {
        QTest::addColumn<QString>("stoppedNode");
        for (const char* lost : {"alertmanager-1", "alertmanager-2", "prometheus-1", "prometheus-2"})
            QTest::newRow(lost) << lost;
    }
    void pairSurvivesLossOfAnyServer()
    {
        QFETCH(QString, stoppedNode);
        TimingLab lab({.prometheusCount = 2});
        lab.performFault("stop", qPrintable(stoppedNode));
        lab.runFor(5s);
        lab.startMeasuring();
        lab.performFault("stop", "app");
        lab.runFor(9s);
        const auto notifications = QString::fromStdString(lab.notifications());
        QVERIFY2(notifications.count("alertmanager") == 1, qPrintable(notifications));
        const double at = notifications.section(' ', -1).toDouble();
        QVERIFY2(isWithin(at, 4.0, 6.2), qPrintable(notifications));
    }

    void unrefreshedAlertExpiresAfterFourResendDelays()
    {
        TimingLab lab({.groupInterval = "1s", .prometheusCount = 1});
        lab.performFault("stop", "app");
        lab.runFor(8s);
        lab.startMeasuring();
        lab.performFault("stop", "prometheus-1");
        lab.runFor(12s);
        const auto notifications = QString::fromStdString(lab.notifications());
        QVERIFY2(notifications.startsWith("alertmanager-1 over "), qPrintable(notifications));
        // The alert was last sent up to three evaluations before the stop, and is valid for 8 s.
        QVERIFY2(isWithin(notifications.section(' ', -1).toDouble(), 5.0, 9.1), qPrintable(notifications));
    }

    void firstScrapeComesSixSecondsAfterStart()
    {
        TimingLab lab({.prometheusCount = 1});
        lab.performFault("stop", "prometheus-1");
        lab.runFor(2s);
        lab.startMeasuring();
        lab.performFault("start", "prometheus-1");
        lab.runFor(10s);
        const auto first = lab.firstEventTime(kind::scrapeOk, "prometheus-1");
        QVERIFY2(isWithin(first, 5.0, 6.2), qPrintable(QString::number(first)));
    }
};

HALAB_TEST(LawsTest, "laws")

#include "laws_test.moc"
