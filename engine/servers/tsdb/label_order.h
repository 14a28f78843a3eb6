#pragma once

// The series of a head in the order of their labels, kept up to date lazily: what is asked for in that order is then
// sorted by numbers. The original's server answers in this order, its bare database in that of creation.

#include "tsdb/index/postings.h"
#include "tsdb/series_table.h"

#include <cstdint>
#include <vector>

namespace halab::tsdb {

class LabelOrder {
public:
    explicit LabelOrder(const SeriesTable& table)
        : m_table(table)
    {
    }

    /// Brings references of series of the table, sorted, into the order of their labels. `last`: the highest reference
    /// that is used; `removals`: how many series have ever been removed.
    void sort(Refs& refs, std::uint32_t last, std::size_t removals);

private:
    void update(std::uint32_t last, std::size_t removals);
    void rebuild();
    bool before(std::uint32_t a, std::uint32_t b) const;

    const SeriesTable& m_table;
    Refs m_sorted;
    std::vector<std::uint32_t> m_rank; ///< by reference: place in m_sorted
    std::uint32_t m_last = 0; ///< up to which references are known
    std::size_t m_removals = 0;
    std::size_t m_sortedAlone = 0; ///< references since the last update, a few at a time
};

} // namespace halab::tsdb
