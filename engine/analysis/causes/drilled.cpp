#include "analysis/causes/drilled.h"

#include "analysis/causes/root_cause.h"
#include "base/durations.h"
#include "base/edit/text_edit.h"
#include "base/text.h"
#include "base/words.h"
#include "check/linter.h"
#include "deploy/secrets.h"
#include "host/world.h"
#include "redact/messages.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace drilled_detail {

namespace drill = lab::drill;

constexpr std::size_t inquiriesMax = 60, repairsMax = 10;

/// Returns true if all alerting rules were read. An unread one, such as a chart's default rule, may be the one that
/// reports a failure.
bool areRulesRead(const Deployment& deployment)
{
    return std::ranges::none_of(gapsOf(deployment),
        [](const ListedGap& one) { return one.gap.aspect == Aspect::Rules || one.gap.key == "defaultRules"; });
}

/// Returns the options for the drill's runs: four fifths of the budget, and by default no Noticed promise if some rules
/// were not read.
drill::Options ofRuns(drill::Options options, const Deployment& deployment)
{
    options.budget -= options.budget / 5;
    if (options.promises.empty() && !areRulesRead(deployment))
        std::ranges::remove_copy(drill::promises, std::back_inserter(options.promises), drill::Promise::Noticed);
    return options;
}

/// Returns true if both have the same keyword, advice and first location. Without locations, the explanations are
/// compared.
bool isSame(const Cause& one, const Cause& other)
{
    if (one.keyword != other.keyword || one.helps != other.helps)
        return false;
    if (one.places.empty() || other.places.empty())
        return one.why == other.why;
    return one.places.front().place == other.places.front().place;
}

template <class Item> void addOnce(std::vector<Item>& items, const Item& item)
{
    if (std::ranges::find(items, item) == items.end())
        items.push_back(item);
}

void redactResult(Drilled& result, const redact::SecretSet& secrets)
{
    const auto redactMessage = [&](std::string& text) { text = redact::redactMessage(text, secrets); };
    const auto redactLine = [&](std::string& line) { line = redact::redactExcerpt(line, secrets); };
    redactMessage(result.report.headline);
    std::ranges::for_each(result.report.assumed, redactMessage);
    std::ranges::for_each(result.report.notTried, redactMessage);
    for (auto& finding : result.report.findings) {
        redactMessage(finding.headline);
        for (auto& line : finding.story)
            redactMessage(line.text);
    }
    for (Cause& cause : result.causes) {
        redactMessage(cause.why);
        redactMessage(cause.helps);
        for (ShownPlace& place : cause.places)
            redactLine(place.line);
        if (!cause.repair)
            continue;
        for (edit::ChangedLines& lines : cause.repair->lines) {
            std::ranges::for_each(lines.before, redactLine);
            std::ranges::for_each(lines.after, redactLine);
        }
    }
}

} // namespace drilled_detail

class DeploymentDrill::State {
public:
    State(Subject what, lab::drill::Options options)
        : subject(std::move(what))
        , drill(subject.cluster, drilled_detail::ofRuns(options, subject.reading.deployment))
        , m_options(std::move(options))
        , m_begin(steadyTime())
    {
    }

    /// Analyzes one finding, or advances the test of a repair through `runDrill`. Returns true when there is no work
    /// left.
    bool explain(const std::function<bool(lab::drill::Drill&)>& run);
    Drilled result() const;

    Subject subject;
    lab::drill::Drill drill;
    std::optional<lab::drill::Report> report; ///< Set when the runs are finished.
    bool isOver = false;

private:
    void inquire(std::size_t finding);
    void beginRepair(Cause& cause);
    void endRepair(Cause& cause);
    Duration timeLeft() const { return m_options.budget - (steadyTime() - m_begin); }

    lab::drill::Options m_options;
    Duration m_begin;
    redact::SecretSet m_secrets = findSecrets(subject.reading.deployment);
    std::vector<lint::Finding> m_linted;
    std::vector<Cause> m_causes;
    /// The number of findings analyzed, and of causes whose repair has been tested.
    std::size_t m_inquired = 0, m_tried = 0;
    std::optional<lab::drill::Drill> m_trial;
    lab::drill::Options m_trialOptions;
};

void DeploymentDrill::State::inquire(std::size_t finding)
{
    if (finding == 0)
        m_linted = lint::check(subject.reading);
    const auto scenario = drill.scenario();
    const auto seen = Witness::of(*scenario, report->findings[finding]);
    if (!seen)
        return;
    Cause cause = findRootCause({subject, m_linted, *scenario, report->findings[finding], *seen});
    auto known = std::ranges::find_if(m_causes, [&](const Cause& one) { return drilled_detail::isSame(one, cause); });
    if (known == m_causes.end())
        known = m_causes.insert(known, std::move(cause));
    known->findings.push_back(finding);
}

