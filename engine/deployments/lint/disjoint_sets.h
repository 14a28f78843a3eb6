#pragma once

// Union-find, for grouping servers into replicas and deployments.

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <vector>

namespace halab::lint {

/// A union-find structure over the indices 0 to count - 1.
class DisjointSets {
public:
    explicit DisjointSets(std::size_t count)
        : m_parents(count)
    {
        // NOLINTNEXTLINE(modernize-use-ranges): the web build lacks std::ranges::iota
        std::iota(m_parents.begin(), m_parents.end(), std::size_t{0});
    }

    std::size_t rootOf(std::size_t index) const
    {
        while (m_parents[index] != index)
            index = m_parents[index];
        return index;
    }
    void join(std::size_t a, std::size_t b)
    {
        const std::size_t first = rootOf(a);
        const std::size_t second = rootOf(b);
        m_parents[std::max(first, second)] = std::min(first, second);
    }

private:
    std::vector<std::size_t> m_parents;
};

} // namespace halab::lint
