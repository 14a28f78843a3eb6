// Commands that look like what a step asks for and are not: no check may tick. Each lab has its own in
// near_misses/LAB.yaml: the step, what is done instead, and the checks that have to stay open. Every check that judges
// a command is in one of them. And no check that waits for silence may tick while nobody could have broken it.
// A case can also say what the guide has to tell the student, and which checks have to tick: for a solution that is
// written in another way, or a true answer in a cluster that the student has changed.
//
//     test_lab near_misses doNotTick:silence-sync

#include "base/yaml.h"
#include "lab/runner/solver.h"
#include "lab/student.h"
#include "support/forked.h"
#include "support/registry.h"

#include <algorithm>
#include <array>
#include <set>

using namespace std::chrono_literals;
using halab::lab::Session;
using halab::lab::Verdict;
namespace lt = halab::test::lab;

namespace near_misses_detail {

struct NearMiss {
    std::string name, step;
    std::vector<halab::lab::Action> commands;
    halab::Duration watched = 30s;
    std::vector<std::string> open; ///< the checks that must not have passed
    std::vector<std::string> ticked; ///< those that must have, with all their points
    std::string says; ///< a piece of what the guide shows at the end
};

NearMiss nearMissFrom(const halab::yaml::Node& node, halab::lab::Reading& reading)
{
    NearMiss out;
    halab::lab::MapReader fields(node, "a near miss", reading);
    fields.required("step");
    fields.string("step", out.step);
    fields.required("name");
    fields.string("name", out.name);
    if (const auto* commands = fields.required("do"))
        halab::lab::loading::actions(*commands, out.commands, reading);
    fields.duration("for", out.watched);
    if (!fields.strings("ticks", out.ticked))
        fields.required("not");
    fields.strings("not", out.open);
    fields.string("says", out.says);
    fields.finish();
    return out;
}

std::vector<NearMiss> nearMissesOf(const std::string& lab)
{
    const auto path = lt::sourceFolder() + "/tests/lab/near_misses/" + lab + ".yaml";
    QFile file(QString::fromStdString(path));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    const auto root = halab::yaml::load(file.readAll().toStdString(), path);
    if (!root) {
        qWarning("%s", root.error().toString().c_str());
        return {};
    }
    halab::lab::Reading reading(path);
    reading.timings = {"classroom"};
    reading.timing = "classroom";
    reading.fileFor = [&](const std::string& source, const std::string& /*path*/, const halab::yaml::Node& where) {
        QFile beside(QString::fromStdString(lt::sourceFolder() + "/labs/" + lab + "/" + source));
        if (!beside.open(QIODevice::ReadOnly))
            reading.complain(where, "the lab has no file " + source);
        return beside.readAll().toStdString();
    };
    std::vector<NearMiss> out;
    for (const auto& node : root->items)
        out.push_back(nearMissFrom(node, reading));
    if (!reading.complaints.empty())
        qWarning("%s", reading.asError().toString().c_str());
    return reading.complaints.empty() ? out : std::vector<NearMiss>{};
}

/// The first of the checks that has ticked; empty = none.
std::string tickedOf(const Session& session, const NearMiss& miss)
{
    const auto hasTicked = [&](const std::string& id) {
        const auto* judge = session.runner().judge(id);
        return !judge || judge->verdict() == Verdict::Pass;
    };
    const auto found = std::ranges::find_if(miss.open, hasTicked);
    return found == miss.open.end() ? std::string() : *found;
}

/// The warnings, and what stands below the checks of the current step.
QString guideText(const Session& session)
{
    const auto guide = session.runner().view();
    std::string out;
    for (const auto& warning : guide.warnings)
        out += warning + '\n';
    if (guide.currentStep >= 0) {
        for (const auto& check : guide.steps.at(std::size_t(guide.currentStep)).checks)
            out += check.text + '\n';
    }
    return QString::fromStdString(out);
}

/// It passes when nothing has come until the end of its window.
bool waitsForSilence(const halab::lab::Check& check)
{
    using Kind = halab::lab::Temporal::Kind;
    return check.temporal.kind == Kind::Never || (check.temporal.kind == Kind::Count && check.temporal.max == 0);
}

/// One that has failed keeps its step open, and says that everything else has to run.
bool hasFailedGuard(const Session& session)
{
    const auto& step = session.exercise().steps.at(std::size_t(session.runner().currentStep()));
    return std::ranges::any_of(step.checks, [&](const halab::lab::Check& check) {
        return check.guard && session.runner().judge(check.id)->verdict() == Verdict::Fail;
    });
}

/// A way in which no notification can come, whatever the lesson is about.
struct Hush {
    const char* verb;
    halab::lab::NodeKind kind;
};
constexpr std::array<Hush, 3> hushes{{{"stop", halab::lab::NodeKind::Alertmanager},
    {"pause", halab::lab::NodeKind::Alertmanager}, {"stop", halab::lab::NodeKind::Receiver}}};

/// Does that to each such node which is up. Of the receivers the one that is notified; the others are apps.
void hush(Session& session, const Hush& way)
{
    for (const auto& node : session.exercise().nodes) {
        if (node.kind == way.kind && (node.kind != halab::lab::NodeKind::Receiver || node.name == "webhook"))
            (void)session.perform({.fault = way.verb, .node = node.name, .other = {}}, halab::lab::Actor::Student);
    }
}

} // namespace near_misses_detail

using namespace near_misses_detail;

class NearMissesTest : public QObject {
    Q_OBJECT

    std::vector<halab::lab::ExerciseSummary> m_labs;

