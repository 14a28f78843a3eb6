#pragma once

// PromQL expressions for edge cases in which Prometheus releases differ. They are kept out of the test file because moc
// cannot parse raw strings.

#include <cstdint>
#include <random>
#include <string>
#include <vector>

namespace halab::test {

inline std::vector<std::string> knownEdges()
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
class EdgeExpressions {
public:
    EdgeExpressions(unsigned seed, std::int64_t now)
        : m_random(seed)
        , m_now(now)
    {
    }

    std::string make()
    {
        switch (below(4)) {
        case 0:
            return instant();
        case 1:
            return pick({"sum", "avg", "stddev", "topk by (a) (1, ", "count_values(\"a.b\", "}, instant());
        case 2:
            return pick({"quantile_over_time(0.5, ", "predict_linear(", "absent_over_time("}, window());
        default:
            return pick(
                {"rate(", "increase(", "delta(", "irate(", "idelta(", "deriv(", "count_over_time(", "avg_over_time(",
                    "sum_over_time(", "last_over_time(", "changes(", "resets(", "stdvar_over_time("},
                window());
        }
    }

private:
    std::size_t below(std::size_t n) { return m_random() % n; }
    std::string pick(const std::vector<std::string>& from) { return from[below(from.size())]; }
    /// Wraps `inner` in a call that starts with a random one of `heads`.
    std::string pick(const std::vector<std::string>& heads, const std::string& inner)
    {
        const auto head = pick(heads);
        return head + (head.ends_with('(') || head.ends_with(' ') ? "" : "(") + inner +
            (head == "predict_linear(" ? ", 60)" : ")");
    }
    std::string metric() { return pick({"m", "m{a=\"1\"}", "v", "c_total", "k", "g", "x", "one"}); }
    std::string modifiers()
    {
        return pick({"", "", "", " offset 1m", " offset -1m", " offset 30s", " offset 4m59s999ms",
            " @ " + std::to_string(m_now), " @ end()"});
    }
    std::string instant() { return metric() + modifiers(); }
    std::string window()
    {
        const auto range = pick({"30s", "1m", "2m", "5m", "59s999ms", "1m1ms", "10m"});
        return metric() + "[" + range + pick({"", "", ":", ":30s", ":1m"}) + "]" + modifiers();
    }

    std::mt19937 m_random;
    std::int64_t m_now;
};

} // namespace halab::test
