// Handles the external labels of the replicas. A pair gets such a label only if it needs one, because it would also
// show in federated series.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "export/configuration/pair_needs.h"
#include "lint/expressions.h"
#include "lint/releases.h"
#include "pairing/steps.h"
#include "promql/ast.h"
#include "promql/engine.h"

#include <algorithm>

namespace halab::pairing {

namespace {

constexpr char pairLabel[] = "pair_replica";

/// Returns true if a new external label would change what the first Prometheus reads, uploads or sends.
bool dependsOnExternalLabels(const PairDraft& draft, const yaml::Node& configuration)
{
    const auto isThanosSidecar = [](const deploy::DeployedServer& server) {
        return server.flag("prometheus.url") != nullptr;
    };
    const auto hasDollar = [](const auto& label) { return label.second.contains('$'); };
    return yaml::memberOf(&configuration, "remote_read") != nullptr ||
        std::ranges::any_of(draft.input().deployment.servers, isThanosSidecar) ||
        (lint::expandsExternalLabels(*draft.first(ServerKind::Prometheus).server) != deploy::Tristate::Yes &&
            std::ranges::any_of(
                yaml::stringMapOf(yaml::memberAt(&configuration, "global.external_labels")), hasDollar));
}

/// Names the alerts that take a server which drops all its samples for one that cannot write them.
void warnOfRemoteWriteAlerts(PairDraft& draft, const PairMember& member)
{
    // These releases count a dropped sample as read, but never as sent. Source: Prometheus changelog.
    const auto release = lint::releaseOf(*member.server);
    const bool seemsBehind = !release ||
        (*release >= deploy::Version{.major = 2, .minor = 54} && *release < deploy::Version{.major = 3, .minor = 7});
    const auto isMisled = [&](const promql::VectorSelector* selector) {
        return selector->name == "prometheus_remote_storage_samples_dropped_total" ||
            (seemsBehind && selector->name == "prometheus_remote_storage_queue_highest_sent_timestamp_seconds");
    };
    std::set<std::string> names;
    for (const deploy::AlertRule& alert : member->prometheus->alerts)
        if (const auto expr = promql::parseOfAnyRelease(alert.expression.value);
            expr && std::ranges::any_of(promql::allSelectors(*expr), isMisled))
            names.insert(alert.name.value);
    if (!names.empty())
        draft.warn(I18n::tr("%1 may fire for good on the second Prometheus, which writes nothing. Exclude it there."),
            {joined(names)});
    else if (seemsBehind && isManaged(member) && !member->prometheus->areRulesKnown)
        draft.warn(I18n::tr("If you have PrometheusRemoteWriteBehind, exclude the second pod: it writes nothing."));
}

} // namespace

Status limitRemoteWrite(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    const auto members = draft.members(ServerKind::Prometheus);
    const auto& setup = members.front()->prometheus;
    if (!members.back().isNew || !setup || setup->remoteWriteLocations.empty())
        return {};
    warnOfRemoteWriteAlerts(draft, members.front());
    if (isManaged(members.front()))
        return {};
    if (exports::hasFeature(*members.front().server, exports::PairFeature::LabelVariables) == deploy::Tristate::No)
        return refuseInput({.file = setup->remoteWriteLocations.front().file},
            I18n::tr("With %1, both servers would write each sample to your remote store. Upgrade to 2.27 or later "
                     "first."),
            {lint::releaseName(*members.front().server)});
    const auto places = draft.configurations(ServerKind::Prometheus);
    HALAB_TRY(places);
    const YamlPlace& place = places->begin()->first;
    if (dependsOnExternalLabels(draft, draft.read(place)))
        return refuseSecondWriter();
    const std::string reason = describeSingleWriter(), label = pairLabel;
    std::string secondValue;
    for (const PairMember& member : members) {
        const bool sharesFlags = member.isNew && member->location == members.front()->location;
        if (!sharesFlags && lint::expandsExternalLabels(*member.server) != deploy::Tristate::Yes)
            HALAB_TRY(changeFlags(platform, member, {{"enable-feature", "expand-external-labels", true}}, reason));
        const auto value = platform.setIdentityVariable(member, reason);
        HALAB_TRY(value);
        secondValue = *value;
    }
    draft.reportSingle(reason);
    return draft.edit(place, reason, [&](edit::YamlEditor& editor) -> Status {
        HALAB_TRY(setValue(editor, {"global", "external_labels", label}, "${" + std::string(identityVariable) + "}"));
        for (std::size_t i = 0; i < yaml::itemsOf(editor.at({"remote_write"})).size(); ++i) {
            const edit::YamlPath rules = edit::YamlPath{"remote_write"} / i / "write_relabel_configs";
            HALAB_TRY(prependItems(editor, rules,
                "# Only the first server writes, and its series keep their labels.\n- source_labels: [" + label +
                    "]\n  regex: " + yaml::quoteScalar(secondValue) + "\n  action: drop\n- regex: " + label +
                    "\n  action: labeldrop\n"));
        }
        return exports::dropLabelsFromAlerts(editor, {label});
    });
}

Status dropDifferingLabels(PairDraft& draft)
{
    const auto members = draft.members(ServerKind::Prometheus);
    if (isManaged(members.front()))
        return {};
    std::set<std::string> differing;
    for (const PairMember& one : members)
        for (const PairMember& other : members) {
            const auto ownLabels = lint::externalLabelsOf(*one.server),
                       otherLabels = lint::externalLabelsOf(*other.server);
            if (ownLabels && otherLabels)
                for (const auto& label : *ownLabels)
                    if (!std::ranges::contains(*otherLabels, label))
                        differing.insert(label.first);
        }
    const auto places = draft.configurations(ServerKind::Prometheus);
    HALAB_TRY(places);
    const std::string reason = formatText(
        I18n::tr("Alerts lose the label %1, or each would come twice. Check the silences and routes that name it."),
        {joined(differing)});
    for (const auto& [place, member] : *places)
        HALAB_TRY(draft.edit(
            place, reason, [&](edit::YamlEditor& editor) { return exports::dropLabelsFromAlerts(editor, differing); }));
    if (!differing.empty())
        draft.warn(reason);
    return {};
}

} // namespace halab::pairing
