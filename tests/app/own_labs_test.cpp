// Tests a teacher's custom labs in the window: on the start page, in the day plan, and imported from another folder.

#include "app/course_folder.h"
#include "common/new_lab.h"
#include "common/own_labs.h"
#include "gui/learn/course/exercise_row.h"
#include "gui/learn/course/lab_list.h"
#include "gui/learn/course/saved_runs.h"
#include "gui/shell/opening_dialog.h"
#include "gui/teach/classroom/plan_dialog.h"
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

    QString own(const QString& name) const { return m_data->filePath("halab/own-labs/" + name); }

    static void writeLab(const QString& folder) { QVERIFY(writeNewLab(folder.toStdString())); }

    static void change(const QString& path, const QByteArray& what, const QByteArray& with)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadWrite));
        auto text = file.readAll();
        QVERIFY2(text.contains(what), what.constData());
        QVERIFY(file.resize(0) && file.seek(0) && file.write(text.replace(what, with)) > 0);
    }

    static QString ids(const LabList& list)
    {
        QStringList all;
        for (const auto& lab : list.labs())
            all << lab.id;
        return all.join(' ');
    }

    static Result<lab::LabBundle> bundleOf(const QString& folder)
    {
        const auto machine = makeMachineHost();
        return lab::LabBundle::read(machine->host().disk(), folder.toStdString());
    }

    static QAction* entry(MainWindow& window, const QString& text)
    {
        auto* menu = window.findChild<QMenu*>("ownLabs");
        Q_EMIT menu->aboutToShow();
        const auto all = menu->actions();
        return *std::ranges::find(all, text, &QAction::text);
    }

    std::unique_ptr<QTemporaryDir> m_data;
    std::unique_ptr<CourseFolder> m_course;

