#pragma once

// The notification families of /metrics (spec §5.6).

#include "alertmanager/traits.h"
#include "base/result.h"
#include "exposition/registry.h"

#include <cstddef>
#include <string>
#include <vector>

namespace halab::alertmanager {

/// Who sends: the kind of integration, and its receiver's name, which counts with the feature receiver-name-in-metrics.
struct Sender {
    std::string integration, receiver;
};

class NotifyMetrics {
public:
    /// Declares the families, with the integrations that the release creates beforehand.
    explicit NotifyMetrics(exposition::Registry& registry, const Traits& traits, bool namesReceivers = false);

    /// Creates a sender's series, where receivers are named and none can be known before the configuration is.
    void declareReceiver(const Sender& sender)
    {
        if (m_namesReceivers)
            declare(sender);
    }

    exposition::Scalar& notifications(const Sender& sender);
    exposition::Scalar& requests(const Sender& sender);
    exposition::Scalar& requestsFailed(const Sender& sender);
    exposition::Histogram& latency(const Sender& sender);
    /// A notification that is given up. `error`: of its last attempt, from which the reason comes that is told since 0.28.
    void countFailure(const Sender& sender, const std::string& error);
    /// Alerts that are not told. `reason`: silence, inhibition, mute_time_interval, active_time_interval.
    void suppressed(const char* reason, std::size_t alerts);

private:
    void declare(const Sender& sender);
    std::vector<std::string> names(const char* further = nullptr) const;
    exposition::LabelValues values(const Sender& sender, const char* further = nullptr) const;
    exposition::Scalar& failed(const Sender& sender, const char* reason);

    exposition::Registry& m_registry;
    const Traits& m_traits;
    bool m_namesReceivers;
};

} // namespace halab::alertmanager
