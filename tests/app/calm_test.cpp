// Tests the simplified ("calm") view of an exercise: the initial controls, opening and closing the node inspector, and
// switching the details back on.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/shell/main_menu.h"
#include "gui/workspace/panes/history_panel.h"
#include "gui/workspace/panes/lab_panes.h"
#include "support/registry.h"

#include <QAbstractButton>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QPushButton>
#include <QStackedWidget>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace {

QRect seatOf(const QWidget* widget) { return {widget->mapTo(widget->window(), QPoint()), widget->size()}; }

/// Returns the object names of all visible, enabled buttons and input fields.
QStringList controlsOf(const QWidget& window)
{
    QStringList out;
    for (const auto* widget : window.findChildren<QWidget*>()) {
        const bool isControl = qobject_cast<const QAbstractButton*>(widget) || qobject_cast<const QComboBox*>(widget) ||
            qobject_cast<const QLineEdit*>(widget) || qobject_cast<const QAbstractSpinBox*>(widget);
        if (isControl && widget->isVisible() && widget->isEnabled())
            out << widget->objectName();
    }
    return out;
}

} // namespace

class CalmTest : public QObject {
    Q_OBJECT

    /// A window with an exercise open at its first step and the details hidden.
    struct Calm {
        explicit Calm(QSize size = {1440, 900}, const char* id = "lose-one-prometheus", const char* step = "predict")
            : lab((QSettings().setValue(QStringLiteral("details"), false), size))
            , student(lab.window())
        {
            lab.open(QString::fromLatin1(id));
            [&] { QVERIFY2(student.reaches(QString::fromLatin1(step)), student.story()); }();
        }
        LabPage& page() { return lab.page(); }
        QWidget* inspector() { return lab.page().run()->right(); }
        QWidget* picture() { return lab.page().run()->canvas(); }
        /// Answers both predictions of the first step and waits for the next step.
        void predict()
        {
            lab.window().controller().answer(QStringLiteral("notifications"), QStringLiteral("2"));
            lab.window().controller().answer(QStringLiteral("seconds"), QStringLiteral("3"));
            [&] { QVERIFY2(student.reaches(QStringLiteral("stop")), student.story()); }();
        }

        LabWindow lab;
        Student student;
    };

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    void theFirstLook_data() { sizes(); }

    void theFirstLook()
    {
        QFETCH(QSize, size);
        Calm t(size, "silence-sync", "create");
        const auto controls = controlsOf(t.lab.window());
        t.lab.pictures(QStringLiteral("calm-first-") + QString::fromLatin1(QTest::currentDataTag()));
        QVERIFY2(controls.size() <= 12, qPrintable(controls.join(QStringLiteral(", "))));
        for (const char* name : {"back", "pause", "speed", "details", "badge", "more", "hint", "again", "solve"})
            QVERIFY2(controls.contains(QLatin1String(name)), name);
        QVERIFY(!t.inspector()->isVisible() && !t.page().history()->isVisible());
        QVERIFY(!t.lab.window().menuBar()->isVisible());
        const auto progress = t.student.find<QLabel>(QStringLiteral("progress"));
        const bool isWide = size.width() >= 1440; // narrower windows show only the progress segments
        QVERIFY(!isWide || (progress && progress->text().startsWith(QStringLiteral("Step 1 of "))));
    }

    /// Clicking a node opens the inspector and shrinks the topology view. Esc and × close it.
    void aNodeOpensAndCloses_data() { sizes(); }

    void aNodeOpensAndCloses()
    {
        QFETCH(QSize, size);
        Calm t(size);
        const int whole = t.picture()->width();
        t.student.clickNode(QStringLiteral("alertmanager-2"));
        QVERIFY(t.inspector()->isVisible());
        QTRY_VERIFY_WITH_TIMEOUT(
            seatOf(t.picture()).right() < seatOf(t.inspector()).left() && t.picture()->width() < whole, test::patience);
        t.lab.pictures(QStringLiteral("calm-node-") + QString::fromLatin1(QTest::currentDataTag()));
        t.student.key(Qt::Key_Escape);
        QVERIFY(!t.inspector()->isVisible());
        QTRY_COMPARE_WITH_TIMEOUT(t.picture()->width(), whole, test::patience);
        t.student.clickNode(QStringLiteral("alertmanager-2"));
        t.student.click(t.student.find(QStringLiteral("inspectorClose")));
        QVERIFY(!t.inspector()->isVisible());
    }

