#include "drill/weak_spots.h"

#include "cluster/design/design_links.h"
#include "cluster/nodes/kinds.h"
#include "drill/failure_effects.h"

#include <algorithm>

namespace halab::drill {

namespace {

std::optional<WeakSpot::Place> placeOfFailure(const DrillFailure& failure)
{
    using enum DrillFailure::Kind;
    using PlaceKind = WeakSpot::Place::Kind;
    switch (failure.kind) {
    case MachineOff:
        return {{.kind = PlaceKind::Machine, .name = failure.names.front()}};
    case ZoneOff:
        return {{.kind = PlaceKind::Zone, .name = failure.names.front()}};
    case Cut:
        return {{.kind = PlaceKind::Link, .name = failure.names.front(), .otherEnd = failure.names.back()}};
    case RollingRestart:
    case MachinePartition:
    case ZonePartition:
    case BlockUdp:
        return std::nullopt; // no single part fails
    default:
        return {{.kind = PlaceKind::Node, .name = failure.names.front()}};
    }
}

WeakSpot::Harm harmOfFinding(const DrillReport& report, const DrillFinding& finding)
{
    using enum WeakSpot::Harm;
    if (finding.promise == DrillPromise::Notified)
        return finding.losesAllAlerts || report.notifiesNobody ? LosesAllAlerts : LosesAlerts;
    if (finding.promise == DrillPromise::Noticed)
        return GoesUnnoticed;
    return finding.promise == DrillPromise::InTime ? DelaysAlerts : NotifiesWrongly;
}

DrillNodeNames namesOfKind(const lab::ClusterDesign& design, lab::NodeKind kind)
{
    return nodesOf({.nodes = design.nodes}, kind);
}

/// Returns the edit that adds the first missing link of `layer` from a node of `kind`, among those that `isNeeded`
/// accepts.
std::optional<lab::DesignEdit> suggestLink(const lab::ClusterDesign& design, lab::NodeKind kind, lab::LinkLayer layer,
    const std::function<bool(const lab::DesignLink&)>& isNeeded)
{
    for (const std::string& node : namesOfKind(design, kind))
        for (const lab::DesignLink& link : lab::listPossibleLinks(design.nodes, node))
            if (link.from == node && link.layer == layer && isNeeded(link))
                return lab::makeLinkEdit(lab::DesignEdit::link, link);
    return std::nullopt;
}

/// Returns the edit that completes the path from a target to a receiver: a missing kind of node, or a missing link.
std::optional<lab::DesignEdit> suggestMissingPart(const lab::ClusterDesign& design)
{
    for (const lab::NodeKind kind : {lab::NodeKind::Prometheus, lab::NodeKind::Alertmanager, lab::NodeKind::Receiver})
        if (namesOfKind(design, kind).empty())
            return lab::DesignEdit{.verb = lab::DesignEdit::addNode, .name = std::string(lab::kindOf(kind).keyword)};
    const auto links = lab::listDesignLinks(design.nodes);
    const auto isOnlyLink = [&](const lab::DesignLink& added) {
        return std::ranges::none_of(links, [&](const lab::DesignLink& link) {
            return link.from == added.from && link.layer == added.layer && link.to != added.to;
        });
    };
    if (auto edit = suggestLink(design, lab::NodeKind::Prometheus, lab::LinkLayer::Alert, isOnlyLink))
        return edit;
    return suggestLink(design, lab::NodeKind::Alertmanager, lab::LinkLayer::Notification, isOnlyLink);
}

/// Returns the edit that leaves a server of each kind when `failure` happens.
std::optional<lab::DesignEdit> suggestRedundancy(const lab::ClusterDesign& design, const DrillFailure& failure)
{
    const DrillCluster cluster{.nodes = design.nodes, .site = design.site};
    const FailureEffects effects(cluster, {failure});
    const auto isDown = [&](const std::string& node) { return effects.interrupted.contains(node); };
    const auto isCutOff = [&](const std::string& node) {
        return std::ranges::any_of(
            effects.cutLinks, [&](const auto& link) { return link.first == node || link.second == node; });
    };
    for (const lab::NodeKind kind : {lab::NodeKind::Alertmanager, lab::NodeKind::Prometheus}) {
        const auto servers = nodesOf(cluster, kind);
        if (servers.size() == 1 && (isDown(servers.front()) || isCutOff(servers.front())))
            return lab::DesignEdit{.verb = lab::DesignEdit::replicate, .name = servers.front()};
        const bool isPlace =
            failure.kind == DrillFailure::Kind::MachineOff || failure.kind == DrillFailure::Kind::ZoneOff;
        if (isPlace && servers.size() > 1 && std::ranges::all_of(servers, isDown))
            return lab::DesignEdit{.verb = lab::DesignEdit::spread, .name = failure.names.front()};
    }
    return std::nullopt;
}

} // namespace

std::vector<WeakSpot> findWeakSpots(const DrillReport& report)
{
    std::vector<WeakSpot> out;
    for (std::size_t i = 0; i < report.findings.size(); ++i) {
        const DrillFinding& finding = report.findings[i];
        const bool needsFailure = !finding.run.failures.empty();
        if (!finding.isWeakSpot())
            continue;
        WeakSpot spot{.findingIndex = i, .harm = harmOfFinding(report, finding)};
        for (const std::size_t row : needsFailure ? finding.rows : std::vector<std::size_t>())
            for (const DrillFailure& failure : report.rows[row].failures)
                if (const auto place = placeOfFailure(failure); place && !std::ranges::contains(spot.places, *place))
                    spot.places.push_back(*place);
        out.push_back(std::move(spot));
    }
    std::ranges::stable_sort(out, {}, &WeakSpot::harm);
    return out;
}

std::optional<lab::DesignEdit> suggestDesignFix(const lab::ClusterDesign& design, const DrillFinding& finding)
{
    const auto any = [](const lab::DesignLink& /*link*/) { return true; };
    if (finding.promise == DrillPromise::Once || finding.promise == DrillPromise::Silenced)
        return suggestLink(design, lab::NodeKind::Alertmanager, lab::LinkLayer::Gossip, any);
    if (auto edit = suggestMissingPart(design); edit || finding.run.failures.empty())
        return edit;
    if (auto edit = suggestRedundancy(design, finding.run.failures.front()))
        return edit;
    const DrillNodeNames alertmanagers = namesOfKind(design, lab::NodeKind::Alertmanager);
    return suggestLink(design, lab::NodeKind::Prometheus, lab::LinkLayer::Alert,
        [&](const lab::DesignLink& link) { return std::ranges::contains(alertmanagers, link.to); });
}

} // namespace halab::drill
