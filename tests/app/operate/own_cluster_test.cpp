// Tests a running custom cluster: adding and removing nodes, showing and repairing lint findings, and saving.

#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "cluster/nodes/kinds.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/node_tile.h"
#include "gui/operate/export/export_page.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/own_clusters.h"
#include "support/registry.h"

#include <QDialog>
#include <QLabel>
#include <QMenu>
#include <QMouseEvent>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;
using test::UserConfigFolder;

class OwnClusterTest : public QObject {
    Q_OBJECT

    /// Opens the cluster at high speed, because an Alertmanager needs 10 s of lab time to become ready.
    static void openCluster(LabWindow& lab, const ClusterStart& start)
    {
        constexpr double fast = 20;
        lab.window().labOpener().openCluster(start);
        lab.window().controller().setSpeed(fast);
    }

    static bool hasNode(const Student& student, const char* node)
    {
        const auto snapshot = student.snapshot();
        return snapshot && std::ranges::contains(snapshot->nodes, node, &lab::NodeView::name);
    }

    static bool isRunning(const Student& student, const char* node)
    {
        const auto snapshot = student.snapshot();
        return snapshot && std::ranges::any_of(snapshot->nodes, [&](const lab::NodeView& nodeView) {
            return nodeView.name == node && nodeView.state == lab::NodeState::Running;
        });
    }

    static bool sendsAlertsTo(const Student& student, const char* from, const char* to)
    {
        const auto snapshot = student.snapshot();
        return snapshot && std::ranges::any_of(snapshot->links, [&](const lab::LinkView& link) {
            return link.from == from && link.to == to && link.layer == lab::LinkLayer::Alert;
        });
    }

    /// Drags with the mouse from `start` (default: the widget's center) to `to`. Both are screen coordinates.
    static void drag(QWidget& widget, const QPoint& to, const std::optional<QPoint>& start = {})
    {
        const auto send = [&](QEvent::Type type, const QPoint& at, Qt::MouseButtons buttons) {
            QMouseEvent event(type, widget.mapFromGlobal(at), at, Qt::LeftButton, buttons, {});
            QApplication::sendEvent(&widget, &event);
        };
        const auto from = start.value_or(widget.mapToGlobal(widget.rect().center()));
        send(QEvent::MouseButtonPress, from, Qt::LeftButton);
        send(QEvent::MouseMove, (from + to) / 2, Qt::LeftButton);
        send(QEvent::MouseMove, to, Qt::LeftButton);
        send(QEvent::MouseButtonRelease, to, Qt::NoButton);
    }

    static FindingCard* findingCardFor(LabWindow& lab, const char* rule)
    {
        for (auto* card : lab.page().cluster()->panel()->findings())
            if (card->finding().rule == rule)
                return card;
        return nullptr;
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    /// Adds, removes and restores a node in the user's own cluster. Also verifies that such a cluster shows no exercise
    /// guide.
    void addsRemovesAndRestoresNode()
    {
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, clusterFromCounts({}));
        QVERIFY2(
            student.waitFor([&] { return isRunning(student, "alertmanager-2") && isRunning(student, "prometheus-1"); }),
            student.story());
        QVERIFY(!lab.page().guide()->isVisible());
        QVERIFY(!student.find(QStringLiteral("solve")));
        student.click(student.find(QStringLiteral("add:alertmanager")));
        QVERIFY2(student.waitFor([&] {
            return isRunning(student, "alertmanager-3") && sendsAlertsTo(student, "prometheus-1", "alertmanager-3");
        }),
            student.story());
        lab.pictures(QStringLiteral("cluster-running"));
        student.chooseFromMenu(QStringLiteral("alertmanager-3"), QStringLiteral("Remove"));
        QVERIFY2(student.waitFor([&] { return !hasNode(student, "alertmanager-3"); }), student.story());
        auto* undo = student.find(QStringLiteral("undo"));
        QVERIFY(undo);
        student.click(undo);
        QVERIFY2(student.waitFor([&] { return isRunning(student, "alertmanager-3"); }), student.story());
    }

