#include "base/gotext.h"
#include "promql/ast.h"
#include "promql/engine.h"
#include "support/registry.h"

#include <QtTest>

#include <bit>
#include <cmath>

// Go computes its own sines and logarithms, whose last digit often is not the C library's; answers are compared as
// texts, so that the last digit counts. The expected texts are answers of Prometheus 2.42 on amd64.

using namespace halab;

class GoMathTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void functions_data()
    {
        QTest::addColumn<QString>("expr");
        QTest::addColumn<double>("expected");
        const auto row = [](const char* expr, double expected) { QTest::newRow(expr) << QString(expr) << expected; };
        row("exp(vector(-7.25))", 0.000710174388842549);
        row("exp(vector(0.3))", 1.3498588075760032);
        row("exp(vector(-50.123))", 1.7055234047242045e-22);
        row("ln(vector(1.5))", 0.4054651081081644);
        row("ln(vector(1e22))", 50.65687204586901);
        row("ln(vector(5e-324))", -709.0895657128241); // wrong, and so in Go: below the normal numbers
        row("log2(vector(0.1))", -3.321928094887362);
        row("log2(vector(5e-324))", -1074);
        row("log10(vector(2.5))", 0.3979400086720376);
        row("log10(vector(20))", 1.301029995663981);
        row("log10(vector(5e-324))", -307.9536855642528);
        row("sin(vector(20))", 0.9129452507276277);
        row("sin(vector(1e6))", -0.34999350217129294);
        row("sin(vector(1e22))", -0.8522008497671889);
        row("cos(vector(2.5))", -0.8011436155469337);
        row("cos(vector(1e22))", 0.5232147853951389);
        row("cos(vector(-50.123))", 0.9898665355772768);
        row("tan(vector(20))", 2.2371609442247427);
        row("tan(vector(0.3))", 0.30933624960962325);
        row("asin(vector(0.999))", 1.5260712396261635);
        row("acos(vector(0.999))", 0.044725087168733024);
        row("atan(vector(1.5))", 0.982793723247329);
        row("sinh(vector(-0.74))", -0.8094107994866653);
        row("sinh(vector(0.3))", 0.3045202934471426);
        row("sinh(vector(20))", 242582597.70489514);
        row("cosh(vector(0.1))", 1.0050041680558035);
        row("cosh(vector(-50.123))", 2.931651354739712e+21);
        row("tanh(vector(0.1))", 0.09966799462495582);
        row("tanh(vector(-7.25))", -0.9999989913051835);
        row("asinh(vector(-7.25))", -2.678871313462426);
        row("asinh(vector(1e22))", 51.350019226428955);
        row("acosh(vector(1.5))", 0.9624236501192069);
        row("atanh(vector(-0.74))", -0.9504793805965235);
        row("vector(1.1 ^ 2.7)", 1.293481584348763);
        row("vector(0.3 ^ -1.7)", 7.7427255770661);
        row("vector(7.5 ^ 0.37)", 2.10752467202892);
        row("vector(2 ^ 1023.5)", 1.2711610061536462e+308);
        row("vector((-3) ^ 3)", -27);
        row("vector(1.1 atan2 2.7)", 0.3868757177310281);
        row("vector(0.3 atan2 -1.7)", 2.9669204545815533);
        // Dates of what is no date: Go's integers wrap.
        row("hour(vector(Inf))", 15);
        row("month(vector(Inf))", 12);
        row("year(vector(-Inf))", 292277026596);
        row("day_of_week(vector(NaN))", 0);
        row("year(vector(1e17))", 3168875820);
        row("day_of_year(vector(-1e12))", 95);
        row("days_in_month(vector(1e18))", 31);
    }
    void functions()
    {
        QFETCH(QString, expr);
        QFETCH(double, expected);
        const tsdb::Head head;
        const auto value =
            promql::Engine({.semantics = promql::Semantics::v2_42})
                .instant(head, *promql::parseExpr(expr.toStdString(), promql::Semantics::v2_42).value(), 0)
                .value();
        const double got = std::get<promql::Vector>(value).front().point.v;
        QVERIFY2(std::bit_cast<std::uint64_t>(got) == std::bit_cast<std::uint64_t>(expected),
            qPrintable(QString::fromStdString(goFormatG(got))));
    }
};

HALAB_TEST(GoMathTest, "go_math")
#include "go_math_test.moc"
