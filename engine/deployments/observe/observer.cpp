#include "observe/observer.h"

#include "base/i18n.h"
#include "observe/connection_health.h"
#include "observe/discovery.h"

#include <algorithm>
#include <utility>

namespace halab::observe {

namespace {

constexpr Duration pingCheckInterval = std::chrono::milliseconds{500};

/// Appends advice to an "unknown authority" TLS error, which is the most common problem on first use.
std::string withCertificateHint(std::string error)
{
    if (error.contains("unknown authority"))
        error += ". " + I18n::tr("Name its certificate in a file for --http.config.file, as tls_config: {ca_file: …}");
    return error;
}

} // namespace

std::vector<std::string> fullPollPaths(deploy::ServerKind kind)
{
    if (kind == deploy::ServerKind::Prometheus)
        return {"/api/v1/status/config", "/api/v1/status/flags", "/api/v1/status/runtimeinfo", "/api/v1/alertmanagers",
            "/api/v1/rules", "/api/v1/targets?state=active", "/metrics", recentFailuresPath};
    return {alertmanagerStatusPath, "/metrics", "/api/v2/alerts", "/api/v2/silences", followUpMetricsPath};
}

Result<std::vector<ServerAddress>> parseServerAddresses(const std::vector<std::string>& texts)
{
    if (texts.size() > ClusterObserver::serversMax)
        return fail(ErrorKind::Limit,
            formatText(I18n::tr("these are %1 addresses, and HA Lab asks at most %2 servers at once"),
                {std::to_string(texts.size()), std::to_string(ClusterObserver::serversMax)}));
    std::vector<ServerAddress> out;
    for (const std::string& text : texts) {
        auto address = parseServerAddress(text);
        HALAB_TRY(address);
        out.push_back(std::move(*address));
    }
    return out;
}

ClusterObserver::ClusterObserver(Host& host, ClusterApiClient& client)
    : m_host(host)
    , m_client(client)
{
}

bool ClusterObserver::add(const ServerAddress& address, const std::string& discoveredBy, bool isAddressGuessed)
{
    const bool isDuplicate = std::ranges::contains(m_observation.servers, address, &ObservedServer::address);
    if (isDuplicate || m_observation.servers.size() >= serversMax)
        return false;
    m_client.allow(address);
    ObservedServer server;
    server.address = address;
    server.discoveredBy = discoveredBy;
    server.isAddressGuessed = isAddressGuessed;
    m_observation.servers.push_back(std::move(server));
    assignServerNames(m_observation.servers);
    return true;
}

void ClusterObserver::removeDuplicateServers() { m_observation = withoutDuplicateServers(std::move(m_observation)); }

void ClusterObserver::poll(Callback done, PathSelector paths)
{
    if (isPolling())
        return;
    m_observation.startedAt = m_host.clock().now();
    m_done = std::move(done);
    m_pathSelector = std::move(paths);
    // The extra count keeps the poll from completing before this call returns.
    m_pendingCount = m_observation.servers.size() + 1;
    for (std::size_t i = 0; i < m_observation.servers.size(); ++i) {
        ObservedServer& server = m_observation.servers[i];
        server.responses.clear();
        const bool isKnown = server.isAvailable();
        server.error.clear();
        isKnown ? requestNextPath(i) : identify(i);
    }
    m_deferredFinishTimer = m_host.clock().after({}, [this] { finishServer(); });
}

void ClusterObserver::request(
    std::size_t serverIndex, const std::string& path, std::function<void(const ServerResponse&)> onResponse)
{
    const auto storeResponse = [this, lifetimeToken = std::weak_ptr<bool>(m_lifetimeToken), serverIndex, path,
                                   then = std::move(onResponse)](ServerResponse response) {
        if (lifetimeToken.expired())
            return;
        ObservedServer& server = m_observation.servers[serverIndex];
        const auto& stored = server.responses[path] = std::move(response);
        const auto hasResponded = [](const auto& entry) { return entry.second.status != 0 || entry.second.isTooLarge; };
        if (std::ranges::any_of(server.responses, hasResponded))
            return then(stored); // The server is up, even if this request failed.
        markUnavailable(serverIndex, {.reason = UnavailableReason::Down, .message = withCertificateHint(stored.error)});
    };
    m_client.get(m_observation.servers[serverIndex].address, path, storeResponse);
}

void ClusterObserver::markUnavailable(std::size_t serverIndex, IdentificationFailure failure)
{
    m_observation.servers[serverIndex].unavailableReason = failure.reason;
    m_observation.servers[serverIndex].error = std::move(failure.message);
    finishServer();
}

void ClusterObserver::identify(std::size_t serverIndex)
{
    request(serverIndex, buildInfoPath, [this, serverIndex](const ServerResponse&) {
        ObservedServer& server = m_observation.servers[serverIndex];
        server.kind = deploy::ServerKind::Other;
        server.release = server.responseJson(buildInfoPath)["version"].text();
        server.compatibleProgram = detectCompatibleProgram(server);
        server.release.empty() || !server.compatibleProgram.empty() ? probeAlertmanager(serverIndex)
                                                                    : confirmPrometheus(serverIndex);
    });
}

/// Confirms that the server is a real Prometheus by requesting its runtime info endpoint. Other programs that implement
/// Prometheus' query API lack this endpoint.
void ClusterObserver::confirmPrometheus(std::size_t serverIndex)
{
    request(serverIndex, runtimeInfoPath, [this, serverIndex](const ServerResponse& response) {
        ObservedServer& server = m_observation.servers[serverIndex];
        if (response.status == 404)
            return markUnavailable(serverIndex, explainUnidentifiedServer(server));
        server.kind = deploy::ServerKind::Prometheus;
        requestNextPath(serverIndex);
    });
}

void ClusterObserver::probeAlertmanager(std::size_t serverIndex)
{
    request(serverIndex, alertmanagerStatusPath, [this, serverIndex](const ServerResponse&) {
        ObservedServer& server = m_observation.servers[serverIndex];
        server.release = server.responseJson(alertmanagerStatusPath)["versionInfo"]["version"].text();
        if (!server.release.empty()) {
            server.kind = deploy::ServerKind::Alertmanager;
            return requestNextPath(serverIndex);
        }
        if (!mayBeStarting(server))
            return markUnavailable(serverIndex, explainUnidentifiedServer(server));
        request(serverIndex, healthPath, [this, serverIndex](const ServerResponse&) {
            markUnavailable(serverIndex, explainUnidentifiedServer(m_observation.servers[serverIndex]));
        });
    });
}

/// Requests the server's paths one after another, skipping those that this poll has already requested.
void ClusterObserver::requestNextPath(std::size_t serverIndex)
{
    const ObservedServer& server = m_observation.servers[serverIndex];
    // A proxy responds even if the server is gone, so the first response must confirm the server's identity.
    if (server.responses.size() == 1 && server.responseJson(server.responses.begin()->first).isNull())
        return identify(serverIndex);
    const auto paths = m_pathSelector(server.kind);
    const auto next =
        std::ranges::find_if(paths, [&](const auto& path) { return server.findResponse(path) == nullptr; });
    if (next == paths.end())
        return finishServer();
    if (*next == followUpMetricsPath)
        return waitForUdpPing(serverIndex, static_cast<int>(udpPingTimeout / pingCheckInterval));
    request(serverIndex, *next, [this, serverIndex](const ServerResponse&) { requestNextPath(serverIndex); });
}

/// Rereads an Alertmanager's metrics until a UDP ping is answered or the wait times out. The counters are cumulative,
/// so only an increase shows that UDP works now.
void ClusterObserver::waitForUdpPing(std::size_t serverIndex, int triesLeft)
{
    const ObservedServer& server = m_observation.servers[serverIndex];
    const auto gossip = extractGossipFacts(server);
    const bool isUndecided = gossip && isUdpCheckConclusive(*gossip) && gossip->udpUnansweredFor < udpPingTimeout &&
        (server.findResponse(followUpMetricsPath) == nullptr || gossip->udpUnansweredFor > Duration{});
    if (!isUndecided || triesLeft == 0)
        return finishServer();
    m_pingTimers[serverIndex] = m_host.clock().after(pingCheckInterval, [this, serverIndex, triesLeft] {
        request(serverIndex, followUpMetricsPath,
            [this, serverIndex, triesLeft](const ServerResponse&) { waitForUdpPing(serverIndex, triesLeft - 1); });
    });
}

void ClusterObserver::finishServer()
{
    if (--m_pendingCount > 0)
        return;
    const auto done = std::exchange(m_done, nullptr);
    done(m_observation); // The callback may destroy this object.
}

} // namespace halab::observe
