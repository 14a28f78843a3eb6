#include "observe/watch/changes.h"

#include "explain/evidence.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string_view>
#include <utility>

namespace halab::observe {

namespace {

/// Returns true if a server's states in two consecutive polls can be compared. The server must be up now, and both
/// polls must identify it as the same kind (Prometheus or Alertmanager).
bool isComparable(const WatchedServer& before, const WatchedServer& now)
{
    return now.isUp && before.kind != deploy::ServerKind::Other && before.kind == now.kind;
}

/// Returns true if `superset` has all labels of `subset`. Used to recognize the same alert on different servers.
/// Testing for equality would fail, because Prometheus adds external labels to the alerts that it sends.
bool isLabelSubset(const model::Labels& subset, const model::Labels& superset)
{
    return std::ranges::all_of(
        subset, [&superset](const auto& label) { return superset.get(label.first) == label.second; });
}

/// The state of one server in two consecutive polls.
struct ServerTransition {
    const std::string& name;
    const WatchedServer& before;
    const WatchedServer& now;

    /// Returns whether an earlier poll has read `topic`. Data that is read for the first time is not a change.
    bool wasReadBefore(WatchTopic topic) const { return before.topicsEverRead.contains(topic); }
};

/// Holds the state of one changesBetween() call.
class ChangeDetector {
public:
    ChangeDetector(const ClusterPoll& before, const ClusterPoll& now, const ServerNameResolver& resolver)
        : m_before(before)
        , m_now(now)
        , m_resolver(resolver)
    {
        for (const auto& [name, facts] : now.servers)
            if (const auto previous = before.servers.find(name); previous != before.servers.end())
                m_transitions.push_back({.name = name, .before = previous->second, .now = facts});
    }

    std::vector<Event> detect()
    {
        for (const auto& server : m_transitions) {
            addLifecycleEvents(server);
            if (!isComparable(server.before, server.now))
                continue;
            if (server.now.kind == deploy::ServerKind::Prometheus)
                addPrometheusEvents(server);
            else
                addAlertmanagerEvents(server);
        }
        return std::move(m_events);
    }

private:
    /// Returns `at`, a time reported by a server, if it lies between the two polls. Otherwise returns the time of the
    /// current poll.
    Time eventTime(Time at) const { return at > m_before.at && at <= m_now.at ? at : m_now.at; }

    Event& addEvent(
        const ServerTransition& server, std::string_view kind, std::string_view source, Time at, Fields fields)
    {
        auto& event = m_events.emplace_back();
        event.id = m_events.size();
        event.at = eventTime(at);
        event.node = server.name;
        event.kind = kind;
        event.fields = std::move(fields);
        event.fields.emplace_back(field::source.key, std::string(source));
        return event;
    }

    void addLifecycleEvents(const ServerTransition& server)
    {
        if (!server.now.isUp && (server.before.isUp || server.before.unavailableReason != server.now.unavailableReason))
            addEvent(server, kind::nodeSilent, "GET", zeroTime, {{"error", server.now.error}});
        if (isComparable(server.before, server.now) && server.wasReadBefore(WatchTopic::RuntimeStatus) &&
            server.now.startedAt - server.before.startedAt > std::chrono::seconds{1})
            addEvent(server, kind::nodeStarted, "its start time", server.now.startedAt,
                {{"node_kind", serverKindName(server.now.kind)}});
        if (!server.before.isUp && server.now.isUp)
            addEvent(server, kind::nodeAnswers, "GET", zeroTime, {});
    }

    static Fields alertFields(const WatchedAlert& alert, const std::string& fingerprint)
    {
        return {{"alertname", alert.name()}, {"labels", alert.labels.toString()},
            {"instance", std::string(alert.labels.get("instance"))}, {"fingerprint", fingerprint}};
    }

