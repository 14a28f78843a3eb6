// Tests the judges of the six drill promises and their exemptions, on run results given as text.

#include "drill/judges.h"
#include "drilled_pair.h"
#include "support/registry.h"

#include <QTest>

using namespace std::chrono_literals;

class DrillJudgesTest : public QObject {
    Q_OBJECT

    using Seen = halab::lab::drill::Seen;

    /// Parses notifications written as "SECONDS SENDER RECEIVER ALERT; …". ALERT is the number of a test alert or the
    /// name of another alert. The prefix "-" means resolved, "?" an attempt that did not arrive, and "*" two alerts in
    /// one notification.
    static Seen seenIn(const QString& text)
    {
        Seen out{.notifications = {}, .fired = {}, .silences = {"2", "3"}, .until = 1300s, .end = 1450s};
        for (const QString& one : text.split(u';', Qt::SkipEmptyParts)) {
            const QStringList words = one.split(u' ', Qt::SkipEmptyParts);
            const QChar mark = words[3].front();
            const QString what = mark.isLetterOrNumber() ? words[3] : words[3].mid(1);
            auto& made = out.notifications.emplace_back();
            made.at = std::chrono::milliseconds{std::lround(words[0].toDouble() * 1000)};
            made.sender = words[1].toStdString();
            made.receiver = words[2].toStdString();
            made.node = mark == u'?' ? "" : made.receiver;
            made.resolved = mark == u'-' ? 1 : 0;
            made.firing = mark == u'*' ? 2 : 1 - made.resolved;
            if (what.front().isDigit())
                made.alert = what.toUInt();
            else
                made.names = {made.group = what.toStdString()};
        }
        return out;
    }

    /// Returns one Watchdog notification per minute between the given seconds, as input for parseRunResult().
    static QString beats(int from, int to)
    {
        QString out;
        for (int at = from; at <= to; at += 60)
            out += QStringLiteral(";%1 am-2 beat Watchdog").arg(at);
        return out;
    }

    static void row(const char* name, const char* promise, const char* failures, const QString& seen,
        const char* verdict, const char* changes = "")
    {
        QTest::addRow("%s: %s", promise, name)
            << QString(promise) << QString(failures) << seen << QString(verdict) << QString(changes);
    }

    static void addArrivals()
    {
        row("it arrives", "notified", "kill am-1", "515 am-2 pager 1", "kept");
        row("it does not", "notified", "kill prom-1", "", "broken");
        row("at another receiver", "notified", "kill am-1", "500 am-2 beat 1", "broken");
        row("only an attempt", "notified", "kill am-1", "500 am-2 pager ?1", "broken");
        row("only its end", "notified", "kill am-1", "500 am-2 pager -1", "broken");
        row("only afterwards", "notified", "pause am-1", "1310 am-1 pager 1", "broken");
        row("it is refused", "notified", "failing-receiver pager", "", "receiver-refuses");
        row("another refuses", "notified", "failing-receiver beat", "", "broken");
        row("both halves", "notified", "kill prom-1 + pause prom-2", "", "no-way-left");
        row("one of each", "notified", "kill prom-1 + kill am-2", "", "broken");
        row("the last link", "notified", "kill am-1 + cut am-2 pager", "", "no-way-left");
        row("one of two machines", "notified", "machine-off a", "", "broken");
        row("the only machine", "notified", "machine-off a", "", "only-machine", "lab | machine: b | machine: a");
        row("a scheduler's machine", "notified", "machine-off a", "", "broken",
            "lab | machine: b | machine: a, may_share_machine: true");
        row("at the limit", "in-time", "kill am-1", "560.2 am-2 pager 1", "kept");
        row("beyond it", "in-time", "kill am-1", "561 am-2 pager 1", "broken");
        row("lost is not late", "in-time", "kill am-1", "", "not judged");
        row("both restart", "in-time", "restart am-1 + restart am-2", "600 am-2 pager 1", "no-way-left");
    }

