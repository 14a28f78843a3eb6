// From the condition of an alert to the Alertmanagers: where did it stop?

#include "base/durations.h"
#include "base/edit/text_edit.h"
#include "base/human_duration.h"
#include "base/words.h"
#include "deploy/causes/inquiry.h"
#include "deploy/paths.h"
#include "deploy/rules/server_facts.h"
#include "deploy/yaml_values.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::deploy {

namespace alert_way_detail {

bool has(const std::vector<std::string>& nodes, const std::string& node)
{
    return std::ranges::find(nodes, node) != nodes.end();
}

const ScrapeJob* jobOf(const Server& server, const std::string& name)
{
    for (std::size_t i = 0; server.prometheus && i < server.prometheus->jobs.size(); ++i)
        if (server.prometheus->jobs[i].name.value == name)
            return &server.prometheus->jobs[i];
    return nullptr;
}

const yaml::Node* valueAt(const Server& server, const Place& map, std::string_view key)
{
    return memberOf(mapAt(server, map), key);
}

} // namespace alert_way_detail

Inquiry::Found Inquiry::onTheWay() const
{
    using alert_way_detail::has;
    using enum lab::drill::Promise;
    const auto promise = m_finding.promise;
    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager})
        if (left(kind).empty())
            return noneLeft(kind);
    if (auto out = sendingWaits())
        return out;
    Nodes firing = left(Kind::Prometheus);
    std::erase_if(firing, [&](const std::string& node) {
        const Event* state = m_seen.last(node, {kind::alertFiring, kind::alertResolved, kind::nodeStarted}, m_to);
        return state == nullptr || state->kind != kind::alertFiring;
    });
    const auto managers = promise == Truthful ? Nodes{m_finding.sender} : left(Kind::Alertmanager);
    const bool isReceived = std::ranges::any_of(m_seen.all(kind::alertReceived, m_from, m_to),
        [&](const Event* one) { return has(managers, one->node) && one->fieldText("status") == "firing"; });
    if (!isReceived)
        return firing.empty() ? notFiring() : notHandedOver(firing, managers);
    if (promise == Truthful) { // it has come again since
        const auto twice = labelsDiffer();
        return twice ? twice : notFiring();
    }
    if (promise != InTime)
        return notSent();
    for (const auto look : {&Inquiry::sentLate, &Inquiry::startsAgain, &Inquiry::firesLater, &Inquiry::notSent})
        if (auto out = (this->*look)())
            return out;
    const Event* start = m_seen.last(managers.front(), {kind::nodeStarted}, m_finding.harmAt);
    if (nodes(Kind::Alertmanager).size() == 1 && start != nullptr && Witness::timeOf(*start) >= m_finding.run.at)
        return noneLeft(Kind::Alertmanager);
    Nodes unfed = managers; // they could have sent it in time
    for (const Event* one : m_seen.all(kind::alertReceived, m_from, m_finding.harmAt))
        std::erase(unfed, one->node);
    return unfed.empty() || firing.empty() ? std::nullopt : notHandedOver(firing, unfed);
}

Inquiry::Found Inquiry::noneLeft(Kind kind) const
{
    const Nodes all = nodes(kind);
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
        show(out, server(node).place);
    for (const lint::Finding& one : m_linted)
        if (all.size() > 1 && one.rule == "same-node" && !one.servers.empty() &&
            one.servers.front() == server(all.front()).name)
            out.helps = one.fix;
    return out;
}

/// No Prometheus that is left fires the alert.
Inquiry::Found Inquiry::notFiring() const
{
    using alert_way_detail::has;
    const auto* alert = testAlert();
    const Nodes staying = left(Kind::Prometheus);
    if (alert == nullptr || alert->servers.empty())
        return std::nullopt;
    if (std::ranges::none_of(staying, [&](const std::string& node) { return has(alert->servers, node); }))
        return lacks(staying.front(), *alert);
    const auto restarted = startsAgain();
    return restarted ? restarted : firesLater();
}

