#pragma once

// What one look at a running cluster found: the servers' own answers, and nothing that was concluded from them. What
// they mean is in asDeployment() (as_deployment.h), whose servers have it as `observed`.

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

/// To one GET request.
struct Answer {
    int status = 0; ///< 0 = none came
    std::string body{}; ///< without the passwords of URLs
    std::string trouble{}; ///< why none came, or only a part of it: "connection refused"
    Time asked{}; ///< by this machine's clock
    Duration took{};
    std::optional<Time> date{}; ///< of the server's clock when it answered, cut to whole seconds
    bool isCutOff = false; ///< it is larger than the bound, which `trouble` gives

    bool isGood() const { return status == 200 && trouble.empty(); }
};

/// Why a server could not be asked.
enum class Absence {
    Down, ///< nobody answers, or a proxy says that it cannot reach the server
    Starting, ///< a Prometheus whose API is not ready
    Refuses, ///< it wants a password, or fewer requests: it may be well
    Stranger, ///< what answers is no Prometheus and no Alertmanager
};

/// Pages that not every server has to have.
inline constexpr char laterMetricsPath[] = "/metrics?later"; ///< of an Alertmanager, while HA Lab waits for a ping
/// sum by(instance,integration)(increase(alertmanager_notification_requests_failed_total[10m]))
inline constexpr char recentFailuresPath[] = "/api/v1/query?query=sum%20by%28instance%2Cintegration%29%28increase%28"
                                             "alertmanager_notification_requests_failed_total%5B10m%5D%29%29";

struct SeenServer {
    std::string name{}; ///< as short as it can be and still be its own: "prometheus-1", "127.0.0.1:19093"
    Address address{};
    deploy::Kind kind = deploy::Kind::Other; ///< Other = it was not found out
    std::string release{}; ///< "2.53.3"
    std::string namedBy{}; ///< which server named it; empty = the user did
    bool isGuessed = false; ///< its port was a guess, see Further
    std::string trouble{}; ///< why it could not be asked: "connection refused"; empty = it answers
    std::map<std::string, Answer> answers{}; ///< by the path below its address: "/api/v2/status"
    Absence absence = Absence::Down; ///< of one that has `trouble`
    std::string program{}; ///< that has the API of its kind, and is another one: "Grafana Mimir"
    std::vector<Address> alsoAt{}; ///< by which the user has named it a second time

    bool answered() const { return trouble.empty() && kind != deploy::Kind::Other; }
    const Answer* answer(std::string_view path) const;
    /// What a good answer holds; a null value for any other. Of Prometheus' API what stands below `data`.
    json::Value value(std::string_view path) const;
    /// Of a page that could not be read: "/api/v2/alerts answers with status 429".
    std::string whyUnread(std::string_view path) const;
};

struct Observation {
    Time begun{}; ///< by this machine's clock
    std::vector<SeenServer> servers{}; ///< in the order in which they were named

    const SeenServer* server(std::string_view name) const;
};

/// Gives each server its name.
void nameServers(std::vector<SeenServer>& servers);

} // namespace halab::running