private Q_SLOTS:
    void initTestCase() { m_course = std::make_unique<CourseFolder>(2); }
    void init()
    {
        LabWindow::useOwnSettings();
        m_data = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_data->path().toLocal8Bit());
        qunsetenv(ownLabsVariable);
    }

    void itIsPlayedAndContinuedLikeOursAndCountsApart()
    {
        hasDone("lose-one-prometheus", 80);
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        writeLab(own("silence-sync")); // has the ID of a built-in lab, and appears while the window is open
        writeLab(own("zebra"));
        QVERIFY(student.waitFor([&] { return student.find("lab:own.zebra") != nullptr; }));
        student.click(student.find("lab:own.silence-sync"));
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        QVERIFY(student.waitFor([] { return SavedRuns::load("own.silence-sync").has_value(); }));
        QCOMPARE(lab.window().labs().next()->id, "own.zebra");
        lab.picture("own-lab-open");
        lab.window().goHome();
        QCOMPARE(LabProgress::load("silence-sync").score, -1);

        change(own("silence-sync/lab.yaml"), "kind: quiz", "kind: question");
        lab.window().labs().list().refresh();
        const auto* row = student.find<ExerciseRow>("lab:own.silence-sync");
        QVERIFY(student.waitFor([&] { return (row = student.find<ExerciseRow>("lab:own.silence-sync")) != nullptr; }));
        QVERIFY2(row->accessibleName().contains(QRegularExpression("lab.yaml:\\d+:\\d+: .*question")),
            qPrintable(row->accessibleName()));
        hasDone("own.zebra", 100);
        lab.window().homePage()->refresh();
        QCOMPARE(student.find<QLabel>("done")->text(), "1 of 2 done");
        QCOMPARE(student.find<QLabel>("points")->text(), "80 of 200 points");
        lab.pictures("own-labs");

        change(own("silence-sync/lab.yaml"), "kind: question", "kind: explain");
        change(own("silence-sync/lab.yaml"), "id: \"silence-sync\"", "id: renamed");
        change(own("silence-sync/lab.yaml"), "Stop the app", "Stop the quagga");
        lab.window().labs().list().refresh();
        student.find<QLineEdit>("search")->setText("quagga");
        QVERIFY(student.waitFor([&] { return student.find("lab:own.silence-sync") != nullptr; }));
        QVERIFY(student.find("lab:own.zebra") == nullptr && student.find("lab:silence-sync") == nullptr);
        student.click(student.find("lab:own.silence-sync"));
        QVERIFY2(student.hurriesTo("why"), student.story()); // resumed, without stopping the app again
    }

    void itsEndNamesItsOwnPassMark()
    {
        writeLab(own("strict"));
        change(own("strict/lab.yaml"), "{pass: 70}", "{pass: 95}");
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        student.click(student.find("lab:own.strict"));
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        lab.window().controller().answer("reason", "leader");
        lab.window().controller().answer("reason", "log");
        QVERIFY2(student.hurriesTo("finished"), student.story());
        const auto labels = lab.window().findChildren<QLabel*>();
        QVERIFY(
            std::ranges::any_of(labels, [](auto* one) { return one->text().endsWith("You need 95 points to pass"); }));
    }

    void thePlanHasItAndSaysWhenItHasGone()
    {
        writeLab(own("mine"));
        writeLab(own("broken"));
        change(own("broken/lab.yaml"), "minutes: 5", "minutes: [");
        LabList list(m_course->path());
        PlanDialog first(list.course(), {});
        first.findChild<QCheckBox*>("plan-own.mine")->click();
        first.plan().save();
        const auto shown = [&] {
            list.refresh();
            PlanDialog dialog(list.course(), DayPlan::load(QDate::currentDate()));
            saveScreenshot(dialog, "own-labs-plan");
            return dialog.findChild<QTableView*>("planTable")->model()->index(0, 1).data().toString();
        };
        QCOMPARE(shown(), "Mine");
        change(own("mine/lab.yaml"), "\"Mine\"", "Better");
        QCOMPARE(shown(), "Better");
        change(own("mine/lab.yaml"), "points: 40", "points: 4");
        QCOMPARE(shown(), "Cannot be played: mine");
        QVERIFY(QDir(own("mine")).removeRecursively());
        QCOMPARE(shown(), "Not found: mine");
    }

    void oneFromElsewhereBecomesOnesOwn()
    {
        const auto elsewhere = m_data->filePath("mail/hers");
        writeLab(elsewhere);
        LabWindow lab({1440, 900}, m_course->path());
        Student student(lab.window());
        auto& labs = lab.window().labs();
        QVERIFY(!entry(lab.window(), "&Add the open lab")->isEnabled());
        labs.openFolder(elsewhere, {});
        student.click(student.find("open"));
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        QVERIFY(student.waitFor([&] { return SavedRuns::load(labs.openId()).has_value(); }));
        entry(lab.window(), "&Add the open lab")->trigger();
        QCOMPARE(labs.openId(), "own.hers");
        QCOMPARE(labs.list().find("hers")->folder, own("hers"));
        QVERIFY(SavedRuns::load("own.hers"));

        // A second version, which uses an external address.
        change(elsewhere + "/alertmanager.yml", "http://webhook:8080/", "http://pager.example.org/");
        lab.window().goHome();
        labs.openFolder(elsewhere, {});
        student.find<QCheckBox>("keeps")->setChecked(true);
        saveScreenshot(*student.find<OpeningDialog>("openingDialog"), "own-labs-question");
        student.click(student.find("open"));
        QVERIFY(student.waitFor([&] { return student.find("both") != nullptr; }));
        student.click(student.find("both"));
        QVERIFY(student.waitFor([&] { return labs.openId() == "own.hers-2"; }));
        QVERIFY(lab.window().controller().options().reach == Reach::Lab);
        QVERIFY(!SavedRuns::load("own.hers-2"));

        lab.window().goHome();
        change(own("hers/alertmanager.yml"), "http://webhook:8080/", "http://other.example.org/");
        labs.open("own.hers", {});
        QVERIFY(student.find("leaves") != nullptr && student.find("keeps") == nullptr && !labs.isLabOpen());
    }

    void theWindowWritesANewOne()
    {
        LabWindow lab({1440, 900}, m_course->path());
        entry(lab.window(), "&New lab…")->trigger();
        auto* question = lab.window().findChild<QInputDialog*>();
        question->setTextValue("first-steps");
        saveScreenshot(*question, "own-labs-new");
        question->accept();
        QVERIFY(lab.window().labs().list().find("own.first-steps")->isExercise());
    }

    void whatAFolderMayHold()
    {
        for (const char* name : {"a", "A", "my lab", "my-lab", "misnamed", ".hidden"})
            writeLab(own(name));
        QVERIFY(QFile::rename(own("misnamed/lab.yaml"), own("misnamed/lab.yml")) && QDir().mkpath(own("pictures")));
        LabList list(m_course->path());
        const QRegularExpression wanted(
            "^own.a--\\w{8} own.a own.misnamed own.my-lab--\\w{8} own.my-lab silence-sync ");
        QVERIFY2(ids(list).contains(wanted), qPrintable(ids(list)));
        QVERIFY(list.find("misnamed")->error.contains("lab.yaml"));
        const QSignalSpy changed(&list, &LabList::changed);
        list.refresh();
        QCOMPARE(changed.size(), 0);

        keepOwnLabsFolder(m_data->filePath("chosen"));
        writeLab(m_data->filePath("chosen/b"));
        list.refresh();
        QCOMPARE(ids(list), "own.b silence-sync lose-one-prometheus");
        QVERIFY(QDir(m_data->filePath("chosen")).removeRecursively());
        list.refresh();
        QVERIFY2(list.course().trouble.contains("is not there"), qPrintable(list.course().trouble));
        qputenv(ownLabsVariable, own("..").toLocal8Bit());
        list.refresh();
        QCOMPARE(ids(list), "silence-sync lose-one-prometheus");
        QCOMPARE(list.course().trouble, QString());
        QCOMPARE(changed.size(), 3);
    }

    void aClassAndAPackageChangeTheList()
    {
        writeLab(own("a"));
        writeLab(m_data->filePath("packed/b"));
        const auto bundle = bundleOf(own("a"));
        LabList list(m_course->path());
        for (const char* name : {"", "..", "../x", "a/b", "A"})
            QVERIFY2(!list.addSent(name, *bundle), name);
        QVERIFY(list.addSent("own.a", *bundle) && list.addSent("own.a", *bundle));
        QCOMPARE(ids(LabList(m_course->path())), "class.own.a own.a silence-sync lose-one-prometheus");
        QVERIFY(!list.remove(*list.find("silence-sync")) && list.remove(*list.find("class.own.a")));

        QCOMPARE(list.showOnly({"lose-one-prometheus", "b", "none"}, m_data->filePath("packed")), QStringList{"none"});
        QCOMPARE(ids(list), "lose-one-prometheus packed.b");
        QCOMPARE(list.labs().back().number, 2);
        QCOMPARE(list.countBeside(list.labs().back()), 2);
    }
};

HALAB_TEST(OwnLabsTest, "own_labs")

#include "own_labs_test.moc"
