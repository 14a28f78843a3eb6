// Tests that learning, designing, exporting and presenting each begin within two clicks of the start page.

#include "app/lab_window.h"
#include "gui/operate/cluster/build_card.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/operate/export/export_page.h"
#include "gui/shell/home_page.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "host/world.h"
#include "support/registry.h"

#include <QDialog>
#include <QMenu>
#include <QTemporaryDir>

#include <algorithm>

using namespace halab;
using namespace halab::app;

class FourUsesTest : public QObject {
    Q_OBJECT

    static void clickMenuItem(const QString& text)
    {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        const auto actions = menu->actions();
        const auto action =
            std::ranges::find_if(actions, [&](const QAction* item) { return item->text().startsWith(text); });
        QVERIFY2(action != actions.end(), qPrintable(text));
        QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(*action).center());
    }

    /// Waits for the first scene, ends the presentation, and returns the ID of its lab.
    static QString takePresentedLab(test::LabWindow& lab)
    {
        auto* stage = lab.window().teaching().stage();
        if (!stage || !test::waitFor([&] { return !stage->presenter().frames().isEmpty(); }))
            return {};
        auto id = stage->presenter().lesson().id;
        QTest::keyClick(&stage->projector(), Qt::Key_Escape);
        lab.window().goHome();
        return QTest::qWaitForWindowActive(&lab.window()) ? id : QString();
    }

private Q_SLOTS:
    void init() { test::LabWindow::useOwnSettings(); }

    void eachUseBeginsWithinTwoClicks()
    {
        test::LabWindow lab({1280, 720});
        auto& window = lab.window();
        test::Student user(window);
        const auto isPrimary = [](const QPushButton* button) { return button->property("kind") == "primary"; };
        QCOMPARE(std::ranges::count_if(window.homePage()->findChildren<QPushButton*>(), isPrimary), 1);
        user.click(user.find("continue"));
        QVERIFY(user.reaches("stop"));

        window.labOpener().showStartPage();
        user.click(user.find("buildCluster"));
        user.click(window.findChild<BuildCard*>()->startButton());
        QVERIFY(window.isInLab() && lab.page().cluster()->isCluster());

        for (const char* cluster : {"Built here", "A ready-made pair"}) {
            window.labOpener().showStartPage();
            user.click(user.find("chooseExport"));
            clickMenuItem(cluster);
            QVERIFY(test::waitFor([&] { return window.pages().currentWidget() == window.labExport().page(); }));
        }

        window.labOpener().showStartPage();
        user.click(user.find("chooseTalk"));
        clickMenuItem("Talk: One hour");
        QVERIFY(window.teaching().stage());
        QCOMPARE(window.teaching().stage()->presenter().shown()->scene.lead, std::string("One hour"));
    }

    void openMenuListsSavedDesigns()
    {
        const QTemporaryDir parent;
        const QString folder = parent.filePath("R&D pair");
        const auto saved = convert::buildCluster({.prometheus = 3});
        QVERIFY(convert::writeCluster(makeMachineHost()->host().disk(), folder.toStdString(), saved));
        RecentClusters::rememberFolder(parent.filePath("deleted"));
        RecentClusters::rememberFolder(folder);
        test::LabWindow lab;
        test::Student user(lab.window());
        user.click(user.find("openCluster"));
        QApplication::activePopupWidget()->close();
        user.click(user.find("openCluster"));
        QCOMPARE(QApplication::activePopupWidget()->actions().size(), 4); // with two commands and a separator
        clickMenuItem("R&&D pair");
        QVERIFY(test::waitFor([&] {
            if (auto* question = lab.window().findChild<QDialog*>("openingDialog"))
                question->accept();
            return lab.window().isInLab() && user.snapshot() &&
                std::ranges::any_of(
                    user.snapshot()->nodes, [](const auto& node) { return node.name == "prometheus-3"; });
        }));
    }

    void presentsAnyExercise()
    {
        QSettings().setValue("details", false);
        test::LabWindow lab;
        test::Student user(lab.window());
        user.click(user.find("presentLab", user.find("lab:watchdog")));
        QCOMPARE(takePresentedLab(lab), "watchdog");
        QCOMPARE(LabProgress::recentUnfinishedLabId(), QString());

        user.find("lab:split-brain")->setFocus();
        user.key(Qt::Key_F5);
        QCOMPARE(takePresentedLab(lab), "split-brain");

        user.click(user.find("tab:way-hour"));
        user.click(user.find("presentTrackFrom"));
        clickMenuItem("5 ");
        QCOMPARE(takePresentedLab(lab), "tell-every-one");

        lab.open("silence-sync");
        user.click(user.find("present"));
        QCOMPARE(takePresentedLab(lab), "silence-sync");
    }
};

HALAB_TEST(FourUsesTest, "four_uses")
#include "four_uses_test.moc"
