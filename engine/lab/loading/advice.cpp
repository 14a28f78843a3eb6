#include "lab/loading/advice.h"

#include "base/durations.h"
#include "base/yaml.h"
#include "check/lab_linter.h"
#include "host/vocabulary.h"
#include "lab/loading/readable.h"
#include "lab/loading/theory.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::lab {

namespace advice_detail {

using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;

/// A starting Prometheus makes its first scrape after 5.3 to 6.1 s.
constexpr Duration firstScrape = seconds{6};
/// Shortest safe resend delay if a node is paused: Prometheus waits this long for a hanging Alertmanager before it
/// resends to the others.
constexpr Duration resendForSleepers = seconds{5};
/// Shortest safe timeout of a ready check that depends on a scrape.
constexpr Duration readyLeast = seconds{10};

std::string spoken(Duration d) { return formatGoDuration(d); }

/// The settings of an exercise that determine its timing. Upstream defaults apply if no node sets them.
struct Turns {
    Duration resendDelay = minutes{1}; ///< The shortest of all Prometheus servers.
    Duration probeInterval = seconds{1};
    Duration repeat = std::chrono::hours{4};
    int members = 0, servers = 0; ///< Only nodes that run from the start.
};

Turns turnsOf(const Exercise& exercise)
{
    Turns out;
    std::optional<Duration> resend;
    for (const auto& node : exercise.nodes) {
        if (node.kind == NodeKind::Alertmanager) {
            out.members += node.start ? 1 : 0;
            out.probeInterval = flagOf(node, "cluster.probe-interval").value_or(out.probeInterval);
        } else if (node.kind == NodeKind::Prometheus) {
            out.servers += node.start ? 1 : 0;
            const auto own = flagOf(node, "rules.alert.resend-delay").value_or(minutes{1});
            resend = std::min(resend.value_or(own), own);
        }
        for (const auto& [path, text] : node.files) {
            const auto document = yaml::load(text, path, yaml::Dialect::GoV2);
            const auto* route = document ? document->find("route") : nullptr;
            const auto* repeat = route ? route->find("repeat_interval") : nullptr;
            if (repeat)
                out.repeat = parseDuration(repeat->scalar).value_or(out.repeat);
        }
    }
    out.resendDelay = resend.value_or(out.resendDelay);
    return out;
}

/// The inputs of the advice rules, and the list to which they report.
struct Desk {
    const Exercise& exercise;
    const yaml::Node& root;
    Intervals intervals;
    Turns turns;
    std::vector<Advice>& out;

