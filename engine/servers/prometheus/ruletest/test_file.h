#pragma once

// Rule unit tests as values. Source of format and messages: Prometheus cmd/promtool/unittest.go.

#include "base/result.h"
#include "base/time.h"
#include "model/labels.h"
#include "prometheus/config/rule_file.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

struct InputSeries {
    std::string series; ///< a metric
    std::string values; ///< the notation of promql/series_description.h
};

struct ExpectedAlert {
    Texts labels; ///< sorted by name; empty values count
    Texts annotations;
};

struct AlertTest {
    Duration evalTime{};
    std::string alertName;
    std::vector<ExpectedAlert> alerts;
};

struct ExpectedSample {
    std::string labels; ///< a metric
    double value = 0;
    std::string histogram; ///< of a native one, as the input describes it
};

struct ExprTest {
    std::string expr;
    Duration evalTime{};
    std::vector<ExpectedSample> samples;
};

/// Tests over the same input.
struct RuleTestGroup {
    std::string name;
    Duration interval{}; ///< between the values of the input
    Duration start{}; ///< start_timestamp, since 1970: all other times count from it
    std::vector<InputSeries> input;
    std::vector<AlertTest> alertTests;
    std::vector<ExprTest> exprTests;
    model::Labels externalLabels;
    std::string externalUrl;
};

struct RuleTestFile {
    std::vector<std::string> ruleFiles; ///< patterns, as seen from the file
    Duration evaluationInterval{};      ///< 0: a minute
    std::vector<std::string> groupEvalOrder;
    bool comparesFuzzily = false; ///< fuzzy_compare, since 3.5
    std::vector<RuleTestGroup> tests;
};

Result<RuleTestFile> readRuleTestFile(std::string_view text, std::string_view file, const Traits& traits);

} // namespace halab::prometheus
