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
struct SourceSetting {
    Services& services;
    std::string manager; ///< "scrape" or "notify"
    std::string config; ///< the first job that uses this source
    /// Receives all current targets of one origin, such as a file, a DNS name or a URL. An empty list removes its
    /// previous targets.
    std::function<void(const std::string& place, std::vector<TargetGroup> groups)> found;
    /// Called when an origin could not be read. Its previous targets are retained.
    std::function<void(const std::string& place, const std::string& error)> failed;
};

/// The base class of the discovery mechanisms. It reports targets through the callbacks of its context.
class TargetSource {
public:
    /// `mechanism` is the name used in logs and metrics, such as "file".
    TargetSource(SourceSetting setting, std::string mechanism)
        : m_setting(std::move(setting))
        , m_mechanism(std::move(mechanism))
    {
    }
    virtual ~TargetSource() = default;
    TargetSource(const TargetSource&) = delete;
    TargetSource& operator=(const TargetSource&) = delete;

    virtual void start() = 0;
    /// Called just before the targets are forwarded, so that the source can check for changes and report them.
    virtual void lookAgain() { }

protected:
    Services& services() const { return m_setting.services; }
    Host& host() const { return m_setting.services.host; }
    exposition::Registry& metrics() const { return m_setting.services.metrics; }
    const std::string& mechanism() const { return m_mechanism; }
    void found(const std::string& place, std::vector<TargetGroup> groups) const
    {
        m_setting.found(place, std::move(groups));
    }
    void failed(const std::string& place, const std::string& error) const { m_setting.failed(place, error); }
    void log(std::string_view level, std::string_view message, Fields fields) const;

private:
    SourceSetting m_setting;
    std::string m_mechanism;
};

/// A source that refreshes its targets at startup and then once per interval (Prometheus' discovery/refresh).
class AskedSource : public TargetSource {
public:
    AskedSource(SourceSetting setting, std::string mechanism, Duration interval);

    void start() override;

protected:
    /// Starts a refresh. The implementation must end it with finishRefresh() or failRefresh().
    virtual void ask() = 0;
    void answered();
    /// Ends the refresh as failed, and reports the error for `origin`.
    void answeredWith(const std::string& place, const std::string& error);
    Duration interval() const { return m_interval; }

private:
    void askUnlessAsked();

    Duration m_interval;
    Duration m_askedAt{}; ///< in elapsed time
    bool m_isAsked = false;
    Ticker m_ticker;
};

std::unique_ptr<TargetSource> makeSource(const SourceConfig& config, SourceSetting setting);
/// Returns the source's key in prometheus.yml, such as "file_sd_configs".
std::string_view keyOf(const SourceConfig& config);

} // namespace halab::prometheus
