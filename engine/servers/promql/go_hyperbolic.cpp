#include "promql/go_math.h"

#include <cmath>
#include <limits>
#include <numbers>

namespace halab::promql {

namespace go_hyperbolic {

constexpr double notANumber = std::numeric_limits<double>::quiet_NaN();
constexpr double large = 0x1p28;
constexpr double nearZero = 0x1p-28;

} // namespace go_hyperbolic

double goSinh(double x)
{
    const double size = x < 0 ? -x : x; // −0 stays
    double y = 0;
    if (size > 21) {
        y = goExp(size) * 0.5;
    } else if (size > 0.5) {
        const double e = goExp(size);
        y = (e - 1 / e) * 0.5;
    } else { // Hart & Cheney 2029
        const double sq = size * size;
        y = (((-0.2630563213397497062819489e+2 * sq + -0.2894211355989563807284660366e+4) * sq +
                 -0.8991272022039509355398013511e+5) *
                    sq +
                -0.6307673640497716991184787251e+6) *
            size;
        y = y /
            (((sq + -0.173678953558233699533450911e+3) * sq + 0.1521517378790019070696485176e+5) * sq +
                -0.6307673640497716991212077277e+6);
    }
    return x < 0 ? -y : y;
}

double goCosh(double x)
{
    const double size = std::fabs(x);
    const double e = goExp(size);
    return size > 21 ? e * 0.5 : (e + 1 / e) * 0.5;
}

double goTanh(double x)
{
    constexpr double maxLog = 8.8029691931113054295988e+01; // of 2^127
    const double size = std::fabs(x);
    if (size > 0.5 * maxLog)
        return x < 0 ? -1 : 1;
    if (size >= 0.625) {
        const double y = 1 - 2 / (goExp(2 * size) + 1);
        return x < 0 ? -y : y;
    }
    if (x == 0)
        return x;
    const double s = x * x;
    return x +
        x * s * ((-9.64399179425052238628E-1 * s + -9.92877231001918586564E1) * s + -1.61468768441708447952E3) /
        (((s + 1.12811678491632931402E2) * s + 2.23548839060100448583E3) * s + 4.84406305325125486048E3);
}

double goAsinh(double x)
{
    using namespace go_hyperbolic;
    if (std::isnan(x) || std::isinf(x))
        return x;
    const double size = std::fabs(x);
    double y = size;
    if (size > large)
        y = goLog(size) + std::numbers::ln2;
    else if (size > 2)
        y = goLog(2 * size + 1 / (std::sqrt(size * size + 1) + size));
    else if (size >= nearZero)
        y = goLog1p(size + size * size / (1 + std::sqrt(1 + size * size)));
    return std::copysign(y, x);
}

double goAcosh(double x)
{
    using namespace go_hyperbolic;
    if (x < 1 || std::isnan(x))
        return notANumber;
    if (x == 1)
        return 0;
    if (x >= large)
        return goLog(x) + std::numbers::ln2;
    if (x > 2)
        return goLog(2 * x - 1 / (x + std::sqrt(x * x - 1)));
    const double t = x - 1;
    return goLog1p(t + std::sqrt(2 * t + t * t));
}

double goAtanh(double x)
{
    using namespace go_hyperbolic;
    if (x < -1 || x > 1 || std::isnan(x))
        return notANumber;
    if (std::fabs(x) == 1)
        return std::copysign(std::numeric_limits<double>::infinity(), x);
    const double size = std::fabs(x);
    double y = size;
    if (size >= 0.5)
        y = 0.5 * goLog1p((size + size) / (1 - size));
    else if (size >= nearZero) {
        const double twice = size + size;
        y = 0.5 * goLog1p(twice + twice * size / (1 - size));
    }
    return std::copysign(y, x);
}

} // namespace halab::promql
