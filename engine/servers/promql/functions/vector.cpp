#include "base/text.h"
#include "promql/functions.h"
#include "promql/go_sort.h"

#include <algorithm>
#include <cmath>
#include <limits>

// Functions of a vector as a whole: absent, scalar, vector, sort, sort_by_label.

namespace halab::promql {

namespace vector_family {

/// How many elements there are at each step.
std::vector<std::uint64_t> elements(const Block& block, std::size_t steps)
{
    std::vector<std::uint64_t> counts(steps);
    block.countSamples(counts);
    return counts;
}

Result<Block> absent(BlockCall& call)
{
    const auto counts = elements(call.vector(0), call.grid.steps);
    std::vector<double> cells(call.grid.steps, absentCell());
    for (std::size_t step = 0; step < cells.size(); ++step)
        if (counts[step] == 0)
            cells[step] = 1;
    Block block;
    block.append(absentLabels(unwrapParens(*call.call.arguments[0])), cells);
    block.distinct = true;
    return block;
}

Result<Block> toScalar(BlockCall& call)
{
    const auto& block = call.vector(0);
    const auto counts = elements(block, call.grid.steps);
    std::vector<double> cells(call.grid.steps, std::numeric_limits<double>::quiet_NaN());
    for (const auto& row : block.rows) {
        std::size_t step = row.first;
        for (const double v : block.cells(row)) {
            if (!isAbsent(v) && counts[step] == 1)
                cells[step] = v;
            ++step;
        }
    }
    return Block::scalar(std::move(cells));
}

/// info() is the evaluator's: it selects series of its own.
Result<Block> noBody(BlockCall&) { return Block{}; }

Result<Block> toVector(BlockCall& call) { return std::move(call.vector(0)); }

/// Only an instant query shows the order.
template <bool descending>
Result<Block> sortByValue(BlockCall& call)
{
    auto block = std::move(call.vector(0));
    if (call.grid.steps > 1)
        return block;
    goSort(block.rows, [&](const Row& left, const Row& right) {
        const double a = block.values[left.at];
        const double b = block.values[right.at];
        return std::isnan(b) || (descending ? b < a : b > a); // NaN is last, both ways
    });
    return block;
}

/// Takes the digits, or what is none, off the front of a text.
std::string_view takeRun(std::string_view& text)
{
    constexpr std::string_view digits = "0123456789";
    const bool isNumber = digits.find(text.front()) != std::string_view::npos;
    const auto run = text.substr(0, isNumber ? text.find_first_not_of(digits) : text.find_first_of(digits));
    text.remove_prefix(run.size());
    return run;
}

/// As people count: x2 before x10. Like the original's it says no where one text is empty, whichever it is.
bool isNaturallyLess(std::string_view a, std::string_view b)
{
    while (!a.empty() && !b.empty()) {
        const auto left = takeRun(a);
        const auto right = takeRun(b);
        const auto leftNumber = parseWholeNumber<std::int64_t>(left);
        const auto rightNumber = parseWholeNumber<std::int64_t>(right);
        const bool areNumbers = leftNumber && rightNumber;
        if (areNumbers ? leftNumber != rightNumber : left != right)
            return areNumbers ? leftNumber < rightNumber : left < right;
        if (a.empty())
            return true;
    }
    return false;
}

/// By the labels that are named; where these are equal, by all.
template <bool descending>
Result<Block> sortByLabel(BlockCall& call)
{
    auto block = std::move(call.vector(0));
    if (call.grid.steps > 1)
        return block;
    block.settleNames();
    goSort(block.rows, [&](const Row& left, const Row& right) {
        for (std::size_t i = 1; i < call.arguments.size(); ++i) {
            const auto a = left.metric.get(call.text(i));
            const auto b = right.metric.get(call.text(i));
            if (a != b)
                return isNaturallyLess(a, b) != descending;
        }
        return descending ? right.metric < left.metric : left.metric < right.metric;
    });
    return block;
}

} // namespace vector_family

std::vector<Function> vectorFunctions()
{
    using namespace vector_family;
    using enum ValueType;
    return {
        {"absent", {Vector}, 0, Vector, absent},
        {"scalar", {Vector}, 0, Scalar, toScalar},
        {"vector", {Scalar}, 0, Vector, toVector},
        {"info", {Vector, Vector}, 1, Vector, noBody, 300, 1000, true},
        {"sort", {Vector}, 0, Vector, sortByValue<false>},
        {"sort_desc", {Vector}, 0, Vector, sortByValue<true>},
        {"sort_by_label", {Vector, String}, -1, Vector, sortByLabel<false>, 249, 1000, true},
        {"sort_by_label_desc", {Vector, String}, -1, Vector, sortByLabel<true>, 249, 1000, true},
    };
}

} // namespace halab::promql
