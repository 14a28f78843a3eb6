#include "running/changes.h"

#include "explain/evidence.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string_view>
#include <utility>

namespace halab::running {

namespace changes_detail {

/// Returns whether the server is up, and was already identified as the same kind in the previous poll.
bool isComparable(const WatchedServer& before, const WatchedServer& now)
{
    return now.isUp && before.kind != deploy::Kind::Other && before.kind == now.kind;
}

/// Returns whether `superset` has all labels of `subset`. This matches alerts across servers, because Prometheus adds
/// external labels when it sends them.
bool isPartOf(const model::Labels& some, const model::Labels& all)
{
    return std::ranges::all_of(some, [&all](const auto& label) { return all.get(label.first) == label.second; });
}

/// The state of one server in two consecutive polls.
struct Pair {
    const std::string& name;
    const WatchedServer& before;
    const WatchedServer& now;

    /// Returns whether an earlier poll has read `topic`. Data that is read for the first time is not a change.
    bool hadRead(Topic topic) const { return before.everRead.contains(topic); }
};

/// Holds the state of one changesBetween() call.
class Writer {
public:
    Writer(const Look& before, const Look& now, const Who& who)
        : m_before(before)
        , m_now(now)
        , m_who(who)
    {
        for (const auto& [name, facts] : now.servers)
            if (const auto known = before.servers.find(name); known != before.servers.end())
                m_pairs.push_back({.name = name, .before = known->second, .now = facts});
    }

    std::vector<Event> write()
    {
        for (const auto& one : m_pairs) {
            addLife(one);
            if (!isComparable(one.before, one.now))
                continue;
            if (one.now.kind == deploy::Kind::Prometheus)
                addPrometheus(one);
            else
                addAlertmanager(one);
        }
        return std::move(m_events);
    }

private:
    /// Returns `at`, a time reported by a server, if it lies between the two polls. Otherwise returns the time of the
    /// current poll.
    Time dated(Time at) const { return at > m_before.at && at <= m_now.at ? at : m_now.at; }

    Event& add(const Pair& one, std::string_view kind, std::string_view source, Time at, Fields fields)
    {
        auto& event = m_events.emplace_back();
        event.id = m_events.size();
        event.at = dated(at);
        event.node = one.name;
        event.kind = kind;
        event.fields = std::move(fields);
        event.fields.emplace_back(explain::sourceField, std::string(source));
        return event;
    }

    void addLife(const Pair& one)
    {
        if (!one.now.isUp && (one.before.isUp || one.before.absence != one.now.absence))
            add(one, kind::nodeSilent, "GET", zeroTime, {{"error", one.now.trouble}});
        if (isComparable(one.before, one.now) && one.hadRead(Topic::Start) &&
            one.now.startedAt - one.before.startedAt > std::chrono::seconds{1})
            add(one, kind::nodeStarted, "its start time", one.now.startedAt, {{"node_kind", kindWord(one.now.kind)}});
        if (!one.before.isUp && one.now.isUp)
            add(one, kind::nodeAnswers, "GET", zeroTime, {});
    }

    static Fields about(const HeldAlert& alert, const std::string& fingerprint)
    {
        return {{"alertname", alert.name()}, {"labels", alert.labels.toString()},
            {"instance", std::string(alert.labels.get("instance"))}, {"fingerprint", fingerprint}};
    }

    void addPrometheus(const Pair& one)
    {
        const auto &before = one.before.prometheus, &now = one.now.prometheus;
        const bool isReloaded = before.isConfigured != now.isConfigured ||
            (now.configuredAt > before.configuredAt && now.configuredAt > one.now.startedAt + std::chrono::seconds{5});
        if (isReloaded && one.hadRead(Topic::Start))
            add(one, kind::configReloaded, "/api/v1/status/runtimeinfo", now.configuredAt, {{"ok", now.isConfigured}});
        if (one.hadRead(Topic::Targets))
            addTargets(one);
        if (one.hadRead(Topic::Alerts))
            addRuleAlerts(one);
        if (one.hadRead(Topic::Counters))
            addLostPosts(one);
    }

    void addTargets(const Pair& one)
    {
        for (const auto& [url, target] : one.now.prometheus.targets) {
            const auto known = one.before.prometheus.targets.find(url);
            const bool isNews =
                known == one.before.prometheus.targets.end() ? !target.isUp : known->second.isUp != target.isUp;
            if (!isNews)
                continue;
            auto& event = add(one, target.isUp ? kind::targetUp : kind::targetDown, "/api/v1/targets", target.scrapedAt,
                {{"to", targetName(m_who, url, target)}, {"job", target.job}, {"instance", target.instance}});
            if (!target.isUp)
                event.fields.emplace_back("error", target.error);
        }
    }

