// Tests retrying and solving a step. A retry restores the state from the start of the step. The lab must also be able
// to solve a step after the student has made mistakes.

#include "host/vocabulary.h"
#include "lab/recording/regrader.h"
#include "lab/runner/runner.h"
#include "lab/student.h"
#include "support/registry.h"

#include <sstream>

using namespace std::chrono_literals;
namespace journal = halab::lab::journal;
namespace lt = halab::test::lab;

class AgainTest : public QObject {
    Q_OBJECT

    static halab::lab::SessionOptions sessionOptions(const std::string& folder, const char* runtime = "simulated")
    {
        return {.labFolder = folder, .runtime = runtime, .speed = 5, .headless = true, .records = true};
    }

    static halab::lab::SessionOptions courseLabOptions(const std::string& name)
    {
        auto out = sessionOptions(lt::sourceFolder() + "/labs/" + name);
        out.timing = "classroom";
        return out;
    }

    /// Performs semicolon-separated commands as the student, for example:
    ///   stop app-1; wait 8; silence alertmanager-1 InstanceDown; write NODE FILE PATH VALUE; answer ID VALUE
    static void runCommands(const lt::StudentRun& run, const std::string& commands)
    {
        std::istringstream stream(commands);
        for (std::string command; std::getline(stream, command, ';');) {
            std::istringstream words(command);
            std::string verb, node, rest;
            words >> verb >> node >> std::ws;
            if (verb == "write") {
                halab::lab::LabCommand edit{.fault = "config.set", .node = node, .otherNode = {}};
                words >> edit.file >> edit.path >> std::ws;
                std::getline(words, edit.text);
                QVERIFY2(run->perform(edit, halab::lab::Actor::Student), command.c_str());
                continue;
            }
            std::getline(words, rest);
            if (verb == "wait")
                run.runFor(std::chrono::seconds{std::stoi(node)});
            else if (verb == "answer")
                run->answer(node, rest);
            else if (verb == "silence")
                createSilence(run, node, rest);
            else
                QVERIFY2(lt::act(*run, verb, node), command.c_str());
        }
    }

    static void createSilence(const lt::StudentRun& run, const std::string& node, const std::string& alert)
    {
        int status = 0;
        run->request(node, lt::makeSilenceRequest(alert), 5s,
            [&](const auto& response) { status = response ? response->status : -1; });
        QVERIFY(run.runUntil([&] { return status != 0; }, 10s));
        QCOMPARE(status, 200);
    }

