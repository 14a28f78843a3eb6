// Tests the debrief of a finished step: predictions with their actual values and delay breakdown, feedback on mistakes,
// and the commands of an automatic solution. Also tests obstacles that block a lab, and their repairs.

#include "base/gotext.h"
#include "exercise/question.h"
#include "exercise/snapshot.h"
#include "lab/runner/time_sum.h"
#include "support.h"
#include "support/registry.h"

#include <set>

using namespace std::chrono_literals;
using halab::lab::GuideView;
using halab::lab::Session;
namespace lt = halab::test::lab;

class DebriefTest : public QObject {
    Q_OBJECT

    static std::unique_ptr<Session> open(const std::string& folder, std::uint64_t seed = 0)
    {
        auto session =
            Session::open({.labFolder = folder, .runtime = "simulated", .timing = "", .seed = seed, .headless = true});
        if (!session)
            qWarning("%s", session.error().toString().c_str());
        return session ? std::move(*session) : nullptr;
    }
    static std::unique_ptr<Session> openSmall(const std::string& text, std::uint64_t seed = 0)
    {
        const lt::LabFolder folder(text);
        return open(folder.path(), seed);
    }
    static bool untilReady(Session& session)
    {
        return session.world().runUntil([&] { return session.runner().isReady(); }, 3min);
    }
    static void pass(Session& session, halab::Duration time)
    {
        session.world().runUntil([] { return false; }, time);
    }
    static halab::lab::QuestionView question(const GuideView& guide, const std::string& id)
    {
        for (const auto& step : guide.steps) {
            for (const auto& check : step.checks) {
                for (const auto& one : check.questions) {
                    if (one.id == id)
                        return one;
                }
            }
        }
        return {};
    }

private Q_SLOTS:
    void everyPredictionMeetsItsTruth_data()
    {
        QTest::addColumn<QString>("lab");
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs"))
            QTest::newRow(lab.id.c_str()) << QString::fromStdString(lab.folder);
    }

    /// The parts of the delay breakdown must add up to the displayed value.
    void everyPredictionMeetsItsTruth()
    {
        QFETCH(QString, lab);
        auto session = Session::open(
            {.labFolder = lab.toStdString(), .runtime = "simulated", .timing = "classroom", .headless = true});
        QVERIFY2(session.has_value(), session ? "" : session.error().toString().c_str());
        QVERIFY2(lt::playSolved(**session, 60min), lt::describe(**session).constData());
        const auto guide = (*session)->snapshot().guide;
        for (const auto& step : (*session)->exercise().steps) {
            for (const auto& check : step.checks) {
                if (!check.predicate->question())
                    continue;
                const auto& asked = *check.predicate->question();
                if (asked.truth.kind == halab::lab::LaterTruth::Kind::None)
                    continue;
                const auto shown = question(guide, asked.id);
                QVERIFY2(!shown.truth.empty(), asked.id.c_str());
                halab::Duration sum{};
                for (const auto& part : shown.sum) {
                    QVERIFY(part.took > halab::Duration::zero() && part.from < part.to);
                    sum += part.took;
                }
                double truth = 0;
                if (!shown.sum.empty())
                    QVERIFY(halab::goParseFloat(shown.truth, truth));
                QVERIFY2(std::abs(truth - halab::seconds(sum)) < 0.001, (asked.id + ": " + shown.truth).c_str());
                if (shown.isTime && step.kind == "predict") // the solution's answer must suit this timing
                    QVERIFY2(std::abs(std::stod(shown.answer) - std::stod(shown.truth)) <= 4,
                        (asked.id + ": " + shown.answer + ", not " + shown.truth).c_str());
            }
        }
    }

