// Drills a deployment before and after it becomes a pair.

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/text.h"
#include "convert/selection.h"
#include "deploy/secrets.h"
#include "drill/delivery_survey.h"
#include "drill/story.h"
#include "drill/texts.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "pairing/pair.h"
#include "pairing/review.h"
#include "redact/messages.h"
#include "verdict/baseline_findings.h"
#include "verdict/judge.h"

#include <algorithm>
#include <array>
#include <optional>

namespace halab::pairing {

namespace {

using drill::DrillPromise, drill::FailedPart;

bool losesOnlyExporters(const drill::DrillFinding& finding, const drill::Scenario& scenario)
{
    return std::ranges::all_of(finding.alerts, [&](const std::string& name) {
        return std::ranges::any_of(scenario.alerts,
            [&](const drill::DrillTestAlert& alert) { return alert.name == name && !alert.exporter.empty(); });
    });
}

/// Returns the rows of the verdict on the files as they are today.
std::vector<drill::VerdictRow> judgeToday(const deploy::DeploymentInput& source, const PairProgress& progress)
{
    const auto input = verdict::makeDrillInput(source);
    if (!input)
        return {};
    drill::Drill drill(input->cluster, optionsFor(verdict::JudgeDepth::EachPart));
    drill.finish({}, [&] { return progress && !progress(drill.runsDone(), drill.runs()); });
    return listVerdictRows(drill.report());
}

/// Returns the cause with the file of the line to change, and its advice.
std::string describeCause(const verdict::RootCause& cause, const edit::FileTexts& changedFiles)
{
    Error out{.message = cause.explanation.text + (cause.advice.empty() ? "" : " " + cause.advice), .file = {}};
    if (!cause.locations.empty()) {
        out.file = cause.locations.front().location.file;
        out.line = changedFiles.contains(out.file) ? 0 : cause.locations.front().location.line;
    }
    return out.toString();
}

/// Returns a refusal with the drill's `cause`, which may be nullptr, and with its repair.
PairResult refuseWithCause(
    const std::string& headline, const verdict::RootCause* cause, const edit::FileTexts& changedFiles)
{
    if (cause == nullptr)
        return {.problem = headline};
    PairResult out{.problem = headline + " " + describeCause(*cause, changedFiles)};
    if (cause->isAdviceProven())
        for (const edit::ChangedLines& lines : cause->repair->changedLines) {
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
        return std::ranges::contains(row.outcomes, state, &drill::DeliveryOutcome::state);
    };
    return !has(Arrives) && !has(NotJudged) && (has(SendFails) || has(NotReceived));
}

/// Returns a finding by which no integration of the receiver can be reached, or nullptr. In a simulation, a mock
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
                    !finding.restsOnGuess && std::ranges::contains(rules, finding.rule, &lint::LintRule::id);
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
    const verdict::DrillInput& input, const std::vector<lint::CheckFinding>& findings, PairResult& pair)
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
    const auto review = verdict::reviewBaseline(input, findings, std::move(*deliveries));
    const auto lost = std::ranges::find_if(review.deliveries, reachesNobody);
    for (const auto& [finding, cause] : review.losses) {
        if (finding.promise != DrillPromise::Notified || cause.keyword == lint::nobodyIsNotified.id)
            continue;
        if (lost != review.deliveries.end() && std::ranges::contains(finding.alerts, lost->rules.front()))
            return describeLostAlert(*lost, describeCause(cause, pair.files));
        const auto isReported = [text = cause.explanation.text](
                                    const std::string& warning) { return warning.contains(text); };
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

/// Returns the parts whose failure must lose no alert.
std::vector<FailedPart> listSurvivedFailures(const PairResult& pair, const PairOptions& options)
{
    const bool hasPrometheusPair = pair.deployment.serversOfKind(deploy::ServerKind::Prometheus).size() > 1,
               hasAlertmanagerPair = pair.deployment.serversOfKind(deploy::ServerKind::Alertmanager).size() > 1;
    std::vector<FailedPart> out{FailedPart::Nothing};
    if (hasPrometheusPair)
        out.push_back(FailedPart::Prometheus);
    if (hasAlertmanagerPair)
        out.push_back(FailedPart::Alertmanager);
    if (hasPrometheusPair && hasAlertmanagerPair && !options.machines.empty() && !pair.newServers.empty() &&
        !pair.hasSingleReceiver)
        out.push_back(FailedPart::Machine);
    return out;
}

/// Returns a refusal if the simulated pair loses or repeats a page. Otherwise notes in `pair` which alerts depend on
/// one machine. A finding counts even if it is in doubt, because a missing patch does no harm.
std::optional<PairResult> findReasonToRefuse(
    const verdict::DeploymentDrill& drill, const PairOptions& options, PairResult& pair)
{
    const verdict::DeploymentDrillResult result = drill.resultWithoutDoubts();
    const auto findingOf = [&](const drill::DrillRow& row, DrillPromise promise) {
        return row.cells.at(indexOf(promise)).findingIndex;
    };
    const auto survived = listSurvivedFailures(pair, options);
    const drill::VerdictRow* today = pair.verdictToday.row(FailedPart::Nothing);
    std::set<std::string> exporterAlerts;
    for (const drill::DrillRow& row : result.report.rows) {
        const auto index = findingOf(row, DrillPromise::Notified);
        if (!index)
            continue;
        const drill::DrillFinding& loss = result.report.findings.at(*index);
        if (loss.isLossToday() && !notifiesNobody(loss))
            continue; // reviewDeliveries() has weighed it.
        if ((row.part == FailedPart::Machine || row.part == FailedPart::GossipLink) && !loss.isUnavoidable() &&
            losesOnlyExporters(loss, *drill.scenario()))
            exporterAlerts.insert(loss.alerts.begin(), loss.alerts.end());
        else if (std::ranges::contains(survived, row.part))
            return refuseWithCause(
                loss.isLossToday() && today != nullptr && today->effect == drill::FailureEffect::NoPage
                    ? I18n::tr("In a simulation, your servers lose alerts even today.")
                    : formatText(I18n::tr("In a simulation, the pair loses an alert: %1"), {loss.headline}),
                result.causeOf(*index), pair.files);
    }
    if (const auto index = findingOf(result.report.rows.front(), DrillPromise::Once);
        index && result.report.findings.at(*index).id == makeFindingId(result.report.findings.at(*index)))
        return refuseWithCause(I18n::tr("In a simulation, the pair pages twice although nothing fails."),
            result.causeOf(*index), pair.files);
    if (!exporterAlerts.empty())
        pair.stillSingle.push_back(formatText(
            I18n::tr("Alerts such as %1 need an exporter that runs on only one machine."), {joined(exporterAlerts)}));
    return std::nullopt;
}

/// Judges the patched files. Returns `pair` with the verdict and its assumptions, or a refusal.
PairResult judgePair(const deploy::DeploymentInput& today, const verdict::DrillInput& patched, PairResult pair,
    const PairOptions& options, const PairProgress& progress)
{
    verdict::DeploymentDrill drill(patched, optionsFor(verdict::JudgeDepth::EachPart));
    drill.finish({}, [&] { return progress && !progress(drill.completedRunCount(), drill.runCount()); });
    const drill::DrillReport report = drill.resultWithoutDoubts().report;
    std::vector<std::string> doubts;
    for (const drill::DrillDoubt& doubt : patched.doubts)
        if (std::ranges::contains(doubt.promises, DrillPromise::Notified))
            appendUnique(doubts, doubt.text);
    pair.assumptions.append_range(patched.cluster.caveats);
    pair.assumptions.append_range(doubts);
    if (report.rows.empty() ||
        ((report.notifiesNobody || std::ranges::any_of(report.findings, drill::notifiesNobody)) &&
            !(doubts.empty() && report.doubts.empty()))) {
        pair.assumptions.push_back(report.headline);
        return pair;
    }
    pair.verdict = makeVerdict(drill.result());
    pair.verdictToday.rows = pair.files.empty() ? pair.verdict.rows : judgeToday(today, progress);
    auto refusal = findReasonToRefuse(drill, options, pair);
    return refusal ? std::move(*refusal) : std::move(pair);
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
    const auto drilled = verdict::makeDrillInput(changed);
    if (const std::string loss = drilled ? reviewDeliveries(*drilled, findings, pair) : std::string(); !loss.empty())
        return {.problem = loss};
    if (drilled)
        pair = judgePair(input, *drilled, std::move(pair), options, progress);
    else
        pair.assumptions.push_back(drilled.error().toString());
    if (pair.problem.empty() && pair.files.empty() && pair.verdict.rows.empty())
        return {.problem = formatText(I18n::tr("There is nothing to add, but the pair could not be simulated. %1"),
                    {pair.assumptions.back()})};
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
        for (std::string& line : out.manualLines)
            line = redact::redactExcerpt(line, secrets);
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

std::vector<std::string> describeWeakSpots(const PairResult& pair)
{
    std::vector<std::string> out;
    for (const drill::VerdictProblem& problem : pair.verdict.problems)
        if (problem.tone == drill::VerdictTone::Error)
            out.push_back(describeProblem(problem));
    return out;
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