    /// Moves a node and adds a zone through menus. The header or the findings must update, and Undo must revert both
    /// changes. Finally moves a node by dragging.
    void editsMachinesAndZones()
    {
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, clusterFromCounts({.machines = 2, .zones = 2}));
        QVERIFY2(student.waitFor([&] { return isRunning(student, "alertmanager-2"); }), student.story());
        const auto waitForMachine = [&](const char* machine) {
            return student.waitFor([&] {
                const auto snapshot = student.snapshot();
                return std::ranges::find(snapshot->nodes, "alertmanager-2", &lab::NodeView::name)->machine == machine;
            });
        };
        const auto waitForSummary = [&](const char* prefix) {
            const auto* head = lab.page().findChild<QLabel*>(QStringLiteral("place"));
            return student.waitFor([&] { return head->text().startsWith(QString::fromUtf8(prefix)); });
        };
        const auto choose = [&](const char* entry, const char* screenshotName) {
            QVERIFY(student.waitFor([] { return QApplication::activePopupWidget() != nullptr; }));
            auto* menu = QApplication::activePopupWidget();
            auto* action = menu->findChild<QAction*>(QString::fromLatin1(entry));
            QVERIFY2(action, entry);
            test::saveScreenshot(*qobject_cast<QWidget*>(action->parent()), QString::fromLatin1(screenshotName));
            action->trigger();
            menu->close();
        };
        const auto undo = [&] {
            QVERIFY(student.waitFor([&] { return student.find(QStringLiteral("undo"))->isEnabled(); }));
            student.click(student.find(QStringLiteral("undo")));
        };
        QVERIFY(waitForSummary("2 zones · 2 machines · 2 Prometheus · 2 Alertmanagers · 1 target"));
        lab.page().select(QStringLiteral("alertmanager-2"));
        lab.page().topology()->setFocus();
        student.key(Qt::Key_M);
        choose("move:alertmanager-2:machine-1", "design-move-menu");
        QVERIFY(waitForMachine("machine-1"));
        QVERIFY(student.waitFor([&] { return findingCardFor(lab, "one-machine") != nullptr; }));
        QVERIFY(!findingCardFor(lab, "one-machine")->isHidden());
        lab.pictures(QStringLiteral("design-moved"));
        undo();
        QVERIFY(waitForMachine("machine-2"));
        QVERIFY(student.waitFor([&] { return findingCardFor(lab, "one-machine") == nullptr; }));

        student.click(student.find(QStringLiteral("design")));
        choose("add-zone::", "design-menu");
        QVERIFY(waitForSummary("3 zones"));
        lab.pictures(QStringLiteral("design-empty-zone"));
        undo();
        QVERIFY(waitForSummary("2 zones"));

