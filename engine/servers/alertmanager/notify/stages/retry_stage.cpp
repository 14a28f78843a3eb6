#include "alertmanager/notify/stages/retry_stage.h"

#include "alertmanager/alert_log.h"
#include "alertmanager/fingerprint_list.h"
#include "base/durations.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "host/endpoint_directory.h"
#include "base/text.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <set>
#include <functional>
#include <optional>
#include <utility>

namespace halab::alertmanager {

Duration Backoff::next()
{
    constexpr double secondsMax = 60, factor = 1.5, spread = 0.5;
    const double wait = m_seconds * (1 - spread + 2 * spread * m_random.uniform());
    m_seconds = std::min(m_seconds * factor, secondsMax);
    return std::chrono::duration_cast<Duration>(std::chrono::duration<double>(wait));
}

class RetryRun : public StageRun {
public:
    RetryRun(const PipelineParts& parts, Notification& notification, Alerts alerts, Alerts toSend, Stage::Next next)
        : m_parts(parts)
        , m_notification(notification)
        , m_alerts(std::move(alerts))
        , m_toSend(std::move(toSend))
        , m_next(std::move(next))
        , m_backoff(parts.host.random())
    {
        attempt();
    }

    StageOutcome interrupt(Interruption why) override;

private:
    Sender sender() const { return {m_notification.integration->type, m_notification.flush.receiver}; }
    std::string where() const { return m_notification.flush.receiver + "/" + m_notification.integration->label(); }
    void attempt();
    void answered(Notifier::Answer result);
    void countAttempt(bool ok);
    StageOutcome giveUp(std::string message, ErrorKind kind, std::string_view why, std::string text);
    Fields fields() const;
    std::string namesSent(bool isResolved) const;
    Fields logFields() const;

