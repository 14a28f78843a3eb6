// Tests that a student's mistake gets feedback specific to that mistake. rules/wrong_actions.h tries the wrong answers.

#include "exercise/question.h"
#include "lab/student.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <set>
#include <sstream>

using namespace std::chrono_literals;
using halab::lab::Session;
namespace lt = halab::test::lab;

class MistakeFeedbackTest : public QObject {
    Q_OBJECT

    static std::unique_ptr<Session> openSession(const std::string& folder)
    {
        auto session =
            Session::open({.labFolder = folder, .runtime = "simulated", .timing = "classroom", .headless = true});
        if (!session)
            qWarning("%s", session.error().toString().c_str());
        return session ? std::move(*session) : nullptr;
    }

    /// Solves all steps before the index `step`. Returns false on timeout.
    static bool advanceToStepIndex(Session& session, int step)
    {
        const auto& runner = session.runner();
        int lastSolvedStep = -1;
        return session.world().runUntil(
            [&] {
                const int current = runner.currentStep();
                if (runner.isReady() && current > lastSolvedStep && current < step && !session.isSolving()) {
                    lastSolvedStep = current;
                    (void)session.solveStep();
                }
                return runner.isReady() && current >= step && !session.isSolving();
            },
            60min);
    }

    /// Parses the arguments of "set NODE FILE PATH VALUE" into a config.set command. VALUE may contain spaces.
    static halab::lab::LabCommand parseSetCommand(std::istringstream& words)
    {
        halab::lab::LabCommand command{.fault = "config.set", .node = {}, .otherNode = {}};
        words >> command.node >> command.file >> command.path >> std::ws;
        std::getline(words, command.text);
        return command;
    }
    /// Returns an args.set command for `flag`, which has the form NAME=VALUE.
    static halab::lab::LabCommand makeFlagCommand(const std::string& node, const std::string& flag)
    {
        halab::lab::LabCommand command{.fault = "args.set", .node = node, .otherNode = {}};
        command.flags[flag.substr(0, flag.find('='))] = {flag.substr(flag.find('=') + 1)};
        return command;
    }

    /// Performs a script such as "stop app-1; wait 10; partition a b; play" as the student. Returns the first error, or
    /// an empty string.
    static std::string runScript(Session& session, const std::string& commands)
    {
        std::istringstream script(commands);
        for (std::string command; std::getline(script, command, ';');) {
            std::istringstream words(command);
            std::string verb, firstArg, secondArg;
            words >> verb;
            auto status = halab::Status{};
            if (verb == "set") {
                status = session.perform(parseSetCommand(words), halab::lab::Actor::Student);
                if (!status)
                    return command + ": " + status.error().toString();
                continue;
            }
            words >> firstArg >> secondArg;
            if (verb == "wait")
                session.world().runUntil([] { return false; }, std::chrono::seconds{std::stoi(firstArg)});
            else if (verb == "play")
                status = session.play();
            else if (verb == "flag")
                status = session.perform(makeFlagCommand(firstArg, secondArg), halab::lab::Actor::Student);
            else
                status = session.perform(
                    {.fault = verb, .node = firstArg, .otherNode = secondArg}, halab::lab::Actor::Student);
            if (!status)
                return command + ": " + status.error().toString();
        }
        return {};
    }

private Q_SLOTS:
    static void hasThreeMessagesForMistakes_data() { halab::test::addGuidedLabRows(); }
    /// These may be wrong-answer feedback, conditional check feedback, or reasons for losing a challenge.
    static void hasThreeMessagesForMistakes()
    {
        QFETCH(const QString, lab);
        const auto steps = halab::lab::loadExercise(halab::makeMachineHost()->host().disk(), lab.toStdString())->steps;
        std::set<std::string> messages;
        for (const auto& entry : steps.front().challenge.value_or(halab::lab::Challenge{}).lost)
            messages.insert(entry.say);
        for (const auto& step : steps) {
            for (const auto& check : step.checks) {
                for (const auto& entry : check.feedback)
                    if (entry.when)
                        messages.insert(entry.say);
                if (const auto* question = check.predicate->question())
                    messages.insert_range(std::views::values(question->wrongChoiceFeedback));
            }
        }
        QVERIFY2(messages.size() >= 3, "fewer than three wrong ways have a message of their own");
    }

