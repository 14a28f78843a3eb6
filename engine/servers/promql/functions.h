#pragma once

// The functions of PromQL: their signatures, and how one is called. One family a file in functions/
// Source: Prometheus 2.42 promql/functions.go and promql/parser/functions.go.

#include "promql/annotations.h"
#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/evaluation/block.h"

#include <cmath>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::promql {

/// The samples that a range selector gives of one series at one step.
struct Window {
    std::span<const model::Sample> points; ///< never empty; no staleness markers
    std::int64_t start = 0, end = 0;       ///< milliseconds
    std::int64_t range = 0;                ///< milliseconds
    std::int64_t t = 0;                    ///< of the evaluation, milliseconds
    std::span<const double> numbers;       ///< the scalar arguments at this step
    const Semantics& semantics;
};

/// Of one window. False: nothing.
using WindowBody = bool (*)(const Window& window, double& result);
/// Whether the scalar arguments are acceptable; asked when a window has a point.
using WindowCheck = Status (*)(std::span<const double> numbers);

/// One call over all steps.
struct BlockCall {
    const Call& call;
    std::vector<Block>& arguments; ///< may be used up; empty for texts
    const Grid& grid;
    const Semantics& semantics;
    const StopFlag& stop; ///< once it stops the call anything may be given
    Annotations* annotations; ///< null where a version has none

    double number(std::size_t i, std::size_t step) const { return arguments[i].values[step]; }
    Block& vector(std::size_t i) const { return arguments[i]; }
    const std::string& text(std::size_t i) const;
};

/// Elements with equal labels in the result are found by who calls.
using BlockBody = Result<Block> (*)(BlockCall& call);

struct FunctionBody {
    FunctionBody(BlockBody body) : block(body) {}
    FunctionBody(WindowBody body, WindowCheck numbers = nullptr) : window(body), check(numbers) {}

    BlockBody block = nullptr;
    WindowBody window = nullptr; ///< of functions with a range vector
    WindowCheck check = nullptr;
};

struct Function {
    std::string name;
    std::vector<ValueType> argumentTypes;
    int variadic = 0; ///< how many more than argumentTypes.size() − 1 are allowed; −1: any number
    ValueType returnType = ValueType::Vector;
    FunctionBody body;
    int since = 0; ///< the version that brought it, 305 for 3.5
    int until = 1000; ///< the first version without it
    bool isExperimental = false; ///< to be switched on
    int stableSince = 1000; ///< the first version in which an experimental one needs no switch

    bool isKnown(const Semantics& semantics) const { return since <= semantics.number && semantics.number < until; }
    bool needsSwitch(const Semantics& semantics) const { return isExperimental && semantics.number < stableSince; }
};

/// Null if no version has one of this name (names are case-sensitive).
const Function* findFunction(std::string_view name);

/// All, sorted by name.
const std::vector<Function>& allFunctions();

/// The families; each gives its part of the table.
std::vector<Function> counterFunctions();
std::vector<Function> overTimeFunctions();
std::vector<Function> mathFunctions();
std::vector<Function> labelFunctions();
std::vector<Function> timeFunctions();
std::vector<Function> histogramFunctions();
std::vector<Function> vectorFunctions();

// Shared by the families.

/// Whether an expression may name a label so. Later any text of UTF-8 will do.
bool isLabelName(std::string_view name, const Semantics& semantics);

/// Linear interpolation on rank q × (n−1); NaN counts as smallest. `values` is reordered.
double quantile(double q, std::vector<double>& values);

/// What the movement between the first and the last sample of a window is multiplied with, to stand for all of it.
double extrapolationOf(const Window& window, bool perSecond);

/// The labels that `absent` and `absent_over_time` can know from a selector.
model::Labels absentLabels(const Expr& argument);

/// Kahan's summation with Neumaier's improvement.
struct KahanSum {
    double sum = 0;
    double compensation = 0;

    /// Forgets what was lost before it became infinite.
    void addHolding(double increment)
    {
        add(increment);
        if (std::isinf(sum))
            compensation = 0;
    }
    void add(double increment)
    {
        const double total = sum + increment;
        // The smaller of the two loses digits; they are kept aside.
        if (std::fabs(sum) >= std::fabs(increment))
            compensation += (sum - total) + increment;
        else
            compensation += (increment - total) + sum;
        sum = total;
    }
    double value() const { return sum + compensation; }
    /// For sums that may become infinite, whose compensation is then not a number.
    double guarded() const { return std::isinf(sum) ? sum : sum + compensation; }
};

/// The mean as 3.x takes it. If the sum overflows, it is built up step by step.
struct CompensatedMean {
    KahanSum sum;
    double count = 0;
    bool incremental = false;

    void add(double v)
    {
        ++count;
        if (!incremental) {
            KahanSum next = sum;
            next.add(v);
            if (count == 1 || !std::isinf(next.sum) || std::isinf(sum.sum) || std::isinf(v)) {
                sum = next;
                return;
            }
            incremental = true;
            sum.sum /= count - 1;
            sum.compensation /= count - 1;
        }
        const double q = (count - 1) / count;
        KahanSum next{q * sum.sum, q * sum.compensation};
        next.add(v / count);
        sum = next;
    }
    double mean() const
    {
        if (incremental)
            return sum.guarded();
        return std::isinf(sum.sum) ? sum.sum / count : sum.sum / count + sum.compensation / count;
    }
};

} // namespace halab::promql
