// Tests that the amtool commands in the guide work in a lab that was paused, slowed or sped up. Such a lab's clock
// differs from the system clock that amtool uses.

#include "exercise/snapshot.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "oracle/processes.h"
#include "support/real_time.h"

using namespace halab::test;
using namespace std::chrono_literals;
using halab::lab::Session;

class AmtoolLabTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Session> m_session;
    QString m_url;

    struct Ran {
        int code = -1;
        QString out, errors;
    };

    /// Runs amtool against the lab while the lab keeps running.
    Ran amtool(const QStringList& arguments)
    {
        QProcess process;
        process.start("amtool", QStringList{"--alertmanager.url=" + m_url} + arguments);
        if (!eventually([&] { return process.state() == QProcess::NotRunning; }))
            return {};
        return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()).trimmed(),
            QString::fromUtf8(process.readAllStandardError())};
    }
    bool runs(
        halab::Duration limit, const std::function<bool()>& done = [] { return false; })
    {
        return m_session->world().runUntil(done, limit);
    }
    bool passes(const char* check)
    {
        return runs(
                   2min, [&] { return m_session->runner().judge(check)->verdict() != halab::lab::Verdict::Unknown; }) &&
            m_session->runner().judge(check)->verdict() == halab::lab::Verdict::Pass;
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (installed("amtool").isEmpty())
            QSKIP("amtool is not installed");
    }

    void theGuidesCommandsWork_data()
    {
        QTest::addColumn<double>("before"); // speed while the clock offset builds up
        QTest::addColumn<double>("then"); // speed while the commands run
        QTest::addColumn<int>("behind"); // seconds by which the lab's clock lags at that point
        QTest::newRow("as it starts") << 1.0 << 1.0 << 0;
        QTest::newRow("after a pause") << 0.0 << 1.0 << 2;
        QTest::newRow("slow") << 0.2 << 0.2 << 2;
        QTest::newRow("after slow") << 0.2 << 1.0 << 2;
        QTest::newRow("fast") << 50.0 << 50.0 << -120;
        QTest::newRow("after fast") << 50.0 << 1.0 << -120;
    }

    void theGuidesCommandsWork()
    {
        QFETCH(double, before);
        QFETCH(double, then);
        QFETCH(int, behind);
        auto session =
            Session::open({.labFolder = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs/silence-sync",
                .timing = "classroom",
                .headless = true});
        QVERIFY2(session.has_value(), session ? "" : session.error().toString().c_str());
        m_session = std::move(*session);
        QVERIFY(runs(1min, [&] { return m_session->runner().isReady(); }));
        const auto atFirst = m_session->world().pace().behind;
        m_session->world().setSpeed(before);
        QVERIFY(eventually(
            [&] { return behind == 0 || halab::seconds(m_session->world().pace().behind - atFirst) / behind >= 1; }));
        m_session->world().setSpeed(then);
        const auto snapshot = m_session->snapshot();
        m_url = "http://" + QString::fromStdString(snapshot.nodes[1].address);
        const auto off = halab::seconds(snapshot.clockBehind);

        const auto added =
            amtool({"silence", "add", "alertname=InstanceDown", "--duration=2h", "--comment=planned work"});
        QVERIFY2(added.code == 0, qPrintable(added.errors));
        const bool isActive = passes("c1") && passes("c2");
        QVERIFY2(isActive,
            qPrintable(QStringLiteral("the lab is %1 s behind; c1 says: %2")
                           .arg(off)
                           .arg(QString::fromStdString(m_session->runner().judge("c1")->text()))));
        QCOMPARE(amtool({"silence", "query", "-q"}).out, added.out);
        QCOMPARE(amtool({"silence", "expire", added.out}).code, 0);
        QCOMPARE(amtool({"silence", "query", "-q"}).out, QString());
        QCOMPARE(amtool({"silence", "query", "-q", "--expired"}).out, added.out);
        m_session.reset();
    }
};

HALAB_REAL_TIME_TEST(AmtoolLabTest, "amtool_lab")

#include "amtool_lab_test.moc"
