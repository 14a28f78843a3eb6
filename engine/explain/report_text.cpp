#include "base/human_duration.h"
#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"
#include "explain/doubts.h"
#include "explain/report.h"
#include "explain/words.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <set>
#include <span>

namespace halab::explain {

namespace report_text_detail {

using Lines = std::vector<std::string>;

/// The maximum number of stories without anomalies to list.
constexpr std::size_t quietStoriesMax = 20;

std::size_t width(std::string_view text)
{
    std::size_t out = 0;
    for (std::size_t i = 0; i < text.size(); ++out)
        i += decodeUtf8(text.substr(i)).size;
    return out;
}

std::string padded(const std::string& text, std::size_t columns)
{
    return text + std::string(columns - std::min(columns, width(text)) + 2, ' ');
}

/// Shortens `text` to `columns` characters. Long errors still appear in full in the explanation.
std::string cut(const std::string& text, std::size_t columns)
{
    std::size_t end = 0;
    for (std::size_t column = 1; column < columns && end < text.size(); ++column)
        end += decodeUtf8(std::string_view(text).substr(end)).size;
    return width(text) <= columns ? text : text.substr(0, end) + "…";
}

std::string groupWords(const Target& target)
{
    const auto labels = readGroupKey(target.group).labels;
    return labels.empty() ? "a group without a name in the logs" : labels;
}

std::string receiverWords(const Target& target)
{
    return target.receiver.empty() ? "Nobody" : target.receiver + " (" + target.integration + ")";
}

/// Returns the headline for a group without an accepted notification. Only some causes prove that none arrived.
std::string silentHeadline(const Story& story)
{
    const auto about = " about " + groupWords(story.target);
    const auto& cause = story.explanations.front().cause;
    if (cause == "no-answer")
        return "The logs do not say whether " + receiverWords(story.target) + " got a notification" + about;
    if (cause == "unknown" || cause == "ended" || cause == doubtful)
        return "The logs show no notification" + about;
    if (story.target.receiver.empty())
        return "Nobody was notified" + about;
    return receiverWords(story.target) + (story.uncertain > 0 ? " accepted" : " got") + " no notification" + about;
}

std::string headline(const Story& story)
{
    if (story.messages.empty())
        return silentHeadline(story);
    const auto group = groupWords(story.target);
    std::set<std::string> others;
    for (const auto& other : story.others)
        others.insert(groupWords({other, {}, {}}));
    others.erase(group);
    const auto span = story.messages.back().at - story.messages.front().at;
    return receiverWords(story.target) + " got " + countWords(story.messages.size(), "message") + " about " +
        (others.empty() ? group : joined(others) + " and " + group) +
        (story.messages.size() > 2          ? " within " + formatHumanDuration(span)
                : story.messages.size() > 1 ? ", " + formatHumanDuration(span) + " apart"
                                            : "") +
        (story.uncertain > 0 ? ", and perhaps " + std::to_string(story.uncertain) + " more" : "");
}

void addMoments(const Story& story, Lines& lines)
{
    std::size_t members = 0, whats = 0;
    static constexpr std::size_t whatMax = 64;
    for (const auto& moment : story.moments) {
        members = std::max(members, width(moment.member));
        whats = std::max(whats, std::min(width(moment.what), whatMax));
    }
    std::string date;
    for (const auto& moment : story.moments) {
        if (const auto today = dateWords(moment.at); today != date) {
            lines.push_back("  " + today + ", UTC");
            date = today;
        }
        lines.push_back("  " + clockWords(moment.at) + "  " + padded(moment.member, members) +
            padded(cut(moment.what, whatMax), whats) + (moment.isObserved ? "observed   " : "concluded  ") +
            moment.how);
    }
    if (story.leftOut > 0)
        lines.push_back("  " + countWords(story.leftOut, "more event") + " not shown");
}

/// Appends the summary of the diagnosis and its details, if any.
void addExplanation(const Explanation& explanation, Lines& lines)
{
    lines.push_back("  " + explanation.ruling.answer);
    if (!explanation.ruling.because.empty())
        lines.push_back("  " + explanation.ruling.because);
}

/// Appends a titled list of the distinct `texts` of the story's unexpected explanations.
void addList(const std::string& title, const Story& story, std::vector<std::string> Explanation::*texts, Lines& lines)
{
    std::set<std::string> told;
    for (const auto& explanation : story.explanations) {
        if (explanation.ruling.isExpected)
            continue;
        for (const auto& text : explanation.*texts) {
            if (told.empty())
                lines.push_back("  " + title);
            if (told.insert(text).second)
                lines.push_back("    - " + text);
        }
    }
}

void addAdvice(const Story& story, Lines& lines)
{
    std::set<std::string> told;
    for (const auto& explanation : story.explanations)
        if (const auto& advice = explanation.ruling.advice;
            !explanation.ruling.isExpected && !advice.empty() && told.insert(advice).second)
            lines.push_back("  How to prevent this: " + advice);
}

void addQuestion(const Story& story, Lines& lines)
{
    lines.emplace_back();
    lines.push_back(headline(story));
    for (const auto& explanation : story.explanations)
        addExplanation(explanation, lines);
    if (story.alike > 0)
        lines.push_back("  The same is true for " + countWords(story.alike, "more group") + ".");
    lines.emplace_back();
    addMoments(story, lines);
    const auto before = lines.size();
    addAdvice(story, lines);
    addList("Ruled out:", story, &Explanation::excluded, lines);
    addList("Not known:", story, &Explanation::missing, lines);
    if (lines.size() > before)
        lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(before), std::string());
}

/// Returns e.g. "m1" or "m1 and m2". Omits senders whose logs are not available.
std::string sendersOf(const Story& story)
{
    std::set<std::string> names;
    for (const auto& message : story.messages)
        if (!message.member.empty())
            names.insert(message.member);
    std::string out;
    for (const auto& name : names)
        out += (out.empty() ? "" : name == *names.rbegin() ? " and " : ", ") + name;
    return out;
}

void addQuiet(const Story& story, Lines& lines)
{
    std::string line = receiverWords(story.target) + ", " + groupWords(story.target) + ": ";
    if (story.messages.empty()) {
        lines.push_back(line + story.explanations.front().ruling.answer);
        return;
    }
    const bool isOnce = story.messages.size() == 1;
    const auto& first = story.messages.front();
    line += first.isOnlyKept ? "last notified at "
        : isOnce             ? "notified once, at "
                             : countWords(story.messages.size(), "notification") + " since ";
    const std::string senders = isOnce ? first.member : sendersOf(story);
    lines.push_back(
        line + clockWords(first.at) + " on " + dateWords(first.at) + (senders.empty() ? "" : ", by " + senders));
    for (const auto& explanation : story.explanations)
        lines.push_back("  " + explanation.ruling.answer);
}

void addMembers(const Account& account, Lines& lines)
{
    if (!account.members.empty() || account.senders.empty())
        lines.push_back(countWords(account.members.size(), "Alertmanager") + ": " +
            joined(account.members, ", ", [](const auto& member) { return member.first; }));
    if (!account.senders.empty())
        lines.push_back(countWords(account.senders.size(), "Prometheus server") + ": " + joined(account.senders));
    if (std::ranges::any_of(account.members, [](const auto& member) { return member.second.isToldApart; }))
        lines.emplace_back(
            "Some lines do not say which Alertmanager wrote them. HA Lab tells the Alertmanagers apart by "
            "who notifies first, so a single line may be given to the wrong one. With `kubectl logs --prefix` each "
            "line has a name.");
    for (const auto& [name, member] : account.members) {
        if (member.ahead != Duration{})
            lines.push_back("The clock of " + name + " is " + formatHumanDuration(std::chrono::abs(member.ahead)) +
                (member.ahead > Duration{} ? " ahead" : " behind") +
                ", according to the gossip in both logs. Its times are corrected here.");
        if (member.hasLog && !member.tellsAll)
            lines.push_back("The log of " + name + " has few details. Start it with --log.level=debug next time.");
    }
}

} // namespace report_text_detail

