#include "explain/story.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "explain/diagnoses/ambiguous_failures.h"
#include "explain/diagnoses/attempts.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/diagnoses/lapsed_inhibition.h"
#include "explain/diagnoses/missing_notification.h"
#include "explain/history/correlate.h"
#include "explain/history/related_groups.h"
#include "explain/logs/log_events.h"
#include "explain/shared_advice.h"
#include "explain/timeline_builder.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

namespace halab::explain {

/// The event history of an Alertmanager cluster after correlateEvents(), together with the lookup indexes that point
/// into that history.
struct HistoryAnalysis {
    explicit HistoryAnalysis(ClusterHistory correlated)
        : clusterHistory(std::move(correlated))
    {
    }

    ClusterHistory clusterHistory;
    ClusterTimeline cluster{clusterHistory};
    ReceivedAlertIndex receivedAlerts{clusterHistory};
    std::vector<GroupHistory> histories = buildGroupHistories(clusterHistory);
    RelatedGroups relatedGroups{histories};
    TimelineBuilder timelineBuilder{clusterHistory, cluster, receivedAlerts};
};

namespace {

RepeatedNotification makeRepeat(
    const HistoryAnalysis& analysis, const NotificationRef& previous, const NotificationRef& current, std::size_t index)
{
    return {.clusterHistory = analysis.clusterHistory,
        .cluster = analysis.cluster,
        .receivedAlerts = analysis.receivedAlerts,
        .history = *current.history,
        .previousHistory = *previous.history,
        .previous = *previous.notification,
        .current = *current.notification,
        .number = index + 1};
}

NotificationExplanation explainPair(
    const HistoryAnalysis& analysis, const NotificationRef& previous, const NotificationRef& current, std::size_t index)
{
    auto out = explainRepeat(makeRepeat(analysis, previous, current, index));
    out.notificationIndex = index;
    out.notifications = {previous, current};
    return out;
}

/// Explains why the notification `current` was sent. Returns std::nullopt if there is nothing to explain.
/// 1. Compares `current` with the previous notification of its alert group.
/// 2. If nothing is unexpected, looks for a notification of another group that `current` duplicates, and explains that
/// pair instead.
/// 3. If `current` seems to report new alerts, checks whether they are copies of one alert.
std::optional<NotificationExplanation> explainNotification(
    const HistoryAnalysis& analysis, const NotificationRef& current, std::size_t index)
{
    std::optional<NotificationExplanation> out;
    if (current.notification != current.history->notifications.data())
        out = explainPair(
            analysis, {.history = current.history, .notification = current.notification - 1}, current, index);
    const auto* original = analysis.relatedGroups.findOriginal(*current.notification);
    if (original != nullptr && (!out || out->diagnosis.isExpected))
        out = explainPair(analysis, *original, current, index);
    const bool hasOtherAlerts = out && (out->cause == "news" || out->cause == "alerts-spread");
    if (out && (!hasOtherAlerts || !std::ranges::all_of(current.notification->alerts, &AlertRef::isFiring)))
        return out;
    const auto compared = out ? out->notifications : std::vector{current};
    auto copies = diagnoses::checkAlertCopies(analysis.receivedAlerts, compared);
    if (copies.applies != Certainty::Yes)
        return out;
    // Equal labels would not have prevented the repeat if the senders were not connected.
    const auto split =
        out ? diagnoses::checkNotConnected(makeRepeat(analysis, compared.front(), current, index)) : Diagnosis{};
    if (split.applies == Certainty::Yes)
        copies.details = formatText(I18n::tr("There is a second cause. %1"), {split.summary});
    return NotificationExplanation{
        .cause = "two-alerts", .notificationIndex = index, .notifications = compared, .diagnosis = std::move(copies)};
}

/// Adds explanations for one alert group's failed send attempts to `story`. The explanations are attached to the first
/// notification at or after the first failure, or else to the last notification. If the group sent no notification,
/// adds an explanation for that instead.
void addFailureExplanations(const HistoryAnalysis& analysis, const GroupHistory& history,
    const std::vector<NotificationRef>& arrivals, NotificationStory& story)
{
    const auto outcomes = findFailedSends(analysis.clusterHistory, analysis.cluster, history);
    for (const auto& outcome : outcomes)
        story.possibleDeliveries += outcome.possibleDeliveries();
    story.possibleDeliveries += countAmbiguousAttempts(history);
    if (history.notifications.empty()) {
        story.explanations.push_back(
            explainMissingNotification(analysis.clusterHistory, analysis.cluster, history, outcomes));
        return;
    }
    for (auto& explanation : explainFailedSends(history, outcomes)) {
        const auto next = std::find_if(history.notifications.begin(), history.notifications.end() - 1,
            [&](const SentNotification& notification) { return notification.at >= outcomes.front().at; });
        const auto ref = std::ranges::find(arrivals, &*next, &NotificationRef::notification);
        explanation.notificationIndex = static_cast<std::size_t>(ref - arrivals.begin());
        explanation.notifications = {*ref};
        story.explanations.push_back(std::move(explanation));
    }
    if (!history.ambiguousFailures.empty()) {
        story.explanations.push_back(
            {.cause = std::string(ambiguousGroupCause), .diagnosis = diagnoseAmbiguousFailures(history)});
        story.explanations.back().diagnosis.isExpected = true; // the receiver did get a notification
    }
}

/// Explains the notification `first` if it was sent because a configuration reload routed its alert group to a new
/// receiver. Returns std::nullopt otherwise. `analysis.histories` must be sorted by alert group.
std::optional<NotificationExplanation> explainNewReceiver(const HistoryAnalysis& analysis, const NotificationRef& first)
{
    const auto groupOf = [](const GroupHistory& history) -> auto& { return history.target.group; };
    for (const auto& other : std::ranges::equal_range(analysis.histories, groupOf(*first.history), {}, groupOf)) {
        if (other.notifications.empty() || other.target.receiver == first.history->target.receiver)
            continue;
        auto out = explainPair(analysis, {.history = &other, .notification = &other.notifications.back()}, first, 1);
        out.notificationIndex = 0;
        if (out.cause == "new-receiver")
            return out;
    }
    return std::nullopt;
}

NotificationStory buildStory(const HistoryAnalysis& analysis, const std::vector<const GroupHistory*>& related)
{
    const auto arrivals = mergeNotifications(related);
    const auto copy = std::ranges::find_if(arrivals,
        [&](const NotificationRef& ref) { return analysis.relatedGroups.findOriginal(*ref.notification) != nullptr; });
    NotificationStory out{.target = (copy == arrivals.end() ? related.front() : copy->history)->target};
    for (const auto& ref : arrivals) {
        const auto& notification = *ref.notification;
        auto explanation = explainNotification(analysis, ref, out.notifications.size());
        if (notification.source.traceEventId == 0 && (!explanation || explanation->diagnosis.isExpected))
            if (auto lapsed = diagnoseLapsedInhibition(analysis.cluster, ref))
                explanation = {.cause = "inhibition-lapsed",
                    .notificationIndex = out.notifications.size(),
                    .notifications = {ref},
                    .diagnosis = std::move(*lapsed)};
        if (explanation)
            out.explanations.push_back(std::move(*explanation));
        out.notifications.push_back({.at = notification.deliveryTime(),
            .member = notification.member,
            .group = ref.history->target.group,
            .isFromSnapshotOnly = isFromSnapshotOnly(notification),
            .isAllResolved = notification.isAllResolved.value_or(false)});
    }
    for (const auto* history : related) {
        addFailureExplanations(analysis, *history, arrivals, out);
        if (history->target.group != out.target.group)
            appendUnique(out.relatedGroups, history->target.group);
    }
    // A user reading logs may mistake two alerts with the same name for one. In a lab, the receiver's list shows both.
    const auto* sameName = analysis.relatedGroups.findSameNameNotification(*related.front());
    if (sameName != nullptr && out.explanations.empty() && arrivals.front().notification->source.traceEventId == 0) {
        out.explanations.push_back(explainPair(analysis, *sameName, arrivals.front(), 1));
        out.explanations.back().notificationIndex = 0;
    }
    if (!arrivals.empty() && arrivals.front().notification->source.traceEventId == 0)
        if (auto renamed = explainNewReceiver(analysis, arrivals.front()))
            out.explanations.insert(out.explanations.begin(), std::move(*renamed));
    analysis.timelineBuilder.build(related, out);
    return out;
}

/// Merges similar report entries whose cause is "two-alerts" (two alerts that differ in a label), because a log can
/// produce hundreds of such entries. Keeps the first entry per receiver, integration and route, and counts the rest in
/// `similarGroupCount`. An entry that also has another anomaly is always kept.
void foldSimilarStories(std::vector<NotificationStory>& stories)
{
    const auto isTwoAlertsCause = [](const NotificationExplanation& explanation) {
        return explanation.cause == "two-alerts";
    };
    const auto isOtherAnomaly = [&](const NotificationExplanation& explanation) {
        return !explanation.diagnosis.isExpected && !isTwoAlertsCause(explanation);
    };
    std::map<std::string, std::size_t> indexByKey;
    std::vector<NotificationStory> out;
    for (auto& story : stories) {
        const bool folds = std::ranges::any_of(story.explanations, isTwoAlertsCause) &&
            std::ranges::none_of(story.explanations, isOtherAnomaly);
        const auto key = story.target.receiver + "\n" + story.target.integration + "\n" +
            tracking::routeOfGroup(story.target.group) + (story.hasAnomaly() ? "\n?" : "");
        if (const auto [known, isNew] =
                folds ? indexByKey.try_emplace(key, out.size()) : std::pair{indexByKey.end(), true};
            !isNew) {
            ++out[known->second].similarGroupCount;
            continue;
        }
        out.push_back(std::move(story));
    }
    stories = std::move(out);
}

/// Points out each receiver of which several integrations of one kind have notified about the same group. Logs do not
/// say where an integration sends, so this is no anomaly.
void noteRepeatedIntegrations(std::vector<NotificationStory>& stories)
{
    std::map<NotificationTarget, std::vector<NotificationStory*>> storiesByKind;
    for (NotificationStory& story : stories)
        if (const auto& [group, receiver, integration] = story.target; !story.notifications.empty())
            storiesByKind[{group, receiver, integrationKind(integration)}].push_back(&story);
    std::set<std::pair<std::string, std::string>> noted;
    for (const auto& [target, alike] : storiesByKind)
        if (alike.size() > 1 && noted.emplace(target.receiver, target.integration).second)
            alike.front()->explanations.push_back({.cause = "two-integrations",
                .diagnosis = {.applies = Certainty::Yes,
                    .summary = formatText(I18n::tr("The receiver %1 has %2 integrations of the kind %3, so it got this "
                                                   "notification %2 times."),
                        {target.receiver, std::to_string(alike.size()), target.integration}),
                    .details = I18n::tr("Each integration of a receiver sends its own notification."),
                    .advice = I18n::tr(advice::mergeIntegrations),
                    .isExpected = true}});
}

} // namespace

bool NotificationStory::hasAnomaly() const
{
    return std::ranges::any_of(explanations, [](const auto& explanation) { return !explanation.diagnosis.isExpected; });
}

std::optional<std::size_t> NotificationStory::findExplanationAt(Time received) const
{
    if (notifications.empty())
        return std::nullopt;
    const auto distance = [&](const StoryNotification& notification) {
        return std::chrono::abs(notification.at - received);
    };
    const auto nearest = std::ranges::min_element(std::views::reverse(notifications),
        [&](const StoryNotification& a, const StoryNotification& b) { return distance(a) < distance(b); });
    const auto requested = static_cast<std::size_t>(notifications.rend() - nearest) - 1;
    auto first = requested;
    while (first > 0 && (!notifications[first - 1].isAllResolved || notifications[first].isAllResolved))
        --first;
    const auto rank = [&](const NotificationExplanation& explanation) {
        const bool isNear = explanation.notificationIndex >= first && explanation.notificationIndex <= requested;
        const bool isOwn = explanation.notificationIndex == requested;
        return std::tuple(isNear && !explanation.diagnosis.isExpected, isNear && explanation.cause == "reminder",
            isOwn && explanation.notifications.size() > 1, isOwn, isNear ? explanation.notificationIndex : 0);
    };
    const auto best = std::ranges::max_element(explanations, {}, rank);
    if (best == explanations.end() || best->notificationIndex < first || best->notificationIndex > requested)
        return std::nullopt;
    return static_cast<std::size_t>(best - explanations.begin());
}

NotificationStory DiagnosisReport::focusOnExplanation(const NotificationStory& story, std::size_t explanation) const
{
    auto out = story;
    out.explanations = {story.explanations.at(explanation)};
    if (!out.explanations.front().notifications.empty())
        analysis->timelineBuilder.buildForExplanation(out.explanations.front(), out);
    return out;
}

DiagnosisReport explain(ClusterHistory clusterHistory)
{
    correlateEvents(clusterHistory);
    const auto analysis = std::make_shared<const HistoryAnalysis>(std::move(clusterHistory));
    DiagnosisReport out{.stories = {},
        .members = analysis->clusterHistory.members,
        .files = analysis->clusterHistory.files,
        .analysis = analysis,
        .unreadFiles = analysis->clusterHistory.unreadFiles,
        .warnings = analysis->clusterHistory.warnings};
    for (const auto& related : analysis->relatedGroups.sets())
        out.stories.push_back(buildStory(*analysis, related));
    const auto begin = [](const NotificationStory& story) {
        return story.timeline.empty() ? Time::max() : story.timeline.front().at;
    };
    std::ranges::stable_sort(out.stories, [&](const NotificationStory& a, const NotificationStory& b) {
        return a.hasAnomaly() != b.hasAnomaly() ? a.hasAnomaly() : begin(a) < begin(b);
    });
    if (!out.files.empty()) {
        foldSimilarStories(out.stories);
        noteRepeatedIntegrations(out.stories);
        out.problems = findLoggedProblems(analysis->clusterHistory);
    }
    for (const auto& [name, events] : analysis->clusterHistory.prometheusEvents)
        if (events.empty() || events.front().source.traceEventId == 0) // a trace is not a log
            out.prometheusServers.push_back(name);
    return out;
}

} // namespace halab::explain
