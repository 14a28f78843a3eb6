// Tests details that a student relies on while following the guide: copyable commands, stable keyboard focus, node
// buttons, and resuming a run.

#include "app/lab_window.h"
#include "app/sample_snapshot.h"
#include "common/progress/saved_runs.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/guide_panel.h"
#include "support/registry.h"

#include <QClipboard>
#include <QKeyEvent>
#include <QPushButton>
#include <QToolButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class GuideUsabilityTest : public QObject {
    Q_OBJECT

    static void press(QWidget& widget, int key, Qt::KeyboardModifiers modifiers = {})
    {
        for (const auto type : {QEvent::KeyPress, QEvent::KeyRelease}) {
            QKeyEvent event(type, key, modifiers);
            QApplication::sendEvent(&widget, &event);
        }
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void copiedLabelTextHasNoInvisibleCharacters()
    {
        installPlainTextDefault();
        const auto command = QStringLiteral("amtool --alertmanager.url=http://127.0.0.1:9094 silence add a=b");
        WrapLabel label;
        label.setTextFormat(Qt::PlainText);
        label.setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        label.setText(addBreakHints(command));
        QVERIFY(label.text().contains(QChar(0x200b)));
        label.show();
        label.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&label));
        label.setFocus();
        label.setSelection(0, int(label.QLabel::text().size()));
        press(label, Qt::Key_C, Qt::ControlModifier);
        QTRY_COMPARE_WITH_TIMEOUT(QGuiApplication::clipboard()->text(), command, test::waitTimeoutMs);
    }

    /// A flag such as --cluster.peer must not change a label's height. An invisible character joins the hyphens to the
    /// name, and that character could trigger a fallback font.
    void flagDoesNotChangeLineHeight()
    {
        const auto heightOf = [](const QString& code) {
            WrapLabel label;
            label.setTextFormat(Qt::RichText);
            label.setText(QStringLiteral("Change <code>%1</code> here.").arg(code));
            return label.heightForWidth(600);
        };
        QCOMPARE(heightOf(addBreakHints(QStringLiteral("--cluster.peer"))), heightOf(QStringLiteral("cluster.peer")));
    }

    /// The hint button keeps the focus when it is pressed repeatedly. Otherwise a further key press could activate the
    /// button that solves the step.
    void hintButtonKeepsFocus()
    {
        LabWindow lab;
        lab.open(QStringLiteral("silence-sync"));
        Student student(lab.window());
        auto* hint = lab.window().findChild<QPushButton*>(QStringLiteral("hint"));
        QVERIFY(hint);
        QVERIFY2(student.hurryUntil([&] { return hint->isVisible() && hint->isEnabled(); }), student.story());
        hint->setFocus();
        for (int i = 0; i < 5; ++i) {
            press(*hint, Qt::Key_Space);
            QVERIFY(student.hearsFromLab());
            QCOMPARE(QApplication::focusWidget(), static_cast<QWidget*>(hint));
        }
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
    }

    void nodeButtonsStopAndStartNode()
    {
        LabWindow lab;
        lab.open(QStringLiteral("silence-sync"));
        Student student(lab.window());
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        student.clickNode(QStringLiteral("webhook"));
        const auto button = [&](const char* action) {
            return lab.page().findChild<QPushButton*>(QStringLiteral("verb:") + QString::fromLatin1(action));
        };
        QVERIFY(button("Stop") && button("Pause") && button("Kill"));
        lab.pictures(QStringLiteral("node-buttons"));
        button("Stop")->click();
        QVERIFY2(student.waitFor([&] { return button("Start") != nullptr; }), student.story());
        QVERIFY(!button("Stop"));
        button("Start")->click();
        QVERIFY2(student.waitFor([&] { return button("Stop") != nullptr; }), student.story());
    }

    /// The Continue button on the start page resumes a saved run. The lab replays the completed steps and restores the
    /// points.
    void continueResumesSavedRun()
    {
        const auto id = QStringLiteral("lose-one-prometheus");
        {
            LabWindow lab;
            lab.open(id);
            Student student(lab.window());
            QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
            lab.window().controller().answerQuestion(QStringLiteral("notifications"), QStringLiteral("2"));
            lab.window().controller().answerQuestion(QStringLiteral("seconds"), QStringLiteral("3"));
            QVERIFY2(student.reaches(QStringLiteral("stop")), student.story());
            lab.window().controller().perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}});
            QVERIFY2(student.hurriesTo(QStringLiteral("one")), student.story());
            QTRY_VERIFY_WITH_TIMEOUT(
                SavedRuns::load(id) && SavedRuns::load(id)->steps.size() == 2, test::waitTimeoutMs);
        }
        LabWindow lab;
        Student student(lab.window());
        auto* button = student.find<QPushButton>(QStringLiteral("continue"));
        QVERIFY(button);
        QCOMPARE(button->text(), QStringLiteral("Continue"));
        lab.pictures(QStringLiteral("continue-home"));
        button->click();
        QVERIFY2(
            student.waitFor([&] { return student.snapshot() && student.snapshot()->guide.ready; }), student.story());
        lab.pictures(QStringLiteral("continue-playing"));
        QVERIFY2(student.waitFor([&] { return !student.snapshot()->guide.isCatchingUp(); }), student.story());
        QCOMPARE(student.step(), QStringLiteral("one"));
        QVERIFY2(student.snapshot()->guide.score >= 70, student.story());
        QCOMPARE(student.snapshot()->speed, 1.0);
        lab.pictures(QStringLiteral("continue-there"));
        lab.page().restart(); // restarts from the first step, not the resumed one
        QVERIFY2(
            student.hurryUntil([&] { return student.snapshot() && student.snapshot()->guide.ready; }), student.story());
        QVERIFY(!student.snapshot()->guide.isCatchingUp());
        QCOMPARE(student.step(), QStringLiteral("predict"));
    }

    /// Opening an exercise by its ID starts from the beginning, but the saved run can still be resumed.
    void freshRunPreservesSavedStep()
    {
        const auto id = QStringLiteral("silence-sync");
        LabProgress{.score = 75, .finished = false, .step = QStringLiteral("Stop one")}.save(id);
        SavedRuns::save(id, test::sampleGuide(), "classroom");
        LabWindow lab;
        lab.open(id);
        Student student(lab.window());
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        lab.window().goHome();
        const auto progress = LabProgress::load(id);
        QVERIFY(progress.hasSavedRun);
        QCOMPARE(progress.step, QStringLiteral("Stop one"));
    }

    /// Another lab was the last one, and an abandoned run had more points than the saved one.
    void startPageContinuesWithThePointsOfTheLab()
    {
        const auto id = QStringLiteral("silence-sync");
        LabProgress{.score = 100, .finished = true, .step = {}}.save(QStringLiteral("why-two"));
        LabProgress{.score = 75, .finished = false, .step = {}}.save(id);
        LabWindow lab;
        lab.open(id);
        Student student(lab.window());
        QVERIFY(student.getsStepSolved());
        const int score = student.snapshot()->guide.score;
        LabProgress{.score = 0, .finished = false, .step = {}}.save(QStringLiteral("on-call"));
        lab.window().goHome();
        auto* button = student.find<QPushButton>(QStringLiteral("continue"));
        QCOMPARE(button->text(), QStringLiteral("Continue"));
        const auto labels = button->parentWidget()->findChildren<QLabel*>();
        QVERIFY(std::ranges::any_of(labels, [&](const QLabel* label) {
            return label->text().endsWith(QStringLiteral(" %1 of 100 points").arg(score));
        }));
    }

    void retainsBestScore()
    {
        LabProgress{.score = 75, .finished = false, .step = {}}.save(QStringLiteral("x"));
        LabProgress{.score = 0, .finished = false, .step = {}}.save(QStringLiteral("x"));
        QCOMPARE(LabProgress::load(QStringLiteral("x")).score, 75);
    }
};

HALAB_TEST(GuideUsabilityTest, "guide_helps")
#include "guide_helps_test.moc"
