// Tests that edits are not lost: the text on screen is what gets saved and exported, and leaving asks for confirmation.

#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "common/labs/temporary_lab_folder.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/pair_list.h"
#include "support/registry.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QTimer>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;
using test::UserConfigFolder;

class UnsavedWorkTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    }
    void init() { QSettings().clear(); }

    /// The saved cluster and the export must include edits in the editor, even if no node has loaded them yet.
    void savesAndExportsUnappliedEdits()
    {
        const UserConfigFolder folder;
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, student);
        editGroupWait(lab, student);
        lab.window().labExport().show();
        QVERIFY(student.waitFor(
            [&] { return lab.window().labExport().page() && lab.window().labExport().page()->isVisible(); }));
        auto* page = lab.window().labExport().page();
        QVERIFY(student.waitFor([&] { return page->isUpToDate(); }));
        student.click(student.find(QStringLiteral("tab:file"), page));
        page->files()->setCurrent(QStringLiteral("conf/alertmanager.yml"));
        Q_EMIT page->files()->selectedByUser(page->files()->currentId());
        QVERIFY2(page->text()->text().contains(QStringLiteral("group_wait: 45s")), qPrintable(page->text()->text()));
        lab.window().goHome(); // back to the cluster
        QVERIFY(lab.window().isInLab());

        answerNextFileDialog(folder.path() + QStringLiteral("/mine"));
        lab.window().labOpener().saveCluster();
        auto* messageBox = waitForDialog(student);
        QVERIFY(messageBox);
        messageBox->close();
        QVERIFY(UserConfigFolder::read(folder.path() + QStringLiteral("/mine/conf/alertmanager.yml"))
                    .contains("group_wait: 45s"));
        lab.window().goHome(); // everything is saved, so there is no confirmation
        QVERIFY(!lab.window().isInLab());
    }

    void confirmsLeavingWithUnsavedEdits()
    {
        const UserConfigFolder folder;
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, student);
        editGroupWait(lab, student);
        lab.window().goHome();
        auto* question = waitForDialog(student);
        QVERIFY(question);
        test::saveScreenshot(*question, QStringLiteral("leave-cluster"));
        question->findChild<QPushButton*>(QStringLiteral("no"))->click();
        QVERIFY(lab.window().isInLab());
        QVERIFY(editor(lab)->text().contains(QStringLiteral("45s")));

        lab.window().close(); // the same question
        question = waitForDialog(student);
        QVERIFY(question && lab.window().isVisible());
        answerNextFileDialog(folder.path() + QStringLiteral("/kept"));
        question->findChild<QPushButton*>(QStringLiteral("save"))->click();
        QVERIFY(student.waitFor([&] { return !lab.window().isVisible(); }));
        QVERIFY(UserConfigFolder::read(folder.path() + QStringLiteral("/kept/conf/alertmanager.yml"))
                    .contains("group_wait: 45s"));
    }

    /// Opening an invalid file must not close the running cluster, even while the export page is shown in front of it.
    void invalidFileKeepsClusterOpen()
    {
        const UserConfigFolder folder;
        const auto compose = folder.write(QStringLiteral("compose.yaml"), "services: [\n");
        folder.write(QStringLiteral("broken/lab.yaml"), "halab: 1\ntitle: [\n");
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, student);
        for (const auto& path : {compose, folder.path() + QStringLiteral("/broken")}) {
            test::openFiles(lab.window(), {path});
            auto* messageBox = waitForDialog(student);
            QVERIFY2(messageBox, qPrintable(path));
            messageBox->close();
            QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() == nullptr; }));
            QVERIFY(lab.window().isInLab() && lab.window().controller().isOpen());
        }
        lab.window().labExport().show();
        QVERIFY(student.waitFor([&] { return !lab.window().isInLab(); }));
        test::openFiles(lab.window(), {compose});
        QVERIFY(waitForDialog(student));
        QApplication::activeModalWidget()->close();
        lab.window().goHome();
        QVERIFY(lab.window().isInLab() && lab.window().controller().isOpen());
    }

    void confirmsBeforeOpeningDroppedFile()
    {
        const UserConfigFolder folder;
        const auto compose = folder.writeCompose();
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, student);
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(compose)});
        QDragEnterEvent enter(QPoint(300, 300), Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(&lab.window(), &enter); // a drop goes to the widget that accepted the drag
        QDropEvent drop(QPointF(300, 300), Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(&lab.window(), &drop);
        auto* question = waitForDialog(student);
        QVERIFY(question);
        test::saveScreenshot(*question, QStringLiteral("leave-by-drop"));
        question->findChild<QPushButton*>(QStringLiteral("no"))->click();
        QCOMPARE(student.snapshot()->nodes.size(), std::size_t{4});
    }

    /// Leaving an exercise asks for confirmation if the current step has edits, because only completed steps are saved.
    void confirmsLeavingExerciseWithEdits()
    {
        LabWindow lab;
        Student student(lab.window());
        lab.open(QStringLiteral("lose-one-prometheus"));
        QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
        editGroupWait(lab, student);
        lab.window().goHome();
        auto* question = waitForDialog(student);
        QVERIFY(question);
        test::saveScreenshot(*question, QStringLiteral("leave-exercise"));
        question->findChild<QPushButton*>(QStringLiteral("yes"))->click();
        QVERIFY(!lab.window().isInLab());
        lab.window().openLab(QStringLiteral("silence-sync"), {});
        lab.window().goHome(); // there are no edits
        QVERIFY(!lab.window().isInLab());
    }

    /// Verifies that solving a step automatically discards the student's unapplied edits. Otherwise the edits would
    /// undo the solution at the node's next restart.
    void solvingStepDiscardsUnappliedEdits()
    {
        LabWindow lab;
        lab.open(QStringLiteral("half-a-reload"));
        Student student(lab.window());
        const auto step = student.step();
        editGroupWait(lab, student);
        QVERIFY(!lab.page().inspector()->configurationPage()->unsentCommands().empty());
        student.solveStep();
        QVERIFY2(
            student.hurryUntil([&] { return !student.step().isEmpty() && student.step() != step; }), student.story());
        QVERIFY(lab.page().inspector()->configurationPage()->unsentCommands().empty());
        QVERIFY(!editor(lab)->text().contains(QStringLiteral("45s")));
    }

    /// A new flag takes effect only after a restart. The Restart button must therefore stay fully visible, even though
    /// the notes of a simulated node take up space above it.
    void restartButtonStaysVisibleBelowFlags()
    {
        QSettings().setValue(QStringLiteral("details"), false);
        LabWindow lab;
        lab.open(QStringLiteral("half-a-reload"));
        Student student(lab.window());
        student.clickNode(QStringLiteral("alertmanager-2"));
        lab.page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        QVERIFY(student.waitFor([&] { return !editor(lab)->text().isEmpty(); }));
        student.click(lab.page().inspector()->configurationPage()->fileTabs()->button(ConfigurationPage::flagsTab));
        student.click(student.find(QStringLiteral("addFlag")));
        const auto* row = lab.page().inspector()->configurationPage()->flags()->rows().last();
        row->nameField()->setText(QStringLiteral("cluster.label"));
        row->valueField()->setText(QStringLiteral("a"));
        const auto* restart = student.find(QStringLiteral("configurationRestart"));
        const bool isFullyVisible =
            student.waitFor([&] { return restart->visibleRegion().boundingRect().size() == restart->size(); });
        lab.picture(QStringLiteral("flags-open-simulated"));
        QVERIFY(isFullyVisible);
    }

    /// removeLeftovers() deletes a temporary folder whose owning process is dead. It keeps the folders of running
    /// processes and folders without an owner file.
    void removesOrphanedTemporaryFolders()
    {
        const QTemporaryDir folder;
        const auto before = qgetenv("TMPDIR");
        qputenv("TMPDIR", folder.path().toUtf8());
        const QDir tempDir(folder.path());
        for (const char* name : {"halab-cluster-dead", "halab-cluster-old", "other"})
            QVERIFY(tempDir.mkpath(QString::fromLatin1(name) + QStringLiteral("/conf")));
        QFile owner(tempDir.filePath(QStringLiteral("halab-cluster-dead/.owner")));
        QVERIFY(owner.open(QIODevice::WriteOnly) && owner.write("99999999\nhalab\n\n") > 0);
        owner.close();
        const auto running = TemporaryLabFolder::make();
        QVERIFY(running);
        TemporaryLabFolder::removeLeftovers();
        qputenv("TMPDIR", before);
        QVERIFY(QDir((*running)->path()).exists());
        QVERIFY(!tempDir.exists(QStringLiteral("halab-cluster-dead")));
        QVERIFY(tempDir.exists(QStringLiteral("halab-cluster-old")) && tempDir.exists(QStringLiteral("other")));
    }

private:
    static FileEditor* editor(LabWindow& lab) { return lab.page().inspector()->configurationPage()->editor(); }

    static void openCluster(LabWindow& lab, Student& student)
    {
        lab.window().labOpener().openCluster(clusterFromCounts({.prometheus = 1, .alertmanagers = 1, .targets = 1}));
        QVERIFY2(student.hurryUntil([&] {
            const auto snapshot = student.snapshot();
            return snapshot && snapshot->nodes.size() == 4 &&
                std::ranges::all_of(
                    snapshot->nodes, [](const auto& node) { return node.state == lab::NodeState::Running; });
        }),
            student.story());
    }

    /// Sets group_wait to 45s in the editor of alertmanager-1, without reloading the node.
    static void editGroupWait(LabWindow& lab, Student& student)
    {
        lab.page().select(QStringLiteral("alertmanager-1"));
        lab.page().inspector()->tabs()->setCurrent(QStringLiteral("config"));
        QVERIFY(student.waitFor([&] { return editor(lab)->text().contains(QStringLiteral("group_wait: ")); }));
        const QRegularExpression wait(QStringLiteral("group_wait: \\w+"));
        editor(lab)->replaceText(editor(lab)->text().replace(wait, QStringLiteral("group_wait: 45s")));
    }

    /// Waits for a modal dialog other than a file dialog. Returns nullptr on timeout.
    static QWidget* waitForDialog(Student& student)
    {
        const auto question = [] {
            auto* open = QApplication::activeModalWidget();
            return qobject_cast<QFileDialog*>(open) ? nullptr : open;
        };
        student.waitFor([&] { return question() != nullptr; });
        return question();
    }

    /// Creates the folder `path` and chooses it in the next file dialog that opens.
    void answerNextFileDialog(const QString& path)
    {
        QDir().mkpath(path);
        auto* timer = new QTimer(this);
        connect(timer, &QTimer::timeout, this, [timer, path] {
            auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            if (dialog == nullptr)
                return;
            timer->deleteLater();
            timer->stop();
            dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(path);
            QMetaObject::invokeMethod(dialog, "accept");
        });
        timer->start(50);
    }
};

HALAB_TEST(UnsavedWorkTest, "unsaved_work")
#include "unsaved_work_test.moc"
