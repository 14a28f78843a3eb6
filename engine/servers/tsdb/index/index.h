#pragma once

// The inverted index: which series carry which label values, and what a list of matchers selects.

#include "model/labels.h"
#include "model/matcher.h"
#include "tsdb/index/flat_index.h"
#include "tsdb/index/postings.h"
#include "tsdb/series_table.h"
#include "tsdb/statistics.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab::tsdb {

class Index {
public:
    /// The texts of values are those of the series' labels: the table must hold each series for as long as it is here.
    explicit Index(const SeriesTable& table) : m_table(table) {}

    void add(const MemorySeries& series);
    /// Before the series leave the table. In order of references.
    void remove(const Refs& refs);

    /// What all matchers accept; without a matcher everything.
    Refs select(const std::vector<model::Matcher>& matchers) const;

    /// Not sorted; good until a series comes or goes. Without the empty name, which the original keeps for "all series".
    std::vector<std::string_view> names() const;
    /// Sorted, and good as long. The order is remembered, so that only new values are sorted the next time.
    std::vector<std::string_view> values(std::string_view name) const;
    void statistics(HeadStatistics& out, std::size_t longest) const;
    std::size_t memory() const;

private:
    struct Value {
        std::string_view text; ///< in the labels of the first series that has it
        std::uint32_t hash = 0;
        PostingList postings;
    };
    struct Name {
        std::string text;
        std::vector<Value> values;
        FlatIndex byText; ///< of values
        std::vector<std::string_view> sorted; ///< the first ones of `values`, as many as were asked for last

        const Value* find(std::string_view value) const;
    };
    /// What a matcher takes part with.
    struct Lists {
        std::vector<RefSpan> lists;
        std::size_t total = 0;
        void add(const PostingList& postings);
    };
    class Selecting;

    std::uint32_t number(std::string_view name) const;
    const Name* find(std::string_view name) const;
    void removeEmpty(Name& name, const std::vector<std::uint32_t>& numbers);
    void removeName(std::uint32_t number);

    const SeriesTable& m_table;
    std::vector<std::unique_ptr<Name>> m_names;
    FlatIndex m_byName;
};

} // namespace halab::tsdb