    const PipelineParts& m_parts;
    Notification& m_notification;
    Alerts m_alerts, m_toSend;
    Stage::Next m_next;
    Backoff m_backoff;
    Timer m_ticker;
    bool m_isTickDue = false; ///< the ticker went off during an attempt
    Call m_call;
    Duration m_attemptStart{};
    std::string m_lastError;
};

void RetryRun::attempt()
{
    auto& host = m_parts.host;
    ++m_notification.attempts;
    m_isTickDue = false;
    // The next tick counts from the start of this attempt.
    m_ticker = host.clock().after(m_backoff.next(), [this] {
        if (m_call)
            m_isTickDue = true;
        else
            attempt();
    });
    m_attemptStart = host.clock().elapsed();
    auto attemptFields = fields();
    attemptFields.emplace_back("no_entry", m_notification.reason == std::string_view(reason::firstNotification));
    const auto because = host.trace().because(host.trace().record(kind::notificationSend, std::move(attemptFields)));
    const auto& flush = m_notification.flush;
    // A little more than is left: the end of the flush is the pipeline's to say.
    const auto limit = std::max(m_notification.deadline - m_attemptStart, Duration{}) + std::chrono::seconds{1};
    const MessageContext context{.receiver = flush.receiver,
        .groupKey = flush.groupKey,
        .groupLabels = flush.groupLabels,
        .externalUrl = m_parts.externalUrl,
        .reason = m_notification.messageReason,
        .known = m_notification.receiverData,
        .routeLabels = flush.routeLabels};
    m_call = m_notification.notifier->send(
        context, m_toSend, limit, [this](Notifier::Answer result) { answered(std::move(result)); });
}

Fields RetryRun::fields() const
{
    const auto now = m_parts.host.clock().now();
    const auto resolved = std::ranges::count_if(m_toSend, [&](const auto& alert) { return alert->isResolvedAt(now); });
    const auto firing = static_cast<std::int64_t>(m_toSend.size()) - resolved;
    return {{"group", m_notification.flush.groupKey}, {"receiver", m_notification.flush.receiver},
        {"integration", m_notification.integration->label()},
        {"to", endpointHostName(m_parts.host.network(), {.host = m_notification.notifier->target(), .port = 0})},
        {"status", std::string(firing > 0 ? "firing" : "resolved")}, {"firing", firing},
        {"resolved", static_cast<std::int64_t>(resolved)}, {"attempt", std::int64_t{m_notification.attempts}},
        {"fingerprints", fingerprintList(m_toSend)}};
}

/// The first names of its alerts, with commas between them.
std::string RetryRun::namesSent(bool isResolved) const
{
    constexpr std::size_t namesMax = 20;
    const auto now = m_parts.host.clock().now();
    std::set<std::string> names;
    for (const auto& alert : m_toSend)
        if (alert->isResolvedAt(now) == isResolved && names.size() < namesMax)
            names.emplace(alert->labels.get(model::alertNameLabel));
    return joined(names, ",");
}

Fields RetryRun::logFields() const
{
    Fields fields{{"receiver", m_notification.flush.receiver}, {"integration", m_notification.integration->label()}};
    if (m_parts.traits.logsAsSlog)
        fields.emplace_back("aggrGroup", m_notification.flush.groupKey);
    fields.emplace_back("attempts", std::int64_t{m_notification.attempts});
    return fields;
}

void RetryRun::countAttempt(bool ok)
{
    auto& metrics = m_parts.metrics;
    metrics.requests(sender()).add();
    metrics.latency(sender()).observe(seconds(m_parts.host.clock().elapsed() - m_attemptStart));
    if (!ok)
        metrics.requestsFailed(sender()).add();
}

void RetryRun::answered(Notifier::Answer result)
{
    auto& trace = m_parts.host.trace();
    m_call.reset();
    countAttempt(!result.error);
    m_notification.remark = result.remark;
    if (result.noted)
        m_notification.receiverData = *result.noted;
    if (!result.error) {
        auto sent = fields();
        if (m_notification.isEntryAhead)
            sent.emplace_back("entry_ahead", true);
        if (!m_notification.peerWithOtherAlerts.empty())
            sent.emplace_back("other_alerts_at", m_notification.peerWithOtherAlerts);
        for (const bool isResolved : {false, true})
            sent.emplace_back(isResolved ? "resolved_names" : "firing_names", namesSent(isResolved));
        trace.record(kind::notificationSent, std::move(sent), m_notification.reason);
        auto said = logFields();
        if (m_parts.traits.logsAsSlog) {
            const auto& clock = m_parts.host.clock();
            said.emplace_back("duration", formatGoDuration(clock.elapsed() - m_attemptStart));
            std::ranges::move(
                alertlog::alertFields(m_parts.traits, m_toSend, clock.now()), std::back_inserter(said));
        }
        trace.log(m_notification.attempts > 1 ? "info" : "debug", "dispatcher", "Notify success", std::move(said));
        m_notification.isSent = true;
        const auto next = std::move(m_next);
        return next(goOn(std::move(m_alerts)));
    }
    auto failed = fields();
    failed.emplace_back("error", result.error->message);
    m_notification.hasFailedAttempt = true;
    trace.record(kind::notificationFailed, std::move(failed));
    if (!result.retry) {
        m_lastError = result.error->message;
        const auto message = where() + ": notify retry canceled due to unrecoverable error after " +
            std::to_string(m_notification.attempts) + " attempts: " + result.error->message;
        auto outcome = giveUp(message, result.error->kind, reason::unrecoverable,
            formatText(I18n::tr("The notification failed after %n attempt, and Alertmanager does not retry after this "
                             "error. The next flush tries again, after group_interval (%1). The error was: %2|The "
                             "notification failed after %n attempts, and Alertmanager does not retry after this error. "
                             "The next flush tries again, after group_interval (%1). The error was: %2",
                       nullptr, m_notification.attempts),
                {formatHumanDuration(m_notification.flush.groupInterval), result.error->message}));
        const auto next = std::move(m_next);
        return next(std::move(outcome));
    }
    if (result.error->message != m_lastError) {
        auto said = logFields();
        said.emplace_back("err", result.error->message);
        trace.log("warn", "dispatcher", "Notify attempt failed, will retry later", std::move(said));
    }
    m_lastError = result.error->message;
    if (m_isTickDue)
        attempt();
}

StageOutcome RetryRun::giveUp(std::string message, ErrorKind kind, std::string_view why, std::string text)
{
    Error error{kind, std::move(message), {}};
    m_parts.metrics.countFailure(sender(), m_lastError);
    return endFailed(why, std::move(text), std::move(error), m_alerts);
}

StageOutcome RetryRun::interrupt(Interruption why)
{
    const bool isStopped = why == Interruption::Stopped;
    const std::string contextError = isStopped ? "context canceled" : "context deadline exceeded";
    if (m_call) { // an attempt under way ends with the context's error
        m_call.reset();
        countAttempt(false);
        const auto aborted = m_notification.notifier->abortText(contextError);
        auto failed = fields();
        failed.emplace_back("error", aborted);
        if (!m_parts.traits.keepsErrorOnTimeout)
            m_lastError = aborted;
        m_parts.host.trace().record(kind::notificationFailed, std::move(failed));
    }
    if (m_lastError.empty())
        m_lastError = contextError;
    const auto attempts = std::to_string(m_notification.attempts + (m_parts.traits.countsTimeoutAsAttempt ? 1 : 0));
    const auto text = formatText(isStopped
            ? I18n::tr("A reload or a shutdown stopped the flush after %n attempt. The last error was: %1|A reload or "
                        "a shutdown stopped the flush after %n attempts. The last error was: %1",
                  nullptr, m_notification.attempts)
            : I18n::tr("The flush reached its time limit after %n attempt. The next flush tries again. The last error "
                        "was: %1|The flush reached its time limit after %n attempts. The next flush tries again. The "
                        "last error was: %1",
                  nullptr, m_notification.attempts),
        {m_lastError});
    return giveUp(where() + ": notify retry canceled after " + attempts + " attempts: " + m_lastError,
        isStopped ? ErrorKind::Canceled : ErrorKind::Timeout, isStopped ? reason::canceled : reason::timedOut, text);
}

std::unique_ptr<StageRun> RetryStage::start(Notification& notification, Alerts alerts, Next next)
{
    m_parts.metrics.notifications({notification.integration->type, notification.flush.receiver}).add();
    auto toSend = alerts;
    if (!notification.integration->sendResolved) {
        if (notification.firing.empty()) {
            // Nothing to say to this receiver; the log entry is still written.
            next(goOn(std::move(alerts)));
            return nullptr;
        }
        const auto now = m_parts.host.clock().now();
        std::erase_if(toSend, [&](const auto& alert) { return alert->isResolvedAt(now); });
    }
    return std::make_unique<RetryRun>(m_parts, notification, std::move(alerts), std::move(toSend), std::move(next));
}

} // namespace halab::alertmanager
