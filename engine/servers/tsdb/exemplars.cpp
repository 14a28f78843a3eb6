#include "tsdb/exemplars.h"

#include "base/utf8.h"

#include <algorithm>

namespace halab::tsdb {

namespace {

bool isSame(const Exemplar& a, const Exemplar& b)
{
    return a.labels == b.labels && a.v == b.v && ((!a.hasTimestamp && !b.hasTimestamp) || a.t == b.t);
}

} // namespace

ExemplarOutcome Exemplars::check(const model::Labels& series, const Exemplar& exemplar) const
{
    if (m_max == 0)
        return ExemplarOutcome::Ignored;
    std::size_t runes = 0;
    for (const auto& [name, value] : exemplar.labels)
        runes += countRunes(name) + countRunes(value);
    if (runes > exemplarLabelRunesMax)
        return ExemplarOutcome::LabelsTooLong;
    const auto known = m_bySeries.find(series);
    if (known == m_bySeries.end())
        return ExemplarOutcome::Accepted;
    const auto& newest = m_slots[known->second.newest].exemplar;
    if (isSame(newest, exemplar))
        return ExemplarOutcome::Ignored;
    return exemplar.t <= newest.t ? ExemplarOutcome::OutOfOrder : ExemplarOutcome::Accepted;
}

ExemplarOutcome Exemplars::add(const model::Labels& series, const Exemplar& exemplar)
{
    const auto outcome = check(series, exemplar);
    if (outcome != ExemplarOutcome::Accepted)
        return outcome;
    std::size_t at = m_next;
    if (m_slots.size() < m_max) {
        at = m_slots.size();
        m_slots.emplace_back();
    } else {
        m_next = (m_next + 1) % m_slots.size();
        if (m_slots[at].isUsed)
            release(m_slots[at]);
        --m_free;
    }
    auto& slot = m_slots[at];
    slot.isUsed = true;
    slot.exemplar = exemplar;
    slot.next = none;
    slot.series = &*m_bySeries.try_emplace(series).first;
    auto& chain = slot.series->second;
    if (chain.newest == none)
        chain.oldest = at;
    else
        m_slots[chain.newest].next = at;
    chain.newest = at;
    return outcome;
}

/// A slot that is overwritten or too old is always its series' oldest.
void Exemplars::release(Slot& slot)
{
    slot.series->second.oldest = slot.next;
    if (slot.next == none)
        m_bySeries.erase(m_bySeries.find(slot.series->first));
    slot = {};
    ++m_free;
}

void Exemplars::setMax(std::size_t max)
{
    if (max == m_max)
        return;
    std::vector<std::pair<model::Labels, Exemplar>> kept;
    each([&](const model::Labels& series, const Exemplar& exemplar) { kept.emplace_back(series, exemplar); });
    *this = {};
    m_max = max;
    for (std::size_t i = kept.size() > max ? kept.size() - max : 0; i < kept.size(); ++i)
        add(kept[i].first, kept[i].second);
}

std::int64_t Exemplars::oldest() const
{
    std::int64_t t = 0;
    bool isFound = false;
    each([&](const model::Labels&, const Exemplar& exemplar) {
        if (!isFound)
            t = exemplar.t;
        isFound = true;
    });
    return t;
}

std::vector<SeriesExemplars> Exemplars::select(
    const std::vector<std::vector<model::Matcher>>& sets, std::int64_t start, std::int64_t end) const
{
    std::vector<SeriesExemplars> out;
    for (const auto& [series, chain] : m_bySeries) {
        if (m_slots[chain.oldest].exemplar.t > end || m_slots[chain.newest].exemplar.t < start)
            continue;
        const auto accepts = [&series = series](const auto& matchers) { return model::matchesAll(matchers, series); };
        if (!std::any_of(sets.begin(), sets.end(), accepts))
            continue;
        SeriesExemplars found{series, {}};
        for (auto at = chain.oldest; at != none && m_slots[at].exemplar.t <= end; at = m_slots[at].next)
            if (m_slots[at].exemplar.t >= start)
                found.exemplars.push_back(m_slots[at].exemplar);
        if (!found.exemplars.empty())
            out.push_back(std::move(found));
    }
    std::sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.series < b.series; });
    return out;
}

void Exemplars::truncate(std::int64_t mint)
{
    for (auto item = m_bySeries.begin(); item != m_bySeries.end();) {
        const auto here = item++;
        for (auto at = here->second.oldest; at != none && m_slots[at].exemplar.t < mint;) {
            const auto next = m_slots[at].next;
            release(m_slots[at]);
            at = next;
        }
    }
}

} // namespace halab::tsdb
