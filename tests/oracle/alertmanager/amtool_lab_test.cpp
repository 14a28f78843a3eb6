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

    struct AmtoolResult {
        int exitCode = -1;
        QString standardOutput, standardError;
    };

    /// Runs amtool against the lab while the lab keeps running.
    AmtoolResult runAmtool(const QStringList& arguments)
    {
        QProcess process;
        process.start("amtool", QStringList{"--alertmanager.url=" + m_url} + arguments);
        if (!eventually([&] { return process.state() == QProcess::NotRunning; }))
            return {};
        return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()).trimmed(),
            QString::fromUtf8(process.readAllStandardError())};
    }
    bool runLab(
        halab::Duration limit, const std::function<bool()>& done = [] { return false; })
    {
        return m_session->world().runUntil(done, limit);
    }
    bool waitForCheckToPass(const char* checkId)
    {
        return runLab(2min,
                   [&] {
                       return m_session->runner().judge(checkId)->verdict() != halab::lab::ExerciseVerdict::Unknown;
                   }) &&
            m_session->runner().judge(checkId)->verdict() == halab::lab::ExerciseVerdict::Pass;
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("amtool").isEmpty())
            QSKIP("amtool is not installed");
    }

    void silenceCommandsWorkDespiteClockOffset_data()
    {
        QTest::addColumn<double>("initialSpeed"); // speed while the clock offset builds up
        QTest::addColumn<double>("finalSpeed"); // speed while the commands run
        QTest::addColumn<int>("minLagSeconds"); // seconds by which the lab's clock lags at that point
        QTest::newRow("as it starts") << 1.0 << 1.0 << 0;
        QTest::newRow("after a pause") << 0.0 << 1.0 << 2;
        QTest::newRow("slow") << 0.2 << 0.2 << 2;
        QTest::newRow("very slow") << 0.02 << 0.02 << 2;
        QTest::newRow("after slow") << 0.2 << 1.0 << 2;
        QTest::newRow("fast") << 50.0 << 50.0 << -120;
        QTest::newRow("after fast") << 50.0 << 1.0 << -120;
    }

    void silenceCommandsWorkDespiteClockOffset()
    {
        QFETCH(double, initialSpeed);
        QFETCH(double, finalSpeed);
        QFETCH(int, minLagSeconds);
        auto session =
            Session::open({.labFolder = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs/silence-sync",
                .timing = "classroom",
                .headless = true});
        QVERIFY2(session.has_value(), session ? "" : session.error().toString().c_str());
        m_session = std::move(*session);
        QVERIFY(runLab(1min, [&] { return m_session->runner().isReady(); }));
        const auto initialLag = m_session->world().pace().behind;
        m_session->world().setSpeed(initialSpeed);
        QVERIFY(eventually([&] {
            return minLagSeconds == 0 ||
                halab::seconds(m_session->world().pace().behind - initialLag) / minLagSeconds >= 1;
        }));
        m_session->world().setSpeed(finalSpeed);
        const auto snapshot = m_session->snapshot();
        m_url = "http://" + QString::fromStdString(snapshot.nodes[1].address);
        const auto lagSeconds = halab::seconds(snapshot.clockBehind);

        const auto added =
            runAmtool({"silence", "add", "alertname=InstanceDown", "--duration=2h", "--comment=planned work"});
        QVERIFY2(added.exitCode == 0, qPrintable(added.standardError));
        const bool isActive = waitForCheckToPass("c1") && waitForCheckToPass("c2");
        QVERIFY2(isActive,
            qPrintable(QStringLiteral("the lab is %1 s behind; c1 says: %2")
                           .arg(lagSeconds)
                           .arg(QString::fromStdString(m_session->runner().judge("c1")->text()))));
        QCOMPARE(runAmtool({"silence", "query", "-q"}).standardOutput, added.standardOutput);
        QCOMPARE(runAmtool({"silence", "expire", added.standardOutput}).exitCode, 0);
        QCOMPARE(runAmtool({"silence", "query", "-q"}).standardOutput, QString());
        QCOMPARE(runAmtool({"silence", "query", "-q", "--expired"}).standardOutput, added.standardOutput);
        m_session.reset();
    }
};

HALAB_REAL_TIME_TEST(AmtoolLabTest, "amtool_lab")

#include "amtool_lab_test.moc"
