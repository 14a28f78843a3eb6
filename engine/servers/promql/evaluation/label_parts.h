#pragma once

// Parts of label sets: what an aggregation groups by, and what the two sides of an operator meet by.

#include "model/labels.h"
#include "promql/evaluation/block.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace halab::promql {

/// Which labels count.
class LabelPart {
public:
    /// The named ones alone, or all but the named ones and the metric name. `nameDropped`: the sets' metric names are
    /// not there, even if they are asked for.
    LabelPart(std::vector<std::string> names, bool only, bool nameDropped);
    /// All but the named ones; the metric name counts too.
    static LabelPart withName(std::vector<std::string> names);

    /// Bytes that are equal for sets whose parts are equal.
    void key(const model::Labels& labels, std::string& out) const;
    model::Labels of(const model::Labels& labels) const;
    bool isEmpty() const { return m_only && m_names.empty(); }

private:
    bool counts(std::string_view name) const;

    std::vector<std::string> m_names; ///< sorted
    bool m_only;
};

/// Numbers parts in the order in which they are first met.
class PartIndex {
public:
    explicit PartIndex(LabelPart part)
        : m_part(std::move(part))
    {
    }

    static constexpr std::uint32_t none = 0xffffffff;

    /// A new number if it is unknown.
    std::uint32_t insert(const model::Labels& labels);
    /// `none` if it is unknown.
    std::uint32_t find(const model::Labels& labels);
    std::uint32_t size() const { return m_size; }
    /// For all rows.
    std::vector<std::uint32_t> insert(const Block& block);

    const LabelPart& part() const { return m_part; }

private:
    LabelPart m_part;
    std::unordered_map<std::string, std::uint32_t> m_numbers;
    std::string m_key;
    std::uint32_t m_size = 0;
};

} // namespace halab::promql
