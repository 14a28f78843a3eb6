#include "tsdb/head_impl.h"

#include <bit>
#include <unordered_map>

namespace halab::tsdb {

Appender::Appender(Head& head)
    : m_head(&head), m_validFrom(head.m_impl->appendableFrom()), m_batch(std::move(head.m_impl->spare))
{
    if (!m_batch)
        m_batch = std::make_unique<Batch>();
}

Appender::Appender(Appender&& other) noexcept
    : m_head(other.m_head), m_validFrom(other.m_validFrom), m_batch(std::move(other.m_batch))
{
}

Appender::~Appender()
{
    if (!m_batch)
        return;
    if (pending() > 0 || !m_head->m_impl->unlogged.empty())
        rollback();
    // Memory for the next one, unless this was an unusually large batch.
    constexpr std::size_t keptSamples = 65536;
    if (m_batch->samples.capacity() <= keptSamples)
        m_head->m_impl->spare = std::move(m_batch);
}

AppendOutcome Appender::check(const MemorySeries& series, std::int64_t t, double v) const
{
    if (t >= m_validFrom && (series.empty() || t > series.maxTime()))
        return AppendOutcome::Accepted;
    if (t < m_validFrom || t < series.maxTime())
        return m_head->m_impl->lateWindow > 0 && !m_refusesLate ? checkLate(t) : AppendOutcome::OutOfOrder;
    // The same once more is taken silently: a target that is scraped by two jobs, a sender that repeats itself.
    return std::bit_cast<std::uint64_t>(v) == std::bit_cast<std::uint64_t>(series.lastValue())
        ? AppendOutcome::Accepted
        : AppendOutcome::DuplicateTimestamp;
}

AppendOutcome Appender::checkLate(std::int64_t t) const
{
    const auto& head = *m_head->m_impl;
    const bool isInTime = t >= head.maxTime - head.lateWindow && t >= head.validFrom;
    return isInTime ? AppendOutcome::Accepted : AppendOutcome::TooOld;
}

Appender::Appended Appender::append(SeriesRef ref, const model::Labels& labels, std::int64_t t, double v)
{
    auto& head = *m_head->m_impl;
    // 1. An empty head takes its first time from the first sample.
    if (head.isEmpty()) [[unlikely]] {
        if (t < m_validFrom)
            return {ref, AppendOutcome::OutOfBounds};
        head.begin(t);
        m_validFrom = head.appendableFrom();
    }
    // 2. Too old for the head, whatever the series, unless there is a window for late samples.
    if (t < m_validFrom && head.lateWindow == 0)
        return {ref, AppendOutcome::OutOfBounds};
    // 3. The series, created if need be (and kept, even if this batch is rolled back).
    auto* series = head.find(ref);
    if (series == nullptr) [[unlikely]] {
        if (labels.empty())
            return {0, AppendOutcome::InvalidLabels};
        const auto hash = Head::Impl::hashOf(labels);
        series = head.find(labels, hash);
        if (series == nullptr) {
            series = head.create(head.lastRef + 1, labels, hash);
            if (series == nullptr)
                return {0, AppendOutcome::InvalidLabels};
            if (head.log_ != nullptr)
                head.unlogged.push_back({series->ref(), labels});
        }
    }
    // 4. Against what is committed. What this batch already holds is compared when it is committed.
    const auto outcome = check(*series, t, v);
    if (outcome == AppendOutcome::Accepted) [[likely]] {
        series->pend();
        const bool isLate = t < m_validFrom || (!series->empty() && t < series->maxTime());
        (isLate ? m_batch->late : m_batch->samples).push_back({series->ref(), t, v});
    }
    return {series->ref(), outcome};
}

SeriesRef Appender::find(const model::Labels& labels) const
{
    const auto* series = m_head->m_impl->find(labels, Head::Impl::hashOf(labels));
    return series == nullptr ? 0 : series->ref();
}

ExemplarOutcome Appender::appendExemplar(SeriesRef ref, Exemplar exemplar)
{
    auto& head = *m_head->m_impl;
    if (head.exemplars.max() == 0)
        return ExemplarOutcome::Ignored;
    const auto* series = head.find(ref);
    if (series == nullptr)
        return ExemplarOutcome::UnknownSeries;
    const auto outcome = head.exemplars.check(series->labels(), exemplar);
    if (outcome == ExemplarOutcome::Accepted)
        m_batch->exemplars.emplace_back(ref, std::move(exemplar));
    return outcome;
}

void Appender::appendMetadata(LoggedMetadata metadata) { m_batch->metadata.push_back(std::move(metadata)); }

std::size_t Appender::pending() const
{
    return m_batch->samples.size() + m_batch->late.size() + m_batch->exemplars.size() + m_batch->metadata.size();
}

/// With many series none is in the processor's cache: what will be needed is asked for some samples before, step by
/// step, because each step says where the next one is.
void Appender::fetchAhead(std::size_t i) const
{
    const auto& head = *m_head->m_impl;
    const auto& samples = m_batch->samples;
    constexpr std::size_t step = 6;
    if (i + 3 * step < samples.size())
        head.table.fetch(samples[i + 3 * step].ref);
    if (i + 2 * step < samples.size())
        head.find(samples[i + 2 * step].ref)->fetchChunk();
    if (i + step < samples.size())
        head.find(samples[i + step].ref)->fetchEnd();
}

/// What is older than another of its series in this very batch comes late, too.
void Appender::sortOutLate()
{
    std::unordered_map<SeriesRef, std::int64_t> newest;
    std::erase_if(m_batch->samples, [&](const LoggedSample& sample) {
        auto& last = newest.try_emplace(sample.ref, sample.t).first->second;
        if (sample.t < last) {
            m_batch->late.push_back(sample);
            return true;
        }
        last = sample.t;
        return false;
    });
}

Status Appender::commit()
{
    auto& head = *m_head->m_impl;
    if (head.lateWindow > 0)
        sortOutLate();
    std::vector<LoggedExemplar> exemplars;
    for (const auto& [ref, exemplar] : m_batch->exemplars)
        exemplars.push_back({ref, exemplar.t, exemplar.v, exemplar.labels});
    CommitRecords records;
    records.samples = m_batch->samples;
    records.exemplars = exemplars;
    records.metadata = m_batch->metadata;
    auto logged = head.log(records);
    if (logged)
        logged = logLate();
    if (!logged) {
        clear();
        return logged;
    }
    for (auto& [ref, exemplar] : m_batch->exemplars)
        if (const auto* series = head.find(ref); series != nullptr)
            head.exemplars.add(series->labels(), exemplar);
    const auto& samples = m_batch->samples;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        fetchAhead(i);
        // It cannot have been removed: it has something pending.
        auto& series = *head.find(samples[i].ref);
        series.settle();
        head.take(series, samples[i].t, samples[i].v);
    }
    m_batch->samples.clear();
    for (const auto& [ref, t, v] : m_batch->late) {
        auto& series = *head.find(ref);
        series.settle();
        head.takeLate(series, t, v);
    }
    m_batch->late.clear();
    clear();
    return {};
}

/// Late samples are in the first log as well, from which remote storage is fed, but a replay passes them over there.
Status Appender::logLate() const
{
    CommitRecords records;
    records.samples = m_batch->late;
    for (CommitLog* const log : {m_head->m_impl->log_, m_head->m_impl->lateLog})
        if (log != nullptr && !records.empty())
            HALAB_TRY(log->log(records));
    return {};
}

/// What was not taken goes.
void Appender::clear()
{
    for (auto* const list : {&m_batch->samples, &m_batch->late}) {
        for (const auto& sample : *list)
            m_head->m_impl->find(sample.ref)->settle();
        list->clear();
    }
    m_batch->exemplars.clear();
    m_batch->metadata.clear();
    m_validFrom = m_head->m_impl->appendableFrom();
}

void Appender::rollback()
{
    clear();
    // The log must know the series all the same: samples of others may refer to them. What it does not take now goes
    // with the next commit.
    static_cast<void>(m_head->m_impl->log({}));
}

} // namespace halab::tsdb
