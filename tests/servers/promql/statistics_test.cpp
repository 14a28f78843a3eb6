#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/series.h"
#include "support/registry.h"

#include <QtTest>

// What `stats=all` tells of samples, and the limit that is counted the same way. The figures are those of Prometheus
// 2.42 over the same series.

using namespace halab;

namespace {

constexpr std::int64_t begin = 1'000'000;
constexpr std::int64_t end = begin + 39 * 15'000;

/// Series of forty samples.
void fill(tsdb::Head& head, int series = 5)
{
    auto appender = head.appender();
    for (int i = 0; i < series; ++i)
        for (int k = 0; k < 40; ++k)
            appender.append(
                0, model::Labels::from({{"__name__", "x"}, {"i", std::to_string(i)}}), begin + k * 15'000, k + i);
    QVERIFY(appender.commit());
}

Result<promql::Query> prepared(const promql::Engine& engine, const tsdb::Head& head, bool range, const QString& text)
{
    const auto expr = promql::parseExpr(text.toStdString(), promql::Semantics::v2_42).value();
    return range ? engine.prepareRange(head, expr, begin + 300'000, end, 60'000)
                 : engine.prepareInstant(head, expr, end);
}

std::string text(const promql::QueryValue& value)
{
    std::string out;
    for (const auto& [metric, points] : std::get<promql::Matrix>(value)) {
        out += "\n" + metric.toString();
        for (const auto& [t, v] : points)
            out += " " + std::to_string(t) + ":" + std::to_string(v);
    }
    return out;
}

} // namespace

class StatisticsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void samplesAreCounted_data()
    {
        QTest::addColumn<bool>("range");
        QTest::addColumn<QString>("expr");
        QTest::addColumn<int>("total");
        QTest::addColumn<int>("peak");
        const auto row = [](bool range, const char* expr, int total, int peak) {
            QTest::addRow("%s %s", range ? "range" : "instant", expr) << range << QString(expr) << total << peak;
        };
        row(false, "1", 0, 1);
        row(false, "x", 5, 5);
        row(false, "sum(x)", 5, 11); // the selector's, the same as the aggregation's input, and the result
        row(false, "rate(x[5m])", 105, 26); // one window at a time is held
        row(false, "x + x", 10, 25);
        row(false, "x[5m]", 105, 105);
        row(false, "x[5m:1m]", 25, 25);
        row(false, "max_over_time(x[5m:1m])", 25, 35);
        row(false, "sum_over_time(rate(x[2m])[5m:1m])", 25, 35); // what the subquery's selectors read does not count
        row(false, "topk(2, x)", 5, 14);
        row(false, "timestamp(x)", 5, 10);
        row(false, "x @ 1100", 5, 5);
        row(true, "1", 0, 5);
        row(true, "x", 25, 25);
        row(true, "sum(x)", 25, 35);
        row(true, "rate(x[5m])", 525, 46);
        row(true, "x + x", 50, 85);
        row(true, "max_over_time(x[5m:1m])", 125, 80);
        row(true, "sum(x @ 1100)", 25, 11); // evaluated once, counted at each step
        row(true, "x - x @ start()", 50, 85);
        row(true, "rate(x[1m] @ 1200)", 100, 25);
        row(true, "-x", 25, 25);
    }
    void samplesAreCounted()
    {
        QFETCH(bool, range);
        QFETCH(QString, expr);
        QFETCH(int, total);
        QFETCH(int, peak);
        tsdb::Head head;
        fill(head);
        promql::EngineOptions options{.semantics = promql::Semantics::v2_42};
        options.perStepStatistics = true;
        const promql::Engine engine(options);
        auto query = prepared(engine, head, range, expr);
        QVERIFY(query && query->run(promql::StopFlag()));
        const auto& samples = query->statistics().samples;
        QCOMPARE(samples.totalQueryable, total);
        QCOMPARE(samples.peak, peak);
        std::int64_t sum = 0;
        for (const auto& step : samples.perStep)
            sum += step.samples;
        QCOMPARE(sum, total);
        QCOMPARE(samples.perStep.size(), std::size_t(range ? 5 : 1));
    }

    void theLimitIsThePeak_data() { samplesAreCounted_data(); }
    void theLimitIsThePeak()
    {
        QFETCH(bool, range);
        QFETCH(QString, expr);
        QFETCH(int, peak);
        tsdb::Head head;
        fill(head);
        for (const int limit : {peak, peak - 1}) {
            promql::EngineOptions options{.semantics = promql::Semantics::v2_42};
            options.samplesMax = static_cast<std::size_t>(limit);
            const promql::Engine engine(options);
            const auto value = prepared(engine, head, range, expr)->run(promql::StopFlag());
            QCOMPARE(value.has_value(), limit == peak);
            if (!value)
                QCOMPARE(value.error().message,
                    std::string("query processing would load too many samples into memory in query execution"));
        }
    }

    /// Many series are shared among the cores, but not where samples are counted by step.
    void sharingChangesNothing()
    {
        tsdb::Head head;
        fill(head, 700);
        promql::EngineOptions options{.semantics = promql::Semantics::v2_42};
        const auto ask = [&](promql::QueryStatistics::Samples& samples) -> std::string {
            const auto expr = promql::parseExpr("sum by (i) (rate(x[1m]))", options.semantics).value();
            auto query = promql::Engine(options).prepareRange(head, expr, begin, end, 5'000);
            const auto value = query->run(promql::StopFlag());
            samples = query->statistics().samples;
            return value ? text(*value) : value.error().message;
        };
        promql::QueryStatistics::Samples shared, alone;
        const auto answer = ask(shared);
        options.perStepStatistics = true;
        QCOMPARE(answer, ask(alone));
        QVERIFY(answer.size() > 700);
        QCOMPARE(shared.totalQueryable, alone.totalQueryable);
        QCOMPARE(shared.peak, alone.peak);
        for (const bool isByStep : {true, false}) {
            options.perStepStatistics = isByStep;
            options.samplesMax = static_cast<std::size_t>(alone.peak / 3);
            QCOMPARE(ask(shared),
                std::string("query processing would load too many samples into memory in query execution"));
        }
    }

    void timesAreMeasuredByTheGivenStopwatch()
    {
        tsdb::Head head;
        fill(head);
        promql::EngineOptions options{.semantics = promql::Semantics::v2_42};
        auto now = std::make_shared<Duration>();
        options.stopwatch = [now] { return *now += std::chrono::milliseconds(1); };
        const promql::Engine engine(options);
        auto query = prepared(engine, head, true, "sum(x)");
        QVERIFY(query->run(promql::StopFlag()));
        const auto& timings = query->statistics().timings;
        QVERIFY(timings.queryPreparation.count() > 0);
        QVERIFY(timings.resultSort.count() > 0);
        QVERIFY(timings.evalTotal >= timings.innerEval + timings.resultSort + timings.queryPreparation);
        QVERIFY(timings.execTotal >= timings.evalTotal);
        QCOMPARE(timings.execQueue.count(), std::int64_t(0)); // its owner's to fill in
    }
};

HALAB_TEST(StatisticsTest, "statistics")
#include "statistics_test.moc"
