// Root cause detectors that find where an alert stopped between its condition and the Alertmanagers.

#include "analysis/causes/cause_detectors.h"
#include "analysis/causes/repairs.h"
#include "base/durations.h"
#include "base/human_duration.h"
#include "base/ranges.h"
#include "base/words.h"
#include "check/server_facts.h"
#include "deploy/yaml_values.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::deploy {

std::optional<Cause> onTheWay(const FindingContext& context)
{
    using enum lab::drill::Promise;
    const auto promise = context.finding.promise;
    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager})
        if (context.left(kind).empty())
            return noneLeft(context, kind);
    if (auto out = sendingWaits(context))
        return out;
    NodeNames firing = context.left(Kind::Prometheus);
    std::erase_if(firing, [&](const std::string& node) {
        const Event* state =
            context.trace.last(node, {kind::alertFiring, kind::alertResolved, kind::nodeStarted}, context.to);
        return state == nullptr || state->kind != kind::alertFiring;
    });
    const auto managers = promise == Truthful ? NodeNames{context.finding.sender} : context.left(Kind::Alertmanager);
    const bool isReceived = std::ranges::any_of(context.trace.all(kind::alertReceived, context.from, context.to),
        [&](const Event* one) { return containsValue(managers, one->node) && one->fieldText("status") == "firing"; });
    if (!isReceived)
        return firing.empty() ? notFiring(context) : notHandedOver(context, firing, managers);
    if (promise == Truthful) { // The alert has arrived again since it was wrongly resolved.
        const auto twice = labelsDiffer(context);
        return twice ? twice : notFiring(context);
    }
    if (promise != InTime)
        return notSent(context);
    for (const auto look : {sentLate, startsAgain, firesLater, notSent})
        if (auto out = look(context))
            return out;
    const Event* start = context.trace.last(managers.front(), {kind::nodeStarted}, context.finding.harmAt);
    if (context.nodes(Kind::Alertmanager).size() == 1 && start != nullptr &&
        Witness::timeOf(*start) >= context.finding.run.at)
        return noneLeft(context, Kind::Alertmanager);
    NodeNames unfed = managers; // These could have notified in time, had they received the alert.
    for (const Event* one : context.trace.all(kind::alertReceived, context.from, context.finding.harmAt))
        std::erase(unfed, one->node);
    return unfed.empty() || firing.empty() ? std::nullopt : notHandedOver(context, firing, unfed);
}

std::optional<Cause> noneLeft(const FindingContext& context, Kind kind)
{
    const NodeNames all = context.nodes(kind);
    if (all.empty())
        return std::nullopt;
    const std::string program = lint::kindName(kind, 1);
    Cause out = all.size() == 1
        ? Cause{.keyword = "single",
              .why = filled(Words::tr("%1 is the only %2, so none is left without it."), {all.front(), program}),
              .helps = filled(Words::tr("Run a second %1 on another machine."), {program})}
        : Cause{.keyword = "fail-together",
              .why = filled(Words::tr("%1 fail together, so no %2 is left."), {lint::spokenList(all), program}),
              .helps = Words::tr("Run them on different machines, and in different zones if you have some.")};
    for (const std::string& node : all)
        addLocation(context, out, context.server(node).place);
    for (const lint::Finding& one : context.linted)
        if (all.size() > 1 && one.rule == "same-node" && !one.servers.empty() &&
            one.servers.front() == context.server(all.front()).name)
            out.helps = one.fix;
    return out;
}

std::optional<Cause> notFiring(const FindingContext& context)
{
    const auto* alert = context.testAlert();
    const NodeNames staying = context.left(Kind::Prometheus);
    if (alert == nullptr || alert->servers.empty())
        return std::nullopt;
    if (std::ranges::none_of(staying, [&](const std::string& node) { return containsValue(alert->servers, node); }))
        return lacks(context, staying.front(), *alert);
    const auto restarted = startsAgain(context);
    return restarted ? restarted : firesLater(context);
}

std::optional<Cause> startsAgain(const FindingContext& context)
{
    const auto* alert = context.testAlert();
    const auto isRestarted = [&](const std::string& node) {
        const Event* start =
            context.trace.last(node, {kind::nodeStarted}, std::min(context.to, context.finding.harmAt));
        return context.trace.isAway(node, context.to) ||
            (start != nullptr && Witness::timeOf(*start) >= context.finding.run.at);
    };
    if (alert == nullptr || alert->servers.empty() || !std::ranges::all_of(alert->servers, isRestarted))
        return std::nullopt;
    const NodeNames staying = context.left(Kind::Prometheus);
    for (const std::string& node : staying)
        if (!containsValue(alert->servers, node))
            return lacks(context, node, *alert);
    if (context.nodes(Kind::Prometheus).size() == 1)
        return noneLeft(context, Kind::Prometheus);
    if (auto lost = dataLost(context, Kind::Prometheus))
        return lost;
    Cause out{.keyword = "starts-again",
        .why = filled(Words::tr("After its restart, %1 does not fire %2 again in time. No other Prometheus sends "
                                "the alert meanwhile."),
            {staying.front(), alert->name}),
        .helps = Words::tr("Keep a second Prometheus running until the restarted one fires its alerts again.")};
    const AlertRule* its = context.rule(staying.front(), alert->name);
    addLocation(context, out, its == nullptr ? Place{} : its->holds ? its->holdsPlace : its->place);
    return out;
}

