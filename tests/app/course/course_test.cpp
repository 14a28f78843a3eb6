// Tests the course on the start page: the suggested next exercise, mouse and keyboard navigation, search and layout.

#include "app/course/course_folder.h"
#include "app/sample_snapshot.h"
#include "common/progress/saved_runs.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/course_list.h"
#include "gui/learn/course/exercise_row.h"
#include "gui/shell/home_page.h"
#include "gui/teach/classroom/plan/plan_dialog.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QAccessible>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

using namespace halab;
using namespace halab::app;
using test::CourseFolder;
using test::LabWindow;
using test::saveFinishedProgress;
using test::savePartialProgress;
using test::Student;

namespace {

ExerciseRow* rowOf(const Student& student, const char* id)
{
    return student.find<ExerciseRow>(QStringLiteral("lab:") + QString::fromLatin1(id));
}

/// Returns the IDs of the listed exercises in order, separated by spaces.
QString listedExerciseIds(LabWindow& lab)
{
    QStringList ids;
    for (const auto* row : lab.window().homePage()->findChild<CourseList*>()->visibleRows())
        ids << row->lab().id;
    return ids.join(u' ');
}

QString focusedObjectName()
{
    return QApplication::focusWidget() ? QApplication::focusWidget()->objectName() : QString();
}

} // namespace

class CourseTest : public QObject {
    Q_OBJECT

