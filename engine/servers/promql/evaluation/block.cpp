#include "promql/evaluation/block.h"

#include <algorithm>
#include <unordered_map>

namespace halab::promql {

namespace block_rows {

/// Brings a row to the cells that have values; false if there are none.
bool trim(Row& row, const std::vector<double>& values)
{
    while (row.count > 0 && isAbsent(values[row.at])) {
        ++row.at;
        ++row.first;
        --row.count;
    }
    while (row.count > 0 && isAbsent(values[row.at + row.count - 1]))
        --row.count;
    return row.count > 0;
}

bool oneName(const std::vector<Row>& rows)
{
    if (rows.empty())
        return true;
    const auto name = rows.front().metric.get(model::metricNameLabel);
    return std::all_of(
        rows.begin() + 1, rows.end(), [&](const Row& row) { return row.metric.get(model::metricNameLabel) == name; });
}

} // namespace block_rows

Block Block::scalar(std::vector<double> values)
{
    Block block;
    block.values = std::move(values);
    block.rows.push_back({{}, 0, static_cast<std::uint32_t>(block.values.size()), 0});
    block.distinct = true;
    return block;
}

void Block::append(model::Labels metric, std::span<const double> cells)
{
    auto first = cells.begin();
    auto last = cells.end();
    while (first != last && isAbsent(*first))
        ++first;
    while (first != last && isAbsent(*(last - 1)))
        --last;
    if (first == last)
        return;
    rows.push_back({std::move(metric), static_cast<std::uint32_t>(first - cells.begin()),
        static_cast<std::uint32_t>(last - first), values.size()});
    values.insert(values.end(), first, last);
}

void Block::tidy()
{
    std::erase_if(rows, [this](Row& row) { return !block_rows::trim(row, values); });
}

model::Labels Block::metric(const Row& row) const
{
    if (!nameDropped)
        return row.metric;
    auto metric = row.metric;
    metric.remove(model::metricNameLabel);
    return metric;
}

void Block::dropNames()
{
    if (nameDropped)
        return;
    distinct = distinct && block_rows::oneName(rows);
    nameDropped = true;
}

void Block::settleNames()
{
    if (!nameDropped)
        return;
    for (auto& row : rows)
        row.metric.remove(model::metricNameLabel);
    nameDropped = false;
}

Status Block::merge()
{
    if (distinct || rows.size() < 2)
        return {};
    settleNames();
    struct Hash {
        std::size_t operator()(const model::Labels* labels) const { return labels->hash(); }
    };
    struct Equal {
        bool operator()(const model::Labels* a, const model::Labels* b) const { return *a == *b; }
    };
    std::unordered_map<const model::Labels*, std::size_t, Hash, Equal> known(rows.size() * 2);
    std::size_t kept = 0;
    for (auto& row : rows) {
        const auto found = known.find(&row.metric);
        if (found == known.end()) {
            if (&rows[kept] != &row)
                rows[kept] = std::move(row);
            known.emplace(&rows[kept].metric, kept);
            ++kept;
            continue;
        }
        // Side by side in a new place.
        auto& other = rows[found->second];
        const auto first = std::min(row.first, other.first);
        const auto end = std::max(row.first + row.count, other.first + other.count);
        std::vector<double> cells(end - first, absentCell());
        std::copy_n(
            values.begin() + static_cast<std::ptrdiff_t>(other.at), other.count, cells.begin() + (other.first - first));
        for (std::size_t i = 0; i < row.count; ++i) {
            const double cell = values[row.at + i];
            auto& target = cells[row.first - first + i];
            if (isAbsent(cell))
                continue;
            if (!isAbsent(target))
                return sameLabelset();
            target = cell;
        }
        other.first = first;
        other.count = end - first;
        other.at = values.size();
        values.insert(values.end(), cells.begin(), cells.end());
    }
    rows.resize(kept);
    distinct = true;
    return {};
}

bool Block::hasElements(std::size_t step) const
{
    return std::any_of(rows.begin(), rows.end(), [&](const Row& row) { return !isAbsent(at(row, step)); });
}

std::size_t Block::samples() const
{
    std::size_t count = 0;
    for (const auto& row : rows)
        for (const double cell : cells(row))
            count += isAbsent(cell) ? 0 : 1;
    return count;
}

void Block::countSamples(std::span<std::uint64_t> counts) const
{
    for (const auto& row : rows) {
        auto* count = counts.data() + row.first;
        for (const double cell : cells(row))
            *count++ += isAbsent(cell) ? 0 : 1;
    }
}

std::unexpected<Error> sameLabelset()
{
    return fail(ErrorKind::InvalidInput, "vector cannot contain metrics with the same labelset");
}

} // namespace halab::promql
