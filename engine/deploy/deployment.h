#pragma once

// A deployment: the servers that somebody runs, wherever that was written down. Sources read compose files, scripts,
// units, manifests and labs into it, exports are written from it, and the linter's rules ask nothing else.
//
// A guess never looks like a fact. A text has its Origin, a question may have `Answer::Unknown`, and whatever a reader
// passes over, cuts off, assumes or cannot parse is a Gap (gaps.h).

#include "deploy/alertmanager_setup.h"
#include "deploy/gaps.h"
#include "deploy/place.h"
#include "deploy/prometheus_setup.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

enum class Kind { Prometheus, Alertmanager, Other };

struct Version {
    int major = 0, minor = 0, patch = 0;

    auto operator<=>(const Version&) const = default;
};

struct Flag {
    std::string name; ///< without dashes: "cluster.peer"
    Text value;
    bool hasOneDash = false; ///< "-config.file", which only the oldest releases take
};

/// A file as a server finds it.
struct File {
    std::string path; ///< "/etc/prometheus/rules.yml"
    Document document;
    bool isMountedAlone =
        false; ///< the file, not its folder: an editor that replaces it changes nothing for the server
    Place mount;
};

/// A port that others reach from outside of the server's own network.
struct Published {
    std::uint16_t port = 0; ///< of the server
    std::string address; ///< outside; empty = every address of the machine
    std::uint16_t outside = 0; ///< 0 = not known
    bool tcp = true, udp = false;
    Place place;
};

/// Where a server keeps what it must not lose.
struct Storage {
    std::string path; ///< within the server
    std::string identity; ///< equal for two servers that write into the same; empty = not known
    Answer outlivesServer = Answer::Unknown; ///< its container or pod
    bool isCarriedOver = false; ///< by compose from a container to the next one, until somebody takes all down
    Answer isNetworkFileSystem = Answer::Unknown;
    Place place;
};

/// What a server fails together with. Names count within its site.
struct Placement {
    enum class By {
        Files, ///< they say it
        Scheduler, ///< chooses: this is one of the cases that the files allow, with names of our own
        Address, ///< at which it was asked; another address may be of the same machine
        Design, ///< of a lab
    };

    std::string machine = {}, zone = {}; ///< empty = not known
    By by = By::Files;
    bool isZoneAssumed = false; ///< the files keep it out of others' zones, and name none
    bool mayShare = false; ///< nothing keeps it away from the machine of another one of its kind
};

/// A probe restarts the server if it is not ready so long after its start.
struct StartLimit {
    Duration time{};
    std::string probe; ///< "livenessProbe"
    Place place;
};

/// In the environment of a server, where its platform has no word for zones.
inline constexpr char zoneVariable[] = "AVAILABILITY_ZONE";

struct Server {
    Kind kind = Kind::Other;
    std::string name; ///< "alertmanager-1"
    Place place;
    std::string image;
    std::optional<Version> version;

    std::vector<Flag> flags;
    bool areFlagsKnown = true; ///< false: an image, a wrapper or a template adds some
    bool getsFlags = true; ///< false: a wrapper is started with `flags`, and may do something else with them
    std::map<std::string, Text> environment;
    bool isEnvironmentKnown = true;
    std::vector<File> files;
    bool areFilesKnown = true; ///< false: a mount leads to what is not at hand
    bool isOperated = false; ///< an operator starts it, with flags of its own
    std::vector<File> made = {}; ///< that the operator would write: for who takes the server elsewhere

    Storage data;
    std::vector<Published> published;
    /// What lets peers through to its gossip port where something stands between them: a policy, or ports that are
    /// published to other machines. Nothing stands there if it is empty.
    std::vector<Published> gossipWays;
    Answer knowsItsAddress = Answer::Unknown; ///< the one that its peers reach it at, without being told
    bool isBehindPorts =
        false; ///< a container on a network that ends at its machine: others come in by published ports
    bool areNamesKnown = true; ///< `names`; false: nobody wrote down how others call it
    bool isWatched = true; ///< of a lab: an alert has to tell when it stops; else there are those that its lesson needs

