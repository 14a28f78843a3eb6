#pragma once

// Scrape bodies with the results of the real Prometheus 2.53.3 and 3.5.3: the labels of the series, or an error
// message.

namespace halab::test {

/// A scrape body, and the series labels or error message expected from parsing it.
struct ScrapeBodyRow {
    const char* body;
    const char* expected;
};

inline constexpr ScrapeBodyRow quotedNameRows[] = {
    {"{\"a.b\",\"c.d\"=\"1\"} 1\n", R"({__name__="a.b", c.d="1"})"},
    {"{\"a\",} 1\n", R"({__name__="a"})"},
    {"{a=\"b\",\"m\"} 1\n", R"({__name__="m", a="b"})"},
    {"  {\"lead\"} 1\n", R"({__name__="lead"})"},
    {"{ \"sp\" , x = \"1\" }  1\n", R"({__name__="sp", x="1"})"},
    {"m{\"x\"=\"1\"} 1\n", R"({__name__="m", x="1"})"},
    {"{\"a\\\"b\\\\c\\nd\"} 1\n", R"({__name__="a\"b\\c\nd"})"},
    {"{\"a\",\"b\\\"c\"=\"1\"} 1\n", R"({__name__="a", b"c="1"})"},
    {"{abc} 1\n", R"({__name__="b"})"}, // a quirk of the real parser
    {"# TYPE \"x y\" gauge\nz 1\n", R"({__name__="z"})"},
    {"a{b=\"c\" d=\"e\"} 1\n", R"({__name__="a", b="c", d="e"})"},
};

inline constexpr ScrapeBodyRow textErrorRows[] = {
    {"{\"a\" \"b\"=\"c\"} 1\n", R"(expected equal, got "\"b\"=" ("QSTRING") while parsing: "{\"a\" \"b\"=")"},
    {"{\"a\",,b=\"c\"} 1\n", R"(expected label name, got ",b" ("COMMA") while parsing: "{\"a\",,b")"},
    {"# HELP a \xc3\x28\n", R"(help text "\xc3(" is not a valid utf8 string)"},
    {"a{b=\"\xc3\x28\"} 1\n", R"(invalid UTF-8 label value: "\"\xc3(\"")"},
    {"# TYPE a foo\n", R"(invalid metric type "foo")"},
    {"a{b=\"c\"", R"(expected label name, got "\n" ("INVALID") while parsing: "a{b=\"c\"\n")"},
    {"a{b=\"c\"}\n", R"(expected value after metric, got "\n" ("INVALID") while parsing: "a{b=\"c\"}\n")"},
    {"a 1 2 3\n", R"(expected next entry after timestamp, got "3\n" ("TIMESTAMP") while parsing: "a 1 2 3\n")"},
    {"a 1 99999999999999999999\n",
        R"(strconv.ParseInt: parsing "99999999999999999999": value out of range while parsing: "a 1 99999999999999999999")"},
    {"a 1e400\n", R"(strconv.ParseFloat: parsing "1e400": value out of range while parsing: "a 1e400")"},
    {"a 0x1p4\n", R"(unsupported character in float while parsing: "a 0x1p4")"},
    {"a.b 1\n", R"(strconv.ParseFloat: parsing ".b": invalid syntax while parsing: "a.b")"},
    {"&\n", R"(expected a valid start token, got "&" ("INVALID") while parsing: "&")"},
    {"ok 1\na\n", R"(expected value after metric, got "\n" ("INVALID") while parsing: "a\n")"},
    {"a{b} 1\n", R"(metric name already set while parsing: "a{b}")"},
    {"{\"a\",\"b\"} 1\n", R"(metric name already set while parsing: "{\"a\",\"b\"}")"},
    {"{a=\"b\"} 1\n", R"(metric name not set while parsing: "{a=\"b\"} 1")"},
};

inline constexpr ScrapeBodyRow openMetricsRows[] = {
    {"# TYPE \"a.b\" gauge\n{\"a.b\",\"c.d\"=\"1\"} 1\n# EOF\n", R"({__name__="a.b", c.d="1"})"},
    {"a 1 # {a=\"b\"} 1\n# EOF\n", R"({__name__="a"})"},
    {"a{b=\"c\",} 1\n# EOF\n", R"({__name__="a", b="c"})"},
    {"a{b=\"c\",,} 1\n# EOF\n", R"(expected label name, got ",}" ("COMMA") while parsing: "a{b=\"c\",,}")"},
    {"a{b=\"c\" d=\"e\"} 1\n# EOF\n",
        R"(expected comma or brace close, got " " ("INVALID") while parsing: "a{b=\"c\" ")"},
    {"# UNIT a sec\n# EOF\n", R"(unit "sec" not a suffix of metric "a")"},
    {"# foo\n# EOF\n", R"(expected a valid start token, got "# f" ("INVALID") while parsing: "# f")"},
    {"a  1\n# EOF\n", R"(expected value after metric, got "  " ("INVALID") while parsing: "a  ")"},
    {"a 1 x\n# EOF\n", R"(strconv.ParseFloat: parsing "x": invalid syntax while parsing: "a 1 x")"},
    {"a 1 NaN\n# EOF\n", "invalid timestamp NaN"},
    {"a_total 1 # {a=\"b\"}\n# EOF\n",
        R"(expected value after exemplar labels, got "\n" ("INVALID") while parsing: "a_total 1 # {a=\"b\"}\n")"},
    {"a_total 1 # {a=\"b\"} 1 2 3\n# EOF\n",
        R"(expected next entry after exemplar timestamp, got " 3\n" ("TIMESTAMP") while parsing: "a_total 1 # {a=\"b\"} 1 2 3\n")"},
    {"a 1\n", "data does not end with # EOF"},
};

struct ExemplarRow {
    const char* body;
    const char *expectedV2, *expectedV3; ///< The expected results for Prometheus 2.53 and 3.5.
};

inline constexpr ExemplarRow exemplarRows[] = {
    {"a_total 1 # {\"a.b\"=\"b\"} 1 1.5\n# EOF\n",
        R"(expected label name, got "\"" ("INVALID") while parsing: "a_total 1 # {\"")", R"({__name__="a_total"})"},
    {"a_total 1 # {\"x\"} 1\n# EOF\n", R"(expected label name, got "\"" ("INVALID") while parsing: "a_total 1 # {\"")",
        R"(expected label name, got "} " ("BCLOSE") while parsing: "a_total 1 # {\"x\"} ")"},
};

} // namespace halab::test
