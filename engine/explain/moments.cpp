#include "explain/moments.h"

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/words.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <utility>

namespace halab::explain {

namespace moments_detail {

constexpr std::size_t momentsMax = 60; ///< Per story.
constexpr Duration shortAnswer = std::chrono::milliseconds{100}; ///< Shorter response times are not mentioned.

std::string alertWords(const std::vector<AlertMark>& alerts)
{
    static constexpr std::size_t namesMax = 3;
    std::set<std::string> names;
    for (const auto& alert : alerts)
        names.insert(alert.name);
    std::string out;
    std::size_t number = 0;
    for (const auto& name : names) {
        if (++number > namesMax)
            return out + " …";
        out += (out.empty() ? "" : ", ") + name;
    }
    return out;
}

std::string flushWords(const Fact& fact)
{
    const auto resolved =
        std::count_if(fact.alerts.begin(), fact.alerts.end(), [](const auto& alert) { return !alert.isFiring; });
    return filled(Words::tr("flushed the group: %1%2"),
        {countWords(static_cast<std::size_t>(std::max(fact.number, 0)), "alert"),
            (resolved > 0 ? filled(Words::tr(", %1 resolved"), {std::to_string(resolved)}) : "")});
}

/// Returns the timeline text for an event, or an empty string if its kind is not shown.
std::string momentWords(const Fact& fact)
{
    const auto receiver = fact.target.receiver.empty() ? Words::tr("the receiver") : fact.target.receiver;
    switch (fact.what) {
    case What::Started:
        return Words::tr("started", "a program");
    case What::Stopping:
        return Words::tr("received the signal to stop");
    case What::Killed:
        return Words::tr("was killed", "a program");
    case What::Wiped:
        return Words::tr("lost the data on its disk");
    case What::ConfigLoaded:
        return Words::tr("loaded its configuration");
    case What::Slept:
        return filled(Words::tr("was suspended for %1"), {formatHumanDuration(fact.took.value_or(Duration{}))});
    case What::AlertCame:
        if (!fact.peer.empty())
            return filled(
                saysFiring(fact) ? Words::tr("got %1 from %2, firing") : Words::tr("got %1 from %2, resolved"),
                {alertWords(fact.alerts), fact.peer});
        return filled(fact.alerts.front().isFiring ? Words::tr("got %1, firing") : Words::tr("got %1, resolved"),
            {alertWords(fact.alerts)});
    case What::Flushed:
        return flushWords(fact);
    case What::Waited:
        return filled(
            Words::tr("started to wait for its turn: %1"), {formatHumanDuration(fact.took.value_or(Duration{}))});
    case What::KeptSilent:
        return filled(Words::tr("sent nothing because of %1"), {fact.text});
    case What::Sent:
        if (fact.isOpen())
            return filled(Words::tr("%1 received the notification and has not answered yet"), {receiver});
        return filled(Words::tr("%1 accepted the notification%2%3"),
            {receiver,
                (fact.took >= shortAnswer ? filled(Words::tr(", after %1"), {formatHumanDuration(*fact.took)}) : ""),
                (fact.number > 1 ? filled(Words::tr(", on attempt %1"), {std::to_string(fact.number)}) : "")});
    case What::Unconfirmed:
        return filled(Words::tr("%1 received the notification, but no confirmation came back"), {receiver});
    case What::AttemptFailed:
        return filled(Words::tr("an attempt to notify %1 failed: %2"), {receiver, fact.text});
    case What::GaveUp:
        return filled(Words::tr("gave up: %1"), {fact.text});
    case What::EntryCame:
        return filled(Words::tr("got the log entry of %1"), {memberWords(fact.entry->writer)});
    case What::EntryKept:
        return filled(Words::tr("its notification log has a notification to %1"), {receiver});
    case What::UdpBlocked:
        return Words::tr("reached a peer over TCP, but not over UDP");
    default:
        return {};
    }
}

std::string place(const Source& source)
{
    if (source.file.empty())
        return source.words;
    return source.file + (source.line > 0 ? ":" + std::to_string(source.line) : "") + " “" + source.words + "”";
}

/// Converts an event to a timeline entry, whose description is empty if the event is not shown.
Moment momentOf(const Fact& fact)
{
    Moment out{.at = fact.at, .member = fact.member, .what = momentWords(fact)};
    if (out.what.empty())
        return out;
    out.how = place(fact.source);
    out.kind = fact.what;
    out.took = fact.took;
    out.isOpen = fact.isOpen();
    out.source = fact.source;
    if (fact.what == What::Sent || fact.what == What::Unconfirmed || fact.what == What::AttemptFailed)
        out.attempt = std::max(fact.number, 1);
    if (fact.what == What::Unconfirmed) {
        out.at = *fact.arrived;
        out.took = out.at - fact.at;
    }
    if (fact.what == What::AlertCame) {
        out.brief = fact.peer.empty() ? alertWords(fact.alerts) : fact.peer;
        out.isResolved = !fact.alerts.front().isFiring;
    }
    if (fact.what == What::EntryCame) {
        out.written = fact.entry->at;
        out.writer = fact.entry->writer;
    }
    return out;
}

/// Returns the integration, route or labels that distinguish the event's target from that of `other`.
std::string wayWords(const Fact& fact, const GroupHistory& other)
{
    const auto& own = fact.target;
    if (own.group == other.target.group)
        return own.integration;
    const auto key = readGroupKey(own.group);
    return key.route == routeOfGroup(other.target.group) ? key.labels : key.route;
}

} // namespace moments_detail

/// Selects the events for a timeline: those in the rounds (from flush to delivery) of the chosen notifications, and
/// non-routine events between the rounds.
class Moments::Choice {
public:
    std::set<const GroupHistory*> histories;
    std::set<const Fact*> evidence; ///< Events that are always included.
    Time from = Time::max(), until = Time::min();

