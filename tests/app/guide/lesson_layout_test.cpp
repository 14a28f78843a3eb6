// Tests the layout of an exercise: the initial controls, a node's actions and pages, and what the details add.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/shell/menus/main_menu.h"
#include "gui/workspace/panes/bottom_pane.h"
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

QRect rectInWindow(const QWidget* widget) { return {widget->mapTo(widget->window(), QPoint()), widget->size()}; }

/// Returns the object names of all visible, enabled buttons and input fields.
QStringList usableControlNames(const QWidget& window)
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

class LessonLayoutTest : public QObject {
    Q_OBJECT

    /// A window with an exercise open at its first step and the details hidden.
    struct Fixture {
        explicit Fixture(QSize size = {1440, 900}, const char* id = "lose-one-prometheus", const char* step = "predict")
            : lab((QSettings().setValue(QStringLiteral("details"), false), size))
            , student(lab.window())
        {
            lab.open(QString::fromLatin1(id));
            [&] { QVERIFY2(student.reaches(QString::fromLatin1(step)), student.story()); }();
        }
        LabPage& page() { return lab.page(); }
        QWidget* inspector() { return lab.page().inspector(); }
        QWidget* canvas() { return lab.page().run()->canvas(); }
        /// Answers both predictions of the first step and waits for the next step.
        void answerPredictions()
        {
            lab.window().controller().answerQuestion(QStringLiteral("notifications"), QStringLiteral("2"));
            lab.window().controller().answerQuestion(QStringLiteral("seconds"), QStringLiteral("3"));
            [&] { QVERIFY2(student.reaches(QStringLiteral("stop")), student.story()); }();
        }

        LabWindow lab;
        Student student;
    };

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    void initiallyShowsFewControls_data() { addWindowSizeRows(); }

    void initiallyShowsFewControls()
    {
        QFETCH(QSize, size);
        Fixture fixture(size, "silence-sync", "create");
        const auto controls = usableControlNames(fixture.lab.window());
        fixture.lab.pictures(QStringLiteral("layout-first-") + QString::fromLatin1(QTest::currentDataTag()));
        QVERIFY2(controls.size() <= 15, qPrintable(controls.join(QStringLiteral(", "))));
        for (const char* name : {"back", "pause", "speed", "details", "badge", "more", "hint", "again", "solve"})
            QVERIFY2(controls.contains(QLatin1String(name)), name);
        QVERIFY(!fixture.inspector()->isVisible() && fixture.student.find("stepStory") &&
            !fixture.student.find("tab:events"));
        QVERIFY(!fixture.lab.window().menuBar()->isVisible());
        const auto progress = fixture.student.find<QLabel>(QStringLiteral("progress"));
        const bool isWide = size.width() >= 1440; // narrower windows show only the progress segments
        QVERIFY(!isWide || (progress && progress->text().startsWith(QStringLiteral("Step 1 of "))));
    }

    /// Clicking a node opens its pages without moving any card. Esc and × close them.
    void inspectorOpensAndCloses_data() { addWindowSizeRows(); }

    void inspectorOpensAndCloses()
    {
        QFETCH(QSize, size);
        Fixture fixture(size);
        fixture.student.rest();
        const auto card = fixture.page().topology()->cardRect("webhook");
        fixture.student.clickNode(QStringLiteral("alertmanager-2"));
        QVERIFY(fixture.inspector()->isVisible());
        fixture.student.rest();
        QCOMPARE(fixture.page().topology()->cardRect("webhook"), card);
        fixture.lab.pictures(QStringLiteral("layout-node-") + QString::fromLatin1(QTest::currentDataTag()));
        fixture.student.key(Qt::Key_Escape);
        QVERIFY(!fixture.inspector()->isVisible());
        QVERIFY(!fixture.student.find("nodeActions"));
        fixture.student.clickNode(QStringLiteral("alertmanager-2"));
        fixture.student.click(fixture.student.find(QStringLiteral("inspectorClose")));
        QVERIFY(!fixture.inspector()->isVisible());
    }

