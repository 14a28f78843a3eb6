#pragma once

// Test helpers that act as a student: StudentRun restarts and solves steps as the GUI does, and MistakeGenerator
// performs random wrong actions in such a run.

#include "exercise/question.h"
#include "host/random.h"
#include "lab/pilot/lesson_controller.h"
#include "lab/pilot/rehearsal.h"
#include "support.h"

#include <array>
#include <utility>

namespace halab::test::lab {

namespace journal = halab::lab::journal;

/// Returns an Alertmanager API request that silences alerts whose name matches `alertNameRegex`.
inline http::Request makeSilenceRequest(const std::string& alertNameRegex)
{
    http::Request request;
    request.method = "POST";
    request.path = "/api/v2/silences";
    request.headers = {{"Content-Type", "application/json"}};
    request.body = R"({"matchers":[{"name":"alertname","value":")" + alertNameRegex +
        R"(","isRegex":true,"isEqual":true}],"startsAt":"2020-01-01T00:00:00Z","endsAt":"2099-01-01T00:00:00Z",)"
        R"("createdBy":"me","comment":"by mistake"})";
    return request;
}

/// Resolves a role ("stopped"), value or variable ("{{victim}}") that an action refers to. Other text, such as
/// "alertmanager-1", is returned as it is.
inline std::string resolveReference(const halab::lab::Session& session, std::string text)
{
    if (!text.starts_with("{{") && text.contains("{{"))
        return halab::lab::resolveName(text, session.runner().evidence()).value_or(text);
    if (text.starts_with("{{") && text.ends_with("}}"))
        text = text.substr(2, text.size() - 4);
    if (auto node = session.runner().role(text))
        return *node;
    const auto& exercise = session.exercise();
    if (const auto found = exercise.values.find(text); found != exercise.values.end())
        return found->second;
    const auto value = exercise.variable(text, exercise.seed);
    return value.empty() ? text : value;
}

/// Solves all steps before the one with the ID `step`. Returns false if it is not reached within an hour of lab time.
inline bool advanceToStep(halab::lab::Session& session, const std::string& step)
{
    const auto& runner = session.runner();
    int lastSolvedStep = -1;
    const auto solveUntilReached = [&] {
        if (!runner.isReady() || session.isSolving() || !runner.step() || runner.isPreparing())
            return false;
        if (runner.step()->id == step)
            return true;
        if (runner.currentStep() > lastSolvedStep) {
            lastSolvedStep = runner.currentStep();
            (void)session.solveStep();
        }
        return false;
    };
    return session.world().runUntil(solveUntilReached, std::chrono::hours{1});
}

/// A journaled lab session that is driven through a LessonController, as in the GUI.
class StudentRun : private halab::lab::LessonController::Listener {
public:
    explicit StudentRun(const halab::lab::SessionOptions& options)
        : m_speed(options.speed)
        , m_controller(*this)
    {
        m_controller.open(options);
        (void)runUntil([this] { return stepIndex() >= 0; }, std::chrono::minutes{10});
    }

    journal::JournaledSession& operator*() const { return *m_session; }
    journal::JournaledSession* operator->() const { return m_session; }
    int stepIndex() const { return m_session->runner().currentStep(); }
    const halab::lab::Step& stepSpec() const { return *m_session->runner().step(); }
    halab::lab::StepView stepView(int step) const { return m_session->runner().view().steps.at(std::size_t(step)); }

    bool runUntil(const std::function<bool()>& done, Duration limit) const
    {
        return m_session->world().runUntil(done, limit);
    }
    void runFor(Duration duration) const
    {
        (void)runUntil([] { return false; }, duration);
    }

