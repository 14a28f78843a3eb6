#pragma once

// The changing state of a watched server, which each poll updates. facts.h has the complete data for checks and cluster
// copies. Data that a poll could not read is marked as unknown, but retains its previous value, so that the next
// response can be compared with it.

#include "base/time.h"
#include "model/labels.h"
#include "observe/facts.h"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::observe {

/// An active alert of a watched Prometheus or Alertmanager.
struct WatchedAlert {
    model::Labels labels;
    bool isFiring = true; ///< If false, the alert is pending.
    bool isMuted = false; ///< Whether the alert is silenced or inhibited.
    Time activeSince{};
    Time updatedAt{}; ///< When the alert was last updated. Set only for alerts read from an Alertmanager.
    /// The IDs of the silences that mute this alert, the fingerprints of the alerts that inhibit it, and the names of
    /// its receivers.
    std::vector<std::string> silencedBy{}, inhibitedBy{}, receivers{};

    std::string name() const { return std::string(labels.get(model::alertNameLabel)); }
};

struct WatchedTarget {
    std::string job, instance;
    bool isUp = false;
    std::string error;
    Time scrapedAt{};
};

/// An aggregation group: the alerts that a receiver gets in one notification.
struct WatchedAlertGroup {
    std::string labels, receiver; ///< The group labels, such as {job="app"}, and the receiver name.
    std::set<std::string> alerts; ///< The fingerprints of the alerts that are not muted.
};

struct WatchedPrometheus {
    Time configLoadedAt{};
    bool lastReloadSucceeded = true;
    std::set<std::string> alertmanagers; ///< The URLs to which it sends alerts.
    std::map<std::string, WatchedTarget> targets; ///< The server's scrape targets, keyed by scrape URL.
    AlertSendCounters sendCounters;
    /// The process_start_time_seconds of each Prometheus and Alertmanager that this Prometheus scrapes, keyed by
    /// "host:port".
    std::map<std::string, double> scrapedStartTimes;
};

struct WatchedAlertmanager {
    std::string gossipName; ///< Its own peer name in the cluster.
    std::string clusterStatus; ///< The status of the Alertmanager's gossip cluster: "ready", "settling" or "disabled".
    /// The gossip address of every Alertmanager in the cluster, including this server, keyed by gossip name. The map's
    /// order equals the order of the peer positions.
    std::map<std::string, std::string> peers;
    std::map<std::string, SilenceFact> silences; ///< The Alertmanager's silences, keyed by silence ID.
    std::vector<WatchedAlertGroup> groups;
    /// The notification counters, keyed by integration type, such as "webhook".
    std::map<std::string, NotificationCounters> notifications;
    std::vector<IntegrationFact> integrations;
    /// Hash of the last configuration read. Used to avoid parsing an unchanged configuration again.
    std::size_t configHash = 0;

    /// Returns the zero-based peer position, which determines the peer wait, or -1 if it is unknown.
    int position() const;
    /// Returns the number of notifications that receivers accepted, or std::nullopt if the metrics do not show it.
    std::optional<double> delivered() const;
};

/// A part of a server's state that is read from its own endpoint, and so can fail separately.
enum class WatchTopic { RuntimeStatus, Alerts, Targets, Silences, Groups, Counters };

struct WatchedServer {
    /// Whether the server is a Prometheus or an Alertmanager, as of its last successful identification.
    deploy::ServerKind kind = deploy::ServerKind::Other;
    bool isUp = false;
    std::string error; ///< Why the server is unavailable. Empty if it is up.
    /// Why the server is unavailable. Only meaningful if `isUp` is false.
    UnavailableReason unavailableReason = UnavailableReason::Down;
    std::string release;
    Time startedAt{};
    /// The metric process_start_time_seconds. It identifies the process, because two servers rarely share a value.
    double processStartSeconds = 0;
    std::map<std::string, WatchedAlert> alerts; ///< The alerts that the server reports, keyed by fingerprint.
    WatchedPrometheus prometheus;
    WatchedAlertmanager alertmanager;
    /// The error for each part of the server's state, such as alerts or silences, that the last poll could not read.
    std::map<WatchTopic, std::string> readErrors;
    /// The parts of the server's state, such as alerts or silences, that have been read at least once. Only these parts
    /// can be compared with the next poll.
    std::set<WatchTopic> topicsEverRead;

    /// Returns true if the last poll successfully read `topic`, a part of the server's state such as its alerts or
    /// silences.
    bool hasCurrentData(WatchTopic topic) const { return isUp && !readErrors.contains(topic); }
    std::size_t firingAlertCount() const;
    std::string errorText() const; ///< Returns `error` for display: "does not answer: connection refused".
};

/// Returns the paths to request from a watched server of this kind in each poll.
std::vector<std::string> watchedPaths(deploy::ServerKind kind);

/// Returns the state `before`, updated with the responses in `server`.
WatchedServer updateWatchedServer(const ObservedServer& server, WatchedServer before);

} // namespace halab::observe
