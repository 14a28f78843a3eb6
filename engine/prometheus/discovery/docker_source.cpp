#include "prometheus/discovery/docker_source.h"

#include "base/gotext.h"
#include "prometheus/discovery/docker_targets.h"
#include "prometheus/discovery/target_list.h"

#include <map>
#include <set>

namespace halab::prometheus {

namespace {

constexpr std::size_t dockerAnswerBytesMax = 64UL * 1024 * 1024;
/// The Prometheus releases that added support for shared container networks and for match_first_network.
constexpr int sharesNetworksSince = 300, firstNetworkSince = 254;
constexpr char placeOfUnixSockets[] = "api.moby.localhost"; ///< the Host that Docker's own clients send

} // namespace

DockerSource::DockerSource(DockerDiscovery config, SourceSetting setting)
    : AskedSource(std::move(setting), "docker", config.refreshInterval)
    , m_config(std::move(config))
    , m_client(makeClient(services(), m_config.client))
{
}

/// Accepts unix:///var/run/docker.sock, tcp://127.0.0.1:2375, and http:// and https:// URLs.
Status DockerSource::readPlace()
{
    constexpr std::string_view unixScheme = "unix://";
    if (m_config.host.starts_with(unixScheme)) {
        m_socketPath = m_config.host.substr(unixScheme.size());
        m_place.scheme = "http";
        m_place.host = placeOfUnixSockets;
        return {};
    }
    auto url = parseUrl(m_config.host);
    HALAB_TRY(url);
    m_place = std::move(*url);
    if (m_place.scheme == "tcp")
        m_place.scheme = "http";
    return {};
}

void DockerSource::ask()
{
    if (const auto read = readPlace(); !read)
        return answeredWith(m_config.host, "error setting up docker client: " + read.error().message);
    if (!m_version.empty())
        return requestContainers();
    request("HEAD", "/_ping", [this](const Result<http::Response>& answer) {
        const std::string version = answer ? answer->headers.value("Api-Version") : "";
        if (!version.empty())
            m_version = "/v" + version;
        requestContainers();
    });
}

void DockerSource::requestContainers()
{
    const std::string wanted = filters();
    requestList("/containers/json" + (wanted.empty() ? "" : "?filters=" + queryEscape(wanted)),
        "error while listing containers: ", [this](json::Value list) {
            const auto containers = std::make_shared<const json::Value>(std::move(list));
            requestList(
                "/networks", "error while computing network labels: ", [this, containers](const json::Value& networks) {
                    const Traits& traits = services().options.traits();
                    auto groups = dockerTargets(*containers, networks,
                        {.port = m_config.port,
                            .hostNetworkingHost = m_config.hostNetworkingHost,
                            .takesFirstNetwork = m_config.matchFirstNetwork && traits.knows(firstNetworkSince),
                            .followsSharedNetworks = traits.knows(sharesNetworksSince)});
                    answered();
                    found(m_config.host, std::move(groups));
                });
        });
}

/// Formats the filters as {"label":{"a=b":true}}. Returns an empty string if there are none.
std::string DockerSource::filters() const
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

void DockerSource::request(const std::string& method, const std::string& path, Then then)
{
    http::ClientRequest request;
    request.method = method;
    request.url = m_place;
    const auto question = path.find('?');
    request.url.path = m_place.path + path.substr(0, question);
    if (question != std::string::npos)
        request.url.query = path.substr(question + 1);
    const bool isPlain = m_config.host.starts_with("http");
    request.headers = {{"User-Agent", isPlain ? services().options.traits().userAgent() : "Go-http-client/1.1"}};
    request.timeout = interval();
    request.responseBytesMax = dockerAnswerBytesMax;
    request.socketPath = m_socketPath;
    m_call = m_client->send(std::move(request), [then = std::move(then)](const Result<http::Response>& answer) {
        const auto next = then; // the callback may destroy the call that owns this lambda
        next(answer);
    });
}

void DockerSource::requestList(const std::string& path, const std::string& what, std::function<void(json::Value)> then)
{
    request("GET", m_version + path, [this, what, then = std::move(then)](const Result<http::Response>& answer) {
        std::string error;
        if (!answer && answer.error().message.find("permission denied") != std::string::npos)
            error = "permission denied while trying to connect to the Docker daemon socket at " + m_config.host + ": " +
                answer.error().message;
        else if (!answer)
            error = "Cannot connect to the Docker daemon at " + m_config.host + ". Is the docker daemon running?";
        else if (answer->status != 200) {
            const auto body = json::parse(answer->body);
            const std::string said = body ? (*body)["message"].text() : "";
            error = "Error response from daemon: " + (said.empty() ? answer->statusLine : said);
        } else if (answer->bodyError) {
            error = answer->bodyError->message;
        }
        auto list = error.empty() ? json::parse(answer->body) : fail(ErrorKind::Network, error);
        if (!list) {
            m_version.clear(); // a different daemon version may respond next time
            return answeredWith(m_config.host, what + list.error().message);
        }
        then(std::move(*list));
    });
}

} // namespace halab::prometheus
