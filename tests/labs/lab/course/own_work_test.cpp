// Leaves and continues each repair step after a right and a wrong repair that differ from the lab's solution. Files and
// verdict must be as without the break. HALAB_SEED selects the edit that the wrong repair spoils.
//
// Also plays each lab with random harmless flags, restarts and drafts, and compares what the nodes have loaded after a
// break.

#include "cluster/nodes/faults.h"
#include "host/vocabulary.h"
#include "lab/pilot/lesson_controller.h"
#include "lab/solved_labs.h"
#include "lab/student_script.h"
#include "support/registry.h"

#include <QRegularExpression>

#include <optional>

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
            for (const auto* kind : {halab::kind::nodeStarted, halab::kind::configReloaded})
                run().world().trace().subscribe([this](const halab::Event& event) { noteLoad(event); }, kind);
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

        /// Collects the marks of makeDetour() in what a node has just loaded.
        void noteLoad(const halab::Event& event)
        {
            static const QRegularExpression mark(QStringLiteral(R"(draft-\d+)"));
            const auto settings = run().settings(event.node);
            std::string text;
            for (const auto& file : settings.files)
                text += file.text;
            if (event.kind == halab::kind::nodeStarted)
                for (const auto& flag : settings.flags)
                    text += flag;
            for (const auto& found : mark.globalMatch(QString::fromStdString(text)))
                if (!loadedDrafts.contains(found.captured()))
                    loadedDrafts << found.captured();
        }

        mutable QStringList loadedDrafts; ///< In the order in which the nodes have first loaded them.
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
        QVERIFY(!toJson(saved).contains("my own work"));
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

    /// Changes a flag of an Alertmanager or a file of a Prometheus without an effect, and marks the change with
    /// `number`. Then reloads the node, restarts it, or does nothing. Unless `mayStayDraft`, the node loads the change.
    static void makeDetour(halab::lab::Session& run, halab::Random& random, int number, bool mayStayDraft)
    {
        using halab::lab::NodeKind;
        auto servers = run.exercise().nodes;
        std::erase_if(servers, [&](const halab::lab::NodeSpec& node) {
            return (node.kind != NodeKind::Alertmanager && (node.kind != NodeKind::Prometheus || node.files.empty())) ||
                run.runner().evidence().state(node.name) != halab::lab::NodeState::Running;
        });
        if (servers.empty())
            return;
        const auto& node = servers[random.below(servers.size())];
        const auto mark = "draft-" + std::to_string(number);
        halab::lab::LabCommand edit{.fault = "config.set", .node = node.name, .otherNode = {}};
        if (node.kind == NodeKind::Alertmanager) {
            edit.fault = "args.set";
            edit.flags = {{"web.external-url", {"http://" + mark}}};
        } else {
            edit.file = node.files.begin()->first;
            edit.text = node.files.begin()->second + "\n# " + mark + "\n";
        }
        QVERIFY(run.perform(edit, halab::lab::Actor::Student));
        const bool reloads = random.below(3) == 0, isLoaded = reloads && edit.flags.empty();
        if (reloads)
            (void)lt::act(run, "reload", node.name);
        const bool restarts = !isLoaded && (!mayStayDraft || random.below(4) == 0);
        if (restarts)
            (void)lt::act(run, "restart", node.name);
        if (restarts || reloads)
            run.world().runUntil([] { return false; }, 5s);
    }

    static bool hasRepair(const halab::lab::Step& step)
    {
        return !step.challenge &&
            std::ranges::any_of(step.solve, halab::lab::changesConfiguration, &halab::lab::Action::command);
    }

    /// What a student had at the end of a step.
    struct Progress {
        SavedRun saved;
        QStringList loadedDrafts, filesAndFlags;
    };

    /// Plays from the step `firstRepair` on with detours, until one of them spoils a step or the last step begins.
    /// Returns std::nullopt if they spoil the first.
    static std::optional<Progress> playWithDetours(
        const QString& lab, const std::string& firstRepair, halab::Random& random)
    {
        const Sitting sitting(lab);
        auto& run = sitting.run();
        std::optional<Progress> out;
        int number = 0;
        const bool restartsByItself =
            std::ranges::contains(run.exercise().nodes, halab::lab::NodeKind::Kubernetes, &halab::lab::NodeSpec::kind);
        for (lt::advanceToStep(run, firstRepair); run.runner().step() != &run.exercise().steps.back();) {
            const auto* step = run.runner().step();
            for (int i = hasRepair(*step) ? 3 : 1; i > 0; --i)
                makeDetour(run, random, ++number, !hasRepair(*step) && !restartsByItself);
            auto actions = step->solve;
            std::erase_if(
                actions, [](const auto& action) { return action.kind == halab::lab::Action::Kind::RunUntil; });
            if (run.runner().step() == step)
                (void)lt::performAsStudent(run, actions);
            if (!run.world().runUntil([&] { return run.runner().step() != step; }, 90s) || run.runner().isFinished())
                break;
            if (auto saved = sitting.leave(); saved.openEdits.empty())
                out = {.saved = std::move(saved),
                    .loadedDrafts = sitting.loadedDrafts,
                    .filesAndFlags = sitting.filesAndFlags()};
        }
        return out;
    }

    /// Only long versions have steps after a repair.
    static void addLabsWithRepair()
    {
        QTest::addColumn<QString>("lab");
        const QStringList sample{"one-label-too-many", "half-a-reload"};
        for (const auto& name : halab::test::isWholeSweep() ? halab::test::guidedLabs() : sample)
            QTest::newRow(qPrintable(name)) << halab::test::LabVersion{name}.folder();
    }

