#include "verdict/deployment_drill.h"

#include "base/edit/text_edit.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/secrets.h"
#include "drill/delivery_survey.h"
#include "host/world.h"
#include "lint/linter.h"
#include "lint/server_facts.h"
#include "redact/messages.h"
#include "verdict/assumed_repairs.h"
#include "verdict/baseline_findings.h"
#include "verdict/cause_detectors.h"
#include "verdict/doubts.h"

#include <algorithm>
#include <utility>

namespace halab::verdict {

namespace {

constexpr std::size_t analyzedFindingsMax = 60, testedRepairsMax = 10;

/// Returns true if all alerting rules and all monitors of the servers are known. An unread rule, such as a chart's
/// default rule, might alert on the injected failure.
bool isSelfMonitoringKnown(const deploy::Deployment& deployment)
{
    return lint::wereAllRulesRead(deployment) &&
        std::ranges::none_of(deployment.servers, [](const deploy::DeployedServer& server) {
            return server.prometheus && std::ranges::any_of(server.prometheus->jobs, [](const deploy::ScrapeJob& job) {
                return !job.monitorEndpoints;
            });
        });
}

/// Returns `options` adjusted for the drill's simulation runs. The runs get four fifths of the time budget. If some
/// alerting rules could not be read, the runs do not check that each failure raises an alert (DrillPromise::Noticed),
/// unless `options` requests that check explicitly.
drill::DrillOptions optionsForRuns(drill::DrillOptions options, const deploy::Deployment& deployment)
{
    options.timeBudget -= options.timeBudget / 5;
    if (options.promises.empty() && !isSelfMonitoringKnown(deployment))
        std::ranges::remove_copy(drill::promises, std::back_inserter(options.promises), drill::DrillPromise::Noticed);
    return options;
}

/// Returns true if both causes have the same keyword, advice and first location. If either cause has no location, the
/// explanations are compared in place of the locations.
bool isSameCause(const RootCause& a, const RootCause& b)
{
    if (a.keyword != b.keyword || a.advice != b.advice)
        return false;
    if (a.locations.empty() || b.locations.empty())
        return a.explanation.text == b.explanation.text;
    return a.locations.front().location == b.locations.front().location;
}

template <class Item> void appendIfAbsent(std::vector<Item>& items, const Item& item)
{
    if (!std::ranges::contains(items, item))
        items.push_back(item);
}

void redactResult(DeploymentDrillResult& result, const redact::SecretSet& secrets)
{
    const auto redactMessage = [&](std::string& text) { text = redact::redactMessage(text, secrets); };
    const auto redactLine = [&](std::string& line) { line = redact::redactExcerpt(line, secrets); };
    redactMessage(result.report.headline);
    std::ranges::for_each(result.report.caveats, redactMessage);
    for (auto& doubt : result.report.doubts) {
        redactMessage(doubt.text);
        redactMessage(doubt.missingInput);
    }
    for (auto& row : result.report.deliveries) {
        redactMessage(row.routes);
        for (auto& outcome : row.outcomes)
            redactMessage(outcome.detail);
    }
    std::ranges::for_each(result.report.assumptions, redactMessage);
    std::ranges::for_each(result.report.notTested, redactMessage);
    for (auto& finding : result.report.findings) {
        redactMessage(finding.headline);
        for (auto& line : finding.story)
            redactMessage(line.text);
    }
    for (RootCause& cause : result.causes) {
        redactMessage(cause.explanation.text);
        redactMessage(cause.advice);
        for (QuotedLocation& location : cause.locations)
            redactLine(location.lineText);
        if (!cause.repair)
            continue;
        redactMessage(cause.repair->resultText);
        for (edit::ChangedLines& lines : cause.repair->changedLines) {
            std::ranges::for_each(lines.before, redactLine);
            std::ranges::for_each(lines.after, redactLine);
        }
    }
}

} // namespace

class DeploymentDrill::State {
public:
    State(DrillInput drillInput, drill::DrillOptions options)
        : input(std::move(drillInput))
        , drill(std::make_unique<drill::Drill>(input.cluster, optionsForRuns(options, input.source.deployment)))
        , m_options(std::move(options))
        , m_startTime(steadyTime())
    {
    }

