#include "lab/runner/rounds.h"

#include "exercise/vocabulary.h"
#include "lab/predicates/occurrence.h"

#include <algorithm>

namespace halab::lab {

namespace rounds_detail {

/// Stores the number of notifications in a round and the delay of the first in `out`. Ignores those after the check's
/// window, which may belong to the next round.
void count(const Judge& judge, const Evidence& evidence, RoundView& out)
{
    const auto& anchor = judge.anchor();
    const auto& time = judge.check().temporal;
    out.told = 0;
    for (const auto* event :
        judge.check().predicate->occurrence()->all({.since = anchor.event, .notBefore = anchor.at}, evidence)) {
        const auto after = event->at - anchor.at;
        if (after > time.to + time.tolerance)
            break;
        if (out.told++ == 0)
            out.after = after;
    }
}

} // namespace rounds_detail

bool Rounds::look(EventId since, const Evidence& evidence)
{
    if (!m_step || m_step->rounds.empty())
        return false;
    const auto isRound = [](const std::string& name) {
        return [&name](const Event& event) { return event.fieldText("round") == name; };
    };
    const auto* trial = evidence.events().last(kind::roundStarted, isRound(m_step->rounds.front().name));
    if (!trial || trial->id < since)
        return false;
    const bool isNew = trial->id != m_trial;
    if (isNew)
        m_anchors.clear();
    m_trial = trial->id;
    for (const auto& [name, title] : m_step->rounds) {
        const auto* begun = evidence.events().first(kind::roundStarted, m_trial, isRound(name));
        if (!begun)
            break;
        m_current = name;
        auto& anchor = m_anchors[name];
        const auto* event = anchor.set ? nullptr : firstFit(*m_step->roundAnchor, begun->id, evidence);
        if (event)
            anchor = {.set = true, .event = event->id, .at = event->at};
    }
    return isNew;
}

const Judge::Anchor& Rounds::anchor(const std::string& round) const
{
    static const Judge::Anchor none;
    const auto found = m_anchors.find(round);
    return found == m_anchors.end() ? none : found->second;
}

std::vector<RoundView> Rounds::view(
    const std::vector<CheckView>& checks, const std::vector<Judge>& judges, const Evidence& evidence) const
{
    std::vector<RoundView> out;
    if (!m_step)
        return out;
    out.reserve(m_step->rounds.size());
    for (const auto& [name, title] : m_step->rounds) {
        auto& round = out.emplace_back(RoundView{.name = name, .title = title, .verdict = Verdict::Pass});
        for (std::size_t i = 0; i < checks.size() && i < judges.size(); ++i) {
            const auto& check = checks[i];
            if (check.round != name)
                continue;
            round.points += check.points;
            round.earned += check.earned;
            if (check.verdict == Verdict::Fail && round.verdict != Verdict::Fail)
                round.text = check.text;
            if (check.verdict != Verdict::Pass && round.verdict != Verdict::Fail)
                round.verdict = check.verdict;
            if (round.told < 0 && anchor(name).set && judges[i].check().temporal.kind == Temporal::Kind::Count)
                rounds_detail::count(judges[i], evidence, round);
        }
        round.running = m_current == name && round.verdict == Verdict::Unknown;
    }
    return out;
}

} // namespace halab::lab