/// Each Prometheus that can fire the alert is away, or has started again before the harm.
Inquiry::Found Inquiry::startsAgain() const
{
    const auto* alert = testAlert();
    const auto isRestarted = [&](const std::string& node) {
        const Event* start = m_seen.last(node, {kind::nodeStarted}, std::min(m_to, m_finding.harmAt));
        return m_seen.isAway(node, m_to) || (start != nullptr && Witness::timeOf(*start) >= m_finding.run.at);
    };
    if (alert == nullptr || alert->servers.empty() || !std::ranges::all_of(alert->servers, isRestarted))
        return std::nullopt;
    const Nodes staying = left(Kind::Prometheus);
    for (const std::string& node : staying)
        if (!alert_way_detail::has(alert->servers, node))
            return lacks(node, *alert);
    if (nodes(Kind::Prometheus).size() == 1)
        return noneLeft(Kind::Prometheus);
    if (auto lost = dataLost(Kind::Prometheus))
        return lost;
    Cause out{.keyword = "starts-again",
        .why = filled(Words::tr("After its restart, %1 does not fire %2 again in time. No other Prometheus sends "
                                "the alert meanwhile."),
            {staying.front(), alert->name}),
        .helps = Words::tr("Keep a second Prometheus running until the restarted one fires its alerts again.")};
    const AlertRule* its = rule(staying.front(), alert->name);
    show(out, its == nullptr ? Place{} : its->holds ? its->holdsPlace : its->place);
    return out;
}

/// It never fires the alert, and others do.
Inquiry::Found Inquiry::lacks(const std::string& node, const lab::drill::TestAlert& alert) const
{
    using alert_way_detail::jobOf;
    const Server &its = server(node), &other = server(alert.servers.front());
    const AlertRule* others = rule(alert.servers.front(), alert.name);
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
        const ScrapeJob *job = jobOf(its, alert.job), *model = jobOf(other, alert.job);
        show(out, job != nullptr ? job->place : placeOfKey(node, {"scrape_configs"}));
        show(out, model != nullptr ? model->place : Place{});
        if (job != nullptr && !job->targets.fixed.empty())
            mend(out,
                m_view.files().addElement(
                    job->targets.fixed.back().place, job->targets.fixed.back().value, alert.instance));
        else if (job == nullptr && model != nullptr && !setup.jobs.empty())
            mend(out, m_view.files().insertItem(setup.jobs.front().place, m_view.files().linesOfItem(model->place)));
        return out;
    }
    Cause out{.keyword = "rule-on-one-server",
        .why =
            filled(Words::tr("%1 does not have the rule %2. Only %3 can fire the alert."), {node, alert.name, owners}),
        .helps = Words::tr("Give all replicas the same rules.")};
    show(out, setup.ruleFiles.empty() ? setup.place : setup.ruleFiles.back().place);
    show(out, others->place);
    const auto file = fileNameOf(others->place.file);
    const bool hasFile = std::ranges::any_of(its.files, [&](const File& one) { return fileNameOf(one.path) == file; });
    const auto names = [&](const Text& one) { return fileNameOf(one.value) == file; };
    const auto named = std::ranges::find_if(other.prometheus->ruleFiles, names);
    if (hasFile && named != other.prometheus->ruleFiles.end() && !setup.ruleFiles.empty() &&
        std::ranges::none_of(setup.ruleFiles, names))
        mend(out, m_view.files().addElement(setup.ruleFiles.back().place, setup.ruleFiles.back().value, named->value));
    else if (!setup.alerts.empty())
        mend(out, m_view.files().insertItem(setup.alerts.front().place, m_view.files().linesOfItem(others->place)));
    return out;
}

