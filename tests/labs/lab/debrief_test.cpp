// Tests the debrief of a finished step: predictions with their actual values and delay breakdown, feedback on mistakes,
// and the commands of an automatic solution. Also tests obstacles that block a lab, and their repairs.

#include "exercise/question.h"
#include "exercise/snapshot.h"
#include "lab/runner/time_breakdown.h"
#include "support.h"
#include "support/registry.h"

#include <set>

using namespace std::chrono_literals;
using halab::lab::GuideView;
using halab::lab::Session;
namespace lt = halab::test::lab;

class DebriefTest : public QObject {
    Q_OBJECT

    static std::unique_ptr<Session> openLab(const std::string& folder, std::uint64_t seed = 0)
    {
        auto session =
            Session::open({.labFolder = folder, .runtime = "simulated", .timing = "", .seed = seed, .headless = true});
        if (!session)
            qWarning("%s", session.error().toString().c_str());
        return session ? std::move(*session) : nullptr;
    }
    static std::unique_ptr<Session> openLabFromYaml(const std::string& text, std::uint64_t seed = 0)
    {
        const lt::LabFolder folder(text);
        return openLab(folder.path(), seed);
    }
    static bool runUntilReady(Session& session)
    {
        return session.world().runUntil([&] { return session.runner().isReady(); }, 3min);
    }
    static void runFor(Session& session, halab::Duration duration)
    {
        session.world().runUntil([] { return false; }, duration);
    }
    static halab::lab::GuideQuestionView findQuestion(const GuideView& guide, const std::string& id)
    {
        for (const auto& step : guide.steps) {
            for (const auto& check : step.checks) {
                for (const auto& candidate : check.questions) {
                    if (candidate.id == id)
                        return candidate;
                }
            }
        }
        return {};
    }

private Q_SLOTS:
    void delayBreakdownNamesItsStages()
    {
        auto session = Session::open({.labFolder = lt::sourceFolder() + "/labs/lose-one-prometheus",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(session.has_value());
        QVERIFY(runUntilReady(**session));
        (*session)->answer("notifications", "1");
        (*session)->answer("seconds", "3");
        QVERIFY(findQuestion((*session)->snapshot().guide, "seconds").actualAnswer.empty());
        QVERIFY((*session)->snapshot().guide.steps[1].predictions.empty());
        QVERIFY(lt::act(**session, "stop", "prometheus-2").has_value());
        runFor(**session, 15s);
        const auto guide = (*session)->snapshot().guide;
        QCOMPARE(findQuestion(guide, "notifications").actualAnswer, std::string("1"));
        QCOMPARE(guide.steps[1].predictions.size(), std::size_t(2)); // shown in the step that reveals the result
        QCOMPARE(guide.steps[1].predictions[0].actualAnswer, std::string("1"));
        QCOMPARE(guide.steps[1].predictions[1].answer, std::string("3"));
        std::vector<std::string> names;
        for (const auto& part : findQuestion(guide, "seconds").latencyParts)
            names.push_back(part.text);
        const std::vector<std::string> knownStages{"scrape", "evaluation", "pending", "group wait"};
        std::erase_if(names, [&](const auto& name) { return !std::ranges::contains(knownStages, name); });
        QVERIFY2(names.size() >= 3 && names.back() == "group wait", lt::describe(**session).constData());
        QCOMPARE(findQuestion(guide, "seconds").latencyParts.back().duration, halab::Duration(2s));
    }

    void delayBreakdownListsOnlyApplicableStages_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("expectedStage");
        QTest::addColumn<QString>("forbiddenStage");
        QTest::newRow("a new group") << "lose-one-prometheus"
                                     << "c5"
                                     << "group wait"
                                     << "until the next flush";
        QTest::newRow("a group that was flushed before") << "lose-one-prometheus"
                                                         << "c8"
                                                         << "until the next flush"
                                                         << "group wait";
        QTest::newRow("an alert that a new Prometheus sends to nobody") << "watchdog"
                                                                        << "c4"
                                                                        << "until the lost alert is sent again"
                                                                        << "group wait";
        QTest::newRow("a rule without “for”") << "watchdog"
                                              << ""
                                              << ""
                                              << "pending";
    }

    void delayBreakdownListsOnlyApplicableStages()
    {
        QFETCH(QString, lab);
        QFETCH(QString, check);
        QFETCH(QString, expectedStage);
        QFETCH(QString, forbiddenStage);
        auto session = Session::open({.labFolder = lt::sourceFolder() + "/labs/" + lab.toStdString(),
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(session.has_value());
        QVERIFY2(lt::playSolved(**session, 60min), lt::describe(**session).constData());
        QStringList names;
        for (const auto& step : (*session)->snapshot().guide.steps)
            for (const auto& checkView : step.checks)
                if (check.isEmpty() || checkView.id == check.toStdString())
                    for (const auto& part : checkView.latencyParts)
                        names << QString::fromStdString(part.text);
        QVERIFY2(expectedStage.isEmpty() || names.contains(expectedStage), qPrintable(names.join(u'\n')));
        QVERIFY2(!names.contains(forbiddenStage), qPrintable(names.join(u'\n')));
    }

    void retainsMistakesWithTheirFeedback()
    {
        const auto session = openLabFromYaml(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"));
        QVERIFY(session && runUntilReady(*session));
        QVERIFY(lt::act(*session, "stop", "spare").has_value());
        runFor(*session, 1s);
        QVERIFY(lt::act(*session, "start", "spare").has_value());
        QVERIFY(lt::act(*session, "stop", "hook").has_value());
        runFor(*session, 1s);
        session->answer("what", "it sang");
        QCOMPARE(findQuestion(session->snapshot().guide, "what").feedback, std::string("No."));
        session->answer("what", "it stopped");
        const auto guide = session->snapshot().guide;
        QCOMPARE(guide.steps[0].mistakes.size(), std::size_t(1));
        QCOMPARE(guide.steps[0].mistakes[0].answer, std::string());
        QCOMPARE(guide.steps[0].mistakes[0].message, std::string("That was the spare one."));
        QCOMPARE(guide.steps[1].mistakes.size(), std::size_t(1));
        QCOMPARE(guide.steps[1].mistakes[0].answer, std::string("You answered “it sang”."));
        QCOMPARE(guide.steps[1].earned, 20);
        QCOMPARE(guide.steps[1].points, 40);
        QCOMPARE(guide.steps[1].checks[0].wrongAnswers, 1);
    }

    /// A command that is part of the step's solution must not be recorded as a mistake, even if a check responds to it
    /// with feedback. Here that command stops the node "spare".
    void solutionCommandIsNotMistake()
    {
        const auto session = openLabFromYaml(lt::with(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"),
            "[{stop: {node: hook}}]", "[{stop: {node: spare}}, {stop: {node: hook}}]"));
        QVERIFY(session && runUntilReady(*session));
        QVERIFY(lt::act(*session, "stop", "spare").has_value());
        runFor(*session, 1s);
        QCOMPARE(session->snapshot().guide.steps[0].checks[0].text, std::string("That was the spare one."));
        QVERIFY(session->snapshot().guide.steps[0].mistakes.empty());
    }

    void feedbackBeforeFailureIsMarkedAsMistake()
    {
        const auto session = openLabFromYaml(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"));
        QVERIFY(session && runUntilReady(*session));
        QVERIFY(!session->snapshot().guide.steps[0].checks[0].reportsMistake);
        QVERIFY(lt::act(*session, "stop", "spare").has_value());
        runFor(*session, 1s);
        const auto check = session->snapshot().guide.steps[0].checks[0];
        QCOMPARE(check.verdict, halab::lab::ExerciseVerdict::Unknown);
        QVERIFY(check.reportsMistake);
    }

    void narrationWithUnfilledPlaceholderIsNotShown()
    {
        for (const std::string subject : {"spare", "{{not-sender}}"}) {
            const auto session = openLabFromYaml(lt::with(lt::smallLab(), "steps:",
                "narration: [{on: {kind: node.started, at: spare}, say: '" + subject + " is back.'}]\nsteps:"));
            QVERIFY(session && runUntilReady(*session));
            for (const char* verb : {"stop", "start"}) {
                QVERIFY(lt::act(*session, verb, "spare").has_value());
                runFor(*session, 1s);
            }
            QCOMPARE(session->snapshot().guide.narration, std::string(subject == "spare" ? "spare is back." : ""));
        }
    }

    void repairIsNotMistake()
    {
        const auto session = openLabFromYaml(lt::with(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"),
            "          - say: It runs on.\n",
            "          - when: {event: {kind: node.started, at: spare}}\n            say: Now stop hook.\n"));
        QVERIFY(session && runUntilReady(*session));
        for (const char* verb : {"stop", "start"}) {
            QVERIFY(lt::act(*session, verb, "spare").has_value());
            runFor(*session, 1s);
        }
        const auto step = session->snapshot().guide.steps[0];
        QCOMPARE(step.checks[0].text, std::string("Now stop hook."));
        QCOMPARE(step.mistakes.size(), std::size_t(1));
        QCOMPARE(step.mistakes[0].message, std::string("That was the spare one."));
    }

    void feedbackDoesNotRepeatCommand()
    {
        const auto session = openLabFromYaml(lt::with(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"),
            "That was the spare one.", "You stopped spare, and it was the wrong one."));
        QVERIFY(session && runUntilReady(*session));
        QVERIFY(lt::act(*session, "stop", "spare").has_value());
        runFor(*session, 1s);
        const auto guide = session->snapshot().guide;
        const auto& mistakes = guide.steps[0].mistakes;
        QCOMPARE(mistakes.size(), std::size_t(1));
        QCOMPARE(mistakes[0].answer, std::string());
        QCOMPARE(mistakes[0].message, std::string("You stopped spare, and it was the wrong one."));
    }

    void listsCommandsOfAutomaticSolution()
    {
        const auto session = openLabFromYaml(lt::smallLab());
        QVERIFY(session && lt::playSolved(*session, 1min));
        const auto guide = session->snapshot().guide;
        QCOMPARE(guide.steps[0].commands, std::vector<std::string>{"Stopped hook."});
        QCOMPARE(guide.steps[1].commands, std::vector<std::string>{"Answered “it stopped”."});
        QVERIFY(guide.steps[0].mistakes.empty());
        QCOMPARE(guide.steps[0].earned, 0);
    }

    void offersRepairWhenLabCannotBecomeReady()
    {
        const auto session = openLabFromYaml(lt::smallLab());
        QVERIFY(session);
        QVERIFY(lt::act(*session, "stop", "hook").has_value());
        runFor(*session, 1s);
        auto guide = session->snapshot().guide;
        QVERIFY(!guide.ready);
        QCOMPARE(guide.obstacles.size(), std::size_t(1));
        QCOMPARE(guide.obstacles[0].text, std::string("hook is stopped."));
        QCOMPARE(guide.obstacles[0].repairAction, std::string("start"));
        QVERIFY(lt::act(*session, "start", "hook").has_value());
        QVERIFY(runUntilReady(*session));
        QVERIFY(session->snapshot().guide.obstacles.empty());
    }

    /// While the receiver is stopped, a check cannot count notifications. Its feedback must name the stopped receiver
    /// instead of reporting a wrong count.
    void namesStoppedNodeThatCheckNeeds()
    {
        auto session = Session::open({.labFolder = lt::sourceFolder() + "/labs/lose-one-prometheus",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(session.has_value());
        QVERIFY(runUntilReady(**session));
        (*session)->answer("notifications", "1");
        (*session)->answer("seconds", "3");
        QVERIFY(lt::act(**session, "stop", "webhook").has_value());
        QVERIFY(lt::act(**session, "stop", "prometheus-2").has_value());
        runFor(**session, 30s);
        const auto guide = (*session)->snapshot().guide;
        QCOMPARE(guide.steps[1].checks.back().text, std::string("webhook is stopped, but this check needs it."));
        QCOMPARE(guide.obstacles.front().node, std::string("webhook"));
        QVERIFY2(guide.steps[1].predictions.empty(), "an attempt that has failed shows no truth");
    }

    /// If the student stops a node that the whole exercise needs, the guide reports an obstacle and offers to start the
    /// node.
    void offersToStartRequiredNode()
    {
        auto session = Session::open({.labFolder = lt::sourceFolder() + "/labs/one-label-too-many",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(session.has_value());
        QVERIFY(runUntilReady(**session));
        QVERIFY(lt::act(**session, "stop", "prometheus-1").has_value());
        runFor(**session, 5s);
        const auto guide = (*session)->snapshot().guide;
        QCOMPARE(guide.obstacles.size(), std::size_t(1));
        QCOMPARE(guide.obstacles[0].node, std::string("prometheus-1"));
        QCOMPARE(guide.obstacles[0].repairAction, std::string("start"));
    }

    void seedShufflesChoices()
    {
        std::set<std::string> firstChoices;
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            const auto session = openLabFromYaml(lt::smallLab(), seed);
            QVERIFY(session);
            const auto choices = findQuestion(session->snapshot().guide, "what").choices;
            QCOMPARE(choices.size(), std::size_t(2));
            QCOMPARE(findQuestion(session->snapshot().guide, "what").choices, choices);
            firstChoices.insert(choices.front());
        }
        QCOMPARE(firstChoices.size(), std::size_t(2));
    }
};

HALAB_TEST(DebriefTest, "debrief")
#include "debrief_test.moc"
