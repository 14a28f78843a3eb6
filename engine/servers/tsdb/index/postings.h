#pragma once

// Sorted lists of series references, and what can be done with two of them.

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace halab::tsdb {

/// References in ascending order, which is the order of creation.
using Refs = std::vector<std::uint32_t>;
using RefSpan = std::span<const std::uint32_t>;

/// The series of one label pair. Most pairs have few or one: two fit without memory of their own.
class PostingList {
public:
    PostingList() = default;
    PostingList(PostingList&& other) noexcept;
    PostingList& operator=(PostingList&& other) noexcept;
    ~PostingList() { clear(); }

    /// Nothing if it is there already.
    void add(std::uint32_t ref);
    /// Removes those for which `isDead(ref)` holds.
    template <class IsDead>
    void remove(IsDead isDead)
    {
        auto* refs = data();
        std::uint32_t kept = 0;
        for (std::uint32_t i = 0; i < m_size; ++i)
            if (!isDead(refs[i]))
                refs[kept++] = refs[i];
        m_size = kept;
        shrink();
    }

    RefSpan refs() const { return {m_capacity == inPlace ? m_few : m_many, m_size}; }
    std::size_t size() const { return m_size; }
    std::size_t memory() const { return m_capacity == inPlace ? 0 : m_capacity * sizeof(std::uint32_t); }

private:
    static constexpr std::uint32_t inPlace = 2;

    std::uint32_t* data() { return m_capacity == inPlace ? m_few : m_many; }
    void reserve(std::uint32_t capacity);
    void shrink();
    void clear();

    std::uint32_t m_size = 0;
    std::uint32_t m_capacity = inPlace;
    union {
        std::uint32_t m_few[inPlace];
        std::uint32_t* m_many;
    };
};

/// Those of `refs` that are in `other` too. The longer list is galloped through.
Refs intersection(RefSpan refs, RefSpan other);
/// Those of `refs` that are not in `other`.
Refs difference(RefSpan refs, RefSpan other);
/// Those that are in one of them; the lists have no reference in common.
Refs disjointUnion(const std::vector<RefSpan>& lists);

} // namespace halab::tsdb