    std::string machine; ///< whose network it is on; empty = a scheduler chooses
    Placement placement = {};
    std::optional<StartLimit> startLimit = {};
    std::string site; ///< names count within one: a compose project, a cluster, a set of machines
    /// That others of its site call it by, without a port. Servers on one machine may share them: then ports tell them
    /// apart.
    std::vector<std::string> names;
    std::string resource; ///< of `Deployment::resources`; empty = it was written by itself
    std::string share; ///< of the targets, where they are divided: who has another one does not stand in for it

    // Read from the files, or made from a resource that stands for them.
    std::optional<PrometheusSetup> prometheus;
    std::optional<AlertmanagerSetup> alertmanager;

    std::vector<Gap> gaps = {}; ///< in what was read of it; ask gapsOf()

    /// The last one counts, as for the programs; null = not given.
    const Text* flag(std::string_view flagName) const;
    std::vector<const Text*> flagsNamed(std::string_view flagName) const;
    const File* file(std::string_view path) const;
    /// Returns the release whose parser reads the files of this Alertmanager: the newest, if its version is unknown.
    const alertmanager::Traits& alertmanagerRelease() const;
    /// On `machine`, in the zone that its environment names.
    void placeAsWritten();
};

/// What makes servers of one kind by number: a StatefulSet, a resource of the operator, a service with replicas.
struct Resource {
    enum class Apart { Unknown, No, Preferred, Required };

    std::string name, site;
    Kind kind = Kind::Other;
    Place place;
    std::optional<int> replicas;
    Apart areKeptApart = Apart::Unknown; ///< on nodes of their own
    Answer mayBeDrainedTogether = Answer::Unknown; ///< no disruption budget, or one that lets all go
    bool isKubernetes = false;
    int pendingPods = 0; ///< For which the placement rules leave no node.
    std::optional<Place> blockingBudget = {}; ///< A disruption budget that allows no eviction at all.
    std::optional<Text> refusedBudget = {}; ///< Why Kubernetes refuses a disruption budget for these pods.
};

/// A name that stands for several servers, or for what stands in front of them.
struct Front {
    enum class Leads { ToAnyOne, ToEach }; ///< a load balancer, or a name with an address for each

    std::vector<std::string> names;
    std::string site;
    Leads leads = Leads::ToAnyOne;
    Answer keepsToOne = Answer::Unknown; ///< the same client reaches the same server
    Answer namesTheUnready = Answer::Unknown; ///< also servers that have just started, so that they can find each other
    std::vector<std::string> servers; ///< by name
    std::map<std::uint16_t, std::uint16_t> ports; ///< its own, and the servers' behind them; empty = the same
    Place place;
};

/// The files show every name that stands right below it: "alertmanager-3.alertmanager" is nobody's where a Service
/// "alertmanager" has two pods.
struct Domain {
    std::string name; ///< empty = names without a dot
    std::string site;
    bool isOfPods = false; ///< whose names end in a number; "x.alertmanager" may be x in a namespace of that name
};

/// What looks as if it were read, and is not.
struct Ignored {
    enum class Why { ChartDoesNotReadIt, MapHoldsOnlyTheLast, NamespaceMatcher };

    Why why = Why::ChartDoesNotReadIt;
    Text key;
    std::string about; ///< the server or the alert that it was meant for
};

struct Deployment {
    bool isLab = false; ///< its intervals are those of a class
    std::vector<Server> servers;
    std::vector<Resource> resources;
    std::vector<Front> fronts;
    std::vector<Ignored> ignored;
    std::vector<std::string> sitesWithOtherNames; ///< whose names may also come from elsewhere
    std::vector<Domain> domains;
    std::vector<Gap> gaps = {}; ///< that belong to no server: a script that may start one, an address without answer
    bool isRunning = false; ///< read from the servers themselves, not from files

    std::vector<const Server*> ofKind(Kind kind) const;
    const Server* server(std::string_view name) const;
    /// Whether a name that no server and no front of the site has may still be somebody's.
    bool mayBeElsewhere(std::string_view site, std::string_view name) const;
};

} // namespace halab::deploy
