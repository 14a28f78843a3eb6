#pragma once

// The prometheus_notifications_* metrics in the server's registry, mostly labelled with an Alertmanager's URL.

#include "base/time.h"
#include "exposition/registry.h"
#include "prometheus/traits.h"

#include <functional>
#include <string>

namespace halab::prometheus {

struct NotifierMetrics {
    NotifierMetrics(exposition::Registry& all, const Traits& release)
        : registry(all)
        , traits(release)
    {
    }

    exposition::Scalar& sent(const std::string& url) const;
    exposition::Scalar& errors(const std::string& url) const;
    /// Records how long a request took.
    void took(const std::string& url, Duration time) const;
    // The functions without a URL are for the shared queue. The others are for the queue of one Alertmanager.
    exposition::Scalar& dropped() const;
    exposition::Scalar& dropped(const std::string& url) const;
    void queueLengthBy(std::function<std::size_t()> length) const;
    exposition::Scalar& queueLength(const std::string& url) const;

    /// Creates the counters for an Alertmanager. Its latency series appear with the first request.
    void declare(const std::string& url) const;
    void forget(const std::string& url) const;

    exposition::Registry& registry;
    const Traits& traits;
};

} // namespace halab::prometheus
