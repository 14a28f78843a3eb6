#pragma once

// A student who does random things to nodes and links in every step, and then puts them back.

#include "lab/runner/runner.h"
#include "lab/session.h"

#include <QStringList>

#include <array>
#include <random>

namespace halab::test {

class MistakeMaker {
public:
    explicit MistakeMaker(std::uint64_t seed)
        : m_random(seed)
    {
    }

    /// Call this once per second of lab time. Returns true while the lab must not solve the current step.
    bool act(lab::Session& session)
    {
        constexpr int mistakeSeconds = 14, patienceSeconds = 120;
        const int step = session.runner().currentStep();
        m_second = std::exchange(m_step, step) == step ? m_second + 1 : 0;
        if (m_second < mistakeSeconds && pick(4) == 0)
            makeMistake(session);
        if (m_second == mistakeSeconds) {
            for (const auto& command : std::exchange(m_repairs, {}))
                (void)session.perform(command, lab::Actor::Student);
        } else if (m_second > patienceSeconds || (m_second > mistakeSeconds && session.runner().hasFailed())) {
            (void)session.skipStep();
        }
        return m_second <= mistakeSeconds;
    }

    /// Returns what was done, for a failure message.
    QString log() const { return m_log.join("; "); }

private:
    std::size_t pick(std::size_t count) { return m_random() % count; }

    void makeMistake(lab::Session& session)
    {
        struct Mistake {
            const char *fault, *repair;
        };
        constexpr auto mistakes = std::to_array<Mistake>({{"stop", "start"}, {"kill", "start"}, {"pause", "resume"},
            {"restart", "start"}, {"start", "start"}, {"reload", "start"}, {"partition", "heal"}});
        const auto& nodes = session.exercise().nodes;
        const auto& mistake = mistakes.at(pick(mistakes.size()));
        lab::LabCommand command{.fault = mistake.fault, .node = nodes[pick(nodes.size())].name, .otherNode = {}};
        if (command.fault == "partition")
            command.otherNode = nodes[pick(nodes.size())].name;
        if (!session.perform(command, lab::Actor::Student))
            return;
        m_log << QStringLiteral("%1 s: %2 %3 %4")
                     .arg(qRound(seconds(session.world().now() - session.startedAt())))
                     .arg(mistake.fault, command.node.c_str(), command.otherNode.c_str());
        command.fault = mistake.repair;
        m_repairs.push_back(command);
    }

    std::mt19937_64 m_random;
    std::vector<lab::LabCommand> m_repairs;
    QStringList m_log;
    int m_step = -2, m_second = 0;
};

} // namespace halab::test
