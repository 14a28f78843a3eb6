// Lint rules for notification deduplication. Alertmanagers recognize each other's notifications by route and receiver,
// and wait for each other for a fixed peer timeout.

#include "alertmanager/config/matcher_parser.h"
#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/words.h"
#include "check/families.h"
#include "check/server_facts.h"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>

namespace halab::deploy::lint {

namespace notifying {

std::string matchersOf(const Route& route)
{
    auto matchers = route.matchers;
    alertmanager::sortMatchers(matchers);
    return alertmanager::matchersText(matchers);
}

std::vector<std::string> sorted(std::vector<std::string> texts)
{
    std::ranges::sort(texts);
    return texts;
}

/// Returns the sorted integration types of the route's receiver. Their types and positions are part of the notification
/// log keys that members exchange.
std::vector<std::string> integrationsOf(const AlertmanagerSetup& setup, const Route& route)
{
    std::vector<std::string> out;
    if (const Receiver* receiver = setup.receiver(route.receiver.value))
        for (const Integration& one : receiver->integrations)
            out.push_back(one.type);
    return sorted(std::move(out));
}

/// Returns the location of the first route of `b` that differs from `a`, or nullptr if both trees produce the same
/// notification log keys. Clears `isKnown` if a compared value is unknown.
const Place* difference(
    const AlertmanagerSetup& a, const Route& its, const AlertmanagerSetup& b, const Route& others, bool& isKnown)
{
    isKnown = isKnown && its.areMatchersKnown && others.areMatchersKnown && its.receiver.known && others.receiver.known;
    const bool areEqual = its.receiver.value == others.receiver.value && matchersOf(its) == matchersOf(others) &&
        sorted(its.groupBy) == sorted(others.groupBy) && its.continues == others.continues &&
        its.routes.size() == others.routes.size() && integrationsOf(a, its) == integrationsOf(b, others);
    if (!areEqual)
        return &others.place;
    for (std::size_t i = 0; i < its.routes.size(); ++i)
        if (const Place* place = difference(a, its.routes[i], b, others.routes[i], isKnown))
            return place;
    return nullptr;
}

/// A timing setting, such as group_wait, that has different values in the same route of two members.
struct OtherTime {
    std::string_view key;
    Duration its{}, others{};
    Place place; ///< where one of the differing values is set
};

std::optional<OtherTime> timeDifference(const Route& its, const Route& others)
{
    struct Time {
        std::string_view key;
        Duration Route::*value;
        Place Route::*place;
    };
    static constexpr std::array<Time, 3> times{{{"group_wait", &Route::groupWait, &Route::groupWaitPlace},
        {"group_interval", &Route::groupInterval, &Route::groupIntervalPlace},
        {"repeat_interval", &Route::repeatInterval, &Route::repeatIntervalPlace}}};
    for (const auto& [key, value, place] : times)
        if (its.*value != others.*value)
            return OtherTime{.key = key,
                .its = its.*value,
                .others = others.*value,
                .place = others.*place == others.place && its.*place != its.place ? its.*place : others.*place};
    for (std::size_t i = 0; i < std::min(its.routes.size(), others.routes.size()); ++i)
        if (auto found = timeDifference(its.routes[i], others.routes[i]))
            return found;
    return std::nullopt;
}

/// Reports a warning and returns true if the routes differ in a timing. Such members still deduplicate, but send at
/// different times.
bool tellOtherTime(const Server& first, const Server& other, Report& report)
{
    const auto time = timeDifference(first.alertmanager->route, other.alertmanager->route);
    if (!time)
        return false;
    report
        .add(time->place,
            filled(
                Words::tr("%1 is %2 on %3 but %4 on %5. The time of a notification depends on which of them sends it."),
                {std::string(time->key), formatDuration(time->its), first.name, formatDuration(time->others),
                    other.name}))
        .severity = Severity::Warning;
    return true;
}

void lookForDifferences(const View& view, Report& report)
{
    for (const Group& group : view.groups()) {
        const auto first =
            std::ranges::find_if(group.servers, [](const Server* one) { return one->alertmanager.has_value(); });
        for (auto other = first; other != group.servers.end(); ++other) {
            if (!(*other)->alertmanager || (*other)->alertmanager->place == (*first)->alertmanager->place)
                continue;
            bool isKnown = true;
            const AlertmanagerSetup& a = *(*first)->alertmanager;
            const AlertmanagerSetup& b = *(*other)->alertmanager;
            const Place* place = difference(a, a.route, b, b.route, isKnown);
            if (isKnown && place == nullptr && tellOtherTime(**first, **other, report))
                break;
            if (place == nullptr || !isKnown)
                continue;
            report.add({*first, *other}, *place,
                filled(Words::tr("%1 and %2 have different routes or receivers, so both send the same notifications."),
                    {(*first)->name, (*other)->name}));
            break;
        }
    }
}

/// Calls `visit` with every route of the tree and its parent, which is nullptr for the root.
void eachRoute(const Route& route, const Route* above, const std::function<void(const Route&, const Route*)>& use)
{
    use(route, above);
    for (const Route& below : route.routes)
        eachRoute(below, &route, use);
}

void lookForLongRepeats(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        const auto retention = spanOfFlag(server, "data.retention", alertmanager::defaultRetention);
        if (!server.alertmanager || !retention)
            continue;
        eachRoute(server.alertmanager->route, nullptr, [&](const Route& route, const Route* above) {
            if (route.repeatInterval <= *retention ||
                (above != nullptr && above->repeatInterval == route.repeatInterval))
                return;
            const auto retained = formatDuration(*retention);
            report.add(route.repeatIntervalPlace,
                filled(Words::tr("The repeat_interval is %1, but the notification repeats after %2. Alertmanager only "
                                 "remembers it that long."),
                    {formatDuration(route.repeatInterval), retained}));
        });
    }
}

/// Returns nullptr if no integration has a timeout.
const Integration* slowest(const AlertmanagerSetup& setup)
{
    const Integration* out = nullptr;
    for (const Receiver& receiver : setup.receivers)
        for (const Integration& one : receiver.integrations)
            if (one.timeout && (out == nullptr || *one.timeout > *out->timeout))
                out = &one;
    return out;
}

void lookForShortTimeouts(const View& view, Report& report)
{
    constexpr Duration least = std::chrono::seconds{10};
    for (const Group& group : view.groups())
        for (const Server* member : group.servers) {
            const bool isInCluster = group.servers.size() > 1 || member->flag("cluster.peer") != nullptr;
            const auto timeout = spanOfFlag(*member, "cluster.peer-timeout", alertmanager::defaultPeerTimeout);
            if (member->kind != Kind::Alertmanager || !isInCluster || !timeout || isGossipOff(*member))
                continue;
            const Text* given = member->flag("cluster.peer-timeout");
            const Integration* slow = member->alertmanager ? slowest(*member->alertmanager) : nullptr;
            const bool isSlower = slow != nullptr && *slow->timeout > *timeout;
            const Place* place = given != nullptr ? &given->place : slow != nullptr ? &slow->place : nullptr;
            if (place == nullptr || (!isSlower && *timeout >= least))
                continue;
            Finding& finding = report.add(*place,
                filled(Words::tr("A receiver that takes longer than %1 to answer gets the notification twice."),
                    {formatDuration(*timeout)}));
            if (given != nullptr && !isSlower)
                finding.repair = view.files().replace(
                    given->place, "--cluster.peer-timeout=" + given->value, "--cluster.peer-timeout=15s");
        }
}

void lookForEarlyFlushes(const View& view, Report& report)
{
    for (const Group& group : view.groups())
        for (const Server* member : group.servers) {
            const auto timeout = spanOfFlag(*member, "cluster.peer-timeout", alertmanager::defaultPeerTimeout);
            if (!member->alertmanager || !group.isCounted || !timeout || group.servers.size() < 2)
                continue;
            const auto count = group.servers.size();
            const Duration wait = *timeout * static_cast<std::int64_t>(count - 1);
            eachRoute(member->alertmanager->route, nullptr, [&](const Route& route, const Route* above) {
                if (wait < route.groupInterval || (above != nullptr && above->groupInterval == route.groupInterval))
                    return;
                const std::string interval = formatDuration(route.groupInterval);
                Finding& finding = report.add(route.groupIntervalPlace,
                    filled(Words::tr("The last of %1 Alertmanagers waits %2, but group_interval is %3. Notifications "
                                     "may arrive in the wrong order."),
                        {std::to_string(count), formatDuration(wait), interval}));
                if (wait < std::chrono::minutes{5})
                    finding.repair = view.files().replace(route.groupIntervalPlace, interval, "5m");
            });
        }
}

} // namespace notifying

