#pragma once

// The input of a rule unit test: read at once, appended as its time comes.
// Source: Prometheus 2.42 promql/test.go, LazyLoader.

#include "model/labels.h"
#include "model/sample.h"
#include "prometheus/ruletest/test_file.h"
#include "promql/native/histogram_store.h"
#include "tsdb/head.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace halab::prometheus {

class LazyInput {
public:
    /// Error: that of a series' text, `1:8: parse error: …`. `countsLines`: the first series stands in line 2, behind
    /// the interval.
    static Result<LazyInput> read(const RuleTestGroup& group, const promql::Semantics& semantics, bool countsLines);

    /// Appends what is not younger than `t` (milliseconds) and has not been appended before. Error: the storage's.
    Status appendTill(tsdb::Head& head, std::int64_t t);

private:
    struct Pending {
        model::Labels labels;
        std::optional<std::string> duplicate; ///< a label that is there twice
        std::vector<model::Sample> samples;
        std::size_t next = 0;
    };
    std::vector<Pending> m_series;
    const promql::native::HistogramStore* m_histograms = nullptr; ///< of samples that stand for one
};

} // namespace halab::prometheus