    void expireButtonNeedsNoScrolling_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("1366") << QSize(1366, 768);
        QTest::newRow("1280") << QSize(1280, 720);
        QTest::newRow("a browser at 1280") << QSize(1280, 600);
    }
    void expireButtonNeedsNoScrolling()
    {
        QFETCH(QSize, size);
        Fixture fixture(size, "silence-sync", "create");
        QVERIFY(!fixture.student.find("tryIt")); // a simulated lab has no sockets
        QVERIFY2(fixture.student.getsSolvedUpTo("expire"), fixture.student.story());
        fixture.student.clickNode("alertmanager-1");
        fixture.student.clickInspectorTab("silences");
        QVERIFY(fixture.student.waitFor([&] { return fixture.student.find("expire") != nullptr; }));
        fixture.student.rest();
        fixture.lab.pictures(QStringLiteral("layout-expire-%1x%2").arg(size.width()).arg(size.height()));
        const auto* expire = fixture.student.find("expire");
        QCOMPARE(expire->visibleRegion().boundingRect(), expire->rect());
    }

    void pageStaysOpenForTheStepThatNeedsIt_data()
    {
        QTest::addColumn<QString>("node");
        QTest::addColumn<bool>("staysOpen");
        QTest::newRow("the node of the next step") << "alertmanager-1" << true;
        QTest::newRow("another node") << "alertmanager-2" << false;
    }
    void pageStaysOpenForTheStepThatNeedsIt()
    {
        QFETCH(const QString, node);
        QFETCH(const bool, staysOpen);
        Fixture fixture({1280, 720}, "silence-sync", "create");
        const auto advanceTo = [&](const QString& step) {
            QVERIFY2(fixture.student.getsSolvedUpTo(step), fixture.student.story());
            fixture.student.click(fixture.student.find("nextStep"));
        };
        advanceTo("look");
        fixture.student.clickNode(node);
        fixture.student.clickInspectorTab("silences");
        advanceTo("expire");
        QCOMPARE(fixture.inspector()->isVisible(), staysOpen);
    }

    void firstLessonNeedsNoScrolling()
    {
        Fixture fixture({1280, 600}, "silence-sync", "create");
        fixture.lab.window().controller().solveStep();
        QVERIFY2(fixture.student.waitFor([&] { return fixture.student.find("nextStep") != nullptr; }),
            fixture.student.story());
        fixture.student.rest();
        fixture.lab.picture("layout-first-lesson");
        QCOMPARE(fixture.lab.window().controller().openedStep(), 0); // what a teacher is told
        const auto* card = fixture.student.find("step:create");
        QCOMPARE(card->visibleRegion().boundingRect(), card->rect());
    }

    void nextLabDoesNotOpenWithTheEditor()
    {
        Fixture fixture;
        fixture.student.clickNode("alertmanager-1");
        fixture.student.clickInspectorTab("config");
        fixture.lab.open("silence-sync");
        QVERIFY2(fixture.student.reaches("create"), fixture.student.story());
        fixture.student.clickNode("alertmanager-1");
        QCOMPARE(fixture.page().inspector()->tabs()->current(), "silences"); // the page of the first step
    }

    void pictureReturnsOnlyAfterReloadThatPassesTheStep()
    {
        Fixture fixture({1366, 768}, "half-a-reload", "half");
        fixture.student.rest();
        const auto picture = rectInWindow(fixture.canvas());
        fixture.student.clickNode("alertmanager-2"); // the step is about its configuration
        auto* page = fixture.page().inspector()->configurationPage();
        QVERIFY(fixture.student.waitFor([&] { return page->isVisible() && !page->editor()->text().isEmpty(); }));
        const auto original = page->editor()->text();
        const auto reload = [&](const QString& text) {
            page->editor()->setFocus();
            page->editor()->selectAll();
            page->editor()->insertPlainText(text);
            fixture.student.key(Qt::Key_Return, Qt::ControlModifier);
        };
        reload(original + "unknown: 1\n");
        QVERIFY(fixture.student.waitFor([&] { return page->statusText().startsWith("Reload failed"); }));
        QVERIFY(page->isVisible() && rectInWindow(fixture.canvas()) != picture);
        reload(original + "# a comment\n");
        QVERIFY(fixture.student.waitFor([&] { return page->statusText().startsWith("In use"); }));
        QVERIFY(page->isVisible());
        reload(QString(original).replace("[alertname]", "[alertname, job]"));
        QVERIFY(fixture.student.waitFor([&] { return !page->isVisible(); }));
        fixture.student.rest();
        QCOMPARE(rectInWindow(fixture.canvas()), picture);
    }

    void openFileCutsOffNoCard()
    {
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        for (const auto& [name, node] :
            {std::pair{"build-a-pair", "prometheus-1"}, {"tell-every-one", "alertmanager-1"},
                {"tcp-is-not-enough", "kubernetes"}, {"ghost", "alertmanager-1"}}) {
            lab.open(name);
            student.clickNode(node);
            student.clickInspectorTab("config");
            student.rest();
            lab.picture(QString("layout-editor-") + name);
            const auto& view = *lab.page().topology();
            for (const auto& card : view.plan().nodes)
                QVERIFY2(QRectF(view.rect()).contains(view.cardRect(card.name.c_str())), name);
            QVERIFY2(!student.find("pictureFit"), name);
        }
    }

    void captionMovesNothing()
    {
        Fixture fixture({1280, 600});
        fixture.answerPredictions();
        fixture.student.click(fixture.student.find("nextStep"));
        fixture.student.rest();
        const auto picture = rectInWindow(fixture.canvas());
        fixture.lab.window().controller().perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}});
        QVERIFY(fixture.student.waitFor([&] { return fixture.student.find("sentence") != nullptr; }));
        QVERIFY(!rectInWindow(fixture.student.find("captionStrip")).intersects(picture));
        QCOMPARE(rectInWindow(fixture.canvas()), picture);
    }

    void skipsLongWaitAndSlowsDownAgain()
    {
        Fixture fixture({1366, 768}, "rolling-upgrade", "cause");
        auto& controller = fixture.lab.window().controller();
        QVERIFY(!fixture.student.find("skipWait"));
        controller.perform({.fault = "stop", .node = "app-1", .otherNode = {}});
        QVERIFY(fixture.student.waitFor([&] { return fixture.student.find("skipWait") != nullptr; }));
        double fastest = 0;
        const QObject context;
        connect(&controller, &LabController::rawSnapshotReceived, &context,
            [&](const lab::SnapshotPtr& snapshot) { fastest = std::max(fastest, snapshot->speed); });
        fixture.student.click(fixture.student.find("skipWait"));
        QVERIFY2(fixture.student.reaches("predict"), fixture.student.story());
        QCOMPARE(fastest, 10);
        QVERIFY(fixture.student.waitFor([&] { return fixture.student.snapshot()->speed == 1; }));
    }

    void phoneCountsLikeThePredictionAfterAMistake()
    {
        Fixture fixture;
        fixture.answerPredictions();
        fixture.student.click(fixture.student.find("nextStep"));
        auto& controller = fixture.lab.window().controller();
        const auto phone = [&] { return *fixture.page().topology()->state().findCard("webhook")->phone; };
        controller.perform({.fault = "stop", .node = "alertmanager-2", .otherNode = {}});
        QVERIFY(fixture.student.hurryUntil([&] { return phone().firingCount == 1; }));
        controller.perform({.fault = "start", .node = "alertmanager-2", .otherNode = {}});
        QVERIFY(fixture.student.hurryUntil([&] { return phone().resolvedCount > 0; }));
        const int before = phone().receivedCount;
        controller.perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}});
        QVERIFY(fixture.student.hurryUntil([&] { return phone().receivedCount > before; }));
        QCOMPARE(phone().stepCount(), phone().receivedCount - before);
    }

    void closingMaximizedPaneRestoresPicture()
    {
        Fixture fixture;
        fixture.student.clickNode("alertmanager-2");
        fixture.student.click(fixture.student.find("maximizePane"));
        QVERIFY(!fixture.canvas()->isVisible());
        fixture.student.click(fixture.student.find("inspectorClose"));
        QVERIFY(fixture.canvas()->isVisible());
    }

    void actionsAppearAtNodeAndReturnToEvidence()
    {
        Fixture fixture({1366, 768});
        const auto* topology = fixture.page().topology();
        const auto snapshot = fixture.student.snapshot();
        for (const auto& node : snapshot->nodes) {
            const auto name = QString::fromStdString(node.name);
            fixture.student.key(Qt::Key_Escape);
            fixture.student.clickNode(name);
            const auto* actions = fixture.student.find("nodeActions");
            QVERIFY2(actions, qPrintable(name));
            const auto card = topology->cardRect(name).toRect().translated(rectInWindow(topology).topLeft());
            QVERIFY2(card.contains(rectInWindow(actions)), qPrintable(name));
        }
        fixture.student.click(fixture.student.find("verb:Kill"));
        QVERIFY(fixture.student.find("laneChart"));
        QVERIFY(fixture.student.waitFor([&] { return fixture.student.find("verb:Start") != nullptr; }));
    }

    void actionsCoverNoCardBesideTheEditor()
    {
        Fixture fixture({1366, 768}, "half-a-reload", "half");
        fixture.student.clickNode("alertmanager-2"); // opens the editor, and the cards lose their footers
        fixture.student.rest();
        fixture.lab.pictures("layout-actions-in-header");
        const auto* actions = fixture.student.find("nodeActions");
        QVERIFY(actions && actions->visibleRegion().boundingRect() == actions->rect());
        QVERIFY(!rectInWindow(actions).intersects(rectInWindow(fixture.canvas())));
        fixture.student.click(fixture.student.find("verb:Stop")); // returns to the story
        QVERIFY(fixture.student.waitFor([&] { return fixture.student.find("verb:Start") != nullptr; }));
        fixture.student.rest();
        const auto* topology = fixture.page().topology();
        const auto card = topology->cardRect("alertmanager-2").toRect().translated(rectInWindow(topology).topLeft());
        QVERIFY(card.contains(rectInWindow(actions)));
    }

    void replayIsOfferedOnlyAfterAnAction()
    {
        Fixture fixture;
        fixture.answerPredictions();
        QVERIFY(fixture.student.find("legend") && !fixture.student.find("replaySeconds"));
        fixture.lab.window().controller().perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}});
        QVERIFY(fixture.student.waitFor([&] { return fixture.student.find("replaySeconds") != nullptr; }));
    }

    void detailsChangeNeitherStepNorClockNorButtons_data()
    {
        addWindowSizeRows();
        QTest::newRow("1366") << QSize(1366, 768);
    }
    void detailsChangeNeitherStepNorClockNorButtons()
    {
        QFETCH(QSize, size);
        QSettings().setValue("labPauses", true);
        Fixture fixture(size);
        fixture.answerPredictions();
        auto& controller = fixture.lab.window().controller();
        QVERIFY(
            fixture.student.waitFor([&] { return controller.waitsBeforeStep() && fixture.student.find("timeWaits"); }));
        fixture.student.rest();
        QList<std::pair<QString, QRect>> buttons;
        for (const auto* button : fixture.page().findChildren<QAbstractButton*>())
            if (button->isVisible() && !button->objectName().isEmpty())
                buttons.append({button->objectName(), rectInWindow(button)});
        const auto canvas = rectInWindow(fixture.canvas());

        fixture.student.click(fixture.student.find("details"));
        fixture.lab.pictures(QStringLiteral("layout-details-") + QTest::currentDataTag());
        QVERIFY(fixture.student.find("tab:events"));
        QVERIFY(controller.isPaused() && controller.waitsBeforeStep());
        QVERIFY(fixture.student.find("step:predict") && !fixture.student.find("step:stop"));
        QCOMPARE(rectInWindow(fixture.canvas()), canvas);
        for (const auto& [name, rect] : buttons)
            QVERIFY2(fixture.student.find(name) && rectInWindow(fixture.student.find(name)) == rect, qPrintable(name));
    }

    /// Repeated Esc presses must leave the focus in the configuration editor. Users press Esc to close the completion
    /// popup. If the focus moved to the topology view, the next letters typed would stop nodes.
    void escapeKeepsFocusInEditor()
    {
        Fixture fixture;
        fixture.student.clickNode(QStringLiteral("prometheus-1"));
        fixture.page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        auto* editor = fixture.page().inspector()->configurationPage()->editor();
        QVERIFY(fixture.student.waitFor([&] { return editor->isVisible() && !editor->text().isEmpty(); }));
        const auto before = editor->text();
        editor->setFocus();
        for (int i = 0; i < 3; ++i)
            fixture.student.key(Qt::Key_Escape);
        QVERIFY(fixture.inspector()->isVisible() && editor->hasFocus());
        fixture.student.type(QStringLiteral("ms"));
        QCOMPARE(editor->text().size(), before.size() + 2);
    }

    /// Stop, Kill, Pause and Restart do not move when the tab or the node's state changes.
    void nodeButtonsKeepTheirPositions_data() { addWindowSizeRows(); }

    void nodeButtonsKeepTheirPositions()
    {
        QFETCH(QSize, size);
        Fixture fixture(size);
        fixture.student.clickNode(QStringLiteral("alertmanager-2"));
        const auto buttonRects = [&] {
            QList<QRect> out;
            for (const char* action : {"Stop", "Start", "Kill", "Pause", "Resume", "Restart"})
                if (const auto* button = fixture.student.find(QStringLiteral("verb:") + QString::fromLatin1(action)))
                    out << rectInWindow(button);
            return out;
        };
        test::saveScreenshot(
            fixture.lab.window(), QStringLiteral("layout-verbs-") + QString::fromLatin1(QTest::currentDataTag()));
        const auto expected = buttonRects();
        QCOMPARE(expected.size(), 4);
        auto* tabs = fixture.page().inspector()->tabs();
        for (const char* page : {"groups", "sent", "silences", "log"}) {
            if (!tabs->button(QString::fromLatin1(page)))
                continue;
            tabs->setCurrent(QString::fromLatin1(page));
            fixture.student.rest();
            QCOMPARE(buttonRects(), expected);
        }
        fixture.student.click(fixture.student.find(QStringLiteral("verb:Stop")));
        QVERIFY2(fixture.student.waitFor([&] { return fixture.student.find(QStringLiteral("verb:Start")) != nullptr; }),
            fixture.student.story());
        QCOMPARE(buttonRects(), expected);
    }

    /// Covers moving between panes, opening and closing the inspector, and toggling the details.
    void supportsKeyboardNavigation()
    {
        Fixture fixture;
        fixture.student.key(Qt::Key_1, Qt::ControlModifier);
        QVERIFY(fixture.page().topology()->hasFocus());
        fixture.student.key(Qt::Key_Right);
        QVERIFY(!fixture.inspector()->isVisible()); // moving over a node does not open it
        fixture.student.key(Qt::Key_Return);
        QVERIFY(fixture.inspector()->isVisible());
        fixture.student.key(Qt::Key_F6);
        QVERIFY(fixture.page().bottomPane()->isAncestorOf(QApplication::focusWidget()));
        fixture.student.key(Qt::Key_Escape);
        QVERIFY(!fixture.inspector()->isVisible() && fixture.page().topology()->hasFocus());
        fixture.student.key(Qt::Key_F6);
        fixture.student.key(Qt::Key_F6);
        QVERIFY(
            fixture.page().guide()->isAncestorOf(QApplication::focusWidget()) || fixture.page().topology()->hasFocus());
        fixture.student.key(Qt::Key_F7);
        QVERIFY(fixture.student.find("tab:events"));
        fixture.student.key(Qt::Key_F7);
        QVERIFY(!fixture.student.find("tab:events"));
        fixture.student.key(Qt::Key_F10);
        QVERIFY(fixture.student.waitFor([] { return QApplication::activePopupWidget() != nullptr; }));
        test::saveScreenshot(*QApplication::activePopupWidget(), QStringLiteral("layout-menu"));
        fixture.student.key(Qt::Key_Escape);
    }

    /// Switching to the detailed view must show all panes and controls. A window that is opened later must start in
    /// that view too.
    void detailsAreRemembered()
    {
        {
            Fixture fixture;
            fixture.student.click(fixture.student.find(QStringLiteral("details")));
            QVERIFY(fixture.student.find("tab:events"));
            for (const char* name : {"timeMenu", "export", "tab:events", "tab:sequence", "collapsePane"})
                QVERIFY2(fixture.student.find(QString::fromLatin1(name)), name);
            QVERIFY(QSettings().value(QStringLiteral("details")).toBool());
        }
        LabWindow lab;
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        QVERIFY(lab.page().bottomPane()->tabs()->button("events"));
        Student student(lab.window());
        student.click(student.find(QStringLiteral("details")));
        QVERIFY(!lab.page().bottomPane()->tabs()->button("events"));
        student.key(Qt::Key_4, Qt::ControlModifier); // a tab's shortcut shows the details without saving the setting
        QVERIFY(lab.page().bottomPane()->tabs()->button("events"));
        QVERIFY(!QSettings().value(QStringLiteral("details")).toBool());
    }

    /// The guide keeps showing a finished step until the student clicks the button for the next step. A finished step
    /// can also be reopened from the progress bar.
    void showsFinishedStepUntilStudentContinues()
    {
        Fixture fixture;
        fixture.answerPredictions();
        auto* next = fixture.student.find<QPushButton>(QStringLiteral("nextStep"));
        QVERIFY(next);
        QVERIFY(
            fixture.student.find(QStringLiteral("step:predict")) && !fixture.student.find(QStringLiteral("step:stop")));
        fixture.lab.picture(QStringLiteral("layout-done"));
        fixture.student.click(next);
        QVERIFY(
            !fixture.student.find(QStringLiteral("step:predict")) && fixture.student.find(QStringLiteral("step:stop")));
        const auto hintRect = rectInWindow(fixture.student.find(QStringLiteral("hint")));
        fixture.student.click(fixture.student.find(QStringLiteral("segment:predict")));
        QVERIFY(
            fixture.student.find(QStringLiteral("step:predict")) && !fixture.student.find(QStringLiteral("step:stop")));
        QCOMPARE(rectInWindow(fixture.student.find(QStringLiteral("hint"))), hintRect);
        fixture.student.click(fixture.student.find(QStringLiteral("nextStep")));
        QVERIFY(fixture.student.find(QStringLiteral("step:stop")));
    }

    void completesExercise_data() { addWindowSizeRows(); }

    /// Runs an exercise to its final page, which must appear only after the result of the last step. Saves screenshots
    /// along the way.
    void completesExercise()
    {
        QFETCH(QSize, size);
        const auto tag = QString::fromLatin1(QTest::currentDataTag());
        Fixture fixture(size);
        fixture.answerPredictions();
        fixture.student.click(fixture.student.find(QStringLiteral("nextStep")));
        fixture.lab.window().controller().perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}});
        const auto anyCheckPassed = [&] {
            const auto& checks = fixture.student.snapshot()->guide.steps[1].checks;
            return std::ranges::any_of(
                checks, [](const auto& check) { return check.verdict == lab::ExerciseVerdict::Pass; });
        };
        QVERIFY2(fixture.student.waitFor(anyCheckPassed), fixture.student.story());
        fixture.lab.pictures(QStringLiteral("layout-running-") + tag);
        QVERIFY2(fixture.student.hurriesTo(QStringLiteral("one")), fixture.student.story());
        fixture.lab.pictures(QStringLiteral("layout-passed-") + tag);
        fixture.student.click(fixture.student.find(QStringLiteral("nextStep")));
        fixture.lab.pictures(QStringLiteral("layout-question-") + tag);
        while (fixture.student.step() != u"finished") {
            const auto step = fixture.student.step();
            fixture.student.solveStep();
            QVERIFY2(fixture.student.hurryUntil(
                         [&] { return fixture.student.step() != step && !fixture.student.step().isEmpty(); }),
                fixture.student.story());
        }
        QVERIFY(!fixture.student.find(QStringLiteral("finishHome"))); // the result of the last step is shown first
        fixture.student.click(fixture.student.find(QStringLiteral("nextStep")));
        QVERIFY(fixture.student.find(QStringLiteral("finishHome")));
        fixture.lab.pictures(QStringLiteral("layout-end-") + tag);
    }

private:
    static void addWindowSizeRows()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("1440") << QSize(1440, 900);
        QTest::newRow("1024") << QSize(1024, 640);
    }
};

HALAB_TEST(LessonLayoutTest, "lesson_layout")
#include "lesson_layout_test.moc"
