// Tests a teacher's custom labs in the window: on the start page, in the day plan, and imported from another folder.

#include "app/course/course_folder.h"
#include "common/labs/new_lab.h"
#include "common/labs/user_labs.h"
#include "common/progress/saved_runs.h"
#include "exercise/score.h"
#include "gui/learn/course/exercise_row.h"
#include "gui/learn/course/lab_list.h"
#include "gui/shell/opening/lab_consent_dialog.h"
#include "gui/teach/classroom/plan/plan_dialog.h"
#include "lab/live/class_progress.h"
#include "lab/loading/lab_bundle.h"
#include "support/registry.h"

#include <QCheckBox>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTableView>

using namespace halab;
using namespace halab::app;
using namespace halab::test;

class OwnLabsTest : public QObject {
    Q_OBJECT

    QString customLabPath(const QString& name) const { return m_dataHome->filePath("halab/own-labs/" + name); }

    static void writeLab(const QString& folder) { QVERIFY(writeNewLab(folder.toStdString())); }

    static void replaceInFile(const QString& path, const QByteArray& oldText, const QByteArray& newText)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadWrite));
        auto text = file.readAll();
        QVERIFY2(text.contains(oldText), oldText.constData());
        QVERIFY(file.resize(0) && file.seek(0) && file.write(text.replace(oldText, newText)) > 0);
    }

    static QString joinedLabIds(const LabList& list)
    {
        QStringList labIds;
        for (const auto& lab : list.labs())
            labIds << lab.id;
        return labIds.join(' ');
    }

    static Result<lab::LabBundle> bundleOf(const QString& folder)
    {
        const auto machine = makeMachineHost();
        return lab::LabBundle::read(machine->host().disk(), folder.toStdString());
    }

    static QAction* findMenuAction(MainWindow& window, const QString& text)
    {
        auto* menu = window.findChild<QMenu*>("ownLabs");
        Q_EMIT menu->aboutToShow();
        const auto actions = menu->actions();
        return *std::ranges::find(actions, text, &QAction::text);
    }

    std::unique_ptr<QTemporaryDir> m_dataHome;
    std::unique_ptr<CourseFolder> m_course;

