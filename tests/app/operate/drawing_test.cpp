// Tests the cluster editor in the real window: drawing links, the usual gestures, undo, and weak spots.

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/editor/changes_view.h"
#include "gui/operate/editor/topology_editor.h"
#include "gui/operate/verdict/verdict_view.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/live_verdict.h"
#include "gui/shell/menus/node_commands.h"
#include "gui/workspace/panes/run_panes.h"
#include "gui/workspace/recordings/recording_page.h"
#include "support/registry.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>

using namespace halab;
using namespace halab::app;
using lab::LinkLayer;

class DrawingWindowTest : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LabWindow> m_lab;
    std::unique_ptr<test::Student> m_student;

    ClusterEditing& editing() { return m_lab->page().cluster()->editing(); }
    TopologyView& view() { return *m_lab->page().topology(); }
    EditorOverlay& overlay() { return editing().editor().overlay(); }
    LiveVerdict& liveVerdict() { return m_lab->window().drill().liveVerdict(); }

    void open(const ClusterStart& start)
    {
        m_lab->window().labOpener().openCluster(start);
        QVERIFY(m_student->waitFor(
            [&] { return view().snapshot() && editing().editor().nodes().size() == view().snapshot()->nodes.size(); }));
    }
    bool showsNode(const char* name, bool expected = true)
    {
        return m_student->waitFor([&] { return (view().plan().cardOf(name) != nullptr) == expected; });
    }
    bool showsLink(const char* from, const char* to, LinkLayer layer, bool expected = true)
    {
        return m_student->waitFor([&] {
            return expected == std::ranges::any_of(view().snapshot()->links, [&](const lab::LinkView& link) {
                return link.from == from && link.to == to && link.layer == layer && !link.cut;
            });
        });
    }
    bool offersUndo(const QString& name)
    {
        return m_student->waitFor([&] { return editing().undoText() == name; });
    }
    void sendMouse(QEvent::Type type, const QPointF& at)
    {
        const auto buttons = type == QEvent::MouseButtonRelease ? Qt::NoButton : Qt::LeftButton;
        QMouseEvent event(type, at, view().mapToGlobal(at), Qt::LeftButton, buttons, {});
        QApplication::sendEvent(&view(), &event);
    }
    /// Drags from the handle of `from` to the card of `to`. Saves a picture on the way if `picture` is given.
    void drawLink(const char* from, const char* to, const char* picture = nullptr)
    {
        m_student->rest();
        sendMouse(QEvent::MouseButtonPress, overlay().handleCenter(from));
        sendMouse(QEvent::MouseMove, view().cardRect(to).center());
        if (picture)
            m_lab->pictures(picture);
        sendMouse(QEvent::MouseButtonRelease, view().cardRect(to).center());
    }
    void select(const char* node)
    {
        m_lab->page().select(node);
        view().setFocus();
    }
    /// Types `text` into the open dialog, and accepts it.
    void answerDialog(const QString& text, const char* picture = nullptr)
    {
        QVERIFY(m_student->waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
        dialog->findChild<QLineEdit*>()->setText(text);
        if (picture)
            test::saveScreenshot(*dialog, picture);
        dialog->accept();
        m_student->comeBack();
    }
    bool reachesVerdict()
    {
        return m_student->waitFor([&] { return liveVerdict().isFinished(); });
    }

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }
    void init()
    {
        m_lab = std::make_unique<test::LabWindow>(QSize(1366, 768));
        m_student = std::make_unique<test::Student>(m_lab->window());
    }
    void cleanup()
    {
        m_student.reset();
        m_lab.reset();
    }

    void drawsPairFromEmptyCanvas()
    {
        m_lab->window().labOpener().showClusterPage();
        m_student->click(m_student->find("startEmpty"));
        QVERIFY(m_student->waitFor([&] { return view().snapshot() != nullptr; }));
        m_lab->pictures("drawing-empty");
        QCOMPARE(m_lab->page().findChild<QLabel*>("place")->text(), "Built here"); // there is no timing to choose
        editing().request({.verb = lab::DesignEdit::addMachine});
        for (const char* tile : {"prometheus", "alertmanager"})
            m_student->click(m_student->find(QStringLiteral("add:") + tile));
        editing().request(
            {.verb = lab::DesignEdit::unlink, .name = "prometheus-1", .to = "alertmanager-1", .layer = "alert"});
        for (const char* kind : {"receiver", "target"})
            editing().request({.verb = lab::DesignEdit::addNode, .name = kind});
        QVERIFY(showsNode("app"));
        drawLink("prometheus-1", "webhook");
        QCOMPARE(m_student->find<WrapLabel>("message")->text(),
            "No link can be drawn between prometheus-1 and webhook. Only an Alertmanager sends notifications to a "
            "receiver.");
        drawLink("app", "prometheus-1");
        QVERIFY(showsLink("prometheus-1", "app", LinkLayer::Scrape));
        drawLink("prometheus-1", "alertmanager-1", "drawing-drag");
        QVERIFY(showsLink("prometheus-1", "alertmanager-1", LinkLayer::Alert));
        QVERIFY2(editing().changes().text().contains("+     - targets: [\"alertmanager-1:9093\"]"),
            qPrintable(editing().changes().text()));
        drawLink("alertmanager-1", "webhook");
        QVERIFY(showsLink("alertmanager-1", "webhook", LinkLayer::Notification));

        m_student->click(m_student->find("verdictDetails"));
        m_student->click(m_student->find("simulateFailures"));
        QVERIFY(reachesVerdict());
        m_lab->pictures("drawing-weak-spots");
        QStringList marked;
        for (const auto& mark : overlay().marks())
            marked << QString::fromStdString(mark.place.name + " " + mark.place.otherEnd).trimmed();
        for (const char* place : {"prometheus-1", "alertmanager-1", "machine-1", "alertmanager-1 webhook"})
            QVERIFY2(marked.contains(place), qPrintable(marked.join(", ")));
        for (int fixes = 0; !liveVerdict().view().cards().isEmpty(); ++fixes) {
            QVERIFY(fixes < 4);
            const auto edits = editing().state().undoCount;
            QVERIFY2(m_student->find("fixProblem"), qPrintable(liveVerdict().view().cards().front().title));
            m_student->click(m_student->find("fixProblem"));
            QVERIFY(m_student->waitFor([&] { return editing().state().undoCount > edits; }));
            QVERIFY(reachesVerdict());
        }
        QCOMPARE(m_student->find<WrapLabel>("verdictSentence")->text(), QStringLiteral("No weak spot was found."));
        QVERIFY(overlay().marks().empty());
        m_lab->pictures("drawing-finished");
    }

    void editsByKeyboard()
    {
        open(clusterFromCounts({}));
        select("alertmanager-2");
        m_student->key(Qt::Key_F2);
        answerDialog("west");
        QVERIFY(showsLink("prometheus-1", "west", LinkLayer::Alert));
        QVERIFY(showsNode("alertmanager-2", false));
        select("prometheus-2");
        m_student->key(Qt::Key_Up, Qt::ControlModifier);
        QVERIFY(m_student->waitFor(
            [&] { return view().cardRect("prometheus-2").y() < view().cardRect("prometheus-1").y(); }));
        m_student->key(Qt::Key_C, Qt::ControlModifier);
        m_student->key(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(showsLink("prometheus-3", "west", LinkLayer::Alert));
        m_student->key(Qt::Key_Delete);
        QVERIFY(showsNode("prometheus-2", false));
        select("app");
        m_student->key(Qt::Key_L);
        m_student->key(Qt::Key_Delete);
        QVERIFY(showsLink("prometheus-1", "app", LinkLayer::Scrape, false));
        QVERIFY(showsLink("prometheus-3", "app", LinkLayer::Scrape)); // although the replicas shared the file
        m_lab->pictures("drawing-deleted-link");
        m_student->key(Qt::Key_C);
        QVERIFY(m_student->waitFor([] { return QApplication::activePopupWidget() != nullptr; }));
        m_student->key(Qt::Key_Return);
        QVERIFY(showsLink("prometheus-1", "app", LinkLayer::Scrape));
    }

    void undoSkipsNoAction()
    {
        open(clusterFromCounts({}));
        editing().request({.verb = lab::DesignEdit::remove, .name = "prometheus-2"});
        auto* commands = m_lab->page().nodeCommands();
        commands->perform({.fault = "partition", .node = "prometheus-1", .otherNode = "alertmanager-1"});
        commands->perform({.fault = "restart", .node = "app", .otherNode = {}});
        m_lab->window().controller().perform({.fault = "config.set",
            .node = "prometheus-1",
            .otherNode = {},
            .file = "/etc/prometheus/prometheus.yml",
            .text = "alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager-2:9099', 'x:1']}]}]}\n"});
        commands->perform({.fault = "reload", .node = "prometheus-1", .otherNode = {}});
        QVERIFY(showsLink("prometheus-1", "app", LinkLayer::Scrape, false));
        m_lab->pictures("drawing-broken-links");
        QVERIFY(offersUndo("Change prometheus.yml of prometheus-1"));
        m_student->click(m_student->find("undo"));
        QVERIFY(offersUndo("Cut (prometheus-1 – alertmanager-1)")); // a restart leaves nothing to undo
        QVERIFY(showsLink("prometheus-1", "app", LinkLayer::Scrape));
        m_student->key(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(showsLink("prometheus-1", "alertmanager-1", LinkLayer::Alert));
        QVERIFY(offersUndo("Remove prometheus-2") && showsNode("prometheus-2", false));
        m_student->key(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(showsLink("prometheus-2", "alertmanager-1", LinkLayer::Alert));
    }

    void defaultPairHasNoWarning()
    {
        m_lab->window().labOpener().setOptions({.runtime = "simulated", .timing = "classroom"});
        open(clusterFromCounts({.machines = 2}));
        auto* panel = m_lab->page().cluster()->panel();
        QVERIFY(m_student->waitFor([&] { return panel->start().files != nullptr; }));
        QVERIFY(m_student->find<WrapLabel>("timingNote")->text().contains("short intervals"));
        for (const auto* card : panel->findings())
            QVERIFY2(card->finding().severity == lint::Severity::Hint, card->finding().message.c_str());
        for (const QSize size : {QSize(1366, 650), QSize(800, 600)}) {
            m_lab->window().resize(size);
            m_lab->picture(QStringLiteral("drawing-default-%1").arg(size.width()));
            for (const auto& node : view().plan().nodes)
                QVERIFY2(QRectF(view().rect()).contains(view().cardRect(node.name.c_str())), node.name.c_str());
        }
    }

    void verdictFollowsEditsAndOpensItsDetails()
    {
        liveVerdict().setAutomatic(true);
        open(clusterFromCounts({.machines = 2}));
        for (const char* server : {"prometheus-2", "prometheus-1"})
            editing().request(lab::makeLinkEdit(
                lab::DesignEdit::unlink, {.from = server, .to = "alertmanager-2", .layer = LinkLayer::Alert}));
        QVERIFY(showsLink("prometheus-1", "alertmanager-2", LinkLayer::Alert, false));
        QVERIFY(reachesVerdict());
        m_lab->pictures("drawing-verdict");
        const QString sentence = QString::fromStdString(liveVerdict().verdict().sentence);
        QCOMPARE(m_student->find<WrapLabel>("verdictSentence")->text(), sentence);
        QCOMPARE(m_student->find<ElidedLabel>("verdict")->text(), sentence);
        const auto cards = liveVerdict().view().cards();
        QCOMPARE(cards.size(), 1);
        QVERIFY2(cards.front().cause.contains("sends no alerts to alertmanager-2"), qPrintable(cards.front().cause));
        QVERIFY(
            m_student->waitFor([&] { return m_lab->page().cluster()->panel()->findings().isEmpty(); })); // said once

        m_student->click(m_student->find("showProblemLine"));
        QVERIFY(m_student->waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        qobject_cast<QDialog*>(QApplication::activeModalWidget())->reject();
        m_student->comeBack();

        m_student->click(m_student->find("showAllFailures"));
        const DrillUpdate& table = m_lab->window().drill().page()->lastUpdate();
        QVERIFY(table.isFinished && table.result.report.isBrief); // nothing is simulated again
        const auto scenario = table.scenario;
        QCOMPARE(m_student->find<WrapLabel>("drillHeadline")->text(), sentence);
        m_student->key(Qt::Key_Escape);

        m_student->click(m_student->find("fixProblem"));
        QVERIFY(showsLink("prometheus-1", "alertmanager-2", LinkLayer::Alert));
        QVERIFY(reachesVerdict());
        QVERIFY2(liveVerdict().verdict().tone == drill::VerdictTone::Good, liveVerdict().verdict().sentence.c_str());

        m_student->key(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(showsLink("prometheus-1", "alertmanager-2", LinkLayer::Alert, false));
        QVERIFY(reachesVerdict());
        m_student->click(m_student->find("showAllFailures"));
        QVERIFY(m_lab->window().drill().page()->lastUpdate().scenario == scenario); // Undo simulates nothing again
        QCOMPARE(m_student->find<WrapLabel>("drillHeadline")->text(), sentence);
    }

    void editClearsMarksAndWatchShowsTheDuplicate()
    {
        open(clusterFromCounts({.prometheus = 1}));
        m_student->click(m_student->find("simulateFailures"));
        QVERIFY(m_student->waitFor([&] { return !overlay().marks().empty(); }));
        editing().request(lab::makeLinkEdit(
            lab::DesignEdit::unlink, {.from = "alertmanager-1", .to = "alertmanager-2", .layer = LinkLayer::Gossip}));
        bool wereMarksCleared = false;
        const QObject scope;
        connect(&m_lab->window().controller(), &LabController::redesigned, &scope,
            [&] { wereMarksCleared = overlay().marks().empty(); });
        QVERIFY(offersUndo("Take alertmanager-2 out of the gossip") && wereMarksCleared);
        QVERIFY(reachesVerdict());
        const auto items = liveVerdict().view().cards();
        const auto duplicate =
            std::ranges::find_if(items, [](const auto& card) { return card.title.startsWith("Without any failure"); });
        QVERIFY(duplicate != items.end());
        Q_EMIT liveVerdict().view().watchRequested(std::size_t(duplicate - items.begin()));
        const auto recording = [&] { return m_lab->window().runFiles().page(); };
        QVERIFY(m_student->waitFor([&] { return recording() && recording()->isVisible(); }));
        m_lab->pictures("drawing-watch");
        const auto* card = recording()->panes()->topology()->state().findCard("webhook");
        QVERIFY(card && card->phone);
        QCOMPARE(card->phone->recentNotifications.size(), 2U);
    }
};

HALAB_TEST(DrawingWindowTest, "drawing")
#include "drawing_test.moc"
