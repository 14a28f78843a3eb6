#include "common/node_state/alert_tokens.h"

#include "common/lab_time.h"
#include "common/plain_text.h"
#include "tracking/alert_title.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <tuple>

namespace halab::app {

namespace {

/// Words the status of one alert at one moment.
class AlertWording {
    Q_DECLARE_TR_FUNCTIONS(AlertWording)

public:
    AlertWording(const model::HeldAlert& alert, Time moment)
        : m_alert(alert)
        , m_moment(moment)
    {
    }

    CardToken makeToken(const lab::TopologyDisplayOptions& parts) const
    {
        auto out = describePhase();
        const bool isNotified = m_alert.phase >= Deduplicated && m_alert.phase <= Sent;
        if (m_alert.isStale)
            describeStaleCopy(out);
        else if (m_alert.isResolved)
            describeEnd(out);
        else if (isNotified && parts.expiry)
            addCountdown(out, m_alert.expiry, tr("expires in %2"));
        else if (isNotified && parts.reminders)
            describeReminder(out);
        out.hasLogEntry = m_alert.hasLogEntry && !m_alert.isStale;
        out.isResolved = m_alert.isResolved;
        out.isFiring = !m_alert.isResolved && m_alert.phase != Pending;
        out.changedAt = m_alert.changedAt;
        out.phase = m_alert.phase;
        return out;
    }

private:
    using enum model::AlertPhase;

    static CardToken plain(const QString& status, const char* color, const QString& brief = {})
    {
        return {.title = {},
            .status = status,
            .colorName = QLatin1String(color),
            .briefStatus = brief.isEmpty() ? status : brief};
    }

    /// Replaces the status while `timer` runs. In `text`, %1 is its length and %2 the time left.
    void addCountdown(CardToken& token, const model::AlertTimer& timer, QString text) const
    {
        if (isZero(timer.start) || timer.end <= std::max(m_moment, timer.start))
            return;
        const double total = seconds(timer.end - timer.start);
        const double left = std::min(total, std::ceil(seconds(timer.end - m_moment) * 10) / 10);
        token.status =
            text.replace(QStringLiteral("%1"), spanText(total)).replace(QStringLiteral("%2"), spanText(left));
        token.waitFraction = 1 - left / total;
    }

    CardToken describeWait(const QString& countdown, const QString& brief) const
    {
        // A frozen process does not act when its wait ends.
        const bool isOverdue = !isZero(m_alert.wait.end) && m_moment > m_alert.wait.end + std::chrono::seconds{1};
        const auto next = m_alert.phase == PeerWait ? tr("checks its log") : tr("flushes the group");
        auto out = plain(isOverdue ? tr("flush overdue") : next, "pending", brief);
        addCountdown(out, m_alert.wait, countdown);
        return out;
    }

    CardToken describePhase() const
    {
        switch (m_alert.phase) {
        case Pending: {
            const double age = isZero(m_alert.since) ? 0 : std::max(0.0, std::floor(seconds(m_moment - m_alert.since)));
            return plain(tr("pending for %1").arg(spanText(age)), "pending", QStringLiteral("pending"));
        }
        case Firing:
            return plain(m_alert.isResolved ? tr("no longer firing") : QStringLiteral("firing"), "alert");
        case StartDelay:
            return describeWait(tr("start delay, %2 left"), tr("start delay"));
        case GroupWait:
            return describeWait(tr("group waits %1, %2 left"), tr("group waits"));
        case PeerWait:
            return describeWait(tr("waits %1, %2 left"), tr("waits its turn"));
        case Sending:
            return plain(tr("sending"), "notification");
        case Failing:
            return plain(tr("sending failed"), "alert");
        case Sent:
            return plain(tr("notification sent"), "notification", tr("has sent it"));
        case SentBeforePeer:
            return plain(tr("sent, also by a peer"), "notification", tr("has sent it"));
        case Deduplicated:
            return plain(
                m_alert.hasLogEntry ? tr("stays quiet, already sent") : tr("stays quiet"), "gossip", tr("stays quiet"));
        case Silenced:
            return plain(tr("silenced"), "gossip");
        case Inhibited:
            return plain(tr("inhibited"), "gossip");
        case NotSent:
            return plain(tr("not sent"), "");
        case Received:
            break;
        }
        return plain(tr("waits for the next flush"), "alert", tr("has the alert"));
    }

    void describeReminder(CardToken& token) const
    {
        if (!isZero(m_alert.reminder.end))
            token.status = tr("reminder due, waits for a flush");
        addCountdown(token, m_alert.reminder, tr("reminder due in %2"));
    }

