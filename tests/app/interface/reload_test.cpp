// Reloads each page of the web app in a fake browser tab, and expects the same page with working controls.

#include "app/browser_tab.h"
#include "app/incident_answers.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/kit/platform/tab_storage.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/editor/settings_form.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/opening/file_opener.h"
#include "pairing/pair_inputs.h"
#include "support/incidents.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;
using test::BrowserTab;

class ReloadTest : public QObject {
    Q_OBJECT

    static bool isReady(BrowserTab& tab)
    {
        const auto snapshot = tab.student().snapshot();
        return snapshot && snapshot->guide.ready && !snapshot->guide.isCatchingUp();
    }
    static bool waitUntilReady(BrowserTab& tab)
    {
        return tab.student().hurryUntil([&] { return isReady(tab); });
    }
    static bool opensIncident(BrowserTab& tab, const char* cause)
    {
        tab.window().labOpener().open("on-call", {.seed = test::incidentWith(cause)});
        return waitUntilReady(tab);
    }

    /// Returns the address, the title, the class of the page, and its buttons.
    static QString describePage(BrowserTab& tab)
    {
        const auto* page = tab.window().pages().currentWidget();
        QStringList parts{
            tab.history().section(u'[', 1).section(u']', 0, 0), tab.title(), page->metaObject()->className()};
        for (const auto* button : page->findChildren<QPushButton*>())
            if (button->isVisible() && button->isEnabled())
                parts << button->text();
        return parts.join(u'|');
    }
    static void verifyReloadKeepsPage(BrowserTab& tab)
    {
        tab.student().rest();
        const auto before = describePage(tab);
        tab.reload();
        tab.student().waitFor([&] { return describePage(tab) == before; });
        QCOMPARE(describePage(tab), before);
    }

private Q_SLOTS:
    static void initTestCase() { test::LabWindow::useOwnSettings(); }
    static void init()
    {
        QSettings().clear();
        for (const char* key : {"cluster", "lab/silence-sync", "lab/on-call", "recording", "logs"})
            writeTabStorage(key, {});
    }

    static void keepsPageWithoutALab_data()
    {
        QTest::addColumn<QString>("address");
        for (const char* address : {"language=en", "page=clusters", "lab=on-call&page=board"})
            QTest::newRow(address) << address;
    }
    static void keepsPageWithoutALab()
    {
        QFETCH(const QString, address);
        BrowserTab tab(address);
        tab.simulateUserActivation();
        QVERIFY(tab.history().endsWith(QString("[%1]").arg(address)) && tab.notice().isEmpty());
        verifyReloadKeepsPage(tab);
    }

    static void keepsExportAndDrillOverTheirLab()
    {
        BrowserTab tab("lab=silence-sync");
        tab.simulateUserActivation();
        QVERIFY(waitUntilReady(tab));
        for (const bool isExport : {true, false}) {
            isExport ? tab.window().labExport().show() : tab.window().drill().show();
            QVERIFY(tab.student().waitFor([&] { return !tab.window().isInLab(); }));
            const QString page = tab.window().pages().currentWidget()->metaObject()->className();
            const auto history = tab.history();
            tab.reload();
            QVERIFY(tab.student().waitFor(
                [&] { return tab.window().pages().currentWidget()->metaObject()->className() == page; }));
            QCOMPARE(tab.history(), history);
            tab.simulateUserActivation();
            tab.go(-1);
            QVERIFY(tab.window().isInLab());
        }
    }

    static void keepsPairPageOverItsCluster()
    {
        const QTemporaryDir folder;
        test::writeTexts(test::readPairInput("compose"), folder.path());
        BrowserTab tab("");
        tab.simulateUserActivation();
        tab.window().labOpener().openCluster(clusterFromFiles({folder.path()}).value());
        QVERIFY(waitUntilReady(tab));
        tab.lab().page().findChild<QAbstractButton*>("makePair")->click();
        const auto hasPatch = [&] {
            const auto* button = tab.student().find("applyPatch");
            return button && button->isEnabled();
        };
        QVERIFY(tab.student().waitFor(hasPatch));
        verifyReloadKeepsPage(tab);
        QVERIFY(tab.student().waitFor(hasPatch));
    }

