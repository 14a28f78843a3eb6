// Tests the judges of the six drill promises and their exemptions, on run results given as text.

#include "drill/promise_evaluator.h"
#include "lab/drilled_pair.h"
#include "support/registry.h"

#include <QTest>

using namespace std::chrono_literals;

class DrillJudgesTest : public QObject {
    Q_OBJECT

    using RunResult = halab::drill::RunResult;

    /// Builds a RunResult from notifications written as "SECONDS SENDER RECEIVER ALERT; …", for example "515 am-2 pager
    /// 1". ALERT is the index of a test alert, or the name of any other alert. ALERT may have a prefix: "-" for
    /// resolved, "?" for an attempt that did not arrive, or "*" for two alerts in one notification.
    static RunResult parseRunResult(const QString& text)
    {
        RunResult out{
            .notifications = {}, .lastFiredAt = {}, .silenceComments = {"2", "3"}, .failureEnd = 1300s, .end = 1450s};
        for (const QString& entry : text.split(u';', Qt::SkipEmptyParts)) {
            const QStringList words = entry.split(u' ', Qt::SkipEmptyParts);
            const QChar prefix = words[3].front();
            const QString alert = prefix.isLetterOrNumber() ? words[3] : words[3].mid(1);
            auto& notification = out.notifications.emplace_back();
            notification.at = std::chrono::milliseconds{std::lround(words[0].toDouble() * 1000)};
            notification.sender = words[1].toStdString();
            notification.receiver = words[2].toStdString();
            notification.receiverNode = prefix == u'?' ? "" : notification.receiver;
            notification.resolved = prefix == u'-' ? 1 : 0;
            notification.firing = prefix == u'*' ? 2 : 1 - notification.resolved;
            if (alert.front().isDigit())
                notification.alertIndex = alert.toUInt();
            else
                notification.firingNames = {notification.groupKey = alert.toStdString()};
        }
        return out;
    }

    /// Returns one Watchdog notification per minute between the given seconds, as input for parseRunResult().
    static QString heartbeatsBetween(int from, int to)
    {
        QString out;
        for (int at = from; at <= to; at += 60)
            out += QStringLiteral(";%1 am-2 beat Watchdog").arg(at);
        return out;
    }

    static void addRow(const char* name, const char* promise, const char* failures, const QString& notifications,
        const char* verdict, const char* changes = "")
    {
        QTest::addRow("%s: %s", promise, name)
            << QString(promise) << QString(failures) << notifications << QString(verdict) << QString(changes);
    }

    static void addNotifiedAndInTimeRows()
    {
        addRow("it arrives", "notified", "kill am-1", "515 am-2 pager 1", "kept");
        addRow("it does not", "notified", "kill prom-1", "", "broken");
        addRow("at another receiver", "notified", "kill am-1", "500 am-2 beat 1", "broken");
        addRow("only an attempt", "notified", "kill am-1", "500 am-2 pager ?1", "broken");
        addRow("only its end", "notified", "kill am-1", "500 am-2 pager -1", "broken");
        addRow("only afterwards", "notified", "pause am-1", "1310 am-1 pager 1", "broken");
        addRow("it is refused", "notified", "failing-receiver pager", "", "receiver-refuses");
        addRow("another refuses", "notified", "failing-receiver beat", "", "broken");
        addRow("both halves", "notified", "kill prom-1 + pause prom-2", "", "no-way-left");
        addRow("one of each", "notified", "kill prom-1 + kill am-2", "", "broken");
        addRow("the last link", "notified", "kill am-1 + cut am-2 pager", "", "no-way-left");
        addRow("one of two machines", "notified", "machine-off a", "", "broken");
        addRow("the only machine", "notified", "machine-off a", "", "only-machine", "lab | machine: b | machine: a");
        addRow("a scheduler's machine", "notified", "machine-off a", "", "broken",
            "lab | machine: b | machine: a, may_share_machine: true");
        addRow("at the limit", "in-time", "kill am-1", "560.2 am-2 pager 1", "kept");
        addRow("beyond it", "in-time", "kill am-1", "561 am-2 pager 1", "broken");
        addRow("lost is not late", "in-time", "kill am-1", "", "not judged");
        addRow("both restart", "in-time", "restart am-1 + restart am-2", "600 am-2 pager 1", "no-way-left");
    }

