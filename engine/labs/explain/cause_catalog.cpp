#include "explain/cause_catalog.h"

#include <algorithm>
#include <array>

namespace halab::explain {

std::span<const CauseInfo> causeCatalog()
{
    static constexpr auto causes = std::to_array<CauseInfo>({
        // An alert does not fire, or does not reach an Alertmanager.
        {"single", "The only Prometheus or the only Alertmanager has failed."},
        {"fail-together", "One failure stops all Prometheus servers or all Alertmanagers."},
        {"rule-on-one-server", "The remaining Prometheus does not have the alert's rule."},
        {"target-on-one-server", "The remaining Prometheus does not scrape the alert's target."},
        {"exporter-fails-too", "The only exporter of the alert's metrics runs on a machine that fails."},
        {"for-not-restored",
            "A restarted Prometheus waits the alert's whole “for” again, and the other restarts, too."},
        {"starts-again", "After its restart, a Prometheus does not fire the alert again in time."},
        {"replica-slower", "The remaining Prometheus fires the alert later than the failed one."},
        {"evaluation-interval-long",
            "The remaining Prometheus scrapes just after an evaluation, and the next one comes too late."},
        {"scrape-interval-long",
            "The remaining Prometheus scrapes at other moments than the failed one, and too rarely."},
        {"alert-dropped", "A Prometheus fires the alert, but its relabelling drops it."},
        {"alertmanager-not-told", "A Prometheus does not send its alerts to the remaining Alertmanager."},
        {"alerts-through-load-balancer", "A load balancer passes each request to only one Alertmanager.",
            "load-balancer"},
        {"alerts-not-sent", "A Prometheus could not send alerts to an Alertmanager.", "alerts-not-taken"},
        {"send-timeout", "A Prometheus waits for an Alertmanager that does not answer, and later alerts wait, too."},
        {"alerts-dropped", "A Prometheus dropped alerts from its queue."},
        // A notification is late or missing.
        {"routed-to-nobody", "The alert's route leads to a receiver without integrations."},
        {"inhibited", "Another alert inhibits the alert."},
        {"muted-by-time", "A time interval mutes the alert's route."},
        {"muted", "Alertmanager logged that it muted the alerts."},
        {"silenced", "A silence matched the alerts."},
        {"resolved", "The alerts were resolved before a notification was due."},
        {"shared-group", "The alert joins a group that has already notified, and waits for group_interval."},
        {"peer-timeout-long", "An Alertmanager waits long for the peers before it to notify first."},
        {"receiver-fails-too", "The receiver runs on a machine that fails."},
        {"proxy-fails-too", "The proxy for the receiver runs on a machine that fails."},
        {"cannot-send", "A wrong template or address keeps an Alertmanager from notifying the receiver."},
        {"receiver-not-reached", "An Alertmanager tries to notify the receiver, and fails."},
        {"no-answer", "The receiver did not answer."},
        {"refused", "The notification was refused."},
        {"not-notified", "A notification failed, and the log does not name its group."},
        {"group-not-named", "One of several groups failed to notify, and the log does not say which."},
        {"earlier", "The notification may have been sent before the logs begin."},
        {"ended", "The logs end before the notification was due."},
        // A notification is repeated.
        {"news", "The notification had news: more alerts, or some were resolved."},
        {"alerts-spread", "The Alertmanagers received different alerts of one group, and each notified of its own."},
        {"reminder", "repeat_interval had passed."},
        {"cluster-not-connected", "The Alertmanagers did not see each other, so each of them notified.", "no-cluster",
            "not-connected"},
        {"join-failed", "An Alertmanager could not join a peer."},
        {"peer-suspected", "A peer did not answer an Alertmanager's probes."},
        {"label-refused", "An Alertmanager refused gossip with another --cluster.label."},
        {"gossip-half-open", "A peer answered over TCP, but not over UDP.", "", "udp-blocked"},
        {"gossip-lost", "The Alertmanagers saw each other, but their gossip did not arrive in time."},
        {"peer-timeout-too-short", "An Alertmanager stopped waiting before it had heard of its peer's notification.",
            "peer-timeout-short", "short-turn"},
        {"flush-before-last-in-line", "An Alertmanager waited so long that its turn met the next turn of a peer."},
        {"forgetful", "A server restarted without its data.", "no-volume", "forgotten"},
        {"save-failed", "An Alertmanager could not write its silences or its notification log."},
        {"replica-label-in-alerts",
            "There were two alerts that differ in a label, such as the name of their Prometheus.", "labels-differ",
            "two-alerts"},
        {"alertmanager-configs-differ", "The Alertmanagers route or group the alert differently.", "routes-differ",
            "two-configurations"},
        {"unconfirmed", "The notification arrived, but its sender got an error or no answer in time.",
            "receiver-timeout"},
        {"retries", "Attempts failed and were repeated. They may have arrived all the same."},
        {"interrupted", "An Alertmanager was stopped or reloaded while it waited for the receiver's answer."},
        {"slept", "An Alertmanager was suspended or overloaded when it should have sent."},
        {"clocks-differ", "A log entry dated in the future kept an Alertmanager from logging its notifications."},
        {"two-routes", "Two routes lead to the receiver."},
        {"two-integrations", "Two integrations of the receiver send to the same node."},
        {"regrouped", "A new configuration put the alert into another group."},
        {"new-receiver", "A new configuration renamed the receiver, or gave the route another one."},
        // A notification is wrong.
        {"servers-disagree", "One Prometheus reported the alert as resolved, and another as firing."},
        {"ran-out", "The alert expired, because Prometheus did not send it again in time."},
        {"inhibition-lapsed", "A restarted Alertmanager notified before it had received the inhibiting alert again."},
        {"resolved-missed", "Only one Alertmanager received that the alert was resolved."},
        {"overtaken", "The notification says “firing”, but arrived after “resolved”."},
        // Nobody learns of a failure.
        {"not-scraped", "No remaining Prometheus scrapes the failed server."},
        {"no-rule-for-up", "A Prometheus sees that the server is down, but no rule fires for that."},
        {"no-rule-for-alerts", "A Prometheus fails to send alerts, but no rule fires for that."},
        {"no-rule-for-notifications", "An Alertmanager fails to notify, but no rule fires for that."},
        {"no-rule-for-peers", "An Alertmanager loses a peer, but no rule fires for that."},
        {"for-too-long", "A rule notices the failure, but waits too long before it fires."},
        {"no-heartbeat", "No server is left to report the failure, and nobody misses a heartbeat."},
        {"heartbeat-rare", "The heartbeat is sent so rarely that nobody misses it in time."},
        {"heartbeat-goes-on", "The heartbeat continues during the failure, and so hides it."},
        // None of the above.
        {"unknown", "None of the known causes fits."},
    });
    return causes;
}

const CauseInfo* findCause(std::string_view name)
{
    const auto causes = causeCatalog();
    const auto found = std::ranges::find_if(causes, [&](const CauseInfo& cause) {
        return name == cause.name || name == cause.drillAlias || name == cause.explainAlias;
    });
    return name.empty() || found == causes.end() ? nullptr : &*found;
}

std::string_view canonicalCauseName(std::string_view name)
{
    const CauseInfo* cause = findCause(name);
    return cause != nullptr ? cause->name : name;
}

} // namespace halab::explain
