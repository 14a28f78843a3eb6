#pragma once

// Static analysis of an alert rule's expression, without any series data.

#include "model/labels.h"
#include "model/matcher.h"
#include "promql/ast.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// Predicts the targets and the alert labels of an alerting expression. Only the first vector selector and the
/// aggregations around it are analyzed.
class AlertCondition {
public:
    explicit AlertCondition(const std::string& expression);
    explicit AlertCondition(const promql::VectorSelector& selector);
    /// Returns one condition for each operand of the outermost `or` operators. `expression` may be nullptr.
    static std::vector<AlertCondition> alternativesOf(const promql::Expr* expression);

    /// Returns false if the expression may add or drop labels in a way that this class does not follow.
    bool isExact() const { return m_isExact; }
    /// Returns true if the expression may fire although its selector finds no series, as with absent().
    bool firesWithoutSeries() const { return m_testsAbsence || !m_selectsSeries; }
    /// Returns true if the metric is one of Prometheus or Alertmanager.
    bool readsServerMetric() const;
    const std::vector<model::Matcher>& matchers() const { return m_matchers; }

    /// Returns true if the expression is valid and contains a vector selector.
    bool selectsSeries() const { return m_selectsSeries; }
    /// Returns the metric name of the first selector, which gives the alerts their labels.
    const std::string& metric() const { return m_metric; }
    /// Returns true if the selector is for `up`, or has a `job` or `instance` matcher.
    bool selectsTargets() const;
    /// Returns true if the selector may match a series of a target with these labels.
    bool mayMatchTarget(const model::Labels& target) const;

    /// Returns the labels of an example series from a scrape target with the labels `target`. Missing labels are filled
    /// in from the equality matchers of the alert's PromQL selector, and then from `extraLabels`.
    model::Labels seriesOf(const model::Labels& target, const model::Labels& extraLabels) const;
    /// Returns the labels that the expression gives that series.
    model::Labels resultOf(const model::Labels& target, const model::Labels& extraLabels = {}) const
    {
        return retainedLabels(seriesOf(target, extraLabels));
    }
    /// Returns the labels of `series` that survive the expression's aggregations.
    model::Labels retainedLabels(const model::Labels& series) const;

private:
    explicit AlertCondition(const promql::Expr* parsed);

    /// The `by` or `without` clause of an aggregation around the selector.
    struct Grouping {
        std::vector<std::string> labels;
        bool without = false;
    };

    bool m_selectsSeries = false, m_testsAbsence = false, m_isExact = false;
    std::string m_metric;
    /// The label matchers of the first series selector in the alert's PromQL expression. The matcher for the metric
    /// name is excluded.
    std::vector<model::Matcher> m_matchers;
    std::vector<Grouping> m_groupings;
};

} // namespace halab::deploy
