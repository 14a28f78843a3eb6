#include "drill/story.h"

#include "base/human_duration.h"
#include "base/text.h"
#include "base/words.h"
#include "drill/cues.h"
#include "drill/words.h"

#include <algorithm>

namespace halab::lab::drill {

namespace story_detail {

using Verdict = Cell::Verdict;

/// Appends the events at the receiver to `story` and returns the finding's headline. Times are relative to the start of
/// the run.
std::string tellHarm(const Scenario& scenario, const Finding& finding, const Harm& harm, std::vector<Happening>& story)
{
    const std::string alert = harm.alert ? scenario.alerts[*harm.alert].name : fewOf(finding.alerts);
    const Notification &wrong = harm.wrong, &earlier = harm.earlier;
    const std::string late = formatHumanDuration(std::chrono::round<std::chrono::seconds>(wrong.at - earlier.at)),
                      copies = std::to_string(harm.notifications > 1 ? harm.notifications : harm.copies);
    const auto say = [&](const std::string& text) {
        return filled(text, {alert, wrong.receiver, wrong.sender, earlier.sender, late, copies});
    };
    const auto add = [&](Duration at, const std::string& text, bool isHarm) {
        story.push_back({.at = at, .text = say(text), .isHarm = isHarm});
    };
    switch (finding.promise) {
    case Promise::Notified:
        add(wrong.at, Words::tr("without the failure, %2 is notified now"), false);
        add(std::min(finding.run.until, wrong.at + patience), Words::tr("%2 has not been notified"), true);
        return say(Words::tr("The receiver %2 does not get the alert %1."));
    case Promise::InTime:
        add(earlier.at, Words::tr("without the failure, %2 is notified now"), false);
        add(wrong.at, Words::tr("%3 notifies %2, %5 late"), true);
        return say(Words::tr("The receiver %2 gets the alert %1 %5 late."));
    case Promise::Once:
        if (earlier.at != wrong.at || earlier.sender != wrong.sender)
            add(earlier.at, Words::tr("%4 notifies %2"), false);
        add(wrong.at,
            wrong.firing > 1 ? Words::tr("%3 sends %2 the alert with different labels, as several alerts")
                             : Words::tr("%3 notifies %2 again"),
            true);
        return say(harm.notifications > 1
                ? Words::tr("The receiver %2 gets the alert %1 %6 times.")
                : Words::tr("The receiver %2 gets the alert %1 as %6 alerts in one notification."));
    case Promise::Truthful:
        add(wrong.at, Words::tr("%3 sends “resolved” to %2, but %1 is still true"), true);
        return say(Words::tr("The receiver %2 gets a false “resolved” for the alert %1."));
    case Promise::Silenced:
        add(wrong.at, Words::tr("%3 notifies %2 in spite of the silence"), true);
        return say(Words::tr("The receiver %2 gets the silenced alert %1."));
    case Promise::Noticed:
        break;
    }
    add(wrong.at,
        alert.empty() ? Words::tr("no alert has reported it, and no heartbeat was missed")
                      : Words::tr("nobody has been notified, although these alerts fired: %1"),
        true);
    return filled(Words::tr("Nobody is notified when %1."), {textOf(finding.run.failures)});
}

/// Adds the events that lead up to the violation: the failures, the start of the alert and its silence.
void tellCauses(const Scenario& scenario, Finding& finding)
{
    const Run& run = finding.run;
    if (!run.failures.empty())
        finding.story.push_back({.at = run.at, .text = textOf(run.failures)});
    if (finding.isAfterwards)
        finding.story.push_back({.at = run.until, .text = Words::tr("the failure ends")});
    if (!finding.alert)
        return;
    const TestAlert& alert = scenario.alerts[*finding.alert];
    finding.story.push_back(
        {.at = alert.begins, .text = filled(Words::tr("the condition of %1 becomes true"), {alert.name})});
    const std::string comment = R"("comment":")" + std::to_string(*finding.alert) + '"';
    for (const Cue& cue : cuesOf(scenario, run))
        if (cue.silence.find(comment) != std::string::npos)
            finding.story.push_back(
                {.at = cue.at, .text = filled(Words::tr("%1 is silenced at %2"), {alert.name, cue.command.node})});
}

/// Sorts the story and shifts its times so that the failures start on a full minute.
void setTimes(Finding& finding)
{
    std::ranges::stable_sort(finding.story, {}, &Happening::at);
    const Duration first = finding.story.front().at, at = finding.run.failures.empty() ? first : finding.run.at;
    finding.storyBegins = at - std::chrono::ceil<std::chrono::minutes>(at - first);
    for (Happening& line : finding.story)
        line.at = std::chrono::round<std::chrono::seconds>(line.at - finding.storyBegins);
}

std::string idOf(const Finding& finding)
{
    const auto wordsOf = [](const Failure& one) {
        return std::string(wordOf(one.kind)) + ":" + joined(one.names, ",");
    };
    const std::string cause =
        finding.isUnavoidable() ? std::string(wordOf(finding.excuse)) : joined(finding.run.failures, "+", wordsOf);
    return std::string(wordOf(finding.promise)) + ":" + (cause.empty() ? "nothing" : cause);
}

std::string headlineOf(const Finding& worst)
{
    const std::size_t count = worst.run.failures.size();
    if (count == 0)
        return Words::tr("A promise is broken even without a failure.") + " " + worst.headline;
    if (worst.promise == Promise::Notified)
        return filled(count == 1 ? Words::tr("One failure is enough to lose the alert %1.")
                                 : Words::tr("Two failures are enough to lose the alert %1."),
            {worst.alerts.front()});
    if (worst.promise == Promise::Noticed)
        return worst.headline;
    return filled(Words::tr("If %1:"), {textOf(worst.run.failures)}) + " " + worst.headline;
}

} // namespace story_detail