    void addPrometheusEvents(const ServerTransition& server)
    {
        const auto &before = server.before.prometheus, &now = server.now.prometheus;
        const bool isReloaded = before.lastReloadSucceeded != now.lastReloadSucceeded ||
            (now.configLoadedAt > before.configLoadedAt &&
                now.configLoadedAt > server.now.startedAt + std::chrono::seconds{5});
        if (isReloaded && server.wasReadBefore(WatchTopic::RuntimeStatus))
            addEvent(server, kind::configReloaded, "/api/v1/status/runtimeinfo", now.configLoadedAt,
                {{"ok", now.lastReloadSucceeded}});
        if (server.wasReadBefore(WatchTopic::Targets))
            addTargetEvents(server);
        if (server.wasReadBefore(WatchTopic::Alerts))
            addRuleAlertEvents(server);
        if (server.wasReadBefore(WatchTopic::Counters))
            addFailedPostEvents(server);
    }

    void addTargetEvents(const ServerTransition& server)
    {
        for (const auto& [url, target] : server.now.prometheus.targets) {
            const auto previous = server.before.prometheus.targets.find(url);
            const bool hasChanged = previous == server.before.prometheus.targets.end()
                ? !target.isUp
                : previous->second.isUp != target.isUp;
            if (!hasChanged)
                continue;
            auto& event = addEvent(server, target.isUp ? kind::targetUp : kind::targetDown, "/api/v1/targets",
                target.scrapedAt,
                {{"to", targetNodeName(m_resolver, url, target)}, {"job", target.job}, {"instance", target.instance}});
            if (!target.isUp)
                event.fields.emplace_back("error", target.error);
        }
    }

    void addRuleAlertEvents(const ServerTransition& server)
    {
        constexpr std::string_view source = "/api/v1/alerts";
        for (const auto& [fingerprint, alert] : server.now.alerts) {
            const auto previous = server.before.alerts.find(fingerprint);
            const bool isNew = previous == server.before.alerts.end();
            if (isNew)
                addEvent(server, alert.isFiring ? kind::alertFiring : kind::alertPending, source, alert.activeSince,
                    alertFields(alert, fingerprint));
            else if (alert.isFiring && !previous->second.isFiring)
                addEvent(server, kind::alertFiring, source, findFiringTime(alert).value_or(Time()),
                    alertFields(alert, fingerprint));
        }
        for (const auto& [fingerprint, alert] : server.before.alerts) {
            if (server.now.alerts.contains(fingerprint))
                continue;
            const bool hasFired = alert.isFiring || findFiringTime(alert);
            auto& event = addEvent(server, hasFired ? kind::alertResolved : kind::alertDropped, source, zeroTime,
                alertFields(alert, fingerprint));
            if (!hasFired) // It may have fired briefly between two polls.
                event.fields.emplace_back(field::inferredPart.key, "all");
        }
    }

    /// Returns when the alert started firing according to an Alertmanager, or std::nullopt if no Alertmanager has the
    /// alert. Prometheus only reports when an alert became active.
    std::optional<Time> findFiringTime(const WatchedAlert& alert) const
    {
        for (const auto& server : m_transitions)
            for (const auto* facts : {&server.before, &server.now}) {
                if (facts->kind != deploy::ServerKind::Alertmanager)
                    continue;
                for (const auto& [fingerprint, received] : facts->alerts)
                    if (isLabelSubset(alert.labels, received.labels))
                        return received.activeSince;
            }
        return std::nullopt;
    }