    /// Restarts the current step and waits until it is ready. Returns an error message, or an empty string on success.
    std::string restartStep(journal::StepRestartMode beginning = journal::StepRestartMode::ExactReplay)
    {
        m_controller.restartStep(beginning);
        m_controller.processRequests();
        const bool hasRestarted = runUntil(
            [this] { return m_session->runner().isReady() && !m_session->isResuming(); }, std::chrono::minutes{30});
        return hasRestarted ? std::string() : "the step did not begin again: " + m_session->solveError();
    }

    /// Restarts the step as the “Try this step again” button does. Returns an error message, or an empty string.
    std::string tryAgain() { return restartStep(halab::lab::choosePassableStart(*m_session)); }

    /// Sends `request` to the controller, and waits until the step has started again.
    bool restartWith(void (halab::lab::LessonController::*request)())
    {
        m_restartCount = 0;
        (m_controller.*request)();
        m_controller.processRequests();
        const bool isReady = runUntil(
            [this] { return m_session->runner().isReady() && !m_session->isResuming(); }, std::chrono::minutes{30});
        m_controller.processRequests();
        return isReady && m_restartCount == 1;
    }

    /// Runs the step's solution from the current state, without a restart. Returns true if the step passes.
    bool applySolution() const
    {
        const int initialStep = stepIndex();
        // the previous step's solution may still be running
        (void)runUntil([&] { return !m_session->isSolving(); }, std::chrono::minutes{10});
        if (stepIndex() != initialStep)
            return true;
        (void)m_session->solveStep();
        const auto hasFailed = [&] {
            return !m_session->isSolving() && (!m_session->solveError().empty() || m_session->runner().hasFailed());
        };
        const bool isShort = stepSpec().rounds.empty() && !stepSpec().challenge;
        const auto limit = isShort ? std::chrono::minutes{1} : std::chrono::minutes{5}; // with classroom timing
        (void)runUntil([&] { return stepIndex() != initialStep || hasFailed(); }, limit);
        return stepIndex() != initialStep;
    }

    /// Has the controller solve the current step, restarting it if necessary. Returns an error message, or an empty
    /// string on success.
    std::string solve()
    {
        const int initialStep = stepIndex();
        m_restartCount = 0;
        m_declineReason.clear();
        m_controller.solveStep();
        for (Duration elapsed{}; elapsed < std::chrono::hours{2}; elapsed += std::chrono::seconds{1}) {
            m_controller.processRequests();
            if (m_controller.mode() == halab::lab::LabMode::Student && m_session->runner().isReady())
                return m_declineReason;
            const auto isStepDone = [&] {
                return m_session->runner().isReady() && !m_session->isResuming() && stepIndex() != initialStep;
            };
            (void)runUntil(isStepDone, std::chrono::seconds{1});
        }
        return "the solution has no end";
    }
    /// Returns how often the last solve() had to restart the step.
    int restartCount() const { return m_restartCount; }

private:
    void onStepRestarting() override { ++m_restartCount; }
    void onRunStarted() override
    {
        m_session = m_controller.run();
        m_session->run(m_speed, halab::lab::RunUntil::Nothing);
    }
    void onRunFailed(const Error& error) override { qFatal("%s", error.toString().c_str()); }
    void onRequestRejected(const std::string& reason) override { m_declineReason = reason; }

    double m_speed;
    halab::lab::LessonController m_controller;
    journal::JournaledSession* m_session = nullptr; ///< The session of the current run. Owned by m_controller.
    std::string m_declineReason;
    int m_restartCount = 0;
};

/// Performs random student actions to simulate mistakes. It ignores what the step asks for, so an action may be correct
/// by chance. Each action returns a description for failure messages.
class MistakeGenerator {
public:
    explicit MistakeGenerator(std::uint64_t seed)
        : m_random(seed)
    {
    }

