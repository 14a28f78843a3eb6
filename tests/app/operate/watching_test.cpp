// Tests watching a cluster that runs in another process: the window shows the same panes as for a lab, read-only.

#include "app/lab_window.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/card_list.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/watching/open_running_dialog.h"
#include "gui/operate/watching/watch_page.h"
#include "gui/operate/watching/watch_summary.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/running_clusters.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_panes.h"
#include "host/vocabulary.h"
#include "support/real_time.h"

#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>
#include <QRegularExpression>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class WatchingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        qputenv("XDG_DATA_HOME", m_dataHome.path().toLocal8Bit()); // cluster copies are written there
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
        m_clusterProcess.start(qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/halab"),
            {QStringLiteral("run"), QStringLiteral("lose-one-prometheus"), QStringLiteral("--timing=classroom")});
        static const QRegularExpression server(QStringLiteral("(alertmanager|prometheus)-\\d +(http://[\\d.:]+)"));
        m_options.interval = std::chrono::seconds{1};
        QByteArray output;
        QVERIFY2(m_student->waitFor([&] {
            output += m_clusterProcess.readAllStandardOutput();
            return output.contains("Predict");
        }),
            output.constData());
        for (auto found = server.globalMatch(QString::fromUtf8(output)); found.hasNext();)
            m_options.servers.push_back(observe::parseServerAddress(found.next().captured(2).toStdString()).value());
        QCOMPARE(m_options.servers.size(), std::size_t{4});
        m_lab->window().runningClusters().open(m_options);
        // no server has responded yet
        QVERIFY(!page().findChild<QPushButton*>(QStringLiteral("rehearse"))->isEnabled());
        m_lab->pictures(QStringLiteral("watching-connecting"));
    }

    void cleanupTestCase()
    {
        m_student.reset();
        m_lab.reset();
        m_clusterProcess.kill();
        m_clusterProcess.waitForFinished(test::waitTimeoutMs);
        qunsetenv("XDG_DATA_HOME");
    }

    void showsWatchedServersAsNodes()
    {
        QVERIFY(waitFor([&] { return snapshot() && snapshot()->nodes.size() == 4; }));
        const auto isUp = [](const lab::NodeView& node) { return node.state == lab::NodeState::Running; };
        QVERIFY(std::ranges::all_of(snapshot()->nodes, isUp));
        QVERIFY(page().findChild<QLabel*>(QStringLiteral("watchBadge"))->isVisible());
        m_lab->pictures(QStringLiteral("watching"));
    }

    void reportsOutageAsEvents()
    {
        m_clusterProcess.write("stop prometheus-2\n");
        QVERIFY(waitFor([&] { return hasEvent(kind::nodeSilent) && hasEvent(kind::alertFiring); }));
        QVERIFY(waitFor([&] { return hasEvent(kind::notificationReceived); }));
        page().panes()->bottomPane()->showPage(QStringLiteral("sequence"));
        m_lab->pictures(QStringLiteral("watching-incident"));
        page().panes()->bottomPane()->showPage(QStringLiteral("events"));
        m_lab->picture(QStringLiteral("watching-events"));
    }

    void isReadOnly()
    {
        const auto current = snapshot(); // hold a reference, because newer snapshots replace it
        const auto holder = std::ranges::find_if(current->nodes,
            [](const auto& node) { return node.kind == lab::NodeKind::Alertmanager && node.alertsFiring > 0; });
        QVERIFY(holder != current->nodes.end());
        page().panes()->selectNode(QString::fromStdString(holder->name));
        page().panes()->bottomPane()->showPage(QStringLiteral("node"));
        auto* inspector = page().panes()->inspector();
        QVERIFY(!inspector->tabs()->button(QStringLiteral("config")));
        inspector->tabs()->setCurrent(QStringLiteral("alerts"));
        QVERIFY(waitFor([&] { return inspector->cards() && !inspector->cards()->cards().isEmpty(); }));
        m_lab->pictures(QStringLiteral("watching-alerts"));
        inspector->tabs()->setCurrent(QStringLiteral("loaded"));
        auto* file = inspector->findChild<QPlainTextEdit*>(QString(), Qt::FindChildrenRecursively);
        QVERIFY(file);
        m_lab->picture(QStringLiteral("watching-loaded"));
        LabAccess::Answer rejected;
        page().link().request(
            {.node = QString::fromStdString(holder->name), .method = "POST", .target = "/api/v2/silences", .body = {}},
            this, [&](const LabAccess::Answer& response) { rejected = response; });
        QCOMPARE(rejected.status, 0);
        QVERIFY(rejected.body.contains("only reads"));
    }

    void showsBadgeInSmallWindow()
    {
        m_lab->window().resize(1024, 640);
        m_lab->pictures(QStringLiteral("watching-small"));
        QVERIFY(page().findChild<QLabel*>(QStringLiteral("watchBadge"))->isVisible());
        m_lab->window().resize(1440, 900);
    }

    void reportsRecoveredServer()
    {
        m_clusterProcess.write("start prometheus-2\n");
        QVERIFY(waitFor([&] { return hasEvent(kind::nodeAnswers); }));
    }

    void drillsClusterCopy()
    {
        auto& window = m_lab->window();
        auto* drill = window.drill().page();
        // Drill only zone failures. The cluster has no zones, so no CPU-heavy simulation runs during this real-time
        // test.
        drill->setOptions({.kinds = {drill::DrillFailure::Kind::ZoneOff}});
        m_student->click(page().findChild<QPushButton*>(QStringLiteral("drillWatched")));
        QVERIFY(waitFor([&] { return drill->isVisible() && drill->lastUpdate().scenario; }));
        QVERIFY(!drill->lastUpdate().scenario->alerts.empty());
        window.goHome();
        QVERIFY(page().isVisible() && page().link().snapshot());
    }

    /// One click starts a lab cluster that copies the watched servers. The cluster's notes must say how the copy
    /// differs from the real servers.
    void opensClusterCopyForRehearsal()
    {
        m_student->click(page().findChild<QPushButton*>(QStringLiteral("rehearse")));
        const auto isCopyRunning = [&] {
            const auto shown = m_student->snapshot();
            return m_lab->window().isInLab() && shown && std::ranges::count_if(shown->nodes, [](const auto& node) {
                return node.state == lab::NodeState::Running &&
                    (node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager);
            }) == 4;
        };
        const auto* errorLabel = page().findChild<WrapLabel*>(QStringLiteral("copyFault"));
        QVERIFY2(waitFor(isCopyRunning), qPrintable(errorLabel->text() + QString::fromUtf8(m_student->story())));
        QVERIFY(!page().link().snapshot()); // the real servers are no longer polled
        const auto* notes = m_lab->page().findChild<WrapLabel*>(QStringLiteral("clusterNotes"));
        m_student->click(m_student->find(QStringLiteral("showNotes")));
        QVERIFY(notes->isVisible());
        QVERIFY2(notes->text().remove(QChar(0x200B)).contains(QStringLiteral("does not report its flags")),
            qPrintable(notes->text()));
        m_lab->pictures(QStringLiteral("watching-twin"));
        m_lab->window().resize(1024, 640);
        m_lab->picture(QStringLiteral("watching-twin-small"));
        m_lab->window().resize(1440, 900);
        m_lab->window().goHome();
        m_lab->window().runningClusters().open(m_options);
        QVERIFY(waitFor([&] { return snapshot() != nullptr; }));
    }

    void reportsAllServersDown()
    {
        m_clusterProcess.kill();
        QVERIFY(waitFor([&] {
            return std::ranges::none_of(snapshot()->nodes,
                [](const auto& node) { return !node.isGuest && node.state == lab::NodeState::Running; });
        }));
        QVERIFY(page().summary()->text().contains(QStringLiteral("does not answer")));
        m_lab->pictures(QStringLiteral("watching-gone"));
        m_student->key(Qt::Key_Escape);
        QVERIFY(!page().isVisible());
        QVERIFY(!page().link().snapshot()); // polling has stopped
        m_lab->picture(QStringLiteral("watching-home"));
    }

    void validatesAddresses_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("none") << QString() << QStringLiteral("Enter at least one address.");
        QTest::newRow("no scheme") << QStringLiteral("prometheus:9090")
                                   << QStringLiteral("prometheus:9090: an address starts with http:// or https://");
        QTest::newRow("two") << QStringLiteral("http://a:9090\nhttp://b:9093/") << QString();
    }
    void validatesAddresses()
    {
        QFETCH(const QString, input);
        QFETCH(const QString, expectedError);
        OpenRunningDialog dialog;
        dialog.findChild<QPlainTextEdit*>(QStringLiteral("runningAddresses"))->setPlainText(input);
        dialog.show();
        dialog.accept();
        const auto* errorLabel = dialog.findChild<WrapLabel*>(QStringLiteral("runningFault"));
        QCOMPARE(errorLabel->text().remove(QChar(0x200B)), expectedError);
        QCOMPARE(dialog.result() == QDialog::Accepted, expectedError.isEmpty());
        if (!expectedError.isEmpty())
            test::saveScreenshot(dialog, QStringLiteral("watching-dialog"));
    }

private:
    WatchPage& page() { return *m_lab->window().runningClusters().page(); }
    lab::SnapshotPtr snapshot() { return page().link().snapshot(); }
    bool hasEvent(const char* kind)
    {
        const auto& events = page().panes()->events()->model()->events();
        return std::ranges::any_of(events, [kind](const Event& event) { return event.kind == kind; });
    }
    template <class Condition> bool waitFor(Condition condition) { return m_student->waitFor(condition); }

    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
    QProcess m_clusterProcess;
    observe::WatchOptions m_options;
    QTemporaryDir m_dataHome;
};

HALAB_REAL_TIME_TEST(WatchingTest, "watching")
#include "watching_test.moc"
