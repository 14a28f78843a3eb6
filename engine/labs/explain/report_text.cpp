#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/utf8.h"
#include "explain/diagnoses/ambiguous_failures.h"
#include "explain/formatting.h"
#include "explain/logs/warnings.h"
#include "explain/report.h"
#include "explain/teaching_exercise.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <set>
#include <span>

namespace halab::explain {

namespace {

using TextLines = std::vector<std::string>;

/// The maximum number of uneventful notification histories (NotificationStory without an anomaly) that the report
/// lists.
constexpr std::size_t normalStoriesMax = 20;

std::string padColumn(const std::string& text, std::size_t columns)
{
    return text + std::string(columns - std::min(columns, countRunes(text)) + 2, ' ');
}

/// Shortens `text` to `columns` characters. Long errors still appear in full in the explanation.
std::string truncateWithEllipsis(const std::string& text, std::size_t columns)
{
    return countRunes(text) <= columns ? text : std::string(firstRunes(text, columns - 1)) + "…";
}

std::string formatTargetGroup(const NotificationTarget& target)
{
    const auto labels = tracking::parseGroupKey(target.group).labels;
    return labels.empty() ? "a group without a name in the logs" : labels;
}

std::string formatTargetReceiver(const NotificationTarget& target)
{
    return target.receiver.empty() ? "Nobody" : target.receiver + " (" + target.integration + ")";
}

/// Returns the report headline for an alert group with no successful notification in the logs. The wording depends on
/// the diagnosed cause, because some causes leave open whether a notification arrived.
std::string undeliveredHeadline(const NotificationStory& story)
{
    const auto about = " about " + formatTargetGroup(story.target);
    const auto& cause = story.explanations.front().cause;
    if (cause == "no-answer")
        return "The logs do not say whether " + formatTargetReceiver(story.target) + " got a notification" + about;
    if (cause == "unknown" || cause == "ended" || cause == ambiguousGroupCause)
        return "The logs show no notification" + about;
    if (story.target.receiver.empty())
        return "Nobody was notified" + about;
    return formatTargetReceiver(story.target) + (story.possibleDeliveries > 0 ? " accepted" : " got") +
        " no notification" + about;
}

std::string storyHeadline(const NotificationStory& story)
{
    if (story.notifications.empty())
        return undeliveredHeadline(story);
    const auto group = formatTargetGroup(story.target);
    std::set<std::string> others;
    for (const auto& other : story.relatedGroups)
        others.insert(formatTargetGroup({other, {}, {}}));
    others.erase(group);
    const auto duration = story.notifications.back().at - story.notifications.front().at;
    return formatTargetReceiver(story.target) + " got " + formatCount(story.notifications.size(), "notification") +
        " about " + (others.empty() ? group : joined(others) + " and " + group) +
        (story.notifications.size() > 2          ? " within " + formatHumanDuration(duration)
                : story.notifications.size() > 1 ? ", " + formatHumanDuration(duration) + " apart"
                                                 : "") +
        (story.possibleDeliveries > 0 ? ", and perhaps " + std::to_string(story.possibleDeliveries) + " more" : "");
}

void addTimeline(const NotificationStory& story, TextLines& lines)
{
    std::size_t memberWidth = 0, descriptionWidth = 0;
    static constexpr std::size_t descriptionWidthMax = 64;
    for (const auto& entry : story.timeline) {
        memberWidth = std::max(memberWidth, countRunes(entry.member));
        descriptionWidth = std::max(descriptionWidth, std::min(countRunes(entry.description), descriptionWidthMax));
    }
    std::string date;
    for (const auto& entry : story.timeline) {
        if (const auto today = formatLongDate(entry.at); today != date) {
            lines.push_back("  " + today + ", UTC");
            date = today;
        }
        lines.push_back("  " + formatTimeOfDay(entry.at) + "  " + padColumn(entry.member, memberWidth) +
            padColumn(truncateWithEllipsis(entry.description, descriptionWidthMax), descriptionWidth) +
            (entry.isObserved ? "observed   " : "concluded  ") + entry.evidence);
    }
    if (story.omittedCount > 0)
        lines.push_back("  " + formatCount(story.omittedCount, "more event") + " not shown");
}

/// Appends the summary of the diagnosis and its details, if any.
void addExplanation(const NotificationExplanation& explanation, TextLines& lines)
{
    const std::string details = "  " + explanation.diagnosis.details;
    const bool repeatsDetails = !lines.empty() && lines.back() == details;
    if (repeatsDetails)
        lines.pop_back(); // consecutive summaries share them
    lines.push_back("  " + explanation.diagnosis.summary);
    if (!explanation.diagnosis.details.empty())
        lines.push_back(details);
}

/// Appends a list of notes under `title`, without duplicates. `texts` selects the notes, such as
/// &NotificationExplanation::ruledOut. Explanations of expected behavior are skipped.
void addNoteList(const std::string& title, const NotificationStory& story,
    std::vector<std::string> NotificationExplanation::*texts, TextLines& lines)
{
    std::set<std::string> listed;
    for (const auto& explanation : story.explanations) {
        if (explanation.diagnosis.isExpected)
            continue;
        for (const auto& text : explanation.*texts) {
            if (listed.empty())
                lines.push_back("  " + title);
            if (listed.insert(text).second)
                lines.push_back("    - " + text);
        }
    }
}

void addAdvice(const NotificationStory& story, TextLines& lines)
{
    std::set<std::string> listed;
    for (const auto& explanation : story.explanations)
        if (const auto& advice = explanation.diagnosis.advice; !advice.empty() && listed.insert(advice).second)
            lines.push_back("  How to prevent this: " + advice);
    for (const auto& explanation : story.explanations) {
        const bool isFinding = !explanation.diagnosis.isExpected || !explanation.diagnosis.advice.empty();
        if (const auto exercise = formatExerciseCommand(explanation.cause);
            isFinding && !exercise.empty() && listed.insert(exercise).second)
            lines.push_back("  " + exercise);
    }
}

void addDetailedStory(const NotificationStory& story, TextLines& lines)
{
    lines.emplace_back();
    lines.push_back(storyHeadline(story));
    for (const auto& explanation : story.explanations)
        addExplanation(explanation, lines);
    if (story.similarGroupCount > 0)
        lines.push_back("  The same is true for " + formatCount(story.similarGroupCount, "more group") + ".");
    lines.emplace_back();
    addTimeline(story, lines);
    const auto before = lines.size();
    addAdvice(story, lines);
    addNoteList("Ruled out:", story, &NotificationExplanation::ruledOut, lines);
    addNoteList("Not known:", story, &NotificationExplanation::unknowns, lines);
    if (lines.size() > before)
        lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(before), std::string());
}

/// Returns the names of the Alertmanagers that sent the notifications in `story`, such as "m1 and m2". Omits senders
/// whose logs are not available.
std::string formatSenders(const NotificationStory& story)
{
    std::set<std::string> names;
    for (const auto& notification : story.notifications)
        if (!notification.member.empty())
            names.insert(notification.member);
    std::string out;
    for (const auto& name : names)
        out += (out.empty() ? "" : name == *names.rbegin() ? " and " : ", ") + name;
    return out;
}

void addBriefStory(const NotificationStory& story, TextLines& lines)
{
    std::string line = formatTargetReceiver(story.target) + ", " + formatTargetGroup(story.target) + ": ";
    if (story.notifications.empty()) {
        lines.push_back(line + story.explanations.front().diagnosis.summary);
        return;
    }
    const bool isOnce = story.notifications.size() == 1;
    const auto& first = story.notifications.front();
    line += first.isFromSnapshotOnly ? "last notified at "
        : isOnce                     ? "notified once, at "
                                     : formatCount(story.notifications.size(), "notification") + " since ";
    const std::string senders = isOnce ? first.member : formatSenders(story);
    lines.push_back(line + formatTimeOfDay(first.at) + " on " + formatLongDate(first.at) +
        (senders.empty() ? "" : ", by " + senders));
    for (const auto& explanation : story.explanations)
        lines.push_back("  " + explanation.diagnosis.summary);
    std::set<std::string> listed;
    for (const auto& explanation : story.explanations)
        if (const Diagnosis& diagnosis = explanation.diagnosis;
            !diagnosis.advice.empty() && listed.insert(diagnosis.details).second)
            lines.push_back("  " + diagnosis.details);
    addAdvice(story, lines);
}

void addWarnings(const DiagnosisReport& report, TextLines& lines)
{
    constexpr std::size_t shownMax = 10;
    std::vector<QuotedWarning> warnings;
    for (const QuotedWarning& warning : report.warnings) {
        if (!warning.isFatal) {
            warnings.push_back(warning);
            continue;
        }
        lines.insert(lines.end(),
            {"", formatText(I18n::tr("Alertmanager exited: %1"), {warning.text}),
                "  " + formatText(I18n::tr("Logged in %1"), {warning.file + ":" + std::to_string(warning.line)})});
        if (!warning.advice.empty())
            lines.push_back("  " + formatText(I18n::tr("What to do: %1"), {warning.advice}));
    }
    if (warnings.empty())
        return;
    lines.insert(lines.end(), {"", I18n::tr("Other warnings and errors, each at its first line:")});
    for (const QuotedWarning& warning : std::span(warnings).first(std::min(warnings.size(), shownMax))) {
        lines.push_back("  " + warning.file + ":" + std::to_string(warning.line) + ": " + warning.text);
        if (!warning.advice.empty())
            lines.push_back("    " + warning.advice);
    }
    if (warnings.size() > shownMax)
        lines.push_back("  " +
            formatText(I18n::tr("%1 more are not shown. `halab explain --format=json` lists all."),
                {std::to_string(warnings.size() - shownMax)}));
}

/// If nothing unexpected was found, but a notification came from an Alertmanager without a log, asks for that log.
void addMissingLogsHint(const DiagnosisReport& report, TextLines& lines)
{
    const auto hasUnknownSender = [](const NotificationStory& story) {
        return std::ranges::any_of(
            story.notifications, [](const auto& notification) { return notification.member.empty(); });
    };
    if (std::ranges::none_of(report.stories, &NotificationStory::hasAnomaly) &&
        std::ranges::any_of(report.stories, hasUnknownSender))
        lines.insert(lines.end(),
            {"",
                I18n::tr("These lines show no duplicate, but another Alertmanager sent some of the notifications. Add "
                         "the log of each one from that time, with --log.level=debug.")});
}

/// Returns true if the logs show only that a server exited, which more details would not explain better.
bool showsOnlyExit(const DiagnosisReport& report)
{
    return report.stories.empty() && std::ranges::any_of(report.warnings, &QuotedWarning::isFatal);
}

void addMembers(const DiagnosisReport& report, TextLines& lines)
{
    if (!report.members.empty() || report.prometheusServers.empty())
        lines.push_back(formatCount(report.members.size(), "Alertmanager") + ": " +
            joined(report.members, ", ", [](const auto& member) { return member.first; }));
    if (!report.prometheusServers.empty())
        lines.push_back(formatCount(report.prometheusServers.size(), "Prometheus server") + ": " +
            joined(report.prometheusServers));
    if (std::ranges::any_of(report.members, [](const auto& member) { return member.second.isFromInterleavedLog; }))
        lines.emplace_back(
            "Some lines do not say which Alertmanager wrote them. HA Lab tells the Alertmanagers apart by "
            "who notifies first, so a single line may be given to the wrong one. With `kubectl logs --prefix` each "
            "line has a name.");
    for (const Error& unread : report.unreadFiles)
        lines.push_back(describeUnreadFile(unread));
    if (std::ranges::any_of(report.members, [](const auto& member) { return member.second.hasInferredStates; }))
        lines.push_back(
            I18n::tr("This release does not log which alerts of a notification are resolved. HA Lab concludes "
                     "that from the alerts that were received."));
    for (const auto& [name, member] : report.members) {
        if (member.clockOffset != Duration{})
            lines.push_back("The clock of " + name + " is " +
                formatHumanDuration(std::chrono::abs(member.clockOffset)) +
                (member.clockOffset > Duration{} ? " ahead" : " behind") +
                ", according to the gossip in both logs. Its times are corrected here.");
        if (member.hasLog && !member.hasDebugLog && !showsOnlyExit(report))
            lines.push_back("The log of " + name + " has few details. Start it with --log.level=debug next time.");
    }
}

} // namespace

