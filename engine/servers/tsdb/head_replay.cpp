// A log that is read back. The rules are those of Prometheus 2.42 tsdb/head_wal.go.

#include "tsdb/head_impl.h"

#include <algorithm>

namespace halab::tsdb {

std::size_t Head::unknownReferences() const { return m_impl->unknownReferences; }

void Head::replay(const CommitRecords& records)
{
    auto& head = *m_impl;
    const auto named = [&head](SeriesRef ref) -> MemorySeries* {
        if (auto* series = head.find(ref); series != nullptr)
            return series;
        const auto alias = head.aliases.find(ref);
        auto* series = alias == head.aliases.end() ? nullptr : head.find(alias->second);
        head.unknownReferences += series == nullptr;
        return series;
    };
    for (const auto& [ref, labels] : records.series) {
        if (ref == 0 || ref > SeriesTable::refMax - 1 || labels.empty() || head.find(ref) != nullptr)
            continue;
        const auto hash = Impl::hashOf(labels);
        if (const auto* known = head.find(labels, hash); known != nullptr)
            head.aliases[ref] = known->ref();
        else
            head.create(ref, labels, hash);
        head.lastRef = std::max(head.lastRef, ref);
    }
    // A run of samples is mostly of one commit: each of another series.
    for (const auto& [ref, t, v] : records.samples) {
        if (t < head.validFrom)
            continue;
        if (auto* series = named(ref); series != nullptr)
            head.take(*series, t, v);
    }
    for (const auto& [ref, mint, maxt] : records.tombstones)
        if (mint <= maxt && maxt >= head.validFrom)
            if (const auto* series = named(ref); series != nullptr)
                head.addTombstone(*series, {mint, maxt});
    for (const auto& [ref, t, v, labels] : records.exemplars)
        if (const auto* series = named(ref); series != nullptr)
            head.exemplars.add(series->labels(), {labels, t, v, false});
}

void Head::replayLate(const CommitRecords& records)
{
    auto& head = *m_impl;
    for (const auto& [ref, t, v] : records.samples) {
        const auto alias = head.aliases.find(ref);
        auto* const series = head.find(alias == head.aliases.end() ? ref : alias->second);
        if (series != nullptr && t >= head.validFrom)
            head.takeLate(*series, t, v);
    }
}

} // namespace halab::tsdb
