// Tests that exercise solutions also pass with the real programs as nodes (--runtime=binaries). The exercises run
// concurrently because they mostly wait.

#include "lab/support.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <QObject>

#include <map>
#include <memory>

namespace lt = halab::test::lab;

class RealProgramsTest : public QObject {
    Q_OBJECT

    /// Returns the directory with the releases that the exercises require.
    static std::string folder() { return (halab::test::unpackedOriginals() + "/sid/usr/bin").toStdString(); }

private Q_SLOTS:
    void initTestCase()
    {
        const auto world = halab::makeProgramWorld({.folders = {folder()}});
        if (!world)
            QSKIP(world.error().message.c_str());
        if ((*world)->programs()->find({"prometheus-alertmanager"}).empty())
            QSKIP("the real programs are not installed");
        if (!QDir(QString::fromStdString(folder())).exists())
            QSKIP("the later releases of the real programs are not unpacked");
        for (const auto* lab : {"silence-sync", "lose-one-prometheus", "split-brain"}) {
            auto& process = *m_played.emplace(lab, std::make_unique<QProcess>()).first->second;
            process.start(halab::test::ourProgram(),
                {"grade", QString::fromStdString(lt::sourceFolder()) + "/labs/" + lab, "--runtime=binaries",
                    "--binaries=" + QString::fromStdString(folder())});
        }
    }

    void cleanupTestCase()
    {
        for (const auto& [lab, process] : m_played)
            if (process->state() != QProcess::NotRunning) {
                process->terminate(); // on SIGTERM it also stops its child processes
                process->waitForFinished();
            }
    }

    void solutionsPass_data()
    {
        QTest::addColumn<QString>("lab");
        for (const auto& [lab, process] : m_played)
            QTest::newRow(qPrintable(lab)) << lab;
    }

    void solutionsPass()
    {
        QFETCH(const QString, lab);
        auto& grade = *m_played.at(lab);
        const bool isOver = grade.state() == QProcess::NotRunning || grade.waitForFinished(240'000);
        const auto said = grade.readAllStandardOutput() + grade.readAllStandardError();
        QVERIFY2(isOver && grade.exitCode() == 0, said.constData());
    }

    /// An unavailable release is rejected with an explanation before any node starts.
    void refusals_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("says");
        QTest::newRow("another release") << "0.28"
                                         << "spare needs Alertmanager 0.28, and there is only ";
    }

    void refusals()
    {
        QFETCH(const QString, release);
        QFETCH(const QString, says);
        const auto one = lt::with(lt::smallLab(), "    spare: {kind: receiver}",
            "    spare: {kind: alertmanager, like: \"" + release.toStdString() + "\"}");
        const lt::LabFolder lab(one);
        const auto session = halab::lab::Session::open({.labFolder = lab.path(),
            .runtime = "binaries",
            .binaries = {folder()},
            .timing = "fast",
            .headless = true});
        QVERIFY(!session);
        QVERIFY2(QString::fromStdString(session.error().message).contains(says), session.error().message.c_str());
    }

private:
    std::map<QString, std::unique_ptr<QProcess>> m_played; ///< Keyed by exercise ID.
};

HALAB_REAL_TIME_TEST(RealProgramsTest, "real_programs")
#include "real_programs_test.moc"