    static void keepsPageOfOpenedFiles_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("source");
        for (const char* address : {"language=en", "lab=silence-sync"})
            for (const char* source : {"labs/lab/recordings/version-1.halab", "compare/logs/not-connected/*.log"})
                if (test::isRowSampled())
                    QTest::addRow("%s, %s", address, source) << address << source;
    }
    static void keepsPageOfOpenedFiles()
    {
        QFETCH(const QString, address);
        QFETCH(const QString, source);
        QTemporaryDir folder;
        const QFileInfo pattern(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/" + source);
        QStringList paths;
        for (const auto& name : pattern.dir().entryList({pattern.fileName()})) {
            paths << folder.filePath(name);
            QVERIFY(QFile::copy(pattern.dir().filePath(name), paths.back()));
        }
        BrowserTab tab(address);
        tab.simulateUserActivation();
        QVERIFY(!tab.window().isInLab() || waitUntilReady(tab));
        const auto beneath = tab.history();
        test::openFiles(tab.window(), paths);
        QVERIFY(tab.student().waitFor(
            [&] { return !readTabStorage("recording").isEmpty() || !readTabStorage("logs").isEmpty(); }));
        QVERIFY(tab.window().pages().isOverlayShown());
        folder.remove(); // a reload empties the web app's file system
        verifyReloadKeepsPage(tab);
        verifyReloadKeepsPage(tab);
        tab.simulateUserActivation();
        tab.go(-1);
        QVERIFY(!tab.window().pages().isOverlayShown() && tab.history().startsWith(beneath));
    }

    static void keepsResultOfAnExercise()
    {
        BrowserTab tab("lab=silence-sync");
        QVERIFY(waitUntilReady(tab));
        while (!tab.student().snapshot()->guide.finished)
            QVERIFY(tab.student().getsStepSolved());
        const auto score = tab.student().snapshot()->guide.score;
        tab.student().rest();
        tab.reload();
        QVERIFY(tab.student().waitFor([&] { return tab.student().find("finishNext") != nullptr; }));
        QCOMPARE(tab.student().snapshot()->guide.score, score);
        QCOMPARE(tab.notice(), "");
    }

    static void keepsDebriefAndLeadsBackToTheBoard()
    {
        BrowserTab tab("");
        tab.simulateUserActivation();
        QVERIFY(opensIncident(tab, "gossip-blocked"));
        tab.window().controller().perform({.fault = "heal", .node = "alertmanager-1", .otherNode = "alertmanager-2"});
        tab.lab().page().findChild<QPushButton*>("incidentPlay")->click();
        QVERIFY(tab.student().hurryUntil([&] { return tab.student().find("choice:network") != nullptr; }));
        tab.lab().page().findChild<QAbstractButton*>("choice:network")->click();
        test::selectEvidence(tab.lab().page(), "cluster_members")->click();
        const auto heading = [&] {
            const auto* label = tab.student().find<QLabel>("incidentHeading");
            return label ? label->text() : QString();
        };
        QVERIFY(tab.student().waitFor([&] { return heading().startsWith("Solved"); }));
        const auto solved = heading();
        verifyReloadKeepsPage(tab);
        QCOMPARE(heading(), solved);

        tab.simulateUserActivation();
        tab.go(-1);
        QCOMPARE(tab.history(), "(), [lab=on-call&page=board], lab=on-call");
        tab.student().click(tab.student().find("boardNumber"));
        auto* dialog = tab.window().findChild<QInputDialog*>();
        dialog->setIntValue(5);
        dialog->accept();
        QVERIFY(waitUntilReady(tab));
        verifyReloadKeepsPage(tab);
        QVERIFY(waitUntilReady(tab) && !tab.notice().contains("finished"));
        QCOMPARE(tab.student().snapshot()->seed, 5U);
    }

    static void keepsAWrongAnswerAfterAReloadAndARestart()
    {
        BrowserTab tab("");
        QVERIFY(opensIncident(tab, "gossip-blocked"));
        const auto repairAndPointTo = [&](const char* words) {
            tab.window().controller().perform(
                {.fault = "heal", .node = "alertmanager-1", .otherNode = "alertmanager-2"});
            tab.lab().page().findChild<QPushButton*>("incidentPlay")->click();
            QVERIFY(tab.student().hurryUntil([&] { return tab.student().find("choice:network") != nullptr; }));
            tab.student().click(tab.student().find("choice:network"));
            test::selectEvidence(tab.lab().page(), words)->click();
            QVERIFY(tab.student().waitFor([&] { return tab.student().snapshot()->guide.finished; }));
        };
        repairAndPointTo("group_wait");
        verifyReloadKeepsPage(tab);
        QCOMPARE(tab.student().snapshot()->guide.score, 50);
        tab.lab().page().restart();
        QVERIFY(waitUntilReady(tab));
        repairAndPointTo("cluster_members");
        QCOMPARE(tab.student().snapshot()->guide.score, 50);
    }

    static void restartsWithRestoredFlagsBeforeTheEditorIsOpened()
    {
        BrowserTab tab("");
        QVERIFY(opensIncident(tab, "gossip-blocked"));
        const auto editor = [&] { return tab.lab().page().inspector()->configurationPage(); };
        const QCborMap flags{{"flags", QCborArray{QCborValue(QCborArray{"cluster.peer-timeout", "7s"})}}};
        editor()->restoreEdits({{"alertmanager-1", flags}}, [](const auto& /*result*/) {});
        QVERIFY(tab.student().waitFor([&] { return !editor()->unsentCommands().empty(); }));
        tab.reload();
        QVERIFY(tab.waitForNotice("are back under Configuration"));
        const QSignalSpy refusals(&tab.window().controller(), &LabController::refused);
        editor()->performWithEdits({.fault = "restart", .node = "alertmanager-1", .otherNode = {}});
        QVERIFY(refusals.isEmpty() && editor()->unsentCommands().empty());
    }

    static void keepsOpenFormAndAppliesItOnce()
    {
        BrowserTab tab("");
        tab.window().labOpener().openCluster(clusterFromCounts({}));
        QVERIFY(waitUntilReady(tab));
        const auto panel = [&] { return tab.lab().page().cluster()->sidePanel(); };
        const auto field = [&] { return panel()->form().findChild<QLineEdit*>(); };
        panel()->showPart({.kind = lab::PartKind::Machine});
        field()->selectAll();
        QTest::keyClicks(field(), "attic");
        tab.student().rest();
        tab.reload();
        QVERIFY(tab.waitForNotice("Your cluster is back"));
        QVERIFY(panel()->form().isVisible());
        QCOMPARE(field()->text(), "attic");
        const QSignalSpy edits(&panel()->form(), &SettingsForm::editRequested);
        auto* add = tab.student().find<QPushButton>("formApply");
        add->click();
        add->click();
        QCOMPARE(edits.size(), 1);
        QVERIFY(tab.student().waitFor([&] { return panel()->form().part().name == "attic"; }));
    }
};

HALAB_TEST(ReloadTest, "reload")
#include "reload_test.moc"
