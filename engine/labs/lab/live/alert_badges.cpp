#include "lab/live/alert_badges.h"

#include "base/i18n.h"
#include "base/rfc3339.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

namespace halab::lab {

namespace {

std::string formatShortSeconds(double s) { return I18n::formatNumber(s, s < 10 && s != std::floor(s) ? 1 : 0); }

const json::Value& apiAlertListOf(const json::Value& response)
{
    return response.object() ? response["data"]["alerts"] : response;
}

/// Returns the alert that the node got last among those in `phase`, or nullptr.
const model::HeldAlert* findLatestInPhase(const NodeView& node, model::AlertPhase phase)
{
    const model::HeldAlert* out = nullptr;
    if (node.alerts)
        for (const auto& alert : *node.alerts)
            if (alert.phase == phase && (!out || alert.since > out->since))
                out = &alert;
    return out;
}

/// Returns the alert of an Alertmanager that started last, or one that has resolved since. Returns nullptr if it has
/// none.
const model::HeldAlert* findNewestAlert(const NodeView& node)
{
    const model::HeldAlert* out = nullptr;
    if (node.alerts)
        for (const auto& alert : *node.alerts)
            if (!out || (alert.isResolved && alert.since > out->since))
                out = &alert;
    return out;
}

void setNodeBadge(NodeView& node, std::string text, const char* badgeKind)
{
    node.badge = std::move(text);
    node.badgeKind = badgeKind;
}

} // namespace

model::HeldAlerts parseApiAlerts(const json::Value& response)
{
    using enum model::AlertPhase;
    const auto& list = apiAlertListOf(response);
    model::HeldAlerts out(std::min(list.size(), model::heldAlertsMax));
    for (std::size_t i = 0; i < out.size(); ++i) {
        const auto& entry = list.at(i);
        auto& alert = out[i];
        if (const auto* labels = entry["labels"].object())
            for (const auto& [name, value] : *labels)
                alert.labels.set(name, value.text());
        alert.isSilenced = entry["status"]["silencedBy"].size() > 0;
        alert.isInhibited = entry["status"]["inhibitedBy"].size() > 0;
        if (alert.isSilenced || alert.isInhibited)
            alert.phase = alert.isSilenced ? Silenced : Inhibited;
        else if (entry["state"].text() == "pending")
            alert.phase = Pending;
        if (const auto start = parseRfc3339(entry[response.object() ? "activeAt" : "startsAt"].text()))
            alert.since = alert.changedAt = start->instant;
    }
    std::ranges::stable_sort(out, std::greater(), &model::HeldAlert::since);
    return out;
}

void countHeldAlerts(NodeView& node, const json::Value& response)
{
    if (const auto& list = apiAlertListOf(response); node.hasUnlistedAlerts() && list.size() > model::heldAlertsMax) {
        for (std::size_t i = 0; i < list.size(); ++i)
            ++(list.at(i)["state"].text() == "pending" ? node.alertsPending : node.alertsFiring);
    } else if (node.alerts) {
        for (const auto& alert : *node.alerts)
            if (!alert.isResolved)
                ++(alert.phase == model::AlertPhase::Pending ? node.alertsPending : node.alertsFiring);
    }
}

Time fillPrometheusBadge(NodeView& node, Time now)
{
    if (node.alertsFiring > 0) {
        setNodeBadge(node, I18n::tr("%n alert firing|%n alerts firing", nullptr, node.alertsFiring), "alert");
    } else if (const auto* pending = findLatestInPhase(node, model::AlertPhase::Pending)) {
        const auto age = std::chrono::floor<std::chrono::seconds>(std::max(now, pending->since) - pending->since);
        setNodeBadge(node,
            formatText(
                I18n::tr("%n pending for %1 s", "alerts", node.alertsPending), {formatShortSeconds(seconds(age))}),
            "pending");
        return pending->since + age + std::chrono::seconds{1};
    }
    return Time::max();
}

void fillAlertmanagerBadge(NodeView& node, Time now, const Event* lastSent)
{
    using enum model::AlertPhase;
    const auto* newest = findNewestAlert(node);
    const auto phase = newest ? newest->phase : NotSent;
    if (const auto* waiting = findLatestInPhase(node, PeerWait); waiting && waiting->wait.end > now) {
        const double total = seconds(waiting->wait.end - waiting->wait.start), left = seconds(waiting->wait.end - now);
        setNodeBadge(node,
            formatText(I18n::tr("waits %1 s, %2 left"), {formatShortSeconds(total), formatShortSeconds(left)}),
            "pending");
        node.waitFraction = std::clamp(1 - left / total, 0.0, 1.0);
    } else if (phase == Deduplicated) {
        setNodeBadge(node, I18n::tr("stays quiet"), "gossip");
    } else if (phase == Silenced || phase == Inhibited) {
        setNodeBadge(node, phase == Silenced ? I18n::tr("silenced") : I18n::tr("inhibited"), "gossip");
    } else if (lastSent && (!newest || newest->isResolved || lastSent->at >= newest->since)) {
        setNodeBadge(node,
            field::isResolved(*lastSent)
                ? formatText(I18n::tr("sent %1, last “resolved”"), {std::to_string(node.notificationsSent)})
                : I18n::tr("sent %n notification|sent %n notifications", nullptr, node.notificationsSent),
            "notification");
    } else if (node.alertsFiring > 0) {
        setNodeBadge(node, I18n::tr("%n alert|%n alerts", nullptr, node.alertsFiring), "alert");
    } else if (node.silencesActive > 0) {
        setNodeBadge(node, I18n::tr("%n silence|%n silences", nullptr, node.silencesActive), "gossip");
    }
}

void markHealthyHeartbeats(std::vector<NodeView>& nodes)
{
    const auto findFiring = [](const NodeView& node) -> const model::HeldAlert* {
        if (!node.alerts || node.alertsFiring != 1)
            return nullptr;
        const auto found = std::ranges::find_if(*node.alerts, [](const model::HeldAlert& alert) {
            return !alert.isResolved && alert.phase != model::AlertPhase::Pending;
        });
        return found == node.alerts->end() ? nullptr : &*found;
    };
    const auto sender = std::ranges::find_if(nodes, [&](const NodeView& node) {
        return node.kind == NodeKind::Prometheus && node.badgeKind == "ok" && findFiring(node);
    });
    if (sender == nodes.end())
        return;
    const auto heartbeat = findFiring(*sender)->labels.get(model::alertNameLabel);
    for (NodeView& node : nodes)
        if (const auto* alert = findFiring(node); alert && node.kind == NodeKind::Alertmanager &&
            node.badgeKind == "alert" && alert->labels.get(model::alertNameLabel) == heartbeat &&
            alert->phase != model::AlertPhase::Failing)
            setNodeBadge(node, sender->badge, "ok");
}

} // namespace halab::lab