    void add(const Place& place)
    {
        static constexpr Duration before = std::chrono::milliseconds{100}, after = std::chrono::seconds{2};
        const auto& message = *place.message;
        histories.insert(place.history);
        addRound(message.flushed.value_or(message.at) - before, message.at + after);
        if (message.flush != nullptr)
            evidence.insert(message.flush);
        if (isOnlyKept(message))
            m_kept.emplace(message.source.file, message.at);
    }

    void add(const Explanation& explanation)
    {
        for (const auto& place : explanation.about)
            add(place);
        evidence.insert(explanation.ruling.facts.begin(), explanation.ruling.facts.end());
        for (const auto& conclusion : explanation.ruling.conclusions)
            addRound(conclusion.at, conclusion.at);
    }

    /// Selects the first round of a group that never notified. Later flushes only repeat it.
    void addFirstRound(const GroupHistory& history)
    {
        histories.insert(&history);
        std::set<std::string> members;
        for (const auto* fact : history.facts) {
            if (fact->what == What::Flushed && !members.insert(fact->member).second)
                break;
            evidence.insert(fact);
            addRound(fact->at, fact->at);
        }
    }

    /// Returns true if the event belongs in the timeline. A flush must have led to a notification, and a snapshot entry
    /// must be the only record of one.
    bool shows(const Fact& fact) const
    {
        if (evidence.contains(&fact))
            return true;
        if (fact.what == What::EntryKept)
            return m_kept.contains({fact.source.file, fact.at});
        if (fact.what == What::Waited || fact.what == What::KeptSilent) {
            const auto round = m_rounds.lower_bound(fact.at);
            return round != m_rounds.end() && round->second <= fact.at;
        }
        return fact.what != What::Flushed && fact.at >= from && fact.at <= until;
    }

private:
    /// Adds a time interval, merging it with overlapping ones.
    void addRound(Time begin, Time end)
    {
        for (auto it = m_rounds.lower_bound(begin); it != m_rounds.end() && it->second <= end;
             it = m_rounds.erase(it)) {
            begin = std::min(begin, it->second);
            end = std::max(end, it->first);
        }
        m_rounds.emplace(end, begin);
        from = std::min(from, begin);
        until = std::max(until, end);
    }