    /// Adds the cases for the promise "once", which forbids duplicate notifications.
    static void addOnceRows()
    {
        const QString twice = QStringLiteral("500 am-1 pager 1; 515 am-2 pager 1");
        addRow("one", "once", "kill prom-1", "500 am-1 pager 1", "kept");
        addRow("two", "once", "kill prom-1", twice, "broken");
        addRow("two in one", "once", "kill am-1", "500 am-2 pager *1", "broken");
        addRow("a reminder", "once", "kill am-1", "500 am-2 pager 1; 1100 am-2 pager 1", "kept");
        addRow("a false end", "once", "kill am-1", "500 am-2 pager 1; 510 am-2 pager -1", "kept");
        addRow(
            "again after it", "once", "kill am-1", "500 am-2 pager 1; 510 am-2 pager -1; 520 am-2 pager 1", "broken");
        addRow("fed late", "once", "cut prom-1 am-1", "515 am-1 pager 1; 515.1 am-2 pager 1", "turns-meet");
        addRow("fed late, and deaf", "once", "cut prom-1 am-1", twice, "broken");
        addRow("together for no reason", "once", "kill prom-1", "515 am-1 pager 1; 515.1 am-2 pager 1", "broken");
        addRow("no gossip", "once", "cut am-1 am-2", twice, "gossip-cut");
        addRow("machines apart", "once", "machines-apart a b", twice, "gossip-cut");
        addRow("more than members", "once", "cut am-1 am-2", twice + "; 530 am-2 pager 1", "broken");
        addRow("killed just after", "once", "kill am-1", "299.9 am-1 pager 1; 315 am-2 pager 1", "sender-lost");
        addRow("killed long after", "once", "kill am-1", "290 am-1 pager 1; 305 am-2 pager 1", "broken");
        addRow("very slow", "once", "slow-receiver pager 20", twice, "slow-receiver");
        addRow("a little slow", "once", "slow-receiver pager 5", twice, "broken");
        addRow("a retry", "once", "slow-receiver pager 20", "500 am-1 pager 1; 510 am-1 pager 1", "broken");
        addRow("after a pause", "once", "pause am-1", "900 am-2 pager 1; 1301 am-1 pager 1", "failure-ends");
        addRow("after a start", "once", "stop am-1", "900 am-2 pager 1; 1330 am-1 pager 1", "broken");
        addRow("both forget", "once", "restart am-1 + restart am-2", "400 am-1 pager 0", "broken");
    }

    static void addTruthfulAndSilencedRows()
    {
        addRow("none", "truthful", "kill prom-1", "500 am-1 pager 1", "kept");
        addRow("false", "truthful", "kill prom-1", "600 am-1 pager -0", "broken");
        addRow("of another alert", "truthful", "kill prom-1", "600 am-1 pager -ServerDown", "kept");
        addRow("both are lost", "truthful", "kill prom-1 + kill prom-2", "600 am-1 pager -0", "no-alerts-left");
        addRow("the starved one", "truthful", "kill prom-1 + cut prom-2 am-1", "600 am-1 pager -0", "no-alerts-left");
        addRow("the fed one", "truthful", "kill prom-1 + cut prom-2 am-1", "600 am-2 pager -0", "broken");
        addRow("after a pause", "truthful", "pause am-1", "1301 am-1 pager -0", "failure-ends");
        addRow("quiet", "silenced", "restart am-1", "500 am-1 pager 1", "kept");
        addRow("forgotten", "silenced", "restart am-1 + restart am-2", "400 am-1 pager 2", "broken");
        addRow("an old one, no gossip", "silenced", "cut am-1 am-2", "400 am-2 pager 2", "broken");
        addRow("a new one, no gossip", "silenced", "cut am-1 am-2", "700 am-2 pager 3", "gossip-cut");
        addRow("a new one", "silenced", "kill prom-1", "700 am-2 pager 3", "broken");
        addRow("all were killed", "silenced", "kill am-1 + kill am-2", "1400 am-1 pager 2", "not-saved-yet");
        addRow("all were stopped", "silenced", "stop am-1 + stop am-2", "1400 am-1 pager 2", "broken");
    }

