// Plays the first steps of three exercises in the real window, each once by mouse and once by keyboard: cutting a link
// between members, editing a configuration, and stopping nodes.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"

#include <QPushButton>
#include <QScrollBar>
#include <QTextBlock>

using namespace halab;
using namespace halab::app;
using test::Student;

class CourseInteractionTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        test::shareDrillRuns();
        test::LabWindow::useOwnSettings();
    }
    void init()
    {
        QSettings().clear();
        m_window = std::make_unique<test::LabWindow>();
        m_student = std::make_unique<Student>(m_window->window());
    }
    void cleanup()
    {
        m_student.reset();
        m_window.reset();
    }

    void cutsLinkBetweenMembers_data() { addInputDeviceRows(); }
    /// Cuts the link between two Alertmanagers through the GUI. Then stops the scrape target app-1 before the
    /// Alertmanagers detect the cut.
    void cutsLinkBetweenMembers()
    {
        openExercise("split-brain", "predict");
        submitDefaultPredictions();
        QVERIFY2(m_student->reaches(QStringLiteral("cut")), m_student->story());
        m_window->window().controller().setPaused(true); // as the exercise itself does when automatic pauses are on
        if (usesMouse()) {
            chooseFromLinkMenu("alertmanager-1", "alertmanager-2", "Cut");
        } else {
            selectNodeByKeyboard("alertmanager-1");
            chooseByKeys({"Faults of its links", "alertmanager-2", "Cut"});
        }
        QVERIFY2(m_student->waitFor([&] { return isAnyLinkCut(); }), m_student->story());
        m_window->picture(QStringLiteral("by-hand-cut"));
        chooseNodeAction("app-1", "Stop");
        m_window->window().controller().setPaused(false);
        QVERIFY2(m_student->hurriesTo(QStringLiteral("alone")), m_student->story());
        const auto& cut = m_student->snapshot()->guide.steps[1];
        QVERIFY2(cut.state == lab::StepState::Passed && !cut.solved, m_student->story());
        if (!usesMouse())
            QCOMPARE(m_student->clicks(), 0);
    }

    void editsAndReloadsConfig_data() { addInputDeviceRows(); }
    void editsAndReloadsConfig()
    {
        openExercise("half-a-reload", "half");
        selectNode("alertmanager-2");
        openInspectorTab("config");
        QVERIFY(m_student->waitFor([&] { return page().editor()->text().contains(QStringLiteral("[alertname]")); }));
        auto* editor = page().editor();
        if (usesMouse()) {
            auto cursor = editor->document()->find(QStringLiteral("[alertname]"));
            cursor.setPosition(cursor.selectionEnd() - 1);
            auto* view = editor->viewport();
            editor->setTextCursor(cursor); // scrolls the line into view
            const auto position = editor->cursorRect().center();
            editor->moveCursor(QTextCursor::StartOfLine); // moves the cursor away without scrolling
            QTest::mouseClick(view, Qt::LeftButton, {}, position);
        } else {
            QVERIFY(m_student->tabToName(QStringLiteral("configurationText")));
            m_student->key(Qt::Key_Home, Qt::ControlModifier);
            while (!editor->textCursor().block().text().contains(QStringLiteral("[alertname]")))
                m_student->key(Qt::Key_Down);
            m_student->key(Qt::Key_End);
            m_student->key(Qt::Key_Left);
        }
        m_student->type(QStringLiteral(", job"));
        m_student->key(Qt::Key_Escape); // closes the completion popup
        if (usesMouse())
            m_student->click(m_student->find(QStringLiteral("configurationReload")));
        else
            m_student->key(Qt::Key_Return, Qt::ControlModifier);
        QVERIFY2(m_student->hurriesTo(QStringLiteral("predict")),
            (QByteArray(m_student->story()) + '\n' + editor->text().toUtf8()).constData());
        m_window->picture(QStringLiteral("by-hand-configuration"));
    }

    void stopsNodeWhileExerciseIsPaused_data() { addInputDeviceRows(); }
    void stopsNodeWhileExerciseIsPaused()
    {
        openExercise("three-ways-to-leave", "predict");
        submitDefaultPredictions();
        QVERIFY2(m_student->reaches(QStringLiteral("break-1")), m_student->story());
        auto& controller = m_window->window().controller();
        controller.setLabPauses(true); // the exercise pauses before the first member notifies
        chooseNodeAction("app-1", "Stop");
        QVERIFY2(m_student->hurryUntil([&] { return controller.isPaused() && m_student->step() == u"stop"; }),
            m_student->story());
        controller.setLabPauses(false);
        chooseNodeAction("alertmanager-1", "Stop");
        controller.setPaused(false);
        QVERIFY2(m_student->hurriesTo(QStringLiteral("break-2")), m_student->story());
        m_window->picture(QStringLiteral("by-hand-stopped"));
    }