const Rule alertmanagerConfigsDiffer{
    .id = "alertmanager-configs-differ",
    .severity = Severity::Error,
    .found =
        "The Alertmanagers of a cluster have different routes or receivers. The rule compares the names of receivers, "
        "the positions of integrations, the matchers of routes, and group_by. Different timings are only a warning.",
    .happens = "A renamed receiver, one more route or one more label in group_by was enough. Every Alertmanager sent "
               "the notification, one peer timeout apart. The cluster looked healthy all the time.",
    .isMeasured = true,
    .fix = Words::marked("Use the same file for all Alertmanagers, and reload all of them after a change. This query "
                         "detects differences: count(count_values(\"h\", alertmanager_config_hash)) > 1."),
    .evidence = "AM#4727 https://prometheus.io/docs/alerting/latest/high_availability/ "
                "https://github.com/prometheus/alertmanager/tree/main/doc/alertmanager-mixin",
    .look = notifying::lookForDifferences,
};

const Rule repeatBeyondRetention{
    .id = "repeat-beyond-retention",
    .severity = Severity::Warning,
    .found = "A repeat_interval is longer than Alertmanager keeps its data. The default of --data.retention is "
             "120h.",
    .happens =
        "Alertmanager deletes the notification from its log first and then sends it again, by default every five days.",
    .fix = Words::marked("Use a shorter repeat_interval or a longer --data.retention."),
    .evidence = "AM#1806 AM#2096 AM#2934 AM#3473 https://github.com/grafana/grafana/issues/72308",
    .look = notifying::lookForLongRepeats,
};

