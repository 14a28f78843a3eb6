#include "lab/runner/drill_play.h"

#include "base/durations.h"
#include "base/text.h"
#include "base/words.h"
#include "base/yaml.h"
#include "exercise/substitute.h"
#include "exercise/vocabulary.h"

#include <utility>

namespace halab::lab {

namespace drill_play_detail {

/// In lab time, so that a drill of the same nodes always takes equally long and a simulated run is reproducible.
constexpr auto betweenSteps = std::chrono::milliseconds{10};
constexpr std::size_t findingsMax = 3;

/// Converts the action's failure and promise names, which the loader has validated, to drill options.
drill::Options optionsOf(const DrillWish& wish)
{
    drill::Options out;
    out.isBrief = true;
    for (const auto& word : wish.failures)
        if (const auto kind = drill::failureKindNamed(word))
            out.kinds.push_back(*kind);
    for (const auto& word : wish.promises)
        if (const auto promise = drill::promiseNamed(word))
            out.promises.push_back(*promise);
    return out;
}

/// Restores scrape and evaluation intervals that a classroom timing has shortened. Each drill run simulates 15 minutes,
/// so short intervals would be expensive.
std::vector<NodeSpec> unhurried(std::vector<NodeSpec> nodes)
{
    constexpr Duration intervalMin = std::chrono::seconds{5};
    const auto valueIn = [](const std::string& text, const std::string& key) {
        const auto root = yaml::load(text, {}, yaml::Dialect::GoV2);
        const yaml::Node* global = root ? root->find("global") : nullptr;
        const yaml::Node* value = global != nullptr ? global->find(key) : nullptr;
        return value != nullptr ? value->scalar : std::string();
    };
    for (NodeSpec& node : nodes)
        for (auto& [path, text] : node.files)
            for (const std::string key : {"scrape_interval", "evaluation_interval"})
                if (const std::string written = valueIn(node.originalFiles[path], key);
                    !written.empty() && parseDuration(valueIn(text, key)).value_or(intervalMin) < intervalMin)
                    text = substituteScalar(text, "global." + key, written).value_or(text);
    return nodes;
}

/// Describes the broken promises, or why none could be evaluated.
std::string findingsIn(const drill::Report& report)
{
    std::vector<std::string> lines;
    for (const auto& finding : report.findings) {
        if (finding.isUnavoidable())
            continue;
        const auto& failures = finding.run.failures;
        lines.push_back(failures.empty() ? filled(Words::tr("Without any failure: %1"), {finding.headline})
                                         : filled(Words::tr("When %1: %2", "prometheus-1 is killed"),
                                               {drill::textOf(failures), finding.headline}));
    }
    if (lines.size() > findingsMax) {
        const auto more = lines.size() - findingsMax;
        lines.resize(findingsMax);
        lines.push_back(filled(Words::tr("Further findings: %1."), {std::to_string(more)}));
    }
    return lines.empty() ? report.headline : joined(lines, "\n");
}

} // namespace drill_play_detail

DrillPlay::DrillPlay(const Exercise& exercise, const DrillWish& wish, Host& host, std::function<void()> done)
    : m_drill({.nodes = drill_play_detail::unhurried(exercise.nodes), .site = exercise.site},
          drill_play_detail::optionsOf(wish))
    , m_host(host)
    , m_done(std::move(done))
{
    m_host.trace().record(kind::drillStarted, {});
    advanceSoon();
}

void DrillPlay::advanceSoon()
{
    m_timer = m_host.clock().after(drill_play_detail::betweenSteps, [this] { advance(); });
}

void DrillPlay::advance()
{
    const bool isOver = m_drill.advance();
    const auto runs = static_cast<std::int64_t>(m_drill.runsDone());
    if (!isOver) {
        if (std::exchange(m_told, m_drill.runsDone()) != m_drill.runsDone())
            m_host.trace().record(
                kind::drillProgress, {{"done", runs}, {"all", static_cast<std::int64_t>(m_drill.runs())}});
        return advanceSoon();
    }
    const auto report = m_drill.report();
    Fields fields{{"runs", runs}};
    if (report.outcome != drill::Report::Outcome::NothingFound)
        fields.emplace_back("findings", drill_play_detail::findingsIn(report));
    m_host.trace().record(kind::drillEnded, std::move(fields));
    m_done();
}

} // namespace halab::lab
