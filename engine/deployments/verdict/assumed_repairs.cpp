#include "verdict/assumed_repairs.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/kinds.h"
#include "deploy/sources/kubernetes/charts.h"
#include "drill/delivery_survey.h"
#include "drill/test_files.h"

#include <algorithm>
#include <functional>
#include <string>
#include <tuple>

namespace halab::verdict {

namespace {

using drill::DeliveryOutcome, drill::DeliveryRow, drill::DrillCluster;

void editNodeConfigurations(DrillCluster& cluster, lab::NodeKind kind, const std::function<void(yaml::Node&)>& change)
{
    // If a file cannot be edited, the next survey shows that the repair has no effect.
    for (lab::NodeSpec& node : cluster.nodes)
        if (const auto paths = lab::flagValuesOf(node, "config.file"); node.kind == kind && !paths.empty())
            std::ignore = drill::editYamlFile(node, paths.back(), change);
}

void connectAlertmanagers(DrillCluster& cluster)
{
    std::string entries;
    for (const lab::NodeSpec& node : cluster.nodes)
        if (node.kind == lab::NodeKind::Alertmanager)
            entries += "- {path_prefix: " + yaml::quoteScalar(lab::webPathOf(node) + "/") +
                ", static_configs: [{targets: ['" + node.name + ":" + std::to_string(node.webPort) + "']}]}\n";
    editNodeConfigurations(cluster, lab::NodeKind::Prometheus, [&](yaml::Node& root) {
        if (root.find("rule_files") != nullptr) // an agent has no rules, and refuses `alerting`
            yaml::ensureMember(yaml::ensureMember(root, "alerting"), "alertmanagers") =
                deploy::kubernetes::parseSnippetAt(entries, root);
    });
    cluster.caveats.push_back(I18n::tr("No alert reaches an Alertmanager. Failures are tried as if each Prometheus "
                                       "sent its alerts to every Alertmanager."));
}

void eraseTemplatedMembers(yaml::Node& node)
{
    // Slack's fields and actions are invalid without their texts.
    std::erase_if(node.members, [](const yaml::Member& member) {
        return member.value.scalar.contains("{{") || member.key.scalar == "fields" || member.key.scalar == "actions";
    });
    std::ranges::for_each(node.items, eraseTemplatedMembers);
    std::ranges::for_each(node.members, eraseTemplatedMembers, &yaml::Member::value);
}

void useDefaultTemplates(DrillCluster& cluster)
{
    editNodeConfigurations(cluster, lab::NodeKind::Alertmanager,
        [](yaml::Node& root) { eraseTemplatedMembers(yaml::ensureMember(root, "receivers")); });
    cluster.caveats.push_back(
        I18n::tr("No notification can be sent with these templates. Failures are tried with the default templates."));
}

bool hasDeliveryState(const std::vector<DeliveryRow>& rows, DeliveryOutcome::State state)
{
    return std::ranges::any_of(rows,
        [&](const DeliveryRow& row) { return std::ranges::contains(row.outcomes, state, &DeliveryOutcome::state); });
}

bool needsRepair(const std::vector<DeliveryRow>& rows, AssumedRepair repair)
{
    using enum DeliveryOutcome::State;
    return repair == AssumedRepair::UseDefaultTemplates
        ? hasDeliveryState(rows, SendFails)
        : hasDeliveryState(rows, NotSent) || hasDeliveryState(rows, NotReceived);
}

} // namespace

std::optional<RepairedBaseline> findAssumedRepairs(const DrillInput& input,
    const std::vector<lint::CheckFinding>& checkFindings, BaselineReview review, std::uint64_t seed,
    const std::function<bool()>& isCancelled)
{
    RepairedBaseline out{.repairs = {}, .losses = review.losses};
    std::erase_if(out.losses, [](const BaselineLoss& loss) { return loss.cause.keyword == "alerts-not-taken"; });
    for (const AssumedRepair repair : {AssumedRepair::ConnectAlertmanagers, AssumedRepair::UseDefaultTemplates}) {
        if (!needsRepair(review.deliveries, repair))
            continue;
        out.repairs.push_back(repair);
        const auto deliveries =
            drill::surveyDeliveries(withAssumedRepairs(input.cluster, out.repairs), seed, isCancelled);
        if (!deliveries)
            break;
        review = reviewBaseline(input, checkFindings, *deliveries);
        for (const BaselineLoss& loss : review.losses)
            if (std::ranges::none_of(
                    out.losses, [&](const auto& known) { return known.finding.id == loss.finding.id; }))
                out.losses.push_back(loss);
        if (hasDeliveryState(*deliveries, DeliveryOutcome::State::Arrives))
            return out;
    }
    return std::nullopt;
}

DrillCluster withAssumedRepairs(DrillCluster cluster, const std::vector<AssumedRepair>& repairs)
{
    for (const AssumedRepair repair : repairs)
        (repair == AssumedRepair::ConnectAlertmanagers ? connectAlertmanagers : useDefaultTemplates)(cluster);
    return cluster;
}

} // namespace halab::verdict