private:
    static void addInputDeviceRows()
    {
        QTest::addColumn<bool>("mouse");
        QTest::newRow("mouse alone") << true;
        QTest::newRow("keyboard alone") << false;
    }
    static bool usesMouse() { return QByteArray(QTest::currentDataTag()).startsWith("mouse"); }

    ConfigurationPage& page() { return *m_window->page().inspector()->configurationPage(); }
    bool isAnyLinkCut() const
    {
        const auto& links = m_student->snapshot()->links;
        return std::ranges::any_of(links, [](const auto& link) { return link.cut; });
    }

    void openExercise(const char* lab, const char* firstStep)
    {
        const auto name = QStringLiteral("lab:") + QString::fromLatin1(lab);
        if (usesMouse()) {
            m_window->open(QString::fromLatin1(lab));
        } else {
            m_student->key(Qt::Key_F, Qt::ControlModifier); // the search
            m_student->type(QString::fromLatin1(lab == std::string_view("split-brain") ? "halves"
                    : lab == std::string_view("half-a-reload")                         ? "refused configuration later"
                                                                                       : "three ways"));
            QVERIFY2(m_student->tabToName(name), lab);
            m_student->key(Qt::Key_Return);
        }
        QVERIFY2(m_student->hurriesTo(QString::fromLatin1(firstStep)), m_student->story());
    }

    /// Submits each number field of the first step unchanged. A prediction accepts any answer.
    void submitDefaultPredictions()
    {
        const auto snapshot = m_student->snapshot(); // keeps the checks alive when the next snapshot arrives
        for (const auto& check : snapshot->guide.steps.front().checks) {
            for (const auto& question : check.questions) {
                const auto name = QStringLiteral("number:") + QString::fromStdString(question.id);
                auto* field = m_student->find(name);
                QVERIFY2(field != nullptr, qPrintable(name));
                const auto isAnswer = [&](QWidget* widget) {
                    return widget->objectName() == u"answer" && widget->parentWidget() == field->parentWidget();
                };
                if (usesMouse()) {
                    QPushButton* answer = nullptr;
                    for (auto* button : field->parentWidget()->findChildren<QPushButton*>(QStringLiteral("answer")))
                        answer = button;
                    m_student->click(answer);
                } else {
                    QVERIFY(m_student->tabTo(isAnswer));
                    m_student->key(Qt::Key_Return);
                }
            }
        }
    }

    void selectNodeByKeyboard(const QString& node)
    {
        auto* topology = m_window->page().topology();
        for (int i = 0; i < 6 && !topology->hasFocus(); ++i)
            m_student->key(Qt::Key_F6);
        QVERIFY(topology->hasFocus());
        const std::array keys{Qt::Key_Right, Qt::Key_Down, Qt::Key_Left, Qt::Key_Up};
        for (int i = 0; i < 60 && m_window->page().inspector()->node() != node; ++i)
            m_student->key(keys[std::size_t(i / 3) % keys.size()]);
        QCOMPARE(m_window->page().inspector()->node(), node);
    }

    void selectNode(const char* node)
    {
        if (usesMouse())
            m_student->clickNode(QString::fromLatin1(node));
        else
            selectNodeByKeyboard(QString::fromLatin1(node));
    }

    void openInspectorTab(const char* name)
    {
        auto* tabs = m_window->page().inspector()->tabs();
        if (usesMouse())
            return m_student->clickInspectorTab(QString::fromLatin1(name));
        QVERIFY(m_student->tabToInspectorTabs());
        for (int i = 0; i < 9 && tabs->current() != QString::fromLatin1(name); ++i)
            m_student->key(Qt::Key_Right);
        QCOMPARE(tabs->current(), QString::fromLatin1(name));
    }

    /// Chooses an action, such as "Stop", from the node's context menu.
    void chooseNodeAction(const char* node, const char* actionText)
    {
        if (usesMouse())
            return m_student->chooseFromMenu(QString::fromLatin1(node), QString::fromLatin1(actionText));
        selectNodeByKeyboard(QString::fromLatin1(node));
        chooseByKeys({QString::fromLatin1(actionText)});
    }

    /// Opens the selected node's context menu and activates each of `texts` in turn, using the keyboard.
    void chooseByKeys(const QStringList& texts)
    {
        m_student->key(Qt::Key_M);
        for (const auto& text : texts) {
            QMenu* menu = nullptr;
            const auto menuHasItem = [&] {
                menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
                return menu && std::ranges::any_of(menu->actions(), [&](const QAction* action) {
                    return action->text().section(u'\t', 0, 0).remove(u'&') == text;
                });
            };
            QVERIFY2(m_student->waitFor(menuHasItem), qPrintable(text));
            for (int i = 0; i < 20; ++i) {
                const auto* activeAction = menu->activeAction();
                if (activeAction && activeAction->text().section(u'\t', 0, 0).remove(u'&') == text)
                    break;
                m_student->key(Qt::Key_Down);
            }
            m_student->key(Qt::Key_Return);
        }
    }

    void chooseFromLinkMenu(const QString& firstNode, const QString& secondNode, const QString& text)
    {
        auto* topology = m_window->page().topology();
        const auto position =
            ((topology->cardRect(firstNode).center() + topology->cardRect(secondNode).center()) / 2).toPoint();
        QTest::mouseMove(topology, position);
        QContextMenuEvent event(QContextMenuEvent::Mouse, position, topology->mapToGlobal(position));
        QApplication::sendEvent(topology, &event);
        QMenu* menu = nullptr;
        QVERIFY(m_student->waitFor(
            [&] { return (menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) != nullptr; }));
        for (auto* action : menu->actions()) {
            if (action->text() == text)
                return QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(action).center());
        }
        QFAIL("it is not in the menu");
    }

    std::unique_ptr<test::LabWindow> m_window;
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(CourseInteractionTest, "course_by_hand")

#include "course_by_hand_test.moc"
