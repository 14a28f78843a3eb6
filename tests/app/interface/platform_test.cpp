// Tests what differs between the desktop and the browser: file dialogs, keyboard shortcuts, and paths in messages.

#include "app/lab_window.h"
#include "gui/kit/platform/browser_keys.h"
#include "gui/kit/platform/browser_texts.h"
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

    void replacesReservedShortcutsInTexts_data()
    {
        QTest::addColumn<QString>("desktopText");
        QTest::addColumn<QString>("browserText");
        const auto addRow = [](const char* desktopText, const char* browserText) {
            QTest::newRow(desktopText) << QString::fromUtf8(desktopText) << QString::fromUtf8(browserText);
        };
        addRow("Light or dark (Ctrl+T)", "Light or dark (F2)");
        addRow("Hell oder dunkel (Strg+T)", "Hell oder dunkel (F2)");
        addRow("<b>Ctrl+N, Ctrl+O</b>", "<b>Ctrl+Alt+C, Ctrl+O</b>");
        addRow("<b>Strg+Umschalt+N, D, K</b>", "<b>Strg+Alt+N, D, K</b>");
        addRow("Ctrl+Maj+W", "Ctrl+Alt+W");
        addRow("Ctrl+Alt+O", "Ctrl+Alt+O");
        addRow("Ctrl+Space, Ctrl+1, Alt+Left", "Ctrl+Space, Ctrl+1, Alt+Left");
        addRow("", "");
    }

    void replacesReservedShortcutsInTexts()
    {
        QFETCH(QString, desktopText);
        QFETCH(QString, browserText);
        QCOMPARE(mapKeysForBrowser(desktopText), browserText);
    }

    void adaptsPathsAndCommandsForBrowser()
    {
        for (const auto& [desktopText, browserText] : std::initializer_list<std::pair<QString, QString>>{
                 {"/tmp/dropped/1/ha/a.yml:3: wrong, as /tmp/chosen/12/b.yml", "ha/a.yml:3: wrong, as b.yml"},
                 {"/tmp/dropped/1: nothing there", "your files: nothing there"},
                 {"/var/tmp/dropped/1/a /tmp/data/1", "/var/tmp/dropped/1/a /tmp/data/1"},
                 {"/home/web_user/.local/share/halab/unpacked/0a1b/mine/lab.yaml:2", "mine/lab.yaml:2"},
                 {"# halab: allow single", "# halab: allow single"},
                 {"Run `halab check`.",
                     "Run `halab check`.\n\nThis page has no commands. They come with HA Lab for Linux."}})
            QCOMPARE(adaptTextForBrowser(desktopText), browserText);
        QCOMPARE(adaptTextForPlatform("/tmp/dropped/1 halab run"), "/tmp/dropped/1 halab run");
    }

    void browserShortcutsAreUniqueAndUnreserved()
    {
        const QList<QKeySequence> reserved{Qt::CTRL | Qt::Key_N, Qt::CTRL | Qt::Key_T, Qt::CTRL | Qt::Key_W,
            Qt::CTRL | Qt::SHIFT | Qt::Key_N, Qt::CTRL | Qt::SHIFT | Qt::Key_T, Qt::CTRL | Qt::SHIFT | Qt::Key_W};
        LabWindow lab;
        QMap<QKeySequence, QString> commands;
        for (const auto* action : lab.window().findChildren<QAction*>()) {
            if (action->shortcutContext() != Qt::WindowShortcut)
                continue;
            for (const auto& desktopKeys : action->shortcuts()) {
                const auto keys = mapKeysForBrowser(desktopKeys);
                if (keys.isEmpty())
                    continue;
                QVERIFY2(!reserved.contains(keys), qPrintable(action->text()));
                const auto text = commands.value(keys, action->text());
                QVERIFY2(text == action->text(), qPrintable(text + QStringLiteral(" and ") + action->text()));
                commands[keys] = text;
            }
        }
        QVERIFY(commands.size() > 30);
    }

    void saveDialogAppendsExtension()
    {
        const QTemporaryDir folder;
        QWidget parent;
        parent.show();
        QString chosen;
        chooseNewFile(&parent,
            {.title = QStringLiteral("Save"),
                .filters = QStringLiteral("Tables (*.csv);;All files (*)"),
                .initialPath = folder.filePath(QStringLiteral("results"))},
            [&](const QString& path) { chosen = path; });
        auto* dialog = parent.findChild<QFileDialog*>();
        QVERIFY(dialog && dialog->isVisible()); // the dialog does not block
        QVERIFY(chosen.isEmpty());
        QMetaObject::invokeMethod(dialog, "accept");
        QCOMPARE(chosen, folder.filePath(QStringLiteral("results.csv")));
    }

    void cancelledDialogDoesNotCallBack()
    {
        QWidget parent;
        parent.show();
        bool isCalled = false;
        chooseFile(&parent, {.title = QStringLiteral("Open")}, [&](const QString&) { isCalled = true; });
        parent.findChild<QFileDialog*>()->reject();
        test::waitForStableLayout();
        QVERIFY(!isCalled);
        QVERIFY(!parent.findChild<QFileDialog*>());
    }

    void dialogsReturnChosenPaths()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("a.yml")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.close();
        QWidget parent;
        parent.show();
        QStringList chosen;
        const auto onChosen = [&](const QString& path) { chosen << path; };
        const auto acceptDialogWith = [&](const QString& path) {
            auto* dialog = parent.findChild<QFileDialog*>();
            dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(path);
            QMetaObject::invokeMethod(dialog, "accept");
            delete dialog;
        };
        chooseFile(&parent, {.title = QStringLiteral("Open")}, onChosen);
        acceptDialogWith(file.fileName());
        chooseFiles(&parent, {.title = QStringLiteral("Open")}, [&](const QStringList& paths) { chosen << paths; });
        acceptDialogWith(file.fileName());
        chooseFolder(&parent, {.title = QStringLiteral("Open")}, onChosen);
        acceptDialogWith(folder.path());
        QCOMPARE(chosen, (QStringList{file.fileName(), file.fileName(), folder.path()}));
    }
};

HALAB_TEST(PlatformTest, "platform")
#include "platform_test.moc"