std::optional<Cause> lacks(const FindingContext& context, const std::string& node, const lab::drill::TestAlert& alert)
{
    const Server& its = context.server(node);
    const AlertRule* others = context.rule(alert.servers.front(), alert.name);
    if (!its.prometheus || others == nullptr)
        return std::nullopt;
    const PrometheusSetup& setup = *its.prometheus;
    const std::string owners = lint::spokenList(alert.servers);
    const auto isSame = [&](const AlertRule& one) {
        return one.name.value == alert.name && one.labels == others->labels;
    };
    if (std::ranges::any_of(setup.alerts, isSame)) {
        Cause out{.keyword = "target-on-one-server",
            .why = filled(Words::tr("%1 has the rule %2, but does not scrape %3. Only %4 can fire the alert."),
                {node, alert.name, alert.instance, owners}),
            .helps = Words::tr("Give all replicas the same jobs and targets.")};
        copyScrapeTarget(context, out, node, alert);
        return out;
    }
    Cause out{.keyword = "rule-on-one-server",
        .why =
            filled(Words::tr("%1 does not have the rule %2. Only %3 can fire the alert."), {node, alert.name, owners}),
        .helps = Words::tr("Give all replicas the same rules.")};
    copyRule(context, out, node, alert);
    return out;
}

std::optional<Cause> firesLater(const FindingContext& context)
{
    const auto* alert = context.testAlert();
    const NodeNames staying = context.left(Kind::Prometheus);
    if (alert == nullptr)
        return std::nullopt;
    struct Setting {
        Place map;
        std::string_view key;
        Duration span;
    };
    const auto settingsOfNode = [&](const std::string& node) {
        const AlertRule* its = context.rule(node, alert->name);
        if (its == nullptr)
            return std::vector<Setting>();
        const PrometheusSetup& setup = *context.server(node).prometheus;
        const ScrapeJob* job = jobOf(context.server(node), alert->job);
        const Place global = context.placeOfKey(node, {"global"});
        return std::vector<Setting>{{its->place, "for", its->holds.value_or(Duration{})},
            {global, "evaluation_interval", setup.evaluationInterval},
            job != nullptr && job->interval ? Setting{job->place, "scrape_interval", *job->interval}
                                            : Setting{global, "scrape_interval", setup.scrapeInterval}};
    };
    const auto fired = context.trace.all(kind::alertFiring, alert->begins, context.to);
    const std::string slow = fired.empty() ? staying.front() : fired.front()->node;
    const Duration took = (fired.empty() ? context.to : Witness::timeOf(*fired.front())) - alert->begins;
    const auto its = settingsOfNode(slow);
    for (const std::string& node : alert->servers) {
        const auto others = settingsOfNode(node);
        if (its.empty() || others.empty() || took <= others[0].span + others[1].span + others[2].span)
            continue;
        Cause out{.keyword = "replica-slower",
            .why = filled(Words::tr("%1 needs at least %2 to fire %3. Its intervals are longer than those of %4."),
                {slow, formatHumanDuration(std::chrono::round<std::chrono::seconds>(took)), alert->name, node}),
            .helps = Words::tr("Give all replicas the same intervals, and their rules the same “for”.")};
        for (std::size_t i = 0; i < its.size(); ++i)
            if (its[i].span > others[i].span)
                setDuration(context, out, slow, its[i].map, its[i].key, others[i].span);
        if (!out.places.empty())
            return out;
    }
    return std::nullopt;
}

std::optional<Cause> sendingWaits(const FindingContext& context)
{
    constexpr Duration waitMin = std::chrono::seconds{20}; // Twice the default timeout.
    const auto posts = context.trace.all(kind::alertPost, context.finding.run.at, context.to);
    std::map<EventId, Duration> answered;
    for (const char* end : {kind::alertPostOk, kind::alertPostFailed})
        for (const Event* one : context.trace.all(end, context.finding.run.at))
            answered[one->cause] = Witness::timeOf(*one);
    for (const Event* post : posts) {
        const Duration begin = Witness::timeOf(*post),
                       end = answered.contains(post->id) ? answered[post->id] : context.to;
        const auto isBeside = [&](const Event* one) {
            return one->node == post->node && one->fieldText("to") != post->fieldText("to");
        };
        const auto isMeanwhile = [&](const Event* one) {
            return isBeside(one) && one->at > post->at && Witness::timeOf(*one) < end;
        };
        if (end - begin < waitMin || context.trace.isAway(post->node, end) || std::ranges::none_of(posts, isBeside) ||
            std::ranges::any_of(posts, isMeanwhile))
            continue;
        Cause out{.keyword = "send-timeout",
            .why = filled(Words::tr("%1 waits %2 for an answer from %3. Meanwhile it sends no alerts to the other "
                                    "Alertmanagers."),
                {post->node, formatHumanDuration(std::chrono::round<std::chrono::seconds>(end - begin)),
                    post->fieldText("to")}),
            .helps = Words::tr("Keep the timeout below alertmanagers at 10s.")};
        resetSendTimeouts(context, out);
        return out;
    }
    return std::nullopt;
}

