#include "tsdb/label_order.h"

#include <algorithm>

namespace halab::tsdb {

bool LabelOrder::before(std::uint32_t a, std::uint32_t b) const
{
    return m_table.find(a)->labels() < m_table.find(b)->labels();
}

void LabelOrder::rebuild()
{
    m_rank.assign(static_cast<std::size_t>(m_last) + 1, 0);
    for (std::uint32_t i = 0; i < m_sorted.size(); ++i)
        m_rank[m_sorted[i]] = i;
}

void LabelOrder::update(std::uint32_t last, std::size_t removals)
{
    if (m_last == last && m_removals == removals)
        return;
    m_sortedAlone = 0;
    if (m_removals != removals)
        std::erase_if(m_sorted, [this](std::uint32_t ref) { return m_table.find(ref) == nullptr; });
    m_removals = removals;
    const auto known = static_cast<Refs::difference_type>(m_sorted.size());
    for (auto ref = m_last + 1; ref <= last && ref != 0; ++ref)
        if (m_table.find(ref) != nullptr)
            m_sorted.push_back(ref);
    m_last = last;
    const auto isBefore = [this](std::uint32_t a, std::uint32_t b) { return before(a, b); };
    std::sort(m_sorted.begin() + known, m_sorted.end(), isBefore);
    std::inplace_merge(m_sorted.begin(), m_sorted.begin() + known, m_sorted.end(), isBefore);
    rebuild();
}

void LabelOrder::sort(Refs& refs, std::uint32_t last, std::size_t removals)
{
    // A few are sorted by themselves rather than bringing everything up to date, until they have become many.
    constexpr std::size_t few = 64, many = 8;
    const bool isCurrent = m_last == last && m_removals == removals;
    if (!isCurrent && refs.size() * few < m_table.size() && m_sortedAlone * many < m_table.size()) {
        m_sortedAlone += refs.size();
        std::sort(refs.begin(), refs.end(), [this](std::uint32_t a, std::uint32_t b) { return before(a, b); });
        return;
    }
    update(last, removals);
    // Many are met on a walk over all sooner than they are sorted.
    constexpr std::size_t share = 16;
    if (refs.size() * share < m_sorted.size()) {
        std::sort(refs.begin(), refs.end(), [this](std::uint32_t a, std::uint32_t b) { return m_rank[a] < m_rank[b]; });
        return;
    }
    std::vector<bool> wanted(m_sorted.size());
    for (const auto ref : refs)
        wanted[m_rank[ref]] = true;
    refs.clear();
    for (std::size_t i = 0; i < m_sorted.size(); ++i)
        if (wanted[i])
            refs.push_back(m_sorted[i]);
}

} // namespace halab::tsdb