    /// Adds events for the alerts that a Prometheus dropped or failed to send. Events for successfully sent alerts are
    /// derived elsewhere, from the state of the receiving Alertmanager.
    void addFailedPostEvents(const ServerTransition& server)
    {
        const bool isRestarted =
            server.wasReadBefore(WatchTopic::RuntimeStatus) && server.now.startedAt > server.before.startedAt;
        const auto increase = [isRestarted](double before, double now) {
            return std::int64_t(std::max(isRestarted ? now : now - before, 0.0));
        };
        const AlertSendCounters &before = server.before.prometheus.sendCounters,
                                &now = server.now.prometheus.sendCounters;
        std::int64_t maxPosted = 0, totalAccepted = 0; // The maximum and the sum over all Alertmanagers.
        for (const auto& [url, posts] : now.alerts) {
            const auto previous = before.alerts.find(url);
            const auto last = previous == before.alerts.end() ? AttemptCounts() : previous->second;
            const auto failed = increase(last.failed, posts.failed);
            maxPosted = std::max(maxPosted, increase(last.total, posts.total));
            totalAccepted += increase(last.total - last.failed, posts.total - posts.failed);
            if (failed == 0)
                continue;
            const auto name = m_resolver.serverAtUrl(url);
            // Some releases count failed requests, not alerts.
            const auto alerts = std::max(increase(last.total, posts.total), failed);
            const Fields fields{{"to", name.empty() ? url : name}, {"alerts", alerts}, {"firing", alerts}};
            const auto sent = addEvent(server, kind::alertPost, "/metrics", zeroTime, fields).id;
            addEvent(server, kind::alertPostFailed, "/metrics", zeroTime, fields).cause = sent;
        }
        // With separate queues, one Alertmanager may be a request behind another. Alerts therefore count as lost only
        // if no Alertmanager accepted any alert since the previous poll.
        const auto lostForAll = totalAccepted == 0 ? maxPosted : 0;
        if (const auto lost = now.hasPerAlertmanagerQueues ? lostForAll : increase(before.dropped, now.dropped);
            lost > 0)
            addEvent(server, kind::alertLost, "/metrics", zeroTime, {{"alerts", lost}});
    }

    void addAlertmanagerEvents(const ServerTransition& server)
    {
        if (server.wasReadBefore(WatchTopic::Alerts))
            addReceivedAlertEvents(server);
        if (server.wasReadBefore(WatchTopic::Silences))
            addSilenceEvents(server);
        addMembershipEvents(server);
    }

    void addReceivedAlertEvents(const ServerTransition& server)
    {
        for (const auto& [fingerprint, alert] : server.now.alerts)
            if (!server.before.alerts.contains(fingerprint))
                addReceivedAlertEvent(server, fingerprint, alert, true);
        const bool isRestarted = server.now.startedAt != server.before.startedAt; // A restart clears the alerts.
        for (const auto& [fingerprint, alert] : server.before.alerts)
            if (!isRestarted && !server.now.alerts.contains(fingerprint))
                addReceivedAlertEvent(server, fingerprint, alert, false);
    }

    /// Returns whether `sender` may have sent `alert` to the Alertmanager `to`. The sender must be a Prometheus that
    /// lists `to` as an Alertmanager. In either poll, the sender must have a firing alert whose labels are a subset of
    /// the labels of `alert`.
    bool isSender(const ServerTransition& sender, const std::string& to, const WatchedAlert& alert) const
    {
        if (sender.now.kind != deploy::ServerKind::Prometheus ||
            std::ranges::none_of(sender.now.prometheus.alertmanagers,
                [&](const std::string& url) { return m_resolver.serverAtUrl(url) == to; }))
            return false;
        const auto isSameAlert = [&alert](const auto& entry) {
            return entry.second.isFiring && isLabelSubset(entry.second.labels, alert.labels);
        };
        return std::ranges::any_of(sender.now.alerts, isSameAlert) ||
            std::ranges::any_of(sender.before.alerts, isSameAlert);
    }

