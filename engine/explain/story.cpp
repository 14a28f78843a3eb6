#include "explain/story.h"

#include "explain/attempts.h"
#include "explain/doubts.h"
#include "explain/links.h"
#include "explain/matters.h"
#include "explain/moments.h"
#include "explain/rulings.h"
#include "explain/silent.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <tuple>
#include <utility>

namespace halab::explain {

/// A correlated history and the indexes that point into it.
struct Findings {
    explicit Findings(Record joined)
        : record(std::move(joined))
    {
    }

    Record record;
    Cluster cluster{record};
    Reports reports{record};
    std::vector<GroupHistory> histories = groupHistories(record);
    Matters matters{histories};
    Moments moments{record, cluster, reports};
};

namespace story_detail {

Explanation explainPair(const Findings& findings, const Place& before, const Place& again, std::size_t index)
{
    auto out = explainRepeat({.record = findings.record,
        .cluster = findings.cluster,
        .reports = findings.reports,
        .history = *again.history,
        .earlier = *before.history,
        .before = *before.message,
        .again = *again.message,
        .number = index + 1});
    out.message = index;
    out.about = {before, again};
    return out;
}

/// Explains a notification as a successor in its own group or as a duplicate from another group, preferring an
/// unexpected cause.
std::optional<Explanation> explainMessage(const Findings& findings, const Place& again, std::size_t index)
{
    std::optional<Explanation> out;
    if (again.message != again.history->messages.data())
        out = explainPair(findings, {.history = again.history, .message = again.message - 1}, again, index);
    const auto* original = findings.matters.original(*again.message);
    if (original != nullptr && (!out || out->ruling.isExpected))
        out = explainPair(findings, *original, again, index);
    if (out && out->cause != "news")
        return out;
    if (auto copies = rulings::alertCopies(findings.reports, *again.message); copies.is == Answer::Yes)
        return Explanation{.cause = "two-alerts",
            .message = index,
            .about = out ? out->about : std::vector{again},
            .ruling = std::move(copies)};
    return out;
}

/// Adds the explanations for one group's failures. They are attached to the notification that the first failure led to,
/// or to the next one.
void addFailures(
    const Findings& findings, const GroupHistory& history, const std::vector<Place>& arrivals, Story& story)
{
    const auto sendings = sendingsOf(findings.record, findings.cluster, history);
    for (const auto& sending : sendings)
        story.uncertain += sending.uncertain();
    story.uncertain += doubtfulAttempts(history);
    if (history.messages.empty()) {
        story.explanations.push_back(explainSilence(findings.record, findings.cluster, history, sendings));
        return;
    }
    for (auto& explanation : explainSendings(history, sendings)) {
        const auto next = std::find_if(history.messages.begin(), history.messages.end() - 1,
            [&](const Message& message) { return message.at >= sendings.front().at; });
        const auto place = std::ranges::find(arrivals, &*next, &Place::message);
        explanation.message = static_cast<std::size_t>(place - arrivals.begin());
        explanation.about = {*place};
        story.explanations.push_back(std::move(explanation));
    }
    if (!history.doubts.empty()) {
        story.explanations.push_back({.cause = std::string(doubtful), .ruling = rulingOfDoubts(history)});
        story.explanations.back().ruling.isExpected = true; // the receiver did get a notification
    }
}

/// Checks whether a reload gave the group's route another receiver. Relies on the histories being sorted by group.
std::optional<Explanation> explainNewReceiver(const Findings& findings, const Place& first)
{
    const auto groupOf = [](const GroupHistory& history) -> auto& { return history.target.group; };
    for (const auto& other : std::ranges::equal_range(findings.histories, groupOf(*first.history), {}, groupOf)) {
        if (other.messages.empty() || other.target.receiver == first.history->target.receiver)
            continue;
        auto out = explainPair(findings, {.history = &other, .message = &other.messages.back()}, first, 1);
        out.message = 0;
        if (out.cause == "new-receiver")
            return out;
    }
    return std::nullopt;
}

Story tell(const Findings& findings, const std::vector<const GroupHistory*>& matter)
{
    const auto arrivals = arrivalsOf(matter);
    const auto copy = std::ranges::find_if(
        arrivals, [&](const Place& place) { return findings.matters.original(*place.message) != nullptr; });
    Story out{.target = (copy == arrivals.end() ? matter.front() : copy->history)->target};
    for (const auto& place : arrivals) {
        const auto& message = *place.message;
        if (auto explanation = explainMessage(findings, place, out.messages.size()))
            out.explanations.push_back(std::move(*explanation));
        out.messages.push_back({.at = message.cameAt(),
            .member = message.member,
            .group = place.history->target.group,
            .isOnlyKept = isOnlyKept(message),
            .isOver = message.isOver.value_or(false)});
    }
    for (const auto* history : matter) {
        addFailures(findings, *history, arrivals, out);
        if (history->target.group != out.target.group && std::ranges::count(out.others, history->target.group) == 0)
            out.others.push_back(history->target.group);
    }
    // A user reading logs may mistake two alerts with the same name for one. In a lab, the receiver's list shows both.
    const auto* namesake = findings.matters.namesake(*matter.front());
    if (namesake != nullptr && out.explanations.empty() && arrivals.front().message->source.event == 0) {
        out.explanations.push_back(explainPair(findings, *namesake, arrivals.front(), 1));
        out.explanations.back().message = 0;
    }
    if (!arrivals.empty() && arrivals.front().message->source.event == 0)
        if (auto renamed = explainNewReceiver(findings, arrivals.front()))
            out.explanations.insert(out.explanations.begin(), std::move(*renamed));
    findings.moments.tell(matter, out);
    return out;
}

/// Merges the stories of groups that differ only in their labels, of which a log can have hundreds.
void foldAlike(std::vector<Story>& stories)
{
    const auto isOfTwoAlerts = [](const Explanation& one) { return one.cause == "two-alerts"; };
    const auto isOtherSurprise = [&](const Explanation& one) { return !one.ruling.isExpected && !isOfTwoAlerts(one); };
    std::map<std::string, std::size_t> first;
    std::vector<Story> out;
    for (auto& story : stories) {
        const bool folds = std::ranges::any_of(story.explanations, isOfTwoAlerts) &&
            std::ranges::none_of(story.explanations, isOtherSurprise);
        const auto key = story.target.receiver + "\n" + story.target.integration + "\n" +
            routeOfGroup(story.target.group) + (story.isQuestion() ? "\n?" : "");
        if (const auto [known, isNew] = folds ? first.try_emplace(key, out.size()) : std::pair{first.end(), true};
            !isNew) {
            ++out[known->second].alike;
            continue;
        }
        out.push_back(std::move(story));
    }
    stories = std::move(out);
}

} // namespace story_detail

bool Story::isQuestion() const
{
    return std::any_of(
        explanations.begin(), explanations.end(), [](const auto& one) { return !one.ruling.isExpected; });
}

std::optional<std::size_t> Story::answerAbout(Time received) const
{
    if (messages.empty())
        return std::nullopt;
    const auto distance = [&](const Delivered& message) { return std::chrono::abs(message.at - received); };
    const auto nearest = std::min_element(messages.rbegin(), messages.rend(),
        [&](const Delivered& a, const Delivered& b) { return distance(a) < distance(b); });
    const auto asked = static_cast<std::size_t>(messages.rend() - nearest) - 1;
    auto first = asked;
    while (first > 0 && (!messages[first - 1].isOver || messages[first].isOver))
        --first;
    const auto weight = [&](const Explanation& one) {
        const bool isNear = one.message >= first && one.message <= asked;
        const bool isOwn = one.message == asked;
        return std::tuple(isNear && !one.ruling.isExpected, isNear && one.cause == "reminder",
            isOwn && one.about.size() > 1, isOwn, isNear ? one.message : 0);
    };
    const auto best = std::ranges::max_element(explanations, {}, weight);
    if (best == explanations.end() || best->message < first || best->message > asked)
        return std::nullopt;
    return static_cast<std::size_t>(best - explanations.begin());
}

Story Account::closeUp(const Story& story, std::size_t explanation) const
{
    auto out = story;
    out.explanations = {story.explanations.at(explanation)};
    if (!out.explanations.front().about.empty())
        findings->moments.tellOf(out.explanations.front(), out);
    return out;
}

Account explain(Record record)
{
    using namespace story_detail;
    joinFacts(record);
    const auto findings = std::make_shared<const Findings>(std::move(record));
    Account out{
        .stories = {}, .members = findings->record.members, .files = findings->record.files, .findings = findings};
    for (const auto& matter : findings->matters.all())
        out.stories.push_back(tell(*findings, matter));
    const auto begin = [](const Story& story) {
        return story.moments.empty() ? Time::max() : story.moments.front().at;
    };
    std::stable_sort(out.stories.begin(), out.stories.end(), [&](const Story& a, const Story& b) {
        return a.isQuestion() != b.isQuestion() ? a.isQuestion() : begin(a) < begin(b);
    });
    if (!out.files.empty()) {
        foldAlike(out.stories);
        out.troubles = troublesOf(findings->record);
    }
    for (const auto& [name, facts] : findings->record.senders)
        out.senders.push_back(name);
    return out;
}

} // namespace halab::explain
