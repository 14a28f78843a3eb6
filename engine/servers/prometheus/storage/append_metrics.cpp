#include "prometheus/storage/append_metrics.h"

namespace halab::prometheus {

// The names and help texts are from /metrics of Prometheus 2.42.
AppendMetrics::AppendMetrics(exposition::Registry& r)
    : m_registry(r)
    , m_outOfOrder(r.counter("prometheus_tsdb_out_of_order_samples_total",
          "Total number of out of order samples ingestion failed attempts due to out of order being disabled.",
          {"type"}, {"float"}))
    , m_outOfBounds(r.counter("prometheus_tsdb_out_of_bound_samples_total",
          "Total number of out of bound samples ingestion failed attempts with out of order support disabled.",
          {"type"}, {"float"}))
    , m_exemplarsAppended(
          r.counter("prometheus_tsdb_exemplar_exemplars_appended_total", "Total number of appended exemplars."))
    , m_exemplarsIn(r.counter("prometheus_remote_storage_exemplars_in_total",
          "Exemplars in to remote storage, compare to exemplars out for queue managers."))
    , m_exemplarsOutOfOrder(r.counter("prometheus_tsdb_exemplar_out_of_order_exemplars_total",
          "Total number of out of order exemplar ingestion failed attempts."))
{
    r.counter("prometheus_tsdb_out_of_order_samples_total", {}, {"type"}, {"histogram"}); // always 0
}

void AppendMetrics::count(tsdb::AppendOutcome outcome) const
{
    if (outcome == tsdb::AppendOutcome::OutOfOrder)
        m_outOfOrder.add();
    else if (outcome == tsdb::AppendOutcome::OutOfBounds)
        m_outOfBounds.add();
    else if (outcome == tsdb::AppendOutcome::TooOld)
        m_registry
            .counter("prometheus_tsdb_too_old_samples_total",
                "Total number of out of order samples ingestion failed attempts with out of support enabled, but "
                "sample "
                "outside of time window.",
                {"type"}, {"float"})
            .add();
}

void AppendMetrics::count(tsdb::ExemplarOutcome outcome) const
{
    if (outcome == tsdb::ExemplarOutcome::Accepted) {
        m_exemplarsAppended.add();
        m_exemplarsIn.add();
    } else if (outcome == tsdb::ExemplarOutcome::OutOfOrder) {
        m_exemplarsOutOfOrder.add();
    }
}

} // namespace halab::prometheus
