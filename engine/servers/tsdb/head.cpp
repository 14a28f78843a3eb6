#include "tsdb/head_impl.h"

#include <algorithm>

namespace halab::tsdb {

MemorySeries* Head::Impl::find(const model::Labels& labels, std::uint32_t hash) const
{
    const auto ref = byLabels.find(hash, [&](std::uint32_t candidate) { return table.find(candidate)->labels() == labels; });
    return ref == FlatIndex::none ? nullptr : table.find(ref);
}

MemorySeries* Head::Impl::create(SeriesRef ref, const model::Labels& labels, std::uint32_t hash)
{
    if (ref >= FlatIndex::none)
        return nullptr;
    auto& series = table.add(ref, labels);
    byLabels.insert(hash, static_cast<std::uint32_t>(ref));
    index.add(series);
    lastRef = std::max(lastRef, ref);
    ++seriesCreated;
    return &series;
}

void Head::Impl::remove(const Refs& refs)
{
    if (refs.empty())
        return;
    index.remove(refs);
    for (const auto ref : refs) {
        byLabels.erase(hashOf(table.find(ref)->labels()), ref);
        table.remove(ref);
        deleted.erase(ref);
    }
    std::vector<SeriesRef> gone(refs.begin(), refs.end());
    std::erase_if(aliases, [&](const auto& alias) {
        const bool isGone = std::binary_search(refs.begin(), refs.end(), static_cast<std::uint32_t>(alias.second));
        if (isGone)
            gone.push_back(alias.first); // the log has samples by this name, too
        return isGone;
    });
    std::erase_if(unlogged, [&](const LoggedSeries& series) {
        return std::binary_search(refs.begin(), refs.end(), static_cast<std::uint32_t>(series.ref));
    });
    seriesRemoved += refs.size();
    if (log_ != nullptr)
        log_->deleted(gone);
}

bool Head::Impl::take(MemorySeries& series, std::int64_t t, double v)
{
    const auto taken = series.append(t, v);
    if (taken == MemorySeries::Taken::No)
        return false;
    if (taken == MemorySeries::Taken::InNewChunk) [[unlikely]] {
        ++chunks;
        ++chunksCreated;
        nextTruncation = std::min(nextTruncation, t);
    }
    ++appended;
    minTime = std::min(minTime, t);
    maxTime = std::max(maxTime, t);
    return true;
}

bool Head::Impl::takeLate(MemorySeries& series, std::int64_t t, double v)
{
    if (series.empty() || t > series.maxTime())
        return take(series, t, v);
    const auto before = series.chunkCount();
    if (!series.insert(t, v))
        return false;
    const auto made = series.chunkCount() - before;
    chunks += made;
    chunksCreated += made;
    ++appended;
    ++appendedLate;
    minTime = std::min(minTime, t);
    nextTruncation = std::min(nextTruncation, t);
    return true;
}

Status Head::Impl::log(CommitRecords records)
{
    if (log_ == nullptr) {
        unlogged.clear();
        return {};
    }
    records.series = unlogged;
    if (records.empty())
        return {};
    auto status = log_->log(records);
    if (status)
        unlogged.clear();
    return status;
}

Head::Head() : m_impl(std::make_unique<Impl>()) { }
Head::~Head() = default;

void Head::setLog(CommitLog* log) { m_impl->log_ = log; }
void Head::setLateLog(CommitLog* log) { m_impl->lateLog = log; }
void Head::setOutOfOrderWindow(std::int64_t milliseconds) { m_impl->lateWindow = milliseconds; }
Exemplars& Head::exemplars() { return m_impl->exemplars; }
const Exemplars& Head::exemplars() const { return m_impl->exemplars; }
std::optional<model::Labels> Head::labelsOf(SeriesRef ref) const
{
    const auto* series = m_impl->find(ref);
    return series == nullptr ? std::nullopt : std::optional<model::Labels>(series->labels());
}

bool Head::contains(SeriesRef ref) const
{
    if (m_impl->find(ref) != nullptr)
        return true;
    // A second name that a log had for a series: the log goes on using it.
    const auto alias = m_impl->aliases.find(ref);
    return alias != m_impl->aliases.end() && m_impl->find(alias->second) != nullptr;
}

bool Head::overlaps(std::int64_t mint, std::int64_t maxt) const
{
    return !m_impl->isEmpty() && mint <= m_impl->maxTime && m_impl->minTime <= maxt;
}

std::int64_t Head::newestBefore(std::int64_t t) const
{
    auto newest = earliest;
    const auto consider = [&](const ChunkPtr& chunk) {
        if (chunk->minTime() < t)
            newest = std::max(newest, std::min(chunk->maxTime(), t - 1));
    };
    m_impl->table.each([&](const MemorySeries& series) {
        if (series.open())
            consider(series.open());
        for (const auto& chunk : series.closed())
            consider(chunk);
    });
    return newest;
}

HeadStats Head::stats() const
{
    const auto& head = *m_impl;
    return {.series = head.table.size(),
        .chunks = head.chunks,
        .samplesAppended = head.appended,
        .lateSamplesAppended = head.appendedLate,
        .minTime = head.minTime,
        .maxTime = head.maxTime,
        .seriesCreated = head.seriesCreated,
        .seriesRemoved = head.seriesRemoved,
        .chunksCreated = head.chunksCreated,
        .chunksRemoved = head.chunksRemoved};
}

HeadStatistics Head::statistics(std::size_t longest) const
{
    HeadStatistics out;
    m_impl->index.statistics(out, longest);
    out.series = m_impl->table.size();
    out.chunks = m_impl->chunks;
    out.minTime = m_impl->minTime;
    out.maxTime = m_impl->maxTime;
    return out;
}

HeadMemory Head::memory() const
{
    HeadMemory memory;
    memory.series = m_impl->table.memory() + m_impl->byLabels.memory();
    memory.index = m_impl->index.memory();
    const auto add = [&](const ChunkPtr& chunk) {
        memory.encoded += chunk->bytes().size();
        memory.chunks += chunk->memory();
    };
    m_impl->table.each([&](const MemorySeries& series) {
        for (const auto& chunk : series.closed())
            add(chunk);
        memory.series += series.listMemory();
        if (series.open())
            add(series.open());
        memory.labels += series.labels().bytes();
    });
    return memory;
}

} // namespace halab::tsdb
