// Tests moving progress to another machine as a file. An import never makes a result worse.

#include "app/lab_window.h"
#include "app/own_cluster_files.h"
#include "gui/inspector/expression/expression_history.h"
#include "gui/learn/course/course_progress.h"
#include "gui/learn/course/saved_runs.h"
#include "gui/shell/progress_file.h"
#include "gui/shell/storage_strip.h"
#include "gui/teach/present/lesson_notes.h"
#include "support/registry.h"

#include <QMessageBox>
#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::OwnFolder;

class ProgressFileTest : public QObject {
    Q_OBJECT

    /// Parses "<score> <finished|begun> [steps in the saved run]", e.g. "30 begun 2". "-1 begun" means never opened.
    static CourseProgress::Lab labOf(const QString& text)
    {
        const auto words = text.split(u' ');
        CourseProgress::Lab out{.result = {.score = words[0].toInt(), .finished = words[1] == u"finished", .step = {}}};
        if (words.size() > 2) {
            out.run = {.timing = "classroom", .seed = 999'999'999'999'999, .steps = {}};
            out.run->steps.resize(words[2].toUInt(), {.id = "a", .points = {{"c", 5}}, .answers = {{"q", "ä"}}});
            out.result.step = "after " + words[2];
        }
        return out;
    }

    /// Deletes the window's message box and returns its text, or an empty string if there is none.
    static QString takeMessage(QWidget& window)
    {
        const std::unique_ptr<QMessageBox> box(window.findChild<QMessageBox*>());
        return box ? box->text() : QString();
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void theBetterResultStays_data()
    {
        QTest::addColumn<QString>("here");
        QTest::addColumn<QString>("brought");
        QTest::addColumn<QString>("after");
        const auto row = [](const char* here, const char* brought, const char* after) {
            QTest::addRow("%s, and %s", here, brought) << here << brought << after;
        };
        row("-1 begun", "30 begun 2", "30 begun 2");
        row("80 finished", "100 finished", "100 finished");
        row("80 finished", "75 finished", "80 finished");
        row("80 finished", "90 begun 4", "80 finished");
        row("90 begun 4", "80 finished", "80 finished 4");
        row("50 begun 2", "30 begun 3", "50 begun 3");
        row("30 begun 3", "50 begun 2", "50 begun 3");
        row("80 finished", "80 finished 1", "80 finished 1");
    }
    void theBetterResultStays()
    {
        QFETCH(const QString, here);
        QFETCH(const QString, brought);
        QFETCH(const QString, after);
        bringProgress({.labs = {{"own.first", labOf(here)}}});
        const auto file = progressFrom(toJson(CourseProgress{.labs = {{"own.first", labOf(brought)}}}));
        QVERIFY(file);
        QCOMPARE(bringProgress(*file).isEmpty(), after == here);
        QCOMPARE(toJson(keptProgress()), toJson(CourseProgress{.labs = {{"own.first", labOf(after)}}}));
        QVERIFY(bringProgress(*file).isEmpty());
    }

    void aWrongFileIsRefused_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("why");
        const QString begin = "{\"halab_progress\":1,\"labs\":";
        QTest::newRow("empty") << ""
                               << "no file of progress";
        QTest::newRow("other JSON") << "[1]"
                                    << "no file of progress";
        QTest::newRow("cut") << begin + "{\"a\":{"
                             << "damaged";
        QTest::newRow("deep") << begin + QString(5000, u'[') << "damaged";
        QTest::newRow("later") << "{\"halab_progress\":2}"
                               << "newer HA Lab";
        QTest::newRow("long") << begin + QString(CourseProgress::bytesMax, u' ') + "{}}"
                              << "too large";
        QTest::newRow("too many points") << begin + "{\"a\":{\"score\":101}}}"
                                         << "entry for a";
        QTest::newRow("no points") << begin + "{\"a\":7}}"
                                   << "entry for a";
        QTest::newRow("another setting") << begin + "{\"../theme\":{\"score\":1}}}"
                                         << "entry for ../theme";
    }
    void aWrongFileIsRefused()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, why);
        const auto read = progressFrom(text.toStdString());
        QVERIFY(!read);
        QVERIFY2(QString::fromStdString(read.error().message).contains(why), read.error().message.c_str());
    }

    void itIsSavedAndOpenedElsewhere()
    {
        const OwnFolder folder;
        const auto path = folder.path() + "/mine.json";
        LabWindow lab;
        auto& files = lab.window().files();
        files.progress().save();
        QVERIFY(takeMessage(lab.window()).startsWith("There is no progress"));
        for (const char* id : {"silence-sync", "lose-one-prometheus", "own.elsewhere"})
            labOf("80 finished").result.save(id);
        const auto finishedAt = LabProgress::load("silence-sync").finishedAt;
        files.progress().saveTo(path);
        QVERIFY(takeMessage(lab.window()).startsWith("mine.json has your progress in 3 exercises"));

        QSettings().clear();
        labOf("100 finished").result.save("lose-one-prometheus");
        files.open({path});
        test::saveScreenshot(*lab.window().findChild<QMessageBox*>(), "progress-loaded");
        const auto said = takeMessage(lab.window());
        for (const char* part : {"progress in 2 exercises", ": finished, 80 of 100", "1 exercise is not", "In 1 other"})
            QVERIFY2(said.contains(part), qPrintable(said));
        QCOMPARE(LabProgress::load("silence-sync").finishedAt.toSecsSinceEpoch(), finishedAt.toSecsSinceEpoch());
        QCOMPARE(LabProgress::load("lose-one-prometheus").score, 100);
        files.open({path});
        QVERIFY(takeMessage(lab.window()).startsWith("Nothing has changed"));
        files.open({folder.write("cut.json", OwnFolder::read(path).chopped(9))});
        QVERIFY(takeMessage(lab.window()).startsWith("cut.json cannot be loaded"));
    }

    void aBrowserThatKeepsNothingOffersTheFile()
    {
        LabWindow lab({390, 844});
        auto* strip = lab.window().findChild<StorageStrip*>();
        QVERIFY(!strip->isVisible());
        strip->tell(StorageTrouble::Denied);
        lab.pictures("storage-denied-phone");
        QVERIFY(strip->isVisible());
        strip->findChild<QPushButton*>("saveProgress")->click();
        QVERIFY(takeMessage(lab.window()).startsWith("There is no progress"));
    }

    void twoWindowsAddToTheSameNotesAndQueries()
    {
        auto notes = LessonNotes::load({}, "two-windows"), otherNotes = notes;
        QVERIFY(notes.write("first", "a") && otherNotes.write("second", "b"));
        QCOMPARE(LessonNotes::load({}, "two-windows").of("first"), "a");
        ExpressionHistory queries, otherQueries;
        queries.add("up");
        otherQueries.add("ALERTS");
        QCOMPARE(QSettings().value("expressions/history").toStringList(), (QStringList{"ALERTS", "up"}));
    }
};

HALAB_TEST(ProgressFileTest, "progress_file")
#include "progress_file_test.moc"
