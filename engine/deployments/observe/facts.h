#pragma once

// Typed data extracted from a server's API responses and metrics. Whatever the server did not report is missing or
// empty, and is never guessed.

#include "base/time.h"
#include "model/labels.h"
#include "model/matcher.h"
#include "observe/observation.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::observe {

/// How often an operation, such as a request, was attempted and how often it failed since the server started.
struct AttemptCounts {
    double total = 0, failed = 0;
};

/// An Alertmanager's notification counters for one integration type, since it started.
struct NotificationCounters {
    /// Number of notifications started, counted before their first attempt. Includes resolved notifications that
    /// `send_resolved: false` suppresses.
    double started = 0;
    double failed = 0; ///< Notifications that were given up after the last attempt.
    /// Counts of the requests sent to receivers, including retries. std::nullopt if the server has no such metrics.
    std::optional<AttemptCounts> attempts{};

    /// Returns the number of notifications that a receiver accepted, or std::nullopt if it is unknown.
    std::optional<double> delivered() const;
};

/// A Prometheus' counters of the alerts that it has sent since it started.
struct AlertSendCounters {
    /// Alerts sent, keyed by Alertmanager URL. Before 3.1, `failed` counts requests instead of alerts.
    std::map<std::string, AttemptCounts> alerts{};
    /// Total and failed attempts to send, keyed by Alertmanager URL. Both numbers count requests before Prometheus 3.1,
    /// and alerts since 3.1.
    std::map<std::string, AttemptCounts> requests{};
    double dropped = 0; ///< Alerts that no Alertmanager accepted. Since 3.10 this is a lower bound.
    /// True since 3.10, in which each Alertmanager has its own queue and drop counter.
    bool hasPerAlertmanagerQueues = false;
};

/// Bounds on how far a server's clock is ahead of the local clock.
struct ClockOffsetRange {
    Duration minOffset{}, maxOffset{};
};

/// An alert as the API of a Prometheus or an Alertmanager reports it.
struct AlertFact {
    model::Labels labels{};
    std::map<std::string, std::string> annotations{};
    /// The alert's state. Prometheus reports "firing" or "pending". Alertmanager reports "active", "suppressed" or
    /// "unprocessed".
    std::string state{};
    /// When the alert started, when it ends, and when it was last updated. Prometheus reports only `startsAt`.
    Time startsAt{}, endsAt{}, updatedAt{};
    /// The PromQL expression of the alert's rule. Empty if the alert was read from an Alertmanager instead of a
    /// Prometheus.
    std::string expression{};
    std::vector<std::string> silencedBy{}, inhibitedBy{}, receivers{};
};

/// A silence as Alertmanager's API reports it.
struct SilenceFact {
    std::string id{}, state{}; ///< The silence's ID and its state: "active", "pending" or "expired".
    std::string matchers{}; ///< The silence's matchers as text, such as {alertname="Down"}.
    std::string comment{}, createdBy{};
    Time startsAt{}, endsAt{}, updatedAt{};
    /// The silence's matchers in parsed form. Empty if any matcher is invalid.
    std::vector<model::Matcher> parsedMatchers{};
};

/// A cluster member as an Alertmanager lists it.
struct PeerFact {
    std::string name{}, address{}; ///< The gossip name and address, such as "01J…" and "10.0.0.5:9094".
};

/// An Alertmanager's gossip metrics.
struct GossipFacts {
    /// `members` counts the current cluster members. `failedPeers` counts the configured or former peers that are
    /// unreachable.
    double members = 0, failedPeers = 0;
    /// The numbers of gossip update messages sent and received. Updates use UDP, except for the few large ones that are
    /// received over TCP.
    double updatesSent = 0, updatesReceived = 0;
    double pings = 0; ///< The number of pings that were answered over UDP.
    Duration uptime{};
    /// How long the Alertmanager's UDP gossip pings went unanswered while HA Lab watched. Zero if the observation is
    /// inconclusive, for example because a peer also failed the fallback probe over TCP.
    Duration udpUnansweredFor{};
};

/// One integration of a receiver in an Alertmanager's configuration.
struct IntegrationFact {
    std::string receiver{}, kind{}; ///< The receiver name and the integration type, such as "team" and "slack".
    bool sendsResolved = true;
};

