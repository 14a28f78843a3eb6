// Tests Back, Forward and reload in a browser tab: where they lead, and that no work is lost.

#include "app/browser_tab.h"
#include "app/course/untrusted_lab.h"
#include "app/user_config_folder.h"
#include "common/progress/saved_runs.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/kit/platform/tab_storage.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/export/export_page.h"
#include "gui/shell/home_page.h"
#include "support/registry.h"

#include <QCborArray>
#include <QCborMap>
#include <QDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QRandomGenerator>

using namespace halab;
using namespace halab::app;
using test::BrowserTab;

class NavigationTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }
    void init()
    {
        QSettings().clear();
        clearTabStorage();
    }

    void historyMirrorsPathFromStartPage()
    {
        BrowserTab tab("theme=Dark&utm_source=mail");
        tab.simulateUserActivation();
        tab.window().openLab("silence-sync", {});
        QCOMPARE(tab.history(), "theme=dark, [lab=silence-sync&theme=dark]");
        QCOMPARE(tab.title(), tab.window().windowTitle());
        QVERIFY(tab.title().endsWith(" — HA Lab"));
        tab.window().openLab("lose-one-prometheus", {});
        QCOMPARE(tab.history(), "theme=dark, [lab=lose-one-prometheus&theme=dark]");
        tab.window().goHome();
        QCOMPARE(tab.history(), "[theme=dark], lab=lose-one-prometheus&theme=dark");
        QCOMPARE(tab.title(), "HA Lab");
        tab.go(1);
        QCOMPARE(tab.window().labOpener().openLabId(), "lose-one-prometheus");
        tab.go(-1);
        QVERIFY(!tab.window().isInLab());
        tab.window().labOpener().openCluster(clusterFromCounts({}));
        QCOMPARE(tab.history(), "theme=dark, page=clusters&theme=dark, [page=cluster&theme=dark]");
        tab.go(-2);
        QVERIFY(tab.window().homePage()->isVisible());
        QCOMPARE(tab.notice(), "");
    }

    void addsNoHistoryBeforeUserActivation()
    {
        BrowserTab tab("lab=silence-sync&timing=workshop");
        QCOMPARE(tab.window().controller().options().timing, "workshop");
        QCOMPARE(tab.history(), "[lab=silence-sync&timing=workshop]");
        tab.simulateUserActivation();
        QCOMPARE(tab.history(), "timing=workshop, [lab=silence-sync&timing=workshop]");
        tab.go(-1);
        QCOMPARE(tab.history(), "[timing=workshop], lab=silence-sync&timing=workshop");
    }

    void navigatesWithoutWritableHistory_data()
    {
        QTest::addColumn<bool>("isFramed");
        QTest::addColumn<QString>("history");
        QTest::newRow("refused") << false << "[]";
        QTest::newRow("in a frame") << true << "[lab=silence-sync]";
    }
    void navigatesWithoutWritableHistory()
    {
        QFETCH(bool, isFramed);
        QFETCH(QString, history);
        BrowserTab tab("lab=silence-sync",
            isFramed ? BrowserTab::HistoryMode::InIframe : BrowserTab::HistoryMode::RejectsNewEntries);
        tab.simulateUserActivation();
        QCOMPARE(tab.history(), "[lab=silence-sync]");
        tab.window().goHome();
        QCOMPARE(tab.history(), history);
        QVERIFY(!tab.window().isInLab());
    }

    void backClosesTopmostDialogOrPage()
    {
        BrowserTab tab("lab=lose-one-prometheus");
        tab.simulateUserActivation();
        QVERIFY(tab.student().waitFor([&] { return tab.lab().page().snapshot() != nullptr; }));
        tab.window().labExport().show();
        QVERIFY(tab.student().waitFor([&] { return !tab.window().isInLab(); }));
        const QString historyWithOverlay = "(), lab=lose-one-prometheus, [lab=lose-one-prometheus]";
        QCOMPARE(tab.history(), historyWithOverlay);
        tab.window().teaching().joinClass();
        tab.go(-1);
        QVERIFY(!QApplication::activeModalWidget() && !tab.window().isInLab());
        QCOMPARE(tab.history(), historyWithOverlay);
        tab.go(-1);
        QVERIFY(tab.window().isInLab());
        tab.go(1);
        QVERIFY(tab.student().waitFor([&] { return tab.window().labExport().page()->isVisible(); }));
        QCOMPARE(tab.history(), historyWithOverlay);
    }

    void keepsSharedLinkInUrlWhileShown()
    {
        BrowserTab tab("language=en#one");
        tab.simulateUserActivation();
        QCOMPARE(tab.history(), "language=en, [language=en#one]");
        tab.enterFragment("two");
        QCOMPARE(tab.history(), "language=en, [language=en#two]");
        tab.enterFragment("broken");
        QCOMPARE(tab.history(), "language=en, [language=en#two], language=en#broken");
        tab.go(-1);
        QVERIFY(!tab.window().isInLab());
        tab.go(1);
        QCOMPARE(tab.window().pages().location().link, "two");
        QCOMPARE(readTabStorage("lab/silence-sync"), "");
    }

    void reportsAndRemovesInvalidParameters()
    {
        BrowserTab tab("lab=nope&language=es&theme=<b>purple</b>&speed=100&timing=x&class=junk&a&b&c&d");
        QCOMPARE(tab.history(), "[]");
        QVERIFY2(tab.notice().contains("theme=<b>purple</b>") && tab.notice().endsWith("ignored: 2"),
            qPrintable(tab.notice()));
        tab.lab().pictures("address-mistakes");
        tab.window().resize(390, 844);
        tab.lab().picture("address-mistakes-phone");
    }

    void restoresExerciseWithEdits()
    {
        BrowserTab tab("lab=lose-one-prometheus");
        tab.simulateUserActivation();
        QVERIFY(tab.student().hurriesTo("predict"));
        const auto first = tab.student().snapshot();
        for (const auto& check : first->guide.steps.front().checks)
            for (const auto& question : check.questions)
                tab.window().controller().answerQuestion(QString::fromStdString(question.id),
                    question.choices.empty() ? "1" : QString::fromStdString(question.choices.front()));
        QVERIFY(tab.student().waitFor([&] { return tab.student().step() != "predict"; }));
        const int score = tab.student().snapshot()->guide.score;
        QVERIFY(score > 0);
        const auto step = tab.student().step();
        const auto seed = tab.student().snapshot()->seed;
        appendToConfig(tab, "alertmanager-1", "# loaded\n");
        configuration(tab)->performWithEdits({.fault = "reload", .node = "alertmanager-1", .otherNode = {}});
        QVERIFY(tab.student().hurryUntil([&] { return configuration(tab)->statusText().startsWith("In use since"); }));
        appendToConfig(tab, "alertmanager-2", "only typed: [");
        auto student = tab.student();
        configuration(tab)->fileTabs()->setCurrent(ConfigurationPage::flagsTab);
        student.rest();
        student.click(student.find("addFlag"));
        configuration(tab)->flags()->rows().last()->nameField()->setText("cluster.label");
        configuration(tab)->flags()->rows().last()->valueField()->setText("mine");
        QCOMPARE(configuration(tab)->unsentCommands().size(), 2U);

        const auto verifyRestored = [&] {
            QVERIFY(tab.waitForNotice("You are back at step 2"));
            QVERIFY2(tab.notice().contains("alertmanager-1 are back and loaded") &&
                    tab.notice().contains("alertmanager-2 are back under"),
                qPrintable(tab.notice()));
            QCOMPARE(tab.student().step(), step);
            QVERIFY(tab.student().find("replayNote"));
            QCOMPARE(tab.student().snapshot()->guide.score, score);
            QCOMPARE(tab.student().snapshot()->seed, seed);
            const auto unsent = configuration(tab)->unsentCommands();
            QCOMPARE(unsent.size(), 2U);
            QVERIFY(unsent[0].text.ends_with("only typed: [") && unsent[1].flags.contains("cluster.label"));
            QVERIFY(configTextOf(tab, "alertmanager-1").endsWith("# loaded\n"));
            QVERIFY(
                tab.student().hurryUntil([&] { return configuration(tab)->statusText().startsWith("In use since"); }));
        };
        QVERIFY(tab.reload());
        QVERIFY(tab.reload()); // before the steps are replayed
        verifyRestored();
        tab.lab().pictures("address-reloaded");
        tab.go(-1);
        QVERIFY(!tab.window().isInLab() && !QApplication::activeModalWidget());
        tab.go(1);
        verifyRestored();
        QCOMPARE(tab.history(), "(), [lab=lose-one-prometheus]");
    }

    /// Edits are restored when the lab is reopened from the start page, even though no step was finished.
    void restoresEditsMadeInFirstStep()
    {
        BrowserTab tab("lab=half-a-reload");
        QVERIFY(waitForFirstStep(tab));
        appendToConfig(tab, "alertmanager-1", "# typed");
        tab.window().goHome();
        tab.window().openLab("half-a-reload", {});
        QVERIFY(tab.waitForNotice("The first step begins again."));
        QVERIFY(configTextOf(tab, "alertmanager-1").endsWith("# typed"));
    }

    void newTabResumesSavedRun()
    {
        {
            BrowserTab tab("lab=lose-one-prometheus");
            QVERIFY(waitForFirstStep(tab) && tab.student().getsStepSolved());
        }
        const auto stored = toJson(SavedRuns::load("lose-one-prometheus").value_or(lab::SavedRun()));
        clearTabStorage();
        BrowserTab tab("lab=lose-one-prometheus");
        QVERIFY(tab.waitForNotice("You are back at step 2"));
        QCOMPARE(toJson(SavedRuns::load("lose-one-prometheus").value_or(lab::SavedRun())), stored);
        tab.window().controller().skipStep();
        QVERIFY(tab.student().waitFor([&] { return tab.student().snapshot()->guide.currentStep > 1; }));
        QCOMPARE(tab.notice(), ""); // the notice applied only to step 2
        tab.window().openLab("silence-sync", {});
        tab.window().labOpener().openNext();
        QCOMPARE(tab.window().controller().options().resume.steps.size(), 2U);
    }

    void confirmsLeavingIfEditsAreTooLargeToStore()
    {
        BrowserTab tab("lab=half-a-reload");
        tab.simulateUserActivation();
        QVERIFY(waitForFirstStep(tab));
        QRandomGenerator random(1);
        QByteArray noise(tabValueLengthMax, 0);
        std::ranges::generate(noise, [&] { return char(random.generate()); });
        const auto done = [](const ConfigurationPage::RestoreResult&) {};
        const QCborMap flags{{"flags", QCborArray{QCborValue(QCborArray{"cluster.label", QString(noise.toBase64())})}}};
        // bypasses the editor, which would have to lay out the text
        configuration(tab)->restoreEdits({{"alertmanager-1", flags}}, done);
        QVERIFY(tab.student().waitFor([&] { return tab.window().labOpener().hasUnsavedWork(); }));
        tab.go(-1);
        QCOMPARE(tab.history(), "(), [lab=half-a-reload]");
        clickDialogButton("yes");
        QCOMPARE(tab.history(), "[], lab=half-a-reload");
    }

    void restoresCustomCluster()
    {
        const test::UserConfigFolder folder;
        BrowserTab tab("");
        tab.simulateUserActivation();
        test::openFiles(tab.window(), {folder.writeCompose()});
        QVERIFY(tab.student().waitFor([&] { return tab.lab().page().snapshot() != nullptr; }));
        const auto findings = tab.lab().page().cluster()->panel()->start().files->findings().size();
        const auto nodes = tab.student().snapshot()->nodes;
        const auto node =
            QString::fromStdString(std::ranges::find(nodes, lab::NodeKind::Alertmanager, &lab::NodeView::kind)->name);
        appendToConfig(tab, node, "sent and broken: [");
        configuration(tab)->sendAllEdits();
        appendToConfig(tab, node, " typed");
        tab.window().controller().redesign(
            {.verb = lab::DesignEdit::addNode, .name = "receiver"}, this, [](const auto&) {});
        QVERIFY(tab.student().waitFor([&] { return tab.student().snapshot()->nodes.size() > nodes.size(); }));
        tab.student().rest();

        QVERIFY(!tab.reload()); // needs confirmation, because the tab might be closing
        QVERIFY(tab.waitForNotice("Your cluster is back"));
        QCOMPARE(tab.student().snapshot()->nodes.size(), nodes.size() + 1);
        QVERIFY2(configTextOf(tab, node).endsWith("sent and broken: [ typed"), qPrintable(configTextOf(tab, node)));
        QCOMPARE(tab.lab().page().cluster()->panel()->start().files->findings().size(), findings);
        tab.student().rest();

        tab.go(-1);
        QVERIFY(tab.notice().startsWith("Your cluster is not saved"));
        tab.lab().picture("address-cluster-waits");
        tab.window().labOpener().openCluster(clusterFromCounts({}));
        clickDialogButton("back");
        QVERIFY(tab.waitForNotice("Your cluster is back"));
        tab.window().labOpener().openCluster(clusterFromCounts({}));
        clickDialogButton("yes"); // without saving
        QCOMPARE(tab.title(), "Built here — HA Lab");
    }

    void anotherTabDoesNotHaveTheCluster()
    {
        BrowserTab other("page=cluster");
        QCOMPARE(other.history(), "[page=clusters]");
        QVERIFY(other.notice().contains("does not have"));
    }

    void restoresDroppedLab()
    {
        BrowserTab tab("");
        {
            const test::UntrustedLab dropped;
            test::openFiles(tab.window(), {dropped.path()});
            QVERIFY(QApplication::activeModalWidget());
            qobject_cast<QDialog*>(QApplication::activeModalWidget())->accept();
            QVERIFY(waitForFirstStep(tab) && tab.student().getsStepSolved());
            appendToConfig(tab, "am-1", "# typed");
        }
        QCOMPARE(tab.history(), "[page=own-lab]");
        QVERIFY(tab.reload());
        QVERIFY(!QApplication::activeModalWidget());
        QVERIFY(tab.waitForNotice("You are back at step 2"));
        QVERIFY(configTextOf(tab, "am-1").endsWith("# typed"));
    }