    std::map<Time, Time> m_rounds; ///< Maps the end of each round to its start.
    /// File and time of the notifications known only from a snapshot.
    std::set<std::pair<std::string, Time>> m_kept;
};

Moments::Moments(const Record& record, const Cluster& cluster, const Reports& reports)
    : m_record(record)
    , m_cluster(cluster)
    , m_reports(reports)
{
    for (const auto& fact : record.facts)
        if (isOfLife(fact.what) || fact.what == What::UdpBlocked)
            m_lives.push_back(&fact);
}

const Fact* Moments::newsOf(const Fact& flush, const Fact* before) const
{
    const Fact* out = nullptr;
    for (const auto& alert : flush.alerts) {
        const auto* report = m_reports.lastChange(flush, alert, before);
        if (report == nullptr)
            continue;
        const bool isNews = alert.id.empty() || saysFiring(*report) == alert.isFiring;
        if (isNews && (out == nullptr || report < out))
            out = report;
    }
    return out;
}

void Moments::write(const Choice& choice, Story& story) const
{
    using namespace moments_detail;
    std::map<const Fact*, Moment> moments; // in chronological order
    std::set<std::string> members;
    const auto add = [&](const Fact& fact) -> Moment& {
        members.insert(fact.member);
        return moments.insert_or_assign(&fact, momentOf(fact)).first->second;
    };
    for (const auto* fact : choice.evidence)
        add(*fact);
    for (const auto* history : choice.histories) {
        const auto* other =
            history == *choice.histories.begin() ? *choice.histories.rbegin() : *choice.histories.begin();
        std::map<std::string, const Fact*> flushes; // the last one of each member
        std::set<std::string> waiting; // members whose peer wait is shown, so its end must be too
        for (const auto* fact : history->facts) {
            const auto* before = fact->what == What::Flushed ? std::exchange(flushes[fact->member], fact) : nullptr;
            const bool endsWait = fact->what != What::EntryCame && waiting.erase(fact->member) > 0;
            if (!choice.shows(*fact) && !(endsWait && fact->what == What::KeptSilent))
                continue;
            auto& moment = add(*fact);
            if (fact->what == What::Waited)
                waiting.insert(fact->member);
            if (const auto way = other == history ? std::string() : wayWords(*fact, *other); !way.empty())
                moment.what += " (" + way + ")";
            if (const auto* news = fact->what == What::Flushed ? newsOf(*fact, before) : nullptr) {
                moment.took = fact->at - news->at;
                add(*news);
            }
        }
    }
    std::set<std::string> warned; // show one UDP warning per member
    for (const auto* fact : m_lives)
        if (choice.shows(*fact) && members.contains(fact->member) &&
            (fact->what != What::UdpBlocked || warned.insert(fact->member).second))
            add(*fact);
    story.moments.clear();
    for (auto& [fact, moment] : moments)
        if (!moment.what.empty())
            story.moments.push_back(std::move(moment));
    for (const auto& explanation : story.explanations)
        for (const auto& conclusion : explanation.ruling.conclusions)
            story.moments.push_back({.at = conclusion.at,
                .member = conclusion.member,
                .what = conclusion.what,
                .isObserved = conclusion.isObserved,
                .how = conclusion.how,
                .kind = What::Looked});
    std::ranges::stable_sort(story.moments, {}, &Moment::at);
    story.leftOut = story.moments.size() - std::min(story.moments.size(), momentsMax);
}

void Moments::notePositions(Time at, Story& story) const
{
    story.positions.clear();
    for (const auto& [name, member] : m_record.members)
        if (const auto position = m_cluster.position(name, at))
            story.positions[name] = *position;
}

void Moments::tell(const std::vector<const GroupHistory*>& matter, Story& story) const
{
    Choice choice;
    for (const auto& explanation : story.explanations)
        if (!explanation.ruling.isExpected)
            choice.add(explanation);
    if (choice.histories.empty())
        for (const auto& place : arrivalsOf(matter))
            choice.add(place);
    if (choice.histories.empty())
        choice.addFirstRound(*matter.front());
    write(choice, story);
    story.moments.resize(story.moments.size() - story.leftOut);
    story.moments.shrink_to_fit();
    if (!story.moments.empty())
        notePositions(story.moments.back().at, story);
}

void Moments::tellOf(const Explanation& explanation, Story& story) const
{
    Choice choice;
    choice.add(explanation);
    write(choice, story);
    // Trim from the middle, because the notifications are at both ends. Flushes are always kept.
    std::vector<Moment> kept;
    auto surplus = story.leftOut;
    for (auto& moment : story.moments) {
        if (surplus > 0 && kept.size() >= moments_detail::momentsMax / 2 && moment.kind != What::Flushed)
            --surplus;
        else
            kept.push_back(std::move(moment));
    }
    story.moments = std::move(kept);
    const auto& message = *explanation.about.back().message;
    notePositions(message.flushed.value_or(message.at), story);
}

} // namespace halab::explain