std::vector<std::string> writeText(const Account& account, const Story& story)
{
    using namespace report_text_detail;
    Lines lines;
    addMembers(account, lines);
    addQuestion(story, lines);
    return lines;
}

std::vector<std::string> writeHeading(const Part& part)
{
    if (part.count == 1)
        return {};
    const auto when = [](Time at) { return clockWords(at) + ", " + dateWords(at); };
    std::vector<std::string> lines{"",
        filled(Words::tr("Part %1 of %2: from %3 to %4 (UTC)"),
            {std::to_string(part.number), std::to_string(part.count), when(part.from), when(part.until)})};
    if (part.number == 1)
        lines.insert(lines.begin(),
            Words::tr(
                "These logs have many events, so HA Lab explains them in parts that overlap a little. It compares "
                "notifications only within a part. To look across a border, use --since and --until."));
    return lines;
}

std::vector<std::string> writeTroubles(const Account& account)
{
    constexpr std::size_t shownMax = 20;
    std::vector<std::string> lines;
    for (const auto& trouble : std::span(account.troubles).first(std::min(account.troubles.size(), shownMax))) {
        const auto when = [](Time at) { return clockWords(at).substr(0, 8) + ", " + dateWords(at); };
        const auto place = trouble.source.file + ":" + std::to_string(trouble.source.line);
        lines.insert(lines.end(), {"", trouble.answer});
        if (!trouble.because.empty())
            lines.push_back("  " + trouble.because);
        lines.push_back("  " +
            (trouble.lines == 1
                    ? filled(Words::tr("Logged at %1 (UTC): %2"), {when(trouble.from), place})
                    : filled(Words::tr("Logged %1 times from %2 to %3 (UTC), last in %4"),
                          {std::to_string(trouble.lines), when(trouble.from), when(trouble.until), place})));
        lines.push_back("  " + filled(Words::tr("What to do: %1"), {trouble.advice}));
    }
    if (account.troubles.size() > shownMax)
        lines.insert(lines.end(),
            {"",
                filled(Words::tr("%1 more problems are not shown. `halab explain --format=json` lists all."),
                    {std::to_string(account.troubles.size() - shownMax)})});
    return lines;
}

std::vector<std::string> writeText(const Account& account)
{
    using namespace report_text_detail;
    Lines lines;
    addMembers(account, lines);
    std::ranges::move(writeTroubles(account), std::back_inserter(lines));
    std::size_t quiet = 0;
    for (const auto& story : account.stories) {
        if (story.isQuestion()) {
            addQuestion(story, lines);
            continue;
        }
        if (++quiet == 1)
            lines.emplace_back();
        if (quiet <= quietStoriesMax)
            addQuiet(story, lines);
    }
    if (quiet > quietStoriesMax)
        lines.push_back("There is nothing to explain about " + countWords(quiet - quietStoriesMax, "more group") + ".");
    if (!account.stories.empty())
        return lines;
    if (!account.troubles.empty())
        lines.emplace_back();
    if (account.members.empty() && !account.senders.empty())
        lines.emplace_back("These files contain no log of an Alertmanager. Add those to see what was notified.");
    else if (account.troubles.empty())
        lines.emplace_back("These files contain no notification and no flush of a group of alerts.");
    else
        lines.emplace_back("These files name no group of alerts, so they do not show which notifications were sent.");
    return lines;
}

} // namespace halab::explain
