// Tests Back, Forward and reload in a browser tab: where they lead, and that no work is lost.

#include "app/browser_tab.h"
#include "app/foreign_lab.h"
#include "app/own_cluster_files.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/kit/platform/tab_storage.h"
#include "gui/learn/course/saved_runs.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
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
        closeTab();
    }

    void theHistoryIsTheWayFromTheStartPage()
    {
        BrowserTab tab("theme=Dark&utm_source=mail");
        tab.use();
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
        QCOMPARE(tab.window().labs().openId(), "lose-one-prometheus");
        tab.go(-1);
        QVERIFY(!tab.window().isInLab());
        tab.window().labs().openCluster(builtCluster({}));
        QCOMPARE(tab.history(), "theme=dark, page=clusters&theme=dark, [page=cluster&theme=dark]");
        tab.go(-2);
        QVERIFY(tab.window().homePage()->isVisible());
        QCOMPARE(tab.notice(), "");
    }

    void whoOnlyLooksLeavesWithOneBack()
    {
        BrowserTab tab("lab=silence-sync&timing=workshop");
        QCOMPARE(tab.window().controller().options().timing, "workshop");
        QCOMPARE(tab.history(), "[lab=silence-sync&timing=workshop]");
        tab.use();
        QCOMPARE(tab.history(), "timing=workshop, [lab=silence-sync&timing=workshop]");
        tab.go(-1);
        QCOMPARE(tab.history(), "[timing=workshop], lab=silence-sync&timing=workshop");
    }

    void withoutAHistory_data()
    {
        QTest::addColumn<bool>("isFramed");
        QTest::addColumn<QString>("history");
        QTest::newRow("refused") << false << "[]";
        QTest::newRow("in a frame") << true << "[lab=silence-sync]";
    }
    void withoutAHistory()
    {
        QFETCH(bool, isFramed);
        QFETCH(QString, history);
        BrowserTab tab(
            "lab=silence-sync", isFramed ? BrowserTab::History::IsTheOuterPages : BrowserTab::History::IsRefused);
        tab.use();
        QCOMPARE(tab.history(), "[lab=silence-sync]");
        tab.window().goHome();
        QCOMPARE(tab.history(), history);
        QVERIFY(!tab.window().isInLab());
    }

    void backClosesWhatIsInFront()
    {
        BrowserTab tab("lab=lose-one-prometheus");
        tab.use();
        QVERIFY(tab.student().waitFor([&] { return tab.lab().page().snapshot() != nullptr; }));
        tab.window().exporting().show();
        QVERIFY(tab.student().waitFor([&] { return !tab.window().isInLab(); }));
        const QString withFront = "(), lab=lose-one-prometheus, [lab=lose-one-prometheus]";
        QCOMPARE(tab.history(), withFront);
        tab.window().teaching().joinClass();
        tab.go(-1);
        QVERIFY(!QApplication::activeModalWidget() && !tab.window().isInLab());
        QCOMPARE(tab.history(), withFront);
        tab.go(-1);
        QVERIFY(tab.window().isInLab());
        tab.go(1);
        QVERIFY(tab.notice().startsWith("Forward cannot"));
        QCOMPARE(tab.history(), "(), [lab=lose-one-prometheus], lab=lose-one-prometheus");
    }

    void aLinkStaysInTheAddressWhileItIsShown()
    {
        BrowserTab tab("language=en#one");
        tab.use();
        QCOMPARE(tab.history(), "language=en, [language=en#one]");
        tab.enterFragment("two");
        QCOMPARE(tab.history(), "language=en, [language=en#two]");
        tab.enterFragment("broken");
        QCOMPARE(tab.history(), "language=en, [language=en#two], language=en#broken");
        tab.go(-1);
        QVERIFY(!tab.window().isInLab());
        tab.go(1);
        QCOMPARE(tab.window().pages().location().link, "two");
        QCOMPARE(keptInTab("lab/silence-sync"), "");
    }

    void mistakesAreNamedAndLeaveTheAddress()
    {
        BrowserTab tab("lab=nope&language=es&theme=<b>purple</b>&speed=100&timing=x&class=junk&a&b&c&d");
        QCOMPARE(tab.history(), "[]");
        QVERIFY2(tab.notice().contains("theme=<b>purple</b>") && tab.notice().endsWith("ignored: 2"),
            qPrintable(tab.notice()));
        tab.lab().pictures("address-mistakes");
        tab.window().resize(390, 844);
        tab.lab().picture("address-mistakes-phone");
    }

    void anExerciseComesBackWithItsEdits()
    {
        BrowserTab tab("lab=lose-one-prometheus");
        tab.use();
        QVERIFY(tab.student().hurriesTo("predict"));
        const auto first = tab.student().snapshot();
        for (const auto& check : first->guide.steps.front().checks)
            for (const auto& question : check.questions)
                tab.window().controller().answer(QString::fromStdString(question.id),
                    question.choices.empty() ? "1" : QString::fromStdString(question.choices.front()));
        QVERIFY(tab.student().waitFor([&] { return tab.student().step() != "predict"; }));
        const int score = tab.student().snapshot()->guide.score;
        QVERIFY(score > 0);
        const auto step = tab.student().step();
        const auto seed = tab.student().snapshot()->seed;
        append(tab, "alertmanager-1", "# loaded\n");
        configuration(tab)->performWithEdits({.fault = "reload", .node = "alertmanager-1", .other = {}});
        QVERIFY(tab.student().hurryUntil([&] { return configuration(tab)->state().startsWith("In use since"); }));
        append(tab, "alertmanager-2", "only typed: [");
        auto student = tab.student();
        configuration(tab)->files()->setCurrent(ConfigurationPage::flagsTab);
        student.rest();
        student.click(student.find("addFlag"));
        configuration(tab)->flags()->rows().last()->nameField()->setText("cluster.label");
        configuration(tab)->flags()->rows().last()->valueField()->setText("mine");
        QCOMPARE(configuration(tab)->unsent().size(), 2U);

        const auto isBack = [&] {
            QVERIFY(tab.says("You are back at step 2"));
            QVERIFY2(tab.notice().contains("alertmanager-1 are back and loaded") &&
                    tab.notice().contains("alertmanager-2 are back under"),
                qPrintable(tab.notice()));
            QCOMPARE(tab.student().step(), step);
            QCOMPARE(tab.student().snapshot()->guide.score, score);
            QCOMPARE(tab.student().snapshot()->seed, seed);
            const auto unsent = configuration(tab)->unsent();
            QCOMPARE(unsent.size(), 2U);
            QVERIFY(unsent[0].text.ends_with("only typed: [") && unsent[1].flags.contains("cluster.label"));
            QVERIFY(fileOf(tab, "alertmanager-1").endsWith("# loaded\n"));
            QVERIFY(tab.student().hurryUntil([&] { return configuration(tab)->state().startsWith("In use since"); }));
        };
        QVERIFY(tab.reload());
        QVERIFY(tab.reload()); // before the steps are replayed
        isBack();
        tab.lab().pictures("address-reloaded");
        tab.go(-1);
        QVERIFY(!tab.window().isInLab() && !QApplication::activeModalWidget());
        tab.go(1);
        isBack();
        QCOMPARE(tab.history(), "(), [lab=lose-one-prometheus]");
    }

    /// Edits are restored even without a finished step, and also when the lab is reopened from the list.
    void editsOfTheFirstStepWait()
    {
        BrowserTab tab("lab=half-a-reload");
        QVERIFY(begins(tab));
        append(tab, "alertmanager-1", "# typed");
        tab.window().goHome();
        tab.window().openLab("half-a-reload", {});
        QVERIFY(tab.says("The first step begins again."));
        QVERIFY(fileOf(tab, "alertmanager-1").endsWith("# typed"));
    }

    void aNewTabContinues()
    {
        {
            BrowserTab tab("lab=lose-one-prometheus");
            QVERIFY(begins(tab) && tab.student().getsStepSolved());
        }
        const auto stored = toJson(SavedRuns::load("lose-one-prometheus").value_or(lab::SavedRun()));
        closeTab();
        BrowserTab tab("lab=lose-one-prometheus");
        QVERIFY(tab.says("You are back at step 2"));
        QCOMPARE(toJson(SavedRuns::load("lose-one-prometheus").value_or(lab::SavedRun())), stored);
        tab.window().controller().skipStep();
        QVERIFY(tab.student().waitFor([&] { return tab.student().snapshot()->guide.currentStep > 1; }));
        QCOMPARE(tab.notice(), ""); // the notice applied only to step 2
        tab.window().openLab("silence-sync", {});
        tab.window().labs().openNext();
        QCOMPARE(tab.window().controller().options().resume.steps.size(), 2U);
    }

    void whatIsTooLargeIsAskedFor()
    {
        BrowserTab tab("lab=half-a-reload");
        tab.use();
        QVERIFY(begins(tab));
        QRandomGenerator random(1);
        QByteArray noise(keptInTabMax, 0);
        std::ranges::generate(noise, [&] { return char(random.generate()); });
        const auto done = [](const ConfigurationPage::BroughtBack&) {};
        const QCborMap flags{{"flags", QCborArray{QCborValue(QCborArray{"cluster.label", QString(noise.toBase64())})}}};
        // bypasses the editor, which would have to lay out the text
        configuration(tab)->bringBack({{"alertmanager-1", flags}}, done);
        QVERIFY(tab.student().waitFor([&] { return tab.window().labs().hasWork(); }));
        tab.go(-1);
        QCOMPARE(tab.history(), "(), [lab=half-a-reload]");
        answer("yes");
        QCOMPARE(tab.history(), "[], lab=half-a-reload");
    }

    void aClusterComesBack()
    {
        const test::OwnFolder folder;
        BrowserTab tab("");
        tab.use();
        tab.window().files().open({folder.writeCompose()});
        QVERIFY(tab.student().waitFor([&] { return tab.lab().page().snapshot() != nullptr; }));
        const auto findings = tab.lab().page().cluster()->panel()->start().files->findings().size();
        const auto nodes = tab.student().snapshot()->nodes;
        const auto node =
            QString::fromStdString(std::ranges::find(nodes, lab::NodeKind::Alertmanager, &lab::NodeView::kind)->name);
        append(tab, node, "sent and broken: [");
        configuration(tab)->send();
        append(tab, node, " typed");
        tab.window().controller().addNode(lab::NodeKind::Receiver, this, [](const QString&) {});
        QVERIFY(tab.student().waitFor([&] { return tab.student().snapshot()->nodes.size() > nodes.size(); }));
        tab.student().rest();

        QVERIFY(!tab.reload()); // needs confirmation, because the tab might be closing
        QVERIFY(tab.says("Your cluster is back"));
        QCOMPARE(tab.student().snapshot()->nodes.size(), nodes.size() + 1);
        QVERIFY2(fileOf(tab, node).endsWith("sent and broken: [ typed"), qPrintable(fileOf(tab, node)));
        QCOMPARE(tab.lab().page().cluster()->panel()->start().files->findings().size(), findings);
        tab.student().rest();

        tab.go(-1);
        QVERIFY(tab.notice().startsWith("Your cluster is not saved"));
        tab.lab().picture("address-cluster-waits");
        tab.window().labs().openCluster(builtCluster({}));
        answer("back");
        QVERIFY(tab.says("Your cluster is back"));
        tab.window().labs().openCluster(builtCluster({}));
        answer("yes"); // without saving
        QCOMPARE(tab.title(), "Built here — HA Lab");
    }

    void anotherTabDoesNotHaveTheCluster()
    {
        BrowserTab other("page=cluster");
        QCOMPARE(other.history(), "[page=clusters]");
        QVERIFY(other.notice().contains("does not have"));
    }

    void aDroppedLabComesBack()
    {
        BrowserTab tab("");
        {
            const test::ForeignLab dropped;
            tab.window().files().open({dropped.path()});
            QVERIFY(QApplication::activeModalWidget());
            qobject_cast<QDialog*>(QApplication::activeModalWidget())->accept();
            QVERIFY(begins(tab) && tab.student().getsStepSolved());
            append(tab, "am-1", "# typed");
        }
        QCOMPARE(tab.history(), "[page=own-lab]");
        QVERIFY(tab.reload());
        QVERIFY(!QApplication::activeModalWidget());
        QVERIFY(tab.says("You are back at step 2"));
        QVERIFY(fileOf(tab, "am-1").endsWith("# typed"));
    }

