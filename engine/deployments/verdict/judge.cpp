#include "verdict/judge.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/forms/design_form.h"
#include "cluster/design/forms/receiver_services.h"
#include "drill/weak_spots.h"
#include "explain/cause_catalog.h"

#include <algorithm>

namespace halab::verdict {

namespace {

using drill::VerdictProblem, drill::VerdictTone;

VerdictProblem makeProblem(const drill::DrillFinding& finding, const RootCause* cause)
{
    VerdictProblem out{.findingIndices = {}, .title = drill::describeFinding(finding)};
    if (finding.isUnavoidable()) {
        out.tone = VerdictTone::Warning;
        out.causeId = keywordOf(finding.exemption);
        out.cause = describeExemption(finding.exemption);
    } else if (cause != nullptr) {
        out.causeId = cause->keyword;
        out.cause = cause->explanation.text;
        out.advice = cause->advice;
        out.location = cause->locations.empty() ? SourceLocation() : cause->locations.front().location;
    }
    return out;
}

std::vector<VerdictProblem> listProblems(const DeploymentDrillResult& result)
{
    std::vector<VerdictProblem> out;
    for (std::size_t i = 0; i < result.report.findings.size(); ++i) {
        if (!result.report.findings[i].isWeakSpot())
            continue;
        const RootCause* cause = result.causeOf(i);
        auto problem = std::ranges::find_if(out, [&](const VerdictProblem& known) {
            return cause != nullptr && result.causeOf(known.findingIndices.front()) == cause;
        });
        if (problem == out.end())
            problem = out.insert(problem, makeProblem(result.report.findings[i], cause));
        problem->findingIndices.push_back(i);
    }
    return out;
}

std::string describeScope(const DeploymentDrillResult& result)
{
    const drill::DrillReport& report = result.report;
    const auto count = static_cast<int>(std::ranges::count_if(
        report.rows, [](const drill::DrillRow& row) { return !row.failures.empty() && row.runsDone > 0; }));
    std::vector<std::string> sentences;
    if (result.isAsExported)
        sentences.push_back(I18n::tr("The design is judged with the intervals, rules and heartbeat of its export."));
    if (count == 0)
        sentences.push_back(I18n::tr("No failure was simulated."));
    else if (report.hasOnlyTypicalFailures)
        sentences.push_back(I18n::tr("%n typical failure was simulated. The full drill tries more.|%n typical failures "
                                     "were simulated. The full drill tries more.",
            nullptr, count));
    else if (report.isBrief)
        sentences.push_back(
            I18n::tr("%n failure was simulated, at one moment.|%n failures were simulated, each at one moment.",
                nullptr, count));
    else
        sentences.push_back(I18n::tr("%n failure was simulated.|%n failures were simulated.", nullptr, count));
    return joined(sentences, " ");
}

} // namespace

drill::DrillOptions optionsFor(JudgeDepth depth)
{
    return {.isBrief = depth != JudgeDepth::EachMoment, .hasOnlyTypicalFailures = depth == JudgeDepth::EachPart};
}

DeploymentDrillResult resultOfError(const Error& error)
{
    return {.report = {.headline = formatText(I18n::tr("The cluster cannot be judged: %1"), {error.toString()})},
        .causes = {}};
}

drill::ClusterVerdict makeVerdict(const DeploymentDrillResult& result)
{
    const drill::DrillReport& report = result.report;
    drill::ClusterVerdict out{.sentence = report.headline,
        .rows = listVerdictRows(report),
        .problems = listProblems(result),
        .caveats = describeCaveats(report),
        .scope = describeScope(result)};
    if (report.outcome == drill::DrillReport::Outcome::Broken)
        out.tone = VerdictTone::Error;
    else if (report.outcome == drill::DrillReport::Outcome::NothingFound && report.isComplete)
        out.tone = out.problems.empty() && std::ranges::none_of(out.rows, &drill::VerdictRow::isHarmful)
            ? VerdictTone::Good
            : VerdictTone::Warning;
    for (const VerdictProblem& problem : out.problems) {
        if (!problem.causeId.empty())
            out.explainedRules.emplace(explain::canonicalCauseName(problem.causeId));
        if (const RootCause* cause = result.causeOf(problem.findingIndices.front()))
            for (const std::string_view rule : cause->checkRules)
                out.explainedRules.emplace(rule);
    }
    out.adviceCount = static_cast<std::size_t>(std::ranges::count_if(
        result.checkRules, [&](const std::string& rule) { return !out.explainedRules.contains(rule); }));
    return out;
}

std::optional<ProblemFix> findFix(
    const DrillInput& input, const DeploymentDrillResult& result, const drill::VerdictProblem& problem)
{
    const std::size_t index = problem.findingIndices.front();
    const RootCause* cause = result.causeOf(index);
    if (cause != nullptr && cause->isAdviceProven() && cause->repair->hasEdits())
        return cause->repair->edits;
    if (problem.causeId == "no-heartbeat")
        return lab::makePartEdit(lab::DesignEdit::configure, {.kind = lab::PartKind::Receiver},
            {{"name", "heartbeat"}, {"service", std::string(lab::heartbeatService)}});
    const drill::DrillCluster& cluster = input.ownCluster();
    return drill::suggestDesignFix(
        {.title = {}, .site = cluster.site, .nodes = cluster.nodes}, result.report.findings.at(index));
}

} // namespace halab::verdict
