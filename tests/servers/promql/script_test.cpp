#include "promql_script/at_rewrite.h"
#include "promql_script/compare.h"
#include "promql_script/runner.h"

#include "promql/engine.h"
#include "support/registry.h"

#include <cmath>
#include <limits>

using namespace halab;
using namespace halab::promql;

/// The runner of test scripts. A runner is only worth something if it fails: most cases here are wrong scripts.
class ScriptTest : public QObject {
    Q_OBJECT

    static constexpr const char* samples = "load 1m\n  v{a=\"b\"} 1 2 3\n  w 5\n\n";

private Q_SLOTS:
    void says_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<int>("passed");
        QTest::addColumn<QString>("failure"); ///< line and the beginning of what is said; empty = none
        const auto row = [](const char* name, const std::string& script, int passed, const char* failure) {
            QTest::newRow(name) << QString::fromStdString(script) << passed << failure;
        };
        const std::string s = samples;
        row("a vector", s + "eval instant at 1m v\n  v{a=\"b\"} 2", 1, "");
        row("a wrong value", s + "eval instant at 1m v\n  v{a=\"b\"} 3", 0, "5: v at 60s");
        row("a wrong label", s + "eval instant at 1m v\n  v{a=\"c\"} 2", 0, "5: v at 60s");
        row("one too many", s + "eval instant at 1m v\n  v{a=\"b\"} 2\n  v 1", 0, "5: v at 60s");
        row("one too few", s + "eval instant at 1m {__name__!=\"\"}\n  w 5", 0, "5: {__name__");
        row("something instead of nothing", s + "eval instant at 1m v\n", 0, "5: v at 60s");
        row("the later line counts", s + "eval instant at 1m w\n  w 4\n  w 5", 1, "");
        row("a scalar", "eval instant at 0 1 + 1\n  2", 1, "");
        row("a wrong scalar", "eval instant at 0 1 + 1\n  3", 0, "1: 1 + 1 at 0s");
        row("a scalar is no vector", "eval instant at 0 2\n  {} 2", 0, "1: 2 at 0s");
        row("a vector is no scalar", "eval instant at 0 vector(2)\n  2", 0, "1: vector(2) at 0s");
        row("order", s + "eval_ordered instant at 0 sort({__name__!=\"\"})\n  v{a=\"b\"} 1\n  w 5", 1, "");
        row("wrong order", s + "eval_ordered instant at 0 sort({__name__!=\"\"})\n  w 5\n  v{a=\"b\"} 1", 0, "5: sort(");
        row("must fail, and does", s + "eval_fail instant at 0 v + on() {__name__!=\"\"}", 1, "");
        row("must fail, and does not", s + "eval_fail instant at 0 v", 0, "5: v at 0s");
        row("fails for another reason", s + "eval_fail instant at 0 topk(NaN, v)\n  expected_fail_message no", 0, "5: topk");
        row("fails as said", s + "eval_fail instant at 0 topk(NaN, v)\n  expected_fail_regexp ^Scalar value", 1, "");
        row("fails as expected", s + "eval instant at 0 topk(NaN, v)\n  expect fail msg: Scalar value NaN overflows int64", 1, "");
        row("a bad pattern", s + "eval_fail instant at 0 topk(NaN, v)\n  expected_fail_regexp (", 0, "6: invalid regexp");
        row("a result that cannot be", s + "eval_fail instant at 0 topk(NaN, v)\n  v 1", 1, "");
        row("fails unexpectedly", s + "eval instant at 0 topk(NaN, v)\n", 0, "5: topk");
        row("a string", "eval instant at 0 \"a\"\n  expect string 'a'", 1, "");
        row("another string", "eval instant at 0 \"a\"\n  expect string 'b'", 0, "1: \"a\"");
        row("a range vector", s + "eval instant at 2m v[1m]\n expect range vector from 1m to 2m step 1m\n v{a=\"b\"} 2 3", 1, "");
        row("another range vector", s + "eval instant at 2m v[1m]\n expect range vector from 0 to 2m step 1m\n v{a=\"b\"} 2 3", 0, "5: v[1m]");
        row("which ends where it is evaluated", s + "eval instant at 9m v[1m]\n expect range vector from 0 to 1m step 1m\n v{a=\"b\"} 1 2", 1, "");
        row("the bounds of an instant", s + "eval instant at 2m v @ start() + v @ end()\n  {a=\"b\"} 6", 1, "");
        row("no warnings", s + "eval instant at 0 quantile(2, v)\n  expect no_warn\n  expect no_info\n  {} Inf", 1, "");
        row("2.42 does not warn", s + "eval instant at 0 quantile(2, v)\n  expect warn\n  {} Inf", 1, "");
        row("to warn and not", s + "eval instant at 0 v\n  expect warn\n  expect no_warn\n", 0, "7: there cannot be");
        row("lines of Windows", "load 1m\r\n\tv 1\r\n\r\neval instant at 0 v\r\n\tv 1\r\n", 1, "");
        row("a range", s + "eval range from 0 to 2m step 1m v\n  v{a=\"b\"} 1 2 3", 1, "");
        row("a gap in it", s + "eval range from 0 to 2m step 1m v != 2\n  v{a=\"b\"} 1 _ 3", 1, "");
        row("a gap too few", s + "eval range from 0 to 2m step 1m v != 2\n  v{a=\"b\"} 1 2 3", 0, "5: v != 2 from 0s to 120s step 60s");
        row("clear", s + "clear\neval instant at 0 v\n", 1, "");
        row("not what was loaded over", s + "load 1m\n  v{a=\"b\"} 7\n", 0, "5: load: out of order sample");
        row("loaded behind", s + "load 1m\n  v{a=\"b\"} _x3 9\n\neval instant at 3m v\n  v{a=\"b\"} 9", 1, "");
        row("no command", "nonsense 1", 0, "1: invalid command");
        row("no expression", "eval instant at 0 v{", 0, "1: 1:3: parse error: unexpected end of input inside braces");
        row("no time is the epoch", s + "eval instant v\n  v{a=\"b\"} 1", 1, "");
        row("no kind", "eval v", 0, "1: invalid evaluation command");
        row("no span", "load 5\n  v 1", 0, "1: invalid duration \"5\"");
        row("no series", "load 5m\n  v 1\n  v{ 1", 0, "3: 1:4: parse error");
        row("two values for an instant", s + "eval instant at 1m v\n  v{a=\"b\"} 2 3", 0, "6: an instant has exactly one value");
        row("native histograms", "load 1m\n  v {{schema:0}}", 0, "2: native histograms are not supported");
        row("what stands beside one", "load 1m\n  v {{schema:0}}\n  w 2\n\neval instant at 0 w\n  w 2", 1, "2: native hist");
        row("braces in a label", "load 1m\n  v{a=\"{{b}}\"} 1\n\neval instant at 0 v\n  v{a=\"{{b}}\"} 1", 1, "");
        row("the rest goes on", "load_with_nhcb 1m\n  v 1\n\neval instant at 0 1\n  1", 1, "1: native histograms are not supported");
        row("comments within", "load 1m\n  # one\n  v 1\n  # two\n  w 2\n\neval instant at 0 w\n  # so it is\n  w 2", 1, "");
        row("no empty line needed", "load 1m\n  v 1\neval instant at 0 v\n  v 1\nclear\neval instant at 0 v", 2, "");
    }
    void says()
    {
        QFETCH(QString, script);
        QFETCH(int, passed);
        QFETCH(QString, failure);
        const auto outcome = script::run(script.toStdString());
        QStringList failures;
        for (const auto& one : outcome.failures)
            failures << QString::number(one.line) + ": " + QString::fromStdString(one.what);
        QCOMPARE(static_cast<int>(outcome.passed), passed);
        QCOMPARE(failures.size(), failure.isEmpty() ? 0 : 1);
        QVERIFY2(failure.isEmpty() || failures.front().startsWith(failure), qPrintable(failures.join("\n")));
    }

    void nailsExpressionsToATime_data()
    {
        QTest::addColumn<QString>("expr");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* expr, const char* expected) { QTest::newRow(expr) << expr << expected; };
        row("a + rate(b[5m] offset 1m)", "a @ 100.000 + rate(b[5m] @ 100.000 offset 1m)");
        row("a @ 5 + b @ start()", "a @ 5.000 + b @ 100.000");
        // A subquery has a time then, and what is inside moves with its steps.
        row("sum_over_time(a[5m:1m])", "sum_over_time(a[5m:1m] @ 100.000)");
        row("sum(a) by (b) + 1", "sum by (b) (a @ 100.000) + 1");
        // These would mean something else.
        row("time() - a", "");
        row("predict_linear(a[5m], 1)", "");
    }
    void nailsExpressionsToATime()
    {
        QFETCH(QString, expr);
        QFETCH(QString, expected);
        const auto parsed = parseExpr(expr.toStdString(), Semantics::v2_42);
        QVERIFY(parsed.has_value());
        const auto before = printExpr(**parsed);
        QCOMPARE(QString::fromStdString(script::withTime(**parsed, 100'000)), expected);
        QCOMPARE(printExpr(**parsed), before); // a copy was changed
    }

    void timesOfANailedExpression()
    {
        QCOMPARE(script::timesFor(0), (std::vector<std::int64_t>{-1000, 0, 1000}));
        QCOMPARE(script::timesFor(500), (std::vector<std::int64_t>{-5000, 0, 100, 500, 5000}));
    }

    void tolerates()
    {
        const double nan = std::nan("");
        QVERIFY(script::almostEqual(nan, nan));
        QVERIFY(!script::almostEqual(nan, 1));
        QVERIFY(script::almostEqual(1, 1.0000019));
        QVERIFY(!script::almostEqual(1, 1.0000021));
        QVERIFY(!script::almostEqual(0, 1e-300));
        const double infinity = std::numeric_limits<double>::infinity();
        QVERIFY(script::almostEqual(infinity, infinity));
        QVERIFY(!script::almostEqual(infinity, -infinity));
    }
};

HALAB_TEST(ScriptTest, "script")
#include "script_test.moc"
