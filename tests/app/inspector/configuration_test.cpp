// Tests the configuration page in the real window: editing a node's files and flags, and undoing the changes.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/inspector/expression/completion_popup.h"
#include "support/registry.h"

#include <QDropEvent>
#include <QFile>
#include <QHelpEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTextBlock>
#include <QToolTip>
#include <QUrl>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class ConfigurationTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
        m_lab->open(QStringLiteral("lose-one-prometheus"));
        QVERIFY2(m_student->reaches(QStringLiteral("predict")), m_student->story());
    }
    void cleanupTestCase()
    {
        m_student.reset();
        m_lab.reset();
    }

    /// Removes a scrape target and reloads, using only the keyboard. Then undoes the change with the mouse.
    void reloadAppliesEditedConfig()
    {
        openConfigOf("prometheus-1");
        QVERIFY(waitForStatus("In use"));
        QCOMPARE(targetCountOf("prometheus-1"), 4);
        m_lab->page().inspector()->tabs()->button(QStringLiteral("config"))->setFocus(Qt::TabFocusReason);
        QVERIFY(m_student->tabToName(QStringLiteral("configurationText")));
        m_student->key(Qt::Key_End, Qt::ControlModifier);
        const int lines = page().editor()->document()->blockCount();
        while (!page().editor()->textCursor().block().text().contains(QStringLiteral("alertmanager-2:9093")))
            m_student->key(Qt::Key_Up);
        m_student->key(Qt::Key_Home);
        m_student->key(Qt::Key_Home); // before the indentation
        m_student->key(Qt::Key_Down, Qt::ShiftModifier);
        m_student->key(Qt::Key_Delete);
        QCOMPARE(page().editor()->document()->blockCount(), lines - 1);
        QVERIFY(waitForStatus("Not loaded yet"));
        const auto* difference = m_lab->window().findChild<QLabel*>(QStringLiteral("configurationDifference"));
        // The diff is computed only once typing pauses, so the status may update first.
        QVERIFY2(m_student->waitFor([&] { return difference->text().startsWith(QStringLiteral("1 line")); }),
            qPrintable(difference->text()));
        m_student->key(Qt::Key_Return, Qt::ControlModifier);
        QVERIFY2(m_student->waitFor([&] { return targetCountOf("prometheus-1") == 3; }), m_student->story());
        QVERIFY(waitForStatus("In use since"));
        m_lab->pictures(QStringLiteral("configuration"));

        click("configurationUndo");
        QVERIFY(waitForStatus("Not loaded yet"));
        click("configurationReload");
        QVERIFY2(m_student->waitFor([&] { return targetCountOf("prometheus-1") == 4; }), m_student->story());
        QVERIFY(page().editor()->text().contains(QStringLiteral("    - alertmanager-2:9093")));
    }

    /// The server's error message is shown at its line, and the node keeps running with the old file.
    void reloadRejectsInvalidConfig()
    {
        openConfigOf("prometheus-1");
        moveCursorTo("scrape_timeout");
        m_student->key(Qt::Key_End);
        m_student->key(Qt::Key_Return);
        m_student->type(QStringLiteral("evaluation_intervall: 1s"));
        const int line = page().editor()->textCursor().blockNumber();
        QVERIFY(waitForStatus(qPrintable(QStringLiteral("A reload would fail: error in line %1.").arg(line + 1))));
        QVERIFY2(!m_student->find(QStringLiteral("lineNote")), "a line that is being written is judged already");
        m_student->key(Qt::Key_Up);
        QLabel* note = nullptr;
        QVERIFY(m_student->waitFor(
            [&] { return (note = m_student->find<QLabel>(QStringLiteral("lineNoteText"))) != nullptr; }));
        const auto noteText = note->text().remove(QChar(0x200b));
        QVERIFY2(noteText.contains(QStringLiteral("field evaluation_intervall not found in type config.plain")),
            qPrintable(noteText));
        m_student->key(Qt::Key_End, Qt::ControlModifier);
        m_student->key(Qt::Key_F8);
        QCOMPARE(page().editor()->textCursor().blockNumber(), line);
        click("configurationReload");
        QVERIFY(waitForStatus("Reload failed:"));
        QVERIFY2(
            page().statusText().contains(QStringLiteral("still uses the version")), qPrintable(page().statusText()));
        QCOMPARE(targetCountOf("prometheus-1"), 4);
        for (const bool wide : {false, true}) {
            m_lab->window().findChild<QToolButton*>(QStringLiteral("maximizePane"))->setChecked(wide);
            for (const QSize size : {QSize(1440, 900), QSize(1024, 640)}) {
                m_lab->window().resize(size);
                page().editor()->verticalScrollBar()->setValue(0);
                m_lab->pictures(QStringLiteral("configuration-broken-%1-%2")
                                    .arg(wide ? QStringLiteral("wide") : QStringLiteral("narrow"))
                                    .arg(size.width()));
            }
        }
        m_lab->window().resize(1440, 900);
        m_lab->window().findChild<QToolButton*>(QStringLiteral("maximizePane"))->setChecked(false);
        click("configurationGiven");
        QVERIFY(waitForStatus("Not loaded yet"));
        click("configurationReload");
        QVERIFY(waitForStatus("In use since"));
        QVERIFY(m_student->waitFor([&] { return page().editor()->findings().isEmpty(); }));
    }

    void editingKeysLeaveTheClusterAlone()
    {
        openConfigOf("prometheus-1");
        const QSignalSpy performed(&m_lab->window().controller(), &LabController::performed);
        const auto* editor = page().editor();
        const auto original = editor->text();
        moveCursorTo("scrape_time");
        m_student->key(Qt::Key_D, Qt::ControlModifier);
        QCOMPARE(editor->textCursor().selectedText(), "scrape_timeout");
        m_student->key(Qt::Key_H, Qt::ControlModifier);
        m_student->find<QLineEdit>("replaceText")->setText("other");
        m_lab->picture(QStringLiteral("configuration-replace"));
        click("replaceAll");
        click("findClose");
        QCOMPARE(editor->text(), QString(original).replace("scrape_timeout", "other"));
        m_student->key(Qt::Key_Home);
        m_student->key(Qt::Key_Backspace);
        QVERIFY(editor->textCursor().block().text().startsWith("other:"));
        QVERIFY(waitForStatus("A reload would fail"));
        click("configurationUndo");
        QCOMPARE(editor->text(), original);

        const auto file = page().fileTabs()->current();
        page().fileTabs()->setCurrent(ConfigurationPage::flagsTab);
        page().flags()->rows().first()->valueField()->setFocus(Qt::OtherFocusReason);
        m_student->key(Qt::Key_End);
        m_student->key(Qt::Key_Return);
        m_student->key(Qt::Key_D, Qt::ControlModifier);
        QVERIFY(!flagsOf("prometheus-1").empty()); // this answer follows that to any command
        QVERIFY(page().isVisible() && performed.isEmpty());
        page().fileTabs()->setCurrent(file);
    }

    void saveReloadsAllReplicas()
    {
        openConfigOf("prometheus-1");
        click("forAllReplicas");
        const auto original = page().editor()->text();
        const auto save = [&](const QString& text, int targets) {
            page().editor()->replaceText(text);
            page().editor()->setFocus(Qt::OtherFocusReason);
            m_student->key(Qt::Key_S, Qt::ControlModifier);
            return m_student->waitFor(
                [&] { return targetCountOf("prometheus-1") == targets && targetCountOf("prometheus-2") == targets; });
        };
        QVERIFY(save(original + "- {job_name: w, static_configs: [{targets: ['webhook:8080']}]}\n", 5));
        QVERIFY(save(original, 4));
        click("forAllReplicas");
    }

    void noteDoesNotMoveLineBeingEdited()
    {
        FileEditor editor;
        editor.loadText("a: 1\nb: 2");
        editor.moveCursor(QTextCursor::End);
        QTest::keyClicks(&editor, "3");
        const int top = editor.cursorRect().top();
        editor.showFindings(QList<EditorFinding>(1));
        QCOMPARE(editor.cursorRect().top(), top);
        editor.showAllFindings();
        QVERIFY(editor.cursorRect().top() > top);
    }

    void offersCompletionsAndQuickFixes()
    {
        openConfigOf("prometheus-1");
        moveCursorTo("job_name");
        m_student->key(Qt::Key_End);
        m_student->key(Qt::Key_Return);
        m_student->type(QStringLiteral("scr"));
        QVERIFY(page().editor()->isPopupVisible());
        QCOMPARE(page().editor()->popup()->current().text, QStringLiteral("scrape_interval: "));
        m_lab->pictures(QStringLiteral("configuration-offers"));
        m_student->key(Qt::Key_Tab);
        m_student->type(QStringLiteral("5"));
        QVERIFY(page().editor()->isPopupVisible());
        m_student->key(Qt::Key_Return);
        QVERIFY(page().editor()->text().contains(QStringLiteral("\n  scrape_interval: 5s\n")));
        moveCursorTo("alertmanager-1:9093");
        m_student->key(Qt::Key_End);
        m_student->key(Qt::Key_Backspace);
        m_student->type(QStringLiteral("4"));
        m_student->key(Qt::Key_Escape);
        m_student->key(Qt::Key_Home);
        m_student->key(Qt::Key_Up);
        QPushButton* fix = nullptr;
        QVERIFY(m_student->waitFor(
            [&] { return (fix = m_student->find<QPushButton>(QStringLiteral("lineNoteFix"))) != nullptr; }));
        m_student->click(fix);
        QVERIFY(page().editor()->text().contains(QStringLiteral("- alertmanager-1:9093\n")));
        click("configurationGiven");
        QVERIFY(waitForStatus("In use since"));
    }

    /// Help for a configuration key appears on hover, and on F1 for the key at the cursor.
    void showsHelpForConfigKey()
    {
        openConfigOf("prometheus-1");
        moveCursorTo("scrape_interval");
        const auto waitForToolTip = [&](const char* text) {
            return m_student->waitFor([&] { return QToolTip::text().contains(QLatin1String(text)); });
        };
        m_student->key(Qt::Key_F1);
        QVERIFY2(
            waitForToolTip("scrape_interval (duration)\nHow often targets are scraped"), qPrintable(QToolTip::text()));
        QToolTip::hideText();
        moveCursorTo("job_name");
        const auto position = page().editor()->cursorRect().center();
        QHelpEvent toolTipEvent(QEvent::ToolTip, position, page().editor()->viewport()->mapToGlobal(position));
        QApplication::sendEvent(page().editor()->viewport(), &toolTipEvent);
        QVERIFY2(waitForToolTip("The value of the label job"), qPrintable(QToolTip::text()));
        QToolTip::hideText();
    }

    /// Dropping a text file on the editor replaces the editor's text, and Ctrl+Z restores the previous text. A binary
    /// file is rejected.
    void droppedFileReplacesText()
    {
        openConfigOf("prometheus-1");
        const auto before = page().editor()->text();
        const QTemporaryDir folder;
        const auto drop = [&](const char* name, const QByteArray& text) {
            QFile file(folder.filePath(QString::fromLatin1(name)));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
            file.close();
            QMimeData data;
            data.setUrls({QUrl::fromLocalFile(file.fileName())});
            auto* view = page().editor()->viewport();
            const auto position = view->rect().center();
            QDragEnterEvent enterEvent(position, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
            QApplication::sendEvent(view, &enterEvent);
            QVERIFY(enterEvent.isAccepted());
            QDropEvent dropEvent(position, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
            QApplication::sendEvent(view, &dropEvent);
        };
        drop("mine.yml", "global:\r\n  scrape_interval: 7s\r\n");
        QCOMPARE(page().editor()->text(), QStringLiteral("global:\n  scrape_interval: 7s\n"));
        QVERIFY(waitForStatus("Not loaded yet"));
        m_lab->pictures(QStringLiteral("configuration-dropped"));
        page().editor()->setFocus(Qt::OtherFocusReason);
        m_student->key(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(page().editor()->text(), before);
        drop("picture.png", QByteArray("\x89PNG\r\n\x1a\n\0\0\0\rIHDR", 16));
        QCOMPARE(page().editor()->text(), before);
        const auto* banner = m_student->find<QLabel>(QStringLiteral("message"));
        QVERIFY2(
            banner && banner->text().contains(QStringLiteral("Could not read picture.png: this is not a text file")),
            banner ? qPrintable(banner->text()) : "nothing is said");
    }

    /// Clicking the gutter next to an edited line reverts that line. Uses the node's rules file rather than its main
    /// file.
    void gutterClickRevertsLine()
    {
        openConfigOf("prometheus-2");
        m_student->click(page().fileTabs()->button(QStringLiteral("/etc/prometheus/rules.yml")));
        const auto before = page().editor()->text();
        QVERIFY(before.startsWith(QStringLiteral("groups:")));
        moveCursorTo("severity: page");
        m_student->key(Qt::Key_End);
        m_student->type(QStringLiteral("r"));
        m_student->key(Qt::Key_Up);
        auto* gutter = page().editor()->findChild<QWidget*>(QStringLiteral("lineGutter"));
        QVERIFY(m_student->waitFor([&] {
            return m_lab->window()
                .findChild<QLabel*>(QStringLiteral("configurationDifference"))
                ->text()
                .startsWith(u'1');
        }));
        moveCursorTo("severity: pager");
        QTest::mouseClick(
            gutter, Qt::LeftButton, {}, {gutter->width() - 4, page().editor()->cursorRect().center().y()});
        QCOMPARE(page().editor()->text(), before);
        // The same file stays selected on the other server, so that the two can be compared.
        openConfigOf("prometheus-1");
        QCOMPARE(page().fileTabs()->current(), QStringLiteral("/etc/prometheus/rules.yml"));
        m_student->click(page().fileTabs()->button(QStringLiteral("/etc/prometheus/prometheus.yml")));
    }

    /// Edits a flag of the webhook receiver, which has flags but no files. An invalid value is reported. Restart
    /// applies a valid value, and Undo removes the flag again.
    void restartAppliesEditedFlags()
    {
        openConfigOf("webhook");
        QLineEdit* delay = nullptr;
        QVERIFY(m_student->waitFor(
            [&] { return (delay = m_student->find<QLineEdit>(QStringLiteral("flag:answer.delay"))) != nullptr; }));
        delay->setFocus(Qt::TabFocusReason);
        m_student->type(QStringLiteral("soon"));
        m_student->key(Qt::Key_Return);
        QVERIFY(waitForStatus("The node would not start with these flags"));
        m_student->key(Qt::Key_A, Qt::ControlModifier);
        m_student->type(QStringLiteral("2s"));
        QVERIFY(waitForStatus("Restart webhook"));
        m_lab->pictures(QStringLiteral("configuration-receiver"));
        click("configurationRestart");
        QVERIFY(
            m_student->waitFor([&] { return flagsOf("webhook") == std::vector<std::string>{"--answer.delay=2s"}; }));
        QVERIFY(waitForStatus("In use since"));
        click("configurationUndo");
        QVERIFY(!flagsOf("webhook").empty());
        click("configurationRestart");
        QVERIFY(m_student->waitFor([&] { return flagsOf("webhook").empty(); }));
    }

    /// The inspector's Restart button and the node's context menu apply the edits, just like the page's own button.
    void allRestartActionsUseEditedFlags()
    {
        openConfigOf("webhook");
        const auto setDelay = [&](const char* value) {
            QLineEdit* delay = nullptr;
            QVERIFY(m_student->waitFor(
                [&] { return (delay = m_student->find<QLineEdit>(QStringLiteral("flag:answer.delay"))) != nullptr; }));
            delay->setText(QString::fromLatin1(value));
        };
        const auto waitForFlags = [&](const std::vector<std::string>& flags) {
            return m_student->waitFor([&] { return flagsOf("webhook") == flags; });
        };
        setDelay("1s");
        QVERIFY(waitForStatus("Restart webhook"));
        m_student->clickNode("webhook");
        click("verb:Restart");
        QVERIFY(waitForFlags({"--answer.delay=1s"}));
        QVERIFY(waitForStatus("In use since"));
        setDelay("3s");
        m_student->chooseFromMenu(QStringLiteral("webhook"), QStringLiteral("Restart"));
        QVERIFY(waitForFlags({"--answer.delay=3s"}));
        QVERIFY(waitForStatus("In use since"));
        setDelay("soon");
        m_student->clickNode("webhook");
        click("verb:Restart");
        const auto showsError = [&] {
            const auto* banner = m_student->find<QLabel>(QStringLiteral("message"));
            return banner && banner->text().contains(QStringLiteral("webhook would not start with its flags"));
        };
        QVERIFY(m_student->waitFor(showsError));
        QVERIFY(waitForFlags({"--answer.delay=3s"}));
        click("configurationGiven");
        click("configurationRestart");
        QVERIFY(waitForFlags({}));
        QVERIFY(waitForStatus("In use since"));
    }

    /// A flag can be given more than once: adds a second --cluster.peer, and checks that the node has both after a
    /// restart.
    void supportsRepeatedFlag()
    {
        openConfigOf("alertmanager-2");
        m_student->click(page().fileTabs()->button(ConfigurationPage::flagsTab));
        QCOMPARE(m_student->find(QStringLiteral("configurationRestart"))->property("kind").toString(), "primary");
        m_student->click(m_student->find(QStringLiteral("addFlag")));
        m_student->type(QStringLiteral("--cluster.peer"));
        m_student->key(Qt::Key_Escape); // closes the completion popup
        page().flags()->rows().last()->valueField()->setFocus(Qt::TabFocusReason);
        m_student->type(QStringLiteral("alertmanager-2:9094"));
        m_lab->pictures(QStringLiteral("configuration-flags"));
        click("configurationRestart");
        const auto peers = [&] {
            int count = 0;
            for (const auto& flag : flagsOf("alertmanager-2"))
                count += flag.starts_with("--cluster.peer=") ? 1 : 0;
            return count;
        };
        QVERIFY(m_student->waitFor([&] { return peers() == 2; }));
        QVERIFY(waitForStatus("In use since"));
        QCOMPARE(m_student->find<QLabel>(QStringLiteral("configurationDifference"))->text(), "1 flag differs");
        click("configurationGiven");
        click("configurationRestart");
        QVERIFY(m_student->waitFor([&] { return peers() == 1; }));
        openConfigOf("alertmanager-1");
        QVERIFY2(page().flags()->isVisible(), "the flags have closed on the way to the other node");
        m_student->click(page().fileTabs()->button(QStringLiteral("/etc/alertmanager/config.yml")));
        QVERIFY(page().editor()->isVisible() && !page().flags()->isVisible());
    }

    /// When the focused Restart button becomes disabled, the focus must stay in the inspector. Otherwise the focus
    /// could land on a button that leaves the lab.
    void focusStaysInInspectorWhenButtonIsDisabled()
    {
        openConfigOf("alertmanager-2");
        auto* restart = m_student->find(QStringLiteral("configurationRestart"));
        QVERIFY(restart && waitForStatus("In use since")); // after the previous test's restart
        QVERIFY(m_student->waitFor([&] { return restart->isEnabled(); }));
        restart->setFocus(Qt::TabFocusReason);
        m_lab->window().controller().perform({.fault = "pause", .node = "alertmanager-2", .otherNode = {}});
        QVERIFY(m_student->waitFor([&] { return !restart->isEnabled(); }));
        QVERIFY(m_lab->page().inspector()->tabs()->isAncestorOf(m_lab->window().focusWidget()));
        m_lab->window().controller().perform({.fault = "resume", .node = "alertmanager-2", .otherNode = {}});
        QVERIFY(m_student->waitFor([&] { return restart->isEnabled(); }));
    }

    void explainsLikeFlag()
    {
        NodeConfigDraft draft;
        lab::NodeSettings settings;
        settings.flags = settings.givenFlags = {"--like=3.5"};
        draft.syncWithNode(settings);
        FlagList list;
        list.showDraft(draft);
        QCOMPARE(list.rows().front()->findChildren<QLabel*>().back()->text(), "release that HA Lab imitates");
    }

    /// Replaces the shared lab, so it must be the last test.
    void rejectedManifestNamesApplyButton()
    {
        cleanupTestCase();
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
        m_lab->open(QStringLiteral("tcp-is-not-enough"));
        QVERIFY2(m_student->reaches(QStringLiteral("predict")), m_student->story());
        openConfigOf("kubernetes");
        page().editor()->replaceText(QStringLiteral("spec:\n  ingress:\n  - ports:\n    - port: 9094\n      pr"));
        moveCursorTo("  pr");
        m_student->type(QStringLiteral("o"));
        m_student->key(Qt::Key_Tab);
        QVERIFY(page().editor()->text().endsWith(u"protocol: "));
        page().editor()->replaceText(QStringLiteral("kind: [\n"));
        QVERIFY(waitForStatus("Apply would fail"));
        click("configurationReload");
        QVERIFY(waitForStatus("Apply failed"));
    }

private:
    ConfigurationPage& page() { return *m_lab->page().inspector()->configurationPage(); }

    void openConfigOf(const char* node)
    {
        m_student->comeBack();
        m_lab->page().select(QString::fromLatin1(node));
        m_lab->page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        QVERIFY(m_student->waitFor([&] {
            const auto* file = page().fileTabs()->button(page().fileTabs()->current());
            const bool isShown = !page().editor()->text().isEmpty() || page().flags()->isVisible();
            return file && file->isVisible() && isShown;
        }));
    }

    void click(const char* button) { m_student->click(m_student->find(QString::fromLatin1(button))); }

    /// Waits until the page's status contains `text`. Returns false on timeout.
    bool waitForStatus(const char* text)
    {
        const bool found = m_student->waitFor([&] { return page().statusText().contains(QString::fromLatin1(text)); });
        if (!found)
            qWarning().noquote() << "the page says:" << page().statusText();
        return found;
    }

    /// Clicks at the end of the first occurrence of `text` in the editor.
    void moveCursorTo(const char* text)
    {
        auto cursor = page().editor()->document()->find(QString::fromLatin1(text));
        QVERIFY(!cursor.isNull());
        cursor.clearSelection();
        page().editor()->setTextCursor(cursor);
        QTest::mouseClick(page().editor()->viewport(), Qt::LeftButton, {}, page().editor()->cursorRect().center());
    }

    int targetCountOf(const std::string& node) const
    {
        for (const auto& nodeView : m_student->snapshot()->nodes)
            if (nodeView.name == node)
                return nodeView.targetsTotal;
        return -1;
    }

    std::vector<std::string> flagsOf(const char* node)
    {
        std::vector<std::string> flags;
        bool received = false;
        m_lab->window().controller().settings(QString::fromLatin1(node), this, [&](const lab::NodeSettings& settings) {
            flags = settings.flags;
            received = true;
        });
        m_student->waitFor([&] { return received; });
        return flags;
    }

    /// The window with the running lab. All tests share it, because a lab takes seconds to start.
    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(ConfigurationTest, "configuration")
#include "configuration_test.moc"
