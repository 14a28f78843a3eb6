#include "cluster/nodes/alertmanager_log.h"

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "explain/evidence.h"
#include "explain/logs/history_event_parser.h"
#include "explain/logs/log_silences.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>
#include <utility>

namespace halab::lab {

namespace {

using explain::HistoryEventKind;

/// Maximum number of alert groups that are tracked per Alertmanager. Further groups get no timer to detect that a flush
/// sent nothing.
constexpr std::size_t trackedGroupsMax = 10'000;
/// A flush is assumed to have sent nothing if no send attempt is logged within the longest peer wait plus this margin.
/// The margin can be short, because an Alertmanager logs any send attempt immediately after its peer wait.
constexpr Duration sendGracePeriod = std::chrono::seconds{1};

/// Maps the reason text that notifications carry since 0.32 to our reason constant. Returns an empty string if it is
/// unknown.
std::string parseNotificationReason(std::string_view text)
{
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 5> known{{
        {"first notification", reason::firstNotification},
        {"new alerts added", reason::newAlerts},
        {"all alerts resolved", reason::allResolved},
        {"some alerts resolved", reason::newResolved},
        {"repeat interval elapsed", reason::repeatInterval},
    }};
    const auto* found = std::ranges::find(known, text, &std::pair<std::string_view, std::string_view>::first);
    return found == known.end() ? std::string() : std::string(found->second);
}

} // namespace

AlertmanagerLogTranslator::AlertmanagerLogTranslator(const NodeSpec& spec, Host& host, Trace& trace)
    : m_spec(spec)
    , m_host(host)
    , m_trace(trace)
    , m_subscription(trace.subscribe(
          [this](const Event& event) {
              if (field::from(event) == m_host.name())
                  m_deliveries[field::group(event)] = {.to = event.node,
                      .status = field::status(event),
                      .reason = parseNotificationReason(field::reportedReason(event)),
                      .firing = field::firing(event),
                      .resolved = field::resolved(event)};
          },
          kind::notificationReceived))
    , m_eventConverter({.peer = [this](const std::string& peer) { return nodeNameOfPeer(peer); },
          .receiver = {},
          .delivery = [this](const std::string& group) { return m_deliveries[group]; }})
{
}

AlertmanagerLogTranslator::~AlertmanagerLogTranslator() { m_trace.unsubscribe(m_subscription); }

void AlertmanagerLogTranslator::processLine(const json::Value& value)
{
    const auto line = explain::LogLine::fromJson(value);
    if (!line)
        return;
    const auto message = line->text("msg");
    if (auto historyEvent = explain::parseHistoryEvent(*line))
        return processHistoryEvent(*line, std::move(*historyEvent));
    if (message.starts_with("extracted group key"))
        return recordSendAttempt(*line);
    if (auto silence = explain::parseSilenceEvent(*line))
        return record(std::move(*silence));
    if (!message.starts_with("Notify for alerts failed"))
        return;
    explain::HistoryEvent ended; // cancelled by a reload or shutdown, which stories do not treat as a failure
    ended.kind = explain::HistoryEventKind::GaveUp;
    ended.target.group = line->text("aggrGroup");
    ended.text = line->text("err");
    processHistoryEvent(*line, std::move(ended));
}

void AlertmanagerLogTranslator::processHistoryEvent(const explain::LogLine& line, explain::HistoryEvent historyEvent)
{
    historyEvent.member = m_host.name();
    if (const auto address = line.text("addr"); historyEvent.kind == HistoryEventKind::PeerJoined && !address.empty())
        m_peerAddresses[historyEvent.peer] = address;
    if (historyEvent.kind == HistoryEventKind::Flushed)
        concludeFlush(historyEvent.target.group);
    for (auto& event : m_eventConverter.convert(historyEvent, explain::alertLabels(line)))
        if (event.kind != kind::nodeStarted && event.kind != kind::nodeStopping && event.kind != kind::configReloaded)
            record(std::move(event)); // the node itself records the excluded kinds
    if (historyEvent.kind == HistoryEventKind::Flushed)
        startFlushDeadline(historyEvent.target.group);
    else if (historyEvent.kind == HistoryEventKind::PeerLeft)
        m_peerAddresses.erase(historyEvent.peer);
    else if (historyEvent.kind == HistoryEventKind::Started)
        m_peerAddresses.clear();
}

/// Starts the timer after which the group's flush counts as having sent nothing. An Alertmanager first waits for the
/// peers with lower positions. If it has logged no send attempt after the longest possible wait, it will not send.
void AlertmanagerLogTranslator::startFlushDeadline(const std::string& group)
{
    if (m_flushDeadlines.size() < trackedGroupsMax || m_flushDeadlines.contains(group))
        m_flushDeadlines[group] =
            m_host.clock().after(longestPeerWait() + sendGracePeriod, [this, group] { concludeFlush(group); });
}

std::string AlertmanagerLogTranslator::nodeNameOfPeer(const std::string& peer) const
{
    const auto known = m_peerAddresses.find(peer);
    const auto address = SocketAddress::parse(known == m_peerAddresses.end() ? std::string() : known->second);
    return m_host.network().nameOf(address.value_or(SocketAddress{}));
}

Duration AlertmanagerLogTranslator::longestPeerWait() const
{
    constexpr std::string_view flag = "--cluster.peer-timeout=";
    Duration peerTimeout = alertmanager::defaultPeerTimeout;
    for (const auto& argument : m_spec.arguments)
        if (argument.starts_with(flag))
            peerTimeout = parseGoDuration(argument.substr(flag.size())).value_or(peerTimeout);
    return peerTimeout * std::max<std::int64_t>(0, std::ssize(m_peerAddresses) - 1);
}

void AlertmanagerLogTranslator::concludeFlush(const std::string& group)
{
    auto event = m_eventConverter.closeFlush(m_host.name(), group, m_host.clock().now());
    if (!event)
        return;
    event->text = event->reason == reason::deduplicated
        ? I18n::tr("Concluded from its log: it sent nothing, and a peer had told it of a notification.")
        : I18n::tr("Concluded from its log: it sent nothing.");
    record(std::move(*event));
}

/// Records a send attempt from the log, and stops the timer that detects a flush without a notification. The attempt
/// shows that the Alertmanager has finished waiting for its peers.
void AlertmanagerLogTranslator::recordSendAttempt(const explain::LogLine& line)
{
    const auto group = line.text("group_key");
    if (!m_eventConverter.hasPendingFlush(m_host.name(), group))
        return;
    cancelFlushDeadline(group);
    m_host.trace().record(kind::notificationSend, {{"group", group}, {"integration", line.text("integration")}});
}

void AlertmanagerLogTranslator::cancelFlushDeadline(const std::string& group)
{
    if (const auto deadline = m_flushDeadlines.find(group); deadline != m_flushDeadlines.end())
        deadline->second.stop();
}

void AlertmanagerLogTranslator::record(Event event)
{
    if (event.kind == kind::decision)
        cancelFlushDeadline(field::group(event));
    m_host.trace().record(event.kind, std::move(event.fields), event.reason, std::move(event.text));
}

} // namespace halab::lab
