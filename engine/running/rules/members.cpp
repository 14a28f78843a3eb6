// Live rules about gossip connectivity, and the state that all Alertmanagers of a cluster should share.

#include "base/words.h"
#include "check/families.h"
#include "running/discovery.h"
#include "running/rules/live_rule.h"
#include "running/signs.h"

#include <algorithm>

namespace halab::running {

using deploy::lint::Report;
using deploy::lint::Rule;
using deploy::lint::Severity;

namespace members_detail {

/// Calls `visitor` with each pair of different Alertmanagers, in both orders.
template <class Use> void eachTwo(const Cluster& cluster, Use use)
{
    for (const Member& a : cluster.alertmanagers)
        for (const Member& b : cluster.alertmanagers)
            if (&a != &b)
                use(a, b);
}

/// Returns whether `a` lists `b` as another member of its cluster.
bool sees(const Member& a, const Member& b)
{
    const auto& peers = a.facts.alertmanager->peers;
    const auto& name = b.facts.alertmanager->peerName;
    return name != a.facts.alertmanager->peerName && std::ranges::find(peers, name, &PeerFact::name) != peers.end();
}

bool missesPeers(const Member& member)
{
    const auto& gossip = member.facts.alertmanager->gossip;
    return gossip && gossip->failedPeers > 0;
}

/// Replaces the finding's advice if the member has peers that it cannot join, because adding peers would not help.
void adviseOnPeers(const Member& member, deploy::lint::Finding& finding)
{
    if (missesPeers(member))
        finding.fix = Words::tr("It has peers that it cannot join. Check their addresses in --cluster.peer, that the "
                                "gossip port is open for TCP and UDP, and that all have the same --cluster.label. Its "
                                "log says why a join fails.");
}

/// Handles the case that only one Alertmanager was queried: reports it if it is alone in its cluster and has failed
/// peers.
void lookForLoneMember(const Cluster& cluster, Report& report)
{
    if (cluster.alertmanagers.size() != 1 || !silentAlertmanagers(cluster.observation).empty())
        return;
    const Member& only = cluster.alertmanagers.front();
    const auto& facts = *only.facts.alertmanager;
    if (facts.clusterStatus != "ready" || facts.peers.size() > 1 || !missesPeers(only))
        return;
    auto& finding = report.add(only.page("/#/status"),
        filled(Words::tr("%1 is alone in its cluster, although it tries to join other addresses. If an Alertmanager "
                         "runs there, each of them sends every notification."),
            {only.name()}));
    finding.severity = Severity::Warning;
    adviseOnPeers(only, finding);
}

} // namespace members_detail

void lookForMembersApart(const Cluster& cluster, Report& report)
{
    using namespace members_detail;
    eachTwo(cluster, [&](const Member& a, const Member& b) {
        const auto& status = a.facts.alertmanager->clusterStatus;
        if (!a.seen->program.empty() || !b.seen->program.empty())
            return; // The replicas of other programs do not use Alertmanager's gossip.
        if (status == "disabled")
            report.add(a.page("/#/status"),
                filled(Words::tr("Gossip is switched off on %1, so notifications arrive twice."), {a.name()}));
        else if (status != "settling" && !sees(a, b))
            adviseOnPeers(a,
                report.add(a.page("/#/status"),
                    filled(Words::tr("%1 does not see %2 in its cluster, so each of them sends every notification."),
                        {a.name(), b.name()})));
    });
    lookForLoneMember(cluster, report);
}

void lookForGossipWithoutUdp(const Cluster& cluster, Report& report)
{
    for (const Member& member : cluster.alertmanagers) {
        if (!hearsNoUdp(*member.facts.alertmanager))
            continue;
        const GossipFacts& gossip = *member.facts.alertmanager->gossip;
        auto& finding = report.add(member.page("/#/status"),
            filled(Words::tr("%1 sees its peers, but got no answer to a ping over UDP in %2 seconds. It has sent %3 "
                             "updates and received %4. Without UDP, notifications arrive twice."),
                {member.name(), countText(std::chrono::duration<double>(gossip.unanswered).count()),
                    countText(gossip.updatesSent), countText(gossip.updatesReceived)}));
        if (gossip.pings > 0) // UDP has worked before, so this may be a brief network problem.
            finding.severity = Severity::Warning;
    }
}

void lookForOtherSilences(const Cluster& cluster, Report& report)
{
    using namespace members_detail;
    eachTwo(cluster, [&](const Member& a, const Member& b) {
        const auto &its = a.facts.alertmanager->silences, &others = b.facts.alertmanager->silences;
        if (!its || !others)
            return;
        for (const auto& [id, silence] : *its) {
            const auto other = others->find(id);
            const bool isNew = nowOf(a) - silence.updatedAt < gossipTime;
            if (silence.state != "active" || isNew || (other != others->end() && other->second.state == "active"))
                continue;
            report.add(b.page("/#/silences"),
                filled(Words::tr("The silence %1 is active on %2 but not on %3, so its alerts may still notify."),
                    {silence.matchers, a.name(), b.name()}));
            return;
        }
    });
}

void lookForOtherLogs(const Cluster& cluster, Report& report)
{
    using namespace members_detail;
    constexpr double least = 200, share = 2; // Members write their snapshots at different times.
    eachTwo(cluster, [&](const Member& a, const Member& b) {
        const double its = a.facts.alertmanager->logBytes, others = b.facts.alertmanager->logBytes;
        if (others == 0 || its < least || its < others * share)
            return;
        report.add(b.page(),
            filled(
                Words::tr("The notification log of %1 has %2 bytes, but that of %3 has %4. They do not know what the "
                          "other one sent."),
                {b.name(), std::to_string(static_cast<long long>(others)), a.name(),
                    std::to_string(static_cast<long long>(its))}));
    });
}

void lookForLoneAlerts(const Cluster& cluster, Report& report)
{
    using namespace members_detail;
    const Duration patience = resendTime(cluster);
    eachTwo(cluster, [&](const Member& a, const Member& b) {
        const auto &its = a.facts.alertmanager->alerts, &others = b.facts.alertmanager->alerts;
        if (!its || !others || isFresh(b, patience))
            return;
        for (const auto& [fingerprint, alert] : *its) {
            if (others->contains(fingerprint) || nowOf(a) - alert.startsAt < patience)
                continue;
            report.add(b.page("/#/alerts"),
                filled(Words::tr("%1 has the alert %2, but %3 does not. If %1 fails, nobody is notified of it."),
                    {a.name(), alert.labels.toString(), b.name()}));
            return;
        }
    });
}

const Rule silencesDiffer{
    .id = "silences-differ",
    .severity = Severity::Error,
    .found = "A silence is active on one Alertmanager of a cluster, but not on another one.",
    .happens = "The Alertmanager without the silence sends the notifications that somebody wanted to silence.",
    .fix = Words::marked(
        "Check that the Alertmanagers see each other, and that their gossip port is open for both TCP and "
        "UDP. Until then, create the silence on each of them."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
};

const Rule notificationLogsDiffer{
    .id = "notification-logs-differ",
    .severity = Severity::Warning,
    .found = "The notification log of one Alertmanager is at least twice as large as that of another one in the same "
             "cluster. The API does not show the entries, so the rule compares the sizes of the last snapshots.",
    .happens = "An Alertmanager that does not know of a notification sends it again.",
    .fix = Words::marked(
        "Check that the gossip port is open for both TCP and UDP, and that all Alertmanagers have the same "
        "--data.retention."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
};

const Rule alertOnOneAlertmanager{
    .id = "alert-on-one-alertmanager",
    .severity = Severity::Error,
    .found =
        "One Alertmanager of a cluster has an alert that another one does not have. Alertmanagers do not pass alerts "
        "on to each other.",
    .happens =
        "If the only Alertmanager with the alert fails, there are no more notifications. If an alert reaches the "
        "Alertmanagers in turn, firing and resolved notifications follow each other.",
    .fix = Words::marked(
        "Send every alert to every Alertmanager: all Prometheus servers, and all scripts that post alerts."),
    .evidence = "AM#4249 https://prometheus.io/docs/alerting/latest/high_availability/",
};

} // namespace halab::running