    void addRuleAlerts(const Pair& one)
    {
        constexpr std::string_view source = "/api/v1/alerts";
        for (const auto& [fingerprint, alert] : one.now.alerts) {
            const auto known = one.before.alerts.find(fingerprint);
            const bool isNew = known == one.before.alerts.end();
            if (isNew)
                add(one, alert.isFiring ? kind::alertFiring : kind::alertPending, source, alert.since,
                    about(alert, fingerprint));
            else if (alert.isFiring && !known->second.isFiring)
                add(one, kind::alertFiring, source, firedAt(alert).value_or(Time()), about(alert, fingerprint));
        }
        for (const auto& [fingerprint, alert] : one.before.alerts) {
            if (one.now.alerts.contains(fingerprint))
                continue;
            const bool hasFired = alert.isFiring || firedAt(alert);
            auto& event = add(
                one, hasFired ? kind::alertResolved : kind::alertDropped, source, zeroTime, about(alert, fingerprint));
            if (!hasFired) // It may have fired briefly between two polls.
                event.fields.emplace_back(explain::concludedField, "all");
        }
    }

    /// Returns when the alert started firing according to an Alertmanager, or std::nullopt if none has it. Prometheus
    /// only reports when an alert became active.
    std::optional<Time> firedAt(const HeldAlert& alert) const
    {
        for (const auto& one : m_pairs)
            for (const auto* facts : {&one.before, &one.now}) {
                if (facts->kind != deploy::Kind::Alertmanager)
                    continue;
                for (const auto& [fingerprint, held] : facts->alerts)
                    if (isPartOf(alert.labels, held.labels))
                        return held.since;
            }
        return std::nullopt;
    }

    /// Adds events for the alerts that a Prometheus failed to send or dropped. Successful posts are derived from the
    /// receiving Alertmanager.
    void addLostPosts(const Pair& one)
    {
        const bool isRestarted = one.hadRead(Topic::Start) && one.now.startedAt > one.before.startedAt;
        const auto since = [isRestarted](double before, double now) {
            return std::int64_t(std::max(isRestarted ? now : now - before, 0.0));
        };
        const Sent &before = one.before.prometheus.sent, &now = one.now.prometheus.sent;
        std::int64_t most = 0, taken = 0; // The maximum and the sum over all Alertmanagers.
        for (const auto& [url, posts] : now.alerts) {
            const auto known = before.alerts.find(url);
            const auto last = known == before.alerts.end() ? Count() : known->second;
            const auto failed = since(last.failed, posts.failed);
            most = std::max(most, since(last.all, posts.all));
            taken += since(last.all - last.failed, posts.all - posts.failed);
            if (failed == 0)
                continue;
            const auto name = m_who.at(url);
            // Some releases count failed requests, not alerts.
            const auto alerts = std::max(since(last.all, posts.all), failed);
            const Fields fields{{"to", name.empty() ? url : name}, {"alerts", alerts}, {"firing", alerts}};
            const auto sent = add(one, kind::alertPost, "/metrics", zeroTime, fields).id;
            add(one, kind::alertPostFailed, "/metrics", zeroTime, fields).cause = sent;
        }
        // With separate queues, one Alertmanager may lag a request behind another, so alerts count as lost only if none
        // accepted any.
        const auto lostForAll = taken == 0 ? most : 0;
        if (const auto lost = now.isCountedForEach ? lostForAll : since(before.dropped, now.dropped); lost > 0)
            add(one, kind::alertLost, "/metrics", zeroTime, {{"alerts", lost}});
    }

    void addAlertmanager(const Pair& one)
    {
        if (one.hadRead(Topic::Alerts))
            addArrivals(one);
        if (one.hadRead(Topic::Silences))
            addSilences(one);
        addCluster(one);
    }

    void addArrivals(const Pair& one)
    {
        for (const auto& [fingerprint, alert] : one.now.alerts)
            if (!one.before.alerts.contains(fingerprint))
                addArrival(one, fingerprint, alert, true);
        const bool isRestarted = one.now.startedAt != one.before.startedAt; // A restart clears the alerts.
        for (const auto& [fingerprint, alert] : one.before.alerts)
            if (!isRestarted && !one.now.alerts.contains(fingerprint))
                addArrival(one, fingerprint, alert, false);
    }

