#pragma once

// Rules that need a running cluster: they compare what its servers say of themselves. Each has its texts as a rule of
// the linter, some share those of one that looks for the same in files, and its findings are the linter's.

#include "check/rule.h"
#include "running/facts.h"
#include "running/observation.h"

#include <span>
#include <string>
#include <vector>

namespace halab::running {

struct Member {
    const SeenServer* seen;
    Facts facts;
    const deploy::Server* server; ///< the same in the deployment

    const std::string& name() const { return seen->name; }
    /// A page of it, for people: "/rules"; empty = the server itself.
    deploy::Place page(const std::string& path = {}) const { return {.file = seen->address.text() + path}; }
};

/// All that were asked, those that answered with what they said.
struct Cluster {
    /// `reading` is that of `seen`.
    Cluster(const Observation& seen, const deploy::Reading& reading);

    const Observation& observation;
    deploy::lint::View view;
    std::vector<Member> prometheus, alertmanagers; ///< that answered
};

struct LiveRule {
    const deploy::lint::Rule& texts;
    void (*look)(const Cluster& cluster, deploy::lint::Report& report);
};

std::span<const LiveRule> liveRules();

inline constexpr Duration gossipTime = std::chrono::seconds{10}; ///< by then all members have heard of a change
inline constexpr Duration discoveryTime = std::chrono::seconds{15}; ///< from a start until all targets are found
inline constexpr Duration usualResendDelay = std::chrono::minutes{1};
/// So long a Prometheus waits before it sends an alert again.
Duration resendDelayOf(const PrometheusFacts& facts);
/// By then every Prometheus has sent an alert again that fires.
Duration resendTime(const Cluster& cluster);
/// The time on a server's own clock when it was asked.
Time nowOf(const Member& member);
/// Whether it was started so recently that alerts may still be missing.
bool isFresh(const Member& member, Duration patience);

/// "17"
std::string countText(double count);
/// "3 of 17"
std::string shareText(const Count& count);

// answers.cpp: who cannot be asked, and who runs on with an old configuration
extern const deploy::lint::Rule cannotBeAsked, serverNamedTwice, reloadFailed, ruleFails, cannotSave;
void lookForDoubles(const Cluster& cluster, deploy::lint::Report& report);
void lookForFailedSaves(const Cluster& cluster, deploy::lint::Report& report);
void lookForSilentServers(const Cluster& cluster, deploy::lint::Report& report);
void lookForFailedReloads(const Cluster& cluster, deploy::lint::Report& report);
void lookForFailingRules(const Cluster& cluster, deploy::lint::Report& report);
// members.cpp: Alertmanagers that should know the same
extern const deploy::lint::Rule silencesDiffer, notificationLogsDiffer, alertOnOneAlertmanager;
void lookForMembersApart(const Cluster& cluster, deploy::lint::Report& report);
void lookForGossipWithoutUdp(const Cluster& cluster, deploy::lint::Report& report);
void lookForOtherSilences(const Cluster& cluster, deploy::lint::Report& report);
void lookForOtherLogs(const Cluster& cluster, deploy::lint::Report& report);
void lookForLoneAlerts(const Cluster& cluster, deploy::lint::Report& report);
// programs.cpp: what should be the same on all machines
extern const deploy::lint::Rule releasesDiffer, clocksDiffer;
void lookForOtherReleases(const Cluster& cluster, deploy::lint::Report& report);
void lookForOtherClocks(const Cluster& cluster, deploy::lint::Report& report);
// delivery.cpp: the way of an alert to a person
extern const deploy::lint::Rule notificationsFail, receiverFails, alertmanagerNotReached, alertsDropped, heartbeatLost;
void lookForFailingReceivers(const Cluster& cluster, deploy::lint::Report& report);
void lookForFailedNotifications(const Cluster& cluster, deploy::lint::Report& report);
void lookForUnreached(const Cluster& cluster, deploy::lint::Report& report);
void lookForDroppedAlerts(const Cluster& cluster, deploy::lint::Report& report);
void lookForNotTold(const Cluster& cluster, deploy::lint::Report& report);
void lookForLostHeartbeat(const Cluster& cluster, deploy::lint::Report& report);
// muting.cpp: silences and inhibitions that leave nothing to notify
extern const deploy::lint::Rule everythingMuted;
void lookForEverythingMuted(const Cluster& cluster, deploy::lint::Report& report);
// scraping.cpp: what the servers of a pair find
extern const deploy::lint::Rule targetsDiffer;
void lookForOtherTargets(const Cluster& cluster, deploy::lint::Report& report);

} // namespace halab::running
