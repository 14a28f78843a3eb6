#include "promql/native/read_adjustments.h"

#include "promql/functions.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <ranges>
#include <string_view>
#include <utility>

namespace halab::promql::native {

namespace {

/// The parts of a histogram that a function needs.
enum class RequiredData { Unknown, CountAndSum, Buckets };

RequiredData requiredDataOf(const Expr& expr)
{
    static constexpr std::array<std::string_view, 3> statsFunctions{
        "histogram_avg", "histogram_count", "histogram_sum"};
    static constexpr std::array<std::string_view, 2> bucketFunctions{"histogram_fraction", "histogram_quantile"};
    const auto* call = expr.as<Call>();
    const auto name = call == nullptr ? std::string_view() : std::string_view(call->function->name);
    return std::ranges::contains(statsFunctions, name) ? RequiredData::CountAndSum
        : std::ranges::contains(bucketFunctions, name) ? RequiredData::Buckets
                                                       : RequiredData::Unknown;
}

FloatHistogram withoutBuckets(const FloatHistogram& histogram)
{
    FloatHistogram out;
    out.hint = histogram.hint;
    out.count = histogram.count;
    out.sum = histogram.sum;
    return out;
}

} // namespace

const VectorSelector* findStatsOnlySelector(const Expr& expr)
{
    // Each node is paired with what the nearest enclosing call needs. A call at the root counts only if it is
    // step-invariant.
    std::vector<std::pair<const Expr*, RequiredData>> stack{{&expr, RequiredData::Unknown}};
    while (!stack.empty()) {
        const auto [node, inherited] = stack.back();
        stack.pop_back();
        if (const auto* selector = node->as<VectorSelector>())
            return inherited == RequiredData::CountAndSum ? selector : nullptr;
        const auto required = node == &expr && !expr.stepInvariant ? RequiredData::Unknown : requiredDataOf(*node);
        const auto children = childrenOf(*node);
        for (const auto* child : std::views::reverse(children))
            stack.emplace_back(child->get(), required == RequiredData::Unknown ? inherited : required);
    }
    return nullptr;
}

void stripBuckets(HistogramStore& store, std::span<double> values)
{
    for (double& value : values)
        if (isBoxedHistogram(value))
            value = store.add(withoutBuckets(store.at(value)));
}

/// Replaces each histogram in `samples` with a copy without buckets. Some counter resets are visible only in the
/// buckets. Resets are therefore detected first and recorded in the copy's reset hint.
void stripBuckets(HistogramStore& store, std::vector<model::Sample>& samples)
{
    const FloatHistogram* previous = nullptr;
    for (auto& sample : samples) {
        if (!isBoxedHistogram(sample.v))
            continue;
        const FloatHistogram& histogram = store.at(sample.v);
        FloatHistogram counts = withoutBuckets(histogram);
        if (previous != nullptr && histogram.hint == CounterResetHint::Unknown)
            counts.hint =
                detectResetFromCounts(histogram, *previous) ? CounterResetHint::Reset : CounterResetHint::NotReset;
        sample.v = store.add(std::move(counts));
        previous = &histogram;
    }
}

void clearResetHints(HistogramStore& store, std::vector<model::Sample>& samples)
{
    for (auto& sample : samples) {
        if (!isBoxedHistogram(sample.v) || store.at(sample.v).hint == CounterResetHint::Gauge ||
            store.at(sample.v).hint == CounterResetHint::Unknown)
            continue;
        FloatHistogram histogram = store.at(sample.v);
        histogram.hint = CounterResetHint::Unknown;
        sample.v = store.add(std::move(histogram));
    }
}

void applyStorageHints(HistogramStore& store, std::vector<model::Sample>& samples)
{
    const FloatHistogram* previous = nullptr;
    std::pair<double, double> last{}; // the last original and adjusted value, so that repeats are stored once
    for (auto& sample : samples) {
        if (!isBoxedHistogram(sample.v)) {
            previous = nullptr;
            continue;
        }
        const FloatHistogram& histogram = store.at(sample.v);
        const bool continuesPrevious = previous != nullptr && previous->hint != CounterResetHint::Gauge &&
            histogram.schema == previous->schema && histogram.zeroThreshold == previous->zeroThreshold &&
            histogram.hint != CounterResetHint::Reset && !detectResetFromCounts(histogram, *previous);
        const CounterResetHint hint = histogram.hint == CounterResetHint::Gauge ? CounterResetHint::Gauge
            : continuesPrevious                                                 ? CounterResetHint::NotReset
                                                                                : CounterResetHint::Unknown;
        const double written = sample.v;
        const bool isRepeated = std::bit_cast<std::uint64_t>(written) == std::bit_cast<std::uint64_t>(last.first) &&
            store.at(last.second).hint == hint;
        if (isRepeated) {
            sample.v = last.second;
        } else if (hint != histogram.hint) {
            FloatHistogram adjusted = histogram;
            adjusted.hint = hint;
            sample.v = store.add(std::move(adjusted));
        }
        last = {written, sample.v};
        previous = &store.at(sample.v);
    }
}

} // namespace halab::promql::native
