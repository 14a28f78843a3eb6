// Tests an incident at the prompt, the pipes and filters that it needs, and the progress that it leaves.

#include "base/text.h"
#include "common/progress/incident_board.h"
#include "common/progress/incident_choice.h"
#include "common/user_settings.h"
#include "support/incidents.h"
#include "support/registry.h"
#include "terminal/typed_lesson.h"

#include <QProcess>
#include <QSettings>
#include <QTemporaryDir>

using namespace std::chrono_literals;

class OnCallPromptTest : public QObject {
    Q_OBJECT

    using TypedLesson = halab::test::TypedLesson;

    static TypedLesson::Options incident(const std::string& cause, const QString& progressId = {})
    {
        return {.labFolder = halab::test::onCallFolder(),
            .progressId = progressId,
            .seed = halab::test::incidentWith(cause)};
    }

    QTemporaryDir m_settings;

private Q_SLOTS:
    void initTestCase()
    {
        for (const auto format : {QSettings::NativeFormat, QSettings::IniFormat})
            QSettings::setPath(format, QSettings::UserScope, m_settings.path());
    }

    static void keepsTheCauseUntilTheDebrief()
    {
        TypedLesson lesson(incident("gossip-blocked", "solving"));
        for (const char* command :
            {"why", "decisions alertmanager-1", "sent alertmanager-1", "nflog alertmanager-1", "export debian x"})
            QVERIFY2(lesson.type(command).contains("stays closed"), command);
        for (const char* command : {"status", "events 1000", "events on", "nodes", "task", "try"})
            lesson.type(command);
        QVERIFY(lesson.type("play", 30s).contains("rang more than once"));
        QVERIFY2(lesson.textSince().contains("PAGER"), lesson.transcriptEnd().constData());
        QVERIFY(lesson.type("replay").contains("stays closed"));
        QVERIFY2(!lesson.textSince().contains(QRegularExpression("firewall|blocked|peer|member|position|duplicate|✕")),
            lesson.transcriptEnd().constData());

        lesson.type("hint");
        QVERIFY(lesson.type("yes").contains("Look at the delivery"));
        lesson.type("heal alertmanager-1 alertmanager-2");
        QVERIFY2(lesson.type("play", 30s).contains("Where was the cause?"), lesson.transcriptEnd().constData());
        QVERIFY(lesson.type("evidence members").contains("after a working repair"));
        const auto question = lesson.type("A firewall");
        QVERIFY2(
            question.contains("Which setting, log line or metric") && !question.contains("✔"), qPrintable(question));
        QVERIFY(lesson.type("1").contains("Search with"));
        QVERIFY(lesson.type("evidence nonsense").contains("No line has"));
        QVERIFY(lesson.type("evidence metrics").contains("lines match"));
        QVERIFY(lesson.type("evidence cluster_members")
                    .contains("2 alertmanager-2 metrics: alertmanager_cluster_members 1"));
        QVERIFY(lesson.type("3").contains("Search with"));
        const auto debrief = lesson.type("2");
        for (const char* text : {"Solved: A firewall blocked", "Before: 2 pages", "After your repair: 1 page",
                 "Our repair", "alertmanager_cluster_members < 2", "95 of 100"})
            QVERIFY2(debrief.contains(text), lesson.transcriptEnd().constData());
        QCOMPARE(halab::app::LabProgress::load("solving").solvedCauses, (QMap<QString, int>{{"gossip-blocked", 1}}));

        QVERIFY(lesson.type("get alertmanager-1 /metrics").contains("alertmanager_cluster_members 2"));
        QVERIFY(lesson.type("replay").contains("What happened 2 notifications"));
        const auto board = lesson.type("board");
        QVERIFY2(board.contains("Gossip blocked: ") && board.contains("1 hint") && !board.contains("Wrong port"),
            lesson.transcriptEnd().constData());
        QVERIFY(lesson.type("take 999").contains("Type the number of a case"));
        lesson.type("take incident 5", 1min);
        QCOMPARE(lesson.session().exercise().seed, 5);
        lesson.type("take 15");
        lesson.type("yes", 1min);
        QCOMPARE(lesson.session().exercise().incident->cause.level, 3);
        QVERIFY2(lesson.textSince().contains("More than one thing is wrong"), lesson.transcriptEnd().constData());
    }

