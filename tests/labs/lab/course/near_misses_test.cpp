// Tests near misses: commands that resemble what a step asks for, but must not pass its checks. near_misses/LAB.yaml
// lists the step, the commands, and the checks that must stay open. Every check that judges a command needs a case.
//
// A case can also require a text in the guide, and checks that must pass. This covers alternative solutions, and
// correct answers in a cluster that the student has changed.
//
// Each near miss must also show on the student's seat in a class.
//
// Also tests that a check for the absence of notifications does not pass while none could be delivered.
//
//     test_lab near_misses nearMissesDoNotPass:silence-sync

#include "base/yaml.h"
#include "classroom/roster.h"
#include "lab/live/class_progress.h"
#include "lab/runner/solver.h"
#include "lab/student.h"
#include "support/forked.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <algorithm>
#include <array>
#include <set>

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict;
using halab::lab::Session;
namespace lt = halab::test::lab;

namespace {

/// A test case from near_misses/LAB.yaml. It typically runs commands that resemble a step's solution but must not pass
/// the step's checks.
struct NearMiss {
    std::string name, step;
    std::vector<halab::lab::Action> commands;
    /// How long the checks are observed after the last command.
    halab::Duration observationTime = 30s;
    /// The IDs of the step's checks that must not pass after this test case's commands.
    std::vector<std::string> mustStayOpen;
    std::vector<std::string> mustPass; ///< IDs of checks that must pass with full points
    std::string expectedGuideText; ///< Text that the exercise guide must show at the end of the test case.
    std::string silence; ///< How its silence differs from the solution's: too_wide, too_narrow or respelled.
};

NearMiss parseNearMiss(const halab::yaml::Node& node, halab::lab::Reading& context)
{
    NearMiss out;
    halab::lab::MapReader fields(node, "a near miss", context);
    fields.required("step");
    fields.string("step", out.step);
    fields.required("name");
    fields.string("name", out.name);
    if (const auto* commands = fields.required("do"))
        halab::lab::loading::actions(*commands, out.commands, context);
    fields.duration("for", out.observationTime);
    if (!fields.strings("ticks", out.mustPass))
        fields.required("not");
    fields.strings("not", out.mustStayOpen);
    fields.choice("silence", out.silence, {"too_wide", "too_narrow", "respelled"});
    fields.string("says", out.expectedGuideText);
    fields.finish();
    return out;
}

std::vector<NearMiss> loadNearMisses(const std::string& lab)
{
    const auto path = lt::sourceFolder() + "/tests/labs/lab/near_misses/" + lab + ".yaml";
    QFile file(QString::fromStdString(path));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    const auto root = halab::yaml::load(file.readAll().toStdString(), path);
    if (!root) {
        qWarning("%s", root.error().toString().c_str());
        return {};
    }
    halab::lab::Reading context(path);
    context.timings = {"classroom"};
    context.timing = "classroom";
    context.fileFor = [&](const std::string& source, const std::string& /*path*/, const halab::yaml::Node& where) {
        QFile labFile(QString::fromStdString(lt::sourceFolder() + "/labs/" + lab + "/" + source));
        if (!labFile.open(QIODevice::ReadOnly))
            context.complain(where, "the lab has no file " + source);
        return labFile.readAll().toStdString();
    };
    std::vector<NearMiss> out;
    for (const auto& node : root->items)
        out.push_back(parseNearMiss(node, context));
    if (!context.complaints.empty())
        qWarning("%s", context.asError().toString().c_str());
    return context.complaints.empty() ? out : std::vector<NearMiss>{};
}

/// Verifies the checks in `miss.mustStayOpen`, which a nearly correct solution must not pass. Returns the ID of the
/// first check that passed anyway or does not exist. Returns an empty string if there is no such check.
std::string firstWronglyPassedCheck(const Session& session, const NearMiss& miss)
{
    const auto hasPassed = [&](const std::string& id) {
        const auto* judge = session.runner().judge(id);
        return !judge || judge->verdict() == ExerciseVerdict::Pass;
    };
    const auto found = std::ranges::find_if(miss.mustStayOpen, hasPassed);
    return found == miss.mustStayOpen.end() ? std::string() : *found;
}

/// Returns the guide's warnings and the feedback of the current step's checks.
QString guideText(const Session& session)
{
    const auto guide = session.runner().view();
    std::string out;
    for (const auto& warning : guide.warnings)
        out += warning + '\n';
    if (guide.currentStep >= 0) {
        for (const auto& check : guide.steps.at(std::size_t(guide.currentStep)).checks)
            out += check.text + '\n';
        for (const auto& trial : guide.steps.at(std::size_t(guide.currentStep)).trials)
            out += trial.finding.empty() ? "" : trial.title + ": " + trial.finding + '\n';
    }
    return QString::fromStdString(out);
}

/// A seat in a class, to which a lab reports.
class ReportingSeat {
public:
    ReportingSeat() { (void)m_roster.join({.name = "Anna"}, {}); }

