#include "running/notified.h"

#include "alertmanager/defaults.h"
#include "explain/evidence.h"
#include "explain/log_events.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <chrono>

namespace halab::running {

namespace notified_detail {

/// Limit on the notifications, and on the failures, of one integration that are reported individually per poll.
constexpr int eventsMax = 20;
/// Added to the expected peer wait, because a member may flush later than its peer. The wait itself assumes the default
/// --cluster.peer-timeout.
constexpr Duration later = std::chrono::seconds{30};

/// Returns the increase of a counter, which starts from 0 after a restart.
int since(double before, double now, bool isRestarted)
{
    constexpr double countMax = 1e9;
    const double more = isRestarted ? now : now - before;
    return more > 0 ? int(std::min(more, countMax)) : 0;
}

/// Returns the number of failed attempts or, if attempts are not counted, of failed notifications.
double failuresOf(const Notifications& figures) { return figures.attempts ? figures.attempts->failed : figures.failed; }

/// Returns whether `receiver` has an integration of type `kind` (any, if empty) that would send such a notification.
/// Returns true if the configuration is unknown.
bool mayGet(const WatchedAlertmanager& facts, const std::string& receiver, std::string_view kind, bool isResolved)
{
    return facts.integrations.empty() || std::ranges::any_of(facts.integrations, [&](const IntegrationFact& one) {
        return one.receiver == receiver && (kind.empty() || one.kind == kind) && (one.sendsResolved || !isResolved);
    });
}

/// Returns the group key as Alertmanager logs it, but with "{}" in place of the unknown route.
std::string keyOf(const std::string& labels) { return "{}:" + labels; }

} // namespace notified_detail

void Notified::add(const std::string& name, std::string_view kind, Fields fields)
{
    auto& out = m_events.emplace_back();
    out.id = m_events.size();
    out.at = m_now;
    out.node = name;
    out.kind = kind;
    out.fields = std::move(fields);
    out.fields.emplace_back(explain::sourceField, "/metrics");
}

/// Updates the member's groups from a poll. A group that has disappeared counts as resolved.
void Notified::hold(Member& member, const WatchedAlertmanager& now)
{
    for (auto& [group, alerts] : member.held)
        alerts.clear();
    for (const auto& group : now.groups)
        member.held[{group.labels, group.receiver}] = group.alerts;
    std::erase_if(member.told, [&](const auto& one) {
        const auto held = member.held.find(one.first);
        const bool isOver = held == member.held.end() || held->second.empty();
        return one.second.empty() || (isOver && !notified_detail::mayGet(now, one.first.second, {}, true));
    });
    std::erase_if(member.held, [&](const auto& one) { return one.second.empty() && !member.told.contains(one.first); });
}

/// Returns the groups that `sent` notifications were about, or an empty vector if that is ambiguous.
std::vector<Notified::Group> Notified::candidates(
    const Member& member, const WatchedAlertmanager& now, const std::string& integration, int sent)
{
    std::vector<Group> all, news;
    for (const auto& [group, alerts] : member.held) {
        if (!notified_detail::mayGet(now, group.second, integration, alerts.empty()))
            continue;
        all.push_back(group);
        if (const auto last = member.told.find(group); last == member.told.end() || last->second != alerts)
            news.push_back(group);
    }
    if (std::ssize(news) == sent)
        return news;
    return news.empty() && sent == 1 && all.size() == 1 ? all : std::vector<Group>(); // A repeated notification.
}

void Notified::addAttempt(const std::string& name, const std::string& integration, const Group* group)
{
    Fields fields{{"to", integration}, {"integration", integration}};
    if (group != nullptr) {
        auto& member = m_members[name];
        const auto& alerts = member.held[*group];
        fields.emplace_back("group", notified_detail::keyOf(group->first));
        fields.emplace_back("receiver", group->second);
        fields.emplace_back("status", alerts.empty() ? "resolved" : "firing");
        fields.emplace_back("firing", std::int64_t(alerts.size()));
        fields.emplace_back(explain::concludedField, "group");
        member.told[*group] = alerts;
        member.turns.erase(*group);
    }
    add(name, kind::notificationSend, fields);
    add(integration, kind::notificationReceived, explain::arrivalOf(name, fields));
    add(name, kind::notificationSent, fields);
    fields.emplace_back("outcome", "sent");
    add(name, kind::decision, std::move(fields));
}

void Notified::addFailure(const std::string& name, const std::string& integration)
{
    const Fields fields{{"to", integration}, {"integration", integration}, {"error", "its log says why"}};
    add(name, kind::notificationSend, fields);
    add(name, kind::notificationFailed, fields);
}

/// Records on the last event of `kind` by how much `count` exceeds notificationsPerPollMax.
void Notified::addRest(std::string_view kind, int count)
{
    if (count > notified_detail::eventsMax)
        std::ranges::find(m_events.rbegin(), m_events.rend(), kind, &Event::kind)
            ->fields.emplace_back(othersField, std::int64_t{count - notified_detail::eventsMax});
}

void Notified::addSent(const std::string& name, const WatchedServer& before, const WatchedServer& now)
{
    using namespace notified_detail;
    const auto& its = now.alertmanager;
    const bool isRestarted = now.startedAt > before.startedAt;
    for (const auto& [integration, figures] : its.notifications) {
        const auto known = before.alertmanager.notifications.find(integration);
        const auto last = known == before.alertmanager.notifications.end() ? Notifications() : known->second;
        const int sent = since(last.delivered().value_or(0), figures.delivered().value_or(0), isRestarted);
        const bool mayConclude = sent > 0 && now.knows(Topic::Groups);
        const auto groups = mayConclude ? candidates(m_members[name], its, integration, sent) : std::vector<Group>();
        for (std::size_t i = 0; i < std::size_t(std::min(sent, eventsMax)); ++i)
            addAttempt(name, integration, groups.empty() ? nullptr : &groups[i]);
        addRest(kind::notificationSent, sent);
        const int failed = since(failuresOf(last), failuresOf(figures), isRestarted);
        for (int i = 0; i < std::min(failed, eventsMax); ++i)
            addFailure(name, integration);
        addRest(kind::notificationFailed, failed);
    }
}

/// Sets a deadline for each peer of `sender` that has the same alerts in `group`. Without deduplication, it would
/// notify by then.
void Notified::expectPeers(const std::string& sender, const Group& group, const Look& now)
{
    const auto& alerts = m_members[sender].held[group];
    for (const auto& [name, facts] : now.servers) {
        auto& member = m_members[name];
        const auto held = member.held.find(group);
        if (name == sender || !facts.isUp || held == member.held.end() || held->second != alerts ||
            !now.servers.at(sender).alertmanager.peers.contains(facts.alertmanager.ownName))
            continue;
        if (const auto told = member.told.find(group); told == member.told.end() || told->second != alerts)
            member.turns.emplace(group,
                m_now + alertmanager::defaultPeerTimeout * std::max(facts.alertmanager.position(), 0) +
                    notified_detail::later);
    }
}

void Notified::addKeptSilent(const std::string& name)
{
    auto& member = m_members[name];
    for (auto turn = member.turns.begin(); turn != member.turns.end();) {
        if (turn->second > m_now) {
            ++turn;
            continue;
        }
        const auto& group = turn->first;
        add(name, kind::decision,
            {{"group", notified_detail::keyOf(group.first)}, {"receiver", group.second}, {"outcome", "skipped"},
                {explain::concludedField, "all"}});
        m_events.back().reason = reason::deduplicated;
        member.told[group] = member.held[group];
        turn = member.turns.erase(turn);
    }
}

std::vector<Event> Notified::take(
    const Look& before, const Look& now, const std::function<bool(const std::string& server)>& isLogged)
{
    m_now = now.at;
    m_events.clear();
    for (const auto& [name, facts] : now.servers) {
        if (!facts.isUp || facts.kind != deploy::Kind::Alertmanager)
            continue;
        auto& member = m_members[name];
        hold(member, facts.alertmanager);
        const auto known = before.servers.find(name);
        if (known == before.servers.end() || !known->second.everRead.contains(Topic::Counters))
            member.told = member.held; // Assume that these were notified before the watch began.
        else if (!isLogged(name))
            addSent(name, known->second, facts);
    }
    for (const auto& event : std::vector<Event>(m_events))
        if (event.kind == kind::notificationSent && event.field("group") != nullptr)
            expectPeers(event.node, {event.fieldText("group").substr(3), event.fieldText("receiver")}, now);
    for (auto& [name, member] : m_members)
        if (!isLogged(name) && now.servers.contains(name) && now.servers.at(name).knows(Topic::Counters))
            addKeptSilent(name);
        else // The counters cannot show whether it has sent.
            member.turns.clear();
    return std::move(m_events);
}

} // namespace halab::running
