// Tests branching a simulated lab in the real window: fast-forwarding, and continuing from a past moment.

#include "app/lab_window.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/projector_view.h"
#include "gui/views/time_controls/time_controls.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/recordings/recording_page.h"
#include "gui/workspace/runs/branch_controller.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QMessageBox>
#include <QPushButton>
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

    void continuesFromPastMomentAfterConfirmation()
    {
        openLab();
        const auto before = runToFirstNotification() - std::chrono::seconds{1};
        movePlayheadTo(before);
        m_student->key(Qt::Key_G, Qt::ControlModifier);
        auto* question = m_lab->window().findChild<QMessageBox*>(QStringLiteral("question"));
        QVERIFY(question);
        QCOMPARE(stateOf("prometheus-2"), lab::NodeState::Stopped);
        test::saveScreenshot(*question, QStringLiteral("runs-question"));
        m_student->click(question->findChild<QPushButton*>(QStringLiteral("yes")));
        QVERIFY2(m_student->waitFor([&] { return isRestoredAt(before); }), m_student->story());
        QCOMPARE(stateOf("prometheus-2"), lab::NodeState::Running);
        QVERIFY(m_lab->window().controller().isPaused());
        QVERIFY(m_student->find(QStringLiteral("goOn")));
        QVERIFY(!m_lab->page().branching()->continuesRecording());
        m_lab->pictures(QStringLiteral("runs-back"));

        // This time, stop the other Prometheus.
        m_lab->window().controller().perform({.fault = "stop", .node = "prometheus-1", .otherNode = {}});
        m_lab->window().controller().runUntil(lab::RunUntil::Notification);
        QVERIFY(m_student->waitFor([&] { return isPausedAtNotification(); }));
        QVERIFY(m_student->waitFor([&] { return stateOf("prometheus-1") == lab::NodeState::Stopped; }));
        QCOMPARE(stateOf("prometheus-2"), lab::NodeState::Running);
    }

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
        QVERIFY2(m_student->waitFor([&] {
            return m_lab->page().isVisible() && m_lab->page().branching()->continuesRecording() && isRestoredAt(before);
        }),
            m_student->story());
        QCOMPARE(stateOf("prometheus-2"), lab::NodeState::Running);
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
        [&] { QVERIFY(m_student->waitFor([&] { return stateOf("prometheus-2") == lab::NodeState::Stopped; })); }();
        const auto snapshot = m_student->snapshot();
        return std::ranges::find(snapshot->nodes, "prometheus-2", &lab::NodeView::name)->stateSince;
    }

    bool isPausedAtNotification()
    {
        auto& controller = m_lab->window().controller();
        return controller.isPaused() && controller.pauseReason().text.contains("notifies");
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
        if (!snapshot)
            return lab::NodeState::Failed;
        const auto found = std::ranges::find(snapshot->nodes, node, &lab::NodeView::name);
        return found == snapshot->nodes.end() ? lab::NodeState::Failed : found->state;
    }

    void movePlayheadTo(Time moment) { m_lab->page().rewind()->playhead().goTo(moment); }

    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(RunsTest, "runs")
#include "runs_test.moc"
