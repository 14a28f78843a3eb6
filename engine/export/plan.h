#pragma once

// What every target has to know before it writes: who the servers are, what they are called there, which flags and
// files they take along. Made once; a target only brings it into its own form.

#include "base/result.h"
#include "base/time.h"
#include "check/address_book.h"
#include "deploy/edited_yaml.h"
#include "export/target.h"
#include "redact/redactor.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// What a target does in its own way.
struct Manner {
    std::function<std::string(Kind kind, const std::string& name, std::size_t number)> host; ///< in configuration files
    bool isCluster = false; ///< pods: called by their number, and all with the same files
    std::size_t membersLeast = 0; ///< Alertmanagers, where there are two at least
    std::string alertmanagerFolder = "/etc/alertmanager"; ///< where it finds its files
    std::string secretsFolder = "secrets/"; ///< below the folder of either program
    std::string secretsPlace = "conf/secrets/"; ///< where the user makes them
    std::string templatesFolder = {}; ///< in front of templates; empty = they lie beside the configuration
    std::string targetsFolder = {}; ///< the same for lists of targets
    bool hasOperator = false;
    bool isForDebian = false; ///< the programs are of Debian 12 or later
    bool hasReceiver = false; ///< a container that prints notifications
};

struct Member {
    const Server* server = nullptr; ///< null: one that the target adds
    std::string name; ///< "prometheus-1"
    std::string host; ///< as the others' files call it
    std::size_t machine = 0; ///< of `Plan::machines`; each has at most one of a kind
};

/// A file beside prometheus.yml or alertmanager.yml, by its way from there.
using ConfigFiles = std::vector<WrittenFile>;

/// All servers of a kind.
struct Fleet {
    Kind kind = Kind::Other;
    std::vector<Member> members = {};
    std::vector<std::string> arguments = {}; ///< "--log.level=debug": what they have besides the target's own
    std::vector<ConfigFiles> files = {}; ///< one for all, or one for each where they differ

    std::size_t size() const { return members.size(); }
    bool empty() const { return members.empty(); }
    bool areFilesShared() const { return files.size() == 1; }
    const ConfigFiles& filesOf(std::size_t member) const { return files[areFilesShared() ? 0 : member]; }
    /// Null where that machine has none.
    const Member* on(std::size_t machine) const;
    /// What a flag is given; `otherwise` where it is not among the arguments.
    std::string argument(std::string_view flag, std::string_view otherwise) const;
};

/// Replaces a secret that the servers cannot read from a file.
inline constexpr std::string_view replaceMe = "REPLACE-ME";

struct Plan {
    const Answers* answers = nullptr;
    Manner manner;
    redact::Redactor redactor; ///< Has seen the whole deployment.
    Fleet prometheus{.kind = Kind::Prometheus}, alertmanager{.kind = Kind::Alertmanager};
    bool isLab = false; ///< whose intervals keep a class awake
    std::string receiver; ///< the lab's, for notifications
    std::vector<std::string> neighbours; ///< names of the deployment's other servers
    std::optional<lint::AddressBook> addresses; ///< by which the servers have found each other until now
    std::vector<std::string> machines; ///< addresses
    std::vector<Placement> designed; ///< the same machines, as a lab calls them; without a name where it has none
    std::vector<std::string> leftOut, changed, secrets; ///< see Export
    std::vector<std::string> prometheusSecrets, alertmanagerSecrets; ///< names of files
    std::string heartbeatAlert = "Watchdog"; ///< The name of the user's heartbeat, or of the one that the export adds.
    bool hasOwnHeartbeat = false; ///< One of the user's exported rule files has that alert.
    std::string severity = "page"; ///< of new alerts: one that the user's routes know
    std::string stopAlert; ///< that fires when a Prometheus stops; empty = nobody would be told

    std::size_t machineCount() const { return designed.size(); }
};

Manner mannerOf(const Target& target);
/// operated.cpp: what an operator has made of resources becomes files and flags as all others have them.
Deployment withoutOperator(const Deployment& deployment, bool isForChart);
Result<Plan> makePlan(
    const Deployment& deployment, const Manner& manner, const Answers& answers, redact::Redactor redactor);

// The parts of a plan, a file each.

