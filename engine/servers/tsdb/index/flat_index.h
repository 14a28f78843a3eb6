#pragma once

// A hash table of numbers: which of somebody else's things have a hash. Open addressing, eight bytes a place.

#include <cstdint>
#include <utility>
#include <vector>

namespace halab::tsdb {

class FlatIndex {
public:
    static constexpr std::uint32_t none = 0xffffffff;

    /// The number with this hash for which `isIt(number)` holds; none if there is none.
    template <class IsIt>
    std::uint32_t find(std::uint32_t hash, IsIt isIt) const
    {
        if (m_places.empty())
            return none;
        for (auto i = start(hash);; i = (i + 1) & m_mask) {
            const auto& place = m_places[i];
            if (place.number == none)
                return none;
            if (place.hash == hash && isIt(place.number))
                return place.number;
        }
    }
    /// `number` is below none and not in the table.
    void insert(std::uint32_t hash, std::uint32_t number)
    {
        if ((m_size + 1) * 8 > m_places.size() * 7)
            resize(m_places.empty() ? 8 : m_places.size() * 2);
        put(hash, number);
        ++m_size;
    }
    void erase(std::uint32_t hash, std::uint32_t number);
    /// The thing has another number now.
    void renumber(std::uint32_t hash, std::uint32_t from, std::uint32_t to) { m_places[placeOf(hash, from)].number = to; }

    std::size_t size() const { return m_size; }
    std::size_t memory() const { return m_places.capacity() * sizeof(Place); }

private:
    struct Place {
        std::uint32_t hash = 0;
        std::uint32_t number = none;
    };

    /// Spread, because the caller's hash may be anything.
    std::size_t start(std::uint32_t hash) const { return (hash * std::uint64_t{0x9e3779b97f4a7c15}) >> m_shift; }
    std::size_t placeOf(std::uint32_t hash, std::uint32_t number) const;
    void put(std::uint32_t hash, std::uint32_t number);
    void resize(std::size_t size);

    std::vector<Place> m_places; ///< a power of two
    std::size_t m_mask = 0;
    unsigned m_shift = 64;
    std::size_t m_size = 0;
};

} // namespace halab::tsdb