    void report(const Session& run)
    {
        (void)m_roster.report({.ticket = "t", .progress = halab::lab::progressOf(run.runner().view())}, {});
    }
    /// Returns true if the teacher sees a failed check or a wrong answer.
    bool showsMistake() const
    {
        const auto& progress = m_roster.seats().at(1).progress;
        return !progress.failedCheck.empty() ||
            std::ranges::any_of(progress.answers, [](const auto& entry) { return entry.second.wrongAttempts > 0; });
    }
    /// Returns true if the seat turns to "stuck" unless the student does something else.
    bool getsStuck() const
    {
        return m_roster.seats().at(1).stuckFor(halab::Time() + halab::classroom::Roster::stuckAfter) > 0s;
    }

private:
    halab::classroom::Roster m_roster{{}, [] { return std::string("t"); }};
};

/// Returns whether the check passes when nothing happens during its time window.
bool expectsAbsence(const halab::lab::Check& check)
{
    using Kind = halab::lab::Temporal::Kind;
    return check.temporal.kind == Kind::Never || (check.temporal.kind == Kind::Count && check.temporal.max == 0);
}

/// Returns true if a guard check of the current step has failed, so that the step cannot pass. A guard checks a
/// condition that already holds before the student acts.
bool hasFailedGuard(const Session& session)
{
    const auto& step = session.exercise().steps.at(std::size_t(session.runner().currentStep()));
    return std::ranges::any_of(step.checks, [&](const halab::lab::Check& check) {
        return check.guard && session.runner().judge(check.id)->verdict() == ExerciseVerdict::Fail;
    });
}

/// Returns true if the student creates or ends a silence in `step`, or may do so in a challenge.
bool isSilenceStep(const halab::lab::Step& step)
{
    using enum halab::lab::Action::Kind;
    if (step.challenge)
        return std::ranges::contains(step.challenge->only, halab::lab::Challenge::silence);
    return std::ranges::any_of(step.solve, [](const halab::lab::Action& action) {
        return action.kind == SilenceCreate || action.kind == SilenceExpire || action.kind == SilencesImport;
    });
}

/// A way to block all notifications in any lab: apply `fault` to the nodes of `kind`.
struct NotificationBlocker {
    const char* fault;
    halab::lab::NodeKind kind;
};
constexpr std::array<NotificationBlocker, 3> notificationBlockers{{{"stop", halab::lab::NodeKind::Alertmanager},
    {"pause", halab::lab::NodeKind::Alertmanager}, {"stop", halab::lab::NodeKind::Receiver}}};

/// Applies `blocker.fault` to every node of `blocker.kind`. Receivers other than "webhook" are skipped, because they
/// stand in for apps.
void blockNotifications(Session& session, const NotificationBlocker& blocker)
{
    for (const auto& node : session.exercise().nodes) {
        if (node.kind == blocker.kind && (node.kind != halab::lab::NodeKind::Receiver || node.name == "webhook"))
            (void)session.perform(
                {.fault = blocker.fault, .node = node.name, .otherNode = {}}, halab::lab::Actor::Student);
    }
}

} // namespace

class NearMissesTest : public QObject {
    Q_OBJECT

    std::vector<halab::lab::ExerciseSummary> m_labs;

    void addLabRows() const
    {
        QTest::addColumn<QString>("lab");
        for (const auto& lab : m_labs)
            QTest::newRow(lab.folder.substr(lab.folder.rfind('/') + 1).c_str()) << QString::fromStdString(lab.folder);
    }

