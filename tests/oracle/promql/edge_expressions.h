#pragma once

// PromQL expressions for edge cases in which Prometheus releases differ. They are kept out of the test file because moc
// cannot parse raw strings.

#include <cstdint>
#include <random>
#include <string>
#include <vector>

namespace halab::test {

inline std::vector<std::string> knownEdgeCaseExpressions()
{
    return {"count_over_time(m[5m])", "m", "rate(m[1m])", "count_over_time(m[1m:1m])", "increase(v[5m])",
        "nl{v=~\"a.b\"}", "label_replace(nl, \"z\", \"$1\", \"v\", \"(a.b)\")", "g atan2 g", "sum(x)", "avg(x)",
        "histogram_quantile(0.5, h_bucket)", "histogram_fraction(0.2, 2.5, h_bucket)", "stddev(one{k=\"inf\"})",
        "stdvar by (k) (one)", "topk(NaN, x)", "bottomk(Inf, nothing)", "count(topk(scalar(k), g))",
        "quantile(scalar(k) / 10, g)", "m > 5m", "vector(1m)", "m offset 60", "m[300]", "m[0]", "m[-5m]", "1_000_000",
        "0x_1F", "1__0", "{\"m\"}", "{\"m\", a=\"1\"}", "m{\"a\"='1'}", "{\"m\",\"n\"}", "m{__name__=\"m\"}",
        "sum by (\"a.b\", \"a\") (m)", "m * on(\"a\") m", "label_join(m, \"a.b\", \"-\", \"a\")",
        "holt_winters(m[5m], .5, .5)", "double_exponential_smoothing(m[5m], .5, .5)", "mad_over_time(m[5m])",
        "limitk(2, g)", "histogram_avg(m)", "m[5m * 2]", "m offset (1m * 2)", "sort(m)", "rate(m[5m:1m])",
        "m{a=~\"(\"}", "", "m[5]", "m[5x]", "m == ignoring(a) m", "m == on() group_left m", "(\"a\")", "1 +"};
}

/// Generates random expressions that probe the boundaries of range windows. Deterministic for a given seed.
class EdgeExpressionGenerator {
public:
    EdgeExpressionGenerator(unsigned seed, std::int64_t nowSeconds)
        : m_random(seed)
        , m_nowSeconds(nowSeconds)
    {
    }

    std::string generate()
    {
        switch (randomBelow(4)) {
        case 0:
            return randomInstantSelector();
        case 1:
            return wrapInRandomCall(
                {"sum", "avg", "stddev", "topk by (a) (1, ", "count_values(\"a.b\", "}, randomInstantSelector());
        case 2:
            return wrapInRandomCall(
                {"quantile_over_time(0.5, ", "predict_linear(", "absent_over_time("}, randomRangeSelector());
        default:
            return wrapInRandomCall(
                {"rate(", "increase(", "delta(", "irate(", "idelta(", "deriv(", "count_over_time(", "avg_over_time(",
                    "sum_over_time(", "last_over_time(", "changes(", "resets(", "stdvar_over_time("},
                randomRangeSelector());
        }
    }

private:
    std::size_t randomBelow(std::size_t n) { return m_random() % n; }
    std::string pick(const std::vector<std::string>& choices) { return choices[randomBelow(choices.size())]; }
    /// Wraps `inner` in a function call picked at random from `heads`. Each entry is the text before the argument, such
    /// as a function name or "predict_linear(".
    std::string wrapInRandomCall(const std::vector<std::string>& heads, const std::string& inner)
    {
        const auto head = pick(heads);
        return head + (head.ends_with('(') || head.ends_with(' ') ? "" : "(") + inner +
            (head == "predict_linear(" ? ", 60)" : ")");
    }
    std::string randomMetric() { return pick({"m", "m{a=\"1\"}", "v", "c_total", "k", "g", "x", "one"}); }
    std::string randomModifiers()
    {
        return pick({"", "", "", " offset 1m", " offset -1m", " offset 30s", " offset 4m59s999ms",
            " @ " + std::to_string(m_nowSeconds), " @ end()"});
    }
    std::string randomInstantSelector() { return randomMetric() + randomModifiers(); }
    std::string randomRangeSelector()
    {
        const auto range = pick({"30s", "1m", "2m", "5m", "59s999ms", "1m1ms", "10m"});
        return randomMetric() + "[" + range + pick({"", "", ":", ":30s", ":1m"}) + "]" + randomModifiers();
    }

    std::mt19937 m_random;
    std::int64_t m_nowSeconds;
};

} // namespace halab::test
