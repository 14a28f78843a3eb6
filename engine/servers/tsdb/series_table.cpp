#include "tsdb/series_table.h"

#include <new>

namespace halab::tsdb {

// A free place holds a series without labels and with the reference 0, which owns no memory.
SeriesTable::Page::Page()
{
    for (std::size_t i = 0; i < pageSize; ++i)
        new (at(i)) MemorySeries(0, {});
}

SeriesTable::~SeriesTable()
{
    for (const auto& block : m_blocks)
        if (block)
            for (const auto& page : block->pages)
                if (page)
                    for (std::size_t i = 0; i < pageSize; ++i)
                        page->at(i)->~MemorySeries();
}

MemorySeries& SeriesTable::add(SeriesRef ref, model::Labels labels)
{
    const auto number = ref / blockSize;
    if (number >= m_blocks.size())
        m_blocks.resize(number + 1);
    auto& block = m_blocks[number];
    if (!block)
        block = std::make_unique<Block>();
    auto& page = block->pages[ref % blockSize / pageSize];
    if (!page) {
        page = std::make_unique<Page>();
        ++block->used;
    }
    ++page->used;
    ++m_size;
    auto* place = page->at(ref % pageSize);
    place->~MemorySeries();
    return *new (place) MemorySeries(ref, std::move(labels));
}

void SeriesTable::remove(SeriesRef ref)
{
    auto& block = m_blocks[ref / blockSize];
    auto& page = block->pages[ref % blockSize / pageSize];
    auto* place = page->at(ref % pageSize);
    place->~MemorySeries();
    new (place) MemorySeries(0, {});
    --m_size;
    if (--page->used > 0)
        return;
    for (std::size_t i = 0; i < pageSize; ++i)
        page->at(i)->~MemorySeries();
    page.reset();
    if (--block->used == 0)
        block.reset();
}

std::size_t SeriesTable::memory() const
{
    std::size_t bytes = m_blocks.capacity() * sizeof(m_blocks[0]);
    for (const auto& block : m_blocks)
        if (block)
            bytes += sizeof(Block) + block->used * sizeof(Page);
    return bytes;
}

} // namespace halab::tsdb