    /// Runs the step's solution, but blocks all notifications once `check` starts. Verifies that the step cannot pass:
    /// either `check` does not pass, or a guard check fails. A guard check tests a condition that holds before the
    /// student acts.
    static void verifyCheckStaysOpen(
        Session& run, const std::string& step, const std::string& check, const NotificationBlocker& blocker)
    {
        const auto* judge = run.runner().judge(check);
        if (judge->isSettled()) // already decided during the previous step
            return;
        if (!judge->isRunning())
            (void)run.solveStep();
        QVERIFY(run.world().runUntil([&] { return judge->isRunning(); }, 10min));
        blockNotifications(run, blocker);
        run.world().runUntil([&] { return judge->isSettled(); }, 10min);
        const auto command =
            std::string(blocker.fault) + (blocker.kind == halab::lab::NodeKind::Receiver ? " webhook" : " all");
        QVERIFY2(judge->verdict() != ExerciseVerdict::Pass || hasFailedGuard(run),
            (step + ", " + command + ": “" + check + "” has ticked").c_str());
    }

    /// Verifies that the seat shows what the guide marks as a mistake. If the guide marks none, the seat must get
    /// stuck.
    static void verifyTeacherSees(Session& run, const NearMiss& miss)
    {
        ReportingSeat seat;
        seat.report(run);
        const auto guide = run.runner().view();
        const auto isMarked = [](const halab::lab::CheckView& check) {
            return check.verdict == ExerciseVerdict::Fail || check.reportsMistake;
        };
        const bool hasMistake = !guide.warnings.empty() ||
            std::ranges::any_of(guide.steps.at(std::size_t(guide.currentStep)).checks, isMarked);
        QVERIFY2(!hasMistake || seat.showsMistake(), ("the seat hides: " + miss.name).c_str());
        const auto drawsAttention = [&] {
            seat.report(run);
            return seat.showsMistake() || seat.getsStuck();
        };
        QVERIFY2(drawsAttention() || run.world().runUntil(drawsAttention, 10min),
            ("the seat looks fine: " + miss.name).c_str());
    }

    /// Performs the commands of `miss`, an almost correct solution, and verifies that no check wrongly passes. `run`
    /// must already be at the exercise step that `miss` is for.
    static void playNearMiss(Session& run, const NearMiss& miss)
    {
        halab::lab::Solver student(
            run, run.runner(), run.world().host("student")->clock(),
            [&](const std::string& text) { return lt::resolveReference(run, text); }, halab::lab::Actor::Student);
        student.begin(miss.commands);
        std::string passedCheck;
        const auto hasPassed = [&] {
            student.tick();
            passedCheck = firstWronglyPassedCheck(run, miss);
            return !passedCheck.empty();
        };
        run.world().runUntil([&] { return hasPassed() || !student.isBusy(); }, 10min);
        QVERIFY2(student.error().empty(), (miss.name + ": " + student.error()).c_str());
        run.world().runUntil([&] { return hasPassed() || run.runner().isFinished(); }, miss.observationTime);
        QVERIFY2(passedCheck.empty(), (miss.step + ", " + miss.name + ": “" + passedCheck + "” has ticked").c_str());
        const auto details = miss.name + "\n" + lt::describe(run).toStdString();
        for (const auto& id : miss.mustPass) {
            const auto* judge = run.runner().judge(id);
            QVERIFY2(judge && judge->verdict() == ExerciseVerdict::Pass && judge->points() == judge->check().points,
                (id + " has not ticked: " + details).c_str());
        }
        QVERIFY2(guideText(run).contains(QString::fromStdString(miss.expectedGuideText)),
            (guideText(run).toStdString() + details).c_str());
        if (!miss.mustStayOpen.empty())
            verifyTeacherSees(run, miss);
    }

private Q_SLOTS:
    void initTestCase()
    {
        const auto machine = halab::makeMachineHost();
        m_labs = halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs");
        QVERIFY(m_labs.size() >= 24);
    }