private Q_SLOTS:
    void initTestCase() { m_course = std::make_unique<CourseFolder>(2); }
    void init()
    {
        LabWindow::useOwnSettings();
        m_dataHome = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_dataHome->path().toLocal8Bit());
        qunsetenv(userLabsEnvVariable);
    }

    void customLabResumesAndIsScoredSeparately()
    {
        saveFinishedProgress("lose-one-prometheus", 80);
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        writeLab(customLabPath("silence-sync")); // has the ID of a built-in lab, and appears while the window is open
        writeLab(customLabPath("zebra"));
        QVERIFY(student.waitFor([&] { return student.find("lab:own.zebra") != nullptr; }));
        student.click(student.find("lab:own.silence-sync"));
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        QVERIFY(student.waitFor([] { return SavedRuns::load("own.silence-sync").has_value(); }));
        QCOMPARE(lab.window().labOpener().nextExercise()->id, "own.zebra");
        lab.picture("own-lab-open");
        lab.window().goHome();
        QCOMPARE(LabProgress::load("silence-sync").score, -1);

        replaceInFile(customLabPath("silence-sync/lab.yaml"), "kind: quiz", "kind: question");
        lab.window().labOpener().list().refresh();
        const auto* row = student.find<ExerciseRow>("lab:own.silence-sync");
        QVERIFY(student.waitFor([&] { return (row = student.find<ExerciseRow>("lab:own.silence-sync")) != nullptr; }));
        QVERIFY2(row->accessibleName().contains(QRegularExpression("lab.yaml:\\d+:\\d+: .*question")),
            qPrintable(row->accessibleName()));
        saveFinishedProgress("own.zebra", 100);
        lab.window().homePage()->refresh();
        QCOMPARE(student.find<QLabel>("done")->text(), "1 of 2 done");
        QCOMPARE(student.find<QLabel>("points")->text(), "80 of 200 points");
        lab.pictures("own-labs");

        replaceInFile(customLabPath("silence-sync/lab.yaml"), "kind: question", "kind: explain");
        replaceInFile(customLabPath("silence-sync/lab.yaml"), "id: \"silence-sync\"", "id: renamed");
        replaceInFile(customLabPath("silence-sync/lab.yaml"), "Stop the app", "Stop the quagga");
        lab.window().labOpener().list().refresh();
        student.find<QLineEdit>("search")->setText("quagga");
        QVERIFY(student.waitFor([&] { return student.find("lab:own.silence-sync") != nullptr; }));
        QVERIFY(student.find("lab:own.zebra") == nullptr && student.find("lab:silence-sync") == nullptr);
        student.click(student.find("lab:own.silence-sync"));
        QVERIFY2(student.hurriesTo("why"), student.story()); // resumed, without stopping the app again
    }

    void passMarkLeavesOutUnjudgedChecks()
    {
        halab::lab::GuideView guide;
        guide.ready = guide.finished = true;
        guide.scoreMax = 75;
        QCOMPARE(halab::lab::pointsToPass(guide), 53);
        for (guide.score = 0; guide.score <= guide.scoreMax; ++guide.score)
            QCOMPARE(progressOf(guide).points >= guide.passPoints, guide.score >= 53);
    }

    void resultShowsCustomPassMark()
    {
        writeLab(customLabPath("strict"));
        replaceInFile(customLabPath("strict/lab.yaml"), "{pass: 70}", "{pass: 95}");
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        student.click(student.find("lab:own.strict"));
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        lab.window().controller().answerQuestion("reason", "leader");
        lab.window().controller().answerQuestion("reason", "log");
        QVERIFY2(student.hurriesTo("finished"), student.story());
        const auto labels = lab.window().findChildren<QLabel*>();
        QVERIFY(std::ranges::any_of(
            labels, [](auto* label) { return label->text().endsWith("You need 95 points to pass"); }));
    }

    void dayPlanTracksRenamedBrokenAndMissingLab()
    {
        writeLab(customLabPath("mine"));
        writeLab(customLabPath("broken"));
        replaceInFile(customLabPath("broken/lab.yaml"), "minutes: 5", "minutes: [");
        LabList list(m_course->path());
        PlanDialog first(list.course(), {});
        first.findChild<QCheckBox*>("plan-own.mine")->click();
        first.plan().save();
        const auto plannedTitle = [&] {
            list.refresh();
            PlanDialog dialog(list.course(), DayPlan::load(QDate::currentDate()));
            saveScreenshot(dialog, "own-labs-plan");
            return dialog.findChild<QTableView*>("planTable")->model()->index(0, 1).data().toString();
        };
        QCOMPARE(plannedTitle(), "Mine");
        replaceInFile(customLabPath("mine/lab.yaml"), "\"Mine\"", "Better");
        QCOMPARE(plannedTitle(), "Better");
        replaceInFile(customLabPath("mine/lab.yaml"), "points: 40", "points: 4");
        QCOMPARE(plannedTitle(), "Cannot be played: mine");
        QVERIFY(QDir(customLabPath("mine")).removeRecursively());
        QCOMPARE(plannedTitle(), "Not found: mine");
    }

    void importsExternalLab()
    {
        const auto externalFolder = m_dataHome->filePath("mail/hers");
        writeLab(externalFolder);
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        auto& labs = lab.window().labOpener();
        QVERIFY(!findMenuAction(lab.window(), "&Add the open lab")->isEnabled());
        labs.openFolder(externalFolder, {});
        student.click(student.find("open"));
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        QVERIFY(student.waitFor([&] { return SavedRuns::load(labs.openLabId()).has_value(); }));
        findMenuAction(lab.window(), "&Add the open lab")->trigger();
        QCOMPARE(labs.openLabId(), "own.hers");
        QCOMPARE(labs.list().find("hers")->folder, customLabPath("hers"));
        QVERIFY(SavedRuns::load("own.hers"));

        // A second version, which uses an external address.
        replaceInFile(externalFolder + "/alertmanager.yml", "http://webhook:8080/", "http://pager.example.org/");
        lab.window().goHome();
        labs.openFolder(externalFolder, {});
        student.find<QCheckBox>("keeps")->setChecked(true);
        saveScreenshot(*student.find<LabConsentDialog>("openingDialog"), "own-labs-question");
        student.click(student.find("open"));
        QVERIFY(student.waitFor([&] { return student.find("both") != nullptr; }));
        student.click(student.find("both"));
        QVERIFY(student.waitFor([&] { return labs.openLabId() == "own.hers-2"; }));
        QVERIFY(lab.window().controller().options().reach == Reach::Lab);
        QVERIFY(!SavedRuns::load("own.hers-2"));

        lab.window().goHome();
        replaceInFile(customLabPath("hers/alertmanager.yml"), "http://webhook:8080/", "http://other.example.org/");
        labs.open("own.hers", {});
        QVERIFY(student.find("leaves") != nullptr && student.find("keeps") == nullptr && !labs.isLabOpen());
    }

    void createsLabFromMenu()
    {
        LabWindow lab({1440, 900}, m_course->path());
        findMenuAction(lab.window(), "&New lab…")->trigger();
        auto* question = lab.window().findChild<QInputDialog*>();
        question->setTextValue("first-steps");
        saveScreenshot(*question, "own-labs-new");
        question->accept();
        QVERIFY(lab.window().labOpener().list().find("own.first-steps")->isExercise());
    }

    void handlesUnusualLabFolders()
    {
        for (const char* name : {"a", "A", "my lab", "my-lab", "misnamed", ".hidden"})
            writeLab(customLabPath(name));
        QVERIFY(QFile::rename(customLabPath("misnamed/lab.yaml"), customLabPath("misnamed/lab.yml")) &&
            QDir().mkpath(customLabPath("pictures")));
        LabList list(m_course->path());
        const QRegularExpression expectedIds(
            "^own.a--\\w{8} own.a own.misnamed own.my-lab--\\w{8} own.my-lab silence-sync ");
        QVERIFY2(joinedLabIds(list).contains(expectedIds), qPrintable(joinedLabIds(list)));
        QVERIFY(list.find("misnamed")->error.contains("lab.yaml"));
        const QSignalSpy changed(&list, &LabList::changed);
        list.refresh();
        QCOMPARE(changed.size(), 0);

        setUserLabsFolder(m_dataHome->filePath("chosen"));
        writeLab(m_dataHome->filePath("chosen/b"));
        list.refresh();
        QCOMPARE(joinedLabIds(list), "own.b silence-sync lose-one-prometheus");
        QVERIFY(QDir(m_dataHome->filePath("chosen")).removeRecursively());
        list.refresh();
        QVERIFY2(list.course().ownLabsWarning.contains("is not there"), qPrintable(list.course().ownLabsWarning));
        qputenv(userLabsEnvVariable, customLabPath("..").toLocal8Bit());
        list.refresh();
        QCOMPARE(joinedLabIds(list), "silence-sync lose-one-prometheus");
        QCOMPARE(list.course().ownLabsWarning, QString());
        QCOMPARE(changed.size(), 3);
    }

    void listsLabsFromClassAndCoursePack()
    {
        writeLab(customLabPath("a"));
        writeLab(m_dataHome->filePath("packed/b"));
        const auto bundle = bundleOf(customLabPath("a"));
        LabList list(m_course->path());
        for (const char* name : {"", "..", "../x", "a/b", "A"})
            QVERIFY2(!list.addClassLab(name, *bundle), name);
        QVERIFY(list.addClassLab("own.a", *bundle) && list.addClassLab("own.a", *bundle));
        QCOMPARE(joinedLabIds(LabList(m_course->path())), "class.own.a own.a silence-sync lose-one-prometheus");
        QVERIFY(!list.remove(*list.find("silence-sync")) && list.remove(*list.find("class.own.a")));

        QCOMPARE(
            list.restrictTo({"lose-one-prometheus", "b", "none"}, m_dataHome->filePath("packed")), QStringList{"none"});
        QCOMPARE(joinedLabIds(list), "lose-one-prometheus packed.b");
        QCOMPARE(list.labs().back().number, 2);
        QCOMPARE(list.countInCategory(list.labs().back()), 2);
    }
};

HALAB_TEST(OwnLabsTest, "own_labs")

#include "own_labs_test.moc"