/// Later than the intervals of another Prometheus allow.
Inquiry::Found Inquiry::firesLater() const
{
    using alert_way_detail::jobOf;
    const auto* alert = testAlert();
    const Nodes staying = left(Kind::Prometheus);
    if (alert == nullptr)
        return std::nullopt;
    struct Setting {
        Place map;
        std::string_view key;
        Duration span;
    };
    const auto settingsOfNode = [&](const std::string& node) {
        const AlertRule* its = rule(node, alert->name);
        if (its == nullptr)
            return std::vector<Setting>();
        const PrometheusSetup& setup = *server(node).prometheus;
        const ScrapeJob* job = jobOf(server(node), alert->job);
        const Place global = placeOfKey(node, {"global"});
        return std::vector<Setting>{{its->place, "for", its->holds.value_or(Duration{})},
            {global, "evaluation_interval", setup.evaluationInterval},
            job != nullptr && job->interval ? Setting{job->place, "scrape_interval", *job->interval}
                                            : Setting{global, "scrape_interval", setup.scrapeInterval}};
    };
    const auto fired = m_seen.all(kind::alertFiring, alert->begins, m_to);
    const std::string slow = fired.empty() ? staying.front() : fired.front()->node;
    const Duration took = (fired.empty() ? m_to : Witness::timeOf(*fired.front())) - alert->begins;
    const auto its = settingsOfNode(slow);
    for (const std::string& node : alert->servers) {
        const auto others = settingsOfNode(node);
        if (its.empty() || others.empty() || took <= others[0].span + others[1].span + others[2].span)
            continue;
        Cause out{.keyword = "replica-slower",
            .why = filled(Words::tr("%1 needs at least %2 to fire %3. Its intervals are longer than those of %4."),
                {slow, formatHumanDuration(std::chrono::round<std::chrono::seconds>(took)), alert->name, node}),
            .helps = Words::tr("Give all replicas the same intervals, and their rules the same “for”.")};
        for (std::size_t i = 0; i < its.size(); ++i) {
            const auto* value = alert_way_detail::valueAt(server(slow), its[i].map, its[i].key);
            if (its[i].span > others[i].span)
                show(out, value == nullptr ? its[i].map : placeOf(*value, its[i].map.file));
            if (its[i].span > others[i].span && value != nullptr)
                mend(out, edit::newValue(*value, its[i].map.file, formatDuration(others[i].span)));
        }
        if (!out.places.empty())
            return out;
    }
    return std::nullopt;
}

/// A request to one Alertmanager stays without an answer, and none goes to the others meanwhile.
Inquiry::Found Inquiry::sendingWaits() const
{
    constexpr Duration waitMin = std::chrono::seconds{20}; // twice the usual timeout
    const auto posts = m_seen.all(kind::alertPost, m_finding.run.at, m_to);
    std::map<EventId, Duration> answered;
    for (const char* end : {kind::alertPostOk, kind::alertPostFailed})
        for (const Event* one : m_seen.all(end, m_finding.run.at))
            answered[one->cause] = Witness::timeOf(*one);
    for (const Event* post : posts) {
        const Duration begin = Witness::timeOf(*post), end = answered.contains(post->id) ? answered[post->id] : m_to;
        const auto isBeside = [&](const Event* one) {
            return one->node == post->node && one->fieldText("to") != post->fieldText("to");
        };
        const auto isMeanwhile = [&](const Event* one) {
            return isBeside(one) && one->at > post->at && Witness::timeOf(*one) < end;
        };
        if (end - begin < waitMin || m_seen.isAway(post->node, end) || std::ranges::none_of(posts, isBeside) ||
            std::ranges::any_of(posts, isMeanwhile))
            continue;
        Cause out{.keyword = "send-timeout",
            .why = filled(Words::tr("%1 waits %2 for an answer from %3. Meanwhile it sends no alerts to the other "
                                    "Alertmanagers."),
                {post->node, formatHumanDuration(std::chrono::round<std::chrono::seconds>(end - begin)),
                    post->fieldText("to")}),
            .helps = Words::tr("Keep the timeout below alertmanagers at 10s.")};
        for (const std::string& node : nodes(Kind::Prometheus))
            for (const auto& entry : server(node).prometheus.value_or(PrometheusSetup{}).alertmanagers)
                if (const auto* value = alert_way_detail::valueAt(server(node), entry.place, "timeout")) {
                    show(out, placeOf(*value, entry.place.file));
                    mend(out, edit::newValue(*value, entry.place.file, "10s"));
                }
        return out;
    }
    return std::nullopt;
}

