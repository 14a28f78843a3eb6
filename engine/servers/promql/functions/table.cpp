#include "promql/functions.h"

#include "base/gotext.h"
#include "promql/go_sort.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>
#include <set>

namespace halab::promql {

const std::vector<Function>& allFunctions()
{
    static const std::vector<Function> table = [] {
        std::vector<Function> all;
        for (auto family : {counterFunctions, overTimeFunctions, mathFunctions, labelFunctions, timeFunctions,
                 histogramFunctions, vectorFunctions}) {
            auto functions = family();
            std::move(functions.begin(), functions.end(), std::back_inserter(all));
        }
        std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.name < b.name; });
        return all;
    }();
    return table;
}

const Function* findFunction(std::string_view name)
{
    const auto& table = allFunctions();
    const auto found = std::lower_bound(
        table.begin(), table.end(), name, [](const Function& f, std::string_view wanted) { return f.name < wanted; });
    return found != table.end() && found->name == name ? &*found : nullptr;
}

const std::string& BlockCall::text(std::size_t i) const
{
    return unwrapParens(*call.arguments[i]).as<StringLiteral>()->value;
}

bool isLabelName(std::string_view name, const Semantics& semantics)
{
    return semantics.allowsUtf8LabelNames ? !name.empty() && isValidUtf8(name) : model::isValidLabelName(name);
}

double quantile(double q, std::vector<double>& values)
{
    if (values.empty() || std::isnan(q))
        return std::numeric_limits<double>::quiet_NaN();
    if (q < 0)
        return -std::numeric_limits<double>::infinity();
    if (q > 1)
        return std::numeric_limits<double>::infinity();
    if (std::any_of(values.begin(), values.end(), [](double v) { return v == 0 && std::signbit(v); })) {
        // Of zeros of both signs, which are equal, the original's sort decides which is taken.
        goSort(values, [](double a, double b) { return std::isnan(a) || a < b; });
    } else {
        const auto numbers = std::partition(values.begin(), values.end(), [](double v) { return std::isnan(v); });
        std::sort(numbers, values.end());
    }
    const auto count = static_cast<double>(values.size());
    const double rank = q * (count - 1);
    const double lower = std::max(0.0, std::floor(rank));
    const double upper = std::min(count - 1, lower + 1);
    const double weight = rank - std::floor(rank);
    return values[static_cast<std::size_t>(lower)] * (1 - weight) + values[static_cast<std::size_t>(upper)] * weight;
}

model::Labels absentLabels(const Expr& argument)
{
    const auto* selector = argument.as<VectorSelector>();
    if (const auto* matrix = argument.as<MatrixSelector>())
        selector = matrix->selector->as<VectorSelector>();
    model::Labels labels;
    if (selector == nullptr)
        return labels;
    std::set<std::string> seen;
    for (const auto& matcher : selector->matchers) {
        if (matcher.name() == model::metricNameLabel)
            continue;
        // A label that is asked for twice, or not for equality, is not known.
        if (matcher.type() == model::Matcher::Type::Equal && seen.insert(matcher.name()).second)
            labels.set(matcher.name(), matcher.value());
        else
            labels.remove(matcher.name());
    }
    return labels;
}

} // namespace halab::promql