    /// Adds the cases for the promise "once", which forbids duplicate notifications.
    static void addCopies()
    {
        const QString twice = QStringLiteral("500 am-1 pager 1; 515 am-2 pager 1");
        row("one", "once", "kill prom-1", "500 am-1 pager 1", "kept");
        row("two", "once", "kill prom-1", twice, "broken");
        row("two in one", "once", "kill am-1", "500 am-2 pager *1", "broken");
        row("a reminder", "once", "kill am-1", "500 am-2 pager 1; 1100 am-2 pager 1", "kept");
        row("a false end", "once", "kill am-1", "500 am-2 pager 1; 510 am-2 pager -1", "kept");
        row("again after it", "once", "kill am-1", "500 am-2 pager 1; 510 am-2 pager -1; 520 am-2 pager 1", "broken");
        row("fed late", "once", "cut prom-1 am-1", "515 am-1 pager 1; 515.1 am-2 pager 1", "turns-meet");
        row("fed late, and deaf", "once", "cut prom-1 am-1", twice, "broken");
        row("together for no reason", "once", "kill prom-1", "515 am-1 pager 1; 515.1 am-2 pager 1", "broken");
        row("no gossip", "once", "cut am-1 am-2", twice, "gossip-cut");
        row("machines apart", "once", "machines-apart a b", twice, "gossip-cut");
        row("more than members", "once", "cut am-1 am-2", twice + "; 530 am-2 pager 1", "broken");
        row("killed just after", "once", "kill am-1", "299.9 am-1 pager 1; 315 am-2 pager 1", "sender-lost");
        row("killed long after", "once", "kill am-1", "290 am-1 pager 1; 305 am-2 pager 1", "broken");
        row("very slow", "once", "slow-receiver pager 20", twice, "slow-receiver");
        row("a little slow", "once", "slow-receiver pager 5", twice, "broken");
        row("a retry", "once", "slow-receiver pager 20", "500 am-1 pager 1; 510 am-1 pager 1", "broken");
        row("after a pause", "once", "pause am-1", "900 am-2 pager 1; 1301 am-1 pager 1", "failure-ends");
        row("after a start", "once", "stop am-1", "900 am-2 pager 1; 1330 am-1 pager 1", "broken");
        row("both forget", "once", "restart am-1 + restart am-2", "400 am-1 pager 0", "broken");
    }

    static void addUntruths()
    {
        row("none", "truthful", "kill prom-1", "500 am-1 pager 1", "kept");
        row("false", "truthful", "kill prom-1", "600 am-1 pager -0", "broken");
        row("of another alert", "truthful", "kill prom-1", "600 am-1 pager -ServerDown", "kept");
        row("both are lost", "truthful", "kill prom-1 + kill prom-2", "600 am-1 pager -0", "no-alerts-left");
        row("the starved one", "truthful", "kill prom-1 + cut prom-2 am-1", "600 am-1 pager -0", "no-alerts-left");
        row("the fed one", "truthful", "kill prom-1 + cut prom-2 am-1", "600 am-2 pager -0", "broken");
        row("after a pause", "truthful", "pause am-1", "1301 am-1 pager -0", "failure-ends");
        row("quiet", "silenced", "restart am-1", "500 am-1 pager 1", "kept");
        row("forgotten", "silenced", "restart am-1 + restart am-2", "400 am-1 pager 2", "broken");
        row("an old one, no gossip", "silenced", "cut am-1 am-2", "400 am-2 pager 2", "broken");
        row("a new one, no gossip", "silenced", "cut am-1 am-2", "700 am-2 pager 3", "gossip-cut");
        row("a new one", "silenced", "kill prom-1", "700 am-2 pager 3", "broken");
        row("all were killed", "silenced", "kill am-1 + kill am-2", "1400 am-1 pager 2", "not-saved-yet");
        row("all were stopped", "silenced", "stop am-1 + stop am-2", "1400 am-1 pager 2", "broken");
    }

