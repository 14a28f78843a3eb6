// Tests branching a simulated lab in the real window: fast-forwarding, continuing from a past moment, and comparing
// both runs.

#include "app/lab_window.h"
#include "app/panes/runs_page_helpers.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "gui/views/timeline/time_line.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/recordings/recording_page.h"
#include "gui/workspace/runs/branch_controller.h"
#include "gui/workspace/runs/runs_page.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QLabel>
#include <QPushButton>
#include <QTableWidget>
#include <QTemporaryDir>

#include <algorithm>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class RunsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void init()
    {
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
    }

    void cleanup()
    {
        m_student.reset();
        m_lab.reset();
    }

    void branchesNewRunFromPastMoment()
    {
        openLab();
        const auto stopped = runToFirstNotification();
        auto* page = m_lab->page().branching()->page();
        QCOMPARE(m_lab->page().branching()->runs().count(), 1);
        const auto before = stopped - std::chrono::seconds{1};
        movePlayheadTo(before);
        m_lab->page().bottomPane()->showPage(QStringLiteral("runs"));
        m_student->key(Qt::Key_G, Qt::ControlModifier);
        QVERIFY(m_student->waitFor([&] { return isRestoredAt(before) || showsInvalidComparison(); }));
        QVERIFY2(!showsInvalidComparison(), qPrintable(comparisonText()));
        QVERIFY2(comparisonText().contains(QStringLiteral("are the same so far")), qPrintable(comparisonText()));
        QCOMPARE(stateOf("prometheus-2"), lab::NodeState::Running);
        QVERIFY(m_lab->window().controller().isPaused());
        QVERIFY(m_student->find(QStringLiteral("goOn")));
        m_lab->pictures(QStringLiteral("runs-back"));

        // This time, partition the Alertmanagers first and stop the other Prometheus.
        m_lab->window().controller().perform(
            {.fault = "partition", .node = "alertmanager-1", .otherNode = "alertmanager-2"});
        m_lab->window().controller().perform({.fault = "stop", .node = "prometheus-1", .otherNode = {}});
        m_lab->window().controller().runUntil(lab::RunUntil::Notification);
        QVERIFY(m_student->waitFor([&] { return isPausedAtNotification(); }));
        m_lab->window().controller().runUntil(lab::RunUntil::Notification);
        QVERIFY(m_student->waitFor([&] { return isPausedAtNotification(); }));
        m_student->key(Qt::Key_5, Qt::ControlModifier);
        QCOMPARE(m_lab->page().bottomPane()->currentPage(), QStringLiteral("runs"));
        QVERIFY(m_student->waitFor([&] { return page->differenceTable()->rowCount() > 1; }));
        QCOMPARE(page->runTable()->rowCount(), 2);
        QVERIFY2(comparisonText().contains(QStringLiteral("are the same until")) &&
                comparisonText().contains(QStringLiteral("link")),
            qPrintable(comparisonText()));
        m_lab->pictures(QStringLiteral("runs-two"));
        m_lab->window().resize(1024, 640);
        m_lab->pictures(QStringLiteral("runs-two-small"));
        m_lab->window().resize(1440, 900);

        // The first run is unchanged.
        page->selectRun(0);
        m_student->click(m_student->find<QPushButton>(QStringLiteral("showRun")));
        QVERIFY(m_student->waitFor([&] {
            return m_student->snapshot() && !m_student->snapshot()->guide.isCatchingUp() &&
                m_lab->page().branching()->runs().current() == 0 && stateOf("prometheus-2") == lab::NodeState::Stopped;
        }));
        QCOMPARE(stateOf("prometheus-1"), lab::NodeState::Running);
        const auto& marks = m_lab->page().branching()->runs().at(0).marks;
        QVERIFY(std::ranges::any_of(marks, [&](const RunMark& mark) { return mark.at == stopped; }));
        QVERIFY(m_lab->window().controller().isPaused());
        m_lab->window().controller().setPaused(false);
        const auto now = m_student->snapshot()->now;
        QVERIFY(m_student->waitFor([&] { return m_student->snapshot()->now > now + std::chrono::seconds{1}; }));
    }

    /// Continuing from the middle of a recording starts a second run. The recorded run stays in the list of runs.
    void continuesRecordedRun()
    {
        openLab();
        const auto stopped = runToFirstNotification();
        QByteArray bytes;
        m_lab->window().controller().fetchRecording(this, [&](const QByteArray& file) { bytes = file; });
        QVERIFY(m_student->waitFor([&] { return !bytes.isEmpty(); }));
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("run.halab")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
        file.close();

        m_lab->window().runFiles().open(file.fileName());
        auto* recording = m_lab->window().runFiles().page();
        QVERIFY(recording && recording->isVisible());
        const auto before = stopped - std::chrono::seconds{1};
        recording->panes()->rewind()->playhead().goTo(before);
        m_lab->picture(QStringLiteral("runs-recording"));
        m_student->click(m_student->find<QPushButton>(QStringLiteral("goOnFromHere")));
        const auto& runs = m_lab->page().branching()->runs();
        QVERIFY2(m_student->waitFor([&] {
            return m_lab->page().isVisible() && runs.count() == 2 && runs.restoreState() == Runs::RestoreState::Ready &&
                isRestoredAt(before);
        }),
            m_student->story());
        QCOMPARE(stateOf("prometheus-2"), lab::NodeState::Running);
        QCOMPARE(runs.at(0).name, QStringLiteral("Recording"));
        QVERIFY(runs.at(0).end > stopped);
        m_lab->page().bottomPane()->showPage(QStringLiteral("runs"));
        QVERIFY2(comparisonText().contains(QStringLiteral("are the same so far")), qPrintable(comparisonText()));
        m_lab->picture(QStringLiteral("runs-recording-goes-on"));

        m_student->key(Qt::Key_F5); // a presentation can start from this point
        auto* stage = m_lab->window().teaching().stage();
        QVERIFY(stage);
        const auto& presenter = stage->presenter();
        QVERIFY(m_student->waitFor([&] { return presenter.shown() != nullptr; }));
        QCOMPARE(presenter.shown()->scene.step, m_student->snapshot()->guide.currentStep);
        QTest::keyClick(&stage->projector(), Qt::Key_Space);
        QVERIFY(m_student->waitFor([&] { return presenter.shownIndex() > 0; }));
        QTest::keyClick(&stage->projector(), Qt::Key_Escape);
    }

