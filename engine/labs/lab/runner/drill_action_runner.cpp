#include "lab/runner/drill_action_runner.h"

#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml.h"
#include "drill/scenario.h"
#include "exercise/substitute.h"
#include "exercise/vocabulary.h"
#include "lab/runner/lab_drill_cache.h"
#include "lab/runner/solver.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

/// A drill (a simulated failure test) runs in small increments, with this delay between them. The delay is in lab time.
/// A drill of the same nodes therefore always takes equally long, and a simulated run is reproducible.
constexpr auto drillStepInterval = std::chrono::milliseconds{10};

/// Builds the options for a failure drill that an exercise requests. `request` names the failures to inject and the
/// guarantees to test. The lab loader has already validated these names.
drill::DrillOptions drillOptionsOf(const DrillWish& request)
{
    drill::DrillOptions out{.isExhaustive = true};
    out.isBrief = true;
    out.cache = labDrillCache();
    for (const auto& name : request.failures)
        if (const auto kind = drill::parseFailureKind(name))
            out.kinds.push_back(*kind);
    for (const auto& [keyword, targets] : request.trials) {
        const auto failure = drill::parseFailureKind(keyword).value_or(drill::DrillFailure::Kind::Kill);
        auto& failures = out.explicitFailures.emplace_back();
        if (failure == drill::DrillFailure::Kind::Cut)
            failures.push_back({.kind = failure, .names = targets});
        else
            for (const auto& target : targets)
                failures.push_back({.kind = failure, .names = {target}});
    }
    for (const auto& name : request.promises)
        if (const auto promise = drill::parsePromise(name))
            out.promises.push_back(*promise);
    return out;
}

/// Restores scrape and evaluation intervals that a classroom timing has shortened. Each drill run simulates 15 minutes,
/// so short intervals would be expensive.
std::vector<NodeSpec> withOriginalIntervals(std::vector<NodeSpec> nodes)
{
    constexpr Duration intervalMin = std::chrono::seconds{5};
    const auto globalSetting = [](const std::string& text, const std::string& key) {
        const auto root = yaml::load(text, {}, yaml::Dialect::GoV2);
        const yaml::Node* global = root ? root->find("global") : nullptr;
        const yaml::Node* value = global != nullptr ? global->find(key) : nullptr;
        return value != nullptr ? value->scalar : std::string();
    };
    for (NodeSpec& node : nodes)
        for (auto& [path, text] : node.files)
            for (const std::string key : {"scrape_interval", "evaluation_interval"})
                if (const std::string original = globalSetting(node.originalFiles[path], key);
                    !original.empty() && parseDuration(globalSetting(text, key)).value_or(intervalMin) < intervalMin)
                    text = substituteScalar(text, "global." + key, original).value_or(text);
    return nodes;
}

/// Returns the cluster to drill. Gossip and probe intervals below one second return to their defaults, to save time.
drill::DrillCluster makeDrillCopy(const Exercise& exercise)
{
    drill::DrillCluster out{.nodes = withOriginalIntervals(exercise.nodes), .site = exercise.site};
    for (NodeSpec& node : out.nodes) {
        std::erase_if(node.arguments, [](const std::string& flag) {
            constexpr Duration intervalMin = std::chrono::seconds{1};
            return (flag.starts_with("--cluster.gossip-interval=") || flag.starts_with("--cluster.probe-")) &&
                parseDuration(flag.substr(flag.find('=') + 1)).value_or(intervalMin) < intervalMin;
        });
    }
    return out;
}

/// Returns the first avoidable finding of `row`, or nullptr.
const drill::DrillFinding* findBrokenPromise(const drill::DrillReport& report, const drill::DrillRow& row)
{
    const auto cell = std::ranges::find(row.cells, drill::DrillCell::Verdict::Broken, &drill::DrillCell::verdict);
    return cell != row.cells.end() && cell->findingIndex ? &report.findings.at(*cell->findingIndex) : nullptr;
}