    void say(std::string_view rule, const yaml::Node* where, std::string message) const
    {
        out.push_back({.rule = rule,
            .message = std::move(message),
            .line = where ? where->line : 1,
            .column = where ? where->column : 1});
    }
    const yaml::Node* timing() const
    {
        const auto* all = root.find("timings");
        return all ? all->find(exercise.timing) : nullptr;
    }
    const yaml::Node* step(std::size_t index) const
    {
        const auto* all = root.find("steps");
        return all && index < all->items.size() ? &all->items[index] : nullptr;
    }
    /// Returns how long the Alertmanager in the last position waits for its peers.
    Duration lastTurn() const { return intervals.peerTimeout * std::max(0, turns.members - 1); }
};

void shortGroupInterval(const Desk& desk)
{
    const auto last = desk.lastTurn();
    if (desk.turns.members > 1 && desk.intervals.groupInterval <= last)
        desk.say("short-group-interval", desk.timing(),
            "group_interval is " + spoken(desk.intervals.groupInterval) + ", but the last of " +
                std::to_string(desk.turns.members) + " Alertmanagers waits " + spoken(last) +
                " for its turn. If an alert is resolved in this time, the receiver gets “firing” again");
}

/// Warns if repeat_interval expires between a flush and the end of the longest peer wait. Releases differ in that case.
void reminderByTurns(const Desk& desk)
{
    const auto& repeat = desk.turns.repeat;
    const auto interval = desk.intervals.groupInterval;
    const auto lesson = minutes{std::max(desk.exercise.minutes, 1)} * 2;
    if (desk.turns.members < 2 || interval <= Duration::zero() || repeat > lesson || repeat < interval)
        return;
    const auto tick = interval * (repeat / interval);
    if (tick + desk.lastTurn() > repeat)
        desk.say("reminder-by-turns", desk.timing(),
            "a reminder is due after " + spoken(repeat) + ", between the flush at " + spoken(tick) +
                " and the turn of the last Alertmanager " + spoken(desk.lastTurn()) +
                " later. Releases differ in which Alertmanager sends it, and how often");
}

bool isServer(const Exercise& exercise, const std::string& name)
{
    const auto* node = exercise.node(name);
    return node && node->kind == NodeKind::Prometheus;
}

/// Returns the index of the first step whose solution uses one of `commands`, or std::nullopt.
std::optional<std::size_t> stepWith(
    const Exercise& exercise, std::initializer_list<std::string_view> commands, bool toServer)
{
    for (std::size_t i = 0; i < exercise.steps.size(); ++i) {
        for (const auto& action : exercise.steps[i].solve) {
            const bool isOne = std::find(commands.begin(), commands.end(), action.command.fault) != commands.end();
            if (isOne && (!toServer || isServer(exercise, action.command.node)))
                return i;
        }
    }
    return std::nullopt;
}

/// Warns if restarting the only Prometheus takes so long that its alerts may be resolved falsely.
void loneRestart(const Desk& desk)
{
    const auto restart = stepWith(desk.exercise, {"start", "restart"}, true);
    const auto silent = std::max(desk.intervals.hold + desk.intervals.evaluation, firstScrape);
    if (desk.turns.servers == 1 && restart && silent >= 2 * desk.turns.resendDelay)
        desk.say("lone-restart", desk.step(*restart),
            "after a restart, the only Prometheus needs at least " + spoken(silent) +
                " until its alert fires again. The Alertmanagers resolve an alert that is not repeated for " +
                spoken(4 * desk.turns.resendDelay) + ", so they may send a false “resolved”");
}

void sleepNeedsResend(const Desk& desk)
{
    const auto sleep = stepWith(desk.exercise, {"pause"}, false);
    if (sleep && desk.turns.resendDelay < resendForSleepers)
        desk.say("sleep-needs-resend", desk.step(*sleep),
            "a node is paused here, and alerts are repeated every " + spoken(desk.turns.resendDelay) +
                ". A Prometheus that waits for the paused node repeats its alerts too late, and the other " +
                "Alertmanagers send a false “resolved”. Use a resend delay of 5s or more");
}

void shortReady(const Desk& desk)
{
    const auto* list = desk.root.find("ready");
    for (std::size_t i = 0; list && i < desk.exercise.ready.size() && i < list->items.size(); ++i) {
        const auto& check = desk.exercise.ready[i];
        if (check.predicate->needsScrape() && check.temporal.kind == Temporal::Kind::Eventually &&
            check.temporal.to < readyLeast)
            desk.say("short-ready", &list->items[i],
                "Prometheus scrapes for the first time 6 s after its start, so wait at least 10s");
    }
}

/// Returns when `predicate` should hold if `step` stops or kills one of two Alertmanagers, or std::nullopt for other
/// steps. The survivor may not notice the loss before its peer wait ends.
std::optional<Span> afterMember(const Desk& desk, const Step& step, const Predicate& predicate)
{
    if (!step.anchor)
        return std::nullopt;
    const auto kindOf = step.anchor->fields.find("node_kind");
    const auto* node = desk.exercise.node(step.anchor->at);
    const bool isMember = (kindOf != step.anchor->fields.end() && kindOf->second == "alertmanager") ||
        (node && node->kind == NodeKind::Alertmanager);
    if (!isMember || desk.turns.members != 2)
        return std::nullopt;
    if (step.anchor->kind == kind::nodeStopped)
        return predicate.expected(Moment::MemberStops, desk.intervals);
    const auto noticed = 5 * desk.turns.probeInterval + milliseconds{500};
    if (step.anchor->kind == kind::nodeKilled && noticed > desk.intervals.groupWait)
        return predicate.expected(Moment::MemberDies, desk.intervals);
    return std::nullopt;
}

/// Returns when `predicate` should hold if `step` takes down a scraped receiver, calculated as for a scraped
/// Prometheus. Returns std::nullopt for other steps.
std::optional<Span> afterTarget(const Desk& desk, const Step& step, const Predicate& predicate)
{
    const auto* node = step.anchor ? desk.exercise.node(step.anchor->at) : nullptr;
    if (!node || node->kind != NodeKind::Receiver)
        return std::nullopt;
    auto twin = step;
    twin.anchor->fields["node_kind"] = "prometheus";
    return expectedSpan(desk.intervals, twin, predicate);
}

/// Warns about checks whose time window can end before the expected event.
void narrowWindow(const Desk& desk)
{
    for (std::size_t i = 0; i < desk.exercise.steps.size(); ++i) {
        const auto& step = desk.exercise.steps[i];
        if (changeTheory(desk.exercise.setup) || changeTheory(step.solve))
            return; // the initial configuration no longer predicts the timing
        for (const auto& check : step.checks) {
            auto span = afterTarget(desk, step, *check.predicate);
            if (!span)
                span = afterMember(desk, step, *check.predicate);
            const auto& time = check.temporal;
            const bool hasWindow = time.kind == Temporal::Kind::Eventually || time.kind == Temporal::Kind::Count;
            if (span && hasWindow && time.to + time.tolerance < span->to)
                desk.say("narrow-window", desk.step(i),
                    "the check “" + check.id + "” waits for " + spoken(time.to + time.tolerance) +
                        ", but its event can take " + spoken(span->to));
        }
    }
}

/// Warns if the deployment linter reports an error that `expect` does not list, or if `expect` lists a rule that is not
/// violated.
void flaws(const Desk& desk)
{
    const auto findings = lintNodes(desk.exercise.nodes);
    const auto& expected = desk.exercise.expected;
    const LintWish unexpectedErrors{.rules = {}, .except = expected, .atLeast = LintFinding::Weight::Error};
    for (const auto& one : findings) {
        if (unexpectedErrors.wants(one))
            desk.say("flaw-not-expected", desk.root.find("topology"),
                one.message + " If this is intended, add " + one.rule + " to “expect”");
    }
    for (const auto& rule : expected) {
        if (std::ranges::find(findings, rule, &LintFinding::rule) == findings.end())
            desk.say("expected-flaw-missing", desk.root.find("expect"),
                "“expect” names “" + rule + "”, but the nodes do not have this problem");
    }
}

/// Warns about keys that should hold a list but do not. The loader treats them as empty lists.
void ignoredValues(const Desk& desk)
{
    const auto look = [&](const yaml::Node& map, const std::string& key) {
        const auto* value = map.find(key);
        if (value && (value->kind == yaml::Node::Kind::Scalar || value->kind == yaml::Node::Kind::Map))
            desk.say("not-a-list", value,
                "“" + key + "” has no effect, because it is not a list. Begin each entry with a dash");
    };
    look(desk.root, "setup");
    look(desk.root, "narration");
    for (std::size_t i = 0; i < desk.exercise.steps.size(); ++i)
        look(*desk.step(i), "hints");
}

/// Returns the line and column in `file` that follow the first `words` words of `text`. It counts words because the
/// file may wrap the text differently.
std::pair<int, int> placeOfWord(std::string_view file, const SourceText& text, std::size_t words)
{
    constexpr std::string_view blanks = " \n";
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
        at = std::min(file.find_first_not_of(blanks, file.find_first_of(blanks, at)), file.size());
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

bool isAllowed(const Exercise& exercise, std::string_view rule)
{
    return exercise.text.find("halab: allow " + std::string(rule)) != std::string::npos;
}

} // namespace advice_detail

std::vector<Advice> adviceFor(const Exercise& exercise)
{
    namespace detail = advice_detail;
    std::vector<Advice> out;
    const auto root = yaml::load(exercise.text, exercise.file);
    if (!root)
        return out;
    const detail::Desk desk{exercise, *root, intervalsOf(exercise), detail::turnsOf(exercise), out};
    if (exercise.isCluster()) // a user's cluster has no lesson to break
        return out;
    for (const auto rule : {detail::shortGroupInterval, detail::reminderByTurns, detail::loneRestart,
             detail::sleepNeedsResend, detail::shortReady, detail::narrowWindow, detail::flaws, detail::ignoredValues})
        rule(desk);
    std::erase_if(out, [&](const Advice& one) { return detail::isAllowed(exercise, one.rule); });
    return out;
}

std::vector<Advice> readingAdviceFor(const Exercise& exercise)
{
    std::vector<Advice> out;
    for (const auto& text : exercise.texts) {
        for (auto& one : hardPlacesIn(text.text)) {
            const auto before = advice_detail::countWords(std::string_view(text.text).substr(0, one.at));
            const auto [line, column] = advice_detail::placeOfWord(exercise.text, text, before);
            out.push_back({.rule = one.rule, .message = std::move(one.message), .line = line, .column = column});
        }
    }
    std::erase_if(out, [&](const Advice& one) { return advice_detail::isAllowed(exercise, one.rule); });
    return out;
}

} // namespace halab::lab
