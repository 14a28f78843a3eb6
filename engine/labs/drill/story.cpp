#include "drill/story.h"

#include "base/append_unique.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "drill/scheduled_actions.h"
#include "drill/texts.h"

#include <algorithm>
#include <set>

namespace halab::drill {

namespace {

/// Appends what happened at the receiver to `story`, the timeline shown for a drill finding. Returns the finding's
/// headline. Times are relative to the start of the run.
std::string addViolationToStory(const Scenario& scenario, const DrillFinding& finding,
    const PromiseViolation& violation, std::vector<DrillStoryLine>& story)
{
    const std::string alert =
        violation.alertIndex ? scenario.alerts[*violation.alertIndex].name : formatShortList(finding.alerts);
    const DrillNotification &offending = violation.offending, &reference = violation.reference;
    const std::string delay =
                          formatHumanDuration(std::chrono::round<std::chrono::seconds>(offending.at - reference.at)),
                      copies = std::to_string(
                          violation.notificationCount > 1 ? violation.notificationCount : violation.copies);
    const auto format = [&](const std::string& text) {
        return formatText(text, {alert, offending.receiver, offending.sender, reference.sender, delay, copies});
    };
    const auto add = [&](Duration at, const std::string& text, bool isViolation) {
        story.push_back({.at = at, .text = format(text), .isViolation = isViolation});
    };
    switch (finding.promise) {
    case DrillPromise::Notified:
        add(offending.at, I18n::tr("without the failure, %2 is notified now"), false);
        add(std::min(finding.run.failureEnd, offending.at + deliveryDeadline), I18n::tr("%2 has not been notified"),
            true);
        return format(finding.losesAllAlerts ? I18n::tr("All alerts are lost, such as %1 for the receiver %2.")
                                             : I18n::tr("The receiver %2 does not get the alert %1."));
    case DrillPromise::InTime:
        add(reference.at, I18n::tr("without the failure, %2 is notified now"), false);
        add(offending.at, I18n::tr("%3 notifies %2, %5 late"), true);
        return format(I18n::tr("The receiver %2 gets the alert %1 %5 late."));
    case DrillPromise::Once:
        if (reference.at != offending.at || reference.sender != offending.sender)
            add(reference.at, I18n::tr("%4 notifies %2"), false);
        add(offending.at,
            offending.firing > 1 ? I18n::tr("%3 sends %2 the alert with different labels, as several alerts")
                                 : I18n::tr("%3 notifies %2 again"),
            true);
        // A count this high depends on the length of the run, not on the number of servers.
        if (constexpr int plainCountMax = 9; violation.notificationCount > plainCountMax)
            return format(I18n::tr("The receiver %2 gets the alert %1 again and again: %6 times in this run."));
        return format(violation.notificationCount > 1
                ? I18n::tr("The receiver %2 gets the alert %1 %6 times.")
                : I18n::tr("The receiver %2 gets the alert %1 as %6 alerts in one notification."));
    case DrillPromise::Truthful:
        add(offending.at, I18n::tr("%3 sends “resolved” to %2, but %1 is still true"), true);
        return format(I18n::tr("The receiver %2 gets a false “resolved” for the alert %1."));
    case DrillPromise::Silenced:
        add(offending.at, I18n::tr("%3 notifies %2 in spite of the silence"), true);
        return format(I18n::tr("The receiver %2 gets the silenced alert %1."));
    case DrillPromise::Noticed:
        break;
    }
    add(offending.at,
        alert.empty() ? I18n::tr("no alert has reported it, and no heartbeat was missed")
                      : I18n::tr("nobody has been notified, although these alerts fired: %1"),
        true);
    return formatText(I18n::tr("Nobody learns that %1."), {describeFailures(finding.run.failures)});
}

/// Adds the events that lead up to the violation to the finding's timeline: the injected failures, the start of the
/// alert and the alert's silence.
void addCausesToStory(const Scenario& scenario, DrillFinding& finding)
{
    const DrillRun& run = finding.run;
    if (!run.failures.empty())
        finding.story.push_back({.at = run.failureStart, .text = describeFailures(run.failures)});
    if (finding.isAfterRecovery)
        finding.story.push_back({.at = run.failureEnd, .text = I18n::tr("the failure ends")});
    if (!finding.alertIndex)
        return;
    const DrillTestAlert& alert = scenario.alerts[*finding.alertIndex];
    finding.story.push_back(
        {.at = alert.startsAt, .text = formatText(I18n::tr("the condition of %1 becomes true"), {alert.name})});
    const std::string comment = R"("comment":")" + std::to_string(*finding.alertIndex) + '"';
    for (const ScheduledAction& action : scheduleActions(scenario, run))
        if (action.silenceJson.contains(comment))
            finding.story.push_back({.at = action.at,
                .text = formatText(I18n::tr("%1 is silenced at %2"), {alert.name, action.command.node})});
}

/// Sorts the finding's timeline (`story`) by time. Shifts all its times so that the injected failures start on a full
/// minute.
void normalizeStoryTimes(DrillFinding& finding)
{
    std::ranges::stable_sort(finding.story, {}, &DrillStoryLine::at);
    const Duration first = finding.story.front().at,
                   at = finding.run.failures.empty() ? first : finding.run.failureStart;
    finding.storyStart = at - std::chrono::ceil<std::chrono::minutes>(at - first);
    for (DrillStoryLine& line : finding.story) {
        const Duration exact = line.at - finding.storyStart;
        line.at = std::chrono::round<std::chrono::seconds>(exact);
        line.remainder = exact - line.at;
    }
}

} // namespace

