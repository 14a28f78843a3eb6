#pragma once

// Test helpers that act as a student: StudentRun restarts and solves steps as the GUI does, and MistakeGenerator
// performs random wrong actions in such a run.

#include "exercise/question.h"
#include "host/random.h"
#include "lab/pilot/pilot.h"
#include "lab/pilot/rehearsal.h"
#include "support.h"

#include <array>
#include <utility>

namespace halab::test::lab {

namespace journal = halab::lab::journal;

/// Returns an Alertmanager API request that silences alerts whose name matches `alertNameRegex`.
inline http::Request silenceOf(const std::string& alert)
{
    http::Request request;
    request.method = "POST";
    request.path = "/api/v2/silences";
    request.headers = {{"Content-Type", "application/json"}};
    request.body = R"({"matchers":[{"name":"alertname","value":")" + alert +
        R"(","isRegex":true,"isEqual":true}],"startsAt":"2020-01-01T00:00:00Z","endsAt":"2099-01-01T00:00:00Z",)"
        R"("createdBy":"me","comment":"by mistake"})";
    return request;
}

/// Resolves a role ("stopped"), value or variable ("{{victim}}") that an action refers to. Other text, such as
/// "alertmanager-1", is returned as it is.
inline std::string meant(const halab::lab::Session& session, std::string text)
{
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
inline bool goTo(halab::lab::Session& session, const std::string& step)
{
    const auto& runner = session.runner();
    int solved = -1;
    const auto isThere = [&] {
        if (!runner.isReady() || session.isSolving() || !runner.step())
            return false;
        if (runner.step()->id == step)
            return true;
        if (runner.currentStep() > solved) {
            solved = runner.currentStep();
            (void)session.solveStep();
        }
        return false;
    };
    return session.world().runUntil(isThere, std::chrono::hours{1});
}

/// A journaled lab session that is driven through a LessonController, as in the GUI.
class Run : private halab::lab::Pilot::Listener {
public:
    explicit Run(const halab::lab::SessionOptions& options)
        : m_speed(options.speed)
        , m_pilot(*this)
    {
        m_pilot.open(options);
        (void)pass([this] { return step() >= 0; }, std::chrono::minutes{10});
    }

    journal::JournaledSession& operator*() const { return *m_run; }
    journal::JournaledSession* operator->() const { return m_run; }
    int step() const { return m_run->runner().currentStep(); }
    const halab::lab::Step& spec() const { return *m_run->runner().step(); }
    halab::lab::StepView view(int step) const { return m_run->runner().view().steps.at(std::size_t(step)); }

    bool pass(const std::function<bool()>& done, Duration limit) const { return m_run->world().runUntil(done, limit); }
    void pass(Duration time) const
    {
        (void)pass([] { return false; }, time);
    }

    /// Restarts the current step and waits until it is ready. Returns an error message, or an empty string on success.
    std::string again(journal::Beginning beginning = journal::Beginning::AsItWas)
    {
        m_pilot.beginStepAgain(beginning);
        m_pilot.attend();
        const bool isBack =
            pass([this] { return m_run->runner().isReady() && !m_run->isResuming(); }, std::chrono::minutes{30});
        return isBack ? std::string() : "the step did not begin again: " + m_run->solveError();
    }

    /// Restarts the step as the “Try this step again” button does. Returns an error message, or an empty string.
    std::string tryAgain() { return again(halab::lab::passableBeginning(*m_run)); }

    /// Runs the step's solution from the current state, without a restart. Returns true if the step passes.
    bool doItRight() const
    {
        const int asked = step();
        // the previous step's solution may still be running
        (void)pass([&] { return !m_run->isSolving(); }, std::chrono::minutes{10});
        if (step() != asked)
            return true;
        (void)m_run->solveStep();
        const auto hasFailed = [&] {
            return !m_run->isSolving() && (!m_run->solveError().empty() || m_run->runner().hasFailed());
        };
        const bool isShort = spec().rounds.empty() && !spec().challenge;
        const auto limit = isShort ? std::chrono::minutes{1} : std::chrono::minutes{5}; // with classroom timing
        (void)pass([&] { return step() != asked || hasFailed(); }, limit);
        return step() != asked;
    }

    /// Has the controller solve the current step, restarting it if necessary. Returns an error message, or an empty
    /// string on success.
    std::string solve()
    {
        const int solved = step();
        m_repeats = 0;
        m_declined.clear();
        m_pilot.solveStep();
        for (Duration passed{}; passed < std::chrono::hours{2}; passed += std::chrono::seconds{1}) {
            m_pilot.attend();
            if (m_pilot.mode() == halab::lab::LabMode::Student && m_run->runner().isReady())
                return m_declined;
            const auto isOver = [&] { return m_run->runner().isReady() && !m_run->isResuming() && step() != solved; };
            (void)pass(isOver, std::chrono::seconds{1});
        }
        return "the solution has no end";
    }
    /// Returns how often the last solve() had to restart the step.
    int repeats() const { return m_repeats; }

private:
    void stepBeginsAgain() override { ++m_repeats; }
    void runBegins() override
    {
        m_run = m_pilot.run();
        m_run->run(m_speed, halab::lab::RunUntil::Nothing);
    }
    void runFailed(const Error& error) override { qFatal("%s", error.toString().c_str()); }
    void declined(const std::string& why) override { m_declined = why; }

    double m_speed;
    halab::lab::Pilot m_pilot;
    journal::JournaledSession* m_run = nullptr; ///< Owned by m_controller.
    std::string m_declined;
    int m_repeats = 0;
};

/// Performs random student actions regardless of what the step asks for, so one may be right by chance. Each action
/// returns a description for failure messages.
class Mischief {
public:
    explicit Mischief(std::uint64_t seed)
        : m_random(seed)
    {
    }

    /// Performs up to four random actions with waits between them, and returns their description.
    std::string act(const Run& run)
    {
        std::string story;
        const int step = run.step();
        for (auto commands = 1 + m_random.below(4); commands > 0 && run.step() == step; --commands) {
            story += (story.empty() ? "" : "; ") + one(run);
            const auto wait = std::chrono::seconds{m_random.below(3) == 0 ? m_random.below(60) : m_random.below(6)};
            run.pass(wait);
            story += ", " + std::to_string(wait.count()) + " s";
        }
        return story;
    }

    std::uint64_t below(std::uint64_t bound) { return m_random.below(bound); }

private:
    template <class T> const T& any(const std::vector<T>& list) { return list.at(m_random.below(list.size())); }

    std::string one(const Run& run)
    {
        switch (m_random.below(8)) {
        case 0:
            return "play" + told(run->play());
        case 1:
            return link(run);
        case 2:
            return edit(run);
        case 3:
            return silence(run);
        case 4:
        case 5:
            if (auto answered = answer(run); !answered.empty())
                return answered;
            [[fallthrough]];
        default:
            return node(run);
        }
    }

    static std::string told(const Status& status) { return status ? "" : " (refused)"; }

    std::string node(const Run& run)
    {
        static const std::vector<std::string> commands{"stop", "kill", "pause", "restart", "start", "reload"};
        const auto& verb = any(commands);
        const auto& name = any(run->exercise().nodes).name;
        return verb + " " + name + told(lab::act(*run, verb, name));
    }

    std::string link(const Run& run)
    {
        const auto &one = any(run->exercise().nodes).name, &other = any(run->exercise().nodes).name;
        return "partition " + one + " " + other +
            told(run->perform({.fault = "partition", .node = one, .other = other}, halab::lab::Actor::Student));
    }

    /// Writes an unrequested value, invalid YAML or empty content to a random file of a node, then reloads the node.
    std::string edit(const Run& run)
    {
        const auto& node = any(run->exercise().nodes);
        if (node.files.empty())
            return "nothing";
        auto file = node.files.begin();
        std::advance(file, std::ptrdiff_t(m_random.below(node.files.size())));
        halab::lab::LabCommand command;
        command.fault = "config.set";
        command.node = node.name;
        command.file = file->first;
        if (file->second.find("route:") != std::string::npos && m_random.below(3) > 0) {
            command.path = "route.group_wait";
            command.text = "45s";
        } else {
            command.text = m_random.below(2) == 0 ? "" : file->second + "\nnonsense: [\n";
        }
        const auto name = node.name;
        const auto written = told(run->perform(command, halab::lab::Actor::Student));
        (void)lab::act(*run, "reload", name);
        return "write " + name + " " + command.file + " " + command.path + written;
    }

    std::string silence(const Run& run)
    {
        std::string name;
        for (const auto& node : run->exercise().nodes) {
            if (node.kind == halab::lab::NodeKind::Alertmanager && (name.empty() || m_random.below(2) == 0))
                name = node.name;
        }
        if (name.empty())
            return "nothing";
        run->request(name, silenceOf(".+"), std::chrono::seconds{5}, [](const auto&) {});
        return "silence all at " + name;
    }

    std::string answer(const Run& run)
    {
        for (const auto& check : run.spec().checks) {
            const auto* question = check.predicate->question();
            if (!question)
                continue;
            const auto value = question->choices.empty() ? std::to_string(m_random.below(100)) : any(question->choices);
            run->answer(question->id, value);
            return "answer “" + value + "”";
        }
        return {};
    }

    Random m_random;
};

} // namespace halab::test::lab
