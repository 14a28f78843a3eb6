#pragma once

// What is not known of a deployment, or only assumed. Readers of files and of running servers record it beside what
// they have read. `check` ends with it and rests no error on it; an opened cluster lists it as its differences.

#include "deploy/place.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

struct Deployment;
struct Server;

/// A part of what there is to know about a server.
enum class Aspect {
    Release,
    Flags, ///< peers among them
    Environment,
    Configuration, ///< prometheus.yml; alertmanager.yml with its routes and receivers
    Rules,
    Jobs, ///< and their targets
    Replicas, ///< how many there are, and whether it is started at all
    Network, ///< names, ports, policies
    Storage,
    Placement, ///< on machines
    State, ///< of a running server: alerts, silences, peers, counters
    Other, ///< no rule depends on it
    All, ///< a file that was not read may say anything
};

struct Gap {
    enum class Why {
        Unknown, ///< nothing that was read says it
        Unreadable, ///< it is there, and could not be opened, fetched or parsed
        PassedOver, ///< the reader does not understand it
        CutOff, ///< at a bound, which the text gives
        Assumed, ///< the reader went on with a likely value, which the text gives
    };

    Why why = Why::Unknown;
    Aspect aspect = Aspect::Other;
    Place place = {}; ///< a file and its line, or an address
    /// Whole plain sentences, without the place and without the server's name, since replicas share them: "The number
    /// of replicas is ${REPLICAS}, which has no value here. HA Lab assumes 1." No secret.
    std::string text = {};
    std::string key = {}; ///< the one flag or key that it is about: "cluster.peer"; empty = any of the aspect

    auto operator<=>(const Gap&) const = default;
};

/// A gap, once for all servers that have it.
struct ListedGap {
    Gap gap;
    std::vector<std::string> servers; ///< empty = it belongs to none
};

/// Those that were recorded, and one for each part that the model marks as unknown or assumed where no reader has said
/// why: `areFlagsKnown`, a flag that is not `known`, a configuration that is not at hand, replicas without a number.
std::vector<Gap> gapsOf(const Deployment& deployment, const Server& server);
/// Of the deployment itself and of each Prometheus and Alertmanager, in the order of their places.
std::vector<ListedGap> gapsOf(const Deployment& deployment);

/// "compose.yaml:12: alertmanager-1, alertmanager-2: The number of replicas …"
std::string asLine(const ListedGap& listed);

/// For other programs: "passed-over", "flags".
std::string_view keywordOf(Gap::Why why);
std::string_view keywordOf(Aspect aspect);

} // namespace halab::deploy
