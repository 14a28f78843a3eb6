// Tests that retrying a step restores the state at its start, and that the lab can solve a step from any state.

#include "host/vocabulary.h"
#include "lab/recording/regrade.h"
#include "lab/runner/runner.h"
#include "student.h"
#include "support/registry.h"

#include <sstream>

using namespace std::chrono_literals;
namespace journal = halab::lab::journal;
namespace lt = halab::test::lab;

class AgainTest : public QObject {
    Q_OBJECT

    static halab::lab::SessionOptions options(const std::string& folder, const char* runtime = "simulated")
    {
        return {.labFolder = folder, .runtime = runtime, .speed = 5, .headless = true, .records = true};
    }

    static halab::lab::SessionOptions lab(const std::string& name)
    {
        auto out = options(lt::sourceFolder() + "/labs/" + name);
        out.timing = "classroom";
        return out;
    }

    /// Performs semicolon-separated commands as the student, for example:
    ///   stop app-1; wait 8; silence alertmanager-1 InstanceDown; write NODE FILE PATH VALUE; answer ID VALUE
    static void act(const lt::Run& run, const std::string& commands)
    {
        std::istringstream all(commands);
        for (std::string command; std::getline(all, command, ';');) {
            std::istringstream words(command);
            std::string verb, node, rest;
            words >> verb >> node >> std::ws;
            if (verb == "write") {
                halab::lab::LabCommand writing{.fault = "config.set", .node = node, .other = {}};
                words >> writing.file >> writing.path >> std::ws;
                std::getline(words, writing.text);
                QVERIFY2(run->perform(writing, halab::lab::Actor::Student), command.c_str());
                continue;
            }
            std::getline(words, rest);
            if (verb == "wait")
                run.pass(std::chrono::seconds{std::stoi(node)});
            else if (verb == "answer")
                run->answer(node, rest);
            else if (verb == "silence")
                silence(run, node, rest);
            else
                QVERIFY2(lt::act(*run, verb, node), command.c_str());
        }
    }

    static void silence(const lt::Run& run, const std::string& node, const std::string& alert)
    {
        int status = 0;
        run->request(
            node, lt::silenceOf(alert), 5s, [&](const auto& answer) { status = answer ? answer->status : -1; });
        QVERIFY(run.pass([&] { return status != 0; }, 10s));
        QCOMPARE(status, 200);
    }

