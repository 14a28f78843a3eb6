#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/series.h"
#include "support/registry.h"

#include <QtTest>

#include <array>
#include <cmath>
#include <map>
#include <random>

// A range query gives at each step what an instant query gives then. The engine evaluates whole ranges a series at a
// time, so this is no matter of course: random expressions over random series are asked both ways.

using namespace halab;

namespace {

constexpr std::int64_t step = 20'000;

class Generator {
public:
    explicit Generator(unsigned seed)
        : m_random(seed)
    {
    }

    int below(int bound) { return static_cast<int>(m_random() % static_cast<unsigned>(bound)); }
    template <std::size_t n>
    std::string one(const std::array<const char*, n>& of)
    {
        return of[static_cast<std::size_t>(below(n))];
    }

    void fill(tsdb::Head& head)
    {
        auto appender = head.appender();
        for (int i = 0; i < 12; ++i) {
            const auto labels = model::Labels::from(
                {{"__name__", i % 3 == 0 ? "b" : "a"}, {"g", i % 2 == 0 ? "x" : "y"}, {"i", std::to_string(i / 3)}});
            double v = below(50);
            for (int k = 0; k < 90; ++k) {
                v = below(20) == 0 ? 0 : v + below(10);
                if (below(8) != 0)
                    appender.append(0, labels, k * 15'000 + below(300), below(30) == 0 ? model::staleNaN() : v);
            }
        }
        QVERIFY(appender.commit());
    }

    std::string vector(int depth)
    {
        if (depth == 0)
            return selector();
        const auto inner = [&] { return vector(depth - 1); };
        switch (below(8)) {
        case 0:
            return one(std::array{
                       "rate", "increase", "changes", "avg_over_time", "last_over_time", "deriv", "absent_over_time"}) +
                "(" + range(depth) + ")";
        case 1:
            return one(std::array{"sum", "avg", "max", "count", "stddev", "group"}) +
                one(std::array{"", " by (g)", " without (i)"}) + "(" + inner() + ")";
        case 2:
            return "(" + inner() + " " + one(std::array{"+", "*", "/", ">", "== bool", "atan2"}) + " 3)";
        case 3:
            return "(" + inner() + one(std::array{" and ", " or ", " unless ", " unless on (g) "}) + inner() + ")";
        case 4:
            return "(" + inner() + one(std::array{" / on (g, i) ", " > ", " - ignoring (g) group_left () "}) + inner() +
                ")";
        case 5:
            return "topk" + one(std::array{"", " by (g)"}) + "(2, " + inner() + ")";
        case 6:
            return one(std::array{"abs", "absent", "timestamp", "minute", "-"}) + "(" + inner() + ")";
        default:
            return "label_replace(" + inner() + ", \"g\", \"$1\", \"i\", \"([01])\")";
        }
    }

private:
    std::string selector()
    {
        return one(std::array{"a", "b", "a{g=\"x\"}", "{__name__=~\"a|b\"}", "a{i!=\"1\"}", "nothing"}) +
            one(std::array{"", "", "", " offset 1m", " @ 400", " offset -30s"});
    }
    std::string range(int depth)
    {
        if (below(3) == 0)
            return "(" + vector(depth - 1) + ")[2m:" + one(std::array{"", "20s", "17s"}) + "]";
        return one(std::array{"a", "b", "a{g=\"y\"}"}) + one(std::array{"[1m]", "[200s]", "[5m]"}) +
            one(std::array{"", "", " offset 40s", " @ 500"});
    }

    std::mt19937 m_random;
};

bool isSame(double a, double b)
{
    // Sums of several series may be taken in another order, because ranges know series that an instant does not.
    return (std::isnan(a) && std::isnan(b)) || a == b ||
        std::fabs(a - b) <= 1e-9 * std::max(std::fabs(a), std::fabs(b));
}

} // namespace

class RangeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRangeIsItsInstants()
    {
        bool isGiven = false;
        const auto asked = qEnvironmentVariable("HALAB_SEED").toUInt(&isGiven);
        const unsigned seed = isGiven ? asked : 1;
        Generator generator(seed);
        tsdb::Head head;
        generator.fill(head);
        int compared = 0;
        for (int round = 0; round < 300; ++round) {
            const auto text = generator.vector(1 + generator.below(3));
            if (compare(head, text, 300'000 + generator.below(60) * 7000, seed))
                ++compared;
            if (QTest::currentTestFailed())
                return;
        }
        QVERIFY2(compared > 100, qPrintable(QString("seed %1: only %2 without an error").arg(seed).arg(compared)));
    }

private:
    /// False if the range query fails, which it does if any of its steps would.
    static bool compare(const tsdb::Head& head, const std::string& text, std::int64_t start, unsigned seed)
    {
        const auto expr = promql::parseExpr(text, promql::Semantics::v2_42);
        const auto where = QString("seed %1: %2 from %3").arg(seed).arg(QString::fromStdString(text)).arg(start);
        [&] { QVERIFY2(expr, qPrintable(where + ": " + QString::fromStdString(expr ? "" : expr.error().message))); }();
        if (!expr)
            return false;
        const promql::Engine engine({.semantics = promql::Semantics::v2_42});
        const auto range = engine.range(head, **expr, start, start + 9 * step, step);
        if (!range)
            return false;
        std::map<std::int64_t, std::map<std::string, double>> byTime;
        for (const auto& series : *range)
            for (const auto& point : series.points)
                byTime[point.t][series.metric.toString()] = point.v;
        for (auto t = start; t <= start + 9 * step; t += step) {
            const auto instant = engine.instant(head, **expr, t);
            const auto at = where + " at " + QString::number(t);
            [&] { QVERIFY2(instant, qPrintable(at)); }();
            if (!instant)
                return false;
            const auto& vector = std::get<promql::Vector>(*instant);
            [&] { QVERIFY2(vector.size() == byTime[t].size(), qPrintable(at)); }();
            for (const auto& sample : vector) {
                const auto found = byTime[t].find(sample.metric.toString());
                const bool same = found != byTime[t].end() && isSame(found->second, sample.point.v);
                [&] { QVERIFY2(same, qPrintable(at + " " + QString::fromStdString(sample.metric.toString()))); }();
            }
        }
        return true;
    }
};

HALAB_TEST(RangeTest, "range")
#include "range_test.moc"
