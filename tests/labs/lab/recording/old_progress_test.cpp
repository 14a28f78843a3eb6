// Tests that progress saved by releases 1.0 and 1.1 retains its points. Each fixture has one line per exercise: its
// folder, and the saved run of a student at its last step or trial.

#include "exercise/snapshot.h"
#include "lab/support.h"
#include "support/registry.h"

namespace lt = halab::test::lab;

class OldProgressTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void resumedProgressRetainsItsPoints_data()
    {
        QTest::addColumn<QByteArray>("line");
        for (const char* release : {"1", "1.1"}) {
            QFile file(QString::fromStdString(
                lt::sourceFolder() + "/tests/labs/lab/recordings/progress-of-version-" + release + ".txt"));
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const auto& line : file.readAll().trimmed().split('\n'))
                QTest::addRow("%s of %s", line.left(line.indexOf(' ')).constData(), release) << line;
        }
    }

    static void resumedProgressRetainsItsPoints()
    {
        QFETCH(const QByteArray, line);
        const auto saved = line.mid(line.indexOf(' ') + 1);
        const std::string lab = line.left(line.indexOf(' ')).toStdString();
        const auto run = halab::lab::parseSavedRun(saved.toStdString());
        QVERIFY(run.has_value() && !run->steps.empty());
        const auto opened = halab::lab::Session::open({.labFolder = lt::sourceFolder() + "/labs/" + lab,
            .runtime = "simulated",
            .timing = run->timing,
            .resume = *run});
        QVERIFY(opened.has_value());
        auto& session = **opened;
        QVERIFY(session.world().runUntil([&] { return !session.isResuming(); }, std::chrono::hours{1}));
        const auto guide = session.snapshot().guide;
        QVERIFY2(guide.currentStep >= std::ssize(run->steps), lt::describe(session).constData());
        QCOMPARE(guide.score, run->score());
        QVERIFY(guide.steps.front().isReplayed);
        for (const auto& step : guide.steps) { // predictions added since must not appear as the student's
            for (const auto& prediction : step.predictions)
                QVERIFY2(saved.contains(('"' + prediction.id + "\":").c_str()), prediction.id.c_str());
        }
    }
};

HALAB_TEST(OldProgressTest, "old_progress")
#include "old_progress_test.moc"
