#include "promql/go_math.h"

#include <bit>
#include <cmath>
#include <cstdint>
#include <limits>
#include <numbers>

// Sines and their kin. The polynomials are those of Cephes by Stephen L. Moshier.

namespace halab::promql {

namespace go_trigonometry {

constexpr double pi = std::numbers::pi;
constexpr double notANumber = std::numeric_limits<double>::quiet_NaN();

/// The octant (even, modulo 8) of an angle above 0 and the rest, at most π/4 away from it.
struct Octant {
    std::uint64_t number = 0;
    double rest = 0;
};

/// 4/π as 64 bit digits, the first of which stands before the point.
constexpr std::uint64_t fourOverPi[] = {0x0000000000000001, 0x45f306dc9c882a53, 0xf84eafa3ea69bb81, 0xb6c52b3278872083,
    0xfca2c757bd778ac3, 0x6e48dc74849ba5c0, 0x0c925dd413a32439, 0xfc3bd63962534e7d, 0xd1046bea5d768909,
    0xd338e04d68befc82, 0x7323ac7306a673e9, 0x3908bf177bf25076, 0x3ff12fffbc0b301f, 0xde5e2316b414da3e,
    0xda6cfd9e4f96136e, 0x9e8c7ecd3cbfd45a, 0xea4f758fd7cbe2f6, 0x7a0e73ef14a525d4, 0xd7f6bf623f1aba10,
    0xac06608df8f6d757};

/// Sixty-four bits of 4/π from a bit on.
std::uint64_t digitsFrom(unsigned bit)
{
    const auto digit = bit / 64;
    const auto shift = bit % 64;
    return shift == 0 ? fourOverPi[digit] : (fourOverPi[digit] << shift) | (fourOverPi[digit + 1] >> (64 - shift));
}

/// Payne and Hanek: only those digits of 4/π are multiplied that matter modulo 8.
Octant octantOfHuge(double x)
{
    __extension__ using Wide = unsigned __int128;
    auto bits = std::bit_cast<std::uint64_t>(x);
    const int exponent = static_cast<int>(bits >> 52) - 1023 - 52;
    bits = (bits & 0x000fffffffffffffULL) | 0x0010000000000000ULL;
    const auto from = static_cast<unsigned>(exponent + 61);
    const Wide low = static_cast<Wide>(digitsFrom(from + 128)) * bits;
    const Wide middle = static_cast<Wide>(digitsFrom(from + 64)) * bits;
    const Wide product = (static_cast<Wide>(digitsFrom(from) * bits) << 64) + middle + (low >> 64);
    auto high = static_cast<std::uint64_t>(product >> 64);
    const auto rest = static_cast<std::uint64_t>(product);
    Octant octant{high >> 61, 0};
    high = (high << 3) | (rest >> 61);
    const auto zeros = static_cast<unsigned>(std::countl_zero(high));
    const auto scale = static_cast<std::uint64_t>(1023 - (zeros + 1));
    high = (zeros + 1 < 64 ? high << (zeros + 1) : 0) | (rest >> (64 - (zeros + 1)));
    octant.rest = std::bit_cast<double>((high >> 12) | (scale << 52));
    if ((octant.number & 1) == 1) {
        octant.number = (octant.number + 1) & 7;
        octant.rest -= 1;
    }
    octant.rest *= pi / 4;
    return octant;
}

Octant octantOf(double x)
{
    if (x >= 0x1p29)
        return octantOfHuge(x);
    auto number = static_cast<std::uint64_t>(x * (4 / pi));
    auto turns = static_cast<double>(number);
    if ((number & 1) == 1) {
        ++number;
        ++turns;
    }
    // π/4 in three parts, for more digits than a number has.
    return {number & 7,
        ((x - turns * 7.85398125648498535156e-1) - turns * 3.77489470793079817668e-8) -
            turns * 2.69515142907905952645e-15};
}

double sinePolynomial(double z)
{
    const double zz = z * z;
    return z +
        z * zz *
        ((((((1.58962301576546568060e-10 * zz) + -2.50507477628578072866e-8) * zz + 2.75573136213857245213e-6) * zz +
              -1.98412698295895385996e-4) *
                 zz +
             8.33333333332211858878e-3) *
                zz +
            -1.66666666666666307295e-1);
}

double cosinePolynomial(double z)
{
    const double zz = z * z;
    return 1.0 - 0.5 * zz +
        zz * zz *
        ((((((-1.13585365213876817300e-11 * zz) + 2.08757008419747316778e-9) * zz + -2.75573141792967388112e-7) * zz +
              2.48015872888517045348e-5) *
                 zz +
             -1.38888888888730564116e-3) *
                zz +
            4.16666666666665929218e-2);
}

/// atan for 0 … 0.66.
double arcPolynomial(double x)
{
    double z = x * x;
    z = z *
        ((((-8.750608600031904122785e-01 * z + -1.615753718733365076637e+01) * z + -7.500855792314704667340e+01) * z +
             -1.228866684490136173410e+02) *
                z +
            -6.485021904942025371773e+01) /
        (((((z + 2.485846490142306297962e+01) * z + 1.650270098316988542046e+02) * z + 4.328810604912902668951e+02) *
                 z +
             4.853903996359136964868e+02) *
                z +
            1.945506571482613964425e+02);
    return x * z + x;
}

double positiveArc(double x)
{
    constexpr double moreBits = 6.123233995736765886130e-17; // π/2 less its double
    constexpr double tangentOf3PiOver8 = 2.41421356237309504880;
    if (x <= 0.66)
        return arcPolynomial(x);
    if (x > tangentOf3PiOver8)
        return pi / 2 - arcPolynomial(1 / x) + moreBits;
    return pi / 4 + arcPolynomial((x - 1) / (x + 1)) + 0.5 * moreBits;
}

} // namespace go_trigonometry

double goSin(double x)
{
    using namespace go_trigonometry;
    if (x == 0 || std::isnan(x))
        return x;
    if (std::isinf(x))
        return notANumber;
    auto [octant, rest] = octantOf(std::fabs(x));
    const bool negative = (x < 0) != (octant > 3);
    octant &= 3;
    const double y = octant == 1 || octant == 2 ? cosinePolynomial(rest) : sinePolynomial(rest);
    return negative ? -y : y;
}

double goCos(double x)
{
    using namespace go_trigonometry;
    if (std::isnan(x) || std::isinf(x))
        return notANumber;
    auto [octant, rest] = octantOf(std::fabs(x));
    bool negative = octant > 3;
    octant &= 3;
    if (octant > 1)
        negative = !negative;
    const double y = octant == 1 || octant == 2 ? sinePolynomial(rest) : cosinePolynomial(rest);
    return negative ? -y : y;
}

double goTan(double x)
{
    using namespace go_trigonometry;
    if (x == 0 || std::isnan(x))
        return x;
    if (std::isinf(x))
        return notANumber;
    const auto [octant, z] = octantOf(std::fabs(x));
    const double zz = z * z;
    double y = z;
    if (zz > 1e-14)
        y = z +
            z *
                (zz * (((-1.30936939181383777646e4 * zz) + 1.15351664838587416140e6) * zz + -1.79565251976484877988e7) /
                    ((((zz + 1.36812963470692954678e4) * zz + -1.32089234440210967447e6) * zz +
                         2.50083801823357915839e7) *
                            zz +
                        -5.38695755929454629881e7));
    if ((octant & 2) == 2)
        y = -1 / y;
    return x < 0 ? -y : y;
}

double goAtan(double x)
{
    using namespace go_trigonometry;
    if (x == 0)
        return x;
    return x > 0 ? positiveArc(x) : -positiveArc(-x);
}

double goAsin(double x)
{
    using namespace go_trigonometry;
    if (x == 0)
        return x;
    const double size = std::fabs(x);
    if (!(size <= 1))
        return notANumber;
    const double other = std::sqrt(1 - size * size);
    const double arc = size > 0.7 ? pi / 2 - positiveArc(other / size) : positiveArc(size / other);
    return x < 0 ? -arc : arc;
}

double goAcos(double x) { return go_trigonometry::pi / 2 - goAsin(x); }

double goAtan2(double y, double x)
{
    if (std::isnan(x) || std::isnan(y) || x == 0 || y == 0 || std::isinf(x) || std::isinf(y))
        return std::atan2(y, x); // these are the same everywhere
    const double q = goAtan(y / x);
    if (x >= 0)
        return q;
    return q <= 0 ? q + go_trigonometry::pi : q - go_trigonometry::pi;
}

} // namespace halab::promql
