// Tests the modes that LessonController goes through after each request, until control returns to the student.

#include "lab/pilot/lesson_controller.h"
#include "support.h"
#include "support/registry.h"

#include <array>
#include <utility>

using namespace std::chrono_literals;
using halab::lab::LabMode;
using halab::lab::LessonController;
namespace lt = halab::test::lab;

/// Wraps a LessonController and logs its modes and listener callbacks.
class LoggingLessonController final : private LessonController::Listener {
public:
    explicit LoggingLessonController(const std::string& lab)
        : m_folder(lab)
        , m_controller(*this)
    {
    }

    LessonController* operator->() { return &m_controller; }
    QString log() const { return m_log.join(u' '); }
    void cancelReplay() { m_continueReplay = false; }

    void open(halab::lab::SavedRun resume = {})
    {
        m_controller.open({.labFolder = m_folder.path(), .runtime = "simulated", .resume = std::move(resume)});
    }

    /// Clears the log, then drives the controller for ten seconds of lab time, as the window does.
    void runAndLog()
    {
        m_log.clear();
        for (int i = 0; i < 500 && m_controller.run(); ++i) {
            m_controller.processRequests();
            logMode();
            if (auto* run = m_controller.run()) {
                run->run(1, halab::lab::RunUntil::Nothing);
                run->world().runUntil([] { return false; }, 20ms);
            }
        }
    }

private:
    /// Appends `entry` to the log unless it repeats the previous entry.
    void appendToLog(const char* entry)
    {
        if (m_log.isEmpty() || m_log.last() != QLatin1String(entry))
            m_log << QLatin1String(entry);
    }
    void logMode()
    {
        constexpr std::array modeNames{"student", "solving", "preparing", "resuming", "repeating", "rehearsing"};
        appendToLog(modeNames.at(std::size_t(m_controller.mode())));
    }

    bool onProgress(double /*done*/) override
    {
        if (m_controller.mode() != LabMode::Replaying)
            return true;
        const bool isHidden = !m_controller.run() && m_controller.snapshot().guide.mode == LabMode::Replaying;
        appendToLog(isHidden ? "repeating" : "open-while-repeating");
        return m_continueReplay;
    }
    void onStepRestarting() override { appendToLog("again"); }
    void onRunFailed(const halab::Error& /*error*/) override { appendToLog("failed"); }
    void onRequestRejected(const std::string& /*reason*/) override { appendToLog("declined"); }
    void onNotice(const std::string& /*text*/) override { appendToLog("notice"); }

    lt::LabFolder m_folder;
    LessonController m_controller;
    QStringList m_log;
    bool m_continueReplay = true;
};

class PilotTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyRequestReturnsControlToStudent_data()
    {
        QTest::addColumn<QString>("stopped"); // the node that the student stops first
        QTest::addColumn<QString>("requests");
        QTest::addColumn<QString>("log");
        QTest::addColumn<int>("step");
        const auto addRow = [](const char* stopped, const char* requests, const char* log, int step) {
            QTest::addRow("%s after stopping [%s]", requests, stopped) << stopped << requests << log << step;
        };
        addRow("", "nothing", "student", 0);
        addRow("", "solve", "solving student", 1);
        addRow("spare", "solve", "again repeating solving student", 1);
        addRow("spare", "again", "again repeating student", 0);
        addRow("hook", "again", "again repeating student", 1);
        addRow("hook", "replay", "again repeating notice student", 1);
        addRow("", "solve again", "again repeating student", 0);
        addRow("", "solve skip", "student", 1);
        addRow("", "skip skip skip", "student", -1);
        addRow("", "skip skip again", "declined student", -1);
    }

    void everyRequestReturnsControlToStudent()
    {
        QFETCH(QString, stopped);
        QFETCH(QString, requests);
        QFETCH(QString, log);
        QFETCH(int, step);
        LoggingLessonController controller(lt::smallLab());
        controller.open();
        controller.runAndLog();
        if (!stopped.isEmpty())
            QVERIFY(lt::act(*controller->run(), "stop", stopped.toStdString()));
        controller.runAndLog();
        for (const auto& request : requests.split(u' ')) {
            if (request == u"solve")
                controller->solveStep();
            else if (request == u"again")
                controller->retryStep();
            else if (request == u"replay")
                controller->replayFinishedSteps();
            else if (request == u"skip")
                controller->skipStep();
        }
        controller.runAndLog();
        QCOMPARE(controller.log(), log);
        QCOMPARE(controller->run()->runner().currentStep(), step);
    }

    void resumesSavedRunBeforeGivingControl()
    {
        LoggingLessonController controller(lt::smallLab());
        controller.open({.timing = "slow", .steps = {{.id = "stop", .points = {{"stopped", 60}}, .answers = {}}}});
        QVERIFY(controller->snapshot().guide.mode == LabMode::Resuming);
        controller.runAndLog();
        QCOMPARE(controller.log(), QStringLiteral("resuming student"));
        QVERIFY(controller->snapshot().guide.mode == LabMode::Student);
    }

    void rehearsesBeforeRetryingStep()
    {
        struct CancellingListener : LessonController::Listener {
            bool onProgress(double /*done*/) override
            {
                lastMode = controller->mode();
                return false;
            }
            const LessonController* controller = nullptr;
            LabMode lastMode = LabMode::Student;
        } listener;
        const lt::LabFolder folder(lt::smallLab());
        LessonController controller(listener);
        listener.controller = &controller;
        controller.open({.labFolder = folder.path(), .runtime = "simulated"});
        const auto& runner = controller.run()->runner();
        QVERIFY(controller.run()->world().runUntil([&] { return runner.isReady(); }, 1min));
        QVERIFY(lt::act(*controller.run(), "stop", "hook"));
        QVERIFY(controller.run()->world().runUntil([&] { return runner.currentStep() == 1; }, 1min));
        controller.retryStep();
        QVERIFY(listener.lastMode == LabMode::Rehearsing);
        QVERIFY2(
            !controller.needsNewRun() && controller.mode() == LabMode::Student, "a canceled rehearsal changes nothing");
    }

    void cancelledReplayLeavesNoSession()
    {
        LoggingLessonController controller(lt::smallLab());
        controller.open();
        controller.runAndLog();
        controller.cancelReplay();
        controller->restartStep(halab::lab::journal::StepRestartMode::ExactReplay);
        controller.runAndLog();
        QCOMPARE(controller.log(), QStringLiteral("again repeating failed student"));
        QVERIFY(!controller->run());
    }
};

HALAB_TEST(PilotTest, "pilot")
#include "pilot_test.moc"