/// These fire the alert, and none of those receives it.
Inquiry::Found Inquiry::notHandedOver(const Nodes& firing, const Nodes& managers) const
{
    using alert_way_detail::has;
    const auto first = [&](std::string_view kind, const Nodes& to) -> const Event* {
        for (const Event* one : m_seen.all(kind, m_from, m_to))
            if (has(firing, one->node) && has(to, one->fieldText("to")))
                return one;
        return nullptr;
    };
    const std::string &node = firing.front(), unreached = lint::spokenList(managers);
    const auto isOf = [&](const Event* one) { return one->fieldText("from") == node; };
    const bool wasReceived = std::ranges::any_of(m_seen.all(kind::alertReceived), isOf);
    Nodes balancers;
    for (const lab::NodeSpec& one : m_subject.cluster.nodes)
        if (one.kind == lab::NodeKind::Balancer)
            balancers.push_back(one.name);
    const Event* refused = first(kind::alertPostFailed, managers);
    const Event* taken = first(kind::alertPostOk, managers);
    if (refused == nullptr && (taken != nullptr || !wasReceived))
        if (auto drop = dropped(taken == nullptr ? node : taken->node); drop || taken != nullptr)
            return drop;
    const bool isToOne =
        std::ranges::any_of(m_linted, [](const auto& one) { return one.rule == "alerts-through-load-balancer"; });
    Cause out;
    if (first(kind::alertPost, balancers) != nullptr || (isToOne && first(kind::alertPost, managers) == nullptr)) {
        out = {.keyword = "load-balancer",
            .why = filled(Words::tr("%1 sends its alerts to one address for all Alertmanagers. The alert does not "
                                    "reach %2."),
                {node, unreached}),
            .helps = Words::tr("List each Alertmanager in prometheus.yml.")};
        addLinted(out, {"alerts-through-load-balancer"});
    } else if (refused != nullptr) {
        out = {.keyword = "alerts-not-taken",
            .why = filled(Words::tr("%1 cannot deliver alerts to %2: %3."),
                {refused->node, refused->fieldText("to"), refused->fieldText("error")}),
            .helps = Words::tr("Let each Prometheus reach at least two Alertmanagers.")};
        addLinted(out,
            {"gossip-port-as-target", "path-prefix-missing", "alert-api-refused", "alertmanager-unknown",
                "alertmanager-not-told"});
    } else {
        out = {.keyword = "alertmanager-not-told",
            .why = filled(Words::tr("%1 fires the alert, but sends no alerts to %2."), {node, unreached}),
            .helps = Words::tr("List each Alertmanager in prometheus.yml.")};
        addLinted(out, {"alertmanager-not-told", "gossip-port-as-target", "alertmanager-unknown"});
    }
    if (out.places.empty())
        show(out, placeOfKey(node, {"alerting", "alertmanagers"}));
    return out;
}

/// It fires the alert and does not send it, as a rule of its relabelling says.
Inquiry::Found Inquiry::dropped(const std::string& node) const
{
    const Server& its = server(node);
    const Event* fired = m_seen.last(node, {kind::alertFiring}, m_to);
    if (fired == nullptr || !its.prometheus)
        return std::nullopt;
    model::Labels labels = Witness::labelsIn(fired->fieldText("labels"));
    for (const auto& [name, value] : lint::externalLabelsOf(its).value_or(std::map<std::string, std::string>()))
        if (!labels.has(name))
            labels.set(name, value);
    std::vector<Place> maps{placeOfKey(node, {"alerting"})};
    for (const AlertmanagerTargets& entry : its.prometheus->alertmanagers)
        maps.push_back(entry.place);
    for (const Place& map : maps) {
        const auto* list = alert_way_detail::valueAt(its, map, "alert_relabel_configs");
        const auto rules = readRelabelling(list).value_or(prometheus::RelabelConfigs{});
        model::Labels now = labels;
        for (std::size_t i = 0; i < rules.size(); ++i) {
            if (prometheus::relabel(now, {rules[i]}))
                continue;
            Cause out{.keyword = "alert-dropped",
                .why = filled(Words::tr("%1 fires %2, but its alert relabelling drops the alert."),
                    {node, fired->fieldText("alertname")}),
                .helps = Words::tr("Let every replica send all its alerts. Alertmanager merges equal ones.")};
            show(out, placeOf(list->items[i], map.file));
            mend(out, m_view.files().removeItem(placeOf(list->items[i], map.file)));
            return out;
        }
        labels = &map == &maps.front() ? now : labels;
    }
    return std::nullopt;
}

} // namespace halab::deploy
