#pragma once

// Figures about the way of alerts, by the URL of an Alertmanager. They are in the server's registry.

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
    /// How long a request took.
    void took(const std::string& url, Duration time) const;
    // Of the shared queue, and of a queue of one Alertmanager.
    exposition::Scalar& dropped() const;
    exposition::Scalar& dropped(const std::string& url) const;
    void queueLengthBy(std::function<std::size_t()> length) const;
    exposition::Scalar& queueLength(const std::string& url) const;

    /// Its counters are there from now on; how long it takes, from the first request on.
    void declare(const std::string& url) const;
    void forget(const std::string& url) const;

    exposition::Registry& registry;
    const Traits& traits;
};

} // namespace halab::prometheus
