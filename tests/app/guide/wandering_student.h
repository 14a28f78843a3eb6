#pragma once

// A student who does every step by hand, but not by the shortest way.

#include "exercise/exercise.h"
#include "lab/runner/runner.h"
#include "lab/runner/solver.h"
#include "lab/session.h"

#include <QStringList>

#include <array>
#include <optional>
#include <random>

namespace halab::test {

class WanderingStudent {
public:
    /// With `seed` 0, the student only takes long to answer. Otherwise each step gets a detour, and `detourCount`
    /// consecutive seeds give each step all of them.
    explicit WanderingStudent(int seed)
        : m_seed(seed)
        , m_random(std::uint64_t(seed))
    {
    }

    static constexpr int detourCount = 5;

    /// Call this once per second of lab time. Returns true while the lab must not solve the current step.
    bool act(lab::Session& session)
    {
        constexpr int secondsUntilSolved = 25, secondsUntilSkipped = 70, busySecondsMax = 240;
        const auto& runner = session.runner();
        if (!runner.step())
            return false;
        if (!m_hands)
            start(session);
        if (std::exchange(m_step, runner.currentStep()) != runner.currentStep()) {
            m_idleSeconds = m_busySeconds = 0;
            m_hasBegunStep = false;
        }
        if (m_hands->isBusy() && ++m_busySeconds > busySecondsMax) // a detour has spoilt what the student waits for
            start(session);
        if (m_hands->isBusy() || runner.pendingDrill())
            return true;
        if (!std::exchange(m_hasBegunStep, true))
            m_hands->begin(planStep(session));
        if (++m_idleSeconds > (session.isSolving() ? busySecondsMax : secondsUntilSkipped))
            (void)session.skipStep();
        return m_idleSeconds < secondsUntilSolved;
    }

    /// Stops acting. Call it before the session is destroyed.
    void leave()
    {
        m_timer.stop();
        m_hands.reset();
    }

    /// Returns the detour of the current step, for a failure message.
    const char* detourName() const { return m_detourName; }

private:
    using Actions = std::vector<lab::Action>;

    void start(lab::Session& session)
    {
        auto& clock = session.world().host("student")->clock();
        const auto resolve = [&session](const std::string& text) {
            return lab::resolveName(text, session.runner().evidence());
        };
        m_hands.emplace(session, session.runner(), clock, resolve, lab::Actor::Student);
        tick(clock);
    }

    void tick(Clock& clock)
    {
        m_hands->tick();
        m_timer = clock.after(std::chrono::milliseconds{100}, [this, &clock] { tick(clock); });
    }

    lab::Action waitBetween(int secondsMin, int secondsMax)
    {
        lab::Action out;
        out.duration = std::chrono::seconds{secondsMin + int(m_random() % std::uint64_t(secondsMax - secondsMin + 1))};
        return out;
    }

    static lab::Action makeFault(const std::string& fault, const std::string& node)
    {
        lab::Action out;
        out.kind = lab::Action::Kind::Fault;
        out.command.fault = fault;
        out.command.node = node;
        return out;
    }

    /// Returns the action that takes `action` back, or std::nullopt if there is none.
    static std::optional<lab::Action> inverseOf(lab::Action action)
    {
        static const std::map<std::string, std::string> inverses{{"stop", "start"}, {"kill", "start"},
            {"start", "stop"}, {"pause", "resume"}, {"resume", "pause"}, {"partition", "heal"}, {"heal", "partition"}};
        const auto found = inverses.find(action.command.fault);
        if (action.kind != lab::Action::Kind::Fault || found == inverses.end())
            return std::nullopt;
        action.command.fault = found->second;
        return action;
    }

    /// Returns a random running node other than `name`, of the same kind if `isSameKind`, or an empty string.
    std::string pickOtherNode(const lab::Session& session, const std::string& name, bool isSameKind)
    {
        const auto& evidence = session.runner().evidence();
        const auto* own = session.exercise().node(lab::resolveName(name, evidence).value_or(""));
        std::vector<std::string> names;
        for (const auto& node : session.exercise().nodes) {
            const bool isServer = node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager;
            const bool fits = isSameKind ? own && node.kind == own->kind : isServer;
            if (&node != own && fits && evidence.state(node.name) == lab::NodeState::Running)
                names.push_back(node.name);
        }
        return names.empty() ? std::string() : names[m_random() % names.size()];
    }

    /// Returns `action`, and after a while its inverse if it has one.
    Actions tryAndTakeBack(const lab::Action& action, int secondsMax)
    {
        Actions out{action, waitBetween(2, secondsMax)};
        if (const auto inverse = inverseOf(action))
            out.insert(out.end(), {*inverse, waitBetween(2, secondsMax)});
        return out;
    }

    Actions planStep(const lab::Session& session)
    {
        const auto& solution = session.runner().step()->solve;
        const auto first = std::ranges::find(solution, lab::Action::Kind::Fault, &lab::Action::kind);
        const std::string node = first == solution.end() ? std::string() : first->command.node;
        const int detour = m_seed == 0 ? -1 : (m_seed + m_step) % detourCount;
        const auto other = pickOtherNode(session, node, detour == 3);
        Actions out;
        Actions ending;
        m_detourName = "answers late";
        if ((detour == 1 || detour == 2) && first != solution.end()) {
            m_detourName = detour == 1 ? "repeats the action" : "takes the action back";
            out = tryAndTakeBack(*first, detour == 1 ? 4 : 14);
        } else if (detour == 3 && !other.empty()) {
            m_detourName = "chooses the other replica";
            auto action = *first;
            action.command.node = other;
            out = tryAndTakeBack(action, 10);
        } else if (detour == 4 && !other.empty()) {
            m_detourName = "kills another server meanwhile";
            out = {makeFault("kill", other), waitBetween(2, 3)};
            ending = {waitBetween(10, 16), makeFault("start", other)};
        } else if (detour >= 0) {
            m_detourName = "waits";
            out = {waitBetween(10, 30)};
        }
        bool hasThought = false;
        for (const auto& action : solution) {
            const bool waits = action.kind == lab::Action::Kind::RunUntil || action.kind == lab::Action::Kind::Answer;
            if (waits)
                std::ranges::move(std::exchange(ending, {}), std::back_inserter(out));
            if (action.kind == lab::Action::Kind::Answer && !std::exchange(hasThought, true))
                out.push_back(waitBetween(8, 12));
            out.push_back(action);
        }
        std::ranges::move(ending, std::back_inserter(out));
        return out;
    }

    int m_seed;
    std::mt19937_64 m_random;
    std::optional<lab::Solver> m_hands;
    Timer m_timer;
    const char* m_detourName = "";
    int m_step = -1;
    int m_idleSeconds = 0, m_busySeconds = 0;
    bool m_hasBegunStep = false;
};

} // namespace halab::test
