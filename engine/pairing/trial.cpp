// Drills a deployment before and after it becomes a pair.

#include "base/i18n.h"
#include "base/ranges.h"
#include "base/text.h"
#include "convert/selection.h"
#include "deploy/secrets.h"
#include "drill/delivery_survey.h"
#include "drill/drill.h"
#include "drill/texts.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "pairing/pair.h"
#include "pairing/review.h"
#include "redact/messages.h"
#include "rootcause/baseline_findings.h"
#include "rootcause/deployment_drill.h"
#include "rootcause/drill_input.h"

#include <algorithm>
#include <array>
#include <optional>

namespace halab::pairing {

namespace {

using FailureKind = drill::DrillFailure::Kind;
using drill::DrillPromise;

enum ComparedFailure : std::size_t { PrometheusFails, AlertmanagerFails, MachineFails, LinkFails, NothingFails };

struct TrialOutcomes {
    std::array<PageOutcome, NothingFails + 1> pages = {};
    std::vector<std::string> doubts = {}, standIns = {};
    /// For each failure, a finding in which it loses an alert that a pair should keep.
    std::array<std::optional<drill::DrillFinding>, NothingFails + 1> losses = {};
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

TrialOutcomes drillPages(const Result<rootcause::DrillInput>& input, const PairProgress& progress)
{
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
            if ((*failure == MachineFails || *failure == LinkFails) && !finding.isUnavoidable() &&
                losesOnlyExporters(finding, *drill.scenario())) {
                outcome = PageOutcome::SomePages;
                out.exporterAlerts.insert(finding.alerts.begin(), finding.alerts.end());
            } else {
                out.losses.at(*failure) = finding;
            }
        }
        out.pages.at(*failure) = std::max(out.pages.at(*failure), outcome);
    }
    return out;
}

/// Returns the cause with the file of the line to change, and its advice.
std::string describeCause(const rootcause::RootCause& cause, const edit::FileTexts& changedFiles)
{
    Error out{.message = cause.explanation.text + (cause.advice.empty() ? "" : " " + cause.advice), .file = {}};
    if (!cause.locations.empty()) {
        out.file = cause.locations.front().location.file;
        out.line = changedFiles.contains(out.file) ? 0 : cause.locations.front().location.line;
    }
    return out.toString();
}

/// Returns a refusal with the drill's cause and repair for a promise that `failures` break.
PairResult refuseWithCause(const std::string& headline, const rootcause::DrillInput& input, DrillPromise promise,
    const std::vector<drill::DrillFailure>& failures, const edit::FileTexts& changedFiles)
{
    drill::DrillOptions options{.simultaneousFailures = 0, .promises = {promise}, .isBrief = true};
    if (!failures.empty())
        options.explicitFailures = {failures};
    rootcause::DeploymentDrill drill(input, options);
    drill.finish();
    const auto causes = drill.result().causes;
    if (causes.empty())
        return {.problem = headline};
    PairResult out{.problem = headline + " " + describeCause(causes.front(), changedFiles)};
    if (causes.front().isAdviceProven())
        for (const edit::ChangedLines& lines : causes.front().repair->changedLines) {
            out.manualLines.push_back(lines.location.file + ":");
            for (const std::string& line : lines.before)
                out.manualLines.push_back("- " + line);
            for (const std::string& line : lines.after)
                out.manualLines.push_back("+ " + line);
        }
    return out;
}

/// Returns true if the row's alerts are meant for a receiver, and get to none.
bool reachesNobody(const drill::DeliveryRow& row)
{
    using enum drill::DeliveryOutcome::State;
    const auto has = [&](drill::DeliveryOutcome::State state) {
        return std::ranges::count(row.outcomes, state, &drill::DeliveryOutcome::state) > 0;
    };
    return !has(Arrives) && !has(NotJudged) && (has(SendFails) || has(NotReceived));
}

/// Returns a finding by which no integration of the receiver can be reached, or nullptr. In a simulation, a stand-in
/// answers at every address.
const lint::CheckFinding* findWhyUnreachable(
    const deploy::Deployment& deployment, const std::string& name, const std::vector<lint::CheckFinding>& findings)
{
    static constexpr std::array rules{
        &lint::receiverOnLocalhost, &lint::receiverAddressWrong, &lint::leftoverLabReceiver};
    const lint::CheckFinding* out = nullptr;
    for (const deploy::DeployedServer& server : deployment.servers) {
        const deploy::DeployedReceiver* receiver = server.alertmanager ? server.alertmanager->receiver(name) : nullptr;
        if (receiver == nullptr)
            continue;
        for (const deploy::DeployedIntegration& integration : receiver->integrations) {
            const auto found = std::ranges::find_if(findings, [&](const lint::CheckFinding& finding) {
                return (finding.location == integration.url.location || finding.location == integration.location) &&
                    !finding.restsOnGuess && std::ranges::count(rules, finding.rule, &lint::LintRule::id) > 0;
            });
            if (found == findings.end())
                return nullptr;
            out = &*found;
        }
    }
    return out;
}

/// Returns a finding by which the row's alerts get to none of their receivers, or nullptr.
const lint::CheckFinding* findWhyUnreachable(const deploy::Deployment& deployment, const drill::DeliveryRow& row,
    const std::vector<lint::CheckFinding>& findings)
{
    const lint::CheckFinding* out = nullptr;
    for (const drill::DeliveryOutcome& outcome : row.outcomes) {
        if (outcome.state != drill::DeliveryOutcome::State::Arrives)
            continue;
        out = findWhyUnreachable(deployment, outcome.receiver, findings);
        if (out == nullptr)
            break;
    }
    return out;
}

std::string describeLostAlert(const drill::DeliveryRow& row, const std::string& cause)
{
    return formatText(
        I18n::tr("%1 reaches nobody even today, and a pair would not change that. %2"), {row.rules.front(), cause});
}

/// Returns why an alert reaches nobody although nothing fails, or an empty string. Warns of lesser losses.
std::string reviewDeliveries(
    const rootcause::DrillInput& input, const std::vector<lint::CheckFinding>& findings, PairResult& pair)
{
    auto deliveries = drill::surveyDeliveries(input.cluster, drill::DrillOptions().seed);
    if (!deliveries)
        return {};
    for (const drill::DeliveryRow& row : *deliveries)
        if (const auto* unreachable = findWhyUnreachable(pair.deployment, row, findings);
            unreachable != nullptr && !row.rules.empty()) {
            lint::CheckFinding finding = *unreachable;
            if (pair.files.contains(finding.location.file))
                finding.location.line = 0;
            return describeLostAlert(row, formatFinding(finding));
        }
    const auto review = rootcause::reviewBaseline(input, findings, std::move(*deliveries));
    const auto lost = std::ranges::find_if(review.deliveries, reachesNobody);
    for (const auto& [finding, cause] : review.losses) {
        if (finding.promise != DrillPromise::Notified || cause.keyword == lint::nobodyIsNotified.id)
            continue;
        if (lost != review.deliveries.end() && containsValue(finding.alerts, lost->rules.front()))
            return describeLostAlert(*lost, describeCause(cause, pair.files));
        const auto isReported = [text = cause.explanation.text](
                                    const std::string& warning) { return warning.find(text) != std::string::npos; };
        if (std::ranges::none_of(pair.warnings, isReported))
            pair.warnings.push_back(cause.explanation.text +
                (finding.alerts.empty() ? "" : " (" + drill::formatShortList(finding.alerts) + ")"));
    }
    return {};
}

/// Returns true if the finding shows that a pair which gets no patch is not sound.
bool spoilsPair(const deploy::Deployment& deployment, const lint::CheckFinding& finding)
{
    if (finding.severity != lint::Severity::Warning)
        return finding.severity == lint::Severity::Error;
    const auto isAlertmanager = [&](const std::string& name) {
        const deploy::DeployedServer* server = deployment.server(name);
        return server != nullptr && server->kind == deploy::ServerKind::Alertmanager;
    };
    // A Prometheus may be left on its node on purpose, because moving it would lose its samples.
    return finding.rule == lint::repeatedIntegration.id ||
        (finding.rule == lint::replicasOnSameNode.id && std::ranges::any_of(finding.servers, isAlertmanager));
}

/// Returns the failures that must lose no alert.
std::vector<ComparedFailure> listSurvivedFailures(const PairResult& pair, const PairOptions& options)
{
    const bool hasPrometheusPair = pair.deployment.serversOfKind(deploy::ServerKind::Prometheus).size() > 1,
               hasAlertmanagerPair = pair.deployment.serversOfKind(deploy::ServerKind::Alertmanager).size() > 1;
    std::vector<ComparedFailure> out{NothingFails};
    if (hasPrometheusPair)
        out.push_back(PrometheusFails);
    if (hasAlertmanagerPair)
        out.push_back(AlertmanagerFails);
    if (hasPrometheusPair && hasAlertmanagerPair && !options.machines.empty() && !pair.newServers.empty() &&
        !pair.hasSingleReceiver)
        out.push_back(MachineFails);
    return out;
}

/// Returns a refusal if the simulated pair loses or repeats a page.
std::optional<PairResult> judgeOutcomes(const rootcause::DrillInput& input, const PairResult& pair,
    const PairOptions& options, const TrialOutcomes& before, const TrialOutcomes& after)
{
    for (const ComparedFailure failure : listSurvivedFailures(pair, options))
        if (const auto& loss = after.losses.at(failure))
            return refuseWithCause(before.pages[NothingFails] == PageOutcome::NoPage && failure == NothingFails
                    ? I18n::tr("In a simulation, your servers lose alerts even today.")
                    : formatText(I18n::tr("In a simulation, the pair loses an alert: %1"), {loss->headline}),
                input, DrillPromise::Notified, loss->run.failures, pair.files);
    if (after.pages[NothingFails] == PageOutcome::TwoPages)
        return refuseWithCause(I18n::tr("In a simulation, the pair pages twice although nothing fails."), input,
            DrillPromise::Once, {}, pair.files);
    return std::nullopt;
}

void addOutcomes(PairResult& pair, const TrialOutcomes& before, const TrialOutcomes& after)
{
    if (!after.exporterAlerts.empty())
        pair.stillSingle.push_back(
            formatText(I18n::tr("Alerts such as %1 need an exporter that runs on only one machine."),
                {joined(after.exporterAlerts)}));
    const std::array<std::string, NothingFails> names{
        "Prometheus", "Alertmanager", I18n::tr("A machine"), I18n::tr("The link between them")};
    for (std::size_t i = 0; i < names.size(); ++i)
        if (after.pages.at(i) != PageOutcome::NotTried)
            pair.failures.push_back({names.at(i), before.pages.at(i), after.pages.at(i)});
    for (const auto* texts : {&after.standIns, &after.doubts})
        pair.assumptions.insert(pair.assumptions.end(), texts->begin(), texts->end());
}

PairResult tryPair(
    const deploy::DeploymentInput& input, PairResult pair, const PairOptions& options, const PairProgress& progress)
{
    deploy::DeploymentInput changed = input;
    for (const auto& [file, text] : pair.files)
        changed.files[file] = text;
    changed.documents.clear();
    changed.deployment = pair.deployment;
    changed.options.deploymentName.clear();
    const auto findings = lint::checkDeployment(changed);
    for (const lint::CheckFinding& finding : findings)
        if (pair.files.empty() && spoilsPair(pair.deployment, finding))
            return {.problem = formatFinding(finding)};
    const auto drilled = rootcause::makeDrillInput(changed);
    if (const std::string loss = drilled ? reviewDeliveries(*drilled, findings, pair) : std::string(); !loss.empty())
        return {.problem = loss};
    const TrialOutcomes after = drillPages(drilled, progress),
                        before = pair.files.empty() ? after : drillPages(rootcause::makeDrillInput(input), progress);
    if (auto refusal = drilled ? judgeOutcomes(*drilled, pair, options, before, after) : std::nullopt)
        return std::move(*refusal);
    addOutcomes(pair, before, after);
    if (pair.files.empty() && pair.failures.empty())
        return {.problem = formatText(I18n::tr("There is nothing to add, but the pair could not be simulated. %1"),
                    {after.doubts.empty() ? std::string() : after.doubts.front()})};
    return pair;
}

PairResult planAndTryPair(
    const deploy::DeploymentInput& input, const PairOptions& options, const PairProgress& progress)
{
    return planPair(input, options, [&](PairResult planned) {
        const auto secrets = deploy::findSecrets(planned.deployment);
        const std::size_t plannedWarningCount = planned.warnings.size();
        PairResult out = tryPair(input, std::move(planned), options, progress);
        out.problem = redact::redactMessage(out.problem, secrets);
        for (std::string& text : out.assumptions)
            text = redact::redactMessage(text, secrets);
        for (std::size_t i = plannedWarningCount; i < out.warnings.size(); ++i)
            out.warnings[i] = redact::redactMessage(out.warnings[i], secrets);
        return out;
    });
}

/// Returns the name of another deployment of `input` that does get a patch, or an empty string.
std::string findPairableDeployment(
    deploy::DeploymentInput input, const PairOptions& options, const PairProgress& progress)
{
    constexpr std::size_t triedMax = 3;
    const auto selected = convert::selectDeployment(input);
    for (std::size_t i = 0; selected && i < std::min(selected->otherNames.size(), triedMax); ++i) {
        input.options.deploymentName = selected->otherNames[i];
        if (!planAndTryPair(input, options, progress).files.empty())
            return selected->otherNames[i];
    }
    return {};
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
    PairResult out = planAndTryPair(input, options, progress);
    if (out.problem.empty() || !input.options.deploymentName.empty())
        return out;
    if (const std::string other = findPairableDeployment(input, options, progress); !other.empty())
        out.warnings.push_back(formatText(I18n::tr("Another deployment here does get a patch: %1"),
            {convert::commandForDeployment(input.options, other)}));
    return out;
}

} // namespace halab::pairing