    /// Adds the cases for the promise "noticed": the failure itself must raise an alert or stop the heartbeat.
    static void addNews()
    {
        const QString on = beats(360, 1440);
        row("by an alert", "noticed", "kill am-1", "450 am-2 pager ServerDown" + on, "kept");
        row("by nobody", "noticed", "kill am-1", on, "broken");
        row("a usual alert", "noticed", "kill am-1", "450 am-2 pager Always" + on, "broken");
        row("more of a usual alert", "noticed", "kill am-1", "450 am-2 pager *Always" + on, "kept");
        row("a test alert", "noticed", "kill am-1", "500 am-2 pager 1" + on, "broken");
        row("too late", "noticed", "kill am-1", "1250 am-2 pager ServerDown" + on, "broken");
        row("the heartbeat stops", "noticed", "kill prom-1 + kill prom-2", beats(360, 540), "kept");
        row("it goes on", "noticed", "kill prom-1 + kill prom-2", on, "broken");
        row("it stumbles", "noticed", "kill am-1", beats(420, 1440), "broken");
        row("its watcher is lost, too", "noticed", "machine-off a", "", "broken",
            "lab | beat: {kind: receiver | beat: {kind: receiver, machine: a");
        row("a restart", "noticed", "restart am-1", on, "not judged");
        row("no other receiver", "noticed", "failing-receiver pager", on, "no-receiver-left");
        row("an idle link", "noticed", "cut am-2 pager", on, "link-unused");
        row("a link in use", "noticed", "cut am-1 pager", "500 am-1 pager ?1" + on, "broken");
        row("UDP", "noticed", "block-udp am-1 am-2", on, "hidden-by-tcp");
    }

private Q_SLOTS:
    void verdicts_data()
    {
        for (const char* column : {"promise", "failures", "seen", "verdict", "changes"})
            QTest::addColumn<QString>(column);
        addArrivals();
        addCopies();
        addUntruths();
        addNews();
    }

    /// The failures last from 300 s to 1300 s. Without them, alert 0 arrives at 200 s and alert 1 at 500 s.
    void verdicts()
    {
        namespace drill = halab::lab::drill;
        using Part = drill::TestAlert::Part;
        QFETCH(QString, promise);
        QFETCH(QString, failures);
        QFETCH(QString, seen);
        QFETCH(QString, verdict);
        QFETCH(QString, changes);
        drill::Scenario scenario{.cluster = halab::test::drilled::pairWith(changes), .heartbeats = {"Watchdog"}};
        for (const Part part : {Part::Plain, Part::Plain, Part::Silenced, Part::SilencedLater})
            scenario.alerts.push_back({.name = "DiskFull", .part = part, .repeatInterval = 600s});
        const QString before = "100 am-1 pager Always; 200 am-1 pager 0" + beats(60, 300) + ";";
        const drill::Judges judges(scenario, seenIn(before + "500 am-1 pager 1" + beats(360, 1440)), 60s);
        const drill::Run run{
            .failures = halab::test::drilled::failuresOf(failures), .at = 300s, .until = 1300s, .end = 1450s};
        const auto judged = judges.judge(run, drill::unpacked(drill::packed(seenIn(before + seen))).value())
                                .at(drill::indexOf(drill::promiseNamed(promise.toStdString()).value()));
        QVERIFY(judged.harms.size() <= 1);
        std::string said = judged.isJudged ? "kept" : "not judged";
        for (const drill::Harm& harm : judged.harms)
            said = harm.excuse == drill::Excuse::None ? "broken" : wordOf(harm.excuse);
        QCOMPARE(QString::fromStdString(said), verdict);
    }
};

HALAB_TEST(DrillJudgesTest, "drill_judges")
#include "drill_judges_test.moc"