    /// Adds the events for an alert that appeared on or disappeared from an Alertmanager. The sender is inferred,
    /// because the API does not report it.
    void addReceivedAlertEvent(
        const ServerTransition& server, const std::string& fingerprint, const WatchedAlert& alert, bool isFiring)
    {
        constexpr std::string_view source = "/api/v2/alerts";
        const auto at = isFiring ? alert.updatedAt : zeroTime;
        bool hasSender = false;
        for (const auto& sender : m_transitions) {
            if (!isSender(sender, server.name, alert))
                continue;
            hasSender = true;
            auto& sent = addEvent(sender, kind::alertPost, source, at,
                {{"to", server.name}, {"alerts", std::int64_t{1}}, {"alertname", alert.name()},
                    {isFiring ? "firing" : "resolved", std::int64_t{1}}, {field::inferredPart.key, "from"}});
            const auto cause = sent.id;
            auto& received = addEvent(server, kind::alertReceived, source, at, alertFields(alert, fingerprint));
            received.cause = cause;
            received.fields.emplace_back("from", sender.name);
            received.fields.emplace_back("status", isFiring ? "firing" : "resolved");
            received.fields.emplace_back(field::inferredPart.key, "from");
        }
        if (hasSender)
            return;
        auto& event = addEvent(
            server, isFiring ? kind::alertReceived : kind::alertResolved, source, at, alertFields(alert, fingerprint));
        if (isFiring)
            event.fields.emplace_back("status", "firing");
    }

    void addSilenceEvents(const ServerTransition& server)
    {
        for (const auto& [id, silence] : server.now.alertmanager.silences) {
            const auto previous = server.before.alertmanager.silences.find(id);
            const bool isNew = previous == server.before.alertmanager.silences.end();
            const bool isExpired = silence.state == "expired";
            if (isNew ? isExpired
                      : previous->second.state == silence.state && previous->second.updatedAt == silence.updatedAt)
                continue;
            const auto* kind = isNew ? kind::silenceCreated : isExpired ? kind::silenceExpired : kind::silenceUpdated;
            addEvent(server, kind, "/api/v2/silences", silence.updatedAt,
                {{"id", id}, {"matchers", silence.matchers}, {"state", silence.state},
                    {"created_by", silence.createdBy}, {"comment", silence.comment}});
        }
    }

    void addMembershipEvents(const ServerTransition& server)
    {
        constexpr std::string_view source = "/api/v2/status";
        const auto &before = server.before.alertmanager, &now = server.now.alertmanager;
        if (before.gossipName != now.gossipName)
            return; // It has restarted, and is rejoining its peers.
        for (const auto& [name, address] : now.peers)
            if (!before.peers.contains(name))
                addEvent(server, kind::memberJoined, source, zeroTime,
                    {{"member", m_resolver.peerDisplayName(name)}, {"address", address}});
        for (const auto& [name, address] : before.peers)
            if (!now.peers.contains(name))
                addEvent(server, kind::memberFailed, source, zeroTime,
                    {{"member", m_resolver.peerDisplayName(name)}, {"address", address}});
        if (before.position() != now.position() && now.position() >= 0)
            addEvent(server, kind::clusterPosition, source, zeroTime,
                {{"position", std::int64_t{now.position()}}, {"members", std::int64_t(now.peers.size())}});
    }

    const ClusterPoll& m_before;
    const ClusterPoll& m_now;
    const ServerNameResolver& m_resolver;
    std::vector<ServerTransition> m_transitions;
    std::vector<Event> m_events;
};

} // namespace

std::vector<Event> changesBetween(const ClusterPoll& before, const ClusterPoll& now, const ServerNameResolver& resolver)
{
    return ChangeDetector(before, now, resolver).detect();
}

std::string targetNodeName(const ServerNameResolver& resolver, const std::string& url, const WatchedTarget& target)
{
    const auto name = resolver.serverAtUrl(url);
    return name.empty() ? resolver.jobNodeName(target.job) : name;
}

std::string serverKindName(deploy::ServerKind kind)
{
    return kind == deploy::ServerKind::Alertmanager ? "alertmanager"
        : kind == deploy::ServerKind::Prometheus    ? "prometheus"
                                                    : "";
}

} // namespace halab::observe