    /// Adds the cases for the promise "noticed": the failure itself must raise an alert or stop the heartbeat.
    static void addNoticedRows()
    {
        const QString steadyHeartbeats = heartbeatsBetween(360, 1440);
        addRow("by an alert", "noticed", "kill am-1", "450 am-2 pager ServerDown" + steadyHeartbeats, "kept");
        addRow("by nobody", "noticed", "kill am-1", steadyHeartbeats, "broken");
        addRow("a usual alert", "noticed", "kill am-1", "450 am-2 pager Always" + steadyHeartbeats, "broken");
        addRow("more of a usual alert", "noticed", "kill am-1", "450 am-2 pager *Always" + steadyHeartbeats, "kept");
        addRow("a test alert", "noticed", "kill am-1", "500 am-2 pager 1" + steadyHeartbeats, "broken");
        addRow("too late", "noticed", "kill am-1", "1250 am-2 pager ServerDown" + steadyHeartbeats, "broken");
        addRow("the heartbeat stops", "noticed", "kill prom-1 + kill prom-2", heartbeatsBetween(360, 540), "kept");
        addRow("it goes on", "noticed", "kill prom-1 + kill prom-2", steadyHeartbeats, "broken");
        addRow("it stumbles", "noticed", "kill am-1", heartbeatsBetween(420, 1440), "broken");
        addRow("its watcher is lost, too", "noticed", "machine-off a", "", "broken",
            "lab | beat: {kind: receiver | beat: {kind: receiver, machine: a");
        addRow("a restart", "noticed", "restart am-1", steadyHeartbeats, "not judged");
        addRow("no other receiver", "noticed", "failing-receiver pager", steadyHeartbeats, "no-receiver-left");
        addRow("an idle link", "noticed", "cut am-2 pager", steadyHeartbeats, "link-unused");
        addRow("a link in use", "noticed", "cut am-1 pager", "500 am-1 pager ?1" + steadyHeartbeats, "broken");
        addRow("UDP", "noticed", "block-udp am-1 am-2", steadyHeartbeats, "hidden-by-tcp");
    }

private Q_SLOTS:
    void judgesPromise_data()
    {
        for (const char* column : {"promise", "failures", "observations", "verdict", "changes"})
            QTest::addColumn<QString>(column);
        addNotifiedAndInTimeRows();
        addOnceRows();
        addTruthfulAndSilencedRows();
        addNoticedRows();
    }

    /// Checks the verdict on one drill guarantee, given the row's failures and notifications. The failures last from
    /// 300 s to 1300 s. In the failure-free run, alert 0 arrives at 200 s and alert 1 at 500 s.
    void judgesPromise()
    {
        namespace drill = halab::drill;
        using Part = drill::DrillTestAlert::Role;
        QFETCH(QString, promise);
        QFETCH(QString, failures);
        QFETCH(QString, observations);
        QFETCH(QString, verdict);
        QFETCH(QString, changes);
        drill::Scenario scenario{.cluster = halab::test::drilled::pairWithChanges(changes), .heartbeats = {"Watchdog"}};
        for (const Part part : {Part::Plain, Part::Plain, Part::Silenced, Part::SilencedLater})
            scenario.alerts.push_back({.name = "DiskFull", .role = part, .repeatInterval = 600s});
        const QString beforeFailure = "100 am-1 pager Always; 200 am-1 pager 0" + heartbeatsBetween(60, 300) + ";";
        const drill::PromiseEvaluator judges(
            scenario, parseRunResult(beforeFailure + "500 am-1 pager 1" + heartbeatsBetween(360, 1440)), 60s);
        const drill::DrillRun run{.failures = halab::test::drilled::parseFailures(failures),
            .failureStart = 300s,
            .failureEnd = 1300s,
            .end = 1450s};
        const auto judgement =
            judges
                .evaluate(run,
                    drill::parseRunResult(drill::serializeRunResult(parseRunResult(beforeFailure + observations)))
                        .value())
                .at(drill::indexOf(drill::parsePromise(promise.toStdString()).value()));
        QVERIFY(judgement.violations.size() <= 1);
        std::string actualVerdict = judgement.isEvaluated ? "kept" : "not judged";
        for (const drill::PromiseViolation& violation : judgement.violations)
            actualVerdict = violation.exemption == drill::Exemption::None ? "broken" : keywordOf(violation.exemption);
        QCOMPARE(QString::fromStdString(actualVerdict), verdict);
    }
};

HALAB_TEST(DrillJudgesTest, "drill_judges")
#include "drill_judges_test.moc"
