#pragma once

// Joins all that find targets for the jobs of a server, or for its alertmanagers blocks. What changed is handed on at
// most every five seconds, so the first scrape comes five seconds after the start (discovery/manager). Since 3.12
// Alertmanagers are handed on sooner; scraping keeps a tick of its own.

#include "prometheus/config/config.h"
#include "prometheus/discovery/metrics.h"
#include "prometheus/discovery/source.h"
#include "prometheus/ticker.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace halab::prometheus {

using TargetGroups = std::map<std::string, std::vector<TargetGroup>>; ///< by the name of what wants them

/// Where the targets of a job come from.
struct WantedTargets {
    std::vector<TargetGroup> lists; ///< static_configs
    Discoveries discoveries;
};

class Discovery {
public:
    using Forward = std::function<void(const TargetGroups&)>;

    /// `name`: scrape or notify.
    Discovery(Services& services, const std::string& name, Forward forward);

    void start(Duration interval);
    /// Forwarded at the next tick. Sources that were there before go on with what they know.
    void apply(const std::map<std::string, WantedTargets>& jobs);
    void stop();
    /// Returns true if changes wait for the next tick.
    bool hasPendingChanges() const { return m_changed; }

private:
    /// A source, and what it has found. Jobs that say the same share it.
    struct Provider {
        SourceConfig config;
        std::set<std::string> jobs;
        std::unique_ptr<TargetSource> source;
        TargetGroups places; ///< what each place of the source names
        bool hasSpoken = false;
    };

    void want(const SourceConfig& config, const std::string& job, std::vector<std::unique_ptr<Provider>>& before);
    void begin(Provider& provider);
    void found(Provider& provider, const std::string& place, std::vector<TargetGroup> groups);
    void failed(const Provider& provider, const std::string& place, const std::string& error) const;
    void record(const char* kind, const Provider& provider, const std::string& place, Fields more) const;
    void forward();
    void forwardSoon();
    TargetGroups all() const;

    Services& m_services;
    std::string m_name;
    Ticker m_ticker;
    DiscoveryMetrics m_metrics;
    Forward m_forward;
    TargetGroups m_lists;
    std::vector<std::unique_ptr<Provider>> m_providers;
    bool m_changed = false;
    Duration m_interval{}; ///< 0 until the start
    Timer m_soon;
    Duration m_pause{}, m_forwardedAt{}; ///< of the last time that it was handed on sooner
};

} // namespace halab::prometheus