std::string formatCellText(DrillPromise promise, const PromiseResult& result, const PromiseViolation* violation)
{
    if (promise == DrillPromise::InTime)
        return result.isEvaluated ? "+" + formatHumanDuration(std::chrono::round<std::chrono::seconds>(result.delay))
                                  : std::string();
    if (violation == nullptr)
        return {};
    switch (promise) {
    case DrillPromise::Notified:
        return I18n::tr("lost", "an alert");
    case DrillPromise::Once:
        return violation->notificationCount > 1
            ? formatText(I18n::tr("%1 times"), {std::to_string(violation->notificationCount)})
            : formatText(I18n::tr("%1 alerts"), {std::to_string(violation->copies)});
    case DrillPromise::Truthful:
        return I18n::tr("false", "a notification");
    case DrillPromise::Silenced:
        return I18n::tr("notifies", "a silenced alert");
    case DrillPromise::InTime:
    case DrillPromise::Noticed:
        break;
    }
    return I18n::tr("nobody", "is notified");
}

std::string makeFindingId(const DrillFinding& finding)
{
    const auto failureId = [](const DrillFailure& failure) {
        return std::string(keywordOf(failure.kind)) + ":" + joined(failure.names, ",");
    };
    const std::string cause = finding.isUnavoidable() ? std::string(keywordOf(finding.exemption))
                                                      : joined(finding.run.failures, "+", failureId);
    return std::string(keywordOf(finding.promise)) + ":" + (cause.empty() ? "nothing" : cause);
}

DrillFinding makeFinding(const Scenario& scenario, DrillPromise promise, const DrillRun& run,
    const PromiseResult& result, const PromiseViolation& violation)
{
    DrillFinding out{.promise = promise,
        .exemption = violation.exemption,
        .run = run,
        .isAfterRecovery = violation.isAfterRecovery,
        .violationAt = violation.offending.at,
        .alertIndex = violation.alertIndex,
        .receiver = violation.offending.receiver,
        .sender = promise == DrillPromise::Notified ? std::string() : violation.offending.sender,
        .alerts = result.undeliveredAlerts,
        .receiverNode = violation.offending.receiverNode};
    std::set<std::string> rules;
    const auto add = [&](const PromiseViolation& candidate) {
        if (!candidate.alertIndex || candidate.exemption != violation.exemption)
            return;
        const DrillTestAlert& alert = scenario.alerts[*candidate.alertIndex];
        appendUnique(out.alerts, alert.name);
        rules.insert(alert.name);
        rules.insert(alert.equivalentRules.begin(), alert.equivalentRules.end());
        appendUnique(out.receivers, candidate.offending.receiver);
    };
    add(violation);
    std::ranges::for_each(result.violations, add);
    out.losesAllAlerts = result.losesAllAlerts && (rules.size() > 1 || scenario.cluster.hasMockRules);
    out.id = makeFindingId(out);
    addCausesToStory(scenario, out);
    out.headline = addViolationToStory(scenario, out, violation, out.story);
    normalizeStoryTimes(out);
    return out;
}

DrillFinding makeNobodyNotifiedFinding(const Scenario& scenario, const DrillRun& run)
{
    DrillFinding out{.run = run, .violationAt = run.failureEnd, .alertIndex = 0, .rows = {0}};
    for (const DrillTestAlert& alert : scenario.alerts)
        appendUnique(out.alerts, alert.name);
    out.id = makeFindingId(out);
    out.headline = I18n::tr("Nobody is notified, even without a failure.");
    addCausesToStory(scenario, out);
    out.story.push_back(
        {.at = run.failureEnd, .text = I18n::tr("no receiver has been notified of it"), .isViolation = true});
    normalizeStoryTimes(out);
    return out;
}

bool notifiesNobody(const DrillFinding& finding)
{
    return finding.isLossToday() && finding.id == makeFindingId(finding);
}

} // namespace halab::drill
