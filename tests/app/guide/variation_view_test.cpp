// Tests a step's slider and its “What if” variations, with the "details" setting off. Also tests that the lab does not
// start a step until the guide shows that step.

#include "app/lab_window.h"
#include "gui/views/sequence/step_timeline_view.h"
#include "gui/views/story/story_page.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/runs/variations.h"
#include "support/registry.h"

#include <QPushButton>
#include <QSlider>

using namespace halab;
using namespace halab::app;

class VariationViewTest : public QObject {
    Q_OBJECT

    static QString variationSummary(const test::Student& student)
    {
        const auto* label = student.find<WrapLabel>(QStringLiteral("variationSummary"));
        return label ? label->text() : QString();
    }

    /// Clicks the guide's next step button until the widget `objectName` appears.
    static void advanceGuideUntil(test::Student& student, const QString& objectName)
    {
        while (!student.find(objectName) && !QTest::currentTestFailed()) {
            student.click(student.find(QStringLiteral("nextStep")));
            student.rest();
        }
    }

private Q_SLOTS:
    static void init()
    {
        test::LabWindow::useOwnSettings();
        QSettings().setValue(QStringLiteral("details"), false);
    }

    static void sliderRunsVariationWithoutAffectingLab()
    {
        test::LabWindow lab;
        lab.open(QStringLiteral("split-brain"));
        test::Student student(lab.window());
        QVERIFY(student.getsSolvedUpTo(QStringLiteral("cut")));
        QVERIFY(!student.find(QStringLiteral("slider")));
        QVERIFY2(student.getsSolvedUpTo(QStringLiteral("noticed")), student.story());
        advanceGuideUntil(student, QStringLiteral("slider"));
        const auto journalSize = [&] {
            int count = -1;
            lab.window().controller().fetchJournal(
                &lab.page(), [&](const auto& journal, const auto& /*now*/) { count = int(journal.entries.size()); });
            return student.waitFor([&] { return count >= 0; }) ? count : -1;
        };
        const int before = journalSize(), score = student.snapshot()->guide.score;

        QVERIFY(student.tabToName(QStringLiteral("slider")));
        student.key(Qt::Key_Right);
        QVERIFY(student.waitFor([&] { return variationSummary(student).startsWith(u"2 notifications"); }));
        QCOMPARE(QApplication::focusWidget()->accessibleName(), QStringLiteral("--cluster.peer-timeout 5s"));
        const auto* view = lab.page().variations()->view();
        QCOMPARE(view->topologyView()->state().findCard("webhook")->phone->receivedCount, 2);
        QVERIFY(!view->timeline()->placedItems().empty());
        QVERIFY(!lab.page().topology()->isVisible());
        lab.pictures(QStringLiteral("variation-slider"));
        lab.window().resize(1366, 768);
        lab.picture(QStringLiteral("variation-slider-low"));

        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY(lab.page().topology()->isVisible() && !view->isVisible());
        QCOMPARE(journalSize(), before);
        QCOMPARE(student.snapshot()->guide.score, score);
    }

    static void sliderIsFullyVisible_data()
    {
        QTest::addColumn<QString>("step");
        QTest::newRow("when-will-it-ring") << "second";
        QTest::newRow("ill-pager") << "third";
        QTest::newRow("split-brain") << "cut";
        QTest::newRow("ghost") << "repair";
    }

    /// The step's slider must be fully visible in a laptop-sized window, even with the results of the student's
    /// predictions above the slider.
    static void sliderIsFullyVisible()
    {
        QFETCH(const QString, step);
        test::LabWindow lab({1366, 768});
        lab.open(QString::fromLatin1(QTest::currentDataTag()));
        test::Student student(lab.window());
        const auto guide = student.snapshot()->guide;
        for (const auto& check : guide.steps.front().checks)
            lab.window().controller().answerQuestion(
                QString::fromStdString(check.questions.front().id), QStringLiteral("1"));
        QVERIFY(student.waitFor([&] { return student.hasPassed(QStringLiteral("predict")); }));
        QVERIFY2(student.getsSolvedUpTo(step) && student.getsStepSolved(), student.story());
        advanceGuideUntil(student, QStringLiteral("slider"));
        student.rest();
        const auto* slider = student.find(QStringLiteral("slider"));
        lab.picture(QStringLiteral("variation-in-sight-") + step);
        QVERIFY(slider && slider->visibleRegion() == QRegion(slider->rect()));
    }

