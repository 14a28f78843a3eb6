// Tests the editor habits of the cluster designer, and that an alert fired by hand depends on the Prometheus servers.

#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "gui/kit/platform/files.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/fire_panel.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/menus/node_commands.h"
#include "gui/shell/teaching.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;

class DesignerTest : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LabWindow> m_lab;
    std::unique_ptr<test::Student> m_student;

    ClusterTools& tools() { return *m_lab->page().cluster(); }

    /// Returns the number of nodes and the zones, such as "6 east off".
    QString design() const
    {
        const auto snapshot = m_student->snapshot();
        QStringList parts{QString::number(snapshot->nodes.size())};
        for (const auto& zone : snapshot->site.zones)
            parts << QString::fromStdString(zone.name) + (zone.isOff ? " off" : "");
        return parts.join(u' ');
    }
    bool reaches(const QString& expected, int historyIndex)
    {
        return m_student->waitFor(
            [&] { return design() == expected && int(tools().editing().state().undoCount) == historyIndex; });
    }
    void redesign(const char* verb, const char* name = "", const char* to = "")
    {
        tools().editing().request({.verb = verb, .name = name, .to = to});
    }
    void perform(const char* fault, const char* zone)
    {
        m_lab->page().nodeCommands()->perform({.fault = fault, .node = {}, .otherNode = {}, .machineOrZone = zone});
    }

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }

    void init()
    {
        m_lab = std::make_unique<test::LabWindow>();
        m_student = std::make_unique<test::Student>(m_lab->window());
        m_lab->window().labOpener().openCluster(clusterFromCounts({}));
        QVERIFY(m_student->waitFor([&] { return m_student->snapshot() != nullptr; }));
        redesign("add-zone");
        redesign("move", "prometheus-1", "zone-a");
        redesign("move", "prometheus-2", "zone-a");
        QVERIFY2(reaches("6 zone-a", 3), qPrintable(design()));
    }

    void cleanup()
    {
        m_student.reset();
        m_lab.reset();
    }

    void undoesAndRedoesSeveralEdits()
    {
        redesign("rename", "zone-a", "east");
        redesign("add-node", "receiver");
        QVERIFY(reaches("7 east", 5));
        perform("zone.off", "east");
        QVERIFY(reaches("7 east off", 6));
        for (int i = 0; i < 8; ++i) // more often than there are edits
            m_student->key(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY2(reaches("6", 0), qPrintable(design()));
        for (int i = 0; i < 5; ++i)
            m_student->key(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY2(reaches("7 east", 5), qPrintable(design()));
    }

    void refusesBadNames()
    {
        const QSignalSpy refusals(&m_lab->window().controller(), &LabController::refused);
        for (const char* name : {"", "a: b", "prometheus-1", "east-"})
            redesign("rename", "zone-a", name);
        QVERIFY(m_student->waitFor([&] { return refusals.size() == 4; }));
        QVERIFY(reaches("6 zone-a", 3));
    }

    void savesInPlace()
    {
        const QTemporaryDir folder;
        tools().markSaved(folder.path());
        for (const char* title : {"Shop", "Billing"}) {
            redesign("rename", "", title);
            QVERIFY(m_student->waitFor([&] { return tools().hasUnsavedWork(); }));
            m_student->key(Qt::Key_S, Qt::ControlModifier);
            QVERIFY(m_student->waitFor([&] { return !tools().hasUnsavedWork(); }));
            QVERIFY(test::UserConfigFolder::read(folder.filePath("lab.yaml")).contains(title));
            QVERIFY(!QApplication::activeModalWidget());
        }
        QFile file(folder.filePath("lab.yaml"));
        QVERIFY(file.open(QIODevice::Append) && file.write("# my note\n") > 0 && file.flush());
        m_student->key(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(m_student->waitFor([&] { return m_student->find("yes") != nullptr; }));
        QVERIFY(test::UserConfigFolder::read(file.fileName()).contains("my note"));
    }

    void acceptsTheNameOfANewFolder()
    {
        const QTemporaryDir parent;
        QString chosen;
        chooseNewFolder(&m_lab->window(), {.title = "Save"}, [&](const QString& folder) { chosen = folder; });
        QDialog* dialog = m_lab->window().findChild<QFileDialog*>();
        dialog->findChild<QLineEdit*>()->setText(parent.filePath("new"));
        dialog->accept();
        QCOMPARE(chosen, parent.filePath("new"));
    }

    void projectorOffersTheFaultsOfAClickedNode()
    {
        m_lab->window().teaching().present();
        auto* view = m_lab->window().teaching().stage()->projector().topologyView();
        QVERIFY(m_student->waitFor([&] { return view->isVisible() && view->plan().cardOf("alertmanager-1"); }));
        QTest::mouseClick(view, Qt::LeftButton, {}, view->cardRect("alertmanager-1").center().toPoint());
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        menu->actions().front()->trigger();
        menu->close();
        const auto& presenter = m_lab->window().teaching().stage()->presenter();
        QVERIFY(m_student->waitFor(
            [&] { return presenter.shown() && presenter.shown()->scene.caption == "We stopped alertmanager-1."; }));
        QVERIFY(view->plan().cardOf("alertmanager-1")->state != lab::NodeState::Running);
    }

    void firedAlertNeedsAPrometheus()
    {
        const auto senders = [&] {
            QStringList out;
            for (const auto& event : m_lab->page().events()->model()->events())
                if (event.kind == kind::alertReceived && event.fieldText("alertname") == "TryIt")
                    out << QString::fromStdString(event.fieldText("from"));
            return out;
        };
        perform("zone.off", "zone-a");
        QVERIFY(reaches("6 zone-a off", 4));
        m_lab->window().controller().setSpeed(20);
        tools().setFirePanelVisible(true);
        tools().firePanel()->fireWhenReady({{"alertname", "TryIt"}});
        QVERIFY(m_student->waitFor([&] {
            const auto snapshot = m_student->snapshot();
            return !snapshot->manualAlerts.empty() &&
                snapshot->now > snapshot->manualAlerts.front().since + std::chrono::seconds{10};
        }));
        QVERIFY(tools().firePanel()->forecastText().contains("Nobody would be notified"));
        QCOMPARE(senders(), QStringList());
        m_lab->pictures("designer-alert-lost");

        perform("zone.on", "zone-a");
        QVERIFY(m_student->waitFor(
            [&] { return senders().contains("prometheus-1") && senders().contains("prometheus-2"); }));
    }
};

HALAB_TEST(DesignerTest, "designer")
#include "designer_test.moc"