private:
    static void clearTabStorage()
    {
        for (const char* key :
            {"cluster", "own-lab", "lab/silence-sync", "lab/lose-one-prometheus", "lab/half-a-reload", "lab/on-call"})
            writeTabStorage(key, {});
    }

    static bool waitForFirstStep(BrowserTab& tab)
    {
        return tab.student().hurryUntil([&] { return !tab.student().step().isEmpty(); });
    }

    static ConfigurationPage* configuration(BrowserTab& tab)
    {
        return tab.lab().page().inspector()->configurationPage();
    }

    /// Opens the node's configuration page and returns the editor's text.
    static QString configTextOf(BrowserTab& tab, const QString& node)
    {
        tab.lab().page().select(node);
        tab.lab().page().inspector()->tabs()->setCurrent("config");
        const auto* editor = configuration(tab)->editor();
        tab.student().waitFor([&] { return editor->accessibleName().endsWith(node) && !editor->text().isEmpty(); });
        return editor->text();
    }

    static void appendToConfig(BrowserTab& tab, const QString& node, const QString& text)
    {
        const auto before = configTextOf(tab, node);
        configuration(tab)->editor()->replaceText(before + text);
    }

    static void clickDialogButton(const QString& button)
    {
        const auto* question = QApplication::activeModalWidget();
        QVERIFY(question && question->findChild<QPushButton*>(button));
        question->findChild<QPushButton*>(button)->click();
    }
};

HALAB_TEST(NavigationTest, "navigation")
#include "navigation_test.moc"