    void reportsFaultsThatNoStepAsksFor_data()
    {
        /// The ID of the step of the split-brain lab in which the commands are performed.
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("expectedText"); ///< The expected messages, each with its repair in parentheses.
        const auto row = [](const char* step, const char* commands, const char* expected) {
            QTest::addRow("%s: %s", step, commands) << QString(step) << QString(commands) << QString(expected);
        };
        row("predict", "stop app-2; wait 1", "app-2 is stopped, but this step does not ask for that. (start)");
        row("predict", "pause app-1", "app-1 is paused, but this step does not ask for that. (resume)");
        row("predict", "kill webhook", "webhook was killed, but this step does not ask for that. (start)");
        row("predict", "partition webhook alertmanager-1",
            "The link between alertmanager-1 and webhook is cut, but this step does not ask for that. (heal)");
        row("predict", "partition webhook alertmanager-1; heal alertmanager-1 webhook", "");
        row("predict", "stop app-2; wait 1; start app-2", "");
        row("predict", "partition alertmanager-2 alertmanager-1; kill app-1", ""); // the next step asks for this
        row("predict", "restart app-1; wait 1", "");
        row("cut", "restart app-1; wait 1",
            "app-1 is running again, so that does not count. Repeat your action, and leave it off. ()");
        row("cut", "restart app-1; wait 1; stop app-1; wait 1", "");
        row("heal", "wait 1", ""); // the apps and the link are as earlier steps have asked
    }

    void reportsFaultsThatNoStepAsksFor()
    {
        QFETCH(QString, step);
        QFETCH(QString, commands);
        QFETCH(QString, expectedText);
        const auto session = openSession(lt::sourceFolder() + "/labs/split-brain");
        QVERIFY(session && lt::advanceToStep(*session, step.toStdString()));
        QCOMPARE(runScript(*session, commands.toStdString()), std::string());
        std::string actual;
        for (const auto& obstacle : session->runner().view().obstacles)
            actual += obstacle.text + " (" + obstacle.repairAction + ")";
        QCOMPARE(QString::fromStdString(actual), expectedText);
    }

