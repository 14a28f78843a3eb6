#pragma once

// Live rules check and compare the state that the servers of a running cluster report. Each is described by a linter
// rule, which some share with the equivalent check of files, and produces ordinary linter findings.

#include "check/rule.h"
#include "running/facts.h"
#include "running/observation.h"

#include <span>
#include <string>
#include <vector>

namespace halab::running {

/// A server that responded, with the data that the live rules inspect.
struct Member {
    const SeenServer* seen;
    Facts facts;
    const deploy::Server* server; ///< The corresponding server of the deployment.

    const std::string& name() const { return seen->name; }
    /// Returns one of the server's web pages, such as "/rules", as a finding location. An empty path stands for the
    /// server itself.
    deploy::Place page(const std::string& path = {}) const { return {.file = seen->address.text() + path}; }
};

/// The input of the live rules: all queried servers, and the facts of those that responded.
struct Cluster {
    /// `input` must have been built from `observed`.
    Cluster(const Observation& seen, const deploy::Reading& reading);

    const Observation& observation;
    deploy::lint::View view;
    std::vector<Member> prometheus, alertmanagers; ///< Only the servers that responded.
};

/// Pairs a rule's ID, severity and texts with the function that evaluates it on a running cluster.
struct LiveRule {
    const deploy::lint::Rule& texts;
    void (*look)(const Cluster& cluster, deploy::lint::Report& report);
};

std::span<const LiveRule> liveRules();

/// The time within which a change reaches all members.
inline constexpr Duration gossipTime = std::chrono::seconds{10};
/// The time that Prometheus needs after a start to discover all targets.
inline constexpr Duration discoveryTime = std::chrono::seconds{15};
inline constexpr Duration usualResendDelay = std::chrono::minutes{1};
/// Returns how long a Prometheus waits before it resends an alert (--rules.alert.resend-delay).
Duration resendDelayOf(const PrometheusFacts& facts);
/// Returns the time within which every Prometheus has resent each firing alert.
Duration resendTime(const Cluster& cluster);
/// Returns the estimated time on the server's own clock when it was polled.
Time nowOf(const Member& member);
/// Returns whether the server started less than `period` ago, so that its state may still be incomplete.
bool isFresh(const Member& member, Duration patience);

/// Formats a counter value without decimals: "17".
std::string countText(double count);
/// Formats the failed and total attempts: "3 of 17".
std::string shareText(const Count& count);

// server_health.cpp: unavailable servers, and failed reloads, rules and saves.
extern const deploy::lint::Rule cannotBeAsked, serverNamedTwice, reloadFailed, ruleFails, cannotSave;
void lookForDoubles(const Cluster& cluster, deploy::lint::Report& report);
void lookForFailedSaves(const Cluster& cluster, deploy::lint::Report& report);
void lookForSilentServers(const Cluster& cluster, deploy::lint::Report& report);
void lookForFailedReloads(const Cluster& cluster, deploy::lint::Report& report);
void lookForFailingRules(const Cluster& cluster, deploy::lint::Report& report);
// members.cpp: state that all Alertmanagers of a cluster should share.
extern const deploy::lint::Rule silencesDiffer, notificationLogsDiffer, alertOnOneAlertmanager;
void lookForMembersApart(const Cluster& cluster, deploy::lint::Report& report);
void lookForGossipWithoutUdp(const Cluster& cluster, deploy::lint::Report& report);
void lookForOtherSilences(const Cluster& cluster, deploy::lint::Report& report);
void lookForOtherLogs(const Cluster& cluster, deploy::lint::Report& report);
void lookForLoneAlerts(const Cluster& cluster, deploy::lint::Report& report);
// programs.cpp: releases and clocks, which should agree on all servers.
extern const deploy::lint::Rule releasesDiffer, clocksDiffer;
void lookForOtherReleases(const Cluster& cluster, deploy::lint::Report& report);
void lookForOtherClocks(const Cluster& cluster, deploy::lint::Report& report);
// delivery.cpp: the path of an alert from Prometheus to a receiver.
extern const deploy::lint::Rule notificationsFail, receiverFails, alertmanagerNotReached, alertsDropped, heartbeatLost;
void lookForFailingReceivers(const Cluster& cluster, deploy::lint::Report& report);
void lookForFailedNotifications(const Cluster& cluster, deploy::lint::Report& report);
void lookForUnreached(const Cluster& cluster, deploy::lint::Report& report);
void lookForDroppedAlerts(const Cluster& cluster, deploy::lint::Report& report);
void lookForNotTold(const Cluster& cluster, deploy::lint::Report& report);
void lookForLostHeartbeat(const Cluster& cluster, deploy::lint::Report& report);
// muting.cpp: silences and inhibitions that mute all alerts.
extern const deploy::lint::Rule everythingMuted;
void lookForEverythingMuted(const Cluster& cluster, deploy::lint::Report& report);
// scraping.cpp: targets that differ between Prometheus replicas.
extern const deploy::lint::Rule targetsDiffer;
void lookForOtherTargets(const Cluster& cluster, deploy::lint::Report& report);

} // namespace halab::running
