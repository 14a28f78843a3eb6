// Tests that the solutions of three sample exercises also pass with the real programs as nodes (--runtime=binaries).
// The exercises run concurrently because they mostly wait.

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
    static std::string binariesDir() { return (halab::test::upstreamReleasesDir() + "/sid/usr/bin").toStdString(); }

private Q_SLOTS:
    void initTestCase()
    {
        const auto world = halab::makeProgramWorld({.folders = {binariesDir()}});
        if (!world)
            QSKIP(world.error().message.c_str());
        if ((*world)->programs()->find({"prometheus-alertmanager"}).empty())
            QSKIP("the real programs are not installed");
        if (!QDir(QString::fromStdString(binariesDir())).exists())
            QSKIP("the later releases of the real programs are not unpacked");
        for (const auto* lab : {"silence-sync", "lose-one-prometheus", "split-brain"}) {
            auto& process = *m_gradeProcesses.emplace(lab, std::make_unique<QProcess>()).first->second;
            process.start(halab::test::ourProgram(),
                {"grade", QString::fromStdString(lt::sourceFolder()) + "/labs/" + lab, "--runtime=binaries",
                    "--binaries=" + QString::fromStdString(binariesDir())});
        }
    }

    void cleanupTestCase()
    {
        for (const auto& [lab, process] : m_gradeProcesses)
            if (process->state() != QProcess::NotRunning) {
                process->terminate(); // on SIGTERM it also stops its child processes
                process->waitForFinished();
            }
    }

    void solutionsPass_data()
    {
        QTest::addColumn<QString>("lab");
        for (const auto& [lab, process] : m_gradeProcesses)
            QTest::newRow(qPrintable(lab)) << lab;
    }

    void solutionsPass()
    {
        QFETCH(const QString, lab);
        auto& grade = *m_gradeProcesses.at(lab);
        const bool hasFinished = grade.state() == QProcess::NotRunning || grade.waitForFinished(240'000);
        const auto output = grade.readAllStandardOutput() + grade.readAllStandardError();
        QVERIFY2(hasFinished && grade.exitCode() == 0, output.constData());
    }

    /// Opening a lab must fail with an explanation if the lab needs a release that is not installed.
    void rejectsUnavailableRelease_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("another release") << "0.28"
                                         << "spare needs Alertmanager 0.28, and there is only ";
    }

    void rejectsUnavailableRelease()
    {
        QFETCH(const QString, release);
        QFETCH(const QString, expectedText);
        const auto labYaml = lt::with(lt::smallLab(), "    spare: {kind: receiver}",
            "    spare: {kind: alertmanager, like: \"" + release.toStdString() + "\"}");
        const lt::LabFolder lab(labYaml);
        const auto session = halab::lab::Session::open({.labFolder = lab.path(),
            .runtime = "binaries",
            .binaries = {binariesDir()},
            .timing = "fast",
            .headless = true});
        QVERIFY(!session);
        QVERIFY2(
            QString::fromStdString(session.error().message).contains(expectedText), session.error().message.c_str());
    }

private:
    /// The `halab grade` processes, which run concurrently. Keyed by exercise ID.
    std::map<QString, std::unique_ptr<QProcess>> m_gradeProcesses;
};

HALAB_REAL_TIME_TEST(RealProgramsTest, "real_programs")
#include "real_programs_test.moc"
