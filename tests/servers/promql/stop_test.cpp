#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/series.h"
#include "support/registry.h"

#include <QtTest>

#include <ctime>
#include <thread>

// A query that is prepared belongs to who has it: it runs on another thread while the head goes on, and stops when it
// is told to.

using namespace halab;

namespace {

/// It is at work for minutes if it is let.
constexpr char endless[] = "sum_over_time(quantile_over_time(0.5, x[200s])[200s:1ms])";

promql::ExprPtr parsed(const char* text) { return promql::parseExpr(text, promql::Semantics::v2_42).value(); }

void fill(tsdb::Head& head, int series, int samples)
{
    auto appender = head.appender();
    for (int i = 0; i < series; ++i) {
        const auto labels = model::Labels::from({{"__name__", "x"}, {"i", std::to_string(i)}});
        for (int k = 0; k < samples; ++k)
            appender.append(0, labels, k * 1000, i + k);
    }
    QVERIFY(appender.commit());
}

/// Stops the query once it is at work. The processor time from the stop to the end of the run, in seconds: a busy
/// machine does not add to it.
double stopAtWork(promql::Query& query, promql::StopFlag::Reason reason, std::string& message)
{
    constexpr std::clock_t someWork = CLOCKS_PER_SEC / 20;
    const auto begun = std::clock();
    promql::StopFlag stop;
    std::clock_t ended = 0;
    std::thread runner([&] {
        const auto value = query.run(stop);
        ended = std::clock();
        message = value ? "ran to its end" : value.error().message;
    });
    const bool isAtWork = QTest::qWaitFor([&] { return std::clock() - begun >= someWork; }, 60'000);
    const auto told = std::clock();
    stop.stop(reason);
    runner.join();
    if (!isAtWork)
        message = "it did not get to work: " + message;
    return double(ended - told) / CLOCKS_PER_SEC;
}

} // namespace

class StopTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aHeavyQueryStops_data()
    {
        QTest::addColumn<QString>("expr");
        for (const char* expr : {endless, "x * on (i) group_left x",
                 "quantile(0.9, x)", "topk(5, x)", "sum by (i) (rate(x[100s]))", "sort(x) or x",
                 "max_over_time((x * 2)[30s:1ms])", "label_replace(x, \"j\", \"$1\", \"i\", \"(.*)\")",
                 "histogram_quantile(0.5, x)", "count_values(\"v\", x)"})
            QTest::newRow(expr) << QString(expr);
    }
    void aHeavyQueryStops()
    {
        QFETCH(QString, expr);
        tsdb::Head head;
        fill(head, 50, 300);
        const promql::Engine engine({.semantics = promql::Semantics::v2_42, .samplesMax = 2'000'000'000});
        // The second part keeps a quick machine from finishing before the stop.
        const auto text = "(" + expr.toStdString() + ") or " + endless;
        auto query = engine.prepareRange(head, parsed(text.c_str()), 0, 300'000, 1);
        QVERIFY(query);
        std::string message;
        const auto needed = stopAtWork(*query, promql::StopFlag::Reason::Cancelled, message);
        QCOMPARE(message, std::string("query was canceled in expression evaluation"));
        QVERIFY2(needed < 2, qPrintable(QString("%1 s").arg(needed)));
    }

    void aTimeoutHasItsOwnWords()
    {
        tsdb::Head head;
        fill(head, 5, 10);
        auto query = promql::Engine({.semantics = promql::Semantics::v2_42}).prepareInstant(head, parsed("x"), 5000);
        promql::StopFlag stop;
        stop.stop(promql::StopFlag::Reason::Timeout);
        stop.stop(promql::StopFlag::Reason::Cancelled); // too late: the first reason stays
        const auto value = query->run(stop);
        QVERIFY(!value);
        QCOMPARE(value.error().message, std::string("query timed out in expression evaluation"));
        QVERIFY(value.error().kind == ErrorKind::Timeout);
    }

    void aDetachedQueryDoesNotSeeTheHeadChange()
    {
        tsdb::Head head;
        fill(head, 200, 500);
        const promql::Engine engine({.semantics = promql::Semantics::v2_42});
        const auto expr = parsed("sum(sum_over_time(x[10000s]))");
        const auto expected = std::get<promql::Vector>(engine.instant(head, *expr, 500'000).value()).front().point.v;
        for (int round = 0; round < 5; ++round) {
            auto query = engine.prepareInstant(head, expr, 500'000);
            QVERIFY(query);
            double got = 0;
            std::thread runner(
                [&] { got = std::get<promql::Vector>(query->run(promql::StopFlag()).value()).front().point.v; });
            // Meanwhile samples are added to the chunks that are being read, series come, and others go.
            for (int k = 0; k < 50; ++k) {
                auto appender = head.appender();
                for (int i = 0; i < 200; ++i)
                    appender.append(0, model::Labels::from({{"__name__", "x"}, {"i", std::to_string(i)}}),
                        1'000'000 + round * 100'000 + k * 1000, 1);
                appender.append(0, model::Labels::from({{"__name__", "x"}, {"new", std::to_string(k + round * 50)}}),
                    1'000'000 + round * 100'000, 1);
                QVERIFY(appender.commit());
            }
            runner.join();
            QCOMPARE(got, expected);
        }
    }

    void theCostTellsLargeFromSmall()
    {
        tsdb::Head head;
        fill(head, 100, 300);
        const promql::Engine engine({.semantics = promql::Semantics::v2_42});
        const auto cost = [&](const char* text, std::int64_t steps) {
            return engine.prepareRange(head, parsed(text), 100'000, 100'000 + (steps - 1) * 1000, 1000)->cost();
        };
        QVERIFY(cost("1 + 1", 1) < 10);
        QVERIFY(cost("x{i=\"1\"}", 1) < cost("x", 1));
        QVERIFY(cost("x", 1) < cost("rate(x[1m])", 1));
        QVERIFY(cost("rate(x[1m])", 1) < cost("rate(x[1m])", 1000));
        QVERIFY(cost("x", 1) < cost("max_over_time(x[1h:1ms])", 1));
    }
};

HALAB_TEST(StopTest, "stop")
#include "stop_test.moc"
