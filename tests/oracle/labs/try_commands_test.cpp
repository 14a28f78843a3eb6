// Runs each command that a step offers under "Try it" against the running lab, with the real curl, amtool and promtool.
// The output must contain every code span of the text that says what to look for. The labs run one at a time,
// because a second lab could take the port of a stopped node.

#include "exercise/snapshot.h"
#include "lab/pilot/skipping_speed.h"
#include "lab/support.h"
#include "support/installed.h"
#include "support/real_time.h"
#include "support/sweep.h"

#include <QProcess>
#include <QRegularExpression>

#include <algorithm>
#include <ranges>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class TryCommandsTest : public QObject {
    Q_OBJECT

    /// Runs the step's command while the lab runs in real time. Returns what is wrong, or an empty string.
    static QString findProblem(halab::lab::Session& session, const halab::lab::StepView& step)
    {
        const auto command = QString::fromStdString(step.tryCommand);
        QProcess shell; // asynchronous, because the lab answers on this thread
        shell.start("bash", {"-o", "pipefail", "-c", command});
        const auto hasEnded = [&] { return shell.state() == QProcess::NotRunning || shell.waitForFinished(0); };
        if (!session.world().runUntil(hasEnded, 2min))
            return command + "\ndid not end";
        const auto output = QString::fromUtf8(shell.readAllStandardOutput());
        const auto report = "$ " + command + '\n' + output + QString::fromUtf8(shell.readAllStandardError());
        if (qEnvironmentVariableIsSet("HALAB_SHOW_OUTPUT"))
            qInfo().noquote() << report;
        if (shell.exitCode() != 0)
            return report + "exit code " + QString::number(shell.exitCode());
        auto spans = QRegularExpression("`([^`]+)`").globalMatch(QString::fromStdString(step.tryLook));
        if (!spans.hasNext())
            return report + "“look” quotes nothing of the output";
        while (spans.hasNext())
            if (const auto span = spans.next().captured(1); !output.simplified().contains(span.simplified()))
                return report + "lacks: " + span;
        return {};
    }

    /// Solves the lab up to its last command, and runs each command once its step is done. Returns the first problem.
    static QString playAndFindProblem(const QString& folder)
    {
        auto opened = halab::lab::Session::open(
            {.labFolder = folder.toStdString(), .runtime = "loopback", .timing = "classroom", .headless = true});
        if (!opened)
            return QString::fromStdString(opened.error().toString());
        auto& session = **opened;
        const auto& steps = session.exercise().steps;
        const auto hasCommand = [](const halab::lab::Step& step) { return !step.tryCommand.empty(); };
        const auto stepCount = steps.rend() - std::ranges::find_if(std::views::reverse(steps), hasCommand);
        const auto waitFor = [&](const std::function<bool()>& done) {
            session.run(halab::lab::findSkippingSpeed(session.exercise()), halab::lab::RunUntil::Nothing);
            return session.world().runUntil(done, 10min);
        };
        if (stepCount == 0 || !waitFor([&] { return session.runner().isReady(); }))
            return stepCount == 0 ? "no step has “try”" : lt::describe(session);
        for (int step = 0; step < stepCount; ++step) {
            const auto hasPassed = [&] { return session.runner().currentStep() != step; };
            if ((!hasPassed() && !session.solveStep()) || !waitFor([&] { return hasPassed() && !session.isSolving(); }))
                return lt::describe(session);
            session.run(1, halab::lab::RunUntil::Nothing);
            const auto view = session.snapshot().guide.steps[std::size_t(step)];
            if (auto problem = view.tryCommand.empty() ? QString() : findProblem(session, view); !problem.isEmpty())
                return problem;
        }
        return {};
    }

private Q_SLOTS:
    static void initTestCase()
    {
        for (const char* name : {"curl", "amtool", "promtool"})
            if (halab::test::findInstalledProgram(name).isEmpty())
                QSKIP(qPrintable(QString(name) + " is not installed"));
    }

    static void outputContainsWhatToLookFor_data()
    {
        QTest::addColumn<QString>("folder");
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs"))
            if (!lab.isChallenge && halab::test::sweptLabs().contains(lab.id.c_str()))
                QTest::newRow(lab.id.c_str()) << QString::fromStdString(lab.folder);
    }

    static void outputContainsWhatToLookFor()
    {
        QFETCH(const QString, folder);
        const auto problem = playAndFindProblem(folder);
        QVERIFY2(problem.isEmpty(), qPrintable(problem));
    }
};

HALAB_REAL_TIME_TEST(TryCommandsTest, "try_commands")
#include "try_commands_test.moc"