    /// Performs up to four random actions with waits between them, and returns their description.
    std::string makeMistakes(const StudentRun& run)
    {
        std::string actionLog;
        const int step = run.stepIndex();
        for (auto commands = 1 + m_random.below(4); commands > 0 && run.stepIndex() == step; --commands) {
            actionLog += (actionLog.empty() ? "" : "; ") + performRandomAction(run);
            const auto wait = std::chrono::seconds{m_random.below(3) == 0 ? m_random.below(60) : m_random.below(6)};
            run.runFor(wait);
            actionLog += ", " + std::to_string(wait.count()) + " s";
        }
        return actionLog;
    }

    std::uint64_t randomBelow(std::uint64_t bound) { return m_random.below(bound); }

private:
    template <class T> const T& pickRandom(const std::vector<T>& list) { return list.at(m_random.below(list.size())); }

    std::string performRandomAction(const StudentRun& run)
    {
        switch (m_random.below(8)) {
        case 0:
            return "play" + rejectionSuffix(run->play());
        case 1:
            return cutRandomLink(run);
        case 2:
            return corruptRandomConfig(run);
        case 3:
            return silenceAllAlerts(run);
        case 4:
        case 5:
            if (auto description = answerRandomly(run); !description.empty())
                return description;
            [[fallthrough]];
        default:
            return performRandomNodeCommand(run);
        }
    }

    static std::string rejectionSuffix(const Status& status) { return status ? "" : " (refused)"; }

    std::string performRandomNodeCommand(const StudentRun& run)
    {
        static const std::vector<std::string> commands{"stop", "kill", "pause", "restart", "start", "reload"};
        const auto& verb = pickRandom(commands);
        const auto& name = pickRandom(run->exercise().nodes).name;
        return verb + " " + name + rejectionSuffix(lab::act(*run, verb, name));
    }

    std::string cutRandomLink(const StudentRun& run)
    {
        const auto &from = pickRandom(run->exercise().nodes).name, &to = pickRandom(run->exercise().nodes).name;
        return "partition " + from + " " + to +
            rejectionSuffix(
                run->perform({.fault = "partition", .node = from, .otherNode = to}, halab::lab::Actor::Student));
    }

    /// Damages a random file of a random node, then reloads the node. The file gets a different `route.group_wait`,
    /// invalid YAML or empty content. Returns a description of the action.
    std::string corruptRandomConfig(const StudentRun& run)
    {
        const auto& node = pickRandom(run->exercise().nodes);
        if (node.files.empty())
            return "nothing";
        auto file = node.files.begin();
        std::advance(file, std::ptrdiff_t(m_random.below(node.files.size())));
        halab::lab::LabCommand command;
        command.fault = "config.set";
        command.node = node.name;
        command.file = file->first;
        if (file->second.contains("route:") && m_random.below(3) > 0) {
            command.path = "route.group_wait";
            command.text = "45s";
        } else {
            command.text = m_random.below(2) == 0 ? "" : file->second + "\nnonsense: [\n";
        }
        const auto name = node.name;
        const auto suffix = rejectionSuffix(run->perform(command, halab::lab::Actor::Student));
        (void)lab::act(*run, "reload", name);
        return "write " + name + " " + command.file + " " + command.path + suffix;
    }

    std::string silenceAllAlerts(const StudentRun& run)
    {
        std::string name;
        for (const auto& node : run->exercise().nodes) {
            if (node.kind == halab::lab::NodeKind::Alertmanager && (name.empty() || m_random.below(2) == 0))
                name = node.name;
        }
        if (name.empty())
            return "nothing";
        run->request(name, makeSilenceRequest(".+"), std::chrono::seconds{5}, [](const auto&) {});
        return "silence all at " + name;
    }

    std::string answerRandomly(const StudentRun& run)
    {
        for (const auto& check : run.stepSpec().checks) {
            const auto* question = check.predicate->question();
            if (!question)
                continue;
            const auto value =
                question->choices.empty() ? std::to_string(m_random.below(100)) : pickRandom(question->choices);
            run->answer(question->id, value);
            return "answer “" + value + "”";
        }
        return {};
    }

    Random m_random;
};

} // namespace halab::test::lab
