// Leaves and continues each repair step after a right and a wrong repair that differ from the lab's solution. Files and
// verdict must be as without the break. HALAB_SEED selects the edit that the wrong repair spoils.

#include "cluster/nodes/faults.h"
#include "lab/pilot/lesson_controller.h"
#include "lab/solved_labs.h"
#include "lab/student_script.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class OwnWorkTest : public QObject {
    Q_OBJECT

    using Actions = std::vector<halab::lab::Action>;
    using SavedRun = halab::lab::SavedRun;

    /// One sitting of a student, which begins where `saved` has ended.
    struct Sitting : halab::lab::LessonController::Listener {
        explicit Sitting(const QString& lab, const SavedRun& saved = {})
        {
            auto options = lt::courseLabOptions(lab.section(u'/', -1));
            options.resume = saved;
            controller.open(options);
            run().world().runUntil([&] { return run().runner().isReady() && !run().isResuming(); }, 1h);
            controller.processRequests();
        }

        halab::lab::Session& run() const { return *controller.run(); }

        SavedRun leave() const
        {
            const auto saved = captureSavedRun(controller.snapshot().guide, "classroom");
            return halab::lab::journal::withPrivateEdits(
                withoutEdits(saved), halab::lab::journal::toPrivateJson(saved));
        }

        QStringList filesAndFlags() const
        {
            QStringList out;
            for (const auto& node : run().exercise().nodes) {
                const auto settings = run().settings(node.name);
                for (const auto& file : settings.files)
                    out << QString::fromStdString(node.name + file.text);
                for (const auto& flag : settings.flags)
                    out << QString::fromStdString(node.name + flag);
            }
            out.sort();
            return out;
        }

        halab::lab::LessonController controller{*this};
    };

    static SavedRun withoutEdits(const SavedRun& run) { return halab::lab::parseSavedRun(toJson(run)).value(); }

    /// Returns the solution with a comment in each file, and with another flag beside each flag of an Alertmanager.
    static Actions makeOwnRepair(Actions actions)
    {
        for (auto& action : actions) {
            auto& command = action.command;
            if (!command.file.empty() && command.path.empty())
                command.text += "\n# my own work\n";
            if (!command.flags.empty() && command.node.starts_with("alertmanager"))
                command.flags["data.retention"] = {"99h"};
        }
        return actions;
    }

    /// Returns one of the edits alone, without its reload. A file is also made unreadable.
    static Actions makeWrongRepair(Actions actions, halab::Random& random)
    {
        std::erase_if(actions, [](const auto& action) { return !changesConfiguration(action.command); });

        auto edit = actions[random.below(actions.size())];
        if (!edit.command.file.empty() && edit.command.path.empty())
            edit.command.text += "\nmy own work: [\n";
        return {edit};
    }

    static void verifyBreakChangesNothing(
        const QString& lab, const std::string& step, const Actions& repair, bool passes)
    {
        const Sitting first(lab);
        QVERIFY(lt::advanceToStep(first.run(), step));
        const int index = first.run().runner().currentStep();
        (void)lt::performAsStudent(first.run(), repair);
        QCOMPARE(first.run().world().runUntil(
                     [&] { return first.run().runner().currentStep() != index; }, passes ? 5min : 20s),
            passes);
        if (first.run().runner().isFinished())
            return;
        const auto saved = first.leave();
        QVERIFY(toJson(saved).find("my own work") == std::string::npos);
        const Sitting second(lab, saved);
        QCOMPARE(second.filesAndFlags(), first.filesAndFlags());
        QCOMPARE(second.run().runner().currentStep(), first.run().runner().currentStep());
        QCOMPARE(second.leave().score(), saved.score());
        QCOMPARE(second.leave().hasEdits(), saved.hasEdits());
        if (passes)
            QVERIFY2(lt::playSolved(second.run(), 1h), lt::describe(second.run()).constData());
        else
            QVERIFY(!second.run().world().runUntil([&] { return second.run().runner().currentStep() != index; }, 20s));
    }

private Q_SLOTS:
    static void continuesWithOwnEdits_data() { lt::addSweptLabAndTimingRows(); }
    static void continuesWithOwnEdits()
    {
        QFETCH(const QString, lab);
        halab::Random random(qEnvironmentVariable("HALAB_SEED", "1").toULongLong());
        const auto solved = lt::openSimulated(lab, "classroom");
        for (const auto& step : solved->exercise().steps) {
            if (!step.kind.judgesEdits || step.challenge ||
                std::ranges::none_of(step.solve, halab::lab::changesConfiguration, &halab::lab::Action::command))
                continue;
            const bool needsIdenticalFiles = solved->exercise().id == "half-a-reload";
            verifyBreakChangesNothing(lab, step.id, needsIdenticalFiles ? step.solve : makeOwnRepair(step.solve), true);
            verifyBreakChangesNothing(lab, step.id, makeWrongRepair(step.solve, random), false);
            QVERIFY2(!QTest::currentTestFailed(), step.id.c_str());
        }
    }

    static void discardedEditCostsNothingBeforeAnyRepair()
    {
        const QString lab = "one-label-too-many";
        const Sitting first(lab);
        QVERIFY(lt::advanceToStep(first.run(), "repair"));
        auto saved = first.leave();
        saved.hasFailedWithEdits = true;
        const Sitting second(lab, saved);
        QVERIFY(lt::playSolved(second.run(), 5min));
        QCOMPARE(second.run().runner().score(), 100);
    }

    static void solutionEarnsNoPointsForFailedStep()
    {
        const QString lab = "one-label-too-many";
        const Sitting first(lab);
        QVERIFY(lt::advanceToStep(first.run(), "repair"));
        QVERIFY(lt::performAsStudent(first.run(), makeOwnRepair(first.run().runner().step()->solve)));
        QVERIFY(first.run().world().runUntil([&] { return first.run().runner().step()->id == "again"; }, 5min));
        QVERIFY(lt::performAsStudent(first.run(), "{stop: prometheus-2}, {stop: app}, {wait: 15s}"));
        for (const bool hasEdits : {true, false}) {
            const Sitting second(lab, hasEdits ? first.leave() : withoutEdits(first.leave()));
            QCOMPARE(second.controller.snapshot().guide.resumeNote.ends_with("earns no points."), !hasEdits);
            QVERIFY(lt::playSolved(second.run(), 5min));
            QCOMPARE(second.run().runner().score(), hasEdits ? 100 : 65);
        }
    }
};

HALAB_TEST(OwnWorkTest, "own_work")
#include "own_work_test.moc"