std::vector<std::string> writeText(const DiagnosisReport& report, const NotificationStory& story)
{
    TextLines lines;
    addMembers(report, lines);
    addDetailedStory(story, lines);
    return lines;
}

std::string describeUnreadFile(const Error& unread)
{
    return formatText(I18n::tr("This report is not complete, because a file was not read: %1"), {unread.toString()});
}

std::vector<std::string> writeHeading(const LogPart& part)
{
    if (part.count == 1)
        return {};
    const auto formatTimestamp = [](Time at) { return formatTimeOfDay(at) + ", " + formatLongDate(at); };
    std::vector<std::string> lines{"",
        formatText(I18n::tr("Part %1 of %2: from %3 to %4 (UTC)"),
            {std::to_string(part.number), std::to_string(part.count), formatTimestamp(part.from),
                formatTimestamp(part.until)})};
    if (part.number == 1)
        lines.insert(lines.begin(),
            I18n::tr("These logs have many events, so HA Lab explains them in parts that overlap a little. It compares "
                     "notifications only within a part. To look across a border, use --since and --until."));
    return lines;
}

std::vector<std::string> writeProblems(const DiagnosisReport& report)
{
    constexpr std::size_t shownMax = 20;
    std::vector<std::string> lines;
    for (const auto& problem : std::span(report.problems).first(std::min(report.problems.size(), shownMax))) {
        const auto formatTimestamp = [](Time at) {
            return formatTimeOfDay(at).substr(0, 8) + ", " + formatLongDate(at);
        };
        const auto location = problem.source.file + ":" + std::to_string(problem.source.line);
        lines.insert(lines.end(), {"", problem.summary});
        if (!problem.details.empty())
            lines.push_back("  " + problem.details);
        lines.push_back("  " +
            (problem.from == unknownLogTime ? formatText(I18n::tr("Logged in %1"), {location})
                    : problem.lineCount == 1
                    ? formatText(I18n::tr("Logged at %1 (UTC): %2"), {formatTimestamp(problem.from), location})
                    : formatText(I18n::tr("Logged %1 times from %2 to %3 (UTC), last in %4"),
                          {std::to_string(problem.lineCount), formatTimestamp(problem.from),
                              formatTimestamp(problem.until), location})));
        lines.push_back("  " + formatText(I18n::tr("What to do: %1"), {problem.advice}));
        if (const auto exercise = formatExerciseCommand(problem.cause); !exercise.empty())
            lines.push_back("  " + exercise);
    }
    if (report.problems.size() > shownMax)
        lines.insert(lines.end(),
            {"",
                formatText(I18n::tr("%1 more problems are not shown. `halab explain --format=json` lists all."),
                    {std::to_string(report.problems.size() - shownMax)})});
    addWarnings(report, lines);
    return lines;
}

