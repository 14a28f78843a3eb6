#include "lab/loading/advice.h"

#include "base/durations.h"
#include "base/yaml.h"
#include "cluster/nodes/faults.h"
#include "exercise/node_linter.h"
#include "host/vocabulary.h"
#include "lab/loading/readable.h"
#include "lab/loading/theory.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::lab {

namespace {

using std::chrono::milliseconds;
using std::chrono::minutes;

/// The assumed time from the start of a Prometheus to its first scrape. The actual delay is 5.3 to 6.1 s.
constexpr Duration firstScrapeDelay = std::chrono::seconds{6};
/// The shortest safe alert resend delay for an exercise that pauses a node. Prometheus waits this long for an
/// unresponsive Alertmanager before it resends alerts to the other Alertmanagers.
constexpr Duration resendDelayMinWithPause = std::chrono::seconds{5};
/// Shortest safe timeout for one of a lab's `ready` checks, if the check cannot pass until Prometheus has scraped.
constexpr Duration readyTimeoutMin = std::chrono::seconds{10};

/// The settings of an exercise that determine its timing. Upstream defaults apply if no node sets them.
struct TimingSettings {
    /// The minimum wait before a Prometheus resends an alert. If the servers differ, this is the shortest value.
    Duration resendDelay = minutes{1};
    Duration probeInterval = std::chrono::seconds{1};
    Duration repeatInterval = std::chrono::hours{4};
    /// The numbers of Alertmanagers and Prometheus servers that run when the lab starts.
    int alertmanagerCount = 0, prometheusCount = 0;
};

TimingSettings timingSettingsOf(const Exercise& exercise)
{
    TimingSettings out;
    std::optional<Duration> resend;
    for (const auto& node : exercise.nodes) {
        if (node.kind == NodeKind::Alertmanager) {
            out.alertmanagerCount += node.start ? 1 : 0;
            out.probeInterval = flagOf(node.arguments, "cluster.probe-interval").value_or(out.probeInterval);
        } else if (node.kind == NodeKind::Prometheus) {
            out.prometheusCount += node.start ? 1 : 0;
            const auto nodeDelay = flagOf(node.arguments, "rules.alert.resend-delay").value_or(minutes{1});
            resend = std::min(resend.value_or(nodeDelay), nodeDelay);
        }
        for (const auto& [path, text] : node.files) {
            const auto document = yaml::load(text, path, yaml::Dialect::GoV2);
            const auto* route = document ? document->find("route") : nullptr;
            const auto* repeat = route ? route->find("repeat_interval") : nullptr;
            if (repeat)
                out.repeatInterval = parseDuration(repeat->scalar).value_or(out.repeatInterval);
        }
    }
    out.resendDelay = resend.value_or(out.resendDelay);
    return out;
}

/// The input for the checks that warn a lab's author about problems in lab.yaml. The checks append their warnings to
/// `advice`.
struct AdviceContext {
    const Exercise& exercise;
    const yaml::Node& root;
    AlertingIntervals intervals;
    TimingSettings settings;
    std::vector<LabAdvice>& advice;

