// Tests the modes that LessonController goes through after each request, until control returns to the student.

#include "lab/pilot/pilot.h"
#include "support.h"
#include "support/registry.h"

#include <array>
#include <utility>

using namespace std::chrono_literals;
using halab::lab::LabMode;
using halab::lab::Pilot;
namespace lt = halab::test::lab;

/// Wraps a LessonController and logs its modes and listener callbacks.
class WatchedPilot final : private Pilot::Listener {
public:
    explicit WatchedPilot(const std::string& lab)
        : m_folder(lab)
        , m_pilot(*this)
    {
    }

    Pilot* operator->() { return &m_pilot; }
    QString log() const { return m_log.join(u' '); }
    void cancelRepeating() { m_isWanted = false; }

    void open(halab::lab::SavedRun resume = {})
    {
        m_pilot.open({.labFolder = m_folder.path(), .runtime = "simulated", .resume = std::move(resume)});
    }

    /// Clears the log, then drives the controller for ten seconds of lab time, as the window does.
    void attend()
    {
        m_log.clear();
        for (int i = 0; i < 500 && m_pilot.run(); ++i) {
            m_pilot.attend();
            noteMode();
            if (auto* run = m_pilot.run()) {
                run->run(1, halab::lab::RunUntil::Nothing);
                run->world().runUntil([] { return false; }, 20ms);
            }
        }
    }

private:
    /// Appends `entry` to the log unless it repeats the previous entry.
    void note(const char* word)
    {
        if (m_log.isEmpty() || m_log.last() != QLatin1String(word))
            m_log << QLatin1String(word);
    }
    void noteMode()
    {
        constexpr std::array modes{"student", "solving", "resuming", "repeating", "rehearsing"};
        note(modes.at(std::size_t(m_pilot.mode())));
    }

    bool goesOn(double /*done*/) override
    {
        if (m_pilot.mode() != LabMode::Repeating)
            return true;
        const bool isHidden = !m_pilot.run() && m_pilot.snapshot().guide.mode == LabMode::Repeating;
        note(isHidden ? "repeating" : "open-while-repeating");
        return m_isWanted;
    }
    void stepBeginsAgain() override { note("again"); }
    void runFailed(const halab::Error& /*error*/) override { note("failed"); }
    void declined(const std::string& /*why*/) override { note("declined"); }
    void noticed(const std::string& /*text*/) override { note("notice"); }

    lt::LabFolder m_folder;
    Pilot m_pilot;
    QStringList m_log;
    bool m_isWanted = true;
};

class PilotTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachRequestEndsWithTheStudent_data()
    {
        QTest::addColumn<QString>("stopped"); // the node that the student stops first
        QTest::addColumn<QString>("requests");
        QTest::addColumn<QString>("log");
        QTest::addColumn<int>("step");
        const auto row = [](const char* stopped, const char* requests, const char* log, int step) {
            QTest::addRow("%s after stopping [%s]", requests, stopped) << stopped << requests << log << step;
        };
        row("", "nothing", "student", 0);
        row("", "solve", "solving student", 1);
        row("spare", "solve", "again repeating solving student", 1);
        row("spare", "again", "again repeating student", 0);
        row("hook", "again", "again repeating student", 1);
        row("hook", "replay", "again repeating notice student", 1);
        row("", "solve again", "again repeating student", 0);
        row("", "solve skip", "student", 1);
        row("", "skip skip skip", "student", -1);
        row("", "skip skip again", "declined student", -1);
    }

    void eachRequestEndsWithTheStudent()
    {
        QFETCH(QString, stopped);
        QFETCH(QString, requests);
        QFETCH(QString, log);
        QFETCH(int, step);
        WatchedPilot pilot(lt::smallLab());
        pilot.open();
        pilot.attend();
        if (!stopped.isEmpty())
            QVERIFY(lt::act(*pilot->run(), "stop", stopped.toStdString()));
        pilot.attend();
        for (const auto& request : requests.split(u' ')) {
            if (request == u"solve")
                pilot->solveStep();
            else if (request == u"again")
                pilot->tryStepAgain();
            else if (request == u"replay")
                pilot->replayFinishedSteps();
            else if (request == u"skip")
                pilot->skipStep();
        }
        pilot.attend();
        QCOMPARE(pilot.log(), log);
        QCOMPARE(pilot->run()->runner().currentStep(), step);
    }

    void aStudentWhoComesBackWaitsForTheLab()
    {
        WatchedPilot pilot(lt::smallLab());
        pilot.open({.timing = "slow", .steps = {{.id = "stop", .points = {{"stopped", 60}}, .answers = {}}}});
        QVERIFY(pilot->snapshot().guide.mode == LabMode::Resuming);
        pilot.attend();
        QCOMPARE(pilot.log(), QStringLiteral("resuming student"));
        QVERIFY(pilot->snapshot().guide.mode == LabMode::Student);
    }

    void aRehearsalComesBeforeTheStepBeginsAgain()
    {
        struct Modes : Pilot::Listener {
            bool goesOn(double /*done*/) override
            {
                seen = pilot->mode();
                return false;
            }
            const Pilot* pilot = nullptr;
            LabMode seen = LabMode::Student;
        } modes;
        const lt::LabFolder folder(lt::smallLab());
        Pilot pilot(modes);
        modes.pilot = &pilot;
        pilot.open({.labFolder = folder.path(), .runtime = "simulated"});
        const auto& runner = pilot.run()->runner();
        QVERIFY(pilot.run()->world().runUntil([&] { return runner.isReady(); }, 1min));
        QVERIFY(lt::act(*pilot.run(), "stop", "hook"));
        QVERIFY(pilot.run()->world().runUntil([&] { return runner.currentStep() == 1; }, 1min));
        pilot.tryStepAgain();
        QVERIFY(modes.seen == LabMode::Rehearsing);
        QVERIFY2(!pilot.needsNewRun() && pilot.mode() == LabMode::Student, "a canceled rehearsal changes nothing");
    }

    void aCanceledRepetitionLeavesNoRun()
    {
        WatchedPilot pilot(lt::smallLab());
        pilot.open();
        pilot.attend();
        pilot.cancelRepeating();
        pilot->beginStepAgain(halab::lab::journal::Beginning::AsItWas);
        pilot.attend();
        QCOMPARE(pilot.log(), QStringLiteral("again repeating failed student"));
        QVERIFY(!pilot->run());
    }
};

HALAB_TEST(PilotTest, "pilot")
#include "pilot_test.moc"
