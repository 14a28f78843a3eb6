// Tests that a design survives a kill, a second window, another runtime and "Start over". HALAB_CASES=20 kills the
// window at that many seeded moments.

#include "app/drafts/drafting_window.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <QDir>
#include <QPushButton>
#include <QTimer>

#include <csignal>
#include <random>

using namespace halab;
using namespace halab::app;

class DesignDraftsTest : public QObject {
    Q_OBJECT

    static constexpr int editIntervalMs = 200, lostEditsMax = 2000 / editIntervalMs;

    using Designer = test::DraftingWindow;

    static int lastEditIn(const QString& text)
    {
        int last = 0;
        for (const auto& match : QRegularExpression("edit-(\\d+)").globalMatch(text))
            last = std::max(last, match.captured(1).toInt());
        return last;
    }
    static QString dataPath(const QString& name) { return qEnvironmentVariable("XDG_DATA_HOME") + '/' + name; }
    static QFileInfoList draftFiles() { return QDir(dataPath("halab/drafts")).entryInfoList({"*.draft"}); }
    static bool waitForDraft()
    {
        return test::waitFor([] { return !draftFiles().isEmpty(); });
    }
    static bool isInDraft(const QByteArray& text)
    {
        QFile file(draftFiles().value(0).filePath());
        return !draftFiles().isEmpty() && file.open(QFile::ReadOnly) && file.readAll().contains(text);
    }
    static void confirm() { QApplication::activeModalWidget()->findChild<QPushButton*>("yes")->click(); }
    static Result<lab::Exercise> loadSaved()
    {
        return lab::loadExercise(makeMachineHost()->host().disk(), dataPath("saved").toStdString());
    }

    /// Runs in the child process: types, renames and saves until it is killed. Prints each finished edit.
    static void editUntilKilled(unsigned seed)
    {
        std::mt19937 random(seed);
        Designer designer;
        QVERIFY(designer.open() && designer.save(dataPath("saved")));
        const int lastEdit = lostEditsMax + 2 + int(random() % 10);
        for (int number = 1;; ++number) {
            if (number == lastEdit)
                QTimer::singleShot(int(random() % editIntervalMs), [] { std::raise(SIGKILL); });
            QVERIFY(designer.edit(number, random() % 2 == 0));
            qInfo("made edit-%d", number);
            if (random() % 16 == 0)
                QVERIFY(designer.save({}));
            QTest::qWait(editIntervalMs); // the input: the pace of editing
        }
    }

private Q_SLOTS:
    static void init()
    {
        test::LabWindow::useOwnSettings();
        for (const char* folder : {"halab/drafts", "saved"})
            QDir(dataPath(folder)).removeRecursively();
    }

    static void survivesKill_data()
    {
        QTest::addColumn<int>("seed");
        const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        for (int i = 0; i < std::max(2, qEnvironmentVariableIntValue("HALAB_CASES")); ++i)
            QTest::addRow("%d", first + i) << first + i;
    }
    static void survivesKill()
    {
        QFETCH(const int, seed);
        if (qEnvironmentVariableIsSet("HALAB_PARENT_DATA")) {
            qputenv("XDG_DATA_HOME", qgetenv("HALAB_PARENT_DATA"));
            return editUntilKilled(unsigned(seed));
        }
        const auto child = test::run("env",
            {"HALAB_PARENT_DATA=" + dataPath({}), "TMPDIR=" + dataPath({}), QCoreApplication::applicationFilePath(),
                "design_drafts", QString("survivesKill:%1").arg(seed)},
            test::waitTimeoutMs);
        const int made = lastEditIn(QString::fromUtf8(child.out));
        QVERIFY2(child.code == SIGKILL && made > lostEditsMax, child.out.constData());
        const auto saved = loadSaved();
        QVERIFY(saved && saved->nodes.size() == 4);
        auto content =
            QString::fromStdString(saved->title + '\n' + saved->node("alertmanager-1")->files.begin()->second);
        if (Designer designer; !designer.drafts.text().isEmpty()) {
            QVERIFY(designer.restore());
            QVERIFY(lastEditIn(designer.content()) >= lastEditIn(content));
            content = designer.content();
        }
        qInfo("lost %d of %d edits", made - lastEditIn(content), made);
        QVERIFY(made - lastEditIn(content) <= lostEditsMax);
    }

