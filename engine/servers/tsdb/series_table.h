#pragma once

// All series of a head by reference: places in pages, so that finding one is three loads whatever their number, and a
// page whose series are all gone gives its memory back.

#include "tsdb/series.h"

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

namespace halab::tsdb {

class SeriesTable {
public:
    /// References are kept in 32 bits inside the head.
    static constexpr SeriesRef refMax = 0xffffffff;

    SeriesTable() = default;
    SeriesTable(const SeriesTable&) = delete;
    SeriesTable& operator=(const SeriesTable&) = delete;
    ~SeriesTable();

    /// Null if there is none. The pointer stays good until the series is removed.
    MemorySeries* find(SeriesRef ref) const
    {
        const auto block = ref / blockSize;
        if (block >= m_blocks.size() || !m_blocks[block])
            return nullptr;
        const auto& page = m_blocks[block]->pages[ref % blockSize / pageSize];
        if (!page)
            return nullptr;
        auto* series = page->at(ref % pageSize);
        return series->m_ref == ref && ref != 0 ? series : nullptr;
    }
    /// A hint to the processor: this series, which exists, is needed soon.
    void fetch(SeriesRef ref) const
    {
        const auto& page = m_blocks[ref / blockSize]->pages[ref % blockSize / pageSize];
        __builtin_prefetch(page->at(ref % pageSize), 1);
    }
    /// `ref` must be free, and from 1 to refMax.
    MemorySeries& add(SeriesRef ref, model::Labels labels);
    void remove(SeriesRef ref);

    std::size_t size() const { return m_size; }
    /// In order of references, which is the order of creation. `use` must not add or remove.
    template <class Use>
    void each(Use use) const
    {
        for (const auto& block : m_blocks)
            if (block)
                for (const auto& page : block->pages)
                    if (page)
                        for (std::size_t i = 0; i < pageSize; ++i)
                            if (auto* series = page->at(i); series->m_ref != 0)
                                use(*series);
    }
    /// Memory of the places, used or not.
    std::size_t memory() const;

private:
    static constexpr std::size_t pageSize = 32;
    static constexpr std::size_t pagesPerBlock = 1024;
    static constexpr std::size_t blockSize = pageSize * pagesPerBlock;

    struct Page {
        Page();
        MemorySeries* at(std::size_t i) { return reinterpret_cast<MemorySeries*>(places) + i; }
        alignas(alignof(MemorySeries)) unsigned char places[pageSize * sizeof(MemorySeries)];
        std::uint32_t used = 0;
    };
    struct Block {
        std::array<std::unique_ptr<Page>, pagesPerBlock> pages;
        std::uint32_t used = 0; ///< pages
    };

    std::vector<std::unique_ptr<Block>> m_blocks;
    std::size_t m_size = 0;
};

} // namespace halab::tsdb
