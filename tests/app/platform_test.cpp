// Tests what differs between the desktop and the browser: file dialogs, keyboard shortcuts, and paths in messages.

#include "app/lab_window.h"
#include "gui/kit/platform/browser_keys.h"
#include "gui/kit/platform/browser_words.h"
#include "gui/kit/platform/files.h"
#include "support/registry.h"

#include <QAction>
#include <QFileDialog>
#include <QLineEdit>

using namespace halab;
using namespace halab::app;
using test::LabWindow;

class PlatformTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void keysOfTheBrowserAreOthers_data()
    {
        QTest::addColumn<QString>("usual");
        QTest::addColumn<QString>("there");
        const auto row = [](const char* usual, const char* there) {
            QTest::newRow(usual) << QString::fromUtf8(usual) << QString::fromUtf8(there);
        };
        row("Light or dark (Ctrl+T)", "Light or dark (F2)");
        row("Hell oder dunkel (Strg+T)", "Hell oder dunkel (F2)");
        row("<b>Ctrl+N, Ctrl+O</b>", "<b>Ctrl+Alt+C, Ctrl+O</b>");
        row("<b>Strg+Umschalt+N, D, K</b>", "<b>Strg+Alt+N, D, K</b>");
        row("Ctrl+Maj+W", "Ctrl+Alt+W");
        row("Ctrl+Alt+O", "Ctrl+Alt+O");
        row("Ctrl+Space, Ctrl+1, Alt+Left", "Ctrl+Space, Ctrl+1, Alt+Left");
        row("", "");
    }

    void keysOfTheBrowserAreOthers()
    {
        QFETCH(QString, usual);
        QFETCH(QString, there);
        QCOMPARE(browserKeys(usual), there);
    }

    void aPageSpeaksOfWhatItHas()
    {
        for (const auto& [usual, there] : std::initializer_list<std::pair<QString, QString>>{
                 {"/tmp/dropped/1/ha/a.yml:3: wrong, as /tmp/chosen/12/b.yml", "ha/a.yml:3: wrong, as b.yml"},
                 {"/tmp/dropped/1: nothing there", "your files: nothing there"},
                 {"/var/tmp/dropped/1/a /tmp/data/1", "/var/tmp/dropped/1/a /tmp/data/1"},
                 {"/home/web_user/.local/share/halab/unpacked/0a1b/mine/lab.yaml:2", "mine/lab.yaml:2"},
                 {"# halab: allow single", "# halab: allow single"},
                 {"Run `halab check`.",
                     "Run `halab check`.\n\nThis page has no commands. They come with HA Lab for Linux."}})
            QCOMPARE(browserWords(usual), there);
        QCOMPARE(wordsHere("/tmp/dropped/1 halab run"), "/tmp/dropped/1 halab run");
    }

    void eachCommandHasItsKeysInABrowser()
    {
        const QList<QKeySequence> taken{Qt::CTRL | Qt::Key_N, Qt::CTRL | Qt::Key_T, Qt::CTRL | Qt::Key_W,
            Qt::CTRL | Qt::SHIFT | Qt::Key_N, Qt::CTRL | Qt::SHIFT | Qt::Key_T, Qt::CTRL | Qt::SHIFT | Qt::Key_W};
        LabWindow lab;
        QMap<QKeySequence, QString> commands;
        for (const auto* action : lab.window().findChildren<QAction*>()) {
            if (action->shortcutContext() != Qt::WindowShortcut)
                continue;
            for (const auto& usual : action->shortcuts()) {
                const auto keys = browserKeys(usual);
                if (keys.isEmpty())
                    continue;
                QVERIFY2(!taken.contains(keys), qPrintable(action->text()));
                const auto text = commands.value(keys, action->text());
                QVERIFY2(text == action->text(), qPrintable(text + QStringLiteral(" and ") + action->text()));
                commands[keys] = text;
            }
        }
        QVERIFY(commands.size() > 30);
    }

    void aNewFileGetsTheEndingOfItsKind()
    {
        const QTemporaryDir folder;
        QWidget parent;
        parent.show();
        QString chosen;
        chooseNewFile(&parent,
            {.title = QStringLiteral("Save"),
                .kinds = QStringLiteral("Tables (*.csv);;All files (*)"),
                .place = folder.filePath(QStringLiteral("results"))},
            [&](const QString& path) { chosen = path; });
        auto* dialog = parent.findChild<QFileDialog*>();
        QVERIFY(dialog && dialog->isVisible()); // the dialog does not block
        QVERIFY(chosen.isEmpty());
        QMetaObject::invokeMethod(dialog, "accept");
        QCOMPARE(chosen, folder.filePath(QStringLiteral("results.csv")));
    }

    void whoCancelsHearsNothing()
    {
        QWidget parent;
        parent.show();
        bool isCalled = false;
        chooseFile(&parent, {.title = QStringLiteral("Open")}, [&](const QString&) { isCalled = true; });
        parent.findChild<QFileDialog*>()->reject();
        test::comeToRest();
        QVERIFY(!isCalled);
        QVERIFY(!parent.findChild<QFileDialog*>());
    }

    void filesAndFoldersAreChosen()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("a.yml")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.close();
        QWidget parent;
        parent.show();
        QStringList chosen;
        const auto take = [&](const QString& path) { chosen << path; };
        const auto answer = [&](const QString& path) {
            auto* dialog = parent.findChild<QFileDialog*>();
            dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(path);
            QMetaObject::invokeMethod(dialog, "accept");
            delete dialog;
        };
        chooseFile(&parent, {.title = QStringLiteral("Open")}, take);
        answer(file.fileName());
        chooseFiles(&parent, {.title = QStringLiteral("Open")}, [&](const QStringList& paths) { chosen << paths; });
        answer(file.fileName());
        chooseFolder(&parent, {.title = QStringLiteral("Open")}, take);
        answer(folder.path());
        QCOMPARE(chosen, (QStringList{file.fileName(), file.fileName(), folder.path()}));
    }
};

HALAB_TEST(PlatformTest, "platform")
#include "platform_test.moc"
