#include "base/gotext.h"
#include "base/hash.h"
#include "promql/evaluation/label_parts.h"
#include "promql/evaluation/operators.h"

#include <algorithm>
#include <cmath>

// The limitk and limit_ratio aggregations, which return a subset of the elements unchanged. limitk selects the first k
// of each group. limit_ratio selects by a hash of the labels, so its choice is the same in every group and on every
// server.

namespace halab::promql {

namespace {

/// Hashes the labels to a value between 0 and 1. Each string is prefixed with its length, as Prometheus stores labels.
double labelHashFraction(const model::Labels& labels)
{
    constexpr std::size_t longLength = 255;
    std::string bytes;
    const auto append = [&](std::string_view text) {
        const auto size = text.size();
        bytes += static_cast<char>(std::min(size, longLength));
        for (int shift = 0; size >= longLength && shift < 24; shift += 8)
            bytes += static_cast<char>(size >> shift & 0xff);
        bytes += text;
    };
    for (const auto& [name, value] : labels) {
        append(name);
        append(value);
    }
    return static_cast<double>(xxh64(bytes)) / 18446744073709551615.0;
}

/// Clamps `ratio` to [-1, 1] and adds an annotation if that changes it. Returns an error for NaN.
Result<double> clampRatio(const AggregationContext& context, double ratio)
{
    if (std::isnan(ratio))
        return fail(ErrorKind::InvalidInput, "Ratio value NaN is NaN");
    const double capped = std::clamp(ratio, -1.0, 1.0);
    if (capped != ratio && context.annotations != nullptr)
        context.annotations->cappedRatio(ratio, capped, *context.node.parameter);
    return capped;
}

/// Applies PromQL's limitk at the evaluation step `step`. Keeps the first `k` samples of each aggregation group and
/// removes the others.
void keepFirstPerGroup(
    Block& block, const std::vector<std::uint32_t>& groupOf, std::size_t groupCount, std::size_t step, std::size_t k)
{
    std::vector<std::size_t> taken(groupCount);
    for (std::size_t i = 0; i < block.rows.size(); ++i)
        if (const auto& row = block.rows[i]; !isAbsent(block.at(row, step)) && ++taken[groupOf[i]] > k)
            block.cells(row)[step - row.first] = absentCell();
}

/// Keeps the elements at `step` whose hash fraction is below `ratio`. A negative ratio selects from the other end, so
/// that limit_ratio(0.1, x) and limit_ratio(-0.9, x) together give x.
void keepByRatio(Block& block, const std::vector<double>& hashFractions, std::size_t step, double ratio)
{
    for (std::size_t i = 0; i < block.rows.size(); ++i) {
        const bool isSelected = ratio >= 0 ? hashFractions[i] < ratio : hashFractions[i] >= 1 + ratio;
        if (const auto& row = block.rows[i]; !isSelected && !isAbsent(block.at(row, step)))
            block.cells(row)[step - row.first] = absentCell();
    }
}

} // namespace

Result<Block> aggregateSome(const AggregationContext& context, Block block)
{
    PartIndex index(LabelPart(context.node.grouping, !context.node.without, block.nameDropped));
    const auto groupOf = index.insert(block);
    const bool isLimitk = context.node.op == Token::Limitk;
    std::vector<double> hashFractions;
    if (!isLimitk)
        std::ranges::transform(block.rows, std::back_inserter(hashFractions),
            [&](const Row& row) { return labelHashFraction(block.metric(row)); });
    for (std::size_t step = 0; step < context.steps && !context.stop.isStopped(); ++step) {
        if (!block.hasElements(step))
            continue;
        const double parameter = context.parameter.numbers[step];
        if (isLimitk) {
            const auto k = elementsWanted(parameter);
            HALAB_TRY(k);
            keepFirstPerGroup(block, groupOf, index.size(), step, *k);
        } else {
            const auto ratio = clampRatio(context, parameter);
            HALAB_TRY(ratio);
            keepByRatio(block, hashFractions, step, *ratio);
        }
    }
    block.tidy();
    return block;
}

} // namespace halab::promql