std::vector<std::string> writeText(const DiagnosisReport& report)
{
    TextLines lines;
    addMembers(report, lines);
    std::ranges::move(writeProblems(report), std::back_inserter(lines));
    std::size_t normalCount = 0;
    for (const auto& story : report.stories) {
        if (story.hasAnomaly()) {
            addDetailedStory(story, lines);
            continue;
        }
        if (++normalCount == 1)
            lines.emplace_back();
        if (normalCount <= normalStoriesMax)
            addBriefStory(story, lines);
    }
    if (normalCount > normalStoriesMax)
        lines.push_back(
            "There is nothing to explain about " + formatCount(normalCount - normalStoriesMax, "more group") + ".");
    if (!report.stories.empty()) {
        addMissingLogsHint(report, lines);
        return lines;
    }
    if (showsOnlyExit(report))
        return lines;
    if (!report.problems.empty() || !report.warnings.empty())
        lines.emplace_back();
    if (report.members.empty() && !report.prometheusServers.empty())
        lines.emplace_back("These files contain no log of an Alertmanager. Add those to see what was notified.");
    else if (report.problems.empty())
        lines.emplace_back("These files contain no notification and no flush of a group of alerts.");
    else
        lines.emplace_back("These files name no group of alerts, so they do not show which notifications were sent.");
    if (!report.members.empty())
        lines.push_back(I18n::tr(
            "To explain a notification, add the log of each Alertmanager from that time, with --log.level=debug."));
    return lines;
}

} // namespace halab::explain