/// Returns one sentence for each promise that `row` breaks, or an empty string if it keeps them all.
std::string describeBrokenPromises(const drill::DrillReport& report, const drill::DrillRow& row)
{
    std::string out;
    for (const auto& cell : row.cells) {
        if (cell.verdict != drill::DrillCell::Verdict::Broken || !cell.findingIndex)
            continue;
        const auto& finding = report.findings.at(*cell.findingIndex);
        // Rows share a finding, and the headline of an unreported failure names only the first of them.
        out += out.empty() ? "" : " ";
        out += finding.promise == drill::DrillPromise::Noticed ? I18n::tr("No alert reports this failure.")
                                                               : finding.headline;
    }
    return out;
}

/// Counts the trials that lose an alert and those that duplicate one. A partial repair can turn the first into the
/// second, and so fail more trials. Returns an empty string if no trial has a duplicate.
std::string summarizeLossesAndDuplicates(const drill::DrillReport& report)
{
    const auto countRows = [&](drill::DrillPromise promise) {
        const auto breaks = [&](const drill::DrillCell& cell) {
            return cell.verdict == drill::DrillCell::Verdict::Broken && cell.findingIndex &&
                report.findings.at(*cell.findingIndex).promise == promise;
        };
        return std::ranges::count_if(
            report.rows, [&](const drill::DrillRow& row) { return std::ranges::any_of(row.cells, breaks); });
    };
    const auto duplicates = countRows(drill::DrillPromise::Once);
    if (duplicates == 0)
        return {};
    return formatText(I18n::tr("With a lost alert: %1. With a duplicate: %2."),
        {std::to_string(countRows(drill::DrillPromise::Notified)), std::to_string(duplicates)});
}

/// Describes the run of `row` for a replay. Without a finding, the replay follows the alert that is due at the failure.
drill::DrillFinding describeTrialRun(const drill::Scenario& scenario, const drill::DrillRow& row,
    const drill::DrillFinding* finding, const std::string& verdict)
{
    if (finding && finding->run.failures == row.failures)
        return *finding;
    const auto due =
        std::ranges::find(scenario.alerts, drill::DrillTestAlert::Role::DueAtFailure, &drill::DrillTestAlert::role);
    const auto start = row.firstRun.failureStart;
    const auto lead = std::min<Duration>(start, std::chrono::seconds{10});
    constexpr Duration aftermath = std::chrono::minutes{2};
    return {.run = row.firstRun,
        .headline = row.title,
        .story = {{.at = {}, .text = I18n::tr("The drill makes test alerts fire, so the apps keep running.")},
            {.at = lead, .text = row.title},
            {.at = lead + aftermath,
                .text = finding ? verdict : I18n::tr("This drill passed."),
                .isViolation = finding != nullptr}},
        .storyStart = start - lead,
        .violationAt = start,
        .alertIndex = finding ? finding->alertIndex : static_cast<std::size_t>(due - scenario.alerts.begin())};
}

/// Describes the run of a scripted trial for a replay.
drill::DrillFinding describeScriptedRun(const std::string& title, const ScriptedTrialResult& result)
{
    const bool hasFailed = !result.finding.empty();
    const Duration end = result.end + std::chrono::seconds{5};
    return {.run = {.failures = {}, .failureStart = result.actionsStart, .failureEnd = end, .end = end},
        .headline = title,
        .story = {{.at = {}, .text = title},
            {.at = result.end - result.actionsStart,
                .text = hasFailed ? result.finding : I18n::tr("This drill passed."),
                .isViolation = hasFailed}},
        .storyStart = result.actionsStart,
        .violationAt = result.end};
}

} // namespace

DrillActionRunner::DrillActionRunner(
    const Exercise& exercise, const DrillWish& request, Host& host, std::function<void()> done)
    : m_host(host)
    , m_onDone(std::move(done))
{
    Exercise copy = exercise;
    for (NodeSpec& node : copy.nodes)
        node.start = (node.start || request.startsAllNodes) && !std::ranges::contains(request.omittedNodes, node.name);
    if (request.scriptedTrials.empty() || !request.trials.empty())
        m_drill = std::make_unique<drill::Drill>(makeDrillCopy(copy), drillOptionsOf(request));
    for (const auto& trial : request.scriptedTrials)
        m_scriptedLabs.emplace_back(trial, makeTrialExercise(copy, *trial));
    m_host.trace().record(kind::drillStarted, {});
    scheduleAdvance();
}

