#include "promql/native/selected.h"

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

namespace selected {

/// The parts of a histogram that a function needs.
enum class Wish { Unknown, Counts, Buckets };

Wish wishOf(const Expr& expr)
{
    static constexpr std::array<std::string_view, 3> counts{"histogram_avg", "histogram_count", "histogram_sum"};
    static constexpr std::array<std::string_view, 2> buckets{"histogram_fraction", "histogram_quantile"};
    const auto* call = expr.as<Call>();
    const auto name = call == nullptr ? std::string_view() : std::string_view(call->function->name);
    return std::ranges::find(counts, name) != counts.end()  ? Wish::Counts
        : std::ranges::find(buckets, name) != buckets.end() ? Wish::Buckets
                                                            : Wish::Unknown;
}

Histogram countsOf(const Histogram& histogram)
{
    Histogram out;
    out.hint = histogram.hint;
    out.count = histogram.count;
    out.sum = histogram.sum;
    return out;
}

} // namespace selected

const VectorSelector* countedAlone(const Expr& expr)
{
    using selected::Wish;
    // Each node is paired with what the nearest enclosing call needs. A call at the root counts only if it is
    // step-invariant.
    std::vector<std::pair<const Expr*, Wish>> open{{&expr, Wish::Unknown}};
    while (!open.empty()) {
        const auto [at, around] = open.back();
        open.pop_back();
        if (const auto* selector = at->as<VectorSelector>())
            return around == Wish::Counts ? selector : nullptr;
        const auto own = at == &expr && !expr.stepInvariant ? Wish::Unknown : selected::wishOf(*at);
        const auto children = childrenOf(*at);
        for (const auto* child : std::views::reverse(children))
            open.emplace_back(child->get(), own == Wish::Unknown ? around : own);
    }
    return nullptr;
}

void keepCounts(Store& store, std::span<double> values)
{
    for (double& value : values)
        if (isBox(value))
            value = store.add(selected::countsOf(store.at(value)));
}

/// A reset may be undetectable without the buckets, so it is recorded in the hint.
void keepCounts(Store& store, std::vector<model::Sample>& samples)
{
    const Histogram* previous = nullptr;
    for (auto& sample : samples) {
        if (!isBox(sample.v))
            continue;
        const Histogram& own = store.at(sample.v);
        Histogram counts = selected::countsOf(own);
        if (previous != nullptr && own.hint == Hint::Unknown)
            counts.hint = hasFallen(own, *previous) ? Hint::Reset : Hint::NotReset;
        sample.v = store.add(std::move(counts));
        previous = &own;
    }
}

void forgetHints(Store& store, std::vector<model::Sample>& samples)
{
    for (auto& sample : samples) {
        if (!isBox(sample.v) || store.at(sample.v).hint == Hint::Gauge || store.at(sample.v).hint == Hint::Unknown)
            continue;
        Histogram own = store.at(sample.v);
        own.hint = Hint::Unknown;
        sample.v = store.add(std::move(own));
    }
}

void settleHints(Store& store, std::vector<model::Sample>& samples)
{
    const Histogram* previous = nullptr;
    std::pair<double, double> last{}; // the last original and adjusted value, so that repeats are stored once
    for (auto& sample : samples) {
        if (!isBox(sample.v)) {
            previous = nullptr;
            continue;
        }
        const Histogram& own = store.at(sample.v);
        const bool follows = previous != nullptr && previous->hint != Hint::Gauge && own.schema == previous->schema &&
            own.zeroThreshold == previous->zeroThreshold && own.hint != Hint::Reset && !hasFallen(own, *previous);
        const Hint hint = own.hint == Hint::Gauge ? Hint::Gauge : follows ? Hint::NotReset : Hint::Unknown;
        const double written = sample.v;
        const bool isRepeated = std::bit_cast<std::uint64_t>(written) == std::bit_cast<std::uint64_t>(last.first) &&
            store.at(last.second).hint == hint;
        if (isRepeated) {
            sample.v = last.second;
        } else if (hint != own.hint) {
            Histogram settled = own;
            settled.hint = hint;
            sample.v = store.add(std::move(settled));
        }
        last = {written, sample.v};
        previous = &store.at(sample.v);
    }
}

} // namespace halab::promql::native
