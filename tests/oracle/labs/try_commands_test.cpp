// Runs the command that each step offers under "Try it" against the running lab, with the real curl and amtool.

#include "exercise/snapshot.h"
#include "lab/support.h"
#include "support/installed.h"
#include "support/real_time.h"

#include <QProcess>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class TryCommandsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        for (const char* name : {"curl", "amtool"})
            if (halab::test::findInstalledProgram(name).isEmpty())
                QSKIP(qPrintable(QString(name) + " is not installed"));
    }

    static void commandShowsSomethingOnceItsStepIsDone_data()
    {
        QTest::addColumn<QString>("folder");
        const auto machine = halab::makeMachineHost();
        const auto& disk = machine->host().disk();
        const auto hasCommand = [](const halab::lab::Step& step) { return !step.tryCommand.empty(); };
        for (const auto& lab : halab::lab::listExercises(disk, lt::sourceFolder() + "/labs"))
            if (std::ranges::any_of(halab::lab::loadExercise(disk, lab.folder).value().steps, hasCommand))
                QTest::newRow(lab.id.c_str()) << QString::fromStdString(lab.folder);
    }

    static void commandShowsSomethingOnceItsStepIsDone()
    {
        QFETCH(const QString, folder);
        auto opened = halab::lab::Session::open(
            {.labFolder = folder.toStdString(), .runtime = "loopback", .timing = "classroom", .headless = true});
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        auto& session = **opened;
        const auto waitFor = [&](const std::function<bool()>& done) { return session.world().runUntil(done, 2min); };
        QVERIFY(waitFor([&] { return session.runner().isReady(); }));
        for (int step = 0; step < std::ssize(session.exercise().steps); ++step) {
            QVERIFY(session.solveStep());
            QVERIFY2(waitFor([&] { return session.runner().currentStep() != step && !session.isSolving(); }),
                lt::describe(session).constData());
            const auto command = session.snapshot().guide.steps[std::size_t(step)].tryCommand;
            if (command.empty())
                continue;
            QProcess shell; // asynchronous, because the lab answers on this thread
            shell.start("bash", {"-o", "pipefail", "-c", QString::fromStdString(command)});
            QVERIFY(waitFor([&] { return shell.state() == QProcess::NotRunning || shell.waitForFinished(0); }));
            const auto output = shell.readAllStandardOutput();
            const auto report = QByteArray::fromStdString(command + "\n") + output + shell.readAllStandardError();
            QVERIFY2(shell.exitCode() == 0, report.constData());
            QVERIFY2(output.contains("InstanceDown") || output.contains("webhook"), report.constData());
        }
    }
};

HALAB_REAL_TIME_TEST(TryCommandsTest, "try_commands")
#include "try_commands_test.moc"