void DrillActionRunner::scheduleAdvance()
{
    m_timer = m_host.clock().after(drillStepInterval, [this] { advance(); });
}

void DrillActionRunner::advance()
{
    const auto runsBefore = m_runsDone;
    if (m_drill)
        advanceFailureDrill();
    else
        advanceScriptedTrial();
    if (!m_drill && m_scriptedLabs.empty())
        return finish();
    const auto runCount = (m_drill ? m_drill->runs() : m_runsDone) + m_scriptedLabs.size();
    if (m_runsDone != runsBefore)
        m_host.trace().record(kind::drillProgress,
            {{"done", static_cast<std::int64_t>(m_runsDone)}, {"all", static_cast<std::int64_t>(runCount)}});
    scheduleAdvance();
}

void DrillActionRunner::advanceFailureDrill()
{
    const bool isOver = m_drill->advance();
    m_runsDone = m_drill->runsDone();
    if (!isOver)
        return;
    auto report = m_drill->report();
    const auto scenario = m_drill->scenario();
    for (auto& row : report.rows) {
        if (row.failures.empty())
            row.title = I18n::tr("Without any failure");
        const auto verdict = describeBrokenPromises(report, row);
        addTrial(row.title, verdict,
            {.finding = describeTrialRun(*scenario, row, findBrokenPromise(report, row), verdict),
                .scenario = scenario});
    }
    if (report.outcome != drill::DrillReport::Outcome::NothingFound)
        m_drillProblem = report.headline;
    if (m_scriptedLabs.empty()) // the failures of scripted trials have no kind
        m_failureSummary = summarizeLossesAndDuplicates(report);
    m_drill.reset();
}

void DrillActionRunner::advanceScriptedTrial()
{
    const auto& [definition, lab] = m_scriptedLabs.front();
    if (!m_scriptedRun)
        m_scriptedRun = std::make_unique<ScriptedTrialRun>(lab, definition->outages);
    const auto result = m_scriptedRun->advance();
    if (!result)
        return;
    const auto copy = std::make_shared<Exercise>(lab);
    Step& trial = copy->steps.front();
    if (definition->outages)
        trial.solve = result->chosenActions;
    const bool bypassesPrometheus = std::ranges::any_of(trial.solve, [&](const Action& action) {
        return action.kind == Action::Kind::AlertPost && !postsThroughPrometheus(action, *copy);
    });
    const std::string title = bypassesPrometheus
        ? formatText(I18n::tr("%1 (Alertmanagers only)"), {copy->shown(trial.title)})
        : copy->shown(trial.title);
    addTrial(title, result->finding, {.finding = describeScriptedRun(title, *result), .scriptedLab = copy});
    ++m_runsDone;
    m_scriptedRun.reset();
    m_scriptedLabs.pop_front();
}

void DrillActionRunner::addTrial(const std::string& title, const std::string& finding, TrialReplay replay)
{
    Fields fields{{"title", title}};
    if (!finding.empty()) {
        fields.emplace_back("finding", finding);
        ++m_failedCount;
    }
    m_host.trace().record(kind::drillTrial, std::move(fields));
    m_replays.push_back(std::move(replay));
}

void DrillActionRunner::finish()
{
    Fields fields{{"runs", static_cast<std::int64_t>(m_runsDone)}};
    if (m_failedCount > 0)
        fields.emplace_back("findings",
            formatText(I18n::tr("Failed drills: %1 of %2."),
                {std::to_string(m_failedCount), std::to_string(m_replays.size())}) +
                (m_failureSummary.empty() ? "" : " " + m_failureSummary));
    else if (!m_drillProblem.empty())
        fields.emplace_back("findings", m_drillProblem);
    const auto ended = m_host.trace().record(kind::drillEnded, std::move(fields));
    m_trials = std::make_shared<const DrillTrials>(DrillTrials{.ended = ended, .runs = std::move(m_replays)});
    m_onDone();
}

} // namespace halab::lab
