#include "tsdb/head_impl.h"
#include "tsdb/index/sorted_strings.h"
#include "tsdb/replicas.h"

#include <algorithm>
#include <utility>

namespace halab::tsdb {

namespace {

/// Whether the series is listed for the window, and its chunks there. The open chunk is not known to be deleted as a
/// whole, because it may still grow: so the original lists it.
template <class Use>
void eachChunk(const MemorySeries& series, Interval window, const Intervals* deleted, Use use)
{
    const auto closed = series.closed();
    auto first = closed.begin();
    if (closed.size() > 8)
        first = std::lower_bound(closed.begin(), closed.end(), window.mint,
            [](const ChunkPtr& chunk, std::int64_t t) { return chunk->maxTime() < t; });
    for (; first != closed.end(); ++first) {
        const auto& chunk = **first;
        if (chunk.maxTime() < window.mint)
            continue;
        if (chunk.minTime() > window.maxt)
            return;
        if (deleted == nullptr || !coversInterval(*deleted, {chunk.minTime(), chunk.maxTime()}))
            use(*first);
    }
    if (const auto& open = series.open(); open && open->maxTime() >= window.mint && open->minTime() <= window.maxt)
        use(open);
}

bool newestOf(std::span<const ChunkPtr> chunks, Interval window, const Intervals* deleted, model::Sample& out)
{
    for (auto chunk = chunks.rbegin(); chunk != chunks.rend(); ++chunk) {
        bool isFound = false;
        XorIterator walk(**chunk);
        for (model::Sample sample; walk.next(sample) && sample.t <= window.maxt;) {
            if (sample.t >= window.mint && (deleted == nullptr || !containsTime(*deleted, sample.t))) {
                out = sample;
                isFound = true;
            }
        }
        if (isFound)
            return true;
    }
    return false;
}

/// Of a sorted list. Most series have the names of the one before.
void addNames(std::vector<std::string_view>& names, const model::Labels& labels)
{
    auto at = names.begin();
    for (const auto& [name, value] : labels) {
        if (at == names.end() || *at != name)
            at = std::lower_bound(at, names.end(), name);
        if (at == names.end() || *at != name)
            at = names.insert(at, name);
        ++at;
    }
}

} // namespace

void Selection::read(std::size_t i, std::vector<model::Sample>& out) const
{
    const auto* deletedTimes = deleted(i);
    for (const auto& chunk : chunks(i)) {
        XorIterator walk(*chunk);
        const bool isWhole
            = deletedTimes == nullptr && chunk->minTime() >= m_window.mint && chunk->maxTime() <= m_window.maxt;
        if (isWhole) {
            auto at = out.size();
            out.resize(at + walk.left());
            while (walk.next(out[at]))
                if (++at == out.size())
                    break;
            out.resize(at);
            continue;
        }
        for (model::Sample sample; walk.next(sample) && sample.t <= m_window.maxt;)
            if (sample.t >= m_window.mint && (deletedTimes == nullptr || !containsTime(*deletedTimes, sample.t)))
                out.push_back(sample);
    }
}

std::size_t Selection::samplesBound(std::size_t i) const
{
    std::size_t bound = 0;
    for (const auto& chunk : chunks(i))
        bound += chunk->count();
    return bound;
}

bool Selection::newest(std::size_t i, model::Sample& out) const
{
    if (m_want != Want::Newest)
        return newestOf(chunks(i), m_window, deleted(i), out);
    out = m_series[i].newest;
    return m_series[i].hasNewest;
}

const std::shared_ptr<const Intervals>* Head::Impl::deletedOf(SeriesRef ref) const
{
    if (deleted.empty())
        return nullptr;
    const auto found = deleted.find(ref);
    return found == deleted.end() ? nullptr : &found->second;
}

void Head::readReplicas(const ReplicaDedupOptions& reading) { m_impl->replicas = reading; }

Selection Head::select(const std::vector<model::Matcher>& matchers, std::int64_t mint, std::int64_t maxt, Want want,
    Order order) const
{
    if (m_impl->replicas.isDisabled())
        return selectStored(matchers, mint, maxt, samplesFor(want), order);
    const auto read = want == Want::Labels ? Want::Labels : Want::Samples;
    return withoutReplicas(selectStored(matchers, mint, maxt, read, order), m_impl->replicas, want, order);
}

Selection Head::selectStored(const std::vector<model::Matcher>& matchers, std::int64_t mint, std::int64_t maxt,
    Want want, Order order) const
{
    auto& head = *m_impl;
    const Interval window{std::max(mint, head.validFrom), maxt};
    Selection out(window.mint, window.maxt, want);
    if (window.mint > window.maxt || !overlaps(window.mint, window.maxt))
        return out;
    auto refs = head.index.select(matchers);
    if (order == Order::Labels)
        head.labelOrder.sort(refs, static_cast<std::uint32_t>(head.lastRef), head.seriesRemoved);
    out.m_series.reserve(refs.size());
    if (want == Want::Samples)
        out.m_chunks.reserve(refs.size());
    std::vector<ChunkPtr> chunks; // of one series, when they are not kept
    for (const auto ref : refs) {
        const auto& series = *head.find(ref);
        const auto* deleted = head.deletedOf(ref);
        const auto* intervals = deleted == nullptr ? nullptr : deleted->get();
        Selection::Series entry;
        // Mostly the newest of all is wanted, which needs no decoding.
        if (want == Want::Newest && intervals == nullptr && !series.empty() && series.maxTime() <= window.maxt
            && series.maxTime() >= window.mint) {
            entry.newest = {series.maxTime(), series.lastValue()};
            entry.hasNewest = true;
        } else {
            auto& list = want == Want::Samples ? out.m_chunks : chunks;
            chunks.clear();
            entry.firstChunk = static_cast<std::uint32_t>(list.size());
            eachChunk(series, window, intervals, [&](const ChunkPtr& chunk) { list.push_back(chunk); });
            entry.chunkCount = static_cast<std::uint32_t>(list.size()) - entry.firstChunk;
            if (entry.chunkCount == 0)
                continue;
            if (want == Want::Newest)
                entry.hasNewest = newestOf(chunks, window, intervals, entry.newest);
        }
        if (want != Want::Samples) {
            entry.firstChunk = 0;
            entry.chunkCount = 0;
        } else if (intervals != nullptr) {
            out.m_deleted.push_back(*deleted);
            entry.deleted = static_cast<std::uint32_t>(out.m_deleted.size());
        }
        entry.labels = series.labels();
        entry.ref = ref;
        out.m_series.push_back(std::move(entry));
    }
    return out;
}

std::vector<std::string_view> Head::labelNames(const std::vector<model::Matcher>& matchers) const
{
    std::vector<std::string_view> names;
    if (matchers.empty())
        names = m_impl->index.names();
    else
        for (const auto ref : m_impl->index.select(matchers))
            addNames(names, m_impl->find(ref)->labels());
    std::erase(names, m_impl->replicas.replicaLabel);
    return sortUniqueStrings(names);
}

std::vector<std::string_view> Head::labelValues(std::string_view name, const std::vector<model::Matcher>& matchers) const
{
    if (!name.empty() && name == m_impl->replicas.replicaLabel)
        return {};
    if (matchers.empty())
        return m_impl->index.values(name);
    std::vector<std::string_view> values;
    for (const auto ref : m_impl->index.select(matchers))
        if (const auto value = m_impl->find(ref)->labels().get(name); !value.empty())
            values.push_back(value);
    return sortUniqueStrings(values);
}

} // namespace halab::tsdb