const Rule peerTimeoutTooShort{
    .id = "peer-timeout-too-short",
    .severity = Severity::Warning,
    .found = "The peer timeout is under 10s, or shorter than the longest timeout of a receiver. The flag is "
             "--cluster.peer-timeout.",
    .happens = "With 1s and a webhook that took 4 s to answer, two notifications arrived. The second Alertmanager "
               "checked the notification log before the first one had finished. The same happens if an alert reaches "
               "the Alertmanagers further apart than the timeout.",
    .isMeasured = true,
    .fix = Words::marked("Keep --cluster.peer-timeout at 15s, or increase it for slow receivers. Receivers should "
                         "accept duplicates: if one fails for longer, every Alertmanager notifies it."),
    .evidence = "AM#3865 AM#4108 AM#1718 AM#2222",
    .look = notifying::lookForShortTimeouts,
};

const Rule flushBeforeLastInLine{
    .id = "flush-before-last-in-line",
    .severity = Severity::Warning,
    .found = "The last Alertmanager of a cluster waits as long as the group_interval of a route, or longer. It waits "
             "one peer timeout for each Alertmanager before it.",
    .happens = "The first Alertmanager flushes the group again while the last one is still waiting. A firing "
               "notification can then arrive after the resolved one.",
    .fix = Words::marked("Use a longer group_interval."),
    .evidence = "AM#2033 AM#3283 AM#4008 https://github.com/grafana/alerting/pull/417",
    .look = notifying::lookForEarlyFlushes,
};

} // namespace halab::deploy::lint