    /// Performs one step of the analysis: either analyzes one finding, or calls `runDrill` to continue testing a
    /// proposed repair. Returns true when no work is left.
    bool advanceAnalysis(const std::function<bool(drill::Drill&)>& runDrill);
    /// Finds out who gets which alert without a failure. Does nothing on later calls.
    void surveyBaseline();
    DeploymentDrillResult result() const;
    /// Returns the findings and causes so far, including those that are in doubt.
    DeploymentDrillResult collectResult() const;

    DrillInput input;
    std::unique_ptr<drill::Drill> drill;
    /// The drill's report. std::nullopt until its simulation runs are finished.
    std::optional<drill::DrillReport> report;
    /// The scenario before the assumed repairs, for use until the restarted drill has its own.
    std::shared_ptr<const drill::Scenario> unrepairedScenario;
    bool isFinished = false;
    std::function<bool()> isCancelled; ///< Set by DeploymentDrill::finish(). May be empty.

private:
    void analyzeFinding(std::size_t findingIndex);
    void startRepairTest(RootCause& cause);
    void finishRepairTest(RootCause& cause);
    /// If nobody is notified, keeps that finding and starts over on a repaired copy. Returns true if it did.
    bool restartWithAssumedRepairs();
    Duration timeLeft() const { return m_options.timeBudget - (steadyTime() - m_startTime); }

