// Live rules about gossip connectivity, and the state that all Alertmanagers of a cluster should share.

#include "base/durations.h"
#include "base/i18n.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "observe/connection_health.h"
#include "observe/discovery.h"
#include "observe/rules/live_rule.h"

#include <algorithm>
#include <vector>

namespace halab::observe {

namespace {

/// Calls `visitor` with each pair of different Alertmanagers, in both orders.
template <class Visitor> void forEachAlertmanagerPair(const LiveCluster& cluster, Visitor visitor)
{
    for (const LiveServer& a : cluster.alertmanagers)
        for (const LiveServer& b : cluster.alertmanagers)
            if (&a != &b)
                visitor(a, b);
}

/// Returns whether `a` lists `b` as another member of its cluster.
bool listsAsPeer(const LiveServer& a, const LiveServer& b)
{
    const auto& peers = a.facts.alertmanager->peers;
    const auto& name = b.facts.alertmanager->peerName;
    return name != a.facts.alertmanager->peerName && std::ranges::contains(peers, name, &PeerFact::name);
}

bool hasFailedPeers(const LiveServer& member)
{
    const auto& gossip = member.facts.alertmanager->gossip;
    return gossip && gossip->failedPeers > 0;
}

/// Replaces the finding's advice if the Alertmanager `member` fails to join some of its gossip peers. The default
/// advice is to add peers, which would not help in that case.
void adjustFixForFailedPeers(const LiveServer& member, lint::CheckFinding& finding)
{
    if (hasFailedPeers(member))
        finding.fix = I18n::tr("It has peers that it cannot join. Check their addresses in --cluster.peer, that the "
                               "gossip port is open for TCP and UDP, and that all have the same --cluster.label. Its "
                               "log says why a join fails.");
}

/// Reports an Alertmanager that is alone in its cluster and has failed peers. Applies only if no other Alertmanager was
/// queried.
void checkIsolatedMember(const LiveCluster& cluster, RuleReporter& report)
{
    if (cluster.alertmanagers.size() != 1 || !unavailableAlertmanagers(cluster.observation).empty())
        return;
    const LiveServer& only = cluster.alertmanagers.front();
    const auto& facts = *only.facts.alertmanager;
    if (facts.clusterStatus != "ready" || facts.peers.size() > 1 || !hasFailedPeers(only))
        return;
    auto& finding = report.add(only.pageLocation("/#/status"),
        formatMessage(
            I18n::tr("%1 is alone in its cluster, although it tries to join other addresses. If an Alertmanager "
                     "runs there, each of them sends every notification."),
            asSubject(only.name())));
    finding.severity = Severity::Warning;
    adjustFixForFailedPeers(only, finding);
}

} // namespace

void checkDisconnectedMembers(const LiveCluster& cluster, RuleReporter& report)
{
    forEachAlertmanagerPair(cluster, [&](const LiveServer& a, const LiveServer& b) {
        const auto& status = a.facts.alertmanager->clusterStatus;
        if (!a.observed->compatibleProgram.empty() || !b.observed->compatibleProgram.empty())
            return; // The replicas of other programs do not use Alertmanager's gossip.
        if (status == "disabled")
            report.add(a.pageLocation("/#/status"),
                formatMessage(
                    I18n::tr("Gossip is switched off on %1, so notifications arrive twice."), asSubject(a.name())));
        else if (status != "settling" && !listsAsPeer(a, b))
            adjustFixForFailedPeers(a,
                report.add(a.pageLocation("/#/status"),
                    formatMessage(
                        I18n::tr("%1 does not see %2 in its cluster, so each of them sends every notification."),
                        asSubject(a.name()), asSubject(b.name()))));
    });
    checkIsolatedMember(cluster, report);
}

void checkGossipWithoutUdp(const LiveCluster& cluster, RuleReporter& report)
{
    for (const LiveServer& member : cluster.alertmanagers) {
        if (!isUdpGossipBlocked(*member.facts.alertmanager))
            continue;
        const GossipFacts& gossip = *member.facts.alertmanager->gossip;
        auto& finding = report.add(member.pageLocation("/#/status"),
            formatMessage(
                I18n::tr("%1 sees its peers, but got no answer to a ping over UDP in %2 seconds. It has sent %3 "
                         "updates and received %4. Without UDP, notifications arrive twice."),
                asSubject(member.name()), formatCount(std::chrono::duration<double>(gossip.udpUnansweredFor).count()),
                formatCount(gossip.updatesSent), formatCount(gossip.updatesReceived)));
        if (gossip.pings > 0) // UDP has worked before, so this may be a brief network problem.
            finding.severity = Severity::Warning;
    }
}

void checkConfigurationHashes(const LiveCluster& cluster, RuleReporter& report)
{
    std::vector<lint::CheckFinding> visibleDifferences;
    RuleReporter comparison(lint::alertmanagerConfigsDiffer, visibleDifferences);
    lint::alertmanagerConfigsDiffer.check(cluster.view, comparison);
    bool isReported = !visibleDifferences.empty();
    forEachAlertmanagerPair(cluster, [&](const LiveServer& a, const LiveServer& b) {
        const auto &hashA = a.facts.alertmanager->configurationHash, &hashB = b.facts.alertmanager->configurationHash;
        if (isReported || !hashA || !hashB || *hashA == *hashB)
            return;
        isReported = true;
        report
            .add(b.pageLocation("/#/status"),
                formatMessage(I18n::tr("%1 and %2 have the same routes, but loaded different files. They may differ in "
                                       "a secret that the API hides, such as a webhook URL, or only in a comment."),
                    asSubject(a.name()), asSubject(b.name())))
            .severity = lint::Severity::Warning;
    });
}

void checkSilenceMismatch(const LiveCluster& cluster, RuleReporter& report)
{
    forEachAlertmanagerPair(cluster, [&](const LiveServer& a, const LiveServer& b) {
        const auto &silencesA = a.facts.alertmanager->silences, &silencesB = b.facts.alertmanager->silences;
        if (!silencesA || !silencesB)
            return;
        for (const auto& [id, silence] : *silencesA) {
            const auto other = silencesB->find(id);
            const bool isNew = serverTimeAtPoll(a) - silence.updatedAt < gossipPropagationTime;
            if (silence.state != "active" || isNew || (other != silencesB->end() && other->second.state == "active"))
                continue;
            report.add(b.pageLocation("/#/silences"),
                formatMessage(I18n::tr("The silence %1 is active on %2 but not on %3, so its alerts may still notify."),
                    silence.matchers, asSubject(a.name()), asSubject(b.name())));
            return;
        }
    });
}

void checkNotificationLogMismatch(const LiveCluster& cluster, RuleReporter& report)
{
    constexpr double minBytes = 200, minSizeRatio = 2; // Members write their snapshots at different times.
    forEachAlertmanagerPair(cluster, [&](const LiveServer& a, const LiveServer& b) {
        const double bytesA = a.facts.alertmanager->nflogSnapshotBytes,
                     bytesB = b.facts.alertmanager->nflogSnapshotBytes;
        if (bytesB == 0 || bytesA < minBytes || bytesA < bytesB * minSizeRatio)
            return;
        report.add(b.pageLocation(),
            formatMessage(
                I18n::tr("The notification log of %1 has %2 bytes, but that of %3 has %4. They do not know what the "
                         "other one sent."),
                asSubject(b.name()), std::to_string(static_cast<long long>(bytesB)), asSubject(a.name()),
                std::to_string(static_cast<long long>(bytesA))));
    });
}

std::optional<deploy::Gap> findTooEarlyGap(const LiveCluster& cluster)
{
    const Duration gracePeriod = alertResendWindow(cluster);
    std::optional<deploy::Gap> out;
    forEachAlertmanagerPair(cluster, [&](const LiveServer& a, const LiveServer& b) {
        const auto &alertsA = a.facts.alertmanager->alerts, &alertsB = b.facts.alertmanager->alerts;
        if (!alertsA || !alertsB)
            return;
        for (const auto& [fingerprint, alert] : *alertsA)
            if (!out && !alertsB->contains(fingerprint) &&
                (startedWithin(b, gracePeriod) || serverTimeAtPoll(a) - alert.startsAt < gracePeriod))
                out = {.location = b.pageLocation(),
                    .text = formatText(
                        I18n::tr(
                            "It is too early to judge why %1 has the alert %2, but %3 does not. Check again in %4."),
                        {a.name(), alert.labels.get("alertname"), b.name(), formatDuration(gracePeriod)})};
    });
    return out;
}

void checkAlertMismatch(const LiveCluster& cluster, RuleReporter& report)
{
    const Duration gracePeriod = alertResendWindow(cluster);
    forEachAlertmanagerPair(cluster, [&](const LiveServer& a, const LiveServer& b) {
        const auto &alertsA = a.facts.alertmanager->alerts, &alertsB = b.facts.alertmanager->alerts;
        if (!alertsA || !alertsB || startedWithin(b, gracePeriod))
            return;
        for (const auto& [fingerprint, alert] : *alertsA) {
            if (alertsB->contains(fingerprint) || serverTimeAtPoll(a) - alert.startsAt < gracePeriod)
                continue;
            report.add(b.pageLocation("/#/alerts"),
                formatMessage(I18n::tr("%1 has the alert %2, but %3 does not. If %1 fails, nobody is notified of it."),
                    asSubject(a.name()), alert.labels.toString(), asSubject(b.name())));
            return;
        }
    });
}

const LintRule silencesDiffer{
    .id = "silences-differ",
    .severity = Severity::Error,
    .description = "A silence is active on one Alertmanager of a cluster, but not on another one.",
    .consequence = "The Alertmanager without the silence sends the notifications that somebody wanted to silence.",
    .fix =
        I18n::trNoop("Check that the Alertmanagers see each other, and that their gossip port is open for both TCP and "
                     "UDP. Until then, create the silence on each of them."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements({needs::alertmanager(ServerAspect::State, "silences")}),
};

const LintRule notificationLogsDiffer{
    .id = "notification-logs-differ",
    .severity = Severity::Warning,
    .description =
        "The notification log of one Alertmanager is at least twice as large as that of another one in the same "
        "cluster. The API does not show the entries, so the rule compares the sizes of the last snapshots.",
    .consequence = "An Alertmanager that does not know of a notification sends it again.",
    .fix = I18n::trNoop(
        "Check that the gossip port is open for both TCP and UDP, and that all Alertmanagers have the same "
        "--data.retention."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements({needs::alertmanager(ServerAspect::State, "counters")}),
};

const LintRule alertOnOneAlertmanager{
    .id = "alert-on-one-alertmanager",
    .severity = Severity::Error,
    .description =
        "One Alertmanager of a cluster has an alert that another one does not have. Alertmanagers do not pass alerts "
        "on to each other.",
    .consequence =
        "If the only Alertmanager with the alert fails, there are no more notifications. If an alert reaches the "
        "Alertmanagers in turn, firing and resolved notifications follow each other.",
    .fix = I18n::trNoop(
        "Send every alert to every Alertmanager: all Prometheus servers, and all scripts that post alerts."),
    .evidence = "AM#4249 https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements({needs::alertmanager(ServerAspect::State, "alerts")}),
};

} // namespace halab::observe
