#include "lab/runner/drill_action_runner.h"

#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml.h"
#include "exercise/substitute.h"
#include "exercise/vocabulary.h"

#include <utility>

namespace halab::lab {

namespace {

/// A drill (a simulated failure test) runs in small increments, with this delay between them. The delay is in lab time.
/// A drill of the same nodes therefore always takes equally long, and a simulated run is reproducible.
constexpr auto drillStepInterval = std::chrono::milliseconds{10};
constexpr std::size_t listedFindingsMax = 3;

/// Builds the options for a failure drill that an exercise requests. `request` names the failures to inject and the
/// guarantees to test. The lab loader has already validated these names.
drill::DrillOptions drillOptionsOf(const DrillWish& request)
{
    drill::DrillOptions out;
    out.isBrief = true;
    for (const auto& name : request.failures)
        if (const auto kind = drill::parseFailureKind(name))
            out.kinds.push_back(*kind);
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

/// Describes the alerting guarantees that the failure drill found violated, or why no guarantee could be evaluated.
std::string formatDrillFindings(const drill::DrillReport& report)
{
    std::vector<std::string> lines;
    for (const auto& finding : report.findings) {
        if (finding.isUnavoidable())
            continue;
        const auto& failures = finding.run.failures;
        lines.push_back(failures.empty() ? formatText(I18n::tr("Without any failure: %1"), {finding.headline})
                                         : formatText(I18n::tr("When %1: %2", "prometheus-1 is killed"),
                                               {drill::describeFailures(failures), finding.headline}));
    }
    if (lines.size() > listedFindingsMax) {
        const auto more = lines.size() - listedFindingsMax;
        lines.resize(listedFindingsMax);
        lines.push_back(formatText(I18n::tr("Further findings: %1."), {std::to_string(more)}));
    }
    return lines.empty() ? report.headline : joined(lines, "\n");
}

} // namespace

DrillActionRunner::DrillActionRunner(
    const Exercise& exercise, const DrillWish& request, Host& host, std::function<void()> done)
    : m_drill({.nodes = withOriginalIntervals(exercise.nodes), .site = exercise.site}, drillOptionsOf(request))
    , m_host(host)
    , m_onDone(std::move(done))
{
    m_host.trace().record(kind::drillStarted, {});
    scheduleAdvance();
}

void DrillActionRunner::scheduleAdvance()
{
    m_timer = m_host.clock().after(drillStepInterval, [this] { advance(); });
}

void DrillActionRunner::advance()
{
    const bool isOver = m_drill.advance();
    const auto runs = static_cast<std::int64_t>(m_drill.runsDone());
    if (!isOver) {
        if (std::exchange(m_reportedRuns, m_drill.runsDone()) != m_drill.runsDone())
            m_host.trace().record(
                kind::drillProgress, {{"done", runs}, {"all", static_cast<std::int64_t>(m_drill.runs())}});
        return scheduleAdvance();
    }
    const auto report = m_drill.report();
    Fields fields{{"runs", runs}};
    if (report.outcome != drill::DrillReport::Outcome::NothingFound)
        fields.emplace_back("findings", formatDrillFindings(report));
    m_host.trace().record(kind::drillEnded, std::move(fields));
    m_onDone();
}

} // namespace halab::lab
