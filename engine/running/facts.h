#pragma once

// What a server's answers say, as values. What it did not say is missing or empty, and never guessed.

#include "base/time.h"
#include "model/labels.h"
#include "model/matcher.h"
#include "running/observation.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::running {

/// Of notifications or requests, since the server started.
struct Count {
    double all = 0, failed = 0;
};

/// What an Alertmanager has counted for one kind of integration since it started.
struct Notifications {
    /// Before the first attempt. Also counts the resolved ones that `send_resolved: false` keeps back.
    double begun = 0;
    double failed = 0; ///< after the last attempt
    std::optional<Count> attempts{}; ///< none = it does not count them

    /// That a receiver has accepted; none = not known.
    std::optional<double> delivered() const;
};

/// What a Prometheus has counted of its alerts since it started.
struct Sent {
    std::map<std::string, Count> alerts{}; ///< by URL. Until 3.1 `failed` counts requests
    std::map<std::string, Count> requests{}; ///< by URL; both numbers count the same thing
    double dropped = 0; ///< no Alertmanager took them; since 3.10 as far as the counters prove it
    bool isCountedForEach = false; ///< since 3.10: each Alertmanager has its own queue, and its own drops
};

/// How far a server's clock is ahead of this machine's: not less than `least` and not more than `most`.
struct ClockRange {
    Duration least{}, most{};
};

struct AlertFact {
    model::Labels labels{};
    std::map<std::string, std::string> annotations{};
    std::string state{}; ///< of a Prometheus: firing, pending; of an Alertmanager: active, suppressed, unprocessed
    Time startsAt{}, endsAt{}, updatedAt{}; ///< a Prometheus tells only the first
    std::string expression{}; ///< of its rule, as a Prometheus tells it
    std::string generator{}; ///< the page of the Prometheus that sent it last, as an Alertmanager tells it
    std::vector<std::string> silencedBy{}, inhibitedBy{}, receivers{};
};

struct SilenceFact {
    std::string id{}, state{}; ///< active, pending or expired
    std::string matchers{}; ///< {alertname="Down"}
    std::string comment{}, createdBy{};
    Time startsAt{}, endsAt{}, updatedAt{};
    std::vector<model::Matcher> parsed{}; ///< empty where one of them is not understood
};

struct PeerFact {
    std::string name{}, address{}; ///< "01J…", "10.0.0.5:9094"
};

/// An Alertmanager's counters of its cluster.
struct GossipFacts {
    double members = 0, failedPeers = 0; ///< the second: peers that it was given or has had, and does not see
    double updatesSent = 0, updatesReceived = 0; ///< by UDP, but for the few large ones that are received by TCP
    double pings = 0; ///< that were answered by UDP
    Duration uptime{};
    /// For so long HA Lab saw no ping answered by UDP, while all peers passed the probe by TCP that follows.
    Duration unanswered{};
};

struct IntegrationFact {
    std::string receiver{}, kind{}; ///< "team", "slack"
    bool sendsResolved = true;
};

struct AlertmanagerFacts {
    std::string configuration{}; ///< alertmanager.yml as it is loaded, with <secret> for secrets
    std::string peerName{}, clusterStatus{}; ///< "ready", "settling" or "disabled"
    std::vector<PeerFact> peers{}; ///< itself among them
    std::optional<std::map<std::string, AlertFact>>
        alerts{}; ///< by fingerprint; none = it was not asked, or did not say
    std::optional<std::map<std::string, SilenceFact>> silences{}; ///< by id
    std::map<std::string, Notifications> notifications{}; ///< by integration: "slack"
    std::optional<GossipFacts> gossip{};
    std::optional<Count> saves{}; ///< of silences and the notification log; 0.25 does not count them
    double logBytes = 0; ///< of its notification log when it last wrote it; 0 = not yet
};

struct RuleFile {
    std::string path{}; ///< as the configuration names it
    std::string text{}; ///< its groups, written anew
};

struct TargetFact {
    std::string address{}; ///< "10.0.0.7:9100"
    std::map<std::string, std::string> labels{}; ///< that its series get, without instance and job
    std::string job{}, instance{}; ///< after relabelling
    std::string url{}; ///< that is scraped
    std::string health{}, error{}; ///< "up", "down", or "unknown" before the first scrape
};

/// Attempts to notify that failed in the last 10 minutes, as a Prometheus has scraped them.
struct RecentFailures {
    std::string instance{}, integration{};
    double count = 0;
};

struct PrometheusFacts {
    std::string configuration{}; ///< prometheus.yml as it is loaded, with the empty values that it does not show
    std::map<std::string, std::string> flags{}; ///< those that are not as the release has them by itself
    std::string folder{}; ///< in which it was started
    std::vector<RuleFile> rules{};
    bool areRulesKnown = false;
    std::map<std::string, std::string> failingRules{}; ///< by name, with the error
    std::vector<AlertFact> alerts{};
    std::vector<std::string> alertmanagers{}; ///< whom it tells: "http://alertmanager-1:9093", as Address::text()
    std::map<std::string, Count> requests{}; ///< to each of them
    double dropped = 0; ///< see Sent
    bool isCountedForEach = false; ///< see Sent
    std::map<std::string, std::vector<TargetFact>> targets{}; ///< that it scrapes, by job
    bool areAlertmanagersKnown = false, areTargetsKnown = false;
    std::vector<RecentFailures> recentFailures{};
};

struct Facts {
    std::optional<ClockRange> clock{};
    std::optional<bool> isReloaded{}; ///< false: the last reload failed, and it runs on with what it had
    std::optional<Time> startedAt{};
    std::optional<PrometheusFacts> prometheus{};
    std::optional<AlertmanagerFacts> alertmanager{};
    std::set<std::string> unread{}; ///< paths of pages; SeenServer::whyUnread() says why
};

/// Reads all answers at once.
Facts factsOf(const SeenServer& server);

/// Parts of it, for who looks again and again. Nothing where the metrics were not read, or do not have them.
std::optional<Sent> sentOf(const SeenServer& prometheus);
std::optional<GossipFacts> gossipOf(const SeenServer& alertmanager);

/// Of an alertmanager.yml as it is loaded. The kinds are those of the metrics.
std::vector<IntegrationFact> integrationsOf(const std::string& configuration);

} // namespace halab::running