private:
    static void closeTab()
    {
        for (const char* key :
            {"cluster", "own-lab", "lab/silence-sync", "lab/lose-one-prometheus", "lab/half-a-reload"})
            keepInTab(key, {});
    }

    static bool begins(BrowserTab& tab)
    {
        return tab.student().hurryUntil([&] { return !tab.student().step().isEmpty(); });
    }

    static ConfigurationPage* configuration(BrowserTab& tab) { return tab.lab().page().inspector()->configuration(); }

    /// Opens the node's configuration page and returns the editor's text.
    static QString fileOf(BrowserTab& tab, const QString& node)
    {
        tab.lab().page().select(node);
        tab.lab().page().inspector()->tabs()->setCurrent("config");
        const auto* editor = configuration(tab)->editor();
        tab.student().waitFor([&] { return editor->accessibleName().endsWith(node) && !editor->text().isEmpty(); });
        return editor->text();
    }

    static void append(BrowserTab& tab, const QString& node, const QString& text)
    {
        const auto before = fileOf(tab, node);
        configuration(tab)->editor()->replaceText(before + text);
    }

    static void answer(const QString& button)
    {
        const auto* question = QApplication::activeModalWidget();
        QVERIFY(question && question->findChild<QPushButton*>(button));
        question->findChild<QPushButton*>(button)->click();
    }
};

HALAB_TEST(NavigationTest, "navigation")
#include "navigation_test.moc"