    void givesFeedbackForEachWrongCommand_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("step");
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("expectedText");
        const auto row = [](const char* lab, const char* step, const char* commands, const char* expected) {
            QTest::newRow(qPrintable(QString("%1/%2: %3").arg(lab, step, commands)))
                << QString(lab) << QString(step) << QString(commands) << QString::fromUtf8(expected);
        };
        row("lose-one-prometheus", "stop", "stop prometheus-1; stop prometheus-2; wait 20",
            "Both Prometheus servers are stopped");
        row("three-ways-to-leave", "stop", "stop alertmanager-2; wait 12", "You stopped alertmanager-2");
        row("three-ways-to-leave", "crash", "stop alertmanager-1; wait 14",
            "You stopped alertmanager-1, so it told its peer");
        row("three-ways-to-leave", "stop", "kill alertmanager-1; wait 15", "this step needs a proper stop");
        row("when-will-it-ring", "first", "stop prometheus-1; stop app-1; wait 12", "prometheus-1 is stopped");
        row("watchdog", "one", "stop prometheus-1; stop prometheus-2; wait 15", "You stopped both Prometheus servers");
        row("watchdog", "back", "start prometheus-1; wait 12", "One Prometheus is still stopped");
        row("watchdog", "one", "stop alertmanager-2; wait 2", "You can stop more");
        row("moving-house", "names", "restart alertmanager-1; wait 6", "started without the new address");
        row("name-each-other", "repair", "start alertmanager-2; start alertmanager-3; wait 4", "with its old flags");
        row("two-histories", "gap", "stop app; wait 4", "prometheus-1 was running and has recorded");
        row("two-histories", "gap", "stop prometheus-2; stop app; wait 6", "so it cannot record the failure");
        row("false-all-clear", "restart", "start prometheus-2; wait 22; restart prometheus-1; wait 25",
            "prometheus-2 is running and keeps sending the alert");
        row("false-all-clear", "restart", "start app; wait 4; restart prometheus-1; wait 20",
            "The app is running again");
        row("false-all-clear", "again", "start app; wait 10; restart prometheus-1; wait 5", "so there is no alert");
        row("one-label-too-many", "repair",
            "reload prometheus-1; reload prometheus-2; "
            "set prometheus-1 /etc/prometheus/prometheus.yml alerting.alert_relabel_configs "
            "[{action: labeldrop, regex: replica}]; "
            "set prometheus-2 /etc/prometheus/prometheus.yml alerting.alert_relabel_configs "
            "[{action: labeldrop, regex: replica}]; wait 5",
            "the servers have not read it");
        row("split-brain", "cut", "stop app-1; wait 14", "so only one of them notifies");
        row("split-brain", "cut", "partition alertmanager-1 alertmanager-2; wait 25; stop app-1; wait 14",
            "Both Alertmanagers have already noticed the cut");
        row("two-opinions", "heal", "heal prometheus-1 app; heal prometheus-2 app; wait 15",
            "prometheus-2 can reach the app too");
        row("ghost", "play", "stop alertmanager-3; wait 1; play; wait 15", "One Alertmanager is not running");
        row("ghost", "repair", "play; wait 15", "group_interval must be longer");
        row("ghost", "repair",
            "set alertmanager-1 /etc/alertmanager/config.yml route.group_interval 13s; reload alertmanager-1; wait 30; "
            "play; wait 15",
            "at least one Alertmanager had settings that can cause a ghost");
        row("half-a-reload", "half", "restart alertmanager-2; wait 20", "A restart reads the file, too");
        row("name-each-other", "light", "start alertmanager-1; start alertmanager-2; start alertmanager-3; wait 25",
            "alertmanager-1 is running");
        row("half-a-reload", "half",
            "set alertmanager-2 /etc/alertmanager/config.yml route.group_by.0 alertname job; reload alertmanager-2; "
            "wait 20",
            "The list has only one label");
        row("name-each-other", "twice", "start alertmanager-1; wait 6; stop app-1; wait 12",
            "the other two found each other");
        row("name-each-other", "repair",
            "start alertmanager-2; start alertmanager-3; flag alertmanager-2 cluster.peer=alertmanager-3:9094; "
            "flag alertmanager-3 cluster.peer=alertmanager-2:9094; wait 2",
            "Keep the address alertmanager-1");
        row("moving-house", "servers",
            "set prometheus-1 /etc/prometheus/prometheus.yml alerting.alertmanagers.0.static_configs.0.targets.1 "
            "alertmanager-3:9093; reload prometheus-1; wait 2",
            "will soon send a false");
        row("moving-house", "ring", "stop app; start alertmanager-1; wait 20", "alertmanager-1 is running");
        row("rolling-upgrade", "restart", "wait 8; restart alertmanager-2; wait 14",
            "only if it is ready before AppDown arrives again");
        row("rolling-upgrade", "restart", "stop alertmanager-1; stop alertmanager-2; wait 12",
            "Both Alertmanagers are stopped");
        row("rolling-upgrade", "restart",
            "set alertmanager-2 /etc/alertmanager/config.yml route.group_wait 20s; wait 7; restart alertmanager-2; "
            "wait 14",
            "this step needs only a restart");
        row("rolling-upgrade", "upgrade-1",
            "flag alertmanager-2 dispatch.start-delay=5s; restart alertmanager-2; wait 3", "The delay is too short");
        row("rolling-upgrade", "upgrade-1",
            "restart alertmanager-2; wait 1; flag alertmanager-2 dispatch.start-delay=12s; wait 25",
            "still running without it");
        row("rolling-upgrade", "upgrade-1", "restart alertmanager-2; wait 25",
            "started without --dispatch.start-delay");
        row("watch-the-watchers", "write",
            "set prometheus-1 /etc/prometheus/rules.yml groups.0.rules.0.expr up == 0; reload prometheus-1; wait 8",
            "An alert is firing for app");
        row("watch-the-watchers", "write",
            "set prometheus-1 /etc/prometheus/rules.yml groups.0.rules.1.expr alertmanager_cluster_failed_peers > 0; "
            "wait 2",
            "stays above 0 for six hours");
        row("watch-the-watchers", "cut", "partition prometheus-1 prometheus-2; wait 12", "You cut another link");
        row("watch-the-watchers", "differ", "reload alertmanager-2; wait 8", "the same file as before");
        row("watch-the-watchers", "forget", "reload prometheus-1; wait 12", "prometheus-1 still has both addresses");
        row("build-a-pair", "today",
            "set alertmanager-1 /etc/alertmanager/config.yml route.group_wait 30s; reload alertmanager-1; stop app; "
            "wait 14",
            "You have already changed the configuration");
        row("build-a-pair", "build",
            "set prometheus-1 /etc/prometheus/prometheus.yml "
            "alerting.alertmanagers.0.static_configs.0.targets.0 alertmanager-2:9094; wait 2",
            "Alerts that are sent there are lost");
        row("build-a-pair", "build", "flag alertmanager-1 cluster.peer=alertmanager-2:9093; wait 2",
            "Alertmanagers reach each other on port 9094");
        row("build-a-pair", "build", "flag alertmanager-1 cluster.peer=alertmanager-2:9094; wait 2",
            "still running with the old ones");
    }

    void givesFeedbackForEachWrongCommand()
    {
        QFETCH(QString, lab);
        QFETCH(QString, step);
        QFETCH(QString, commands);
        QFETCH(QString, expectedText);
        const auto session = openSession(lt::sourceFolder() + "/labs/" + lab.toStdString());
        QVERIFY(session);
        const auto& steps = session->exercise().steps;
        const auto stepIt =
            std::ranges::find_if(steps, [&](const auto& candidate) { return candidate.id == step.toStdString(); });
        QVERIFY(stepIt != steps.end());
        QVERIFY2(advanceToStepIndex(*session, int(stepIt - steps.begin())), lt::describe(*session).constData());
        const auto error = runScript(*session, commands.toStdString());
        QVERIFY2(error.empty(), error.c_str());
        QVERIFY2(session->runner().currentStep() == int(stepIt - steps.begin()), "the wrong way has passed the step");
        QString checkTexts;
        const auto guide = session->runner().view();
        for (const auto& check : guide.steps[std::size_t(stepIt - steps.begin())].checks)
            checkTexts += QString::fromStdString(check.text) + u'\n'; // as the guide shows it
        QVERIFY2(checkTexts.contains(expectedText), qPrintable(checkTexts));
    }
};

HALAB_TEST(MistakeFeedbackTest, "wrong_ways")

#include "wrong_ways_test.moc"