    drill::DrillOptions m_options;
    Duration m_startTime;
    redact::SecretSet m_secrets = deploy::findSecrets(input.source.deployment);
    std::vector<lint::CheckFinding> m_checkFindings;
    std::optional<BaselineReview> m_baseline;
    std::vector<AssumedRepair> m_assumedRepairs;
    /// The result before the assumed repairs. It stands until the repaired copy has notified somebody.
    std::optional<DeploymentDrillResult> m_unrepairedResult;
    std::vector<RootCause> m_causes;
    /// `m_analyzedCount` counts the findings that have been analyzed. `m_testedCount` counts the root causes whose
    /// repair has been tested.
    std::size_t m_analyzedCount = 0, m_testedCount = 0;
    std::optional<drill::Drill> m_repairDrill;
    drill::DrillOptions m_repairDrillOptions;
};

void DeploymentDrill::State::surveyBaseline()
{
    if (m_baseline)
        return;
    deploy::DeploymentInput ownInput = input.source;
    ownInput.deployment = input.checkedDeployment();
    m_checkFindings = lint::checkDeployment(ownInput);
    m_baseline.emplace();
    if (!m_options.promises.empty() && !std::ranges::contains(m_options.promises, drill::DrillPromise::Notified))
        return;
    // If the servers do not start, the drill reports that.
    if (auto deliveries = drill::surveyDeliveries(input.cluster, m_options.seed, isCancelled))
        m_baseline = reviewBaseline(input, m_checkFindings, std::move(*deliveries));
    if (!m_options.promises.empty()) // Keep only the requested promises.
        std::erase_if(m_baseline->losses,
            [&](const BaselineLoss& loss) { return !std::ranges::contains(m_options.promises, loss.finding.promise); });
}

void DeploymentDrill::State::analyzeFinding(std::size_t findingIndex)
{
    const auto scenario = drill->scenario();
    const auto trace = TraceQuery::replay(*scenario, report->findings[findingIndex], isCancelled);
    if (!trace)
        return;
    RootCause cause = findRootCause({input, m_checkFindings, *scenario, report->findings[findingIndex], *trace});
    auto existing =
        std::ranges::find_if(m_causes, [&](const RootCause& candidate) { return isSameCause(candidate, cause); });
    if (existing == m_causes.end())
        existing = m_causes.insert(existing, std::move(cause));
    existing->findingIndices.push_back(findingIndex);
}

/// Starts a failure drill on the repaired files, to test the repair of `cause`. The drill checks only the guarantees
/// (DrillPromise) that `cause` violated. For each guarantee, the failures from its first finding are repeated at every
/// injection time.
void DeploymentDrill::State::startRepairTest(RootCause& cause)
{
    auto changed = cause.repair->hasEdits() ? withRepairApplied(input, cause.repair->edits) : input;
    if (!changed)
        return;
    m_repairDrillOptions = {.simultaneousFailures = 0,
        .allowedDelay = m_options.allowedDelay,
        .seed = m_options.seed,
        .isBrief = m_options.isBrief,
        .isExhaustive = m_options.isExhaustive,
        .cores = m_options.cores};
    if (m_options.timeBudget > Duration{})
        m_repairDrillOptions.timeBudget = std::max(timeLeft(), Duration{1});
    for (const std::size_t index : cause.findingIndices) {
        const drill::DrillFinding& finding = report->findings[index];
        const std::size_t previousCount = m_repairDrillOptions.promises.size();
        appendIfAbsent(m_repairDrillOptions.promises, finding.promise);
        if (m_repairDrillOptions.promises.size() > previousCount && !finding.run.failures.empty())
            appendIfAbsent(m_repairDrillOptions.explicitFailures, finding.run.failures);
    }
    m_repairDrill.emplace(
        withSettings(withAssumedRepairs(std::move(changed->cluster), m_assumedRepairs), cause.repair->settings),
        m_repairDrillOptions);
}

void DeploymentDrill::State::finishRepairTest(RootCause& cause)
{
    using drill::DrillFinding, drill::DrillReport;
    const DrillReport repairedReport = m_repairDrill ? m_repairDrill->report() : DrillReport{};
    m_repairDrill.reset();
    if (!repairedReport.isComplete ||
        (repairedReport.outcome == DrillReport::Outcome::NotEvaluated && !repairedReport.notifiesNobody)) {
        cause.repair.reset();
        return;
    }
    DrillRepair& repair = *cause.repair;
    const auto broken = std::ranges::find(repairedReport.findings, false, &DrillFinding::isUnavoidable);
    const std::string failures = m_repairDrillOptions.explicitFailures.empty()
        ? I18n::tr("no failure")
        : joined(m_repairDrillOptions.explicitFailures, "; ",
              [](const auto& combination) { return drill::describeFailures(combination); });
    repair.changedLines = edit::changedLines(input.source.files, repair.edits);
    repair.isEffective = broken == repairedReport.findings.end();
    repair.resultText = repair.isEffective
        ? formatText(I18n::tr("The change helps in the cases that were tried again: %1."), {failures})
        : formatText(I18n::tr("Tried with this change (%1): it is not enough. %2"), {failures, broken->headline});
    if (!repair.isEffective)
        cause.advice = formatText(I18n::tr("This was tried, and is not enough: %1"), {cause.advice});
}

bool DeploymentDrill::State::restartWithAssumedRepairs()
{
    const bool triesFailures = m_options.simultaneousFailures > 0 || !m_options.explicitFailures.empty();
    // In a lab, the repair is the student's task.
    if (!report->notifiesNobody || !triesFailures || input.lab || m_causes.empty() || !m_assumedRepairs.empty())
        return false;
    auto repaired = findAssumedRepairs(input, m_checkFindings, *m_baseline, m_options.seed, isCancelled);
    if (!repaired)
        return false;
    auto options = m_options;
    if (options.timeBudget > Duration{})
        options.timeBudget = std::max(timeLeft(), Duration{1});
    m_unrepairedResult = collectResult();
    unrepairedScenario = drill->scenario();
    m_assumedRepairs = std::move(repaired->repairs);
    m_baseline->losses = std::move(repaired->losses);
    m_baseline->losses.insert(m_baseline->losses.begin(), {report->findings.front(), m_causes.front()});
    drill = std::make_unique<drill::Drill>(
        withAssumedRepairs(input.cluster, m_assumedRepairs), optionsForRuns(options, input.source.deployment));
    report.reset();
    m_causes.clear();
    m_analyzedCount = m_testedCount = 0;
    return true;
}

bool DeploymentDrill::State::advanceAnalysis(const std::function<bool(drill::Drill&)>& runDrill)
{
    if (!report)
        report = drill->report();
    const auto& findings = report->findings;
    isFinished = isFinished || !drill->scenario() || (m_options.timeBudget > Duration{} && timeLeft() <= Duration{});
    if (isFinished)
        return true;
    if (m_analyzedCount < std::min(findings.size(), analyzedFindingsMax) &&
        !findings[m_analyzedCount].isUnavoidable()) {
        analyzeFinding(m_analyzedCount++);
    } else if (m_testedCount < std::min(m_causes.size(), testedRepairsMax)) {
        RootCause& cause = m_causes[m_testedCount];
        if (cause.repair && !m_repairDrill)
            startRepairTest(cause);
        if (m_repairDrill && !runDrill(*m_repairDrill))
            return false;
        finishRepairTest(cause);
        ++m_testedCount;
    } else {
        isFinished = !restartWithAssumedRepairs();
    }
    return isFinished;
}

DeploymentDrillResult DeploymentDrill::State::collectResult() const
{
    DeploymentDrillResult out{.report = report ? *report : drill->report(), .causes = m_causes};
    if (m_unrepairedResult && (out.report.runsDone == 0 || out.report.rows.empty() || out.report.notifiesNobody))
        return *m_unrepairedResult;
    for (std::size_t i = m_testedCount; i < out.causes.size(); ++i)
        out.causes[i].repair.reset(); // An untested repair is not offered.
    if (m_baseline) {
        out.report.deliveries = m_baseline->deliveries;
        if (out.report.runsDone > 0 && !out.report.rows.empty())
            addBaselineLosses(m_baseline->losses, *drill->scenario(), out);
    }
    if (m_unrepairedResult)
        out.report.findings.front().story.push_back(
            {.text = I18n::tr("The recording shows the copy in which this fault is repaired.")});
    auto& notTried = out.report.notTested;
    if (m_options.promises.empty() && !isSelfMonitoringKnown(input.source.deployment))
        notTried.push_back(I18n::tr(
            "Whether somebody learns of a failure, because not all rules were read, or not all monitors understood."));
    notTried.append_range(input.untestedNotes);
    for (std::size_t i = 0; isFinished && i < out.report.findings.size(); ++i)
        if (!out.report.findings[i].isUnavoidable() && out.causeOf(i) == nullptr)
            appendIfAbsent(notTried, I18n::tr("The drill ended before it had looked for all causes."));
    return out;
}

DeploymentDrillResult DeploymentDrill::State::result() const
{
    DeploymentDrillResult out = collectResult();
    applyDoubts(input, m_checkFindings, out);
    for (const lint::CheckFinding& finding : m_checkFindings)
        if (finding.severity != lint::Severity::Hint && !(input.isAcceptedInCheck && input.isAcceptedInCheck(finding)))
            out.checkRules.push_back(finding.rule);
    out.isAsExported = input.designedCluster.has_value();
    redactResult(out, m_secrets);
    return out;
}

const RootCause* DeploymentDrillResult::causeOf(std::size_t findingIndex) const
{
    const auto found = std::ranges::find_if(
        causes, [&](const RootCause& cause) { return std::ranges::contains(cause.findingIndices, findingIndex); });
    return found == causes.end() ? nullptr : &*found;
}

DeploymentDrill::DeploymentDrill(DrillInput input, drill::DrillOptions options)
    : m_state(std::make_unique<State>(std::move(input), std::move(options)))
{
}

DeploymentDrill::~DeploymentDrill() = default;

bool DeploymentDrill::advance()
{
    m_state->surveyBaseline();
    if (!m_state->report && !m_state->drill->advance())
        return false;
    return m_state->advanceAnalysis(&drill::Drill::advance);
}

void DeploymentDrill::finish(const std::function<void()>& progress, const std::function<bool()>& isCancelled)
{
    m_state->isCancelled = isCancelled;
    m_state->surveyBaseline();
    const auto runDrill = [&](drill::Drill& repairDrill) {
        repairDrill.finish({}, isCancelled);
        return true;
    };
    for (;;) {
        if (!m_state->report)
            m_state->drill->finish(progress, isCancelled);
        m_state->isFinished = m_state->isFinished || (isCancelled && isCancelled());
        if (m_state->advanceAnalysis(runDrill))
            return;
        if (progress)
            progress();
    }
}

std::size_t DeploymentDrill::runCount() const { return m_state->drill->runs(); }
std::size_t DeploymentDrill::completedRunCount() const { return m_state->drill->runsDone(); }
bool DeploymentDrill::isAnalyzing() const { return m_state->report && !m_state->isFinished; }
DeploymentDrillResult DeploymentDrill::result() const { return m_state->result(); }
DeploymentDrillResult DeploymentDrill::resultWithoutDoubts() const { return m_state->collectResult(); }
std::shared_ptr<const drill::Scenario> DeploymentDrill::scenario() const
{
    auto current = m_state->drill->scenario();
    return current ? current : m_state->unrepairedScenario;
}
const DrillInput& DeploymentDrill::input() const { return m_state->input; }

} // namespace halab::verdict
