// Tests what a student at the prompt is told: mistakes, hints, predictions, wrong input, and saved progress.

#include "common/progress/saved_runs.h"
#include "lab/action_wording.h"
#include "lab/support.h"
#include "support/registry.h"
#include "terminal/typed_lesson.h"

#include <QSettings>
#include <QTemporaryDir>

using namespace std::chrono_literals;
using halab::test::TypedLesson;

#define VERIFY_SAYS(text, expected)                                                                                    \
    do {                                                                                                               \
        const QString& actual = (text);                                                                                \
        QVERIFY2(actual.contains(expected), qPrintable(actual));                                                       \
    } while (false)

class LessonTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    std::string writeLab(const std::string& text) const
    {
        QFile file(m_folder.filePath("lab.yaml"));
        if (!file.open(QIODevice::WriteOnly) || file.write(text.c_str()) < 0)
            qFatal("cannot write the lab");
        return m_folder.path().toStdString();
    }

    static void finishFirstStep(TypedLesson& lesson)
    {
        lesson.type("silence alertmanager-2 alertname=InstanceDown");
        lesson.runUntil([&] { return lesson.lesson().screen().navigation().destination().has_value(); });
    }

private Q_SLOTS:
    void initTestCase()
    {
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath("settings"));
        qputenv("VISUAL", "true"); // a bare system has no editor
    }

    static void answersEachLine_data()
    {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("expected");
        const auto add = [](const char* lines, const char* expected) { QTest::newRow(lines) << lines << expected; };
        add("slience", "There is no command “slience”. Did you mean “silence”?");
        add("stop alertmanger-1", "Did you mean “alertmanager-1”?");
        add("silences webhook", "does not work on webhook. Choose one of: alertmanager-1, alertmanager-2.");
        add("silence", "Write it so: silence NODE MATCHER");
        add("silence alertmanager-1 job=~(", "In “job=~(”");
        add("silence alertmanager-1 job=a 0s", "needs a matcher, and a duration");
        add("silence alertmanager-1 job=a --duration=1h", "takes no flags");
        add("silence alertmanager-1 job=~.*", "alertmanager-1 refuses that:");
        add(R"(silence alertmanager-1 {job="a b", zone!~"x{1,2}"} 5m on call;silences alertmanager-1)",
            R"({job="a b", zone!~"x{1,2}"} [active] on call)");
        add("silence alertmanager-1 InstanceDown", "You created this silence on alertmanager-1.");
        add("silence alertmanager-1 a=1;silence alertmanager-1 b=2;expire alertmanager-1",
            "Name one of these by its ID");
        add("silence alertmanager-1 a=1;silence alertmanager-1 b=2;expire alertmanager-1 b=2",
            R"(expires the silence {b="2"})");
        add("expire alertmanager-1", "alertmanager-1 has no active silence.");
        add("silences.import alertmanager-1 /nonexistent/file", "/nonexistent/file");
        add("stop alertmanager-1;silences alertmanager-1", "alertmanager-1 does not answer: stopped");
        add("pause alertmanager-1;alerts alertmanager-1", "alertmanager-1 does not answer: paused");
        add("stop alertmanager-1", "Type `start alertmanager-1`.");
        add("`peers alertmanager-1`", "alertmanager-2 [position 1]");
        add("fire Disk;wait 10s;decisions alertmanager-1", "[sent]");
        add("fire Disk;wait 10s;notifications", "Disk is firing");
        add("link alertmanager-1 alertmanager-2 loss=2", "“loss=2” is no setting of a link.");
        add("flag alertmanager-2", "--cluster.peer=alertmanager-1:9094");
        add("set alertmanager-1 config.yml route.receiver nobody;reload alertmanager-1", "undefined receiver");
        add("set alertmanager-1 config.yml route.receiver x;reload alertmanager-1",
            "Type `edit alertmanager-1 config.yml` to correct it.");
        add("edit alertmanager-1", "The editor has ended with 127, so the file stays as it was.");
        add("edit webhook", "webhook has no files.");
        add("1", "There is no open question.");
        add("amtool silence query", "`!amtool …`");
        add("!missing-amtool alert query", "Without them, use `alerts NODE`");
        add("try", "The real tools need real sockets.");
        add("production", "amtool --alertmanager.url=");
        add("help expire", "expire NODE [ID] Ends a silence.");
        add("speed nan", "speed needs a factor from 0.1 to 50.");
        add("task", "Step 1 of 4");
        add("silence alertmanager-1 a=\033[2J;silences alertmanager-1", "[2J");
    }

    static void answersEachLine()
    {
        QFETCH(const QString, lines);
        QFETCH(const QString, expected);
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("silence-sync")});
        QString said;
        for (const auto& line : lines.split(';'))
            said = lesson.type(line.toStdString(), line.startsWith("wait") ? 10s : 2500ms);
        VERIFY_SAYS(said, expected);
        QVERIFY(!said.contains('\033'));
    }

    static void printsNothingWhileNothingHappens()
    {
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("watchdog")});
        lesson.runUntil([] { return false; }, 3min); // hints and first heartbeats
        const auto rowCount = lesson.rows().size();
        lesson.runUntil([] { return false; }, 2min);
        QCOMPARE(lesson.textSince(rowCount), "");
        lesson.type("events on");
        lesson.runUntil([] { return false; }, 30s);
        VERIFY_SAYS(lesson.textSince(rowCount), "notification");
    }

    static void asksBeforeAHintCostsPoints()
    {
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("silence-sync")});
        const auto hintCost = [&] { return lesson.session().snapshot().guide.hintCost; };
        const auto first = lesson.type("hint");
        QVERIFY2(first.startsWith("Hint: ") && !first.contains('*'), qPrintable(first));
        VERIFY_SAYS(lesson.type("hint"), "The next hint costs 5 points.");
        QCOMPARE(lesson.type("no"), "");
        QCOMPARE(hintCost(), 0);
        lesson.type("hint");
        VERIFY_SAYS(lesson.type("yes"), "Hint: Use one matcher only");
        QCOMPARE(hintCost(), 5);
    }

    static void comparesPredictionsWithTheResult()
    {
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("lose-one-prometheus")});
        VERIFY_SAYS(lesson.type("99"), "Type a number from 0 to 10.");
        lesson.type("4");
        VERIFY_SAYS(lesson.type("answer one"), "Type a number of seconds");
        lesson.type("8s");
        VERIFY_SAYS(lesson.type("hint"), "This step is done. Press Enter first.");
        lesson.type("");
        lesson.type("stop prometheus-2");
        QVERIFY(lesson.runUntil([&] { return lesson.textSince().contains("Only one sent it"); }));
        VERIFY_SAYS(lesson.textSince(), "Result: 1. You said 4.");
        VERIFY_SAYS(lesson.textSince(), "You said 8 s. That was");
        VERIFY_SAYS(lesson.textSince(), "The delay: ");
        VERIFY_SAYS(lesson.type("query prometheus-1 'count(up == 0)'"), "{} 1");
        VERIFY_SAYS(lesson.type("query prometheus-1 up{"), "parse error");
        VERIFY_SAYS(lesson.type("samples"), "✖");
        VERIFY_SAYS(lesson.type("why"), "notified once");
    }

    static void printsNotificationsThatArriveAtTheSameMoment()
    {
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("build-a-pair")});
        const auto said = lesson.type("stop app", 20s);
        QCOMPARE(said.count("◆ webhook: AppDown"), 2);
        VERIFY_SAYS(lesson.type("reload prometheus-1"), "prometheus-1 reloads its configuration");
        QVERIFY(!lesson.type("restart alertmanager-1", 1s).contains("reloads"));
        VERIFY_SAYS(lesson.type("status"), "alertmanager-1: settling");
    }

    static void refusesAForbiddenMoveAndUndoesAnAllowedOne()
    {
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("page-twice")});
        const auto moveCount = [&] { return lesson.session().snapshot().guide.steps.front().moves.value().count; };
        VERIFY_SAYS(lesson.type("stop app"), "do not allow that");
        QCOMPARE(moveCount(), 0);
        lesson.type("kill alertmanager-1");
        QCOMPARE(moveCount(), 1);
        lesson.lesson().enter("undo");
        QCOMPARE(moveCount(), 0);
    }

    static void continuesTheStoredProgress()
    {
        const auto folder = TypedLesson::courseLab("silence-sync");
        {
            TypedLesson lesson({.labFolder = folder, .progressId = "silence-sync"});
            finishFirstStep(lesson);
        }
        QCOMPARE(halab::app::LabProgress::load("silence-sync").score, 45);
        TypedLesson lesson({.labFolder = folder, .resume = halab::app::SavedRuns::load("silence-sync").value()});
        VERIFY_SAYS(lesson.textSince(), "Step 2 of 4");
        QVERIFY(!lesson.textSince().contains("Step 1 of 4"));
        QCOMPARE(lesson.session().runner().score(), 45);
    }

    static void storesEditsOnlyForTheirOwner()
    {
        const QTemporaryDir data;
        qputenv("XDG_DATA_HOME", data.path().toUtf8());
        const auto folder = TypedLesson::courseLab("watch-the-watchers");
        {
            TypedLesson lesson({.labFolder = folder, .progressId = "edited"});
            lesson.type("set prometheus-1 rules.yml groups.0.name hunter2");
        }
        const auto saved = halab::app::SavedRuns::load("edited").value_or(halab::lab::SavedRun());
        QVERIFY(!toJson(saved).contains("hunter2"));
        const auto permissions = QFile::permissions(data.filePath("halab/edits/edited.json"));
        QVERIFY(
            permissions.testFlag(QFile::ReadOwner) && !permissions.testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
        TypedLesson lesson({.labFolder = folder, .resume = saved});
        VERIFY_SAYS(lesson.textSince(), "Your files and flags are back.");
        VERIFY_SAYS(lesson.type("show prometheus-1 rules.yml"), "hunter2");
    }

    static void chartsKeepAShortOutage()
    {
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("two-histories")});
        lesson.type("stop app", 3s);
        lesson.type("start app", 8min);
        VERIFY_SAYS(lesson.type("plot prometheus-2 up"), "▁█");
        VERIFY_SAYS(lesson.type("samples"), "✖●");
        QVERIFY(!lesson.type("plot prometheus-2 up last 1m").contains("▁█"));
        VERIFY_SAYS(lesson.type("samples 1m"), "The last 60 s.");
        VERIFY_SAYS(lesson.type("samples soon"), "Give a range");
    }

    void namesTheCommandsOfALabWithoutActions()
    {
        namespace lt = halab::test::lab;
        const auto text = lt::with(lt::smallLab(), "Stop the hook within", "Click **hook**, then *Stop*, within");
        TypedLesson lesson({.labFolder = writeLab(text), .timing = "fast"});
        VERIFY_SAYS(
            lesson.textSince(), "Click hook, then Stop, within two seconds. Commands for this step: `stop NODE`.");
        lesson.type("stop hook", 1s);
        lesson.type("");
        VERIFY_SAYS(lesson.type("it sang"), "✖ it sang No. Try another answer.");
        VERIFY_SAYS(lesson.type("it stopped"), "Indeed.");
    }

    static void hintRevealsTheLineToRepair()
    {
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("killed-by-a-probe")});
        auto& session = lesson.session();
        while (!session.runner().step()->kind.judgesEdits)
            QVERIFY(session.skipStep());
        lesson.lesson().update();
        while (lesson.lesson().screen().navigation().destination())
            lesson.type("");
        QVERIFY(session.snapshot().guide.formDefaults.settings.empty());
        for (std::size_t i = 0; i < session.runner().step()->hints.size(); ++i)
            if (lesson.type("hint").contains("Go on?"))
                lesson.type("yes");
        QVERIFY(!session.snapshot().guide.formDefaults.settings.empty());
        VERIFY_SAYS(lesson.textSince(), "kubernetes, statefulset.yaml, line ");
    }

    static void completesCommandsNodesFilesAndFlags_data()
    {
        QTest::addColumn<QString>("lineStart");
        QTest::addColumn<QString>("offered");
        QTest::addColumn<QString>("notOffered");
        QTest::newRow("command") << ""
                                 << "silence"
                                 << "apply";
        QTest::newRow("node") << "silence "
                              << "alertmanager-2"
                              << "webhook";
        QTest::newRow("second node") << "partition webhook "
                                     << "alertmanager-1"
                                     << "stop";
        QTest::newRow("file") << "edit alertmanager-1 "
                              << "config.yml"
                              << "webhook";
        QTest::newRow("flag") << "flag alertmanager-2 "
                              << "cluster.peer="
                              << "config.yml";
    }

    static void completesCommandsNodesFilesAndFlags()
    {
        QFETCH(const QString, lineStart);
        QFETCH(const QString, offered);
        QFETCH(const QString, notOffered);
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("silence-sync")});
        const auto words = lesson.lesson().complete(lineStart.toStdString());
        QCOMPARE(std::ranges::count(words, offered.toStdString()), 1);
        QCOMPARE(std::ranges::count(words, notOffered.toStdString()), 0);
    }

    static void fitsEveryWidth_data()
    {
        QTest::addColumn<int>("columns");
        for (const int columns : {20, 40, 61, 200})
            QTest::addRow("%d", columns) << columns;
    }

    static void fitsEveryWidth()
    {
        QFETCH(const int, columns);
        TypedLesson lesson({.labFolder = TypedLesson::courseLab("lose-one-prometheus"), .columns = columns});
        for (const char* line :
            {"1", "8", "", "stop prometheus-2", "help", "faults", "nodes", "status", "samples", "targets prometheus-1",
                "plot prometheus-1 up", "log prometheus-1", "events", "decisions alertmanager-1"})
            lesson.type(line, 2s);
        for (const auto& row : lesson.rows())
            QVERIFY2(halab::displayWidth(row.toStdString()) <= columns, qPrintable(row));
    }
};

HALAB_TEST(LessonTest, "lesson")
#include "lesson_test.moc"