    void labs() const
    {
        QTest::addColumn<QString>("lab");
        for (const auto& lab : m_labs)
            QTest::newRow(lab.folder.substr(lab.folder.rfind('/') + 1).c_str()) << QString::fromStdString(lab.folder);
    }

    /// The step is solved as it should be, but from the moment on when the check begins to listen, none can come.
    static void staysOpen(Session& run, const std::string& step, const std::string& check, const Hush& way)
    {
        const auto* judge = run.runner().judge(check);
        if (judge->isSettled()) // it was decided while the step before was under way
            return;
        if (!judge->isRunning())
            (void)run.solveStep();
        QVERIFY(run.world().runUntil([&] { return judge->isRunning(); }, 10min));
        hush(run, way);
        run.world().runUntil([&] { return judge->isSettled(); }, 10min);
        const auto command = std::string(way.verb) + (way.kind == halab::lab::NodeKind::Receiver ? " webhook" : " all");
        QVERIFY2(judge->verdict() != Verdict::Pass || hasFailedGuard(run),
            (step + ", " + command + ": “" + check + "” has ticked").c_str());
    }

    /// Performs the commands of `miss` in a lab that has reached its step, and verifies the outcome.
    static void playNearMiss(Session& run, const NearMiss& miss)
    {
        halab::lab::Solver student(
            run, run.runner(), run.world().host("student")->clock(),
            [&](const std::string& text) { return lt::meant(run, text); }, halab::lab::Actor::Student);
        student.begin(miss.commands);
        std::string ticked;
        const auto hasTicked = [&] {
            student.tick();
            ticked = tickedOf(run, miss);
            return !ticked.empty();
        };
        run.world().runUntil([&] { return hasTicked() || !student.isBusy(); }, 10min);
        QVERIFY2(student.error().empty(), (miss.name + ": " + student.error()).c_str());
        run.world().runUntil([&] { return hasTicked() || run.runner().isFinished(); }, miss.watched);
        QVERIFY2(ticked.empty(), (miss.step + ", " + miss.name + ": “" + ticked + "” has ticked").c_str());
        const auto story = miss.name + "\n" + lt::describe(run).toStdString();
        for (const auto& id : miss.ticked) {
            const auto* judge = run.runner().judge(id);
            QVERIFY2(judge && judge->verdict() == Verdict::Pass && judge->points() == judge->check().points,
                (id + " has not ticked: " + story).c_str());
        }
        QVERIFY2(
            guideText(run).contains(QString::fromStdString(miss.says)), (guideText(run).toStdString() + story).c_str());
    }

private Q_SLOTS:
    void initTestCase()
    {
        const auto machine = halab::makeMachineHost();
        m_labs = halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs");
        QVERIFY(m_labs.size() >= 24);
    }

    void doNotTick_data() { labs(); }
    void doNotTick()
    {
        QFETCH(QString, lab);
        auto misses = nearMissesOf(lab.section('/', -1).toStdString());
        QVERIFY2(!misses.empty(), "the lab has no near misses");
        const auto session = Session::open(
            {.labFolder = lab.toStdString(), .runtime = "simulated", .timing = "classroom", .headless = true});
        QVERIFY2(session, session ? "" : session.error().toString().c_str());
        auto& run = **session;
        const auto& steps = run.exercise().steps;
        std::ranges::stable_sort(misses, {},
            [&](const NearMiss& miss) { return std::ranges::find(steps, miss.step, &halab::lab::Step::id); });
        for (const auto& miss : misses) {
            QVERIFY2(lt::goTo(run, miss.step), (miss.name + "\n" + lt::describe(run).toStdString()).c_str());
            halab::test::verifyInFork([&] { playNearMiss(run, miss); });
        }
    }

    void silenceProvesNothingWithoutNodes_data() { labs(); }
    void silenceProvesNothingWithoutNodes()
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
                const auto names = check.predicate->names();
                if (!waitsForSilence(check) || std::ranges::find(names, "webhook") == names.end())
                    continue;
                QVERIFY2(lt::goTo(run, step.id), lt::describe(run).constData());
                for (const auto& way : hushes) {
                    const bool isLesson = exercise->id == "watchdog" && way.kind == halab::lab::NodeKind::Alertmanager;
                    if (!isLesson)
                        halab::test::verifyInFork([&] { staysOpen(run, step.id, check.id, way); });
                }
            }
        }
    }

    void coverEachCheck_data() { labs(); }
    void coverEachCheck()
    {
        QFETCH(QString, lab);
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), lab.toStdString(), "classroom");
        QVERIFY(exercise);
        std::set<std::string> covered;
        for (const auto& miss : nearMissesOf(exercise->id))
            covered.insert(miss.open.begin(), miss.open.end());
        std::string missing;
        for (const auto& step : exercise->steps) {
            for (const auto& check : step.checks) {
                if (!check.guard && !check.skipHeadless && check.predicate->questions().empty() &&
                    !covered.contains(check.id))
                    missing += " " + check.id;
            }
        }
        QVERIFY2(missing.empty(), ("no near miss is about" + missing).c_str());
        if (!exercise->isChallenge())
            return;
        const auto cases = nearMissesOf(exercise->id);
        const auto isSolution = [&](const NearMiss& one) {
            return one.ticked.size() == exercise->steps.front().checks.size();
        };
        const auto solutions = std::ranges::count_if(cases, isSolution);
        QVERIFY2(
            solutions >= 2 && std::ssize(cases) - solutions >= 3, "a challenge needs 2 solutions and 3 near misses");
    }
};

HALAB_TEST(NearMissesTest, "near_misses")
#include "near_misses_test.moc"