    void report(std::string_view rule, const yaml::Node* where, std::string message) const
    {
        advice.push_back({.rule = rule,
            .message = std::move(message),
            .line = where ? where->line : 1,
            .column = where ? where->column : 1});
    }
    const yaml::Node* timingNode() const
    {
        const auto* timings = root.find("timings");
        return timings ? timings->find(exercise.timing) : nullptr;
    }
    const yaml::Node* stepNode(std::size_t index) const
    {
        const auto* steps = root.find("steps");
        return steps && index < steps->items.size() ? &steps->items[index] : nullptr;
    }
    /// Returns how long the Alertmanager in the last position waits for its peers.
    Duration longestPeerWait() const { return intervals.peerTimeout * std::max(0, settings.alertmanagerCount - 1); }
};

void checkShortGroupInterval(const AdviceContext& context)
{
    const auto last = context.longestPeerWait();
    if (context.settings.alertmanagerCount > 1 && context.intervals.groupInterval <= last)
        context.report("short-group-interval", context.timingNode(),
            "group_interval is " + formatGoDuration(context.intervals.groupInterval) + ", but the last of " +
                std::to_string(context.settings.alertmanagerCount) + " Alertmanagers waits " + formatGoDuration(last) +
                " for its turn. If an alert is resolved in this time, the receiver gets “firing” again");
}

/// Warns if repeat_interval expires between a flush and the end of the longest peer wait. Alertmanager releases then
/// differ in which Alertmanager sends the reminder, and how often.
void checkRepeatDuringPeerWait(const AdviceContext& context)
{
    const auto& repeat = context.settings.repeatInterval;
    const auto interval = context.intervals.groupInterval;
    const auto lesson = minutes{std::max(context.exercise.minutes, 1)} * 2;
    if (context.settings.alertmanagerCount < 2 || interval <= Duration::zero() || repeat > lesson || repeat < interval)
        return;
    const auto tick = interval * (repeat / interval);
    if (tick + context.longestPeerWait() > repeat)
        context.report("reminder-by-turns", context.timingNode(),
            "a reminder is due after " + formatGoDuration(repeat) + ", between the flush at " + formatGoDuration(tick) +
                " and the turn of the last Alertmanager " + formatGoDuration(context.longestPeerWait()) +
                " later. Releases differ in which Alertmanager sends it, and how often");
}

bool isPrometheusNode(const Exercise& exercise, const std::string& name)
{
    const auto* node = exercise.node(name);
    return node && node->kind == NodeKind::Prometheus;
}

/// Returns the index of the first step whose solution has a basic fault that records `eventKind`, or std::nullopt.
std::optional<std::size_t> findStepWithCommand(
    const Exercise& exercise, std::string_view eventKind, bool prometheusOnly)
{
    for (std::size_t i = 0; i < exercise.steps.size(); ++i) {
        for (const auto& action : exercise.steps[i].solve) {
            const auto* fault = faultNamed(action.command.fault);
            const bool isListed = fault != nullptr && fault->isBasic && fault->records(eventKind);
            if (isListed && (!prometheusOnly || isPrometheusNode(exercise, action.command.node)))
                return i;
        }
    }
    return std::nullopt;
}

/// Warns if restarting the only Prometheus takes so long that its alerts may be resolved falsely.
void checkSinglePrometheusRestart(const AdviceContext& context)
{
    const auto restart = findStepWithCommand(context.exercise, kind::nodeStarted, true);
    const auto timeToRefire = std::max(context.intervals.holdDuration + context.intervals.evaluation, firstScrapeDelay);
    if (context.settings.prometheusCount == 1 && restart && timeToRefire >= 2 * context.settings.resendDelay)
        context.report("lone-restart", context.stepNode(*restart),
            "after a restart, the only Prometheus needs at least " + formatGoDuration(timeToRefire) +
                " until its alert fires again. The Alertmanagers resolve an alert that is not repeated for " +
                formatGoDuration(4 * context.settings.resendDelay) + ", so they may send a false “resolved”");
}

void checkResendDelayWithPause(const AdviceContext& context)
{
    const auto pauseStep = findStepWithCommand(context.exercise, kind::nodePaused, false);
    if (pauseStep && context.settings.resendDelay < resendDelayMinWithPause)
        context.report("sleep-needs-resend", context.stepNode(*pauseStep),
            "a node is paused here, and alerts are repeated every " + formatGoDuration(context.settings.resendDelay) +
                ". A Prometheus that waits for the paused node repeats its alerts too late, and the other " +
                "Alertmanagers send a false “resolved”. Use a resend delay of 5s or more");
}

void checkReadyTimeouts(const AdviceContext& context)
{
    const auto* list = context.root.find("ready");
    for (std::size_t i = 0; list && i < context.exercise.ready.size() && i < list->items.size(); ++i) {
        const auto& check = context.exercise.ready[i];
        if (check.predicate->needsScrape() && check.temporal.kind == Temporal::Kind::Eventually &&
            check.temporal.to < readyTimeoutMin)
            context.report("short-ready", &list->items[i],
                "Prometheus scrapes for the first time 6 s after its start, so wait at least 10s");
    }
}

/// Predicts when `predicate` becomes true after `step` stops or kills one of two Alertmanagers. The survivor may not
/// notice the loss before its peer wait ends. Returns std::nullopt for other steps, and for a kill that is detected
/// within group_wait.
std::optional<ExpectedWindow> expectedDelayAfterMemberLoss(
    const AdviceContext& context, const Step& step, const Predicate& predicate)
{
    if (!step.anchor)
        return std::nullopt;
    const auto kindOf = step.anchor->fields.find("node_kind");
    const auto* node = context.exercise.node(step.anchor->node);
    const bool isMember = (kindOf != step.anchor->fields.end() && kindOf->second == "alertmanager") ||
        (node && node->kind == NodeKind::Alertmanager);
    if (!isMember || context.settings.alertmanagerCount != 2)
        return std::nullopt;
    if (step.anchor->kind == kind::nodeStopped)
        return predicate.expectedWindow(AnchorKind::MemberStops, context.intervals);
    const auto detectionTime = 5 * context.settings.probeInterval + milliseconds{500};
    if (step.anchor->kind == kind::nodeKilled && detectionTime > context.intervals.groupWait)
        return predicate.expectedWindow(AnchorKind::MemberDies, context.intervals);
    return std::nullopt;
}

/// Predicts when `predicate` becomes true after a scrape target goes down. Applies only if the step's timer is started
/// by an event on a target, or on a receiver that is assumed to be scraped. Otherwise returns std::nullopt. The
/// prediction reuses the calculation for a Prometheus that goes down.
std::optional<ExpectedWindow> expectedDelayAfterTargetLoss(
    const AdviceContext& context, const Step& step, const Predicate& predicate)
{
    const auto* node = step.anchor ? context.exercise.node(step.anchor->node) : nullptr;
    if (!node || (node->kind != NodeKind::Receiver && node->kind != NodeKind::Target))
        return std::nullopt;
    auto stepCopy = step;
    stepCopy.anchor->fields["node_kind"] = "prometheus";
    return expectedSpan(context.intervals, stepCopy, predicate);
}

/// Warns the lab's author if a check may time out before the event that it waits for. Covers only exercise steps that
/// take down a scrape target or an Alertmanager.
void checkNarrowWindows(const AdviceContext& context)
{
    for (std::size_t i = 0; i < context.exercise.steps.size(); ++i) {
        const auto& step = context.exercise.steps[i];
        if (changeTheory(context.exercise.setup) || changeTheory(step.solve))
            return; // the initial configuration no longer predicts the timing
        for (const auto& check : step.checks) {
            auto span = expectedDelayAfterTargetLoss(context, step, *check.predicate);
            if (!span)
                span = expectedDelayAfterMemberLoss(context, step, *check.predicate);
            const auto& time = check.temporal;
            const bool hasWindow = time.kind == Temporal::Kind::Eventually || time.kind == Temporal::Kind::Count;
            if (span && hasWindow && time.to + time.tolerance < span->to)
                context.report("narrow-window", context.stepNode(i),
                    "the check “" + check.id + "” waits for " + formatGoDuration(time.to + time.tolerance) +
                        ", but its event can take " + formatGoDuration(span->to));
        }
    }
}

/// Compares the lint findings for the lab's nodes with the `expect` list in lab.yaml. Warns about each lint error whose
/// rule is not listed. Also warns about each listed rule that has no finding.
void checkExpectedFindings(const AdviceContext& context)
{
    const auto findings = nodeLinter().lint(context.exercise.nodes);
    const auto& expected = context.exercise.expected;
    const LintFilter unexpectedErrors{
        .rules = {}, .excludedRules = expected, .minSeverity = LintFinding::Severity::Error};
    for (const auto& finding : findings) {
        if (unexpectedErrors.matches(finding))
            context.report("flaw-not-expected", context.root.find("topology"),
                finding.message + " If this is intended, add " + finding.rule + " to “expect”");
    }
    for (const auto& rule : expected) {
        if (!std::ranges::contains(findings, rule, &LintFinding::rule))
            context.report("expected-flaw-missing", context.root.find("expect"),
                "“expect” names “" + rule + "”, but the nodes do not have this problem");
    }
}

/// Warns if `setup`, `narration` or a step's `hints` is not a list. The loader treats such a value as an empty list.
void checkNonListValues(const AdviceContext& context)
{
    const auto checkIsList = [&](const yaml::Node& map, const std::string& key) {
        const auto* value = map.find(key);
        if (value && (value->kind == yaml::Node::Kind::Scalar || value->kind == yaml::Node::Kind::Map))
            context.report("not-a-list", value,
                "“" + key + "” has no effect, because it is not a list. Begin each entry with a dash");
    };
    checkIsList(context.root, "setup");
    checkIsList(context.root, "narration");
    for (std::size_t i = 0; i < context.exercise.steps.size(); ++i)
        checkIsList(*context.stepNode(i), "hints");
}

/// Returns the line and column at which a word of `text` appears in the source `file`. `words` is the word's zero-based
/// index in `text`. Words are counted instead of characters, because the file may wrap the text differently.
std::pair<int, int> locateWord(std::string_view file, const SourceText& text, std::size_t words)
{
    constexpr std::string_view whitespace = " \n";
    std::size_t at = 0;
    for (int line = 1; line < text.line; ++line)
        at = file.find('\n', at) + 1;
    const auto begin = std::string_view(text.text).substr(0, std::min<std::size_t>(text.text.find('\n'), 16));
    for (const auto piece : {begin, begin.substr(0, begin.find(' '))}) {
        if (const auto found = file.find(piece, at); found != std::string_view::npos) {
            at = found;
            break;
        }
    }
    for (; words > 0; --words)
        at = std::min(file.find_first_not_of(whitespace, file.find_first_of(whitespace, at)), file.size());
    const auto before = file.substr(0, at);
    const auto line = before.substr(before.rfind('\n') + 1); // npos + 1 is 0 on the first line
    return {1 + static_cast<int>(std::ranges::count(before, '\n')),
        1 + static_cast<int>(std::ranges::count_if(line, [](char c) {
            return (static_cast<unsigned char>(c) & 0xC0) != 0x80;
        }))};
}

std::size_t countWords(std::string_view text)
{
    std::size_t out = 0;
    for (std::size_t i = 0; i < text.size(); ++i)
        out += text[i] != ' ' && text[i] != '\n' && (i == 0 || text[i - 1] == ' ' || text[i - 1] == '\n') ? 1 : 0;
    return out;
}

bool isRuleSuppressed(const Exercise& exercise, std::string_view rule)
{
    return exercise.text.contains("halab: allow " + std::string(rule));
}

} // namespace

