// What goes again: deleted samples, and what is too old to be kept.

#include "tsdb/head_impl.h"

#include <algorithm>

namespace halab::tsdb {

void Head::Impl::addTombstone(const MemorySeries& series, Interval interval)
{
    auto& shared = deleted[series.ref()];
    auto intervals = shared ? *shared : Intervals();
    addInterval(intervals, interval);
    shared = std::make_shared<const Intervals>(std::move(intervals));
}

Status Head::deleteSamples(const std::vector<model::Matcher>& matchers, std::int64_t mint, std::int64_t maxt)
{
    auto& head = *m_impl;
    if (!overlaps(mint, maxt))
        return {};
    std::vector<LoggedTombstone> stones;
    for (const auto ref : head.index.select(matchers)) {
        const auto& series = *head.find(ref);
        if (series.empty())
            continue;
        // Only what is there now: what comes later at these times is not deleted.
        const Interval there{std::max(mint, series.minTime()), std::min(maxt, series.maxTime())};
        if (there.mint <= there.maxt)
            stones.push_back({ref, there.mint, there.maxt});
    }
    if (stones.empty())
        return {};
    CommitRecords records;
    records.tombstones = stones;
    HALAB_TRY(head.log(records));
    for (const auto& stone : stones)
        head.addTombstone(*head.find(stone.ref), {stone.mint, stone.maxt});
    return {};
}

void Head::cleanTombstones()
{
    auto& head = *m_impl;
    for (auto item = head.deleted.begin(); item != head.deleted.end();) {
        auto& series = *head.find(item->first);
        const auto before = series.closed().size();
        const auto made = series.rewrite(*item->second);
        const auto removed = before + made - series.closed().size();
        head.chunks -= removed - made;
        head.chunksRemoved += removed;
        head.chunksCreated += made;
        // The chunk that is being written stays as it is, as a head's do in the original.
        auto intervals = *item->second;
        std::erase_if(intervals,
            [&](const Interval& interval) { return !series.open() || interval.maxt < series.open()->minTime(); });
        item->second = std::make_shared<const Intervals>(std::move(intervals));
        item = item->second->empty() ? head.deleted.erase(item) : std::next(item);
    }
}

void Head::truncate(std::int64_t mint)
{
    auto& head = *m_impl;
    if (mint <= head.validFrom)
        return;
    head.validFrom = mint;
    if (!head.isEmpty())
        head.minTime = std::max(head.minTime, mint);
    head.exemplars.truncate(mint);
    // Series without samples (their appends were rolled back) are looked for when many have been made.
    constexpr std::size_t createdAtLeast = 1000;
    const auto created = head.seriesCreated - head.createdAtTruncation;
    if (mint <= head.nextTruncation && created < createdAtLeast + head.table.size() / 4)
        return;
    head.createdAtTruncation = head.seriesCreated;
    Refs dead;
    head.nextTruncation = noTime;
    head.table.each([&](MemorySeries& series) {
        const auto removed = series.truncate(mint);
        head.chunks -= removed;
        head.chunksRemoved += removed;
        if (!series.empty()) {
            const auto closed = series.closed();
            head.nextTruncation = std::min(
                head.nextTruncation, (closed.empty() ? series.open() : closed.front())->maxTime());
        } else if (!series.isPending()) {
            dead.push_back(static_cast<std::uint32_t>(series.ref()));
        }
    });
    head.remove(dead);
    for (auto item = head.deleted.begin(); item != head.deleted.end();) {
        auto intervals = *item->second;
        std::erase_if(intervals, [mint](const Interval& interval) { return interval.maxt < mint; });
        if (intervals.size() < item->second->size())
            item->second = std::make_shared<const Intervals>(std::move(intervals));
        item = item->second->empty() ? head.deleted.erase(item) : std::next(item);
    }
}

} // namespace halab::tsdb
