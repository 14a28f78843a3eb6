// Tests the rules of a challenge: what counts as a move, what loses it, and how its lab file is validated. Solutions
// and near misses for the course's challenges are in near_misses/.

#include "lab/recording/regrader.h"
#include "lab/runner/challenge_tracker.h"
#include "student.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict;
namespace lt = halab::test::lab;

namespace {

/// Returns the lab.yaml of a challenge exercise. `moves` holds the rules that limit the student's actions. The student
/// wins if the node "goal" stays stopped for one second after the test button is pressed.
std::string challengeLabYaml(const std::string& moves)
{
    return R"(halab: 2
id: small
title: A small challenge
runtimes: [simulated]
timings: {classroom: {}}
topology:
  nodes:
    goal: {kind: receiver, machine: a}
    other: {kind: receiver, machine: a}
    hook: {kind: receiver, machine: b}
ready:
  - {id: up, node: {name: [goal, other, hook], state: running}, eventually: {within: 5s}}
steps:
  - id: goal
    title: Stop the goal
    text: Somehow.
    kind: challenge
    moves: )" +
        moves + R"(
    lost: [{when: {node: {name: other, state: paused}}, say: Keep the other one awake.}]
    anchor: {kind: node.stopped, at: hook}
    play: {title: Test, do: [{restart: hook}]}
    solve: [{stop: goal}, {play: {}}]
    checks:
      - {id: gone, points: 50, node: {name: goal, state: stopped}, always: {for: 1s}}
      - {id: easy, points: 50, node: {name: hook, state: running}, eventually: {within: 1s}}
finish: {text: The end.}
)";
}

halab::http::Request manualNotificationRequest()
{
    halab::http::Request request;
    request.method = "POST";
    request.path = "/";
    request.body = R"({"status":"firing","alerts":[]})";
    return request;
}

/// Performs commands such as "stop goal; partition goal other; play", one second apart.
void performMoves(const lt::StudentRun& run, const QString& commands)
{
    for (const auto& command : commands.split(QStringLiteral("; "))) {
        const auto words = command.split(u' ');
        halab::lab::LabCommand labCommand{
            .fault = words[0].toStdString(), .node = {}, .otherNode = words.value(2).toStdString()};
        (words[0].startsWith(u"machine") ? labCommand.machineOrZone : labCommand.node) = words.value(1).toStdString();
        if (words[0] == u"args.set")
            labCommand.flags["answer.delay"] = {std::exchange(labCommand.otherNode, {})};
        if (words[0] == u"play")
            (void)run->play();
        else if (words[0] == u"post")
            run->request(labCommand.node, manualNotificationRequest(), 1s, [](const auto& /*response*/) {});
        else
            (void)run->perform(labCommand, halab::lab::Actor::Student);
        run.runFor(1s);
    }
    run.runFor(2s);
}

halab::lab::SessionOptions challengeSessionOptions(const std::string& folder)
{
    return {.labFolder = folder, .runtime = "simulated", .timing = "classroom", .headless = true, .records = true};
}

} // namespace

class ChallengeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void countsChangedLines_data()
    {
        QTest::addColumn<QString>("after");
        QTest::addColumn<int>("changed");
        const auto addRow = [](const char* name, const QString& after, int changed) {
            QTest::newRow(name) << after << changed;
        };
        addRow("the same", "a: 1\nb: 2\nc: 3\n", 0);
        addRow("comments and blanks", "# why\na: 1  # so\r\n\n  # more\nb: 2 \nc: 3", 0);
        addRow("replaced", "a: 1\nb: 5\nc: 3\n", 1);
        addRow("indented", "a: 1\n  b: 2\nc: 3\n", 1);
        addRow("added and removed", "z: 0\na: 1\nb: 2\n", 2);
        addRow("both ends", "a: 0\nb: 2\nc: 0\n", 2);
        addRow("emptied", "", 3);
        addRow("too long to compare", QStringLiteral("x: 1\n").repeated(100'000), 100'000);
    }

    void countsChangedLines()
    {
        QFETCH(QString, after);
        QFETCH(int, changed);
        QCOMPARE(halab::lab::countChangedLines("a: 1\nb: 2\nc: 3\n", after.toStdString()), changed);
        QCOMPARE(halab::lab::countChangedLines(after.toStdString(), "a: 1\nb: 2\nc: 3\n"), changed);
    }

    void countsMovesAndEnforcesRules_data()
    {
        QTest::addColumn<QString>("rules");
        QTest::addColumn<QString>("commands");
        QTest::addColumn<int>("moves");
        QTest::addColumn<QString>("lossReason"); // why the challenge is lost; empty if it is won
        const auto addRow = [](const char* name, const char* rules, const char* commands, int moves, const char* lost) {
            QTest::newRow(name) << QString(rules) << QString(commands) << moves << QString(lost);
        };
        addRow("the button is no move", "{fewest: 1, most: 1, spare: hook}", "play; stop goal; play", 1, "");
        addRow("another way", "{fewest: 1}", "pause goal; kill goal; play", 2, "");
        addRow("a refused command is no move", "{fewest: 1, most: 1}", "start goal; stop goal; play", 1, "");
        addRow("an edit counts with its restart", "{fewest: 1}", "args.set other 1s; restart other; stop goal; play", 2,
            "");
        addRow("a link in both directions", "{fewest: 1}", "link goal other; link other goal; stop goal; play", 2, "");
        addRow(
            "a link again", "{fewest: 1}", "link goal other; link other goal; link goal other; stop goal; play", 3, "");
        addRow("lines", "{count: lines, fewest: 1}", "args.set other 1s; args.set other 2s; stop goal; play", 1, "");
        addRow("too many lines", "{count: lines, fewest: 1, most: 1}",
            "args.set other 1s; args.set goal 1s; stop goal; play", 2, "allows only 1 line.");
        addRow("too many", "{fewest: 1, most: 1}", "reload other; stop goal; play", 2, "allows only 1 action.");
        addRow("not allowed", "{fewest: 1, only: stop}", "kill goal; play", 1, "“Kill (goal)” is against the rules");
        addRow("an edit is not allowed", "{fewest: 1, only: stop}", "args.set goal 1s; stop goal; play", 1, "against");
        addRow("a spared node", "{fewest: 1, spare: other}", "restart other; stop goal; play", 2, "Restart (other)");
        addRow("its link", "{fewest: 1, spare: other}", "partition goal other; stop goal; play", 2, "goal – other");
        addRow("its machine", "{fewest: 1, spare: other}", "machine.off a; play", 1, "Switch off (a)");
        addRow("a condition, also afterwards", "{fewest: 1}", "pause other; resume other; stop goal; play", 3, "awake");
        addRow("a notification by hand", "{fewest: 1}", "post hook; stop goal; play", 1, "sent by hand");
    }

    void countsMovesAndEnforcesRules()
    {
        QFETCH(QString, rules);
        QFETCH(QString, commands);
        QFETCH(int, moves);
        QFETCH(QString, lossReason);
        const lt::LabFolder folder(challengeLabYaml(rules.toStdString()));
        const lt::StudentRun run(challengeSessionOptions(folder.path()));
        performMoves(run, commands);
        const auto guide = run->runner().view();
        const auto& step = guide.steps.front();
        QCOMPARE(step.moves->count, moves);
        QCOMPARE(guide.finished, lossReason.isEmpty());
        QCOMPARE(guide.score, lossReason.isEmpty() ? 100 : 0);
        QCOMPARE(step.retryInstructions.empty(), lossReason.isEmpty());
        QVERIFY2(
            QString::fromStdString(step.checks.front().text).contains(lossReason), step.checks.front().text.c_str());
        QCOMPARE(guide.finishText.starts_with("**" + step.moves->text), lossReason.isEmpty());
        QVERIFY(guide.obstacles.empty());

        const auto recording = halab::lab::readRecording(run->recording({}).value());
        QVERIFY(recording);
        const auto regrade = halab::lab::Regrader::create(*recording);
        QVERIFY(regrade);
        (*regrade)->finish();
        QCOMPARE((*regrade)->guide().steps.front().moves->text, step.moves->text);
        QCOMPARE((*regrade)->guide().score, guide.score);
    }

    void lostChallengeCanBeRetried()
    {
        const lt::LabFolder folder(challengeLabYaml("{fewest: 1, most: 1}"));
        lt::StudentRun run(challengeSessionOptions(folder.path()));
        performMoves(run, "stop other; stop goal");
        QVERIFY(run->runner().hasFailed());
        QCOMPARE(run.tryAgain(), std::string());
        QCOMPARE(run.stepView(0).moves->text, std::string("Actions: 0. Fewest known: 1."));
        performMoves(run, "stop goal; play");
        QCOMPARE(run->runner().verdict(), ExerciseVerdict::Pass);
    }

    /// The student's test of a challenge fails, and the student then performs another action. The lab must not suggest
    /// a retry yet, because that action is untested. It suggests a retry only after the student has pressed the test
    /// button again.
    void suggestsRetryOnlyAfterMoveIsTested()
    {
        const lt::LabFolder folder(challengeLabYaml("{fewest: 1, most: 1}"));
        const lt::StudentRun run(challengeSessionOptions(folder.path()));
        performMoves(run, "play; stop other");
        QVERIFY(run->runner().hasFailed() && run.stepView(0).retryInstructions.empty());
        performMoves(run, "play");
        QVERIFY(!run.stepView(0).retryInstructions.empty());
    }

    void partialGoalEarnsNoPoints()
    {
        const lt::LabFolder folder(challengeLabYaml("{fewest: 1}"));
        const lt::StudentRun run(challengeSessionOptions(folder.path()));
        performMoves(run, "play");
        QCOMPARE(run->runner().judge("easy")->verdict(), ExerciseVerdict::Pass);
        QVERIFY(run->skipStep());
        QCOMPARE(run->runner().score(), 0);
    }

    void rejectsInvalidChallengeDefinition_data()
    {
        QTest::addColumn<QString>("oldText");
        QTest::addColumn<QString>("newText");
        QTest::addColumn<QString>("error");
        const auto addRow = [](const char* oldText, const char* newText, const char* error) {
            QTest::newRow(error) << QString(oldText) << QString(newText) << QString(error);
        };
        addRow("    moves: {fewest: 2}\n", "", "“moves”");
        addRow("fewest: 2", "fewest: 2, most: 1", "nobody can pass");
        addRow("fewest: 2", "fewest: 2, only: halt", "“halt”, which is no move");
        addRow("fewest: 2", "fewest: 2, spare: nobody", "“nobody”, which is not a node");
        addRow("name: other, state: paused", "name: ghost, state: paused", "there is no node “ghost”");
        addRow("kind: challenge", "kind: do", "needs a step of the kind “challenge”");
        addRow("finish:",
            "  - {id: b, title: B, text: B., kind: do, solve: [{wait: 1s}], checks: [{id: b, drill: passed}]}\nfinish:",
            "the last step");
        addRow("[{restart: hook}]", "[{play: {}}]", "belongs into the “solve”");
        addRow("[{restart: hook}]", "[{drill: {failures: flood, promises: once}}]", "does not know “flood”");
        addRow("[{restart: hook}]", "[{drill: {failures: kill, promises: safe}}]", "does not know “safe”");
        addRow("[{restart: hook}]", "[{drill: {trials: [{title: T, do: [{kill: hook}]}]}}]", "anchor");
        addRow("[{restart: hook}]",
            "[{drill: {trials: [{title: T, do: [{kill: nobody}], anchor: {kind: fault}, checks: [{id: a, event: {kind: "
            "fault}}]}]}}]",
            "no node “nobody”");
        addRow("[{restart: hook}]",
            "[{drill: {trials: [{title: T, do: [{play: {}}], anchor: {kind: fault}, checks: [{id: a, event: {kind: "
            "fault}}]}]}}]",
            "an entry of “trials” cannot contain");
        addRow("node: {name: goal, state: stopped}", "drill: failed", "write “drill: passed”");
    }

    void rejectsInvalidChallengeDefinition()
    {
        QFETCH(QString, oldText);
        QFETCH(QString, newText);
        QFETCH(QString, error);
        const auto text = challengeLabYaml("{fewest: 2}");
        const auto loaded = lt::load(lt::with(text, oldText.toStdString(), newText.toStdString()));
        QVERIFY(!loaded);
        QVERIFY2(QString::fromStdString(loaded.error().toString()).contains(error), loaded.error().toString().c_str());
    }

    void editInvalidatesRunningDrill()
    {
        const lt::StudentRun run(challengeSessionOptions(lt::sourceFolder() + "/labs/fewest-lines"));
        QVERIFY(run->play());
        QVERIFY(run.runUntil([&] { return run.stepView(0).checks.back().progress > 0; }, 1min));
        QCOMPARE(run.stepView(0).checks.back().verdict, ExerciseVerdict::Unknown);
        const halab::lab::LabCommand edit{
            .fault = "args.set", .node = "alertmanager-1", .otherNode = {}, .flags = {{"cluster.peer", {}}}};
        QVERIFY(run->perform(edit, halab::lab::Actor::Student));
        QCOMPARE(run.stepView(0).checks.back().verdict, ExerciseVerdict::Fail);
        QVERIFY(run.stepView(0).checks.back().text.ends_with("Run it again."));
    }
};

HALAB_TEST(ChallengeTest, "challenge")
#include "challenge_test.moc"
