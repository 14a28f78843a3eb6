#pragma once

// PromQL inputs with the formatted expression or parse error that each real release returns from /api/v1/format_query.
// They are kept out of the test file because moc cannot parse raw strings.

#include <string>
#include <vector>

namespace halab::test {

/// A PromQL input (`text`) and the expected formatted output or error message for each release.
struct GrammarCase {
    std::string text, v2_42, v2_53, v3_5;
};

inline std::vector<GrammarCase> grammarCases()
{
    std::vector<GrammarCase> cases;
    const auto row = [&](const char* text, const char* v2_42, const char* v2_53, const char* v3_5) {
        cases.push_back({text, v2_42, v2_53, v3_5});
    };
    const auto changedIn3x = [&](const char* text, const char* before, const char* v3_5) {
        row(text, before, before, v3_5);
    };
    const auto changedIn253 = [&](const char* text, const char* v2_42, const char* later) {
        row(text, v2_42, later, later);
    };

    // Names in quotes.
    changedIn253(R"({"a.b"})",
        R"(1:2: parse error: unexpected string "\"a.b\"" in label matching, expected identifier or "}")",
        R"({__name__="a.b"})");
    changedIn253(R"(m{'c.d'=~"x", a="1"})",
        R"(1:3: parse error: unexpected string "'c.d'" in label matching, expected identifier or "}")",
        R"(m{"c.d"=~"x",a="1"})");
    changedIn253(R"({"m","n"})",
        R"(1:2: parse error: unexpected string "\"m\"" in label matching, expected identifier or "}")",
        R"({__name__="m",__name__="n"})");
    changedIn253(R"(m{"n"})",
        R"(1:3: parse error: unexpected string "\"n\"" in label matching, expected identifier or "}")",
        R"(1:1: parse error: metric name must not be set twice: "m" or "n")");
    changedIn3x(R"(sum by ("a.b", 'c') (m))",
        R"(1:9: parse error: unexpected string "\"a.b\"" in grouping opts, expected label)",
        R"(sum by ("a.b", c) (m))");
    changedIn3x(R"(m * on ("a.b") group_left ("c.d") m)",
        R"(1:9: parse error: unexpected string "\"a.b\"" in grouping opts, expected label)",
        R"(m * on ("a.b") group_left ("c.d") m)");
    changedIn3x(R"(sum by ("") (m))", R"(1:9: parse error: unexpected string "\"\"" in grouping opts, expected label)",
        R"(1:9: parse error: invalid label name for grouping: "")");

    // Numbers and durations.
    changedIn3x("m > 5m", R"(1:5: parse error: unexpected duration "5m")", "m > 5m");
    changedIn3x("m[300]", "1:3: parse error: missing unit character in duration", "m[5m]");
    changedIn3x("m[5m:60]",
        R"(1:6: parse error: unexpected number "60" in subquery selector, expected duration or "]")", "m[5m:1m]");
    changedIn3x(
        "m offset -60", R"(1:11: parse error: unexpected number "60" in offset, expected duration)", "m offset -1m");
    changedIn3x("m offset 1m * 2", "m offset 1m * 2", "m offset 1m * 2");
    changedIn3x("m @ 5m", R"(1:5: parse error: unexpected duration "5m" in @, expected timestamp)", "m @ 300.000");
    changedIn3x("m[0]", "1:3: parse error: missing unit character in duration",
        "1:3: parse error: duration must be greater than 0");
    changedIn3x("m[-5m]", "1:3: parse error: missing unit character in duration",
        "1:3: parse error: duration must be greater than 0");
    changedIn3x("1_000_000", R"(1:1: parse error: bad number or duration syntax: "1")", "1000000");
    changedIn3x("0x_1F", R"(1:1: parse error: bad number or duration syntax: "0x")", "31");
    changedIn3x("1__0", R"(1:1: parse error: bad number or duration syntax: "1")",
        R"(1:1: parse error: bad number or duration syntax: "1__")");
    changedIn3x("1e21 + 1234567", "1e+21 + 1.234567e+06", "1000000000000000000000 + 1234567");
    // the "e" is taken for an incomplete exponent
    changedIn3x("0xfe", "254", R"(1:1: parse error: bad number or duration syntax: "0xfe")");

    // Functions that were added or removed.
    changedIn3x("holt_winters(m[5m], .5, .5)", "holt_winters(m[5m], 0.5, 0.5)",
        R"(1:1: parse error: unknown function with name "holt_winters")");
    changedIn253(
        "histogram_avg(m)", R"(1:1: parse error: unknown function with name "histogram_avg")", "histogram_avg(m)");
    changedIn253("mad_over_time(m[5m])", R"(1:1: parse error: unknown function with name "mad_over_time")",
        R"(1:1: parse error: function "mad_over_time" is not enabled)");
    changedIn3x("limitk(2, m)", R"(1:1: parse error: unknown function with name "limitk")",
        "1:1: parse error: limitk() is experimental and must be enabled with "
        "--enable-feature=promql-experimental-functions");
    changedIn3x("limitk + limit_ratio", "limitk + limit_ratio", "limitk + limit_ratio");

    // Errors.
    changedIn253("", "1:1: parse error: no expression found in input",
        "unknown position: parse error: no expression found in input");
    changedIn253(R"(m{a=~"("})", "1:3: parse error: error parsing regexp: missing closing ): `^(?:()$`",
        "1:3: parse error: error parsing regexp: missing closing ): `(`");
    changedIn253("m offset 1.5m", R"(1:10: parse error: not a valid duration string: "1.5m")",
        R"(1:10: parse error: unknown unit "." in duration "1.5m")");
    row("@", R"(1:1: parse error: unexpected "<Item 57385>" <op:@>)",
        R"(1:1: parse error: unexpected "<Item 57398>" <op:@>)",
        R"(1:1: parse error: unexpected "<Item 57400>" <op:@>)");
    changedIn3x("m[5m * 2]", R"(1:6: parse error: unexpected <op:*> in subquery or range, expected ":" or "]")",
        "1:3: parse error: experimental duration expression is not enabled");
    return cases;
}

/// Returns pairs of input and expected output for 3.5 with promql-experimental-functions and promql-duration-expr
/// enabled.
inline std::vector<std::pair<std::string, std::string>> experimentalGrammarCases()
{
    std::vector<std::pair<std::string, std::string>> cases;
    const auto row = [&](const char* text, const char* expected) { cases.emplace_back(text, expected); };
    row("m[5m*2:(1m)]", "m[5m * 2:1m]");
    row("m[(5m+3s)*2]", "m[(5m + 3s) * 2]");
    row("m[2^3^1 - 4]", "m[2 ^ 3 ^ 1 - 4]");
    row("m offset -(1m*2)", "m offset -(1m * 2)");
    row("m[5m/0]", "1:5: parse error: division by zero");
    row("m[5m%0]", "1:5: parse error: modulo by zero");
    row("m[1m-5m]", "1:3: parse error: duration must be greater than 0");
    row("m[5m*]", R"(1:6: parse error: unexpected "]" in subquery selector, expected number or duration)");
    row("limitk(2,m) by (a)", "limitk by (a) (2, m)");
    row("limit_ratio(m)",
        "1:1: parse error: wrong number of arguments for aggregate expression provided, expected 2, got 1");
    row("sort_by_label(m)", R"(sort_by_label(m))");
    row("double_exponential_smoothing(m[5m], .5, .5)", "double_exponential_smoothing(m[5m], 0.5, 0.5)");
    return cases;
}

} // namespace halab::test
