#include "promql/functions.h"
#include "promql/go_math.h"

#include <cmath>
#include <numbers>

// Functions of each value by itself.

namespace halab::promql {

namespace math_family {

template <double (*f)(double)>
Result<Block> each(BlockCall& call)
{
    auto block = std::move(call.vector(0));
    mapCells(block, call.stop, [](double v, std::size_t) { return f(v); });
    block.dropNames();
    return block;
}

/// Go's math.Min and math.Max: NaN wins over everything but the one infinity, and −0 is below +0.
double goMinimum(double a, double b)
{
    const double infinity = std::numeric_limits<double>::infinity();
    if (a == -infinity || b == -infinity)
        return -infinity;
    if (std::isnan(a) || std::isnan(b))
        return std::numeric_limits<double>::quiet_NaN();
    if (a == 0 && b == 0)
        return std::signbit(a) ? a : b;
    return a < b ? a : b;
}

double goMaximum(double a, double b) { return -goMinimum(-a, -b); }

double sign(double v) { return v < 0 ? -1 : v > 0 ? 1 : v; }
double degrees(double v) { return v * 180 / std::numbers::pi; }
double radians(double v) { return v * std::numbers::pi / 180; }

template <class F>
Result<Block> eachWithNumbers(BlockCall& call, F f)
{
    auto block = std::move(call.vector(0));
    mapCells(block, call.stop, f);
    block.dropNames();
    return block;
}

Result<Block> clamp(BlockCall& call)
{
    auto block = eachWithNumbers(call, [&](double v, std::size_t step) {
        const double low = call.number(1, step);
        const double high = call.number(2, step);
        return high < low ? absentCell() : goMaximum(low, goMinimum(high, v));
    });
    block->tidy();
    return block;
}

Result<Block> clampMax(BlockCall& call)
{
    return eachWithNumbers(call, [&](double v, std::size_t step) { return goMinimum(call.number(1, step), v); });
}

Result<Block> clampMin(BlockCall& call)
{
    return eachWithNumbers(call, [&](double v, std::size_t step) { return goMaximum(call.number(1, step), v); });
}

Result<Block> round(BlockCall& call)
{
    const bool toNearest = call.arguments.size() > 1;
    return eachWithNumbers(call, [&](double v, std::size_t step) {
        // The inverse, because 1/0.1 is exact and 0.1 is not.
        const double inverse = 1 / (toNearest ? call.number(1, step) : 1);
        return std::floor(v * inverse + 0.5) / inverse;
    });
}

Result<Block> pi(BlockCall& call) { return Block::scalar(std::vector<double>(call.grid.steps, std::numbers::pi)); }

} // namespace math_family

std::vector<Function> mathFunctions()
{
    using namespace math_family;
    using enum ValueType;
    return {
        {"abs", {Vector}, 0, Vector, each<std::fabs>},
        {"ceil", {Vector}, 0, Vector, each<std::ceil>},
        {"floor", {Vector}, 0, Vector, each<std::floor>},
        {"exp", {Vector}, 0, Vector, each<goExp>},
        {"sqrt", {Vector}, 0, Vector, each<std::sqrt>},
        {"ln", {Vector}, 0, Vector, each<goLog>},
        {"log2", {Vector}, 0, Vector, each<goLog2>},
        {"log10", {Vector}, 0, Vector, each<goLog10>},
        {"sin", {Vector}, 0, Vector, each<goSin>},
        {"cos", {Vector}, 0, Vector, each<goCos>},
        {"tan", {Vector}, 0, Vector, each<goTan>},
        {"asin", {Vector}, 0, Vector, each<goAsin>},
        {"acos", {Vector}, 0, Vector, each<goAcos>},
        {"atan", {Vector}, 0, Vector, each<goAtan>},
        {"sinh", {Vector}, 0, Vector, each<goSinh>},
        {"cosh", {Vector}, 0, Vector, each<goCosh>},
        {"tanh", {Vector}, 0, Vector, each<goTanh>},
        {"asinh", {Vector}, 0, Vector, each<goAsinh>},
        {"acosh", {Vector}, 0, Vector, each<goAcosh>},
        {"atanh", {Vector}, 0, Vector, each<goAtanh>},
        {"sgn", {Vector}, 0, Vector, each<sign>},
        {"deg", {Vector}, 0, Vector, each<degrees>},
        {"rad", {Vector}, 0, Vector, each<radians>},
        {"clamp", {Vector, Scalar, Scalar}, 0, Vector, clamp},
        {"clamp_max", {Vector, Scalar}, 0, Vector, clampMax},
        {"clamp_min", {Vector, Scalar}, 0, Vector, clampMin},
        {"round", {Vector, Scalar}, 1, Vector, round},
        {"pi", {}, 0, Scalar, pi},
    };
}

} // namespace halab::promql