    static void whatIfReturnsToTheResult()
    {
        test::LabWindow lab;
        lab.open(QStringLiteral("lose-one-prometheus"));
        test::Student student(lab.window());
        QVERIFY2(student.getsSolvedUpTo(QStringLiteral("finished")), student.story());
        advanceGuideUntil(student, QStringLiteral("fork:0"));
        QVERIFY(student.tabToName(QStringLiteral("fork:0")));
        student.key(Qt::Key_Space);
        QVERIFY(student.waitFor([&] { return lab.page().variations()->view() != nullptr; }));
        const auto* view = lab.page().variations()->view();
        QVERIFY(view->isPlaying() && variationSummary(student).endsWith(u'?'));
        student.click(student.find(QStringLiteral("variationPlay")));
        QVERIFY2(variationSummary(student).startsWith(u"2 notifications"), qPrintable(variationSummary(student)));
        QVERIFY(!lab.page().hasDetails() && student.find(QStringLiteral("finishNext")));
        lab.picture(QStringLiteral("variation-what-if"));

        auto* topology = view->topologyView();
        const auto phone = topology->cardRect("webhook").toRect();
        QPoint link(phone.right() - 24, phone.top());
        while (link.y() < phone.bottom() && !topology->whyLinkAt(link))
            link.ry() += 4;
        QTest::mouseClick(topology, Qt::LeftButton, {}, link);
        const auto* why = view->findChild<StoryPage*>();
        QVERIFY(why && why->isVisible());
        QVERIFY2(why->text().contains(u"was cut"), qPrintable(why->text()));
        student.rest();
        lab.picture(QStringLiteral("variation-why"));
        student.click(student.find(QStringLiteral("variationCloseWhy")));
        QVERIFY(!why->isVisible() && view->timeline()->isVisible());

        student.key(Qt::Key_Escape);
        QVERIFY(!view->isVisible() && lab.page().topology()->isVisible());
        QCOMPARE(student.step(), QStringLiteral("finished"));
    }

    static void stepStartsOnlyWhenShown()
    {
        test::LabWindow lab;
        lab.open(QStringLiteral("split-brain"));
        test::Student student(lab.window());
        auto& controller = lab.window().controller();
        controller.setLabPauses(true);
        controller.answerQuestion(QStringLiteral("messages"), QStringLiteral("1"));
        controller.answerQuestion(QStringLiteral("distance"), QStringLiteral("0"));
        QVERIFY(student.waitFor(
            [&] { return student.find(QStringLiteral("timeWaits")) && student.find(QStringLiteral("nextStep")); }));
        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY(student.waitFor([&] { return !controller.isPaused(); }));

        controller.perform({.fault = "partition", .node = "alertmanager-1", .otherNode = "alertmanager-2"});
        QVERIFY(student.waitFor([&] { return controller.isPaused(); })); // the step's own pause
        controller.perform({.fault = "stop", .node = "app-1", .otherNode = {}});
        controller.setPaused(false);
        QVERIFY2(student.hurryUntil([&] { return student.hasPassed(QStringLiteral("cut")); }), student.story());
        QVERIFY(controller.waitsBeforeStep());
        QCOMPARE(student.step(), QStringLiteral("alone"));
        lab.picture(QStringLiteral("variation-prediction"));
        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY2(student.hurriesTo(QStringLiteral("noticed")), student.story());
    }
};

HALAB_TEST(VariationViewTest, "variation_view")
#include "variation_view_test.moc"
