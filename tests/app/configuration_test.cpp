// A student changes what nodes run with: files, flags, and the ways back.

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

    /// Keys alone: to the editor, a target less, Ctrl+Enter. Then the mouse alone takes it back.
    void aReloadChangesWhatTheNodeDoes()
    {
        look("prometheus-1");
        QVERIFY(says("In use"));
        QCOMPARE(targetsOf("prometheus-1"), 4);
        m_lab->page().inspector()->tabs()->button(QStringLiteral("config"))->setFocus(Qt::TabFocusReason);
        QVERIFY(m_student->tabToName(QStringLiteral("configurationText")));
        m_student->key(Qt::Key_End, Qt::ControlModifier);
        const int lines = page().editor()->document()->blockCount();
        while (!page().editor()->textCursor().block().text().contains(QStringLiteral("alertmanager-2:9093")))
            m_student->key(Qt::Key_Up);
        m_student->key(Qt::Key_Home);
        m_student->key(Qt::Key_Home); // before its blanks
        m_student->key(Qt::Key_Down, Qt::ShiftModifier);
        m_student->key(Qt::Key_Delete);
        QCOMPARE(page().editor()->document()->blockCount(), lines - 1);
        QVERIFY(says("Not loaded yet"));
        const auto* difference = m_lab->window().findChild<QLabel*>(QStringLiteral("configurationDifference"));
        // Compared when nobody types any more; what a node has read may be told before.
        QVERIFY2(m_student->waitFor([&] { return difference->text().startsWith(QStringLiteral("1 line")); }),
            qPrintable(difference->text()));
        m_student->key(Qt::Key_Return, Qt::ControlModifier);
        QVERIFY2(m_student->waitFor([&] { return targetsOf("prometheus-1") == 3; }), m_student->story());
        QVERIFY(says("In use since"));
        m_lab->pictures(QStringLiteral("configuration"));

        click("configurationUndo");
        QVERIFY2(m_student->waitFor([&] { return targetsOf("prometheus-1") == 4; }), m_student->story());
        QVERIFY(page().editor()->text().contains(QStringLiteral("    - alertmanager-2:9093")));
    }

    /// The message stands at its line in the program's words; the node refuses the file, and goes on with the old one.
    void aBrokenFileStaysOut()
    {
        look("prometheus-1");
        goTo("scrape_timeout");
        m_student->key(Qt::Key_End);
        m_student->key(Qt::Key_Return);
        m_student->type(QStringLiteral("evaluation_intervall: 1s"));
        const int line = page().editor()->textCursor().blockNumber();
        QVERIFY(says(qPrintable(QStringLiteral("A reload would fail: error in line %1.").arg(line + 1))));
        QVERIFY2(!m_student->find(QStringLiteral("lineNote")), "a line that is being written is judged already");
        m_student->key(Qt::Key_Up);
        QLabel* note = nullptr;
        QVERIFY(m_student->waitFor(
            [&] { return (note = m_student->find<QLabel>(QStringLiteral("lineNoteText"))) != nullptr; }));
        const auto said = note->text().remove(QChar(0x200b));
        QVERIFY2(said.contains(QStringLiteral("field evaluation_intervall not found in type config.plain")),
            qPrintable(said));
        m_student->key(Qt::Key_End, Qt::ControlModifier);
        m_student->key(Qt::Key_F8);
        QCOMPARE(page().editor()->textCursor().blockNumber(), line);
        click("configurationReload");
        QVERIFY(says("Reload failed:"));
        QVERIFY2(page().state().contains(QStringLiteral("still uses the version")), qPrintable(page().state()));
        QCOMPARE(targetsOf("prometheus-1"), 4);
        for (const bool wide : {false, true}) {
            m_lab->window().findChild<QToolButton*>(QStringLiteral("inspectorWide"))->setChecked(wide);
            for (const QSize size : {QSize(1440, 900), QSize(1024, 640)}) {
                m_lab->window().resize(size);
                page().editor()->verticalScrollBar()->setValue(0);
                m_lab->pictures(QStringLiteral("configuration-broken-%1-%2")
                                    .arg(wide ? QStringLiteral("wide") : QStringLiteral("narrow"))
                                    .arg(size.width()));
            }
        }
        m_lab->window().resize(1440, 900);
        m_lab->window().findChild<QToolButton*>(QStringLiteral("inspectorWide"))->setChecked(false);
        click("configurationGiven");
        QVERIFY(says("In use since"));
        QVERIFY(m_student->waitFor([&] { return page().editor()->findings().isEmpty(); }));
    }

    /// A new job is written with what is offered, and a word that is wrong with what was meant.
    void whatIsOffered()
    {
        look("prometheus-1");
        goTo("job_name");
        m_student->key(Qt::Key_End);
        m_student->key(Qt::Key_Return);
        m_student->type(QStringLiteral("scr"));
        QVERIFY(page().editor()->isOffering());
        QCOMPARE(page().editor()->popup()->current().text, QStringLiteral("scrape_interval: "));
        m_lab->pictures(QStringLiteral("configuration-offers"));
        m_student->key(Qt::Key_Tab);
        m_student->type(QStringLiteral("5"));
        QVERIFY(page().editor()->isOffering());
        m_student->key(Qt::Key_Return);
        QVERIFY(page().editor()->text().contains(QStringLiteral("\n  scrape_interval: 5s\n")));
        goTo("alertmanager-1:9093");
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
        QVERIFY(says("In use since"));
    }

    /// By pointing at it, and by F1 where the cursor is; elsewhere F1 is the window's.
    void whatAKeyMeans()
    {
        look("prometheus-1");
        goTo("scrape_interval");
        const auto isTold = [&](const char* text) {
            return m_student->waitFor([&] { return QToolTip::text().contains(QLatin1String(text)); });
        };
        m_student->key(Qt::Key_F1);
        QVERIFY2(isTold("scrape_interval (duration)\nHow often targets are scraped"), qPrintable(QToolTip::text()));
        QToolTip::hideText();
        goTo("job_name");
        const auto at = page().editor()->cursorRect().center();
        QHelpEvent pointed(QEvent::ToolTip, at, page().editor()->viewport()->mapToGlobal(at));
        QApplication::sendEvent(page().editor()->viewport(), &pointed);
        QVERIFY2(isTold("The value of the label job"), qPrintable(QToolTip::text()));
        QToolTip::hideText();
    }

    /// Its text takes the place of what is written; Ctrl+Z brings that back. What is no text stays out.
    void aFileIsDropped()
    {
        look("prometheus-1");
        const auto before = page().editor()->text();
        const QTemporaryDir folder;
        const auto drop = [&](const char* name, const QByteArray& text) {
            QFile file(folder.filePath(QString::fromLatin1(name)));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
            file.close();
            QMimeData data;
            data.setUrls({QUrl::fromLocalFile(file.fileName())});
            auto* view = page().editor()->viewport();
            const auto at = view->rect().center();
            QDragEnterEvent enters(at, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
            QApplication::sendEvent(view, &enters);
            QVERIFY(enters.isAccepted());
            QDropEvent drops(at, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
            QApplication::sendEvent(view, &drops);
        };
        drop("mine.yml", "global:\r\n  scrape_interval: 7s\r\n");
        QCOMPARE(page().editor()->text(), QStringLiteral("global:\n  scrape_interval: 7s\n"));
        QVERIFY(says("Not loaded yet"));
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

    /// Another file of the same node, a click on the bar puts its line back.
    void aLineIsPutBack()
    {
        look("prometheus-2");
        m_student->click(page().files()->button(QStringLiteral("/etc/prometheus/rules.yml")));
        const auto before = page().editor()->text();
        QVERIFY(before.startsWith(QStringLiteral("groups:")));
        goTo("severity: page");
        m_student->key(Qt::Key_End);
        m_student->type(QStringLiteral("r"));
        m_student->key(Qt::Key_Up);
        auto* bar = page().editor()->findChild<QWidget*>(QStringLiteral("lineGutter"));
        QVERIFY(m_student->waitFor([&] {
            return m_lab->window()
                .findChild<QLabel*>(QStringLiteral("configurationDifference"))
                ->text()
                .startsWith(u'1');
        }));
        goTo("severity: pager");
        QTest::mouseClick(bar, Qt::LeftButton, {}, {bar->width() - 4, page().editor()->cursorRect().center().y()});
        QCOMPARE(page().editor()->text(), before);
        // One compares the file with the other server's.
        look("prometheus-1");
        QCOMPARE(page().files()->current(), QStringLiteral("/etc/prometheus/rules.yml"));
        m_student->click(page().files()->button(QStringLiteral("/etc/prometheus/prometheus.yml")));
    }

    /// A receiver has flags alone. What its program would refuse is said, and the node goes on.
    void aRestartWithOtherFlags()
    {
        look("webhook");
        QLineEdit* delay = nullptr;
        QVERIFY(m_student->waitFor(
            [&] { return (delay = m_student->find<QLineEdit>(QStringLiteral("flag:answer.delay"))) != nullptr; }));
        delay->setFocus(Qt::TabFocusReason);
        m_student->type(QStringLiteral("soon"));
        m_student->key(Qt::Key_Return);
        QVERIFY(says("The node would not start with these flags"));
        m_student->key(Qt::Key_A, Qt::ControlModifier);
        m_student->type(QStringLiteral("2s"));
        QVERIFY(says("Restart webhook"));
        m_lab->pictures(QStringLiteral("configuration-receiver"));
        click("configurationRestart");
        QVERIFY(
            m_student->waitFor([&] { return flagsOf("webhook") == std::vector<std::string>{"--answer.delay=2s"}; }));
        QVERIFY(says("In use since"));
        click("configurationUndo");
        QVERIFY(m_student->waitFor([&] { return flagsOf("webhook").empty(); }));
    }

    /// The buttons at the top and the menu in the picture use what is written on the page, as its own button does.
    void anotherRestartUsesWhatIsWritten()
    {
        look("webhook");
        const auto write = [&](const char* value) {
            QLineEdit* delay = nullptr;
            QVERIFY(m_student->waitFor(
                [&] { return (delay = m_student->find<QLineEdit>(QStringLiteral("flag:answer.delay"))) != nullptr; }));
            delay->setText(QString::fromLatin1(value));
        };
        const auto has = [&](const std::vector<std::string>& flags) {
            return m_student->waitFor([&] { return flagsOf("webhook") == flags; });
        };
        write("1s");
        QVERIFY(says("Restart webhook"));
        click("verb:Restart");
        QVERIFY(has({"--answer.delay=1s"}));
        QVERIFY(says("In use since"));
        write("3s");
        m_student->chooseFromMenu(QStringLiteral("webhook"), QStringLiteral("Restart"));
        QVERIFY(has({"--answer.delay=3s"}));
        QVERIFY(says("In use since"));
        write("soon");
        click("verb:Restart");
        const auto isTold = [&] {
            const auto* banner = m_student->find<QLabel>(QStringLiteral("message"));
            return banner && banner->text().contains(QStringLiteral("webhook would not start with its flags"));
        };
        QVERIFY(m_student->waitFor(isTold));
        QVERIFY(has({"--answer.delay=3s"}));
        click("configurationGiven");
        QVERIFY(has({}));
        QVERIFY(says("In use since"));
    }

    /// One more peer: a flag that is given twice.
    void aFlagThatRepeats()
    {
        look("alertmanager-2");
        m_student->click(page().files()->button(ConfigurationPage::flagsTab));
        m_student->click(m_student->find(QStringLiteral("addFlag")));
        m_student->type(QStringLiteral("--cluster.peer"));
        m_student->key(Qt::Key_Escape); // what is offered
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
        QVERIFY(says("In use since"));
        click("configurationGiven");
        QVERIFY(m_student->waitFor([&] { return peers() == 1; }));
        look("alertmanager-1");
        QVERIFY2(page().flags()->isVisible(), "the flags have closed on the way to the other node");
        m_student->click(page().files()->button(QStringLiteral("/etc/alertmanager/config.yml")));
        QVERIFY(page().editor()->isVisible() && !page().flags()->isVisible());
    }

    /// A button that cannot be pressed any more must not hand the focus to one that leaves the lab.
    void theFocusStaysInTheInspector()
    {
        look("alertmanager-2");
        auto* restart = m_student->find(QStringLiteral("configurationRestart"));
        QVERIFY(restart && says("In use since")); // after the restart of the test before
        QVERIFY(m_student->waitFor([&] { return restart->isEnabled(); }));
        restart->setFocus(Qt::TabFocusReason);
        m_lab->window().controller().perform({.fault = "pause", .node = "alertmanager-2", .other = {}});
        QVERIFY(m_student->waitFor([&] { return !restart->isEnabled(); }));
        QVERIFY(m_lab->page().inspector()->isAncestorOf(m_lab->window().focusWidget()));
        m_lab->window().controller().perform({.fault = "resume", .node = "alertmanager-2", .other = {}});
        QVERIFY(m_student->waitFor([&] { return restart->isEnabled(); }));
    }

private:
    ConfigurationPage& page() { return *m_lab->page().inspector()->configuration(); }

    void look(const char* node)
    {
        m_student->comeBack();
        m_lab->page().select(QString::fromLatin1(node));
        m_lab->page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        QVERIFY(m_student->waitFor([&] {
            const auto* file = page().files()->button(page().files()->current());
            const bool isShown = !page().editor()->text().isEmpty() || page().flags()->isVisible();
            return file && file->isVisible() && isShown;
        }));
    }

    void click(const char* button) { m_student->click(m_student->find(QString::fromLatin1(button))); }

    bool says(const char* text)
    {
        const bool isSaid = m_student->waitFor([&] { return page().state().contains(QString::fromLatin1(text)); });
        if (!isSaid)
            qWarning().noquote() << "the page says:" << page().state();
        return isSaid;
    }

    /// The cursor to the first line with this text, by a click.
    void goTo(const char* text)
    {
        auto cursor = page().editor()->document()->find(QString::fromLatin1(text));
        QVERIFY(!cursor.isNull());
        cursor.clearSelection();
        page().editor()->setTextCursor(cursor);
        QTest::mouseClick(page().editor()->viewport(), Qt::LeftButton, {}, page().editor()->cursorRect().center());
    }

    int targetsOf(const std::string& node) const
    {
        for (const auto& one : m_student->snapshot()->nodes)
            if (one.name == node)
                return one.targetsTotal;
        return -1;
    }

    std::vector<std::string> flagsOf(const char* node)
    {
        std::vector<std::string> flags;
        bool isTold = false;
        m_lab->window().controller().settings(QString::fromLatin1(node), this, [&](const lab::NodeSettings& settings) {
            flags = settings.flags;
            isTold = true;
        });
        m_student->waitFor([&] { return isTold; });
        return flags;
    }

    std::unique_ptr<LabWindow> m_lab; ///< one for all: a lab takes seconds to start
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(ConfigurationTest, "configuration")
#include "configuration_test.moc"
