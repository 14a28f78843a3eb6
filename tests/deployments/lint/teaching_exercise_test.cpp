// Tests the table that maps rules and causes to the exercises that teach them.

#include "base/text.h"
#include "drill/promise.h"
#include "explain/cause_catalog.h"
#include "explain/report.h"
#include "explain/teaching_exercise.h"
#include "host/world.h"
#include "lab/loading/course.h"
#include "lint/formats.h"
#include "observe/check.h"
#include "support/registry.h"

#include <QTest>

#include <set>
#include <string>

using namespace halab;

namespace {

/// Returns the IDs of the rules and causes that no exercise teaches, separated by spaces. Every ID must be either here
/// or in teachingExercises().
std::string_view untaughtFindingIds()
{
    return
        // Rules for files
        "advertise-address-is-a-name advertise-address-missing advertised-address-unreachable alert-api-refused "
        "alert-muted alert-never-fires alertmanager-unknown alerts-not-accepted always-dropped always-inhibited "
        "budget-refused chart-ignores-it cluster-labels-differ cluster-peer-once cluster-switched-off "
        "cluster-without-a-label file-mounted-alone file-refused flag-refused for-shorter-than-a-scrape forgetful "
        "gone-target-not-down gossip-port-as-target key-refused lab-receiver-left mail-needs-tls-twice "
        "namespace-matcher "
        "network-file-system nobody-is-told one-machine one-zone open-to-be-stopped operator-ignores-secret "
        "operator-refuses-key operator-skips-config operator-writes-no-config opsgenie-ends path-prefix-missing "
        "peer-names-equal peer-not-resolvable pod-unschedulable port-taken-twice range-too-short "
        "reached-by-one-replica receiver-address-wrong receiver-on-localhost scrape-address-wrong "
        "receiver-unreached repeat-beyond-retention replica-variable-not-expanded replica-variable-unset "
        "route-unreached rule-file-missing rule-not-loaded scrape-path-wrong secret-not-mounted series-not-scraped "
        "targets-with-same-labels teams-webhooks-ended template-undefined value-in-label "
        "claim-never-binds service-not-headless update-skips-pods update-waits-for-volume "
        // Rules for running servers
        "alertmanager-not-reached alerts-dropped cannot-be-asked cannot-save clocks-differ everything-muted "
        "heartbeat-lost notification-logs-differ notifications-fail releases-differ rule-fails server-named-twice "
        // Causes
        "alert-dropped alerts-not-sent cannot-send earlier ended exporter-fails-too fail-together for-too-long "
        "group-not-named inhibited interrupted label-refused muted muted-by-time new-receiver no-rule-for-alerts "
        "no-rule-for-notifications not-notified peer-suspected proxy-fails-too receiver-fails-too refused regrouped "
        "replica-slower resolved resolved-missed routed-to-nobody save-failed send-timeout target-on-one-server "
        "evaluation-interval-long scrape-interval-long unknown "
        // Causes that no configuration can prevent
        "failure-ends link-unused no-alerts-left no-receiver-left no-way-left only-machine receiver-refuses "
        "sender-lost turns-meet";
}

} // namespace

class TeachingExerciseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase() { observe::registerLiveRules(); }

    static void listsEveryRuleAndCauseOnce()
    {
        std::set<std::string> known;
        for (const auto& rule : lint::rules())
            known.emplace(rule.id);
        for (const auto& cause : explain::causeCatalog())
            known.emplace(cause.name);
        for (int i = 1; i <= static_cast<int>(drill::Exemption::PeerWaitsCoincide); ++i)
            known.emplace(keywordOf(static_cast<drill::Exemption>(i)));
        std::string listed(untaughtFindingIds());
        for (const auto& exercise : explain::teachingExercises())
            listed += " " + std::string(exercise.findingIds);
        for (const auto& id : splitAt(listed, ' '))
            QVERIFY2(known.erase(id) == 1, ("unknown, or listed twice: " + id).c_str());
        QVERIFY2(known.empty(), ("add to teaching_exercise.cpp or untaughtFindingIds(): " + joined(known)).c_str());
    }

    static void namesExercisesOfTheCourse()
    {
        const auto machine = makeMachineHost();
        const std::string folder = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs";
        const auto course = lab::loadCourse(machine->host().disk(), folder);
        for (const auto& exercise : explain::teachingExercises()) {
            const auto entry = course.entries.find(folder + "/" + std::string(exercise.lab));
            QVERIFY2(entry != course.entries.end(), std::string(exercise.lab).c_str());
            QCOMPARE(entry->second.label(), std::to_string(exercise.number));
        }
    }

    static void findsExerciseById_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("text");
        QTest::newRow("a rule") << "replica-label-in-alerts"
                                << "Exercise 6 teaches this: halab run 6";
        QTest::newRow("the drill's alias") << "no-cluster"
                                           << "Exercise 9 teaches this: halab run 9";
        QTest::newRow("the alias of explain") << "udp-blocked"
                                              << "Exercise 27 teaches this: halab run 27";
        QTest::newRow("not taught") << "opsgenie-ends"
                                    << "";
        QTest::newRow("part of an ID") << "cluster"
                                       << "";
        QTest::newRow("empty") << ""
                               << "";
    }
    static void findsExerciseById()
    {
        QFETCH(const QString, id);
        QFETCH(const QString, text);
        QCOMPARE(QString::fromStdString(explain::formatExerciseCommand(id.toStdString())), text);
    }

    static void onlyTextAndJsonNameTheExercise()
    {
        const std::vector<lint::CheckFinding> findings{{.rule = "cluster-not-connected",
            .location = {.file = "compose.yaml", .line = 3},
            .message = "No peers.",
            .fix = "Add them.",
            .repair = {}}};
        QVERIFY(lint::formatAsText(findings, {})
                    .starts_with("compose.yaml:3: warning: No peers. [cluster-not-connected]\n    Add them.\n"
                                 "    Exercise 9 teaches this: halab run 9\n"));
        QVERIFY(QByteArray::fromStdString(lint::formatAsJson(findings, {}))
                    .contains(R"("fix":"Add them.","exercise":{"number":9,"lab":"split-brain"}})"));
        for (const auto format : {lint::formatAsSarif, lint::formatAsGithub, lint::formatAsJunit})
            QVERIFY(!QByteArray::fromStdString(format(findings, {})).contains("halab run"));
    }

    static void explainNamesTheExercise()
    {
        explain::DiagnosisReport report;
        report.problems.push_back({.cause = "join-failed"});
        report.stories.emplace_back().explanations.push_back({.cause = "two-alerts"});
        const auto text = QString::fromStdString(
            joined(explain::writeText(report, report.stories.front())) + joined(explain::writeProblems(report)));
        QVERIFY2(text.contains(u"halab run 6") && text.contains(u"halab run 18"), qPrintable(text));
        const auto json = QByteArray::fromStdString(explain::writeJson(report));
        QVERIFY2(json.contains(R"("exercise":{"number":6,)") && json.contains(R"("exercise":{"number":18,)"),
            json.constData());
    }
};

HALAB_TEST(TeachingExerciseTest, "teaching_exercise")

#include "teaching_exercise_test.moc"
