#pragma once

// A run whose steps begin again and are solved as the window does it, and somebody who does the wrong things in it.

#include "exercise/question.h"
#include "host/random.h"
#include "lab/pilot/pilot.h"
#include "lab/pilot/rehearsal.h"
#include "support.h"

#include <array>
#include <utility>

namespace halab::test::lab {

namespace journal = halab::lab::journal;

/// What makes a silence of an Alertmanager. `alert`: a regular expression.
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

/// "{{victim}}", "stopped", "alertmanager-1": the node or value that an action means.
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

/// Lets the lab solve all steps before this one.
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

    /// The current step begins again; on real time this waits until it does. Why it could not, else empty.
    std::string again(journal::Beginning beginning = journal::Beginning::AsItWas)
    {
        m_pilot.beginStepAgain(beginning);
        m_pilot.attend();
        const bool isBack =
            pass([this] { return m_run->runner().isReady() && !m_run->isResuming(); }, std::chrono::minutes{30});
        return isBack ? std::string() : "the step did not begin again: " + m_run->solveError();
    }

    /// The button “Try this step again”.
    std::string tryAgain() { return again(halab::lab::passableBeginning(*m_run)); }

    /// The right commands, from wherever the step is now. Whether it has passed.
    bool doItRight() const
    {
        const int asked = step();
        (void)pass([&] { return !m_run->isSolving(); }, std::chrono::minutes{10}); // still with the step before
        if (step() != asked)
            return true;
        (void)m_run->solveStep();
        const auto hasFailed = [&] {
            return !m_run->isSolving() && (!m_run->solveError().empty() || m_run->runner().hasFailed());
        };
        const bool isShort = spec().rounds.empty() && !spec().challenge;
        const auto limit = isShort ? std::chrono::minutes{1} : std::chrono::minutes{5}; // in a classroom
        (void)pass([&] { return step() != asked || hasFailed(); }, limit);
        return step() != asked;
    }

    /// Has the lab do the current step. Why it could not, else empty.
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
    /// How often the step had to begin again for the last solution.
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
    journal::JournaledSession* m_run = nullptr; ///< the Pilot's
    std::string m_declined;
    int m_repeats = 0;
};

/// Does what the step does not ask for, and says what. Now and then it is the right thing all the same.
class Mischief {
public:
    explicit Mischief(std::uint64_t seed)
        : m_random(seed)
    {
    }

    /// Up to four commands, with time between them.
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

    /// A value that the exercise does not ask for, or nonsense, and then it is read.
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