/// Starts a drill of the repaired deployment. It repeats the failures of each promise's first finding, at all of their
/// times.
void DeploymentDrill::State::beginRepair(Cause& cause)
{
    auto changed = repaired(subject, cause.repair->edits);
    if (!changed)
        return;
    m_trialOptions = {.failures = 0,
        .within = m_options.within,
        .seed = m_options.seed,
        .isBrief = m_options.isBrief,
        .cores = m_options.cores};
    if (m_options.budget > Duration{})
        m_trialOptions.budget = std::max(timeLeft(), Duration{1});
    for (const std::size_t index : cause.findings) {
        const lab::drill::Finding& finding = report->findings[index];
        const std::size_t before = m_trialOptions.promises.size();
        drilled_detail::addOnce(m_trialOptions.promises, finding.promise);
        if (m_trialOptions.promises.size() > before && !finding.run.failures.empty())
            drilled_detail::addOnce(m_trialOptions.only, finding.run.failures);
    }
    m_trial.emplace(std::move(changed->cluster), m_trialOptions);
}

void DeploymentDrill::State::endRepair(Cause& cause)
{
    using lab::drill::Finding, lab::drill::Report;
    const Report after = m_trial ? m_trial->report() : Report{};
    m_trial.reset();
    if (!after.isComplete || (after.outcome == Report::Outcome::NotJudged && !after.notifiesNobody)) {
        cause.repair.reset();
        return;
    }
    Repair& repair = *cause.repair;
    const auto broken = std::ranges::find(after.findings, false, &Finding::isUnavoidable);
    const std::string failures = m_trialOptions.only.empty()
        ? Words::tr("no failure")
        : joined(m_trialOptions.only, "; ", [](const auto& one) { return lab::drill::textOf(one); });
    repair.lines = edit::changedLines(subject.reading.files, repair.edits);
    repair.works = broken == after.findings.end();
    repair.tried = repair.works
        ? filled(Words::tr("Tried with this change (%1): this no longer happens."), {failures})
        : filled(Words::tr("Tried with this change (%1): it is not enough. %2"), {failures, broken->headline});
}

bool DeploymentDrill::State::explain(const std::function<bool(lab::drill::Drill&)>& run)
{
    using namespace drilled_detail;
    if (!report)
        report = drill.report();
    const auto& findings = report->findings;
    isOver = isOver || !drill.scenario() || (m_options.budget > Duration{} && timeLeft() <= Duration{});
    if (isOver)
        return true;
    if (m_inquired < std::min(findings.size(), inquiriesMax) && !findings[m_inquired].isUnavoidable()) {
        inquire(m_inquired++);
    } else if (m_tried < std::min(m_causes.size(), repairsMax)) {
        Cause& cause = m_causes[m_tried];
        if (cause.repair && !m_trial)
            beginRepair(cause);
        if (m_trial && !run(*m_trial))
            return false;
        endRepair(cause);
        ++m_tried;
    } else {
        isOver = true;
    }
    return isOver;
}

Drilled DeploymentDrill::State::result() const
{
    Drilled out{.report = report ? *report : drill.report(), .causes = m_causes};
    for (std::size_t i = m_tried; i < out.causes.size(); ++i)
        out.causes[i].repair.reset(); // An untested repair is not offered.
    auto& notTried = out.report.notTried;
    if (m_options.promises.empty() && !drilled_detail::areRulesRead(subject.reading.deployment))
        notTried.push_back(Words::tr("Whether somebody learns of a failure, because not all rules were read."));
    notTried.insert(notTried.end(), subject.notRead.begin(), subject.notRead.end());
    for (std::size_t i = 0; isOver && i < out.report.findings.size(); ++i)
        if (!out.report.findings[i].isUnavoidable() && out.causeOf(i) == nullptr)
            drilled_detail::addOnce(notTried, Words::tr("The drill ended before it had looked for all causes."));
    drilled_detail::redactResult(out, m_secrets);
    return out;
}

const Cause* Drilled::causeOf(std::size_t finding) const
{
    const auto found = std::ranges::find_if(
        causes, [&](const Cause& one) { return std::ranges::find(one.findings, finding) != one.findings.end(); });
    return found == causes.end() ? nullptr : &*found;
}

DeploymentDrill::DeploymentDrill(Subject subject, lab::drill::Options options)
    : m_state(std::make_unique<State>(std::move(subject), std::move(options)))
{
}

DeploymentDrill::~DeploymentDrill() = default;

bool DeploymentDrill::advance()
{
    if (!m_state->report && !m_state->drill.advance())
        return false;
    return m_state->explain(&lab::drill::Drill::advance);
}

void DeploymentDrill::finish(const std::function<void()>& progress, const std::function<bool()>& isCalledOff)
{
    if (!m_state->report)
        m_state->drill.finish(progress, isCalledOff);
    const auto run = [&](lab::drill::Drill& trial) {
        trial.finish({}, isCalledOff);
        return true;
    };
    for (;;) {
        m_state->isOver = m_state->isOver || (isCalledOff && isCalledOff());
        if (m_state->explain(run))
            return;
        if (progress)
            progress();
    }
}

std::size_t DeploymentDrill::runs() const { return m_state->drill.runs(); }
std::size_t DeploymentDrill::runsDone() const { return m_state->drill.runsDone(); }
bool DeploymentDrill::isExplaining() const { return m_state->report && !m_state->isOver; }
Drilled DeploymentDrill::result() const { return m_state->result(); }
std::shared_ptr<const lab::drill::Scenario> DeploymentDrill::scenario() const { return m_state->drill.scenario(); }
const Subject& DeploymentDrill::subject() const { return m_state->subject; }

} // namespace halab::deploy
