#pragma once

// The common interface of the service discovery mechanisms. Each mechanism is implemented in its own file.

#include "base/time.h"
#include "host/trace.h"
#include "prometheus/config/discovery_config.h"
#include "prometheus/services.h"
#include "prometheus/ticker.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace halab::prometheus {

/// The configuration of one target source: an element of a *_sd_configs list.
using SourceConfig = std::variant<FileDiscovery, DnsDiscovery, HttpDiscovery, DockerDiscovery, KubernetesDiscovery>;

/// The services and callbacks that the discovery manager gives to a target source.
struct TargetSourceContext {
    Services& services;
    std::string managerName; ///< The name of the discovery manager: "scrape" or "notify".
    std::string jobName; ///< the first job that uses this source
    /// Receives all current targets of one origin, such as a file, a DNS name or a URL. An empty list removes its
    /// previous targets.
    std::function<void(const std::string& origin, std::vector<TargetGroup> groups)> onTargets;
    /// Called when an origin of targets (a file, a DNS name or a URL) could not be read. The origin's previous targets
    /// are retained.
    std::function<void(const std::string& origin, const std::string& error)> onError;
};

/// The base class of the discovery mechanisms. It reports targets through the callbacks of its context.
class TargetSource {
public:
    /// Creates a service discovery source. `mechanism` is its name in logs and metrics, such as "file".
    TargetSource(TargetSourceContext context, std::string mechanism)
        : m_context(std::move(context))
        , m_mechanism(std::move(mechanism))
    {
    }
    virtual ~TargetSource() = default;
    TargetSource(const TargetSource&) = delete;
    TargetSource& operator=(const TargetSource&) = delete;

    virtual void start() = 0;
    /// Called just before the targets are forwarded, so that the source can check for changes and report them.
    virtual void poll() { }

protected:
    Services& services() const { return m_context.services; }
    Host& host() const { return m_context.services.host; }
    exposition::Registry& metrics() const { return m_context.services.metrics; }
    const std::string& mechanism() const { return m_mechanism; }
    void reportTargets(const std::string& origin, std::vector<TargetGroup> groups) const
    {
        m_context.onTargets(origin, std::move(groups));
    }
    void reportError(const std::string& origin, const std::string& error) const { m_context.onError(origin, error); }
    void log(std::string_view level, std::string_view message, Fields fields) const;

private:
    TargetSourceContext m_context;
    std::string m_mechanism;
};

/// A source that refreshes its targets at startup and then once per interval (Prometheus' discovery/refresh).
class RefreshingSource : public TargetSource {
public:
    RefreshingSource(TargetSourceContext context, std::string mechanism, Duration interval);

    void start() override;

protected:
    /// Starts a refresh. The implementation must end it with finishRefresh() or failRefresh().
    virtual void refresh() = 0;
    void finishRefresh();
    /// Ends the current service discovery refresh as failed. Counts the failure, logs `error`, and reports it as coming
    /// from `origin`.
    void failRefresh(const std::string& origin, const std::string& error);
    Duration interval() const { return m_interval; }

private:
    void refreshIfIdle();

    Duration m_interval;
    Duration m_refreshStartedAt{}; ///< When the last refresh started, as a value of Clock::elapsed().
    bool m_isRefreshing = false;
    Ticker m_ticker;
};

std::unique_ptr<TargetSource> makeSource(const SourceConfig& config, TargetSourceContext context);
/// Returns the source's key in prometheus.yml, such as "file_sd_configs".
std::string_view configKeyName(const SourceConfig& config);

} // namespace halab::prometheus