    static void solveUntilStep(lt::StudentRun& run, const std::string& step)
    {
        while (run.stepIndex() >= 0 && run.stepSpec().id != step) {
            const auto error = run.solve();
            QVERIFY2(error.empty(), error.c_str());
        }
        QVERIFY2(run.stepIndex() >= 0, step.c_str());
    }

private Q_SLOTS:
    void retryRestoresStateAtStepStart_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("commands");
        const auto addRow = [](const char* name, const char* lab, const char* step, const char* commands) {
            QTest::newRow(name) << QString(lab) << QString(step) << QString(commands);
        };
        addRow("nothing done", "lose-one-prometheus", "stop", "wait 30");
        addRow("the wrong node", "lose-one-prometheus", "stop", "stop alertmanager-1; wait 20");
        addRow("too late", "three-ways-to-leave", "stop", "wait 8; stop alertmanager-1; wait 20");
        addRow("another order", "ill-pager", "down", "stop app-1; wait 6; stop webhook; wait 10");
        addRow("a changed file", "half-a-reload", "half",
            "write alertmanager-2 /etc/alertmanager/config.yml route.group_by.0 alertname job; reload alertmanager-2; "
            "wait 20");
        addRow("a silence", "silence-sync", "create", "silence alertmanager-2 Another; wait 5");
        addRow("a wrong answer", "silence-sync", "look", "answer how by post; wait 5");
    }

    void retryRestoresStateAtStepStart()
    {
        QFETCH(QString, lab);
        QFETCH(QString, step);
        QFETCH(QString, commands);
        lt::StudentRun run(AgainTest::courseLabOptions(lab.toStdString()));
        solveUntilStep(run, step.toStdString());
        const auto digestBefore = run->world().trace().digest();
        const auto position = run->position();
        const int stepIndex = run.stepIndex(), score = run->runner().score();

        runCommands(run, commands.toStdString());
        QCOMPARE(run.stepIndex(), stepIndex);
        const auto error = run.restartStep();
        QVERIFY2(error.empty(), error.c_str());
        QCOMPARE(run.stepIndex(), stepIndex);
        QVERIFY(run->position() == position);
        QCOMPARE(run->world().trace().digest(), digestBefore);
        QCOMPARE(run->runner().score(), score);

        // Repeat the same commands, and check that solving works without a manual retry.
        runCommands(run, commands.toStdString());
        const auto solveError = run.solve();
        QVERIFY2(solveError.empty() && run.stepIndex() != stepIndex,
            (solveError + lt::describe(*run).toStdString()).c_str());
        QCOMPARE(run.stepView(stepIndex).earned, 0);
        QVERIFY(run->runner().score() >= score);
    }

    void retryRecoversFromMistakeInEarlierStep_data()
    {
        QTest::addColumn<QString>("lab");
        /// The commands that the simulated student runs during the first exercise step. They may be mistakes, but do
        /// not keep that step from passing.
        QTest::addColumn<QString>("commands");
        QTest::addColumn<bool>("isExactReplay");
        QTest::addColumn<bool>("hasEdits");
        const auto addRow = [](const char* name, const char* lab, const char* commands, bool isAsItWas, bool hasEdits) {
            QTest::newRow(name) << QString(lab) << QString(commands) << isAsItWas << hasEdits;
        };
        addRow("no mistake", "split-brain", "wait 1", true, false);
        addRow("a harmless one", "split-brain", "restart webhook; wait 2", true, false);
        addRow("the app was stopped too early", "split-brain", "stop app-1; wait 15", false, false);
        addRow("a server stays stopped", "build-a-pair", "stop prometheus-1; wait 2", false, false);
        addRow("a silence", "build-a-pair", "silence alertmanager-1 .+; wait 2", false, false);
        addRow("a changed file", "build-a-pair",
            "write alertmanager-1 /etc/alertmanager/config.yml route.group_wait 1h; reload alertmanager-1", false,
            true);
    }

    void retryRecoversFromMistakeInEarlierStep()
    {
        QFETCH(QString, lab);
        QFETCH(QString, commands);
        QFETCH(bool, isExactReplay);
        QFETCH(bool, hasEdits);
        auto scoredOptions = AgainTest::courseLabOptions(lab.toStdString());
        scoredOptions.solveCounts = true;
        lt::StudentRun run(scoredOptions);
        runCommands(run, commands.toStdString());
        QVERIFY(run.applySolution());
        const int score = run->runner().score();
        const auto position = run->position();
        QCOMPARE(halab::lab::choosePassableStart(*run) == journal::StepRestartMode::ExactReplay, isExactReplay);
        QVERIFY2(run->position() == position, "the rehearsal has changed the student's run");
        QCOMPARE(halab::lab::hasEarlierEdits(*run), hasEdits);

        QCOMPARE(run.tryAgain(), std::string());
        QCOMPARE(run.stepIndex(), 1);
        QCOMPARE(run->runner().score(), score);
        QVERIFY2(run.applySolution(), lt::describe(*run).constData());
        QCOMPARE(run.stepView(1).earned, run.stepView(1).points);
    }

    void retryKeepsScoreAndHintsButResetsAnswers_data()
    {
        QTest::addColumn<QString>("runtime");
        QTest::newRow("simulated") << QStringLiteral("simulated");
        QTest::newRow("loopback") << QStringLiteral("loopback");
    }

    void retryKeepsScoreAndHintsButResetsAnswers()
    {
        QFETCH(QString, runtime);
        const lt::LabFolder folder(lt::with(lt::smallLab(), "wrong: {it sang: No.}}\n        pass: Indeed.\n",
            "wrong: {it sang: No.}}\n        pass: Indeed.\n"
            "    hints:\n      - {after: 1s, say: Look., cost: 3}\n      - {after: 1s, say: Listen., cost: 4}\n"));
        lt::StudentRun run(sessionOptions(folder.path(), runtime.toUtf8().constData()));
        QVERIFY(run->showHint(0));
        QVERIFY(lt::act(*run, "stop", "hook"));
        QVERIFY(run.runUntil([&] { return run.stepIndex() == 1; }, 1min));
        QVERIFY(run->showHint(1));
        run->answer("what", "it sang");
        QVERIFY(lt::act(*run, "stop", "spare"));
        QCOMPARE(run->runner().judge("answered")->wrongAnswers(), 1);
        const auto score = run->runner().score();
        QCOMPARE(score, 60 - 5 - 4);

        for (int times = 0; times < 2; ++times) {
            const auto error = run.restartStep();
            QVERIFY2(error.empty(), error.c_str());
            QCOMPARE(run.stepIndex(), 1);
            QCOMPARE(run->runner().score(), score);
            QCOMPARE(run->runner().judge("answered")->wrongAnswers(), 0);
            QVERIFY(!run.stepView(1).hints[0].shown && run.stepView(1).hints[1].shown);
            const auto snapshot = run->snapshot();
            const auto spare = std::ranges::find(snapshot.nodes, "spare", &halab::lab::NodeView::name);
            QCOMPARE(spare->state, halab::lab::NodeState::Running);
        }
        run->answer("what", "it stopped");
        QVERIFY(run.runUntil([&] { return run->runner().isFinished(); }, 1min));
        QCOMPARE(run->runner().score(), score + 40);

        // The recording holds the last attempt at each step, and regrading it gives the same result as the run.
        const auto bytes = run->recording({});
        QVERIFY(bytes);
        const auto recording = halab::lab::readRecording(*bytes);
        QVERIFY2(recording, recording ? "" : recording.error().toString().c_str());
        auto grade = halab::lab::Regrader::create(*recording);
        QVERIFY(grade);
        (*grade)->finish();
        QVERIFY((*grade)->guide().finished);
        QCOMPARE((*grade)->guide().score, score + 40);
        QCOMPARE((*grade)->guide().verdict, run->runner().verdict());
    }

    void solvesUntouchedStepWithoutRetry()
    {
        const lt::LabFolder folder(lt::smallLab());
        lt::StudentRun run(sessionOptions(folder.path()));
        run.runFor(3min);
        QVERIFY(run.solve().empty());
        QCOMPARE(run.restartCount(), 0);
        QCOMPARE(run.stepIndex(), 1);
        // A wrong answer does not require a retry either.
        run->answer("what", "it sang");
        QVERIFY(run.solve().empty());
        QCOMPARE(run.restartCount(), 0);
    }

    /// Solving a step must wait until the previous step's solution has finished. Otherwise the actions of the two
    /// solutions would interleave.
    void solveWaitsForPreviousSolutionToFinish()
    {
        const lt::LabFolder folder(
            lt::with(lt::smallLab(), "solve: [{stop: {node: hook}}]", "solve: [{stop: {node: hook}}, {wait: 20s}]"));
        lt::StudentRun run(sessionOptions(folder.path()));
        QVERIFY(run.solve().empty());
        QCOMPARE(run.stepIndex(), 1);
        QVERIFY(run->isSolving());
        const auto began = run->world().now();
        QVERIFY(run.solve().empty());
        QVERIFY(run->world().now() - began > 15s);
        QCOMPARE(run.restartCount(), 0);
        QVERIFY(run.runUntil([&] { return run->runner().isFinished(); }, 1min));
    }

    /// If the built-in solution fails, the student gets an error message, stays on the step, and can still earn its
    /// full points.
    void reportsFailingSolution()
    {
        const lt::LabFolder folder(
            lt::with(lt::smallLab(), "solve: [{stop: {node: hook}}]", "solve: [{stop: {node: spare}}, {wait: 3s}]"));
        lt::StudentRun run(sessionOptions(folder.path()));
        const auto error = run.solve();
        QVERIFY2(error.contains("could not solve"), error.c_str());
        QCOMPARE(run.stepIndex(), 0);
        QVERIFY(!run->isSolving());
        QVERIFY(lt::act(*run, "stop", "hook"));
        QVERIFY(run.runUntil([&] { return run.stepIndex() == 1; }, 1min));
        QCOMPARE(run->runner().score(), 60);
    }

    void cannotRetryWithoutCurrentStep()
    {
        const lt::LabFolder folder(lt::smallLab());
        lt::StudentRun run(sessionOptions(folder.path()));
        while (run.stepIndex() >= 0)
            QVERIFY(run.solve().empty());
        const auto rewind = journal::planStepRestart(*run);
        QVERIFY(!rewind);
        QCOMPARE(rewind.error().message, std::string("no step is under way"));
    }
};

HALAB_TEST(AgainTest, "again")
#include "again_test.moc"