std::vector<LabAdvice> adviceFor(const Exercise& exercise)
{
    std::vector<LabAdvice> out;
    const auto root = yaml::load(exercise.text, exercise.file);
    if (!root)
        return out;
    const AdviceContext context{exercise, *root, intervalsOf(exercise), timingSettingsOf(exercise), out};
    if (exercise.isCluster()) // a user's cluster has no lesson to break
        return out;
    for (const auto rule :
        {checkShortGroupInterval, checkRepeatDuringPeerWait, checkSinglePrometheusRestart, checkResendDelayWithPause,
            checkReadyTimeouts, checkNarrowWindows, checkExpectedFindings, checkNonListValues})
        rule(context);
    std::erase_if(out, [&](const LabAdvice& advice) { return isRuleSuppressed(exercise, advice.rule); });
    return out;
}

std::vector<LabAdvice> readabilityAdviceFor(const Exercise& exercise)
{
    std::vector<LabAdvice> out;
    for (const auto& text : exercise.texts) {
        for (auto& issue : findReadabilityIssues(text.text)) {
            const auto wordsBefore = countWords(std::string_view(text.text).substr(0, issue.offset));
            const auto [line, column] = locateWord(exercise.text, text, wordsBefore);
            out.push_back({.rule = issue.rule, .message = std::move(issue.message), .line = line, .column = column});
        }
    }
    std::erase_if(out, [&](const LabAdvice& advice) { return isRuleSuppressed(exercise, advice.rule); });
    return out;
}

} // namespace halab::lab
