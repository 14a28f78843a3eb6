#pragma once

// Counts the outcomes of appends to the TSDB head, for scrapes, rules and remote write alike.

#include "exposition/registry.h"
#include "tsdb/head.h"

namespace halab::prometheus {

class AppendMetrics {
public:
    explicit AppendMetrics(exposition::Registry& registry);

    void count(tsdb::AppendOutcome outcome) const;
    void count(tsdb::ExemplarOutcome outcome) const;

private:
    exposition::Registry& m_registry;
    exposition::Scalar& m_outOfOrder;
    exposition::Scalar& m_outOfBounds;
    exposition::Scalar& m_exemplarsAppended;
    /// prometheus_remote_storage_exemplars_in_total, which has the same value as m_exemplarsAppended.
    exposition::Scalar& m_exemplarsIn;
    exposition::Scalar& m_exemplarsOutOfOrder;
};

} // namespace halab::prometheus
