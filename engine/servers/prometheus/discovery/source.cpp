#include "prometheus/discovery/source.h"

#include "prometheus/discovery/dns_source.h"
#include "prometheus/discovery/docker_source.h"
#include "prometheus/discovery/file_source.h"
#include "prometheus/discovery/http_source.h"
#include "prometheus/discovery/kubernetes_source.h"

#include <array>

namespace halab::prometheus {

namespace {

/// A visitor of SourceConfig that creates the matching source.
class SourceFactory {
public:
    explicit SourceFactory(TargetSourceContext context)
        : m_context(std::move(context))
    {
    }

    std::unique_ptr<TargetSource> operator()(const FileDiscovery& files) { return make<FileSource>(files); }
    std::unique_ptr<TargetSource> operator()(const DnsDiscovery& names) { return make<DnsSource>(names); }
    std::unique_ptr<TargetSource> operator()(const HttpDiscovery& server) { return make<HttpSource>(server); }
    std::unique_ptr<TargetSource> operator()(const DockerDiscovery& daemon) { return make<DockerSource>(daemon); }
    std::unique_ptr<TargetSource> operator()(const KubernetesDiscovery& cluster)
    {
        return make<KubernetesSource>(cluster);
    }

private:
    template <class Source, class Config> std::unique_ptr<TargetSource> make(const Config& config)
    {
        return std::make_unique<Source>(config, std::move(m_context));
    }

    TargetSourceContext m_context;
};

} // namespace

void TargetSource::log(std::string_view level, std::string_view message, Fields fields) const
{
    Fields allFields{{"discovery", m_mechanism}, {"config", m_context.jobName}};
    allFields.insert(allFields.end(), fields.begin(), fields.end());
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
    return std::visit(SourceFactory{std::move(context)}, config);
}

std::string_view configKeyName(const SourceConfig& config)
{
    static constexpr std::array<std::string_view, std::variant_size_v<SourceConfig>> keys{
        "file_sd_configs", "dns_sd_configs", "http_sd_configs", "docker_sd_configs", "kubernetes_sd_configs"};
    return keys.at(config.index());
}

} // namespace halab::prometheus
