#pragma once

// The prometheus_notifications_* metrics in the server's registry, mostly labelled with an Alertmanager's URL.

#include "base/time.h"
#include "exposition/registry.h"
#include "prometheus/traits.h"

#include <functional>
#include <string>

namespace halab::prometheus {

struct NotifierMetrics {
    NotifierMetrics(exposition::Registry& metricRegistry, const Traits& release)
        : registry(metricRegistry)
        , traits(release)
    {
    }

    exposition::Scalar& sentCounter(const std::string& url) const;
    exposition::Scalar& errorCounter(const std::string& url) const;
    /// Records how long a request took.
    void observeLatency(const std::string& url, Duration latency) const;
    // The functions without a URL are for the shared queue. The others are for the queue of one Alertmanager.
    exposition::Scalar& droppedCounter() const;
    exposition::Scalar& droppedCounter(const std::string& url) const;
    void collectQueueLength(std::function<std::size_t()> length) const;
    exposition::Scalar& queueLengthGauge(const std::string& url) const;

    /// Creates the counters for an Alertmanager. Its latency series appear with the first request.
    void addAlertmanager(const std::string& url) const;
    void removeAlertmanager(const std::string& url) const;

    exposition::Registry& registry;
    const Traits& traits;
};

} // namespace halab::prometheus
