#pragma once

// Defines gaps: the facts about a deployment that are unknown or only assumed. Gaps are recorded while files or running
// servers are read. `halab check` lists the gaps last and never bases an error on a gap. An imported cluster lists the
// gaps as differences from the real deployment.

#include "settings/source_value.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

struct Deployment;
struct DeployedServer;
enum class ServerKind;

/// A category of facts about a server.
enum class ServerAspect {
    Release,
    Flags, ///< Command-line flags, including --cluster.peer.
    Environment,
    Configuration, ///< The main configuration file: prometheus.yml, or alertmanager.yml with its routes and receivers.
    Rules,
    Jobs, ///< scrape jobs and their targets
    Replicas, ///< the number of replicas, and whether the server is started at all
    Network, ///< The server's host names, ports and network policies.
    Storage,
    Placement, ///< the machine and zone in which the server runs
    State, ///< runtime state: alerts, silences, peers, counters
    Other, ///< Any part of a server's setup that no lint rule depends on.
    All, ///< Everything about the server. Used for an unread file, which may contain anything.
};

/// What an unknown or assumed fact may change. A drill does not judge the promises that depend on it.
enum class AlertingImpact {
    None,
    Detection, ///< Whether a failure is noticed.
    Timing, ///< When alerts fire, are sent and expire.
    Clustering, ///< Whether the Alertmanagers share and keep their notification log and silences.
    Delivery, ///< Whether an alert arrives at all, and so everything else.
};

struct Gap {
    enum class Reason {
        Unknown, ///< The information is not in any of the inputs that describe the deployment.
        Unreadable, ///< An input that describes the deployment exists, but could not be opened, fetched or parsed.
        Skipped, ///< The input was skipped, because HA Lab does not understand it.
        Truncated, ///< The input was read only partly because a limit was reached. Gap::text names the limit.
        Assumed, ///< The fact is not known for certain, so HA Lab assumed a likely value. Gap::text states that value.
    };

    Reason reason = Reason::Unknown;
    ServerAspect aspect = ServerAspect::Other;
    SourceLocation location = {}; ///< Where the unknown or assumed fact arises: a file and line, or a server's address.
    /// Tells the user what is unknown or assumed, in complete sentences: "The number of replicas is ${REPLICAS}, which
    /// has no value here. HA Lab assumes 1." The text omits the location and the server's name, so that replicas can
    /// share the same text. It must not contain secrets.
    std::string text = {};
    /// The flag or configuration key that is unknown or assumed, such as "cluster.peer". Empty if the whole area of the
    /// setup named by `aspect` is affected.
    std::string key = {};
    std::optional<AlertingImpact> impact = {}; ///< Set if `aspect` does not imply it. Read it with impactOf().
    std::string missingInput = {}; ///< The file or resource that would close the gap, if it has a name.

    auto operator<=>(const Gap&) const = default;
};

/// The Gap::key of a deployment that was left out, because another one of the same files was selected.
inline constexpr char otherDeploymentKey[] = "other-deployment";

/// An unknown or assumed fact, together with all servers that it affects.
struct GapWithServers {
    Gap gap;
    /// The names of the servers that the missing information affects. Empty if it concerns the deployment as a whole.
    std::vector<std::string> servers;
};

/// Returns all gaps (unknown or assumed facts) of the server. These include the gaps recorded while reading the
/// deployment. A generic gap is added for anything else that is unknown, such as incomplete flags, a flag value, a
/// missing configuration or the replica count.
std::vector<Gap> gapsOf(const Deployment& deployment, const DeployedServer& server);
/// Returns the gaps (unknown or assumed facts) of the deployment and of each Prometheus and Alertmanager. They are
/// sorted by source location.
std::vector<GapWithServers> gapsOf(const Deployment& deployment);

/// Returns what `gap` may change for a server of this kind. ServerKind::Other stands for the whole deployment.
AlertingImpact impactOf(const Gap& gap, ServerKind kind);

/// Formats a gap (an unknown or assumed fact) as one line with its location and the affected servers:
/// "compose.yaml:12: alertmanager-1, alertmanager-2: The number of replicas …"
std::string formatGapLine(const GapWithServers& listed);

/// Returns the machine-readable name, such as "passed-over" or "flags".
std::string_view keywordOf(Gap::Reason reason);
std::string_view keywordOf(ServerAspect aspect);

} // namespace halab::deploy