std::string cellTextOf(Promise promise, const Judgement& judgement, const Harm* harm)
{
    if (promise == Promise::InTime)
        return judgement.isJudged ? "+" + formatHumanDuration(std::chrono::round<std::chrono::seconds>(judgement.span))
                                  : std::string();
    if (harm == nullptr)
        return {};
    switch (promise) {
    case Promise::Notified:
        return Words::tr("lost", "an alert");
    case Promise::Once:
        return harm->notifications > 1 ? filled(Words::tr("%1 times"), {std::to_string(harm->notifications)})
                                       : filled(Words::tr("%1 alerts"), {std::to_string(harm->copies)});
    case Promise::Truthful:
        return Words::tr("false", "a notification");
    case Promise::Silenced:
        return Words::tr("notifies", "a silenced alert");
    case Promise::InTime:
    case Promise::Noticed:
        break;
    }
    return Words::tr("nobody", "is notified");
}

Finding findingOf(
    const Scenario& scenario, Promise promise, const Run& run, const Judgement& judgement, const Harm& harm)
{
    Finding out{.promise = promise,
        .excuse = harm.excuse,
        .run = run,
        .isAfterwards = harm.isAfterwards,
        .harmAt = harm.wrong.at,
        .alert = harm.alert,
        .receiver = harm.wrong.receiver,
        .sender = promise == Promise::Notified ? std::string() : harm.wrong.sender,
        .alerts = judgement.untold};
    const auto add = [&](const Harm& one) {
        if (!one.alert || one.excuse != harm.excuse)
            return;
        addOnce(out.alerts, scenario.alerts[*one.alert].name);
        addOnce(out.receivers, one.wrong.receiver);
    };
    add(harm);
    std::ranges::for_each(judgement.harms, add);
    out.id = story_detail::idOf(out);
    story_detail::tellCauses(scenario, out);
    out.headline = story_detail::tellHarm(scenario, out, harm, out.story);
    story_detail::setTimes(out);
    return out;
}

Finding nobodyNotified(const Scenario& scenario, const Run& run)
{
    Finding out{.run = run, .harmAt = run.until, .alert = 0, .rows = {0}};
    for (const TestAlert& alert : scenario.alerts)
        addOnce(out.alerts, alert.name);
    out.id = story_detail::idOf(out);
    out.headline = Words::tr("Nobody is notified, even without a failure.");
    story_detail::tellCauses(scenario, out);
    out.story.push_back({.at = run.until, .text = Words::tr("no receiver has been notified of it"), .isHarm = true});
    story_detail::setTimes(out);
    return out;
}

void conclude(Report& report)
{
    using story_detail::Verdict;
    const auto avoidable = std::ranges::count(report.findings, Excuse::None, &Finding::excuse);
    std::optional<Duration> delay;
    bool isJudged = false, hasPairs = false;
    for (const Row& row : report.rows) {
        const auto hasVerdict = [](const Cell& cell) { return cell.verdict > Verdict::NotJudged; };
        const bool counts = !row.failures.empty() || (report.rows.size() == 1 && report.isComplete);
        isJudged = isJudged || (counts && std::ranges::any_of(row.cells, hasVerdict));
        hasPairs = hasPairs || (row.failures.size() > 1 && row.runsDone > 0);
        const Cell& cell = row.cells[indexOf(Promise::InTime)];
        if (!row.failures.empty() && (cell.verdict == Verdict::Kept || cell.verdict == Verdict::Broken))
            delay = std::max(delay.value_or(Duration{}), cell.span);
    }
    report.outcome = avoidable > 0 ? Report::Outcome::Broken
        : isJudged                 ? Report::Outcome::NothingFound
                                   : Report::Outcome::NotJudged;
    if (avoidable > 0)
        report.headline = report.notifiesNobody ? report.findings.front().headline
                                                : story_detail::headlineOf(report.findings.front());
    else if (!isJudged)
        report.headline = Words::tr("No failure has been judged.");
    else if (!report.isComplete)
        report.headline = Words::tr("So far, no failure has broken a promise that a configuration can keep.");
    else
        report.headline = hasPairs
            ? Words::tr("No failure or pair of failures that was tried broke a promise that a configuration can keep.")
            : Words::tr("No failure that was tried broke a promise that a configuration can keep.");
    if (report.notifiesNobody)
        report.summary = Words::tr("No failure was tried, and no promise counts as kept.");
    else if (delay)
        report.summary = filled(Words::tr("The worst delay found is %1."),
            {formatHumanDuration(std::chrono::round<std::chrono::seconds>(*delay))});
}

} // namespace halab::lab::drill