    static void aBlindRepairSolvesNothingAndStillCountsInARetake()
    {
        TypedLesson lesson(incident("gossip-blocked", "guessing"));
        const auto repairAndPointTo = [&](const std::string& words) {
            lesson.type("heal alertmanager-1 alertmanager-2");
            lesson.type("play", 30s);
            lesson.type("A firewall");
            lesson.type("evidence " + words);
            return lesson.type("1");
        };
        const auto retake = [&] {
            lesson.type("take incident " + std::to_string(lesson.session().exercise().seed), 1min);
        };
        lesson.type("hint");
        lesson.type("yes");
        retake();
        lesson.type("yes", 1min);
        const auto debrief = repairAndPointTo("group_wait");
        for (const char* text : {"Repaired, but not solved", "This one does", "45 of 100"})
            QVERIFY2(debrief.contains(text), qPrintable(debrief));
        QVERIFY(halab::app::LabProgress::load("guessing").solvedCauses.isEmpty());

        retake();
        const auto second = repairAndPointTo("cluster_members");
        QVERIFY2(second.contains("Solved") && second.contains("45 of 100"), qPrintable(second));
        QVERIFY2(lesson.type("board").contains("1 hint, after a failed attempt"), lesson.transcriptEnd().constData());
    }

    static void causesOfRelease15StaySolved()
    {
        halab::app::userSettings().setValue("progress/released/causes", QStringList{"pager-port=2"});
        const auto board = halab::app::loadIncidentBoard(halab::test::onCallFolder(), "released");
        QVERIFY(board.heading.starts_with("1 of "));
        const auto& tile = board.levels.front().tiles.at(1);
        QCOMPARE(tile.title + ". " + halab::joined(tile.results), "The new rota. Wrong port: 2 hints");
    }

    static void givingUpSolvesNothing()
    {
        TypedLesson lesson(incident("dead-alertmanager", "giving-up"));
        QVERIFY(!lesson.type("status").contains("not running"));
        QVERIFY(lesson.type("alerts " + lesson.session().exercise().values.at("alertmanager-2"))
                    .contains("the process is not running"));
        lesson.type("solve");
        const auto debrief = lesson.type("yes");
        QVERIFY(debrief.contains("had crashed") && debrief.contains("Our repair"));
        QVERIFY2(!debrief.contains(QRegularExpression("points|skipped")), qPrintable(debrief));
        QVERIFY(halab::app::LabProgress::load("giving-up").solvedCauses.isEmpty());
    }

    static void filtersAndPipesOutput()
    {
        TypedLesson lesson(incident("rule-fails"));
        QByteArray output;
        lesson.shell = [&](const QStringList& arguments) {
            QProcess shell;
            shell.start("sh", QStringList{"-c"} + arguments);
            shell.waitForFinished();
            output = shell.readAll();
            return shell.exitCode();
        };
        QVERIFY(lesson.type("log prometheus-1 WARN").contains("more like this"));
        QVERIFY(!lesson.type("log prometheus-1 !warn").contains("warn"));
        QCOMPARE(lesson.type("log prometheus-1 warn nonsense"), "No log line matches.");
        QCOMPARE(lesson.type("log prometheus-1 | grep warn | wc -l"), "");
        QVERIFY(output.toInt() > 10);
        lesson.type("get alertmanager-1 /metrics | grep '^alertmanager_cluster_members'");
        QCOMPARE(output, "alertmanager_cluster_members 2\n");
        QCOMPARE(lesson.type(R"(query prometheus-1 count(up{job=~"a | b|monitoring"}))"), "{} 4");
        QVERIFY(lesson.type("log nobody | less").contains("There is no node"));
        QCOMPARE(lesson.type("nodes | grep nobody"), "");
        QVERIFY(lesson.type("nodes | missing-amtool").contains("The shell did not find a program."));
        QVERIFY(lesson.type("nodes |").contains("Name a program"));
    }

    static void prefersUnsolvedCausesOfFinishedChapters()
    {
        const std::vector<halab::lab::IncidentCause> causes{{"a", "one"}, {"b", "two"}, {"c", "three"}};
        const halab::lab::CoursePlan course{
            .chapters = {{"first", "", {"one", "two"}}, {"second", "", {"three"}}}, .tracks = {}};
        const auto suitable = [&](const std::string& avoided = {}) {
            return QString::fromStdString(
                halab::joined(halab::app::listSuitableCauses(causes, course, "choosing", avoided), ""));
        };
        const auto finish = [](const char* lab, const QMap<QString, int>& solved = {}) {
            halab::app::LabProgress{.score = 100, .finished = true, .step = {}, .solvedCauses = solved}.save(lab);
        };
        finish("one");
        QCOMPARE(suitable(), "abc");
        finish("two");
        QCOMPARE(suitable(), "ab");
        QCOMPARE(suitable("a"), "b");
        finish("choosing", {{"a", 1}});
        QCOMPARE(suitable(), "b");
        finish("choosing", {{"a", 3}, {"b", 0}});
        QCOMPARE(suitable(), "c");
        QCOMPARE(halab::app::LabProgress::load("choosing").solvedCauses.value("a"), 1);
    }
};

HALAB_TEST(OnCallPromptTest, "on_call")
#include "on_call_test.moc"