    std::unique_ptr<CourseFolder> m_course;

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        m_course = std::make_unique<CourseFolder>();
    }
    void init() { QSettings().clear(); }

    void firstVisitOffersFirstExercise()
    {
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        QVERIFY(student.find<QLabel>(QStringLiteral("done")) == nullptr); // there is nothing to count yet
        lab.pictures(QStringLiteral("course-first"));
        lab.window().resize(1024, 640);
        lab.pictures(QStringLiteral("course-first-small"));
        QCOMPARE(focusedObjectName(), QStringLiteral("continue"));
        student.key(Qt::Key_Return);
        QVERIFY(lab.window().isInLab());
        QCOMPARE(lab.window().windowTitle(), QStringLiteral("A silence travels — HA Lab"));
    }

    void showsCourseProgress()
    {
        saveFinishedProgress(QStringLiteral("silence-sync"), 100);
        saveFinishedProgress(QStringLiteral("lose-one-prometheus"), 95);
        saveFinishedProgress(QStringLiteral("three-ways-to-leave"), 87);
        savePartialProgress(QStringLiteral("split-brain"), 35, QStringLiteral("Cut the link"));
        QSettings().setValue(QStringLiteral("progress/lastAt"), QDateTime::currentDateTime().addDays(-2));
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        QCOMPARE(student.find<QLabel>(QStringLiteral("done"))->text(), QStringLiteral("3 of 24 done"));
        QCOMPARE(student.find<QLabel>(QStringLiteral("points"))->text(), QStringLiteral("317 of 2,400 points"));
        const auto accessibleNameOf = [&](const char* id) { return rowOf(student, id)->accessibleName(); };
        QCOMPARE(
            accessibleNameOf("lose-one-prometheus"), QStringLiteral("2, Lose one Prometheus, done, 95 of 100 points"));
        QCOMPARE(
            accessibleNameOf("when-will-it-ring"), QStringLiteral("4, When will it ring?, beginner, 8 minutes, next"));
        QCOMPARE(accessibleNameOf("tell-every-one"), QStringLiteral("5, Tell every Alertmanager, operator, 9 minutes"));
        QCOMPARE(accessibleNameOf("split-brain"),
            QStringLiteral("9, Two halves, two messages, operator, 9 minutes, started, 35 of 100 points"));
        lab.pictures(QStringLiteral("course"));
        lab.window().resize(1024, 640);
        lab.pictures(QStringLiteral("course-small"));
        lab.window().resize(1920, 1080);
        lab.picture(QStringLiteral("course-large"));
        student.click(rowOf(student, "watchdog")); // nothing is locked
        QVERIFY(lab.window().isInLab());
    }

    /// The start page suggests an unfinished exercise for one day after the student left it. If there is no saved run
    /// to resume, the button says "Start over". Starting over keeps the best score.
    void suggestsRecentlyAbandonedExercise()
    {
        saveFinishedProgress(QStringLiteral("silence-sync"), 100);
        savePartialProgress(QStringLiteral("watchdog"), 75, QStringLiteral("Stop the beat"));
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        QCOMPARE(student.find<QPushButton>(QStringLiteral("continue"))->text(), QStringLiteral("Start over"));
        lab.pictures(QStringLiteral("course-left"));
        student.click(student.find(QStringLiteral("continue")));
        QVERIFY(lab.window().isInLab());
        QCOMPARE(lab.window().windowTitle(), QStringLiteral("The alert that must never stop — HA Lab"));
        LabProgress{.score = 0, .finished = false, .step = QStringLiteral("Predict")}.save(QStringLiteral("watchdog"));
        QCOMPARE(LabProgress::load(QStringLiteral("watchdog")).score, 75);
        const auto now = QDateTime::currentDateTime();
        QCOMPARE(LabProgress::recentUnfinishedLabId(now.addSecs(3600)), QStringLiteral("watchdog"));
        QCOMPARE(LabProgress::recentUnfinishedLabId(now.addDays(2)), QString());
    }

    /// In the data rows, `x` stands for an abandoned run and `f` for a finished one. Each letter is followed by that
    /// run's score.
    void combinesScoresOfSeveralRuns_data()
    {
        QTest::addColumn<QString>("runs");
        QTest::addColumn<int>("score");
        QTest::addColumn<bool>("isFinished");
        QTest::addColumn<bool>("isPassed");
        QTest::newRow("given up") << "x56" << 56 << false << false;
        QTest::newRow("given up, with fewer") << "x56 x10" << 56 << false << false;
        QTest::newRow("given up, then finished with fewer") << "x56 f50" << 50 << true << false;
        QTest::newRow("finished, then begun again") << "f50 x60" << 50 << true << false;
        QTest::newRow("finished better") << "f50 f80 x90 f75" << 80 << true << true;
    }
    void combinesScoresOfSeveralRuns()
    {
        QFETCH(QString, runs);
        const auto lab = QStringLiteral("ghost");
        for (const auto& run : runs.split(u' '))
            LabProgress{.score = run.mid(1).toInt(), .finished = run[0] == u'f', .step = {}}.save(lab);
        const auto stored = LabProgress::load(lab);
        QTEST(stored.score, "score");
        QTEST(stored.finished, "isFinished");
        QTEST(stored.isPassed(), "isPassed");
    }

    /// Progress saved by the first release of HA Lab still loads, although it has no timestamp.
    void loadsProgressSavedByFirstRelease()
    {
        QSettings settings;
        settings.setValue(QStringLiteral("progress/silence-sync/score"), 100);
        settings.setValue(QStringLiteral("progress/silence-sync/finished"), true);
        settings.setValue(QStringLiteral("progress/silence-sync/step"), QString());
        settings.setValue(QStringLiteral("progress/lose-one-prometheus/score"), 40);
        settings.setValue(QStringLiteral("progress/lose-one-prometheus/finished"), false);
        settings.setValue(QStringLiteral("progress/lose-one-prometheus/step"), QStringLiteral("Exactly one, and why"));
        settings.setValue(QStringLiteral("progress/last"), QStringLiteral("lose-one-prometheus"));
        settings.setValue(QStringLiteral("timing"), QStringLiteral("workshop"));
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        QCOMPARE(student.find<QLabel>(QStringLiteral("points"))->text(), QStringLiteral("140 of 2,400 points"));
        QCOMPARE(student.find<QPushButton>(QStringLiteral("continue"))->text(), QStringLiteral("Start over"));
        QCOMPARE(lab.window().homePage()->timing(), QStringLiteral("workshop"));
    }

    void suggestsLowestScoreWhenAllAreDone()
    {
        for (const auto& exercise : CourseFolder::sampleExercises())
            saveFinishedProgress(QString::fromLatin1(exercise.id), QByteArray(exercise.id) == "ghost" ? 72 : 96);
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        QCOMPARE(student.find<QPushButton>(QStringLiteral("continue"))->text(), QStringLiteral("Play again"));
        QVERIFY(rowOf(student, "ghost")->accessibleName().endsWith(QStringLiteral("72 of 100 points, next")));
        lab.pictures(QStringLiteral("course-done"));
    }

    /// Adding labs to the course must not change the numbers or the completion of exercises 1 to 24. Users refer to
    /// these exercises by number, and may have finished them all.
    void originalExercisesKeepTheirNumbers()
    {
        const CourseFolder course;
        course.addRemainingLabs();
        for (const auto& exercise : CourseFolder::sampleExercises())
            saveFinishedProgress(QString::fromLatin1(exercise.id), 100);
        LabWindow lab({1440, 900}, course.path());
        Student student(lab.window());
        int number = 0;
        for (const auto& exercise : CourseFolder::sampleExercises())
            QCOMPARE(rowOf(student, exercise.id)->lab().numberLabel(), QString::number(++number));
        QCOMPARE(rowOf(student, "killed-by-a-probe")->lab().numberLabel(), QStringLiteral("25"));
        QCOMPARE(rowOf(student, "hole-in-the-store")->lab().numberLabel(), QStringLiteral("C8"));
        QCOMPARE(student.find<QLabel>(QStringLiteral("done"))->text(), QStringLiteral("24 of 30 done"));
        QCOMPARE(student.find<QLabel>(QStringLiteral("points"))->text(), QStringLiteral("2,400 of 3,000 points"));
        const auto labels = rowOf(student, "page-twice")->parentWidget()->findChildren<QLabel*>();
        QVERIFY(
            std::ranges::any_of(labels, [](const QLabel* label) { return label->text() == u"4 of 4 exercises done"; }));
        QCOMPARE(lab.window().labOpener().nextExercise()->id,
            QStringLiteral("fewest-lines")); // not back to the first chapter
        const auto labelsAfterOpening = [&](const char* id) {
            lab.window().openLab(QString::fromLatin1(id), {});
            QStringList texts;
            for (const auto* label : lab.window().findChildren<QLabel*>())
                texts << label->text().section(u',', 0, 0);
            return texts;
        };
        QVERIFY(labelsAfterOpening("lose-an-alert").contains(u"Challenge 2 of 8"));
        QVERIFY(labelsAfterOpening("tell-every-one").contains(u"Exercise 5 of 30"));
        saveFinishedProgress(QStringLiteral("page-twice"), 100);
        lab.window().goHome();
        QCOMPARE(student.find<QLabel>(QStringLiteral("challenges"))->text(), QStringLiteral("Challenges: 1 of 8"));
        QCOMPARE(student.find<QLabel>(QStringLiteral("done"))->text(), QStringLiteral("24 of 30 done"));
    }

    void totalsAppearWithTheFirstCountedPoints()
    {
        saveFinishedProgress(QStringLiteral("why-two"), 100);
        LabWindow lab({1440, 900});
        const auto* points = lab.window().findChild<HomePage*>()->findChild<QLabel*>(QStringLiteral("points"));
        QVERIFY(points->isHidden());
        saveFinishedProgress(QStringLiteral("silence-sync"), 80);
        lab.window().openLab(QStringLiteral("why-two"), {});
        lab.window().goHome();
        QVERIFY(!points->isHidden());
        QCOMPARE(points->text(), QStringLiteral("80 of 3,000 points"));
    }

    void trackFiltersExercises()
    {
        const CourseFolder course;
        course.addRemainingLabs();
        const auto oneHourTrack = QStringLiteral("silence-sync lose-one-prometheus tell-every-one split-brain");
        saveFinishedProgress(QStringLiteral("silence-sync"), 100);
        saveFinishedProgress(QStringLiteral("lose-one-prometheus"), 100);
        {
            LabWindow lab({1440, 900}, course.path());
            Student student(lab.window());
            student.click(student.find(QStringLiteral("tab:advanced")));
            student.click(student.find(QStringLiteral("tab:way-hour"))); // replaces the level filter
            QCOMPARE(listedExerciseIds(lab), oneHourTrack);
        }
        LabWindow lab({1440, 900}, course.path()); // the selection persists
        Student student(lab.window());
        QCOMPARE(listedExerciseIds(lab), oneHourTrack);
        const auto about = student.find<WrapLabel>("description", student.find("track"))->text();
        QVERIFY2(about.endsWith(u"31 min on your own, 1 h in a class. You have done 2 of 4."), qPrintable(about));
        QVERIFY(rowOf(student, "tell-every-one")->accessibleName().endsWith(u"next"));
        auto* search = student.find<QLineEdit>(QStringLiteral("search"));
        search->setText(QStringLiteral("safe-drain"));
        QCOMPARE(listedExerciseIds(lab), QStringLiteral("safe-drain"));
        search->clear();
        lab.window().openLab(QStringLiteral("one-label-too-many"), {});
        QCOMPARE(lab.window().labOpener().nextExercise()->id, QStringLiteral("split-brain"));
        for (const auto& id : oneHourTrack.split(u' '))
            saveFinishedProgress(id, 100);
        lab.window().goHome();
        QCOMPARE(student.find(QStringLiteral("continue"))->accessibleDescription(),
            QStringLiteral(
                "You have finished the exercises that you chose. Next in the course: Stopped, crashed, asleep"));
        student.click(student.find(QStringLiteral("tab:advanced"))); // replaces the track filter
        QVERIFY(lab.window().homePage()->trackLabIds().isEmpty());
    }

    /// Choosing a track replaces the day plan's items with those of the track. An item that has already started stays
    /// in the plan and is not added twice.
    void trackPrefillsDayPlan()
    {
        DayPlan plan;
        plan.begin(QStringLiteral("silence-sync"), 5, QDateTime::currentDateTime());
        plan.add({.lab = QStringLiteral("ghost"), .minutes = 10});
        const auto course = readCourseInfo(LabWindow::labs());
        PlanDialog dialog(course, plan);
        dialog.show();
        auto* trackBox = dialog.findChild<QComboBox*>(QStringLiteral("planWay"));
        const auto planned = [&] {
            QStringList items;
            const auto currentPlan = dialog.plan();
            for (const auto& item : currentPlan.items())
                items << item.lab + u':' + QString::number(item.minutes);
            return items.join(u' ');
        };
        QTest::keyClick(trackBox, Qt::Key_Down);
        QCOMPARE(trackBox->currentText(), QStringLiteral("Main path"));
        QTest::keyClick(trackBox, Qt::Key_Down);
        QVERIFY2(planned().startsWith(u"silence-sync:5 lose-one-prometheus:13 "), qPrintable(planned()));
        QVERIFY2(planned().endsWith(u" split-brain:16") && !planned().contains(u"ghost"), qPrintable(planned()));
        QTest::keyClick(trackBox, Qt::Key_End);
        QCOMPARE(trackBox->currentText(), QStringLiteral("Two days, day 2"));
        QVERIFY2(planned().startsWith(u"silence-sync:5 rolling-upgrade:19 "), qPrintable(planned()));
        QVERIFY2(planned().contains(u" :60"), qPrintable(planned()));
        test::saveScreenshot(dialog, QStringLiteral("course-plan-from-a-way"));
    }

    /// Checks that the start page lists as many exercises as there are lab folders. Also saves screenshots of the real
    /// course.
    void listsEveryBuiltInLab()
    {
        saveFinishedProgress(QStringLiteral("silence-sync"), 100);
        saveFinishedProgress(QStringLiteral("page-twice"), 90);
        LabWindow lab({1440, 1400});
        Student student(lab.window());
        QCOMPARE(listedExerciseIds(lab).split(u' ').size(), halab::test::guidedLabs().size());
        lab.pictures(QStringLiteral("course-real"));
        lab.window().resize(1024, 640);
        student.click(student.find(QStringLiteral("tab:way-half-day")));
        lab.pictures(QStringLiteral("course-real-way"));
    }

    void choosesSuggestedExercise_data()
    {
        QTest::addColumn<QString>(
            "marks"); // One character per exercise: d done, b begun, B begun and last open, - untouched, c challenge.
        QTest::addColumn<QString>("level");
        QTest::addColumn<int>("expectedReason");
        QTest::addColumn<int>("expectedIndex");
        const auto addRow = [](const char* name, const char* marks, const char* level, LabRecommendation::Reason reason,
                                int index) { QTest::newRow(name) << marks << level << int(reason) << index; };
        using Why = LabRecommendation::Reason;
        addRow("no labs", "", "", Why::NoExercise, -1);
        addRow("nothing done", "----", "", Why::FirstExercise, 0);
        addRow("nothing done, an expert", "----", "advanced", Why::FirstExercise, 3);
        addRow("first done", "d---", "", Why::NextUnfinished, 1);
        addRow("begun, but another day", "d-b-", "", Why::NextUnfinished, 1);
        addRow("left in the middle", "d-B-", "", Why::Resume, 2);
        addRow("the level is done", "d---", "beginner", Why::BeyondSelection, 1);
        addRow("a challenge", "dc--", "", Why::NextUnfinished, 1);
        addRow("a challenge that was passed over", "dcd-", "", Why::NextUnfinished, 3);
        addRow("nothing is left but a challenge", "dcdd", "", Why::NextUnfinished, 1);
        addRow("all done", "dddd", "", Why::ImproveScore, 3);
        addRow("all done, a beginner", "dddd", "beginner", Why::ImproveScore, 0);
    }
    void choosesSuggestedExercise()
    {
        QFETCH(QString, marks);
        QFETCH(QString, level);
        const QStringList levels{QStringLiteral("beginner"), QStringLiteral("intermediate"),
            QStringLiteral("intermediate"), QStringLiteral("advanced")};
        QList<LabInfo> labs;
        QList<LabProgress> progress;
        QString lastOpenId;
        for (const QChar mark : marks) {
            LabInfo lab;
            lab.id = QString::number(labs.size());
            lab.origin = LabInfo::Origin::Course;
            lab.level = levels[labs.size()];
            lab.isChallenge = mark == u'c';
            if (mark == u'B')
                lastOpenId = lab.id;
            const int points = mark == u'd' ? 100 - int(labs.size()) : mark == u'-' || lab.isChallenge ? -1 : 10;
            progress << LabProgress{.score = points, .finished = mark == u'd', .step = {}};
            labs << lab;
        }
        const auto next = recommendLab(labs, progress, level, lastOpenId);
        QTEST(int(next.reason), "expectedReason");
        QTEST(next.labIndex, "expectedIndex");
    }

    void advancesToNextUnfinishedExercise()
    {
        saveFinishedProgress(QStringLiteral("watchdog"), 80);
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        QCOMPARE(lab.window().labOpener().nextExercise()->id, QStringLiteral("silence-sync"));
        lab.window().openLab(QStringLiteral("ill-pager"), QStringLiteral("workshop"));
        QCOMPARE(lab.window().labOpener().nextExercise()->id, QStringLiteral("split-brain")); // the watchdog is done
        student.key(Qt::Key_Right, Qt::AltModifier);
        QCOMPARE(lab.window().windowTitle(), QStringLiteral("Two halves, two messages — HA Lab"));
        QCOMPARE(lab.window().controller().options().timing, std::string("workshop"));
        lab.window().openLab(QStringLiteral("build-a-pair"), {});
        QCOMPARE(lab.window().labOpener().nextExercise()->id, QStringLiteral("silence-sync")); // wraps around
        for (const auto& exercise : CourseFolder::sampleExercises())
            saveFinishedProgress(QString::fromLatin1(exercise.id), 90);
        QVERIFY(!lab.window().labOpener().nextExercise());
        student.key(Qt::Key_Right, Qt::AltModifier);
        QVERIFY(!lab.window().isInLab());
    }

    /// Clicking an exercise's row on the start page behaves like the Continue button.
    void clickingRowResumesSavedRun()
    {
        LabProgress{.score = 10, .finished = false, .step = QStringLiteral("Stop one")}.save(
            QStringLiteral("silence-sync"));
        SavedRuns::save(QStringLiteral("silence-sync"), test::sampleGuide(), "workshop");
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        const auto resumed = [&] { return lab.window().controller().options().resume.steps.size(); };
        const auto* row = rowOf(student, "silence-sync");
        QVERIFY2(row->toolTip().startsWith(QStringLiteral("Continues where you stopped: Stop one")),
            qPrintable(row->toolTip()));
        student.click(rowOf(student, "silence-sync"));
        QCOMPARE(resumed(), std::size_t{1});
        QCOMPARE(lab.window().controller().options().timing, std::string("workshop"));
        lab.window().goHome();
        student.click(rowOf(student, "ghost")); // has no saved run
        QCOMPARE(resumed(), std::size_t{0});
        QCOMPARE(lab.window().controller().options().timing, std::string("classroom"));
    }

    void keepsSavedRunWithMoreProgress()
    {
        const auto id = QStringLiteral("silence-sync");
        const auto savedStepCount = [&] { return SavedRuns::load(id)->steps.size(); };
        auto further = test::sampleGuide(), behind = further, begun = further;
        further.steps[1].state = lab::StepState::Passed;
        begun.steps[0].state = lab::StepState::Current;
        QVERIFY(SavedRuns::save(id, begun, "classroom")); // no run is saved yet
        QVERIFY(!SavedRuns::load(id));
        QVERIFY(SavedRuns::save(id, further, "classroom"));
        for (const auto& guide : {begun, behind}) {
            QVERIFY(!SavedRuns::save(id, guide, "classroom"));
            QCOMPARE(savedStepCount(), std::size_t{2});
        }
        QVERIFY(!SavedRuns::save(id, begun, "classroom", 0, true));
        QCOMPARE(savedStepCount(), std::size_t{2});
        QVERIFY(SavedRuns::save(id, behind, "classroom", 0, true));
        QCOMPARE(savedStepCount(), std::size_t{1});
    }

    /// A lab opens with the timing profile selected on the start page, unless openLab() is given a profile, such as
    /// "workshop".
    void usesTimingSelectedOnStartPage()
    {
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        const auto timing = [&] { return lab.window().controller().options().timing; };
        lab.window().openLab(QStringLiteral("silence-sync"), {});
        QCOMPARE(timing(), std::string("classroom"));
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("workshop"));
        QCOMPARE(timing(), std::string("workshop"));
        lab.window().goHome();
        auto* box = student.find<QComboBox>(QStringLiteral("timing"));
        box->setFocus(Qt::TabFocusReason);
        student.key(box->currentIndex() == 0 ? Qt::Key_Down : Qt::Key_Up);
        QCOMPARE(lab.window().homePage()->timing(), QStringLiteral("workshop"));
        lab.window().openLab(QStringLiteral("silence-sync"), {});
        QCOMPARE(timing(), std::string("workshop"));
    }

    void pressedRowStaysUnderThePointer()
    {
        LabWindow lab({1366, 768}, m_course->path());
        Student student(lab.window());
        const auto* bar = lab.window().homePage()->findChild<QScrollArea*>()->verticalScrollBar();
        QVERIFY(student.waitFor([&] { return bar->maximum() > 0; }));
        rowOf(student, "build-a-pair")->setFocus(Qt::MouseFocusReason);
        QCOMPARE(bar->value(), 0);
    }

    void supportsKeyboardNavigation()
    {
        saveFinishedProgress(QStringLiteral("silence-sync"), 100);
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        QCOMPARE(focusedObjectName(), QStringLiteral("continue"));
        QStringList tabOrder;
        for (int i = 0; i < 20 && !focusedObjectName().startsWith(QStringLiteral("lab:")); ++i) {
            student.key(Qt::Key_Tab);
            tabOrder << focusedObjectName();
        }
        QCOMPARE(tabOrder.join(u' '),
            QStringLiteral("buildCluster openCluster chooseExport chooseTalk tab:all search lab:lose-one-prometheus"));
        const auto verifyKeyMovesTo = [&](Qt::Key key, const char* to) {
            student.key(key);
            QCOMPARE(focusedObjectName(), QStringLiteral("lab:") + QString::fromLatin1(to));
        };
        verifyKeyMovesTo(Qt::Key_Down, "three-ways-to-leave");
        verifyKeyMovesTo(Qt::Key_Right, "ill-pager");
        verifyKeyMovesTo(Qt::Key_Down, "watchdog");
        verifyKeyMovesTo(Qt::Key_Down, "split-brain"); // into the next chapter
        verifyKeyMovesTo(Qt::Key_Up, "watchdog");
        verifyKeyMovesTo(Qt::Key_Right, "ghost"); // that chapter has only three exercises
        verifyKeyMovesTo(Qt::Key_Left, "ill-pager");
        verifyKeyMovesTo(Qt::Key_End, "build-a-pair");
        verifyKeyMovesTo(Qt::Key_Down, "build-a-pair");
        auto* scroll = lab.window().homePage()->findChild<QScrollArea*>();
        const auto* last = rowOf(student, "build-a-pair");
        QVERIFY(scroll->viewport()->rect().contains(QRect(last->mapTo(scroll->viewport(), QPoint()), last->size())));
        lab.picture(QStringLiteral("course-keyboard"));
        verifyKeyMovesTo(Qt::Key_Home, "silence-sync");
        student.key(Qt::Key_Tab);
        QCOMPARE(QApplication::focusWidget(), student.find("presentLab", rowOf(student, "silence-sync")));
        student.key(Qt::Key_Backtab, Qt::ShiftModifier);
        QCOMPARE(focusedObjectName(), QStringLiteral("lab:silence-sync")); // Tab returns to the last focused row
        student.key(Qt::Key_Return);
        QVERIFY(lab.window().isInLab());
    }

    void searchFiltersExercises()
    {
        saveFinishedProgress(QStringLiteral("silence-sync"), 100);
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        student.key(Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(focusedObjectName(), QStringLiteral("search"));
        student.type(QStringLiteral("Frobnication-TIMEOUT"));
        QCOMPARE(listedExerciseIds(lab), QStringLiteral("ill-pager ghost"));
        QCOMPARE(rowOf(student, "ghost")->lab().number, 11); // it keeps its number
        lab.pictures(QStringLiteral("course-search"));
        student.key(Qt::Key_Down);
        QCOMPARE(focusedObjectName(), QStringLiteral("lab:ill-pager"));
        student.key(Qt::Key_Down);
        QCOMPARE(focusedObjectName(), QStringLiteral("lab:ghost"));
        student.key(Qt::Key_F, Qt::ControlModifier);
        student.type(QStringLiteral("kafka")); // replaces the previous query
        QCOMPARE(listedExerciseIds(lab), QString());
        QCOMPARE(
            student.find<QLabel>(QStringLiteral("nothing"))->text(), QStringLiteral("No exercise found for “kafka”."));
        lab.pictures(QStringLiteral("course-nothing"));
        student.key(Qt::Key_Escape);
        QCOMPARE(listedExerciseIds(lab).split(u' ').size(), 24);
        student.type(QStringLiteral("storage.path")); // occurs in every configuration, but in no text
        QCOMPARE(listedExerciseIds(lab).split(u' ').size(), 24);
        lab.picture(QStringLiteral("course-search-configuration"));
        student.type(QStringLiteral(" kafka"));
        student.click(student.find(QStringLiteral("showAll")));
        QCOMPARE(listedExerciseIds(lab).split(u' ').size(), 24);
        QCOMPARE(student.find<QLineEdit>(QStringLiteral("search"))->text(), QString());
    }

    void filtersByLevelAndRemembersIt()
    {
        saveFinishedProgress(QStringLiteral("silence-sync"), 100);
        {
            LabWindow lab({1440, 900}, m_course->path());
            Student student(lab.window());
            student.click(student.find(QStringLiteral("tab:advanced")));
            QCOMPARE(listedExerciseIds(lab),
                QStringLiteral("ghost false-all-clear two-opinions name-the-cause build-a-pair"));
            lab.pictures(QStringLiteral("course-experts"));
            student.click(student.find(QStringLiteral("continue")));
            QCOMPARE(lab.window().windowTitle(), QStringLiteral("The alert that came back — HA Lab"));
        }
        LabWindow again({1440, 900}, m_course->path()); // the level persists
        QCOMPARE(again.window().homePage()->level(), QStringLiteral("advanced"));
        Student student(again.window());
        student.click(student.find(QStringLiteral("tab:all")));
        QCOMPARE(listedExerciseIds(again).split(u' ').size(), 24);
    }

    /// A lab that course.yaml does not name is listed last, under "More exercises".
    void listsUnknownLabUnderMoreExercises()
    {
        const CourseFolder few(2);
        few.add({"my-own", "A title that is so long that it needs more than the one line which all others have got",
            "beginner", 3, "Learn about long titles"});
        LabWindow lab({1440, 900}, few.path());
        Student student(lab.window());
        QCOMPARE(listedExerciseIds(lab), QStringLiteral("silence-sync lose-one-prometheus my-own"));
        QCOMPARE(rowOf(student, "my-own")->parentWidget()->accessibleName(), QStringLiteral("More exercises"));
        QVERIFY(rowOf(student, "my-own")->height() > rowOf(student, "silence-sync")->height());
        lab.pictures(QStringLiteral("course-few"));
        student.click(student.find(QStringLiteral("tab:advanced")));
        QCOMPARE(student.find<QLabel>(QStringLiteral("nothing"))->text(),
            QStringLiteral("There is no exercise for the level “expert” yet."));
    }

    void reportsInvalidCourseFile()
    {
        const CourseFolder course(4);
        course.write(
            QStringLiteral("course.yaml"), "halab: 1\nchapters:\n  - {titel: Foundations, exercises: [watchdog]}\n");
        LabWindow lab({1440, 900}, course.path());
        Student student(lab.window());
        const auto* errorLabel = student.find<QLabel>(QStringLiteral("courseMistake"));
        QVERIFY(errorLabel != nullptr);
        QVERIFY2(errorLabel->text().contains(QStringLiteral("course.yaml:3:")), qPrintable(errorLabel->text()));
        QCOMPARE(listedExerciseIds(lab).split(u' ').size(), 4); // all labs are still listed
        lab.pictures(QStringLiteral("course-mistake"));
    }

    /// The start page must not be cut off on the right in a narrow window. The sizes correspond to windows of 1440×900
    /// and 1024×640 at 200% text size.
    void fitsNarrowWindows()
    {
        saveFinishedProgress(QStringLiteral("silence-sync"), 100);
        saveFinishedProgress(QStringLiteral("page-twice"), 100);
        HomePage page;
        page.setCourse(readCourseInfo(LabWindow::labs()));
        page.show();
        const auto* scroll = page.findChild<QScrollArea*>();
        for (const QSize size : {QSize(720, 450), QSize(512, 320)}) {
            page.resize(size);
            QTRY_COMPARE_WITH_TIMEOUT(page.size(), size, test::waitTimeoutMs);
            test::saveScreenshot(page, QStringLiteral("course-narrow-%1").arg(size.width()));
            const int missing = scroll->widget()->width() - scroll->viewport()->width();
            QVERIFY2(missing <= 0, qPrintable(QStringLiteral("%1 pixels are cut off on the right").arg(missing)));
        }
    }

    void reportsMissingExercises()
    {
        HomePage page;
        page.setCourse({});
        page.show();
        const auto* emptyLabel = page.findChild<QLabel*>(QStringLiteral("nothing"));
        QVERIFY(emptyLabel->isVisible());
        QCOMPARE(emptyLabel->text(), QStringLiteral("HA Lab found no exercises. Install it again."));
        QVERIFY(!page.findChild<QPushButton*>(QStringLiteral("continue"))->isVisible());
    }

    /// A chapter is a named list, and an exercise is a list item with a press action.
    void exposesExercisesToScreenReaders()
    {
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        auto* row = rowOf(student, "silence-sync");
        auto* item = QAccessible::queryAccessibleInterface(row);
        QVERIFY(item != nullptr);
        QCOMPARE(item->role(), QAccessible::ListItem);
        QVERIFY(item->text(QAccessible::Description).contains(QStringLiteral("Make and end a silence on any member")));
        QCOMPARE(item->parent()->role(), QAccessible::List);
        QCOMPARE(item->parent()->text(QAccessible::Name), QStringLiteral("Foundations"));
        QVERIFY(item->actionInterface() != nullptr);
        item->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QVERIFY(lab.window().isInLab());
    }
};

HALAB_TEST(CourseTest, "course")
#include "course_test.moc"
