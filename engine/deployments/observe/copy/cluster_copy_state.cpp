#include "observe/copy/cluster_copy_state.h"

#include "base/i18n.h"
#include "convert/server_node.h"
#include "observe/connection_health.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::observe {

namespace {

/// Limit on the silences that are copied into a lab, which creates only 20 of them per second.
constexpr std::size_t copiedSilencesMax = 500;

bool seesPeer(const CopiedAlertmanager& a, const CopiedAlertmanager& b)
{
    return std::ranges::contains(a.facts.peers, b.facts.peerName, &PeerFact::name);
}

bool receivesGossipFrom(const CopiedAlertmanager& a, const CopiedAlertmanager& b)
{
    return seesPeer(a, b) && seesPeer(b, a) && !isUdpGossipBlocked(a.facts);
}

void copyGossipFaults(const CopiedAlertmanager& member, const std::vector<CopiedAlertmanager>& members,
    convert::ClusterNodes& cluster, convert::ClusterNotes& notes)
{
    const bool isUdpBlocked = isUdpGossipBlocked(member.facts),
               isGossipDisabled = member.facts.clusterStatus == "disabled";
    if (isGossipDisabled && members.size() > 1)
        notes.emplace_back(formatText(I18n::tr("Gossip is switched off on %1, and so it is here."), {member.name}));
    if (isUdpBlocked)
        notes.emplace_back(formatText(
            I18n::tr("%1 receives no gossip by UDP, so links to it lose all UDP packets here."), {member.name}));
    for (const CopiedAlertmanager& other : members) {
        if (&other == &member || isGossipDisabled || other.facts.clusterStatus == "disabled")
            continue;
        auto& blocked = cluster.nodeFor(other.name)->blocked;
        const std::string& node = cluster.nodeFor(member.name)->name;
        if (!seesPeer(member, other) && member.facts.clusterStatus != "settling") {
            blocked[node] = lab::Blocked::All;
            notes.emplace_back(
                formatText(I18n::tr("%1 does not see %2, so their link is cut here."), {member.name, other.name}));
        } else if (isUdpBlocked) {
            blocked[node] = lab::Blocked::Udp;
        }
    }
}

/// Reproduces in the lab a real cluster's failing integration of type `kind`, such as "slack". The lab's mock
/// receiver then refuses notifications.
/// Alertmanager's counters identify only the type. The failure is therefore copied only if exactly one integration has
/// this type and fails on every Alertmanager in `members`.
/// Returns a note for the user, or an empty string if nothing fails.
std::string copyReceiverFailure(
    const std::string& kind, const std::vector<CopiedAlertmanager>& members, convert::ClusterNodes& cluster)
{
    const auto fails = [&](const CopiedAlertmanager& member) { return isIntegrationFailing(member.facts, kind); };
    const auto failing = std::ranges::find_if(members, fails);
    if (failing == members.end())
        return {};
    const auto isMock = [&](const lab::NodeSpec& node) {
        return node.kind == lab::NodeKind::Receiver && node.name == kind;
    };
    const auto node = std::ranges::find_if(cluster.nodes, isMock);
    const auto count =
        std::ranges::count(parseIntegrations(failing->facts.configuration), kind, &IntegrationFact::kind);
    if (count != 1 || node == cluster.nodes.end() || !std::ranges::all_of(members, fails))
        return formatText(I18n::tr("Notifications by %1 fail on %2. Here they arrive, because it is not known which "
                                   "receiver fails for whom."),
            {kind, failing->name});
    convert::setFlag(*node, "answer.status", {"503"});
    std::erase_if(cluster.notes, [&](const convert::ClusterNote& note) {
        return note.kind == convert::ClusterNote::Kind::AcceptingMock && note.node == node->name;
    });
    return formatText(I18n::tr("Notifications by %1 fail on your servers, so its mock refuses them."), {kind});
}

} // namespace

convert::ClusterNotes copyFaults(const std::vector<CopiedAlertmanager>& members, convert::ClusterNodes& cluster)
{
    convert::ClusterNotes notes;
    std::set<std::string> kinds;
    for (const CopiedAlertmanager& member : members) {
        copyGossipFaults(member, members, cluster, notes);
        for (const auto& entry : member.facts.notifications)
            kinds.insert(entry.first);
    }
    for (const std::string& kind : kinds)
        if (auto note = copyReceiverFailure(kind, members, cluster); !note.empty())
            notes.emplace_back(std::move(note));
    return notes;
}

void copySilences(const std::vector<CopiedAlertmanager>& members, Time now, convert::ClusterNodes& cluster)
{
    struct CopiedSilence {
        const SilenceFact* silence = nullptr;
        /// The Alertmanagers of the cluster copy on which to create the silence. The other Alertmanagers receive it by
        /// gossip.
        std::vector<const CopiedAlertmanager*> createOn;
        /// The number of real Alertmanagers on which the silence is active.
        std::size_t holderCount = 0;
    };
    std::map<std::string, CopiedSilence> byId;
    std::set<std::string> mutingIds, pendingIds;
    for (const CopiedAlertmanager& member : members) {
        if (member.facts.alerts)
            for (const auto& entry : *member.facts.alerts)
                mutingIds.insert(entry.second.silencedBy.begin(), entry.second.silencedBy.end());
        if (!member.facts.silences)
            continue;
        for (const auto& [id, silence] : *member.facts.silences) {
            if (silence.state == "pending")
                pendingIds.insert(id);
            if (silence.state != "active" || silence.endsAt - now < std::chrono::seconds{1})
                continue;
            CopiedSilence& copied = byId[id];
            copied.silence = &silence;
            ++copied.holderCount;
            if (std::ranges::none_of(copied.createOn,
                    [&](const CopiedAlertmanager* creator) { return receivesGossipFrom(member, *creator); }))
                copied.createOn.push_back(&member);
        }
    }
    std::vector<CopiedSilence> silences;
    silences.reserve(byId.size());
    for (auto& entry : byId)
        silences.push_back(std::move(entry.second));
    // Silences that currently mute an alert are created first, before that alert is notified.
    std::ranges::stable_partition(
        silences, [&](const CopiedSilence& copied) { return mutingIds.contains(copied.silence->id); });
    silences.resize(std::min(silences.size(), copiedSilencesMax));
    for (const CopiedSilence& copied : silences)
        for (const CopiedAlertmanager* member : copied.createOn)
            cluster.silences.push_back({.node = cluster.nodeFor(member->name)->name,
                .matchers = copied.silence->matchers,
                .duration = std::chrono::floor<std::chrono::seconds>(copied.silence->endsAt - now),
                .comment = copied.silence->comment + " (" + copied.silence->createdBy + ")"});
    if (!silences.empty())
        cluster.notes.emplace_back(formatText(I18n::tr("%1 of the %2 active silences are created again, with new ids."),
            {std::to_string(silences.size()), std::to_string(byId.size())}));
    if (std::ranges::any_of(silences, [&](const CopiedSilence& copied) { return copied.holderCount < members.size(); }))
        cluster.notes.emplace_back(
            I18n::tr("Some silences are missing on some Alertmanagers. Here, gossip may bring them there."));
    if (!pendingIds.empty())
        cluster.notes.emplace_back(formatText(
            I18n::tr("Silences that have not begun are left out: %1."), {std::to_string(pendingIds.size())}));
}

} // namespace halab::observe
