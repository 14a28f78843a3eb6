#pragma once

// What a server says again and again while it is watched. `facts.h` has all that one look at it finds, for who judges
// or copies it; here is what changes. What a server did not say this time stays as it was, so that the next answer
// can be compared with it, and is marked as unknown.

#include "base/time.h"
#include "model/labels.h"
#include "running/facts.h"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::running {

/// An alert of a Prometheus' rules, or one that an Alertmanager holds.
struct HeldAlert {
    model::Labels labels;
    bool isFiring = true; ///< else it is pending
    bool isMuted = false; ///< silenced or inhibited
    Time since{}; ///< active since then
    Time updatedAt{}; ///< by an Alertmanager
    std::vector<std::string> silencedBy{}, inhibitedBy{}, receivers{}; ///< ids, fingerprints, names

    std::string name() const { return std::string(labels.get(model::alertNameLabel)); }
};

struct ScrapeTarget {
    std::string job, instance;
    bool isUp = false;
    std::string error;
    Time scrapedAt{};
};

struct HeldSilence {
    std::string matchers, state, createdBy, comment; ///< {alertname="InstanceDown"}, active
    Time updatedAt{}, endsAt{};
};

/// Alerts of which a receiver gets one notification.
struct HeldGroup {
    std::string labels, receiver; ///< {job="app"}
    std::set<std::string> alerts; ///< their fingerprints, without the muted ones
};

struct WatchedPrometheus {
    Time configuredAt{};
    bool isConfigured = true; ///< the last reload was accepted
    std::set<std::string> alertmanagers; ///< to which it sends alerts: URLs
    std::map<std::string, ScrapeTarget> targets; ///< by URL
    Sent sent;
    std::map<std::string, double> starts; ///< of the servers that it scrapes, by host and port: as they say it
};

struct WatchedAlertmanager {
    std::string ownName; ///< in its cluster
    std::string clusterStatus; ///< ready | settling | disabled
    std::map<std::string, std::string> peers; ///< itself, too: gossip addresses by names, in the order of their turns
    std::map<std::string, HeldSilence> silences; ///< by id
    std::vector<HeldGroup> groups;
    std::map<std::string, Notifications> notifications; ///< by the kind of integration: "webhook"
    std::vector<IntegrationFact> integrations;
    std::size_t configuration = 0; ///< a hash of it

    /// In the order of turns, from 0; -1 = not known.
    int position() const;
    /// Notifications that receivers have accepted; nothing where the metrics do not tell.
    std::optional<double> delivered() const;
};

/// What a server tells on a page of its own.
enum class Topic { Start, Alerts, Targets, Silences, Groups, Counters };

struct WatchedServer {
    deploy::Kind kind = deploy::Kind::Other; ///< as it was found out last
    bool isUp = false;
    std::string trouble; ///< why it does not answer, or what is wrong with who does
    Absence absence = Absence::Down; ///< of one that is not up
    std::string release;
    Time startedAt{};
    double start = 0; ///< of its process, as its metrics say it: hardly two servers have the same
    std::map<std::string, HeldAlert> alerts; ///< by fingerprint
    WatchedPrometheus prometheus;
    WatchedAlertmanager alertmanager;
    std::map<Topic, std::string> unread; ///< at the last look, with the reason
    std::set<Topic> everRead; ///< at any look: only these can be compared with the next one

    bool knows(Topic topic) const { return isUp && !unread.contains(topic); }
    std::size_t firing() const;
    std::string troubleText() const; ///< "does not answer: connection refused"
};

/// What a server of this kind is asked again and again.
std::vector<std::string> watchedPaths(deploy::Kind kind);

WatchedServer readServer(const SeenServer& server, WatchedServer before);

} // namespace halab::running
