// Tests the rules of a challenge: what counts as a move, what loses it, and how its lab file is validated. Solutions
// and near misses for the course's challenges are in near_misses/.

#include "lab/recording/regrade.h"
#include "lab/runner/moves.h"
#include "student.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::Verdict;
namespace lt = halab::test::lab;

namespace challenge_test_detail {

/// Returns a challenge with the given move rules. It is won if the node "goal" stays stopped for one second after the
/// student presses the test button.
std::string labWith(const std::string& moves)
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

halab::http::Request notification()
{
    halab::http::Request request;
    request.method = "POST";
    request.path = "/";
    request.body = R"({"status":"firing","alerts":[]})";
    return request;
}

/// Performs commands such as "stop goal; partition goal other; play", one second apart.
void act(const lt::Run& run, const QString& commands)
{
    for (const auto& command : commands.split(QStringLiteral("; "))) {
        const auto words = command.split(u' ');
        halab::lab::LabCommand done{.fault = words[0].toStdString(), .node = {}, .other = words.value(2).toStdString()};
        (words[0].startsWith(u"machine") ? done.place : done.node) = words.value(1).toStdString();
        if (words[0] == u"args.set")
            done.flags["answer.delay"] = {std::exchange(done.other, {})};
        if (words[0] == u"play")
            (void)run->play();
        else if (words[0] == u"post")
            run->request(done.node, notification(), 1s, [](const auto& /*answer*/) {});
        else
            (void)run->perform(done, halab::lab::Actor::Student);
        run.pass(1s);
    }
    run.pass(2s);
}

halab::lab::SessionOptions optionsFor(const std::string& folder)
{
    return {.labFolder = folder, .runtime = "simulated", .timing = "classroom", .headless = true, .records = true};
}

} // namespace challenge_test_detail

class ChallengeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void linesAreCounted_data()
    {
        QTest::addColumn<QString>("after");
        QTest::addColumn<int>("changed");
        const auto row = [](const char* name, const QString& after, int changed) {
            QTest::newRow(name) << after << changed;
        };
        row("the same", "a: 1\nb: 2\nc: 3\n", 0);
        row("comments and blanks", "# why\na: 1  # so\r\n\n  # more\nb: 2 \nc: 3", 0);
        row("replaced", "a: 1\nb: 5\nc: 3\n", 1);
        row("indented", "a: 1\n  b: 2\nc: 3\n", 1);
        row("added and removed", "z: 0\na: 1\nb: 2\n", 2);
        row("both ends", "a: 0\nb: 2\nc: 0\n", 2);
        row("emptied", "", 3);
        row("too long to compare", QStringLiteral("x: 1\n").repeated(100'000), 100'000);
    }

    void linesAreCounted()
    {
        QFETCH(QString, after);
        QFETCH(int, changed);
        QCOMPARE(halab::lab::changedLines("a: 1\nb: 2\nc: 3\n", after.toStdString()), changed);
        QCOMPARE(halab::lab::changedLines(after.toStdString(), "a: 1\nb: 2\nc: 3\n"), changed);
    }

    void movesAreJudged_data()
    {
        QTest::addColumn<QString>("rules");
        QTest::addColumn<QString>("commands");
        QTest::addColumn<int>("moves");
        QTest::addColumn<QString>("lost"); // why the challenge is lost; empty if it is won
        const auto row = [](const char* name, const char* rules, const char* commands, int moves, const char* lost) {
            QTest::newRow(name) << QString(rules) << QString(commands) << moves << QString(lost);
        };
        row("the button is no move", "{fewest: 1, most: 1, spare: hook}", "play; stop goal; play", 1, "");
        row("another way", "{fewest: 1}", "pause goal; kill goal; play", 2, "");
        row("a refused command is no move", "{fewest: 1, most: 1}", "start goal; stop goal; play", 1, "");
        row("an edit counts with its restart", "{fewest: 1}", "args.set other 1s; restart other; stop goal; play", 2,
            "");
        row("a link in both directions", "{fewest: 1}", "link goal other; link other goal; stop goal; play", 2, "");
        row("a link again", "{fewest: 1}", "link goal other; link other goal; link goal other; stop goal; play", 3, "");
        row("lines", "{count: lines, fewest: 1}", "args.set other 1s; args.set other 2s; stop goal; play", 1, "");
        row("too many lines", "{count: lines, fewest: 1, most: 1}",
            "args.set other 1s; args.set goal 1s; stop goal; play", 2, "the limit of this challenge is 1");
        row("too many", "{fewest: 1, most: 1}", "reload other; stop goal; play", 2, "the limit of this challenge is 1");
        row("not allowed", "{fewest: 1, only: stop}", "kill goal; play", 1, "“Kill (goal)” is against the rules");
        row("an edit is not allowed", "{fewest: 1, only: stop}", "args.set goal 1s; stop goal; play", 1, "against");
        row("a spared node", "{fewest: 1, spare: other}", "restart other; stop goal; play", 2, "Restart (other)");
        row("its link", "{fewest: 1, spare: other}", "partition goal other; stop goal; play", 2, "goal – other");
        row("its machine", "{fewest: 1, spare: other}", "machine.off a; play", 1, "Switch off (a)");
        row("a condition, also afterwards", "{fewest: 1}", "pause other; resume other; stop goal; play", 3, "awake");
        row("a notification by hand", "{fewest: 1}", "post hook; stop goal; play", 1, "sent by hand");
    }

    void movesAreJudged()
    {
        namespace detail = challenge_test_detail;
        QFETCH(QString, rules);
        QFETCH(QString, commands);
        QFETCH(int, moves);
        QFETCH(QString, lost);
        const lt::LabFolder folder(detail::labWith(rules.toStdString()));
        const lt::Run run(detail::optionsFor(folder.path()));
        detail::act(run, commands);
        const auto guide = run->runner().view();
        const auto& step = guide.steps.front();
        QCOMPARE(step.moves->count, moves);
        QCOMPARE(guide.finished, lost.isEmpty());
        QCOMPARE(guide.score, lost.isEmpty() ? 100 : 0);
        QCOMPARE(step.again.empty(), lost.isEmpty());
        QVERIFY2(QString::fromStdString(step.checks.front().text).contains(lost), step.checks.front().text.c_str());
        QCOMPARE(guide.finishText.starts_with("**" + step.moves->text), lost.isEmpty());
        QVERIFY(guide.obstacles.empty());

        const auto recording = halab::lab::readRecording(run->recording({}).value());
        QVERIFY(recording);
        const auto again = halab::lab::Regrade::begin(*recording);
        QVERIFY(again);
        (*again)->finish();
        QCOMPARE((*again)->guide().steps.front().moves->text, step.moves->text);
        QCOMPARE((*again)->guide().score, guide.score);
    }

    void aLostOneBeginsAgain()
    {
        namespace detail = challenge_test_detail;
        const lt::LabFolder folder(detail::labWith("{fewest: 1, most: 1}"));
        lt::Run run(detail::optionsFor(folder.path()));
        detail::act(run, "stop other; stop goal");
        QVERIFY(run->runner().hasFailed());
        QCOMPARE(run.tryAgain(), std::string());
        QCOMPARE(run.view(0).moves->text, std::string("Actions: 0. Fewest known: 1."));
        detail::act(run, "stop goal; play");
        QCOMPARE(run->runner().verdict(), Verdict::Pass);
    }

    /// A test that failed before the move does not show that the move is wrong.
    void onlyATestedMoveSendsBack()
    {
        namespace detail = challenge_test_detail;
        const lt::LabFolder folder(detail::labWith("{fewest: 1, most: 1}"));
        const lt::Run run(detail::optionsFor(folder.path()));
        detail::act(run, "play; stop other");
        QVERIFY(run->runner().hasFailed() && run.view(0).again.empty());
        detail::act(run, "play");
        QVERIFY(!run.view(0).again.empty());
    }

    void aPartOfTheGoalGivesNoPoints()
    {
        namespace detail = challenge_test_detail;
        const lt::LabFolder folder(detail::labWith("{fewest: 1}"));
        const lt::Run run(detail::optionsFor(folder.path()));
        detail::act(run, "play");
        QCOMPARE(run->runner().judge("easy")->verdict(), Verdict::Pass);
        QVERIFY(run->skipStep());
        QCOMPARE(run->runner().score(), 0);
    }

    void mistakesOfAuthorsAreNamed_data()
    {
        QTest::addColumn<QString>("piece");
        QTest::addColumn<QString>("other");
        QTest::addColumn<QString>("error");
        const auto row = [](const char* piece, const char* other, const char* error) {
            QTest::newRow(error) << QString(piece) << QString(other) << QString(error);
        };
        row("    moves: {fewest: 2}\n", "", "“moves”");
        row("fewest: 2", "fewest: 2, most: 1", "nobody can pass");
        row("fewest: 2", "fewest: 2, only: halt", "“halt”, which is no move");
        row("fewest: 2", "fewest: 2, spare: nobody", "“nobody”, which is not a node");
        row("name: other, state: paused", "name: ghost, state: paused", "there is no node “ghost”");
        row("kind: challenge", "kind: do", "needs a step of the kind “challenge”");
        row("finish:",
            "  - {id: b, title: B, text: B., kind: do, solve: [{wait: 1s}], checks: [{id: b, drill: passed}]}\nfinish:",
            "the only step");
        row("[{restart: hook}]", "[{play: {}}]", "belongs into the “solve”");
        row("[{restart: hook}]", "[{drill: {failures: flood, promises: once}}]", "does not know “flood”");
        row("[{restart: hook}]", "[{drill: {failures: kill, promises: safe}}]", "does not know “safe”");
        row("node: {name: goal, state: stopped}", "drill: failed", "write “drill: passed”");
    }

    void mistakesOfAuthorsAreNamed()
    {
        QFETCH(QString, piece);
        QFETCH(QString, other);
        QFETCH(QString, error);
        const auto text = challenge_test_detail::labWith("{fewest: 2}");
        const auto loaded = lt::load(lt::with(text, piece.toStdString(), other.toStdString()));
        QVERIFY(!loaded);
        QVERIFY2(QString::fromStdString(loaded.error().toString()).contains(error), loaded.error().toString().c_str());
    }

    void theSolutionHasTheFewestMoves_data()
    {
        QTest::addColumn<QString>("lab");
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs"))
            if (lab.isChallenge)
                QTest::newRow(lab.id.c_str()) << QString::fromStdString(lab.folder);
    }

    /// This proves that the minimum shown to students is achievable.
    void theSolutionHasTheFewestMoves()
    {
        QFETCH(QString, lab);
        const lt::Run run(challenge_test_detail::optionsFor(lab.toStdString()));
        const auto& step = run.spec();
        QVERIFY2(lt::playSolved(*run, 10min), lt::describe(*run).constData());
        QCOMPARE(run.view(0).moves->count, step.challenge->fewest);
        QVERIFY(step.hints.size() >= 3 && std::ranges::is_sorted(step.hints, {}, &halab::lab::Hint::cost));
    }

    void aDrillOfOtherFilesDoesNotCount()
    {
        const lt::Run run(challenge_test_detail::optionsFor(lt::sourceFolder() + "/labs/fewest-lines"));
        QVERIFY(run->play());
        QVERIFY(run.pass([&] { return run.view(0).checks.front().progress > 0; }, 1min));
        QCOMPARE(run.view(0).checks.front().verdict, Verdict::Unknown);
        const halab::lab::LabCommand edit{
            .fault = "args.set", .node = "alertmanager-1", .other = {}, .flags = {{"cluster.peer", {}}}};
        QVERIFY(run->perform(edit, halab::lab::Actor::Student));
        QCOMPARE(run.view(0).checks.front().verdict, Verdict::Fail);
        QVERIFY(run.view(0).checks.front().text.ends_with("Run it again."));
    }
};

HALAB_TEST(ChallengeTest, "challenge")
#include "challenge_test.moc"
