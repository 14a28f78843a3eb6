#pragma once

// The raw result of polling a running cluster once: the servers' responses, without interpretation. extractFacts()
// (facts.h) and asDeployment() (as_deployment.h) interpret them.

#include "base/json.h"
#include "base/time.h"
#include "deploy/deployment.h"
#include "running/address.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::running {

/// The outcome of one GET request.
struct ServerResponse {
    int status = 0; ///< The HTTP status, or 0 if no response arrived.
    std::string body{}; ///< URL passwords in it are redacted.
    std::string error{}; ///< Why the response is missing or unusable, such as "connection refused". Empty otherwise.
    Time requestedAt{}; ///< According to the local clock.
    Duration latency{};
    std::optional<Time> date{}; ///< The Date header: the server's time of the response, truncated to seconds.
    bool isTooLarge = false; ///< The response exceeded the size limit, which `error` states.

    bool isSuccess() const { return status == 200 && error.empty(); }
};

/// Why a server could not be queried.
enum class UnavailableReason {
    Down, ///< There is no response, or a server error such as that of a proxy that cannot reach the server.
    Starting, ///< A Prometheus whose API is not ready, because it is starting or stopping.
    AccessDenied, ///< The server requires credentials or is rate limiting. It may be healthy.
    UnknownService, ///< The response is from neither a Prometheus nor an Alertmanager.
};

/// The path for rereading an Alertmanager's metrics while HA Lab waits for a UDP ping. A poll may have no response for
/// this path.
inline constexpr char followUpMetricsPath[] = "/metrics?later";
/// An optional Prometheus query for recent notification failures:
///   sum by(instance,integration)(increase(alertmanager_notification_requests_failed_total[10m]))
inline constexpr char recentFailuresPath[] = "/api/v1/query?query=sum%20by%28instance%2Cintegration%29%28increase%28"
                                             "alertmanager_notification_requests_failed_total%5B10m%5D%29%29";

/// The identity of one server and its responses in one poll.
struct ObservedServer {
    std::string name{}; ///< The shortest unique form of the address: "prometheus-1", "127.0.0.1:19093".
    ServerAddress address{};
    deploy::ServerKind kind = deploy::ServerKind::Other; ///< `Other` if the server was not identified.
    std::string release{}; ///< The reported version, such as "2.53.3".
    std::string discoveredBy{}; ///< The name of the server that referred to it. Empty if the user gave the address.
    bool isAddressGuessed = false; ///< See DiscoveredServer::isAddressGuessed.
    std::string error{}; ///< Why the server could not be queried, such as "connection refused". Empty on success.
    std::map<std::string, ServerResponse> responses{}; ///< Keyed by the path below `address`, such as "/api/v2/status".
    UnavailableReason unavailableReason = UnavailableReason::Down; ///< Only meaningful if `error` is set.
    std::string compatibleProgram{}; ///< Set if another program implements the API, such as "Grafana Mimir".
    std::vector<ServerAddress> aliasAddresses{}; ///< Other addresses given by the user that lead to the same process.

    /// Returns whether the server responded as a Prometheus or an Alertmanager.
    bool isAvailable() const { return error.empty() && kind != deploy::ServerKind::Other; }
    /// Returns the response for `path`, or nullptr if it was not requested.
    const ServerResponse* findResponse(std::string_view path) const;
    /// Parses the response for `path`. For Prometheus' API, returns only its `data` member. Returns a null value if the
    /// request failed or the JSON is invalid.
    json::Value responseJson(std::string_view path) const;
    /// Explains why `path` could not be read: "/api/v2/alerts answers with status 429".
    std::string describeReadFailure(std::string_view path) const;
};

/// The responses of all servers in one poll.
struct ClusterObservation {
    Time startedAt{}; ///< When the poll started, according to the local clock.
    std::vector<ObservedServer> servers{}; ///< In the order in which they were added.

    const ObservedServer* server(std::string_view name) const;
};

/// Names each server by the shortest form of its address that is unique among `servers`.
void assignServerNames(std::vector<ObservedServer>& servers);

} // namespace halab::running