/// The configuration and state that an Alertmanager reports.
struct AlertmanagerFacts {
    std::string configuration{}; ///< The loaded alertmanager.yml, with <secret> in place of secrets.
    /// The Alertmanager's own name in the gossip cluster, and its cluster status: "ready", "settling" or "disabled".
    std::string peerName{}, clusterStatus{};
    std::vector<PeerFact> peers{}; ///< The members of the gossip cluster, including this Alertmanager.
    /// The alerts that the Alertmanager holds, keyed by fingerprint. std::nullopt if they were not requested or could
    /// not be read.
    std::optional<std::map<std::string, AlertFact>> alerts{};
    /// The Alertmanager's silences, keyed by silence ID. std::nullopt if they were not read.
    std::optional<std::map<std::string, SilenceFact>> silences{};
    /// The notification counters of each integration type, such as "slack".
    std::map<std::string, NotificationCounters> notifications{};
    std::optional<GossipFacts> gossip{};
    /// Counts of the attempts to write snapshots of the silences and the notification log. Alertmanager 0.25 has no
    /// such counters.
    std::optional<AttemptCounts> saves{};
    std::optional<double> configurationHash{}; ///< Of the whole loaded file, with its secrets and comments.
    double nflogSnapshotBytes = 0; ///< The size of the last notification log snapshot, or 0 if none was written yet.
};

/// A rule file rebuilt from /api/v1/rules.
struct ReconstructedRuleFile {
    std::string path{}; ///< The rule file's path, as written in the Prometheus configuration.
    std::string text{}; ///< The rule groups as YAML.
};

/// A scrape target as Prometheus' API reports it.
struct TargetFact {
    std::string address{}; ///< The discovered `__address__`, such as "10.0.0.7:9100".
    std::map<std::string, std::string> labels{}; ///< The target labels, without `instance` and `job`.
    std::string job{}, instance{}; ///< The target's `job` and `instance` labels, after relabelling.
    std::string url{}; ///< The scrape URL.
    /// The health is "up", "down", or "unknown" before the first scrape. The error is that of the last scrape.
    std::string health{}, error{};
};

/// An Alertmanager's failed notification attempts in the last 10 minutes, according to a Prometheus that scrapes it.
struct RecentNotifyFailures {
    std::string instance{}, integration{};
    double count = 0;
};

/// The configuration and state that a Prometheus reports.
struct PrometheusFacts {
    /// The loaded prometheus.yml. The API omits empty values from relabel rules, but they are restored here.
    std::string configuration{};
    /// The flags that differ from the defaults of the release. Flags whose value is empty, "false", "0s" or "0B" are
    /// omitted.
    std::map<std::string, std::string> flags{};
    std::string workingDirectory{};
    std::vector<ReconstructedRuleFile> rules{};
    bool areRulesKnown = false;
    std::map<std::string, std::string> failingRules{}; ///< Maps the name of each failing rule to its last error.
    std::vector<AlertFact> alerts{};
    /// The active Alertmanagers in the form of ServerAddress::text(): "http://alertmanager-1:9093".
    std::vector<std::string> alertmanagers{};
    std::map<std::string, AttemptCounts> requests{}; ///< Attempts to send alerts, keyed by Alertmanager address.
    double dropped = 0; ///< Alerts that no Alertmanager accepted; see AlertSendCounters.
    /// True if this Prometheus has a separate queue and drop counter for each Alertmanager, as it does since 3.10.
    bool hasPerAlertmanagerQueues = false;
    std::map<std::string, std::vector<TargetFact>> targets{}; ///< The active scrape targets, keyed by job.
    bool areAlertmanagersKnown = false, areTargetsKnown = false;
    std::vector<RecentNotifyFailures> recentFailures{};
};

/// Everything that was extracted from the responses of one server.
struct ServerFacts {
    std::optional<ClockOffsetRange> clockOffset{};
    /// Whether the server's last configuration reload succeeded, or std::nullopt if unknown. After a failed reload, the
    /// server still runs with its previous configuration.
    std::optional<bool> lastReloadSucceeded{};
    std::optional<Time> startedAt{};
    std::optional<PrometheusFacts> prometheus{};
    std::optional<AlertmanagerFacts> alertmanager{};
    /// The API paths that could not be read. ObservedServer::describeReadFailure() gives the reason.
    std::set<std::string> unreadPaths{};
};

/// Extracts the facts from all responses of `server`.
ServerFacts extractFacts(const ObservedServer& server);

/// Extracts only the alert send counters, for repeated polling. Returns std::nullopt if /metrics was not read.
std::optional<AlertSendCounters> extractAlertSendCounters(const ObservedServer& prometheus);
/// Extracts only the gossip metrics. Returns std::nullopt if /metrics was not read or does not have them.
std::optional<GossipFacts> extractGossipFacts(const ObservedServer& alertmanager);

/// Returns the integrations in a loaded alertmanager.yml. Their kinds match the `integration` label of the metrics.
std::vector<IntegrationFact> parseIntegrations(const std::string& configuration);

} // namespace halab::observe