/// arguments.cpp: those flags that hold for all, and that the target's versions know. `isLab`: its timings of the
/// cluster are those of a class.
void planArguments(Fleet& fleet, const Manner& manner, bool isLab, std::vector<std::string>& leftOut);
/// seats.cpp: the machine of each member. Those of a lab's design stay, as far as each has at most one of a kind.
void planSeats(Plan& plan);
/// seats.cpp: what the export makes of the design's machines, and where it departs from them.
void tellSeats(const Target& target, const Plan& plan, Export& out);
/// seats.cpp: topologySpreadConstraints for its pods, which have `labels` besides their program's name. Empty unless
/// the fleet is in several zones.
std::string zoneSpread(const Fleet& fleet, std::string_view labels, std::size_t indent);
/// prometheus_files.cpp, alertmanager_files.cpp
Status planPrometheusFiles(const Deployment& deployment, Plan& plan);
Status planAlertmanagerFiles(const Deployment& deployment, Plan& plan);
/// alertmanager_files.cpp: whether a turn of so many members fits into every group_interval of a server.
bool hasTimeFor(const Server& alertmanager, std::size_t members);
/// neighbours.cpp: says whom the written files name and the export has not, and where `localhost` means another place.
void tellNeighbours(const Deployment& deployment, Plan& plan);
/// looked_up.cpp: a prometheus.yml that names the servers whose addresses it has asked a DNS for.
std::string withoutLookups(const Deployment& deployment, const Plan& plan, const std::string& text);
/// secrets.cpp: replaces secret settings by their `_file` variants, and moves the files of existing ones.
/// `ownFolder` is the server's folder if servers have separate files. `where` names the file for the user.
Status moveSecretsToFiles(
    EditedYaml& file, Plan& plan, Kind kind, const std::string& ownFolder, const std::string& where);
/// secrets.cpp: replaces the secrets in all flags by `replaceMe`. Returns a sentence for the user about each such flag.
std::set<std::string> redactFlags(Deployment& deployment, redact::Redactor& redactor);
/// secrets.cpp: replaces all remaining secrets in one of the user's files by `replaceMe`.
void redactRemainingSecrets(Lines& lines, Plan& plan, const std::string& where);
/// debian_keys.cpp: what Debian's programs do not know becomes a comment. `where` is the file's name for people.
void leaveOutLaterKeys(Lines& lines, Plan& plan, Kind kind, const std::string& where);
/// sites.cpp: external labels in which the Prometheus servers differ, by whom they tell apart.
struct LabelsApart {
    std::set<std::string> replicas; ///< servers that scrape the same: alerts must not carry these
    std::set<std::string> sites; ///< others: alerts keep these
};
LabelsApart labelsApart(const Deployment& deployment, const std::vector<const Server*>& servers);
/// sites.cpp: those whose labels say that they belong to the site of the first.
std::vector<const Server*> ofFirstSite(const Deployment& deployment, const std::vector<const Server*>& servers);
/// stops.cpp: the alert of these files that fires when a Prometheus stops, whichever it is; empty if there is none.
std::string alertOfStops(const Plan& plan, const yaml::Node& configuration, const ConfigFiles& files);
/// stops.cpp: the `up` of all Prometheus servers, as the configuration names them.
std::string selectorOfServers(const Plan& plan, const yaml::Node& configuration);
/// ha_rules.cpp: the rules with which the pair watches itself. Without the Watchdog where the lab has one.
struct Watch {
    std::size_t told = 0; ///< Alertmanagers that the servers know
    std::string servers = {}; ///< see selectorOfServers(); empty = another alert notices when one stops
    Duration holds{}; ///< how long one has to be down
};
std::string haRules(const Plan& plan, const Watch& watch);
/// ha_rules.cpp: what the user calls an alert for which somebody has to get up: "critical".
std::string severityIn(const Deployment& deployment);

// For several parts.

/// The configuration file of a server; null where it is not at hand.
const File* mainFile(const Server& server);
/// The files that a configuration names, but no secrets.
std::vector<const File*> filesNamedBy(const Server& server, const File& main);
/// The way from a configuration's folder to another file, or to several ("rules/*.yml"). In a cluster all lie in one
/// folder.
std::string pathBeside(const Manner& manner, const File& main, const std::string& path);
/// The member that an address leads to, "prometheus-1:9090", with its port as others reach it; empty for all others.
std::string addressThere(const Plan& plan, std::string_view address);
std::uint16_t webPort(Kind kind);

/// Whether a URL leads to the lab's own receiver.
bool isReceiver(const Plan& plan, std::string_view url);

/// Whether anything still goes there, if only the heartbeat.
bool namesReceiver(const Plan& plan);
/// Whether messages for people do.
bool notifiesReceiver(const Plan& plan);

/// "both" or "all"
std::string bothOrAll(std::size_t count);

/// A text with its @NAMES@ filled in. One that stands alone in its line is filled in with whole lines, or none.
struct Blank {
    std::string_view name;
    std::string text;
};
std::string fillBlanks(std::string_view text, const std::vector<Blank>& blanks);

} // namespace halab::deploy