    void aWideNodeGivesTheRoomBack()
    {
        Calm t;
        const int guide = t.page().guide()->width();
        t.student.clickNode(QStringLiteral("alertmanager-2"));
        t.student.click(t.student.find(QStringLiteral("inspectorWide")));
        QTRY_VERIFY_WITH_TIMEOUT(t.page().guide()->width() < guide, test::patience);
        t.student.click(t.student.find(QStringLiteral("inspectorClose")));
        QTRY_COMPARE_WITH_TIMEOUT(t.page().guide()->width(), guide, test::patience);
    }

    /// Esc closes the completion popup. An extra Esc must not move the focus to the topology view, where letter keys
    /// stop nodes.
    void whoWritesStaysInTheField()
    {
        Calm t;
        t.student.clickNode(QStringLiteral("prometheus-1"));
        t.page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        auto* editor = t.page().inspector()->configuration()->editor();
        QVERIFY(t.student.waitFor([&] { return editor->isVisible() && !editor->text().isEmpty(); }));
        const auto before = editor->text();
        editor->setFocus();
        for (int i = 0; i < 3; ++i)
            t.student.key(Qt::Key_Escape);
        QVERIFY(t.inspector()->isVisible() && editor->hasFocus());
        t.student.type(QStringLiteral("ms"));
        QCOMPARE(editor->text().size(), before.size() + 2);
    }

    /// Stop, Kill, Pause and Restart do not move when the tab or the node's state changes.
    void theButtonsOfANodeStandStill_data() { sizes(); }

    void theButtonsOfANodeStandStill()
    {
        QFETCH(QSize, size);
        Calm t(size);
        t.student.clickNode(QStringLiteral("alertmanager-2"));
        const auto places = [&] {
            QList<QRect> out;
            for (const char* verb : {"Stop", "Start", "Kill", "Pause", "Resume", "Restart"})
                if (const auto* button = t.student.find(QStringLiteral("verb:") + QString::fromLatin1(verb)))
                    out << seatOf(button);
            return out;
        };
        test::saveScreenshot(
            t.lab.window(), QStringLiteral("calm-verbs-") + QString::fromLatin1(QTest::currentDataTag()));
        const auto expected = places();
        QCOMPARE(expected.size(), 4);
        auto* tabs = t.page().inspector()->tabs();
        for (const char* page : {"groups", "sent", "silences", "config", "log"}) {
            if (!tabs->button(QString::fromLatin1(page)))
                continue;
            tabs->setCurrent(QString::fromLatin1(page));
            t.student.rest();
            QCOMPARE(places(), expected);
        }
        t.student.click(t.student.find(QStringLiteral("verb:Stop")));
        QVERIFY2(t.student.waitFor([&] { return t.student.find(QStringLiteral("verb:Start")) != nullptr; }),
            t.student.story());
        QCOMPARE(places(), expected);
    }

    /// Covers moving between panes, opening and closing the inspector, and toggling the details.
    void byKeyboard()
    {
        Calm t;
        t.student.key(Qt::Key_1, Qt::ControlModifier);
        QVERIFY(t.page().topology()->hasFocus());
        t.student.key(Qt::Key_Right);
        QVERIFY(!t.inspector()->isVisible()); // moving over a node does not open it
        t.student.key(Qt::Key_Return);
        QVERIFY(t.inspector()->isVisible());
        t.student.key(Qt::Key_F6);
        QVERIFY(t.inspector()->isAncestorOf(QApplication::focusWidget()));
        t.student.key(Qt::Key_Escape);
        QVERIFY(!t.inspector()->isVisible() && t.page().topology()->hasFocus());
        t.student.key(Qt::Key_F6);
        t.student.key(Qt::Key_F6);
        QVERIFY(t.page().guide()->isAncestorOf(QApplication::focusWidget()) || t.page().topology()->hasFocus());
        t.student.key(Qt::Key_F7);
        QVERIFY(t.page().history()->isVisible() && t.inspector()->isVisible());
        t.student.key(Qt::Key_F7);
        QVERIFY(!t.page().history()->isVisible() && !t.inspector()->isVisible());
        t.student.key(Qt::Key_F10);
        QVERIFY(t.student.waitFor([] { return QApplication::activePopupWidget() != nullptr; }));
        test::saveScreenshot(*QApplication::activePopupWidget(), QStringLiteral("calm-menu"));
        t.student.key(Qt::Key_Escape);
    }