    void theSumNamesWhatWaited()
    {
        auto session = Session::open({.labFolder = lt::sourceFolder() + "/labs/lose-one-prometheus",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        (*session)->answer("notifications", "1");
        (*session)->answer("seconds", "3");
        QVERIFY(question((*session)->snapshot().guide, "seconds").truth.empty());
        QVERIFY((*session)->snapshot().guide.steps[1].predictions.empty());
        QVERIFY(lt::act(**session, "stop", "prometheus-2").has_value());
        pass(**session, 15s);
        const auto guide = (*session)->snapshot().guide;
        QCOMPARE(question(guide, "notifications").truth, std::string("1"));
        QCOMPARE(guide.steps[1].predictions.size(), std::size_t(2)); // shown in the step that reveals the result
        QCOMPARE(guide.steps[1].predictions[0].truth, std::string("1"));
        QCOMPARE(guide.steps[1].predictions[1].answer, std::string("3"));
        std::vector<std::string> names;
        for (const auto& part : question(guide, "seconds").sum)
            names.push_back(part.text);
        const std::vector<std::string> all{"scrape", "evaluation", "pending", "group wait"};
        std::erase_if(names, [&](const auto& name) { return std::find(all.begin(), all.end(), name) == all.end(); });
        QVERIFY2(names.size() >= 3 && names.back() == "group wait", lt::describe(**session).constData());
        QCOMPARE(question(guide, "seconds").sum.back().took, halab::Duration(2s));
    }

    void eachWaitHasItsName_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("named");
        QTest::addColumn<QString>("notNamed");
        QTest::newRow("a new group") << "lose-one-prometheus"
                                     << "c5"
                                     << "group wait"
                                     << "group interval";
        QTest::newRow("a group that was flushed before") << "lose-one-prometheus"
                                                         << "c8"
                                                         << "group interval"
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

    void eachWaitHasItsName()
    {
        QFETCH(QString, lab);
        QFETCH(QString, check);
        QFETCH(QString, named);
        QFETCH(QString, notNamed);
        auto session = Session::open({.labFolder = lt::sourceFolder() + "/labs/" + lab.toStdString(),
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(session.has_value());
        QVERIFY2(lt::playSolved(**session, 60min), lt::describe(**session).constData());
        QStringList names;
        for (const auto& step : (*session)->snapshot().guide.steps)
            for (const auto& one : step.checks)
                if (check.isEmpty() || one.id == check.toStdString())
                    for (const auto& part : one.sum)
                        names << QString::fromStdString(part.text);
        QVERIFY2(named.isEmpty() || names.contains(named), qPrintable(names.join(u'\n')));
        QVERIFY2(!names.contains(notNamed), qPrintable(names.join(u'\n')));
    }

    void wrongWaysStayWithWhatTheyWereTold()
    {
        const auto session = openSmall(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"));
        QVERIFY(session && untilReady(*session));
        QVERIFY(lt::act(*session, "stop", "spare").has_value());
        pass(*session, 1s);
        QVERIFY(lt::act(*session, "start", "spare").has_value());
        QVERIFY(lt::act(*session, "stop", "hook").has_value());
        pass(*session, 1s);
        session->answer("what", "it sang");
        QCOMPARE(question(session->snapshot().guide, "what").told, std::string("No."));
        session->answer("what", "it stopped");
        const auto guide = session->snapshot().guide;
        QCOMPARE(guide.steps[0].wrongWays.size(), std::size_t(1));
        QCOMPARE(guide.steps[0].wrongWays[0].answer, std::string());
        QCOMPARE(guide.steps[0].wrongWays[0].said, std::string("That was the spare one."));
        QCOMPARE(guide.steps[1].wrongWays.size(), std::size_t(1));
        QCOMPARE(guide.steps[1].wrongWays[0].answer, std::string("You answered “it sang”."));
        QCOMPARE(guide.steps[1].earned, 20);
        QCOMPARE(guide.steps[1].points, 40);
        QCOMPARE(guide.steps[1].checks[0].wrongAnswers, 1);
    }

    /// Interim feedback of a check is not recorded as a mistake if the student does what the step asks for.
    void rightWorkIsNoWrongWay()
    {
        const auto session = openSmall(lt::with(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"),
            "[{stop: {node: hook}}]", "[{stop: {node: spare}}, {stop: {node: hook}}]"));
        QVERIFY(session && untilReady(*session));
        QVERIFY(lt::act(*session, "stop", "spare").has_value());
        pass(*session, 1s);
        QCOMPARE(session->snapshot().guide.steps[0].checks[0].text, std::string("That was the spare one."));
        QVERIFY(session->snapshot().guide.steps[0].wrongWays.empty());
    }

    void aRepairIsNoWrongWay()
    {
        const auto session = openSmall(lt::with(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"),
            "          - say: It runs on.\n",
            "          - when: {event: {kind: node.started, at: spare}}\n            say: Now stop hook.\n"));
        QVERIFY(session && untilReady(*session));
        for (const char* verb : {"stop", "start"}) {
            QVERIFY(lt::act(*session, verb, "spare").has_value());
            pass(*session, 1s);
        }
        const auto step = session->snapshot().guide.steps[0];
        QCOMPARE(step.checks[0].text, std::string("Now stop hook."));
        QCOMPARE(step.wrongWays.size(), std::size_t(1));
        QCOMPARE(step.wrongWays[0].said, std::string("That was the spare one."));
    }

    void aCommandIsToldOnce()
    {
        const auto session = openSmall(lt::with(
            lt::with(lt::smallLab(), "{kind: node.stopped, node_kind: receiver}", "{kind: node.stopped, at: hook}"),
            "That was the spare one.", "You stopped spare, and it was the wrong one."));
        QVERIFY(session && untilReady(*session));
        QVERIFY(lt::act(*session, "stop", "spare").has_value());
        pass(*session, 1s);
        const auto guide = session->snapshot().guide;
        const auto& ways = guide.steps[0].wrongWays;
        QCOMPARE(ways.size(), std::size_t(1));
        QCOMPARE(ways[0].answer, std::string());
        QCOMPARE(ways[0].said, std::string("You stopped spare, and it was the wrong one."));
    }

    void whatTheLabDidIsSaid()
    {
        const auto session = openSmall(lt::smallLab());
        QVERIFY(session && lt::playSolved(*session, 1min));
        const auto guide = session->snapshot().guide;
        QCOMPARE(guide.steps[0].commands, std::vector<std::string>{"Stopped hook."});
        QCOMPARE(guide.steps[1].commands, std::vector<std::string>{"Answered “it stopped”."});
        QVERIFY(guide.steps[0].wrongWays.empty());
        QCOMPARE(guide.steps[0].earned, 0);
    }

    void whatKeepsALabFromGettingReadyHasACure()
    {
        const auto session = openSmall(lt::smallLab());
        QVERIFY(session);
        QVERIFY(lt::act(*session, "stop", "hook").has_value());
        pass(*session, 1s);
        auto guide = session->snapshot().guide;
        QVERIFY(!guide.ready);
        QCOMPARE(guide.obstacles.size(), std::size_t(1));
        QCOMPARE(guide.obstacles[0].text, std::string("hook is stopped."));
        QCOMPARE(guide.obstacles[0].cure, std::string("start"));
        QVERIFY(lt::act(*session, "start", "hook").has_value());
        QVERIFY(untilReady(*session));
        QVERIFY(session->snapshot().guide.obstacles.empty());
    }

    /// Without the receiver no notification can be counted, so the feedback must blame the node, not the count.
    void aMissingNodeIsNamed()
    {
        auto session = Session::open({.labFolder = lt::sourceFolder() + "/labs/lose-one-prometheus",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        (*session)->answer("notifications", "1");
        (*session)->answer("seconds", "3");
        QVERIFY(lt::act(**session, "stop", "webhook").has_value());
        QVERIFY(lt::act(**session, "stop", "prometheus-2").has_value());
        pass(**session, 30s);
        const auto guide = (*session)->snapshot().guide;
        QCOMPARE(guide.steps[1].checks.back().text, std::string("webhook is stopped, but this check needs it."));
        QCOMPARE(guide.obstacles.front().node, std::string("webhook"));
        QVERIFY2(guide.steps[1].predictions.empty(), "an attempt that has failed shows no truth");
    }

    /// A node that must run throughout the exercise can be started from the guide.
    void aNodeThatHasToRunHasACure()
    {
        auto session = Session::open({.labFolder = lt::sourceFolder() + "/labs/one-label-too-many",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(session.has_value());
        QVERIFY(untilReady(**session));
        QVERIFY(lt::act(**session, "stop", "prometheus-1").has_value());
        pass(**session, 5s);
        const auto guide = (*session)->snapshot().guide;
        QCOMPARE(guide.obstacles.size(), std::size_t(1));
        QCOMPARE(guide.obstacles[0].node, std::string("prometheus-1"));
        QCOMPARE(guide.obstacles[0].cure, std::string("start"));
    }

    void theSeedShufflesTheChoices()
    {
        std::set<std::string> first;
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            const auto session = openSmall(lt::smallLab(), seed);
            QVERIFY(session);
            const auto choices = question(session->snapshot().guide, "what").choices;
            QCOMPARE(choices.size(), std::size_t(2));
            QCOMPARE(question(session->snapshot().guide, "what").choices, choices);
            first.insert(choices.front());
        }
        QCOMPARE(first.size(), std::size_t(2));
    }
};

HALAB_TEST(DebriefTest, "debrief")
#include "debrief_test.moc"
