#include "promql/go_math.h"

#include <bit>
#include <cmath>
#include <cstdint>
#include <limits>
#include <numbers>

namespace halab::promql {

namespace go_exponential {

constexpr double infinity = std::numeric_limits<double>::infinity();

// ln 2 in two parts, the first of which has so many zeros at its end that small multiples are exact.
constexpr double ln2High = 6.93147180369123816490e-01;
constexpr double ln2Low = 1.90821492927058770002e-10;

/// 2 atanh(s) / s − 2 for the logarithms; s² = z. FreeBSD's coefficients.
constexpr double series[] = {6.666666666666735130e-01, 3.999999999940941908e-01, 2.857142874366239149e-01,
    2.222219843214978396e-01, 1.818357216161805012e-01, 1.531383769920937332e-01, 1.479819860511658591e-01};

constexpr std::uint64_t mantissaMask = 0x000fffffffffffffULL;

/// A fraction times 2 to `exponent`, rounded where the processor's multiplications round.
double scaled(double fraction, std::int64_t exponent)
{
    constexpr std::int64_t bias = 0x3ff;
    auto biased = exponent + bias;
    if (biased >= 0x7ff)
        return infinity;
    if (biased > 0)
        return fraction * std::bit_cast<double>(static_cast<std::uint64_t>(biased) << 52);
    if (biased < -52)
        return 0;
    biased += bias - 1;
    return fraction * std::bit_cast<double>(static_cast<std::uint64_t>(biased) << 52) *
        std::bit_cast<double>(std::uint64_t{1} << 52);
}

/// log1p's argument as 2^k (1 + f), with what rounding 1 + x lost.
struct Reduced {
    int k = 1;
    double f = 0, lost = 0;
    std::uint64_t fraction = 1; ///< 0: f is below 2^-20
};

Reduced reduced(double x)
{
    constexpr double root2Less1 = 4.142135623730950488017e-01;
    constexpr double halfRoot2Less1 = -2.928932188134524755992e-01;
    constexpr std::uint64_t root2Mantissa = 0x0006a09e667f3bcdULL;
    Reduced out;
    if (std::fabs(x) < root2Less1 && x > halfRoot2Less1) {
        out.k = 0;
        out.f = x;
        return out;
    }
    double u = x;
    if (std::fabs(x) < 9007199254740992.0)
        u = 1.0 + x;
    out.fraction = std::bit_cast<std::uint64_t>(u);
    out.k = static_cast<int>(out.fraction >> 52) - 1023;
    if (std::fabs(x) < 9007199254740992.0)
        out.lost = (out.k > 0 ? 1.0 - (u - x) : x - (u - 1.0)) / u;
    out.fraction &= mantissaMask;
    if (out.fraction < root2Mantissa) {
        u = std::bit_cast<double>(out.fraction | 0x3ff0000000000000ULL);
    } else {
        ++out.k;
        u = std::bit_cast<double>(out.fraction | 0x3fe0000000000000ULL);
        out.fraction = (0x0010000000000000ULL - out.fraction) >> 2;
    }
    out.f = u - 1.0;
    return out;
}

} // namespace go_exponential

double goExp2(double x)
{
    if (std::isnan(x) || x >= 1024 || x < -1074)
        return std::isnan(x) ? x : x > 0 ? std::numeric_limits<double>::infinity() : 0;
    // x = whole + rest; the rest times ln 2 in two parts, whose power of e is a fraction of polynomials.
    const int whole = static_cast<int>(x > 0 ? x + 0.5 : x - 0.5);
    const double rest = x - whole;
    const double high = rest * 6.93147180369123816490e-01;
    const double low = -rest * 1.90821492927058770002e-10;
    const double r = high - low;
    const double t = r * r;
    const double c = r -
        t *
            (1.66666666666666657415e-01 +
                t *
                    (-2.77777777770155933842e-03 +
                        t *
                            (6.61375632143793436117e-05 +
                                t * (-1.65339022054652515390e-06 + t * 4.13813679705723846039e-08))));
    return std::ldexp(1 - ((low - (r * c) / (2 - c)) - high), whole);
}

double goExp(double x)
{
    using namespace go_exponential;
    if (std::isnan(x) || x == infinity)
        return x;
    if (x == -infinity)
        return 0;
    if (x > 7.09782712893384e+02)
        return infinity;
    if (x < -800)
        return 0;
    constexpr double upper = 0.69314718055966295651160180568695068359375;
    constexpr double lower = 0.28235290563031577122588448175013436025525412068e-12;
    const double k = std::nearbyint(std::numbers::log2e * x);
    // x − k ln 2, a sixteenth of it.
    double r = std::fma(-k, upper, x);
    r = std::fma(-k, lower, r);
    r *= 0.0625;
    constexpr double taylor[] = {1.9841269841269841270e-4, 1.3888888888888888889e-3, 8.3333333333333333333e-3,
        4.1666666666666666667e-2, 1.6666666666666666667e-1, 0.5, 1.0};
    double sum = 2.4801587301587301587e-5;
    for (const double coefficient : taylor)
        sum = std::fma(r, sum, coefficient);
    // e^r − 1, squared four times: (1 + y)² − 1 = y (y + 2).
    double y = r * sum;
    for (int i = 0; i < 3; ++i)
        y *= y + 2.0;
    return scaled(std::fma(y + 2.0, y, 1.0), static_cast<std::int64_t>(k));
}

double goLog(double x)
{
    using namespace go_exponential;
    if (x == 0)
        return -infinity;
    if (std::isnan(x) || x == infinity)
        return x;
    if (x < 0)
        return std::numeric_limits<double>::quiet_NaN();
    // Not std::frexp: a number below the normal ones is taken as it stands.
    const auto bits = std::bit_cast<std::uint64_t>(x);
    double fraction = std::bit_cast<double>((bits & mantissaMask) | 0x3fe0000000000000ULL);
    double k = static_cast<double>(static_cast<int>(bits >> 52) - 0x3fe);
    if (fraction <= 7.07106781186547524401e-01) {
        k -= 1;
        fraction *= 2;
    }
    const double f = fraction - 1;
    const double s = f / (2.0 + f);
    const double s2 = s * s;
    const double s4 = s2 * s2;
    const double odd = s2 * (series[0] + s4 * (series[2] + s4 * (series[4] + s4 * series[6])));
    const double even = s4 * (series[1] + s4 * (series[3] + s4 * series[5]));
    const double halfSquare = 0.5 * f * f;
    return k * ln2High - ((halfSquare - (s * (halfSquare + (odd + even)) + k * ln2Low)) - f);
}

double goLog1p(double x)
{
    using namespace go_exponential;
    if (x < -1 || std::isnan(x))
        return std::numeric_limits<double>::quiet_NaN();
    if (x == -1)
        return -infinity;
    if (x == infinity)
        return x;
    if (std::fabs(x) < 0x1p-54)
        return x;
    if (std::fabs(x) < 0x1p-29)
        return x - x * x * 0.5;
    const auto [whole, f, lost, fraction] = reduced(x);
    const double k = whole;
    const double halfSquare = 0.5 * f * f;
    if (fraction == 0) {
        if (f == 0)
            return whole == 0 ? 0 : k * ln2High + (lost + k * ln2Low);
        const double rest = halfSquare * (1.0 - 0.66666666666666666 * f);
        return whole == 0 ? f - rest : k * ln2High - ((rest - (k * ln2Low + lost)) - f);
    }
    const double s = f / (2.0 + f);
    const double z = s * s;
    double sum = series[6];
    for (int i = 5; i >= 0; --i)
        sum = series[i] + z * sum;
    const double rest = z * sum;
    if (whole == 0)
        return f - (halfSquare - s * (halfSquare + rest));
    return k * ln2High - ((halfSquare - (s * (halfSquare + rest) + (k * ln2Low + lost))) - f);
}

double goLog2(double x)
{
    int exponent = 0;
    const double fraction = std::frexp(x, &exponent);
    // Powers of two come out exactly.
    if (fraction == 0.5)
        return exponent - 1;
    return goLog(fraction) * std::numbers::log2e + exponent;
}

double goLog10(double x) { return goLog(x) * std::numbers::log10e; }

double goPow(double x, double y)
{
    // Special values are the same everywhere.
    if (y == 0 || x == 1 || x == 0 || !std::isfinite(x) || !std::isfinite(y) || std::fabs(y) >= 0x1p63)
        return std::pow(x, y);
    if (y == 1)
        return x;
    if (std::fabs(y) == 0.5)
        return y > 0 ? std::sqrt(x) : 1 / std::sqrt(x);
    double whole = 0;
    double part = std::modf(std::fabs(y), &whole);
    if (part != 0 && x < 0)
        return std::numeric_limits<double>::quiet_NaN();
    double mantissa = 1;
    int exponent = 0;
    if (part != 0) {
        if (part > 0.5) {
            part -= 1;
            whole += 1;
        }
        mantissa = goExp(part * goLog(x));
    }
    // The whole part by squaring, mantissa and exponent apart.
    int squareExponent = 0;
    double square = std::frexp(x, &squareExponent);
    for (auto i = static_cast<std::int64_t>(whole); i != 0; i >>= 1) {
        if (squareExponent < -4096 || squareExponent > 4096) {
            exponent += squareExponent;
            break;
        }
        if ((i & 1) != 0) {
            mantissa *= square;
            exponent += squareExponent;
        }
        square *= square;
        squareExponent *= 2;
        if (square < 0.5) {
            square += square;
            --squareExponent;
        }
    }
    if (y < 0) {
        mantissa = 1 / mantissa;
        exponent = -exponent;
    }
    return std::ldexp(mantissa, exponent);
}

} // namespace halab::promql
