#include "tsdb/index/postings.h"

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <cstring>
#include <iterator>
#include <new>
#include <utility>

namespace halab::tsdb {

PostingList::PostingList(PostingList&& other) noexcept : m_size(other.m_size), m_capacity(other.m_capacity)
{
    std::memcpy(m_few, other.m_few, sizeof m_few);
    other.m_size = 0;
    other.m_capacity = inPlace;
}

PostingList& PostingList::operator=(PostingList&& other) noexcept
{
    if (this == &other)
        return *this;
    clear();
    m_size = std::exchange(other.m_size, 0);
    m_capacity = std::exchange(other.m_capacity, inPlace);
    std::memcpy(m_few, other.m_few, sizeof m_few);
    return *this;
}

void PostingList::clear()
{
    if (m_capacity != inPlace)
        std::free(m_many);
    m_size = 0;
    m_capacity = inPlace;
}

void PostingList::reserve(std::uint32_t capacity)
{
    auto* old = m_capacity == inPlace ? nullptr : m_many;
    auto* memory = static_cast<std::uint32_t*>(std::realloc(old, capacity * sizeof(std::uint32_t)));
    if (memory == nullptr)
        throw std::bad_alloc();
    if (old == nullptr)
        std::memcpy(memory, m_few, m_size * sizeof(std::uint32_t));
    m_many = memory;
    m_capacity = capacity;
}

void PostingList::shrink()
{
    if (m_capacity == inPlace || m_size * 2 >= m_capacity)
        return;
    if (m_size > inPlace) {
        reserve(m_size);
        return;
    }
    auto* many = m_many;
    std::memcpy(m_few, many, m_size * sizeof(std::uint32_t));
    std::free(many);
    m_capacity = inPlace;
}

void PostingList::add(std::uint32_t ref)
{
    if (m_size == m_capacity)
        reserve(m_capacity == inPlace ? 6 : m_capacity + m_capacity / 4 + 2);
    auto* refs = data();
    if (m_size == 0 || refs[m_size - 1] < ref) [[likely]] {
        refs[m_size++] = ref;
        return;
    }
    // A replay may bring an older reference.
    auto* at = std::lower_bound(refs, refs + m_size, ref);
    if (*at == ref)
        return;
    std::memmove(at + 1, at, static_cast<std::size_t>(refs + m_size - at) * sizeof ref);
    *at = ref;
    ++m_size;
}

namespace {

/// Where the first not below `ref` is, from `from` on: doubling steps, then halving ones.
std::size_t gallop(RefSpan refs, std::size_t from, std::uint32_t ref)
{
    std::size_t step = 1;
    std::size_t low = from;
    while (low + step < refs.size() && refs[low + step] < ref) {
        low += step;
        step *= 2;
    }
    const auto end = std::min(low + step + 1, refs.size());
    return static_cast<std::size_t>(std::lower_bound(refs.begin() + static_cast<std::ptrdiff_t>(low),
                                        refs.begin() + static_cast<std::ptrdiff_t>(end), ref)
        - refs.begin());
}

/// Galloping pays when one list is much longer than the other.
constexpr std::size_t gallopFrom = 16;

} // namespace

Refs intersection(RefSpan refs, RefSpan other)
{
    Refs both;
    if (refs.size() > other.size())
        std::swap(refs, other);
    both.reserve(refs.size());
    if (other.size() < refs.size() * gallopFrom) {
        std::set_intersection(refs.begin(), refs.end(), other.begin(), other.end(), std::back_inserter(both));
        return both;
    }
    std::size_t at = 0;
    for (const auto ref : refs) {
        at = gallop(other, at, ref);
        if (at == other.size())
            break;
        if (other[at] == ref)
            both.push_back(ref);
    }
    return both;
}

Refs difference(RefSpan refs, RefSpan other)
{
    Refs rest;
    rest.reserve(refs.size());
    if (other.size() < refs.size() * gallopFrom) {
        std::set_difference(refs.begin(), refs.end(), other.begin(), other.end(), std::back_inserter(rest));
        return rest;
    }
    std::size_t at = 0;
    for (const auto ref : refs) {
        at = gallop(other, at, ref);
        if (at == other.size() || other[at] != ref)
            rest.push_back(ref);
    }
    return rest;
}

namespace {

Refs unionByBits(const std::vector<RefSpan>& lists, std::uint32_t first, std::uint32_t last, std::size_t total)
{
    std::vector<std::uint64_t> bits((last - first) / 64 + 1);
    for (const auto list : lists)
        for (const auto ref : list)
            bits[(ref - first) / 64] |= std::uint64_t{1} << ((ref - first) % 64);
    Refs refs;
    refs.reserve(total);
    for (std::size_t i = 0; i < bits.size(); ++i)
        for (auto word = bits[i]; word != 0; word &= word - 1)
            refs.push_back(first + static_cast<std::uint32_t>(i * 64 + static_cast<unsigned>(std::countr_zero(word))));
    return refs;
}

} // namespace

Refs disjointUnion(const std::vector<RefSpan>& lists)
{
    std::size_t total = 0;
    std::uint32_t first = 0xffffffff;
    std::uint32_t last = 0;
    for (const auto list : lists) {
        if (list.empty())
            continue;
        total += list.size();
        first = std::min(first, list.front());
        last = std::max(last, list.back());
    }
    if (total == 0)
        return {};
    // A bit for each reference costs less than sorting unless they are few and far between.
    if ((last - first) / 64 < total)
        return unionByBits(lists, first, last, total);
    Refs refs;
    refs.reserve(total);
    for (const auto list : lists)
        refs.insert(refs.end(), list.begin(), list.end());
    std::sort(refs.begin(), refs.end());
    return refs;
}

} // namespace halab::tsdb
