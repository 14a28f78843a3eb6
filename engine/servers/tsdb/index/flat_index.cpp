#include "tsdb/index/flat_index.h"

#include <bit>

namespace halab::tsdb {

std::size_t FlatIndex::placeOf(std::uint32_t hash, std::uint32_t number) const
{
    auto i = start(hash);
    while (m_places[i].number != number)
        i = (i + 1) & m_mask;
    return i;
}

void FlatIndex::put(std::uint32_t hash, std::uint32_t number)
{
    auto i = start(hash);
    while (m_places[i].number != none)
        i = (i + 1) & m_mask;
    m_places[i] = {hash, number};
}

void FlatIndex::erase(std::uint32_t hash, std::uint32_t number)
{
    auto hole = placeOf(hash, number);
    // Those behind the hole move up, unless that would put them before their start.
    for (auto i = (hole + 1) & m_mask; m_places[i].number != none; i = (i + 1) & m_mask) {
        const auto home = start(m_places[i].hash);
        if (((i - home) & m_mask) >= ((i - hole) & m_mask)) {
            m_places[hole] = m_places[i];
            hole = i;
        }
    }
    m_places[hole] = {};
    --m_size;
    if (m_places.size() > 8 && m_size * 4 < m_places.size())
        resize(m_places.size() / 2);
}

void FlatIndex::resize(std::size_t size)
{
    const auto old = std::exchange(m_places, std::vector<Place>(size));
    m_mask = size - 1;
    m_shift = 64 - static_cast<unsigned>(std::countr_zero(size));
    for (const auto& place : old)
        if (place.number != none)
            put(place.hash, place.number);
}

} // namespace halab::tsdb