    static void restoresInvalidTextAndSavesInPlace()
    {
        {
            Designer first;
            QVERIFY(first.open() && first.save(dataPath("saved")));
            first.editor.replaceText(first.editor.text() + "half: [typed");
            first.tools.editing().request({.verb = lab::DesignEdit::addNode, .name = "receiver"});
            // The typing alone also causes a draft, which may be written before the engine has added the node.
            QVERIFY(test::waitFor([] { return isInDraft("webhook-2:") && isInDraft("half: [typed"); }));
            QCOMPARE(int(draftFiles().first().permissions() & (QFile::ReadGroup | QFile::ReadOther)), 0);
            QVERIFY(DraftFile::findAbandoned(DraftFile::Kind::Cluster).empty()); // its window is still open
        }
        const auto before = loadSaved().value();
        Designer second;
        QVERIFY(second.drafts.text().contains("“saved”") && second.restore());
        QVERIFY(second.editor.text().contains("half: [typed") && second.tools.hasUnsavedWork());
        second.editor.replaceText(second.editor.text().remove("half: [typed"));
        QVERIFY(second.save({}) && draftFiles().isEmpty());
        const auto after = loadSaved().value();
        QCOMPARE(after.nodes.size(), 5U);
        QVERIFY(after.node("prometheus-1")->originalFiles == before.node("prometheus-1")->originalFiles);
    }

    static void deletesDraftOnlyOnRequest()
    {
        {
            Designer first;
            QVERIFY(first.open() && first.edit(1, true) && waitForDraft());
        }
        {
            Designer second;
            second.drafts.findChild<QPushButton*>("closeDraftNotice")->click();
            QVERIFY(second.open() && second.edit(2, true) && test::waitFor([] { return draftFiles().size() == 2; }));
            second.lab.window().goHome();
            confirm();
        }
        QCOMPARE(draftFiles().size(), 1);
        const Designer third;
        third.drafts.findChild<QPushButton*>("discardDraft")->click();
        confirm();
        QVERIFY(draftFiles().isEmpty() && third.drafts.text().isEmpty());
    }

    static void secondWindowCannotDiscardRestoredDraft()
    {
        {
            Designer first;
            QVERIFY(first.open() && first.edit(1, true) && waitForDraft());
        }
        const Designer bystander;
        Designer owner;
        QVERIFY(owner.restore());
        bystander.drafts.findChild<QPushButton*>("discardDraft")->click();
        confirm();
        QVERIFY(draftFiles().size() == 1 && bystander.drafts.text().isEmpty());
    }

    static void keepsChangesInAnotherRuntime()
    {
        Designer designer;
        QVERIFY(
            designer.open() && designer.save(dataPath("saved")) && designer.edit(1, false) && designer.edit(2, true));
        QSignalSpy restored(&designer.tools, &ClusterTools::statusMessage);
        designer.lab.page().changeWorld("loopback");
        QVERIFY(restored.wait(test::waitTimeoutMs) && designer.showFile());
        QCOMPARE(designer.lab.page().snapshot()->runtime, "loopback");
        QVERIFY(designer.content().startsWith("edit-1") && lastEditIn(designer.content()) == 2);
        QCOMPARE(draftFiles().size(), 1);
        QVERIFY(designer.save({}) && draftFiles().isEmpty());
        QCOMPARE(loadSaved().value().title, "edit-1");
    }

    static void startOverReturnsToSavedState()
    {
        Designer designer;
        QVERIFY(designer.open() && designer.edit(1, false) && designer.save(dataPath("saved")));
        QVERIFY(designer.edit(2, false) && waitForDraft());
        designer.lab.page().confirmRestart();
        confirm();
        QVERIFY(designer.showFile() && draftFiles().isEmpty());
        QCOMPARE(lastEditIn(designer.content()), 1);
        QVERIFY(designer.save({}));
        QCOMPARE(loadSaved().value().title, "edit-1");
    }
};

HALAB_REAL_TIME_TEST(DesignDraftsTest, "design_drafts")
#include "design_drafts_test.moc"
