// Drills a deployment before and after it becomes a pair.

#include "base/i18n.h"
#include "base/ranges.h"
#include "base/text.h"
#include "deploy/secrets.h"
#include "drill/drill.h"
#include "pairing/pair.h"
#include "redact/messages.h"
#include "rootcause/drill_input.h"

#include <algorithm>
#include <array>

namespace halab::pairing {

namespace {

using FailureKind = drill::DrillFailure::Kind;
using drill::DrillPromise;

enum ComparedFailure : std::size_t { PrometheusFails, AlertmanagerFails, MachineFails, LinkFails, NothingFails };

struct TrialOutcomes {
    std::array<PageOutcome, NothingFails + 1> pages = {};
    std::vector<std::string> doubts = {}, standIns = {};
    std::string loss = {}; ///< A finding in which a server's failure, or none, loses an alert.
    std::string machineLoss = {}; ///< Likewise for a machine.
    std::set<std::string> exporterAlerts = {}; ///< The alerts that are lost because their exporter is.
};

std::optional<ComparedFailure> classifyRow(const drill::DrillRow& row, const drill::DrillCluster& cluster)
{
    if (row.failures.empty())
        return NothingFails;
    const drill::DrillFailure& failure = row.failures.front();
    if (failure.kind != FailureKind::Kill)
        return failure.kind == FailureKind::MachineOff ? MachineFails : LinkFails;
    for (const lab::NodeSpec& node : cluster.nodes)
        if (node.name == failure.names.front() &&
            (node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager))
            return node.kind == lab::NodeKind::Prometheus ? PrometheusFails : AlertmanagerFails;
    return std::nullopt;
}

PageOutcome outcomeOf(const drill::DrillRow& row)
{
    using enum drill::DrillCell::Verdict;
    const auto notified = row.cells.at(indexOf(DrillPromise::Notified)).verdict;
    return notified < Kept                                         ? PageOutcome::NotTried
        : notified > Kept                                          ? PageOutcome::NoPage
        : row.cells.at(indexOf(DrillPromise::Once)).verdict > Kept ? PageOutcome::TwoPages
                                                                   : PageOutcome::OnePage;
}

bool losesOnlyExporters(const drill::DrillFinding& finding, const drill::Scenario& scenario)
{
    return std::ranges::all_of(finding.alerts, [&](const std::string& name) {
        return std::ranges::any_of(scenario.alerts,
            [&](const drill::DrillTestAlert& alert) { return alert.name == name && !alert.exporter.empty(); });
    });
}

TrialOutcomes drillPages(const deploy::DeploymentInput& source, const PairProgress& progress)
{
    const auto input = rootcause::makeDrillInput(source);
    if (!input)
        return {.doubts = {input.error().toString()}};
    drill::Drill drill(input->cluster,
        {.promises = {DrillPromise::Notified, DrillPromise::Once},
            .kinds = {FailureKind::Kill, FailureKind::MachineOff, FailureKind::MachinePartition},
            .isBrief = true});
    drill.finish({}, [&] { return progress && !progress(drill.runsDone(), drill.runs()); });
    const drill::DrillReport report = drill.report();
    TrialOutcomes out;
    for (const drill::DrillDoubt& doubt : input->doubts)
        if (containsValue(doubt.promises, DrillPromise::Notified) && !containsValue(out.doubts, doubt.text))
            out.doubts.push_back(doubt.text);
    out.standIns = input->cluster.caveats;
    if (report.rows.empty() || (report.notifiesNobody && !out.doubts.empty())) {
        out.doubts.push_back(report.headline);
        return out;
    }
    for (const drill::DrillRow& row : report.rows) {
        const auto failure = classifyRow(row, input->cluster);
        if (!failure)
            continue;
        PageOutcome outcome = outcomeOf(row);
        if (const auto& index = row.cells.at(indexOf(DrillPromise::Notified)).findingIndex) {
            const drill::DrillFinding& finding = report.findings.at(*index);
            if (*failure != MachineFails && *failure != LinkFails) {
                out.loss = finding.headline;
            } else if (!finding.isUnavoidable() && losesOnlyExporters(finding, *drill.scenario())) {
                outcome = PageOutcome::SomePages;
                out.exporterAlerts.insert(finding.alerts.begin(), finding.alerts.end());
            } else if (*failure == MachineFails) {
                out.machineLoss = finding.headline;
            }
        }
        out.pages.at(*failure) = std::max(out.pages.at(*failure), outcome);
    }
    return out;
}

} // namespace

std::string describeOutcome(PageOutcome outcome)
{
    return outcome == PageOutcome::OnePage  ? I18n::tr("one page")
        : outcome == PageOutcome::TwoPages  ? I18n::tr("two pages")
        : outcome == PageOutcome::SomePages ? I18n::tr("some lost")
        : outcome == PageOutcome::NoPage    ? I18n::tr("no page")
                                            : "–";
}

PairResult makePair(const deploy::DeploymentInput& input, const PairOptions& options, const PairProgress& progress)
{
    PairResult out = planPair(input, options);
    if (!out.problem.empty())
        return out;
    deploy::DeploymentInput changed = input;
    for (const auto& [file, text] : out.files)
        changed.files[file] = text;
    changed.documents.clear();
    changed.deployment = out.deployment;
    changed.options.deploymentName.clear();
    const TrialOutcomes before = drillPages(input, progress),
                        after = out.files.empty() ? before : drillPages(changed, progress);
    const auto secrets = deploy::findSecrets(out.deployment);
    if (before.pages[NothingFails] == PageOutcome::NoPage && !after.loss.empty())
        return {.problem = I18n::tr("In a simulation, your servers notify nobody even today, and a pair would not "
                                    "change that. Run the drill to see why.")};
    const bool mustSurviveMachine = !options.machines.empty() && !out.newServers.empty() && !out.hasSingleReceiver;
    if (const std::string& loss = after.loss.empty() && mustSurviveMachine ? after.machineLoss : after.loss;
        !loss.empty())
        return {.problem = formatText(I18n::tr("In a simulation, the pair loses an alert: %1 The drill can tell why."),
                    {redact::redactMessage(loss, secrets)})};
    if (after.pages[NothingFails] == PageOutcome::TwoPages && before.pages[NothingFails] == PageOutcome::OnePage)
        return {.problem = I18n::tr("In a simulation, the pair pages twice although nothing fails.")};
    if (!after.exporterAlerts.empty())
        out.stillSingle.push_back(
            formatText(I18n::tr("Alerts such as %1 need an exporter that runs on only one machine."),
                {joined(after.exporterAlerts)}));
    const std::array<std::string, NothingFails> names{
        "Prometheus", "Alertmanager", I18n::tr("A machine"), I18n::tr("The link between them")};
    for (std::size_t i = 0; i < names.size(); ++i)
        if (after.pages.at(i) != PageOutcome::NotTried)
            out.failures.push_back({names.at(i), before.pages.at(i), after.pages.at(i)});
    for (const auto* texts : {&after.standIns, &after.doubts})
        for (const std::string& doubt : *texts)
            out.assumptions.push_back(redact::redactMessage(doubt, secrets));
    return out;
}

} // namespace halab::pairing
