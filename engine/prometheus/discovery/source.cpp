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
class SourceMaker {
public:
    explicit SourceMaker(SourceSetting setting)
        : m_setting(std::move(setting))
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
        return std::make_unique<Source>(config, std::move(m_setting));
    }

    SourceSetting m_setting;
};

} // namespace

void TargetSource::log(std::string_view level, std::string_view message, Fields fields) const
{
    Fields all{{"discovery", m_mechanism}, {"config", m_setting.config}};
    all.insert(all.end(), fields.begin(), fields.end());
    host().trace().log(level, "discovery manager " + m_setting.manager, message, std::move(all));
}

AskedSource::AskedSource(SourceSetting setting, std::string mechanism, Duration interval)
    : TargetSource(std::move(setting), std::move(mechanism))
    , m_interval(interval)
    , m_ticker(host())
{
    metrics().counter("prometheus_sd_refresh_failures_total", "Number of refresh failures for the given SD mechanism.",
        {"mechanism"}, {this->mechanism()});
}

void AskedSource::start()
{
    askUnlessAsked();
    m_ticker.start(m_interval, [this] { askUnlessAsked(); });
}

void AskedSource::askUnlessAsked()
{
    if (std::exchange(m_isAsked, true))
        return;
    m_askedAt = host().clock().elapsed();
    ask();
}

void AskedSource::answered()
{
    m_isAsked = false;
    metrics()
        .summary("prometheus_sd_refresh_duration_seconds",
            "The duration of a refresh in seconds for the given SD mechanism.", {0.5, 0.9, 0.99}, {"mechanism"},
            {mechanism()})
        .observe(seconds(host().clock().elapsed() - m_askedAt));
}

void AskedSource::answeredWith(const std::string& place, const std::string& error)
{
    answered();
    metrics()
        .counter("prometheus_sd_refresh_failures_total", "Number of refresh failures for the given SD mechanism.",
            {"mechanism"}, {mechanism()})
        .add();
    log("error", "Unable to refresh target groups", {{"err", error}});
    failed(place, error);
}

std::unique_ptr<TargetSource> makeSource(const SourceConfig& config, SourceSetting setting)
{
    return std::visit(SourceMaker{std::move(setting)}, config);
}

std::string_view keyOf(const SourceConfig& config)
{
    static constexpr std::array<std::string_view, std::variant_size_v<SourceConfig>> keys{
        "file_sd_configs", "dns_sd_configs", "http_sd_configs", "docker_sd_configs", "kubernetes_sd_configs"};
    return keys.at(config.index());
}

} // namespace halab::prometheus