    /// Switching the details on shows all panes and controls, and the setting applies to the next window.
    void detailsAreRemembered()
    {
        {
            Calm t;
            t.student.click(t.student.find(QStringLiteral("details")));
            QVERIFY(t.page().history()->isVisible() && t.inspector()->isVisible());
            QVERIFY(t.lab.window().menuBar()->isVisible());
            for (const char* name : {"layer:gossip", "export", "tab:events", "tab:sequence", "tab:runs", "foldHistory"})
                QVERIFY2(t.student.find(QString::fromLatin1(name)), name);
            QVERIFY(QSettings().value(QStringLiteral("details")).toBool());
        }
        LabWindow lab;
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        QVERIFY(lab.page().history()->isVisible());
        Student student(lab.window());
        student.click(student.find(QStringLiteral("details")));
        QVERIFY(!lab.page().history()->isVisible());
        student.key(Qt::Key_4, Qt::ControlModifier); // a tab's shortcut shows the details without saving the setting
        QVERIFY(lab.page().history()->isVisible());
        QVERIFY(!QSettings().value(QStringLiteral("details")).toBool());
    }

    /// A finished step can also be reopened from the progress bar.
    void aFinishedStepIsRead()
    {
        Calm t;
        t.predict();
        auto* next = t.student.find<QPushButton>(QStringLiteral("nextStep"));
        QVERIFY(next);
        QVERIFY(t.student.find(QStringLiteral("step:predict")) && !t.student.find(QStringLiteral("step:stop")));
        t.lab.picture(QStringLiteral("calm-done"));
        t.student.click(next);
        QVERIFY(!t.student.find(QStringLiteral("step:predict")) && t.student.find(QStringLiteral("step:stop")));
        const auto hint = seatOf(t.student.find(QStringLiteral("hint")));
        t.student.click(t.student.find(QStringLiteral("segment:predict")));
        QVERIFY(t.student.find(QStringLiteral("step:predict")) && !t.student.find(QStringLiteral("step:stop")));
        QCOMPARE(seatOf(t.student.find(QStringLiteral("hint"))), hint);
        t.student.click(t.student.find(QStringLiteral("nextStep")));
        QVERIFY(t.student.find(QStringLiteral("step:stop")));
    }

    void toTheEnd_data() { sizes(); }

    /// Also saves screenshots of the main step and the final page.
    void toTheEnd()
    {
        QFETCH(QSize, size);
        const auto tag = QString::fromLatin1(QTest::currentDataTag());
        Calm t(size);
        t.predict();
        t.student.click(t.student.find(QStringLiteral("nextStep")));
        t.lab.window().controller().perform({.fault = "stop", .node = "prometheus-2", .other = {}});
        const auto isRunning = [&] {
            const auto& checks = t.student.snapshot()->guide.steps[1].checks;
            return std::ranges::any_of(checks, [](const auto& check) { return check.verdict == lab::Verdict::Pass; });
        };
        QVERIFY2(t.student.waitFor(isRunning), t.student.story());
        t.lab.pictures(QStringLiteral("calm-running-") + tag);
        QVERIFY2(t.student.hurriesTo(QStringLiteral("one")), t.student.story());
        t.lab.pictures(QStringLiteral("calm-passed-") + tag);
        t.student.click(t.student.find(QStringLiteral("nextStep")));
        t.lab.pictures(QStringLiteral("calm-question-") + tag);
        while (t.student.step() != u"finished") {
            const auto step = t.student.step();
            t.student.solveStep();
            QVERIFY2(t.student.hurryUntil([&] { return t.student.step() != step && !t.student.step().isEmpty(); }),
                t.student.story());
        }
        QVERIFY(!t.student.find(QStringLiteral("finishHome"))); // the result of the last step is shown first
        t.student.click(t.student.find(QStringLiteral("nextStep")));
        QVERIFY(t.student.find(QStringLiteral("finishHome")));
        t.lab.pictures(QStringLiteral("calm-end-") + tag);
    }

private:
    static void sizes()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("1440") << QSize(1440, 900);
        QTest::newRow("1024") << QSize(1024, 640);
    }
};

HALAB_TEST(CalmTest, "calm")
#include "calm_test.moc"
