// Tests what the window offers for finding a fault: the command under "Try it", and the hint that marks a line.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "support/real_time.h"

#include <QLabel>
#include <QSettings>
#include <QTextBlock>

class DiagnosisHelpTest : public QObject {
    Q_OBJECT

    using LabWindow = halab::test::LabWindow;
    using Student = halab::test::Student;

private Q_SLOTS:
    static void init() { LabWindow::useOwnSettings(); }

    static void keepsTryItWhileTheFinishedStepIsShown()
    {
        QSettings().setValue(QStringLiteral("details"), false); // otherwise, LabWindow leaves each finished step
        LabWindow lab(
            QSize(1366, 1200)); // A lower panel closes the card whenever a growing step pushes it to the edge.
        lab.useLoopback();
        Student student(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        const auto* look = student.find<QLabel>(QStringLiteral("tryItLook"));
        QVERIFY(look != nullptr && look->isVisible());
        const auto firstText = look->text();
        QVERIFY(firstText.contains(u"empty at first"));
        lab.window().controller().solveStep();
        QVERIFY(student.waitFor([&] { return student.find(QStringLiteral("nextStep")) != nullptr; }));
        QVERIFY(look->isVisible());
        QCOMPARE(look->text(), firstText);
        lab.pictures(QStringLiteral("try-it-after-step"));
        student.click(student.find(QStringLiteral("nextStep")));
        QVERIFY(look->isVisible() && look->text() != firstText);
    }

    static void hintMarksTheLineInTheOpenEditor()
    {
        LabWindow lab(QSize(1366, 768));
        Student student(lab.window());
        lab.open(QStringLiteral("killed-by-a-probe"));
        const auto& steps = student.snapshot()->guide.steps;
        const auto repair = *std::ranges::find_if(steps, [](const auto& step) { return step.kind.judgesEdits; });
        QVERIFY(student.getsSolvedUpTo(QString::fromStdString(repair.id)));
        student.comeBack();
        student.clickNode(QStringLiteral("kubernetes"));
        lab.page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        const auto& editor = *lab.page().inspector()->configurationPage()->editor();
        QVERIFY(student.waitFor([&] { return editor.isVisible() && editor.document()->blockCount() > 1; }));
        student.rest();
        QCOMPARE(editor.textCursor().blockNumber(), 0);
        for (std::size_t i = 0; i < repair.hints.size(); ++i) {
            student.click(student.find(QStringLiteral("hint")));
            QVERIFY(student.hearsFromLab());
            student.rest();
        }
        QVERIFY(student.waitFor([&] { return !student.snapshot()->guide.formDefaults.settings.empty(); }));
        const int line = student.snapshot()->guide.formDefaults.settings.front().line;
        QVERIFY(line > 1);
        QVERIFY(student.waitFor([&] { return editor.textCursor().blockNumber() == line - 1; }));
        lab.pictures(QStringLiteral("hint-marks-line"));
    }
};

HALAB_REAL_TIME_TEST(DiagnosisHelpTest, "diagnosis_help")
#include "diagnosis_help_test.moc"