        auto* topology = lab.page().topology();
        const QPoint from = topology->cardRect(QStringLiteral("alertmanager-2")).center().toPoint();
        const QPoint to = topology->cardRect(QStringLiteral("alertmanager-1")).center().toPoint();
        drag(*topology, topology->mapToGlobal(to), topology->mapToGlobal(from));
        QVERIFY(waitForMachine("machine-1"));
    }

    /// The Compose file puts both servers on one machine, which causes the finding "one-machine". Moving one server to
    /// a second machine clears the finding.
    void updatesFindingsWhenPlacementChanges()
    {
        const UserConfigFolder folder;
        QFile file(folder.path() + QStringLiteral("/compose.yaml"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("services:\n  a: {image: prom/alertmanager}\n  b: {image: prom/alertmanager}\n");
        file.close();
        LabWindow lab;
        Student student(lab.window());
        test::openFiles(lab.window(), {file.fileName()});
        QVERIFY2(student.waitFor([&] { return hasNode(student, "b") && findingCardFor(lab, "one-machine"); }),
            student.story());
        lab.page().cluster()->editing().request({.verb = lab::DesignEdit::addMachine});
        lab.page().cluster()->editing().request({.verb = lab::DesignEdit::move, .name = "b", .to = "machine-1"});
        QVERIFY(student.waitFor([&] { return findingCardFor(lab, "one-machine") == nullptr; }));
        QVERIFY(findingCardFor(lab, "forgetful"));
    }

    void addsEachNodeKindByDragging()
    {
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, clusterFromCounts({.prometheus = 1, .alertmanagers = 1, .targets = 1}));
        const auto allRunning = [&] {
            const auto snapshot = student.snapshot();
            return snapshot && !snapshot->nodes.empty() &&
                std::ranges::all_of(
                    snapshot->nodes, [](const auto& nodeView) { return nodeView.state == lab::NodeState::Running; });
        };
        QVERIFY2(student.waitFor(allRunning), student.story());
        int dragged = 0;
        for (const auto& info : lab::kinds()) {
            const auto running = [&] {
                return std::ranges::count_if(student.snapshot()->nodes, [&](const lab::NodeView& nodeView) {
                    return nodeView.kind == info.kind && nodeView.state == lab::NodeState::Running;
                });
            };
            const auto before = running();
            auto* tile = student.find<NodeTile>(QStringLiteral("add:") + QString::fromUtf8(info.keyword));
            if (!tile)
                continue; // this kind has a form or a menu entry instead
            ++dragged;
            drag(*tile, lab.page().topology()->mapToGlobal(QPoint(100, 100)));
            QVERIFY2(student.waitFor([&] { return running() > before; }), student.story());
        }
        QCOMPARE(dragged, 2);
    }

    /// Insert focuses the tiles that add nodes, and Enter adds a node. M opens the node's menu, in which F removes the
    /// node.
    void addsAndRemovesNodeByKeyboard()
    {
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, clusterFromCounts({.prometheus = 1, .alertmanagers = 1, .targets = 1}));
        QVERIFY2(student.waitFor([&] { return isRunning(student, "alertmanager-1"); }), student.story());
        lab.page().topology()->setFocus();
        student.key(Qt::Key_Insert);
        QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("add:targets"));
        QVERIFY(student.tabToName(QStringLiteral("add:alertmanager")));
        student.key(Qt::Key_Return);
        QVERIFY2(student.waitFor([&] { return isRunning(student, "alertmanager-2"); }), student.story());
        lab.page().select(QStringLiteral("alertmanager-2"));
        lab.page().topology()->setFocus();
        student.key(Qt::Key_M);
        QVERIFY(student.waitFor([] { return QApplication::activePopupWidget() != nullptr; }));
        student.key(Qt::Key_F);
        QVERIFY2(student.waitFor([&] { return !hasNode(student, "alertmanager-2"); }), student.story());
    }

    /// Repairs a lint finding about an Alertmanager that gets no alerts. The topology view must then show the link from
    /// Prometheus to that Alertmanager. The user's file must stay unchanged.
    void repairsFindingInRunningCluster()
    {
        const UserConfigFolder folder;
        const auto compose = folder.writeCompose();
        const auto configuration = folder.path() + QStringLiteral("/conf/prometheus.yml");
        const auto before = UserConfigFolder::read(configuration);
        LabWindow lab;
        Student student(lab.window());
        test::openFiles(lab.window(), {compose});
        lab.window().controller().setSpeed(20);
        QVERIFY2(
            student.waitFor([&] { return isRunning(student, "prometheus-1") && isRunning(student, "alertmanager-2"); }),
            student.story());
        auto* card = findingCardFor(lab, "alertmanager-not-told");
        QVERIFY(card);
        student.click(card->header());
        QVERIFY(card->isExpanded());
        lab.pictures(QStringLiteral("cluster-finding"));
        student.click(card->showFileButton());
        auto* file = lab.window().findChild<QPlainTextEdit*>(QStringLiteral("fileText"));
        QVERIFY(file && file->textCursor().blockNumber() + 1 == card->finding().location.line);
        test::saveScreenshot(*file->window(), QStringLiteral("cluster-file"));
        file->window()->close();
        QVERIFY(!sendsAlertsTo(student, "prometheus-1", "alertmanager-2"));
        student.comeBack();
        student.click(card->repairButton());
        QVERIFY2(
            student.waitFor([&] { return sendsAlertsTo(student, "prometheus-1", "alertmanager-2"); }), student.story());
        QVERIFY(card->isRepaired());
        QCOMPARE(UserConfigFolder::read(configuration), before);
    }

    /// A configuration file alone does not contain the server's flags, so the cluster panel must say that not
    /// everything was checked.
    void reportsWhatWasNotChecked()
    {
        const UserConfigFolder folder;
        QFile file(folder.path() + QStringLiteral("/alertmanager.yml"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            "route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url: 'https://a.example.org/'}]}]\n");
        file.close();
        LabWindow lab;
        Student student(lab.window());
        test::openFiles(lab.window(), {file.fileName()});
        QVERIFY2(student.waitFor([&] { return hasNode(student, "alertmanager-1"); }), student.story());
        const auto textOf = [&](const char* name) {
            return lab.window().findChild<QLabel*>(QString::fromLatin1(name))->text();
        };
        QVERIFY2(textOf("noFindings").contains("not everything"), qPrintable(textOf("noFindings")));
        QVERIFY2(textOf("coverage").contains("Not checked"), qPrintable(textOf("coverage")));
        lab.pictures(QStringLiteral("cluster-not-checked"));
    }

    /// The cluster is saved as a plain-text lab. A node that was added before saving must run again after reopening.
    void savesExportsAndReopensCluster()
    {
        const UserConfigFolder folder;
        const auto saved = folder.path() + QStringLiteral("/mine");
        LabWindow lab;
        Student student(lab.window());
        openCluster(lab, clusterFromCounts({.prometheus = 1, .alertmanagers = 1, .targets = 1}));
        QVERIFY2(student.waitFor([&] { return isRunning(student, "alertmanager-1"); }), student.story());
        student.click(student.find(QStringLiteral("add:alertmanager")));
        QVERIFY2(student.waitFor([&] { return isRunning(student, "alertmanager-2"); }), student.story());
        lab.window().goHome(); // unsaved changes need confirmation
        QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        test::saveScreenshot(*QApplication::activeModalWidget(), QStringLiteral("cluster-unsaved"));
        QApplication::activeModalWidget()->findChild<QPushButton*>(QStringLiteral("no"))->click();
        QVERIFY(lab.window().isInLab());
        bool isWritten = false;
        lab.window().controller().fetchLabFiles(&lab.window(), [&](const cluster_record::Files& files) {
            saveClusterTo(
                saved, files, &lab.window(), [&](const QString& saved) { lab.page().cluster()->markSaved(saved); });
            isWritten = true;
        });
        QVERIFY(student.waitFor([&] { return isWritten; }));
        QVERIFY(UserConfigFolder::read(saved + QStringLiteral("/lab.yaml")).contains("alertmanager-2"));
        QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        QApplication::activeModalWidget()->close();

        lab.window().labExport().show();
        QVERIFY(student.waitFor(
            [&] { return lab.window().labExport().page() && lab.window().labExport().page()->isVisible(); }));
        lab.window().goHome(); // back to the cluster
        QVERIFY(lab.window().isInLab());

        lab.window().goHome();
        test::openFiles(lab.window(), {saved});
        if (auto* question = lab.window().findChild<QDialog*>(QStringLiteral("openingDialog")))
            question->accept();
        QVERIFY2(student.waitFor([&] { return lab.window().isInLab() && isRunning(student, "alertmanager-2"); }),
            student.story());
        QVERIFY(lab.page().cluster()->isCluster());
    }

    void capturesScreenshots_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        QTest::newRow("small") << QSize(1024, 640) << 1.0;
        QTest::newRow("large-200") << QSize(1440, 900) << 2.0;
    }

    void capturesScreenshots()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        LabWindow lab(size);
        Student student(lab.window());
        openCluster(lab, clusterFromCounts({}));
        QVERIFY2(student.waitFor([&] { return isRunning(student, "alertmanager-2"); }), student.story());
        const auto name = QString::fromLatin1(QTest::currentDataTag());
        lab.picture(QStringLiteral("cluster-running-") + name);
        lab.page().cluster()->setFirePanelVisible(true);
        lab.picture(QStringLiteral("cluster-fire-") + name);
    }
};

HALAB_TEST(OwnClusterTest, "own_cluster")

#include "own_cluster_test.moc"
