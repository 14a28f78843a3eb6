#include "prometheus/discovery/source.h"

#include "prometheus/discovery/dns_source.h"
#include "prometheus/discovery/docker_source.h"
#include "prometheus/discovery/file_source.h"
#include "prometheus/discovery/http_source.h"
#include "prometheus/discovery/kubernetes_source.h"

#include <array>

namespace halab::prometheus {

void TargetSource::log(std::string_view level, std::string_view message, Fields fields) const
{
    Fields allFields{{"discovery", m_mechanism}, {"config", m_context.jobName}};
    allFields.append_range(fields);
    host().trace().log(level, "discovery manager " + m_context.managerName, message, std::move(allFields));
}

RefreshingSource::RefreshingSource(TargetSourceContext context, std::string mechanism, Duration interval)
    : TargetSource(std::move(context), std::move(mechanism))
    , m_interval(interval)
    , m_ticker(host())
{
    metrics().counter("prometheus_sd_refresh_failures_total", "Number of refresh failures for the given SD mechanism.",
        {"mechanism"}, {this->mechanism()});
}

void RefreshingSource::start()
{
    refreshIfIdle();
    m_ticker.start(m_interval, [this] { refreshIfIdle(); });
}

void RefreshingSource::refreshIfIdle()
{
    if (std::exchange(m_isRefreshing, true))
        return;
    m_refreshStartedAt = host().clock().elapsed();
    refresh();
}

void RefreshingSource::finishRefresh()
{
    m_isRefreshing = false;
    metrics()
        .summary("prometheus_sd_refresh_duration_seconds",
            "The duration of a refresh in seconds for the given SD mechanism.", {0.5, 0.9, 0.99}, {"mechanism"},
            {mechanism()})
        .observe(seconds(host().clock().elapsed() - m_refreshStartedAt));
}

void RefreshingSource::failRefresh(const std::string& origin, const std::string& error)
{
    finishRefresh();
    metrics()
        .counter("prometheus_sd_refresh_failures_total", "Number of refresh failures for the given SD mechanism.",
            {"mechanism"}, {mechanism()})
        .add();
    log("error", "Unable to refresh target groups", {{"err", error}});
    reportError(origin, error);
}

std::unique_ptr<TargetSource> makeSource(const SourceConfig& config, TargetSourceContext context)
{
    if (const auto* files = std::get_if<FileDiscovery>(&config))
        return std::make_unique<FileSource>(*files, std::move(context));
    if (const auto* names = std::get_if<DnsDiscovery>(&config))
        return std::make_unique<DnsSource>(*names, std::move(context));
    if (const auto* server = std::get_if<HttpDiscovery>(&config))
        return std::make_unique<HttpSource>(*server, std::move(context));
    if (const auto* daemon = std::get_if<DockerDiscovery>(&config))
        return std::make_unique<DockerSource>(*daemon, std::move(context));
    return std::make_unique<KubernetesSource>(std::get<KubernetesDiscovery>(config), std::move(context));
}

std::string_view configKeyName(const SourceConfig& config)
{
    static constexpr std::array<std::string_view, std::variant_size_v<SourceConfig>> keys{
        "file_sd_configs", "dns_sd_configs", "http_sd_configs", "docker_sd_configs", "kubernetes_sd_configs"};
    return keys.at(config.index());
}

} // namespace halab::prometheus
