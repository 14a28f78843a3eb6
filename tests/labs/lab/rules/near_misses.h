#pragma once

// Near misses are commands that resemble what a step asks for, but must not pass its checks. near_misses/LAB.yaml lists
// the step, the commands, and the checks that must stay open. Each near miss must also show on the student's seat in a
// class.
//
// A case can also require a text in the guide, and checks that must pass. This covers alternative solutions, and
// correct answers in a cluster that the student has changed.

#include "base/yaml.h"
#include "classroom/roster.h"
#include "lab/live/class_progress.h"
#include "lab/runner/solver.h"
#include "lab/student.h"
#include "support/forked.h"

#include <algorithm>

namespace halab::test::lab {

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict, halab::lab::Session, halab::lab::Step;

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

inline NearMiss parseNearMiss(const halab::yaml::Node& node, halab::lab::Reading& context)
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

inline std::vector<NearMiss> loadNearMisses(const std::string& lab)
{
    const auto path = sourceFolder() + "/tests/labs/lab/near_misses/" + lab + ".yaml";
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
        QFile labFile(QString::fromStdString(sourceFolder() + "/labs/" + lab + "/" + source));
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
inline std::string firstWronglyPassedCheck(const Session& session, const NearMiss& miss)
{
    const auto hasPassed = [&](const std::string& id) {
        const auto* judge = session.runner().judge(id);
        return !judge || judge->verdict() == ExerciseVerdict::Pass;
    };
    const auto found = std::ranges::find_if(miss.mustStayOpen, hasPassed);
    return found == miss.mustStayOpen.end() ? std::string() : *found;
}

/// Returns the guide's warnings and the feedback of the current step's checks.
inline QString guideText(const Session& session)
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

/// Verifies that the seat shows what the guide marks as a mistake. If the guide marks none, the seat must get
/// stuck.
inline void verifyTeacherSees(Session& run, const NearMiss& miss)
{
    ReportingSeat seat;
    seat.report(run);
    const auto guide = run.runner().view();
    const auto isMarked = [](const halab::lab::CheckView& check) {
        return check.verdict == ExerciseVerdict::Fail || check.reportsMistake;
    };
    const bool hasMistake =
        !guide.warnings.empty() || std::ranges::any_of(guide.steps.at(std::size_t(guide.currentStep)).checks, isMarked);
    QVERIFY2(!hasMistake || seat.showsMistake(), ("the seat hides: " + miss.name).c_str());
    const auto drawsAttention = [&] {
        seat.report(run);
        return seat.showsMistake() || seat.getsStuck();
    };
    QVERIFY2(
        drawsAttention() || run.world().runUntil(drawsAttention, 10min), ("the seat looks fine: " + miss.name).c_str());
}

/// Performs the commands of `miss`, an almost correct solution, and verifies that no check wrongly passes. `run`
/// must already be at the exercise step that `miss` is for.
inline void playNearMiss(Session& run, const NearMiss& miss)
{
    halab::lab::Solver student(
        run, run.runner(), run.world().host("student")->clock(),
        [&](const std::string& text) { return resolveReference(run, text); }, halab::lab::Actor::Student);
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
    const auto details = miss.name + "\n" + describe(run).toStdString();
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

inline void verifyNearMisses(StudentRun& run)
{
    for (const auto& miss : loadNearMisses(run->exercise().id))
        if (miss.step == run.stepSpec().id)
            verifyInFork([&] { playNearMiss(*run, miss); });
}

} // namespace halab::test::lab
