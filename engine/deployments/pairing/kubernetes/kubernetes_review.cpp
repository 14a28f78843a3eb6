#include "pairing/kubernetes/kubernetes_review.h"

#include "lint/rule_table.h"
#include "pairing/kubernetes/kubernetes_objects.h"

#include <algorithm>

namespace halab::pairing {

namespace {

bool arePodsOnOneNode(const PairDraft& draft, const std::vector<PairMember>& members)
{
    return members.size() > 1 && workloadOf(draft, members.front()).pod &&
        std::ranges::all_of(members, [&](const PairMember& member) {
            return member->placement.source == deploy::ServerPlacement::Source::Files &&
                member->placement.machine == members.front()->placement.machine;
        });
}

bool mayPodsShareNode(const PairDraft& draft, const std::vector<PairMember>& members)
{
    return members.size() > 1 && workloadOf(draft, members.front()).pod && members.front()->placement.mayShareMachine;
}

} // namespace

bool isMissingSafeguard(const lint::CheckFinding& finding)
{
    return finding.rule == lint::replicasOnSameNode.id || finding.rule == lint::drainedTogether.id;
}

bool mayShareNode(const PairDraft& draft)
{
    return std::ranges::any_of(draft.options().kinds, [&](ServerKind kind) {
        return mayPodsShareNode(draft, draft.members(kind)) || arePodsOnOneNode(draft, draft.members(kind));
    });
}

void reportSharedNodes(PairDraft& draft)
{
    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager}) {
        const auto members = draft.members(kind);
        if (arePodsOnOneNode(draft, members))
            draft.reportSingle(I18n::tr("Both %1 pods are tied to the node %2. Allow a second node."),
                {lint::kindName(kind, 1), members.front()->placement.machine});
        else if (!mayPodsShareNode(draft, members))
            continue;
        else if (kind == ServerKind::Prometheus && losesDataInRestart(members.front()))
            draft.reportSingle(I18n::tr("Both Prometheus pods may share a node. Separating them restarts them, so "
                                        "give them a volume first, and make the pair again."));
        else
            draft.reportSingle(
                I18n::tr("Both %1 pods may share a node. Require podAntiAffinity."), {lint::kindName(kind, 1)});
    }
}

bool isBehindOneService(const PairDraft& draft, ServerKind kind)
{
    const auto members = draft.members(kind);
    if (!members.front()->resource.empty() && members.front()->resource == members.back()->resource)
        return true;
    return std::ranges::any_of(draft.input().deployment.frontends, [&](const deploy::ServiceFrontend& service) {
        return std::ranges::contains(service.servers, members.front()->name) &&
            std::ranges::contains(service.servers, members.back()->name);
    });
}

} // namespace halab::pairing
