#pragma once

// Which further servers those of an observation name: a Prometheus its Alertmanagers, an Alertmanager its peers. Nobody
// is asked for that; who wants them asked adds them to the Observer.

#include "running/observation.h"

#include <string>
#include <vector>

namespace halab::running {

struct Further {
    Address address{};
    deploy::Kind kind = deploy::Kind::Other;
    std::string namedBy{}; ///< the name of the first server that names it
    /// An Alertmanager tells where its peers gossip, and not where they answer: this is the port, the scheme and the
    /// path of the Alertmanager that names it.
    bool isGuessed = false;
};

/// Those that were not asked yet, in the order in which they are named. An Alertmanager that a Prometheus tells may be
/// one that was asked by another name or a forwarded port: it is left out when all members of the cluster were asked.
std::vector<Further> furtherServers(const Observation& observation);

/// Gossip addresses of peers that were not asked: the port of their web pages may be any.
std::vector<std::string> unknownPeers(const Observation& observation);

/// The names of servers that gave no answer and may be Alertmanagers: each may be one of those peers.
std::vector<std::string> silentAlertmanagers(const Observation& observation);

/// Two addresses may lead to one server. The first one stays, and has the other one as `alsoAt` if the user has named
/// it. A server whose address was a guess, and that does not answer, goes as well.
Observation withoutDoubles(Observation observation);

/// The address to which a Prometheus sends alerts, without the path of the API. Nothing for a text that is no address.
Result<Address> alertmanagerAddress(const std::string& url);

} // namespace halab::running
