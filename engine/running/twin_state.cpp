#include "running/twin_state.h"

#include "analysis/cluster/server_node.h"
#include "base/words.h"
#include "running/signs.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::running {

namespace twin_state {

constexpr std::size_t silencesMax = 500; ///< A lab creates 20 silences per second.

bool seesPeer(const TwinMember& a, const TwinMember& b)
{
    return std::ranges::find(a.facts.peers, b.facts.peerName, &PeerFact::name) != a.facts.peers.end();
}

bool hears(const TwinMember& a, const TwinMember& b)
{
    return seesPeer(a, b) && seesPeer(b, a) && !hearsNoUdp(a.facts);
}

void keepLinks(const TwinMember& member, const std::vector<TwinMember>& all, deploy::ClusterNodes& cluster,
    std::vector<std::string>& notes)
{
    const bool isDeaf = hearsNoUdp(member.facts), isOff = member.facts.clusterStatus == "disabled";
    if (isOff && all.size() > 1)
        notes.push_back(filled(Words::tr("Gossip is switched off on %1, and so it is here."), {member.name}));
    if (isDeaf)
        notes.push_back(filled(
            Words::tr("%1 receives no gossip by UDP, so links to it lose all UDP packets here."), {member.name}));
    for (const TwinMember& other : all) {
        if (&other == &member || isOff || other.facts.clusterStatus == "disabled")
            continue;
        auto& blocked = cluster.nodeFor(other.name)->blocked;
        const std::string& node = cluster.nodeFor(member.name)->name;
        if (!seesPeer(member, other) && member.facts.clusterStatus != "settling") {
            blocked[node] = lab::Blocked::All;
            notes.push_back(
                filled(Words::tr("%1 does not see %2, so their link is cut here."), {member.name, other.name}));
        } else if (isDeaf) {
            blocked[node] = lab::Blocked::Udp;
        }
    }
}

/// Makes the stand-in for the integration type `kind` fail if the real receiver does. The counters identify only the
/// type, so this requires a single such integration that fails on all members. Returns a note for the user, or an empty
/// string if nothing fails.
std::string keepFailing(const std::string& kind, const std::vector<TwinMember>& members, deploy::ClusterNodes& cluster)
{
    const auto fails = [&](const TwinMember& one) { return doesIntegrationFail(one.facts, kind); };
    const auto failing = std::ranges::find_if(members, fails);
    if (failing == members.end())
        return {};
    const auto isIt = [&](const lab::NodeSpec& node) {
        return node.kind == lab::NodeKind::Receiver && node.name == kind;
    };
    const auto node = std::ranges::find_if(cluster.nodes, isIt);
    const auto count = std::ranges::count(integrationsOf(failing->facts.configuration), kind, &IntegrationFact::kind);
    if (count != 1 || node == cluster.nodes.end() || !std::ranges::all_of(members, fails))
        return filled(Words::tr("Notifications by %1 fail on %2. Here they arrive, because it is not known which "
                                "receiver fails for whom."),
            {kind, failing->name});
    deploy::setFlag(*node, "answer.status", {"503"});
    std::erase_if(
        // Removes the note that it accepts notifications.
        cluster.notes, [&](const std::string& note) { return note.starts_with(node->name + " "); });
    return filled(Words::tr("Notifications by %1 fail on your servers, so its stand-in refuses them."), {kind});
}

} // namespace twin_state

std::vector<std::string> keepFaults(const std::vector<TwinMember>& members, deploy::ClusterNodes& cluster)
{
    std::vector<std::string> notes;
    std::set<std::string> kinds;
    for (const TwinMember& member : members) {
        twin_state::keepLinks(member, members, cluster, notes);
        for (const auto& entry : member.facts.notifications)
            kinds.insert(entry.first);
    }
    for (const std::string& kind : kinds)
        if (auto note = twin_state::keepFailing(kind, members, cluster); !note.empty())
            notes.push_back(std::move(note));
    return notes;
}

void keepSilences(const std::vector<TwinMember>& members, Time now, deploy::ClusterNodes& cluster)
{
    struct Kept {
        const SilenceFact* silence = nullptr;
        /// The members on which to create the silence. The others receive it by gossip.
        std::vector<const TwinMember*> at;
        /// The number of real Alertmanagers on which the silence is active.
        std::size_t holders = 0;
    };
    std::map<std::string, Kept> byId;
    std::set<std::string> muting, pending;
    for (const TwinMember& member : members) {
        if (member.facts.alerts)
            for (const auto& entry : *member.facts.alerts)
                muting.insert(entry.second.silencedBy.begin(), entry.second.silencedBy.end());
        if (!member.facts.silences)
            continue;
        for (const auto& [id, silence] : *member.facts.silences) {
            if (silence.state == "pending")
                pending.insert(id);
            if (silence.state != "active" || silence.endsAt - now < std::chrono::seconds{1})
                continue;
            Kept& kept = byId[id];
            kept.silence = &silence;
            ++kept.holders;
            if (std::ranges::none_of(kept.at, [&](const TwinMember* one) { return twin_state::hears(member, *one); }))
                kept.at.push_back(&member);
        }
    }
    std::vector<Kept> all;
    all.reserve(byId.size());
    for (auto& entry : byId)
        all.push_back(std::move(entry.second));
    // Silences that currently mute an alert are created first, before that alert is notified.
    std::ranges::stable_partition(all, [&](const Kept& one) { return muting.contains(one.silence->id); });
    all.resize(std::min(all.size(), twin_state::silencesMax));
    for (const Kept& kept : all)
        for (const TwinMember* member : kept.at)
            cluster.silences.push_back({.at = cluster.nodeFor(member->name)->name,
                .matchers = kept.silence->matchers,
                .lasts = std::chrono::floor<std::chrono::seconds>(kept.silence->endsAt - now),
                .comment = kept.silence->comment + " (" + kept.silence->createdBy + ")"});
    if (!all.empty())
        cluster.notes.push_back(filled(Words::tr("%1 of the %2 active silences are created again, with new ids."),
            {std::to_string(all.size()), std::to_string(byId.size())}));
    if (std::ranges::any_of(all, [&](const Kept& one) { return one.holders < members.size(); }))
        cluster.notes.push_back(
            Words::tr("Some silences are missing on some Alertmanagers. Here, gossip may bring them there."));
    if (!pending.empty())
        cluster.notes.push_back(
            filled(Words::tr("Silences that have not begun are left out: %1."), {std::to_string(pending.size())}));
}

} // namespace halab::running