std::optional<Cause> notHandedOver(const FindingContext& context, const NodeNames& firing, const NodeNames& managers)
{
    const auto first = [&](std::string_view kind, const NodeNames& to) -> const Event* {
        for (const Event* one : context.trace.all(kind, context.from, context.to))
            if (containsValue(firing, one->node) && containsValue(to, one->fieldText("to")))
                return one;
        return nullptr;
    };
    const std::string &node = firing.front(), unreached = lint::spokenList(managers);
    const auto isOf = [&](const Event* one) { return one->fieldText("from") == node; };
    const bool wasReceived = std::ranges::any_of(context.trace.all(kind::alertReceived), isOf);
    NodeNames balancers;
    for (const lab::NodeSpec& one : context.subject.cluster.nodes)
        if (one.kind == lab::NodeKind::Balancer)
            balancers.push_back(one.name);
    const Event* refused = first(kind::alertPostFailed, managers);
    const Event* taken = first(kind::alertPostOk, managers);
    if (refused == nullptr && (taken != nullptr || !wasReceived))
        if (auto drop = dropped(context, taken == nullptr ? node : taken->node); drop || taken != nullptr)
            return drop;
    const bool isToOne =
        std::ranges::any_of(context.linted, [](const auto& one) { return one.rule == "alerts-through-load-balancer"; });
    Cause out;
    if (first(kind::alertPost, balancers) != nullptr || (isToOne && first(kind::alertPost, managers) == nullptr)) {
        out = {.keyword = "load-balancer",
            .why = filled(Words::tr("%1 sends its alerts to one address for all Alertmanagers. The alert does not "
                                    "reach %2."),
                {node, unreached}),
            .helps = Words::tr("List each Alertmanager in prometheus.yml.")};
        addLinted(context, out, {"alerts-through-load-balancer"});
    } else if (refused != nullptr) {
        out = {.keyword = "alerts-not-taken",
            .why = filled(Words::tr("%1 cannot deliver alerts to %2: %3."),
                {refused->node, refused->fieldText("to"), refused->fieldText("error")}),
            .helps = Words::tr("Let each Prometheus reach at least two Alertmanagers.")};
        addLinted(context, out,
            {"gossip-port-as-target", "path-prefix-missing", "alert-api-refused", "alertmanager-unknown",
                "alertmanager-not-told"});
    } else {
        out = {.keyword = "alertmanager-not-told",
            .why = filled(Words::tr("%1 fires the alert, but sends no alerts to %2."), {node, unreached}),
            .helps = Words::tr("List each Alertmanager in prometheus.yml.")};
        addLinted(context, out, {"alertmanager-not-told", "gossip-port-as-target", "alertmanager-unknown"});
    }
    if (out.places.empty())
        addLocation(context, out, context.placeOfKey(node, {"alerting", "alertmanagers"}));
    return out;
}

std::optional<Cause> dropped(const FindingContext& context, const std::string& node)
{
    const Server& its = context.server(node);
    const Event* fired = context.trace.last(node, {kind::alertFiring}, context.to);
    if (fired == nullptr || !its.prometheus)
        return std::nullopt;
    model::Labels labels = Witness::labelsIn(fired->fieldText("labels"));
    for (const auto& [name, value] : lint::externalLabelsOf(its).value_or(std::map<std::string, std::string>()))
        if (!labels.has(name))
            labels.set(name, value);
    std::vector<Place> maps{context.placeOfKey(node, {"alerting"})};
    for (const AlertmanagerTargets& entry : its.prometheus->alertmanagers)
        maps.push_back(entry.place);
    for (const Place& map : maps) {
        const auto* list = valueAt(its, map, "alert_relabel_configs");
        const auto rules = readRelabelling(list).value_or(prometheus::RelabelConfigs{});
        model::Labels now = labels;
        for (std::size_t i = 0; i < rules.size(); ++i) {
            if (prometheus::relabel(now, {rules[i]}))
                continue;
            Cause out{.keyword = "alert-dropped",
                .why = filled(Words::tr("%1 fires %2, but its alert relabelling drops the alert."),
                    {node, fired->fieldText("alertname")}),
                .helps = Words::tr("Let every replica send all its alerts. Alertmanager merges equal ones.")};
            removeListItem(context, out, placeOf(list->items[i], map.file));
            return out;
        }
        labels = &map == &maps.front() ? now : labels;
    }
    return std::nullopt;
}

} // namespace halab::deploy