    void nearMissesDoNotPass_data() { halab::test::addSweptLabRows(); }
    void nearMissesDoNotPass()
    {
        QFETCH(QString, lab);
        auto misses = loadNearMisses(lab.section('/', -1).toStdString());
        QVERIFY2(!misses.empty(), "the lab has no near misses");
        const auto session = Session::open(
            {.labFolder = lab.toStdString(), .runtime = "simulated", .timing = "classroom", .headless = true});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        auto& run = **session;
        const auto& steps = run.exercise().steps;
        std::ranges::stable_sort(misses, {},
            [&](const NearMiss& miss) { return std::ranges::find(steps, miss.step, &halab::lab::Step::id); });
        for (const auto& miss : misses) {
            QVERIFY2(lt::advanceToStep(run, miss.step), (miss.name + "\n" + lt::describe(run).toStdString()).c_str());
            halab::test::verifyInFork([&] { playNearMiss(run, miss); });
        }
    }

    void absenceCheckDoesNotPassWhileNodesAreDown_data() { halab::test::addSweptLabRows(); }
    void absenceCheckDoesNotPassWhileNodesAreDown()
    {
        QFETCH(QString, lab);
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.toStdString(), "classroom");
        QVERIFY(exercise);
        const auto session = Session::open(
            {.labFolder = lab.toStdString(), .runtime = "simulated", .timing = "classroom", .headless = true});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        auto& run = **session;
        for (const auto& step : exercise->steps) {
            for (const auto& check : step.checks) {
                const auto names = check.predicate->referencedNodes();
                if (!expectsAbsence(check) || !std::ranges::contains(names, "webhook"))
                    continue;
                QVERIFY2(lt::advanceToStep(run, step.id), lt::describe(run).constData());
                for (const auto& blocker : notificationBlockers) {
                    const bool isLesson = (exercise->id == "watchdog" || exercise->id == "why-two") &&
                        blocker.kind == halab::lab::NodeKind::Alertmanager;
                    if (!isLesson)
                        halab::test::verifyInFork([&] { verifyCheckStaysOpen(run, step.id, check.id, blocker); });
                }
            }
        }
    }

    void everySilenceStepHasThreeKindsOfCase_data() { addLabRows(); }
    static void everySilenceStepHasThreeKindsOfCase()
    {
        QFETCH(const QString, lab);
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.toStdString(), "classroom");
        QVERIFY(exercise);
        const auto misses = loadNearMisses(exercise->id);
        for (const auto& step : exercise->steps) {
            if (!isSilenceStep(step) || exercise->incident)
                continue;
            for (const std::string kind : {"too_wide", "too_narrow", "respelled"}) {
                const auto isOfKind = [&](const NearMiss& miss) {
                    return miss.step == step.id && miss.silence == kind &&
                        miss.mustStayOpen.empty() == (kind == "respelled");
                };
                QVERIFY2(
                    std::ranges::any_of(misses, isOfKind), (step.id + " has no case “silence: " + kind + "”").c_str());
            }
        }
    }

    void everyCheckHasNearMiss_data() { addLabRows(); }
    void everyCheckHasNearMiss()
    {
        QFETCH(QString, lab);
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.toStdString(), "classroom");
        QVERIFY(exercise);
        std::set<std::string> covered;
        for (const auto& miss : loadNearMisses(exercise->id))
            covered.insert(miss.mustStayOpen.begin(), miss.mustStayOpen.end());
        std::string missing;
        for (const auto& step : exercise->steps) {
            for (const auto& check : step.checks) {
                // repair_mutants_test.cpp covers the checks that need a drill.
                if (!check.guard && !check.skipHeadless && !check.predicate->requiredDrill() &&
                    check.predicate->questions().empty() && !covered.contains(check.id))
                    missing += " " + check.id;
            }
        }
        QVERIFY2(missing.empty(), ("no near miss is about" + missing).c_str());
        if (!exercise->isChallenge())
            return;
        const auto cases = loadNearMisses(exercise->id);
        const auto isSolution = [&](const NearMiss& testCase) {
            return testCase.mustPass.size() == exercise->steps.front().checks.size();
        };
        const auto solutions = std::ranges::count_if(cases, isSolution);
        QVERIFY2(
            solutions >= 2 && std::ssize(cases) - solutions >= 3, "a challenge needs 2 solutions and 3 near misses");
    }
};

HALAB_TEST(NearMissesTest, "near_misses")
#include "near_misses_test.moc"