    static void reach(lt::Run& run, const std::string& step)
    {
        while (run.step() >= 0 && run.spec().id != step) {
            const auto why = run.solve();
            QVERIFY2(why.empty(), why.c_str());
        }
        QVERIFY2(run.step() >= 0, step.c_str());
    }

private Q_SLOTS:
    void allIsAsItWas_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("commands");
        const auto row = [](const char* name, const char* lab, const char* step, const char* commands) {
            QTest::newRow(name) << QString(lab) << QString(step) << QString(commands);
        };
        row("nothing done", "lose-one-prometheus", "stop", "wait 30");
        row("the wrong node", "lose-one-prometheus", "stop", "stop alertmanager-1; wait 20");
        row("too late", "three-ways-to-leave", "stop", "wait 8; stop alertmanager-1; wait 20");
        row("another order", "ill-pager", "down", "stop app-1; wait 6; stop webhook; wait 10");
        row("a changed file", "half-a-reload", "half",
            "write alertmanager-2 /etc/alertmanager/config.yml route.group_by.0 alertname job; reload alertmanager-2; "
            "wait 20");
        row("a silence", "silence-sync", "create", "silence alertmanager-2 Another; wait 5");
        row("a wrong answer", "silence-sync", "look", "answer how by post; wait 5");
    }

    void allIsAsItWas()
    {
        QFETCH(QString, lab);
        QFETCH(QString, step);
        QFETCH(QString, commands);
        lt::Run run(AgainTest::lab(lab.toStdString()));
        reach(run, step.toStdString());
        const auto before = run->world().trace().digest();
        const auto place = run->place();
        const int at = run.step(), score = run->runner().score();

        act(run, commands.toStdString());
        QCOMPARE(run.step(), at);
        const auto why = run.again();
        QVERIFY2(why.empty(), why.c_str());
        QCOMPARE(run.step(), at);
        QVERIFY(run->place() == place);
        QCOMPARE(run->world().trace().digest(), before);
        QCOMPARE(run->runner().score(), score);

        // Solving needs no manual retry: it must also work directly after the same commands.
        act(run, commands.toStdString());
        const auto unsolved = run.solve();
        QVERIFY2(unsolved.empty() && run.step() != at, (unsolved + lt::describe(*run).toStdString()).c_str());
        QCOMPARE(run.view(at).earned, 0);
        QVERIFY(run->runner().score() >= score);
    }

    void aMistakeOfAnEarlierStepIsNoDeadEnd_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("commands"); ///< run during the first step, which still passes
        QTest::addColumn<bool>("isAsItWas");
        QTest::addColumn<bool>("hasEdits");
        const auto row = [](const char* name, const char* lab, const char* commands, bool isAsItWas, bool hasEdits) {
            QTest::newRow(name) << QString(lab) << QString(commands) << isAsItWas << hasEdits;
        };
        row("no mistake", "split-brain", "wait 1", true, false);
        row("a harmless one", "split-brain", "restart webhook; wait 2", true, false);
        row("the app was stopped too early", "split-brain", "stop app-1; wait 15", false, false);
        row("a server stays stopped", "build-a-pair", "stop prometheus-1; wait 2", false, false);
        row("a silence", "build-a-pair", "silence alertmanager-1 .+; wait 2", false, false);
        row("a changed file", "build-a-pair",
            "write alertmanager-1 /etc/alertmanager/config.yml route.group_wait 1h; reload alertmanager-1", false,
            true);
    }

    void aMistakeOfAnEarlierStepIsNoDeadEnd()
    {
        QFETCH(QString, lab);
        QFETCH(QString, commands);
        QFETCH(bool, isAsItWas);
        QFETCH(bool, hasEdits);
        auto counted = AgainTest::lab(lab.toStdString());
        counted.solveCounts = true;
        lt::Run run(counted);
        act(run, commands.toStdString());
        QVERIFY(run.doItRight());
        const int score = run->runner().score();
        const auto place = run->place();
        QCOMPARE(halab::lab::passableBeginning(*run) == journal::Beginning::AsItWas, isAsItWas);
        QVERIFY2(run->place() == place, "the rehearsal has changed the student's run");
        QCOMPARE(halab::lab::hasEarlierEdits(*run), hasEdits);

        QCOMPARE(run.tryAgain(), std::string());
        QCOMPARE(run.step(), 1);
        QCOMPARE(run->runner().score(), score);
        QVERIFY2(run.doItRight(), lt::describe(*run).constData());
        QCOMPARE(run.view(1).earned, run.view(1).points);
    }

    void whatIsKeptAndWhatIsForgotten_data()
    {
        QTest::addColumn<QString>("runtime");
        QTest::newRow("simulated") << QStringLiteral("simulated");
        QTest::newRow("loopback") << QStringLiteral("loopback");
    }

    void whatIsKeptAndWhatIsForgotten()
    {
        QFETCH(QString, runtime);
        const lt::LabFolder folder(lt::with(lt::smallLab(), "wrong: {it sang: No.}}\n        pass: Indeed.\n",
            "wrong: {it sang: No.}}\n        pass: Indeed.\n"
            "    hints:\n      - {after: 1s, say: Look., cost: 3}\n      - {after: 1s, say: Listen., cost: 4}\n"));
        lt::Run run(options(folder.path(), runtime.toUtf8().constData()));
        QVERIFY(run->showHint(0));
        QVERIFY(lt::act(*run, "stop", "hook"));
        QVERIFY(run.pass([&] { return run.step() == 1; }, 1min));
        QVERIFY(run->showHint(1));
        run->answer("what", "it sang");
        QVERIFY(lt::act(*run, "stop", "spare"));
        QCOMPARE(run->runner().judge("answered")->wrongAnswers(), 1);
        const auto score = run->runner().score();
        QCOMPARE(score, 60 - 5 - 4);

        for (int times = 0; times < 2; ++times) {
            const auto why = run.again();
            QVERIFY2(why.empty(), why.c_str());
            QCOMPARE(run.step(), 1);
            QCOMPARE(run->runner().score(), score);
            QCOMPARE(run->runner().judge("answered")->wrongAnswers(), 0);
            QVERIFY(!run.view(1).hints[0].shown && run.view(1).hints[1].shown);
            const auto snapshot = run->snapshot();
            const auto spare = std::ranges::find(snapshot.nodes, "spare", &halab::lab::NodeView::name);
            QCOMPARE(spare->state, halab::lab::NodeState::Running);
        }
        run->answer("what", "it stopped");
        QVERIFY(run.pass([&] { return run->runner().isFinished(); }, 1min));
        QCOMPARE(run->runner().score(), score + 40);

        // The recording holds the last attempt at each step, and regrading it gives the same result as the run.
        const auto bytes = run->recording({});
        QVERIFY(bytes);
        const auto recording = halab::lab::readRecording(*bytes);
        QVERIFY2(recording, recording ? "" : recording.error().toString().c_str());
        auto grade = halab::lab::Regrade::begin(*recording);
        QVERIFY(grade);
        (*grade)->finish();
        QVERIFY((*grade)->guide().finished);
        QCOMPARE((*grade)->guide().score, score + 40);
        QCOMPARE((*grade)->guide().verdict, run->runner().verdict());
    }

    void whoHasDoneNothingIsSolvedForAtOnce()
    {
        const lt::LabFolder folder(lt::smallLab());
        lt::Run run(options(folder.path()));
        run.pass(3min);
        QVERIFY(run.solve().empty());
        QCOMPARE(run.repeats(), 0);
        QCOMPARE(run.step(), 1);
        // A wrong answer does not require a retry either.
        run->answer("what", "it sang");
        QVERIFY(run.solve().empty());
        QCOMPARE(run.repeats(), 0);
    }

    /// Otherwise the remaining actions of the previous solution would interleave with those of the next.
    void itWaitsWhileTheStepBeforeEnds()
    {
        const lt::LabFolder folder(
            lt::with(lt::smallLab(), "solve: [{stop: {node: hook}}]", "solve: [{stop: {node: hook}}, {wait: 20s}]"));
        lt::Run run(options(folder.path()));
        QVERIFY(run.solve().empty());
        QCOMPARE(run.step(), 1);
        QVERIFY(run->isSolving());
        const auto began = run->world().now();
        QVERIFY(run.solve().empty());
        QVERIFY(run->world().now() - began > 15s);
        QCOMPARE(run.repeats(), 0);
        QVERIFY(run.pass([&] { return run->runner().isFinished(); }, 1min));
    }

    /// The student gets an error message, is back at the start of the step, and has lost no points.
    void aSolutionThatFailsIsTold()
    {
        const lt::LabFolder folder(
            lt::with(lt::smallLab(), "solve: [{stop: {node: hook}}]", "solve: [{stop: {node: spare}}, {wait: 3s}]"));
        lt::Run run(options(folder.path()));
        const auto why = run.solve();
        QVERIFY2(why.find("could not solve") != std::string::npos, why.c_str());
        QCOMPARE(run.step(), 0);
        QVERIFY(!run->isSolving());
        QVERIFY(lt::act(*run, "stop", "hook"));
        QVERIFY(run.pass([&] { return run.step() == 1; }, 1min));
        QCOMPARE(run->runner().score(), 60);
    }

    void withoutAStepThereIsNothingToRepeat()
    {
        const lt::LabFolder folder(lt::smallLab());
        lt::Run run(options(folder.path()));
        while (run.step() >= 0)
            QVERIFY(run.solve().empty());
        const auto way = journal::wayBack(*run);
        QVERIFY(!way);
        QCOMPARE(way.error().message, std::string("no step is under way"));
    }
};

HALAB_TEST(AgainTest, "again")
#include "again_test.moc"
