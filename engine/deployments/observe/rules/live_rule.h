#pragma once

// Live rules check and compare the state that the servers of a running cluster report. Each live rule has a LintRule as
// its definition, and produces ordinary linter findings. Some live rules share their LintRule with the equivalent check
// of files.

#include "lint/finding_message.h"
#include "lint/rule.h"
#include "lint/rule_requirements.h"
#include "observe/facts.h"
#include "observe/observation.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace halab::observe {

using deploy::ServerAspect;
using lint::asSubject;
using lint::formatMessage;
using lint::LintRule;
using lint::RuleReporter;
using lint::RuleRequirements;
using lint::Severity;
namespace needs = lint::needs;

/// A server that responded, with the data that the live rules inspect.
struct LiveServer {
    const ObservedServer* observed;
    ServerFacts facts;
    /// This server's entry in the deployment model, which holds its configuration and flags.
    const deploy::DeployedServer* server;

    const std::string& name() const { return observed->name; }
    /// Returns one of the server's web pages, such as "/rules", as a finding location. An empty path stands for the
    /// server itself.
    SourceLocation pageLocation(const std::string& path = {}) const
    {
        return {.file = observed->address.text() + path};
    }
};

/// The input for the lint rules that check a running cluster. Holds all queried servers, and the facts read from each
/// server that responded.
struct LiveCluster {
    /// Collects the facts about the servers in `observed`. `input` must have been built from the same observation.
    LiveCluster(const ClusterObservation& observed, const deploy::DeploymentInput& input);

    const ClusterObservation& observation;
    lint::DeploymentView view;
    /// The cluster's Prometheus servers and Alertmanagers. Servers that did not respond are left out.
    std::vector<LiveServer> prometheus, alertmanagers;
};

/// Pairs a rule's ID, severity and texts with the function that evaluates it on a running cluster.
struct LiveRule {
    const lint::LintRule& definition;
    void (*evaluate)(const LiveCluster& cluster, lint::RuleReporter& report);
};

std::span<const LiveRule> liveRules();

/// The assumed maximum time for gossip to deliver a change to all Alertmanagers.
inline constexpr Duration gossipPropagationTime = std::chrono::seconds{10};
/// The time that Prometheus needs after a start to discover all targets.
inline constexpr Duration discoveryTime = std::chrono::seconds{15};
inline constexpr Duration defaultResendDelay = std::chrono::minutes{1};
/// Returns how long a Prometheus waits before it resends an alert (--rules.alert.resend-delay).
Duration resendDelayOf(const PrometheusFacts& facts);
/// Returns how long to allow for every Prometheus to resend its firing alerts: twice the longest resend delay, plus
/// gossipPropagationTime.
Duration alertResendWindow(const LiveCluster& cluster);
/// Estimates the time that the server's own clock showed during the poll.
Time serverTimeAtPoll(const LiveServer& member);
/// Returns whether the server started less than `period` ago, so that its state may still be incomplete.
bool startedWithin(const LiveServer& member, Duration period);

/// Formats a counter value without decimals: "17".
std::string formatCount(double count);
/// Formats the failed and total attempts: "3 of 17".
std::string formatFailureRatio(const AttemptCounts& count);

// server_health.cpp: unavailable servers, and failed reloads, rules and saves.
extern const lint::LintRule serverUnavailable, serverNamedTwice, reloadFailed, ruleFails, cannotSave;
void checkDuplicateServers(const LiveCluster& cluster, lint::RuleReporter& report);
void checkFailedSaves(const LiveCluster& cluster, lint::RuleReporter& report);
void checkUnavailableServers(const LiveCluster& cluster, lint::RuleReporter& report);
void checkFailedReloads(const LiveCluster& cluster, lint::RuleReporter& report);
void checkFailingRules(const LiveCluster& cluster, lint::RuleReporter& report);
// members.cpp: state that all Alertmanagers of a cluster should share.
extern const lint::LintRule silencesDiffer, notificationLogsDiffer, alertOnOneAlertmanager;
void checkDisconnectedMembers(const LiveCluster& cluster, lint::RuleReporter& report);
void checkGossipWithoutUdp(const LiveCluster& cluster, lint::RuleReporter& report);
void checkConfigurationHashes(const LiveCluster& cluster, lint::RuleReporter& report);
void checkSilenceMismatch(const LiveCluster& cluster, lint::RuleReporter& report);
void checkNotificationLogMismatch(const LiveCluster& cluster, lint::RuleReporter& report);
/// Returns a gap if an alert is missing on an Alertmanager, but Prometheus may still send it there.
std::optional<deploy::Gap> findTooEarlyGap(const LiveCluster& cluster);
void checkAlertMismatch(const LiveCluster& cluster, lint::RuleReporter& report);
// programs.cpp: releases and clocks, which should agree on all servers.
extern const lint::LintRule releasesDiffer, clocksDiffer;
void checkReleaseMismatch(const LiveCluster& cluster, lint::RuleReporter& report);
void checkClockSkew(const LiveCluster& cluster, lint::RuleReporter& report);
// delivery.cpp: the path of an alert from Prometheus to a receiver.
extern const lint::LintRule notificationsFail, receiverFails, alertmanagerNotReached, alertsDropped, heartbeatLost;
void checkFailingReceivers(const LiveCluster& cluster, lint::RuleReporter& report);
void checkFailedNotifications(const LiveCluster& cluster, lint::RuleReporter& report);
void checkUnreachableAlertmanagers(const LiveCluster& cluster, lint::RuleReporter& report);
void checkDroppedAlerts(const LiveCluster& cluster, lint::RuleReporter& report);
void checkSendsToAllAlertmanagers(const LiveCluster& cluster, lint::RuleReporter& report);
void checkLostHeartbeat(const LiveCluster& cluster, lint::RuleReporter& report);
// muting.cpp: silences and inhibitions that mute all alerts.
extern const lint::LintRule everythingMuted;
void checkEverythingMuted(const LiveCluster& cluster, lint::RuleReporter& report);
// scraping.cpp: targets that differ between Prometheus replicas.
extern const lint::LintRule targetsDiffer;
void checkTargetMismatch(const LiveCluster& cluster, lint::RuleReporter& report);

} // namespace halab::observe