private Q_SLOTS:
    static void repeatsLoadsInTheirOrder_data() { addLabsWithRepair(); }
    static void repeatsLoadsInTheirOrder()
    {
        QFETCH(const QString, lab);
        halab::Random random(qEnvironmentVariable("HALAB_SEED", "1").toULongLong());
        const auto solved = lt::openSimulated(lab, "classroom");
        const auto& steps = solved->exercise().steps;
        const auto repair = std::ranges::find_if(steps, hasRepair);
        if (steps.end() - repair < 2 || solved->exercise().incident)
            return; // a finished exercise is not continued
        std::optional<Progress> progress;
        for (int attempt = 0; attempt < 5 && !progress; ++attempt)
            progress = playWithDetours(lab, repair->id, random);
        QVERIFY(progress);
        auto saved = progress->saved;
        for (int breaks = 0; breaks < 2; ++breaks) {
            const Sitting next(lab, saved);
            QCOMPARE(next.run().solveError(), "");
            QCOMPARE(next.run().runner().currentStep(), int(progress->saved.steps.size()));
            QCOMPARE(next.loadedDrafts.join(u' '), progress->loadedDrafts.join(u' '));
            QCOMPARE(next.filesAndFlags(), progress->filesAndFlags);
            saved = next.leave();
            QCOMPARE(saved.score(), progress->saved.score());
        }
    }

    static void loadsNoTypoThatStudentHasNotLoaded()
    {
        const Sitting first("half-a-reload");
        const std::string edit = "{config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.";
        QVERIFY(lt::performAsStudent(first.run(),
            "{args.set: {node: alertmanager-2, args: {log.level: debug}}}, " + edit +
                "group_by, value: '[alertname, job]'}}, {reload: alertmanager-2}, {config.set: {node: alertmanager-1, "
                "file: /etc/alertmanager/config.yml, path: route.receiver, value: draft-1}}"));
        QVERIFY(first.run().world().runUntil([&] { return first.run().runner().currentStep() == 1; }, 1min));
        const Sitting second("half-a-reload", first.leave());
        QCOMPARE(second.run().runner().currentStep(), 1);
        QCOMPARE(second.loadedDrafts, QStringList());
        QCOMPARE(second.filesAndFlags(), first.filesAndFlags());
        QVERIFY(second.run().runner().evidence().events().of(halab::kind::nodeStopped).empty());
    }

    /// Release 1.5 saved the edits without the reloads and restarts.
    static void continuesEditsOfEarlierRelease()
    {
        const QString lab = "half-a-reload";
        const auto progress =
            halab::lab::parseSavedRun(R"({"timing":"classroom","seed":1,"steps":[{"id":"half","points":{"c1":10}}]})");
        const auto saved = halab::lab::journal::withPrivateEdits(progress.value(),
            R"({"halab_journal":1,"resume":{"timing":"classroom","seed":1,"steps":[{"id":"half","points":{"c1":10},)"
            R"("edits":[{"fault":"args.set","node":"alertmanager-2","flags":{"web.external-url":["http://draft-1"]}},)"
            R"({"fault":"config.set","node":"alertmanager-2","file":"/etc/alertmanager/config.yml",)"
            R"("path":"route.group_by","text":"[alertname, job]"}]}]}})");
        QVERIFY(saved.hasEdits());
        const Sitting second(lab, saved);
        QCOMPARE(second.run().runner().currentStep(), 1);
        QCOMPARE(second.run().runner().score(), 10);
        QCOMPARE(second.loadedDrafts, QStringList{"draft-1"});
    }

    static void continuesWithOwnEdits_data() { addLabsWithRepair(); }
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
