#include "prometheus/discovery/docker_source.h"

#include "base/gotext.h"
#include "prometheus/discovery/docker_targets.h"
#include "prometheus/discovery/target_list.h"

#include <map>
#include <set>

namespace halab::prometheus {

namespace {

constexpr std::size_t dockerResponseBytesMax = 64UL * 1024 * 1024;
/// The Prometheus releases that added two Docker discovery features: shared container networks and match_first_network.
/// A release is written as major * 100 + minor.
constexpr int sharesNetworksSince = 300, firstNetworkSince = 254;
constexpr char unixSocketHostName[] = "api.moby.localhost"; ///< the Host that Docker's own clients send

} // namespace

DockerSource::DockerSource(DockerDiscovery config, TargetSourceContext context)
    : RefreshingSource(std::move(context), "docker", config.refreshInterval)
    , m_config(std::move(config))
    , m_client(makeClient(services(), m_config.client))
{
}

/// Parses the Docker daemon's address from the `host` setting. Accepts the forms unix:///var/run/docker.sock and
/// tcp://127.0.0.1:2375, and http:// and https:// URLs.
Status DockerSource::parseDaemonAddress()
{
    constexpr std::string_view unixScheme = "unix://";
    if (m_config.host.starts_with(unixScheme)) {
        m_socketPath = m_config.host.substr(unixScheme.size());
        m_daemonUrl.scheme = "http";
        m_daemonUrl.host = unixSocketHostName;
        return {};
    }
    auto url = parseUrl(m_config.host);
    HALAB_TRY(url);
    m_daemonUrl = std::move(*url);
    if (m_daemonUrl.scheme == "tcp")
        m_daemonUrl.scheme = "http";
    return {};
}

void DockerSource::refresh()
{
    if (const auto parsed = parseDaemonAddress(); !parsed)
        return failRefresh(m_config.host, "error setting up docker client: " + parsed.error().message);
    if (!m_apiVersionPrefix.empty())
        return requestContainers();
    request("HEAD", "/_ping", [this](const Result<http::Response>& response) {
        const std::string version = response ? response->headers.value("Api-Version") : "";
        if (!version.empty())
            m_apiVersionPrefix = "/v" + version;
        requestContainers();
    });
}

void DockerSource::requestContainers()
{
    const std::string filterJson = filtersJson();
    requestList("/containers/json" + (filterJson.empty() ? "" : "?filters=" + queryEscape(filterJson)),
        "error while listing containers: ", [this](json::Value list) {
            const auto containers = std::make_shared<const json::Value>(std::move(list));
            requestList(
                "/networks", "error while computing network labels: ", [this, containers](const json::Value& networks) {
                    const Traits& traits = services().options.traits();
                    auto groups = dockerTargets(*containers, networks,
                        {.port = m_config.port,
                            .hostNetworkingHost = m_config.hostNetworkingHost,
                            .matchFirstNetwork = m_config.matchFirstNetwork && traits.isAtLeast(firstNetworkSince),
                            .followsSharedNetworks = traits.isAtLeast(sharesNetworksSince)});
                    finishRefresh();
                    reportTargets(m_config.host, std::move(groups));
                });
        });
}

/// Formats the filters as {"label":{"a=b":true}}. Returns an empty string if there are none.
std::string DockerSource::filtersJson() const
{
    std::map<std::string, std::set<std::string>> values;
    for (const DockerDiscovery::Filter& filter : m_config.filters)
        values[filter.name].insert(filter.values.begin(), filter.values.end());
    if (values.empty())
        return {};
    json::Writer out;
    out.beginObject();
    for (const auto& [name, texts] : values) {
        out.key(name).beginObject();
        for (const std::string& text : texts)
            out.field(text, true);
        out.endObject();
    }
    return out.endObject().take();
}

void DockerSource::request(const std::string& method, const std::string& path, ResponseCallback callback)
{
    http::ClientRequest request;
    request.method = method;
    request.url = m_daemonUrl;
    const auto queryStart = path.find('?');
    request.url.path = m_daemonUrl.path + path.substr(0, queryStart);
    if (queryStart != std::string::npos)
        request.url.query = path.substr(queryStart + 1);
    const bool isHttpUrl = m_config.host.starts_with("http");
    request.headers = {{"User-Agent", isHttpUrl ? services().options.traits().userAgent() : "Go-http-client/1.1"}};
    request.timeout = interval();
    request.responseBytesMax = dockerResponseBytesMax;
    request.socketPath = m_socketPath;
    m_pendingRequest =
        m_client->send(std::move(request), [callback = std::move(callback)](const Result<http::Response>& response) {
            const auto callbackCopy = callback; // the callback may destroy the call that owns this lambda
            callbackCopy(response);
        });
}

void DockerSource::requestList(
    const std::string& path, const std::string& errorPrefix, std::function<void(json::Value)> callback)
{
    request("GET", m_apiVersionPrefix + path,
        [this, errorPrefix, callback = std::move(callback)](const Result<http::Response>& response) {
            std::string error;
            if (!response && response.error().message.contains("permission denied"))
                error = "permission denied while trying to connect to the Docker daemon socket at " + m_config.host +
                    ": " + response.error().message;
            else if (!response)
                error = "Cannot connect to the Docker daemon at " + m_config.host + ". Is the docker daemon running?";
            else if (response->status != 200) {
                const auto body = json::parse(response->body);
                const std::string message = body ? (*body)["message"].text() : "";
                error = "Error response from daemon: " + (message.empty() ? response->statusLine : message);
            } else if (response->bodyError) {
                error = response->bodyError->message;
            }
            auto list = error.empty() ? json::parse(response->body) : fail(ErrorKind::Network, error);
            if (!list) {
                m_apiVersionPrefix.clear(); // a different daemon version may respond next time
                return failRefresh(m_config.host, errorPrefix + list.error().message);
            }
            callback(std::move(*list));
        });
}

} // namespace halab::prometheus