    /// Returns whether `sender` is a Prometheus that sends to the Alertmanager `to`, and has or had a firing alert
    /// whose labels are a subset of those of `alert`.
    bool isSender(const Pair& sender, const std::string& to, const HeldAlert& alert) const
    {
        if (sender.now.kind != deploy::Kind::Prometheus ||
            std::ranges::none_of(
                sender.now.prometheus.alertmanagers, [&](const std::string& url) { return m_who.at(url) == to; }))
            return false;
        const auto isIt = [&alert](const auto& one) {
            return one.second.isFiring && isPartOf(one.second.labels, alert.labels);
        };
        return std::ranges::any_of(sender.now.alerts, isIt) || std::ranges::any_of(sender.before.alerts, isIt);
    }

    /// Adds the events for an alert that appeared on or disappeared from an Alertmanager. The sender is inferred,
    /// because the API does not report it.
    void addArrival(const Pair& one, const std::string& fingerprint, const HeldAlert& alert, bool isFiring)
    {
        constexpr std::string_view source = "/api/v2/alerts";
        const auto at = isFiring ? alert.updatedAt : zeroTime;
        bool hasSender = false;
        for (const auto& sender : m_pairs) {
            if (!isSender(sender, one.name, alert))
                continue;
            hasSender = true;
            auto& sent = add(sender, kind::alertPost, source, at,
                {{"to", one.name}, {"alerts", std::int64_t{1}}, {"alertname", alert.name()},
                    {isFiring ? "firing" : "resolved", std::int64_t{1}}, {explain::concludedField, "from"}});
            const auto cause = sent.id;
            auto& came = add(one, kind::alertReceived, source, at, about(alert, fingerprint));
            came.cause = cause;
            came.fields.emplace_back("from", sender.name);
            came.fields.emplace_back("status", isFiring ? "firing" : "resolved");
            came.fields.emplace_back(explain::concludedField, "from");
        }
        if (hasSender)
            return;
        auto& event =
            add(one, isFiring ? kind::alertReceived : kind::alertResolved, source, at, about(alert, fingerprint));
        if (isFiring)
            event.fields.emplace_back("status", "firing");
    }

    void addSilences(const Pair& one)
    {
        for (const auto& [id, silence] : one.now.alertmanager.silences) {
            const auto known = one.before.alertmanager.silences.find(id);
            const bool isNew = known == one.before.alertmanager.silences.end();
            const bool isOver = silence.state == "expired";
            if (isNew ? isOver : known->second.state == silence.state && known->second.updatedAt == silence.updatedAt)
                continue;
            const auto* kind = isNew ? kind::silenceCreated : isOver ? kind::silenceExpired : kind::silenceUpdated;
            add(one, kind, "/api/v2/silences", silence.updatedAt,
                {{"id", id}, {"matchers", silence.matchers}, {"state", silence.state},
                    {"created_by", silence.createdBy}, {"comment", silence.comment}});
        }
    }

    void addCluster(const Pair& one)
    {
        constexpr std::string_view source = "/api/v2/status";
        const auto &before = one.before.alertmanager, &now = one.now.alertmanager;
        if (before.ownName != now.ownName)
            return; // It has restarted, and is rejoining its peers.
        for (const auto& [name, address] : now.peers)
            if (!before.peers.contains(name))
                add(one, kind::memberJoined, source, zeroTime, {{"member", m_who.peer(name)}, {"address", address}});
        for (const auto& [name, address] : before.peers)
            if (!now.peers.contains(name))
                add(one, kind::memberFailed, source, zeroTime, {{"member", m_who.peer(name)}, {"address", address}});
        if (before.position() != now.position() && now.position() >= 0)
            add(one, kind::clusterPosition, source, zeroTime,
                {{"position", std::int64_t{now.position()}}, {"members", std::int64_t(now.peers.size())}});
    }

    const Look& m_before;
    const Look& m_now;
    const Who& m_who;
    std::vector<Pair> m_pairs;
    std::vector<Event> m_events;
};

} // namespace changes_detail

std::vector<Event> changesBetween(const Look& before, const Look& now, const Who& who)
{
    return changes_detail::Writer(before, now, who).write();
}

std::string targetName(const Who& who, const std::string& url, const ScrapeTarget& target)
{
    const auto name = who.at(url);
    return name.empty() ? who.job(target.job) : name;
}

std::string kindWord(deploy::Kind kind)
{
    return kind == deploy::Kind::Alertmanager ? "alertmanager" : kind == deploy::Kind::Prometheus ? "prometheus" : "";
}

} // namespace halab::running