private:
    void openLab()
    {
        m_lab->window().openLab(QStringLiteral("lose-one-prometheus"), QStringLiteral("classroom"), 20);
        QVERIFY2(m_student->reaches(QStringLiteral("predict")), m_student->story());
    }

    /// Stops prometheus-2 and runs until the first notification. Returns the time of the stop.
    Time runToFirstNotification()
    {
        auto& controller = m_lab->window().controller();
        controller.solveStep();
        [&] { QVERIFY2(m_student->reaches(QStringLiteral("stop")), m_student->story()); }();
        controller.perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}});
        controller.runUntil(lab::RunUntil::Notification);
        [&] { QVERIFY(m_student->waitFor([&] { return isPausedAtNotification(); })); }();
        const auto& marks = m_lab->page().branching()->runs().at(0).marks;
        const auto stop = std::ranges::find_if(marks, [](const RunMark& mark) {
            return mark.kind == RunMark::Kind::Fault && mark.text.startsWith(QStringLiteral("prometheus-2"));
        });
        return stop == marks.end() ? zeroTime : stop->at;
    }

    QString comparisonText() { return test::runComparisonText(*m_student); }
    bool showsInvalidComparison() { return test::showsInvalidRunComparison(*m_student); }

    bool isPausedAtNotification()
    {
        auto& controller = m_lab->window().controller();
        return controller.isPaused() && controller.pauseReason().text.find("notifies") != std::string::npos;
    }

    bool isRestoredAt(Time moment)
    {
        const auto snapshot = m_student->snapshot();
        return snapshot && !snapshot->guide.isCatchingUp() && snapshot->speed <= 0 &&
            std::chrono::abs(snapshot->now - moment) < std::chrono::milliseconds{100};
    }

    lab::NodeState stateOf(const std::string& node) const
    {
        const auto snapshot = m_student->snapshot();
        const auto found = std::ranges::find(snapshot->nodes, node, &lab::NodeView::name);
        return found == snapshot->nodes.end() ? lab::NodeState::Failed : found->state;
    }

    void movePlayheadTo(Time moment) { m_lab->page().rewind()->playhead().goTo(moment); }

    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(RunsTest, "runs")
#include "runs_test.moc"
