#pragma once

// What is known about the lines of one target from scrape to scrape: labels and reference of each series text, which
// series the last scrapes had, and the metadata. Source: Prometheus 2.42 scrape/scrape.go, scrapeCache.

#include "exposition/parser.h"
#include "model/labels.h"
#include "tsdb/head.h"

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace halab::prometheus {

/// What HELP, TYPE and UNIT lines said about a metric family.
struct MetricMetadata {
    std::string type = "unknown", help, unit;

    std::size_t size() const { return type.size() + help.size() + unit.size(); }
};

/// May be handed on to the loop that follows after a reload.
class ScrapeCache {
public:
    /// A series as the target shows it, by the hash of its exposed labels.
    struct Tracked {
        model::Labels labels; ///< final
        tsdb::SeriesRef ref = 0;
        std::uint64_t seenIn = 0; ///< the iteration that had it last, without a timestamp of its own
        std::size_t users = 0;    ///< entries
        bool isImpossible = false; ///< a label stands there twice: beyond the sample limit nobody has looked at that
    };
    struct Entry {
        tsdb::SeriesRef ref = 0;
        model::Labels labels; ///< final; empty: dropped by relabelling
        Tracked* tracked = nullptr;
        std::uint64_t lastIteration = 0;
        std::uint64_t lastRound = 0;
        std::uint32_t nameSize = 0; ///< 0: the text does not begin with its name, and is not expected
        bool isDropped = false;
        bool isRepeated = false; ///< this body had it before
        const std::string* text = nullptr;
        Entry* follower = nullptr; ///< what came behind it last time
    };

    ScrapeCache();

    /// The line that is expected after the one found or added last; null if nobody knows.
    Entry* expected() const { return m_last->follower; }
    Entry* find(std::string_view text);
    /// The expected entry was met.
    void meet(Entry& entry)
    {
        m_last = &entry;
        if (m_position == m_order.size())
            m_order.emplace_back();
        m_order[m_position++] = &entry;
        prefetchComingEntries();
        m_seen += entry.lastIteration != m_iteration;
        entry.lastIteration = m_iteration;
        entry.isRepeated = entry.lastRound == m_round;
        entry.lastRound = m_round;
    }
    Entry& add(std::string_view text, std::size_t nameSize, tsdb::SeriesRef ref, model::Labels labels, Tracked* tracked);
    Entry& addDropped(std::string_view text);

    Tracked& tracked(std::uint64_t hash, const model::Labels& labels);
    /// The series is in this body.
    void track(Tracked& series, tsdb::SeriesRef ref)
    {
        series.ref = ref;
        if (series.seenIn == m_iteration)
            return;
        series.seenIn = m_iteration;
        m_current.push_back(&series);
    }
    /// Series that the last body had and this one has not, in the order in which they came.
    template <class Use>
    void eachStale(Use use)
    {
        for (Tracked* series : m_previous)
            if (series->seenIn != m_iteration)
                use(*series);
    }
    /// Ends a body that was taken; forgets what it did not have if it was not empty (`flush`), or when there is too much.
    /// True: there was too much. (A body that failed ends with the empty one that follows it, and as in the original the
    /// series that came before its fault count as seen.) `countsFailed`: after a body that failed no series counts as
    /// repeated.
    bool endIteration(bool flush, bool countsFailed);
    /// A walk over a body begins.
    void beginBody()
    {
        m_last = &m_before;
        m_position = 0;
    }

    /// Of the HELP, TYPE or UNIT line that the parser has just read.
    void setMetadata(exposition::EntryKind kind, const exposition::Parser& parser);
    struct KnownMetadata : MetricMetadata {
        std::uint64_t lastIteration = 0;
    };
    const std::map<std::string, KnownMetadata, std::less<>>& metadata() const { return m_metadata; }
    std::size_t metadataBytes() const { return m_metadataBytes; }

    std::array<tsdb::SeriesRef, 8> reportRefs{};

private:
    struct TextHash {
        using is_transparent = void;
        std::size_t operator()(std::string_view text) const;
    };
    /// Prefetches the entries of upcoming lines, which have left the CPU cache since the last scrape. An entry is fetched
    /// first, and its text and Tracked record a few lines later.
    void prefetchComingEntries() const
    {
        constexpr std::size_t entryDistance = 8, contentDistance = 4;
        if (m_position + entryDistance >= m_order.size())
            return;
        const Entry* far = m_order[m_position + entryDistance];
        __builtin_prefetch(reinterpret_cast<const char*>(far) - sizeof(std::string)); // its key
        __builtin_prefetch(far, 1);
        __builtin_prefetch(&far->follower, 1);
        const Entry* near = m_order[m_position + contentDistance];
        __builtin_prefetch(near->text->data());
        __builtin_prefetch(near->text->data() + near->text->size());
        __builtin_prefetch(near->tracked, 1);
    }
    Entry& insert(std::string_view text, Entry entry);
    KnownMetadata& metadataOf(std::string_view family);
    void forgetUnseen();

    // Never walked where the order could be seen.
    std::unordered_map<std::string, Entry, TextHash, std::equal_to<>> m_entries;
    std::unordered_map<std::uint64_t, std::unique_ptr<Tracked>> m_tracked;
    Entry m_before; ///< stands in front of the first line
    Entry* m_last = &m_before;
    /// The entries in line order, for prefetching. Those from `m_position` on are left over from earlier scrapes.
    std::vector<const Entry*> m_order;
    std::size_t m_position = 0;
    std::size_t m_seen = 0; ///< entries of this iteration
    std::vector<Tracked*> m_current, m_previous;
    std::map<std::string, KnownMetadata, std::less<>> m_metadata;
    std::map<std::string, KnownMetadata, std::less<>>::iterator m_lastFamily;
    std::size_t m_metadataBytes = 0;
    std::size_t m_familiesSeen = 0; ///< in this iteration
    std::uint64_t m_iteration = 1; ///< counts all ends
    std::uint64_t m_round = 1; ///< until 3.0 only those of bodies that were taken: a series is repeated within one
    std::size_t m_successful = 0;
};

} // namespace halab::prometheus
