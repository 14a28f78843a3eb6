#include "drill/player.h"

#include "drill/cues.h"

#include <algorithm>

namespace halab::lab::drill {

Player::Player(const Scenario& scenario, const Trace::Subscriber& listener)
    : m_scenario(scenario)
    , m_stage(scenario.cluster.nodes, scenario.cluster.site, scenario.seed)
{
    for (const std::string_view kind : Witness::kinds())
        m_stage.listen(kind, [this](const Event& event) { m_witness.hear(event); });
    if (listener)
        m_stage.listen({}, listener);
    m_started = m_stage.start();
}

void Player::playTo(const Run& run, Duration time)
{
    const auto passTo = [this](Duration at) {
        if (const Duration left = SimulatedOptions().start + at - m_stage.now(); left > Duration{})
            m_stage.pass(left);
    };
    for (const Cue& cue : cuesOf(m_scenario, run)) {
        if (cue.at < m_played || cue.at >= time)
            continue;
        passTo(cue.at);
        if (cue.silence.empty())
            (void)m_stage.perform(cue.command); // in a pair, the other failure may have done this already
        else
            m_stage.post(cue.command.node, silencesPath, cue.silence);
    }
    passTo(time);
    m_played = std::max(m_played, time);
}

bool Player::advance(Run& run, const IsOpen& isOpen)
{
    constexpr Duration slice = std::chrono::seconds{30}, longer = std::chrono::minutes{1};
    const bool isLasting = m_played < run.until;
    playTo(run, std::min(m_played + slice, isLasting ? run.until : run.end));
    if (isLasting && m_played == run.until && isOpen && isOpen(run, seen())) {
        run.until += longer;
        run.end += longer;
    }
    m_witness.seen().until = run.until;
    m_witness.seen().end = run.end;
    return m_played >= run.end;
}

} // namespace halab::lab::drill
