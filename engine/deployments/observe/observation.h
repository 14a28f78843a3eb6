#pragma once

// The raw result of polling a running cluster once: the servers' responses, without interpretation. extractFacts()
// (facts.h) and asDeployment() (as_deployment.h) interpret them.

#include "base/json.h"
#include "base/time.h"
#include "deploy/deployment.h"
#include "observe/address.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::observe {

/// The outcome of one GET request.
struct ServerResponse {
    int status = 0; ///< The HTTP status, or 0 if no response arrived.
    std::string body{}; ///< The response body, with the passwords in any URLs redacted.
    std::string error{}; ///< Why the response is missing or unusable, such as "connection refused". Empty otherwise.
    Time requestedAt{}; ///< When the request was sent, according to the local clock.
    Duration latency{};
    std::optional<Time> date{}; ///< The Date header: the server's time of the response, truncated to seconds.
    bool isTooLarge = false; ///< The response exceeded the size limit, which `error` states.

    bool isSuccess() const { return status == 200 && error.empty(); }
};

/// Why a server could not be queried.
enum class UnavailableReason {
    /// The request got no response, or got an HTTP server error. Such an error may come from a proxy that cannot reach
    /// the server.
    Down,
    Starting, ///< A Prometheus whose API is not ready, because it is starting or stopping.
    AccessDenied, ///< The server requires credentials or is rate limiting. It may be healthy.
    UnknownService, ///< The response is from neither a Prometheus nor an Alertmanager.
};

/// The path for reading an Alertmanager's metrics again, while HA Lab waits for them to show a gossip ping over UDP.
/// Not every poll has a response for this path.
inline constexpr char followUpMetricsPath[] = "/metrics?later";
/// An optional Prometheus query for recent notification failures:
///   sum by(instance,integration)(increase(alertmanager_notification_requests_failed_total[10m]))
inline constexpr char recentFailuresPath[] = "/api/v1/query?query=sum%20by%28instance%2Cintegration%29%28increase%28"
                                             "alertmanager_notification_requests_failed_total%5B10m%5D%29%29";

/// The identity of one server and its responses in one poll.
struct ObservedServer {
    std::string name{}; ///< The shortest unique form of the address: "prometheus-1", "127.0.0.1:19093".
    ServerAddress address{};
    /// Whether the server is a Prometheus or an Alertmanager. `Other` if it was not identified.
    deploy::ServerKind kind = deploy::ServerKind::Other;
    std::string release{}; ///< The reported version, such as "2.53.3".
    /// The name of the server through which this server was discovered. Empty if the user gave the address.
    std::string discoveredBy{};
    /// True if only the host of `address` is known, because the server was found in an Alertmanager's peer list. The
    /// scheme, port and path were copied from that Alertmanager.
    bool isAddressGuessed = false;
    std::string error{}; ///< Why the server could not be queried, such as "connection refused". Empty on success.
    /// The server's HTTP responses, keyed by request path relative to `address`, such as "/api/v2/status".
    std::map<std::string, ServerResponse> responses{};
    /// The kind of failure that prevented querying the server. Only meaningful if `error` is set.
    UnavailableReason unavailableReason = UnavailableReason::Down;
    /// The name of the server's program, such as "Grafana Mimir", if it implements Prometheus' API but is not
    /// Prometheus. Otherwise empty.
    std::string compatibleProgram{};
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
    /// The polled servers with their responses, in the order in which the servers were added.
    std::vector<ObservedServer> servers{};

    const ObservedServer* server(std::string_view name) const;
};

/// Names each server by the shortest form of its address that is unique among `servers`.
void assignServerNames(std::vector<ObservedServer>& servers);

} // namespace halab::observe