    void describeEnd(CardToken& token) const
    {
        const auto end = m_alert.hasExpired ? tr("expired") : QStringLiteral("resolved");
        // The node may have sent "firing", so the token names what it does not send.
        const bool isDone = m_alert.phase == Deduplicated || m_alert.phase == NotSent;
        const auto& expiry = m_alert.expiry;
        const auto cause = m_alert.hasExpired && !isZero(expiry.start) && !isZero(expiry.end)
            ? tr("expired after %1").arg(spanText(seconds(expiry.end - expiry.start)))
            : end;
        token.status = cause + QStringLiteral(" · ") + (isDone ? tr("sends nothing more") : token.status);
        const bool isSent = m_alert.phase == Sent || m_alert.phase == SentBeforePeer;
        token.briefStatus = isSent && !m_alert.hasExpired ? tr("sent “resolved”") : end;
        token.colorName = m_alert.hasExpired ? QStringLiteral("pending") : QStringLiteral("ok");
    }

    void describeStaleCopy(CardToken& token) const
    {
        token.briefStatus = m_alert.phase == Sent ? tr("sent old “firing”") : tr("holds old “firing”");
        token.status = token.briefStatus + (m_alert.phase == Sent ? QString() : QStringLiteral(" · ") + token.status);
        token.colorName = QStringLiteral("alert");
    }

    const model::HeldAlert& m_alert;
    Time m_moment;
};

struct TitledAlert {
    std::string title;
    const model::HeldAlert* status;
};

/// Returns the name of a label that tells `alert` from another one with the same title, or an empty string.
std::string findDistinctLabel(const TitledAlert& alert, const std::vector<TitledAlert>& all)
{
    for (const auto& other : all)
        for (const auto& [name, value] : other.title == alert.title ? alert.status->labels : model::Labels())
            if (other.status->labels.get(name) != value)
                return std::string(name);
    return {};
}

void setTokenTitle(CardToken& token, const TitledAlert& alert, const std::vector<TitledAlert>& all)
{
    const auto& labels = alert.status->labels;
    const auto& name = token.distinctLabel = findDistinctLabel(alert, all);
    token.title = name.empty()
        ? sanitizeLine(alert.title)
        : QStringLiteral(R"(%1 · %2="%3")")
              .arg(sanitizeLine(labels.get("alertname")), sanitizeLine(name), sanitizeLine(labels.get(name)));
}

} // namespace

std::map<std::string, std::vector<CardToken>> makeAlertTokens(
    const std::map<std::string, model::HeldAlerts>& alertsByNode, Time moment, Time stepStart,
    const lab::TopologyDisplayOptions& parts)
{
    // A Prometheus keeps resending "resolved". That matters while its peer still fires the same alert.
    const auto contradictsPeer = [&](const model::HeldAlert& ended) {
        const auto stillFires = [&](const model::HeldAlert& other) {
            return other.phase == model::AlertPhase::Firing && !other.isResolved && other.labels == ended.labels &&
                other.since < ended.since;
        };
        return ended.phase == model::AlertPhase::Firing && std::ranges::any_of(alertsByNode, [&](const auto& entry) {
            return std::ranges::any_of(entry.second, stillFires);
        });
    };
    std::map<std::string, std::vector<TitledAlert>> shown;
    // An old alert that reaches a node late is still old, so its age is that on the first node that holds it.
    std::map<std::pair<std::string, bool>, Time> onsets;
    for (const auto& [node, alerts] : alertsByNode)
        for (const auto& alert : alerts) {
            if (alert.isResolved && alert.since <= stepStart && !contradictsPeer(alert))
                continue;
            shown[node].push_back(
                {tracking::alertTitle(alert.labels.get("alertname"), alert.labels.get("instance")), &alert});
            auto& onset = onsets.try_emplace({shown[node].back().title, alert.isResolved}, alert.since).first->second;
            onset = std::min(onset, alert.since);
        }
    const bool hasNewAlert = std::ranges::any_of(onsets, [&](const auto& entry) { return entry.second > stepStart; });
    std::map<std::string, std::vector<CardToken>> out;
    for (auto& [node, alerts] : shown) {
        std::ranges::sort(alerts, {}, [](const TitledAlert& alert) { return alert.status->labels; });
        std::ranges::stable_sort(alerts, std::greater(), [&](const TitledAlert& alert) {
            const Time onset = onsets.at({alert.title, alert.status->isResolved});
            return std::tuple(
                (hasNewAlert ? onset : alert.status->changedAt) > stepStart, !alert.status->isResolved, onset);
        });
        // A card shows at most two tokens. It must not look all clear while the node holds an active alert.
        const auto active =
            std::ranges::find_if(alerts, [](const TitledAlert& alert) { return !alert.status->isResolved; });
        if (active != alerts.end() && active != alerts.begin())
            std::rotate(alerts.begin() + 1, active, active + 1);
        for (const auto& alert : alerts)
            setTokenTitle(out[node].emplace_back(AlertWording(*alert.status, moment).makeToken(parts)), alert, alerts);
    }
    return out;
}

} // namespace halab::app
