#pragma once

// The rules for what the window says about a step: its deadlines and its countdowns.

#include "exercise/snapshot.h"
#include "gui/learn/guide/check_row.h"
#include "host/vocabulary.h"
#include "lab/runner/expected_commands.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

#include <QRegularExpression>
#include <QStringList>

#include <map>

namespace halab::test {

/// Follows the deadlines of the current step, and the countdowns that the guide paints for them.
class DeadlineRule {
public:
    /// Notes the student's commands. Must be called for each event.
    void add(const Event& event)
    {
        if (event.kind == kind::stepStarted)
            m_commands.clear();
        if (event.fieldText("by") == "student")
            m_commands.push_back(event);
    }

    QStringList findProblems(const lab::Snapshot& snapshot, const lab::Runner& runner)
    {
        QStringList out;
        if (!runner.step() || runner.currentStep() != snapshot.guide.currentStep)
            return out;
        const Time repeatedAt = findRepeatedAttempt(*runner.step(), runner.evidence());
        for (const auto& check : snapshot.guide.steps[std::size_t(runner.currentStep())].checks) {
            const Time countsFrom = snapshot.now - check.elapsed + check.deadlineExtension;
            if (check.running && check.verdict == lab::ExerciseVerdict::Unknown && check.text.empty() &&
                check.hasDeadline() && countsFrom + std::chrono::seconds{1} < repeatedAt)
                out << QString("the deadline of %1 counts from an earlier attempt").arg(check.id.c_str());
            if (growsUnexplained(check))
                out << QString("the countdown of %1 grows without a reason").arg(check.id.c_str());
        }
        return out;
    }

private:
    /// Returns when the student last began the step again after taking an attempt back, or zeroTime.
    Time findRepeatedAttempt(const lab::Step& step, const lab::Evidence& evidence) const
    {
        const auto isCommand = [](const lab::Action& action) { return action.kind == lab::Action::Kind::Fault; };
        if (!step.anchor || step.challenge || std::ranges::count_if(step.solve, isCommand) != 1)
            return zeroTime;
        const Event* attempt = nullptr;
        bool isTakenBack = false;
        Time out = zeroTime;
        for (const auto& command : m_commands) {
            isTakenBack = isTakenBack || (attempt && lab::undoesCommand(command, *attempt));
            if (!lab::fits(command, *step.anchor, evidence) || (attempt && !isTakenBack))
                continue;
            out = attempt ? command.at : zeroTime;
            attempt = &command;
            isTakenBack = false;
        }
        return out;
    }

    bool growsUnexplained(const lab::CheckView& check)
    {
        static const QRegularExpression countdown("^(.*)(?:At most|Result in) (\\d+) s");
        m_row.show(check);
        const auto match = countdown.match(m_row.accessibleDescription());
        if (!match.hasMatch() || check.timeLeft() == Duration::zero())
            return false;
        const int secondsLeft = match.captured(2).toInt();
        const auto [shown, isFirst] = m_secondsShown.try_emplace(check.id, secondsLeft);
        return std::exchange(shown->second, secondsLeft) < secondsLeft && match.captured(1).isEmpty();
    }

    app::CheckRow m_row;
    std::vector<Event> m_commands;
    std::map<std::string, int> m_secondsShown; ///< By check.
};

} // namespace halab::test
