#include "cluster/nodes/alertmanager_log.h"

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/words.h"
#include "explain/evidence.h"
#include "explain/log_facts.h"
#include "explain/log_silences.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>
#include <utility>

namespace halab::lab {

namespace alertmanager_log_detail {

using explain::What;

constexpr std::size_t groupsMax = 10'000; ///< per Alertmanager; further groups get no flush deadline
/// Added to the peer wait. A send attempt, if there is one, follows the wait immediately.
constexpr Duration leeway = std::chrono::seconds{1};

/// Maps the reason text that notifications carry since 0.32 to our reason constant. Returns an empty string if it is
/// unknown.
std::string reasonTold(std::string_view words)
{
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 5> known{{
        {"first notification", reason::firstNotification},
        {"new alerts added", reason::newAlerts},
        {"all alerts resolved", reason::allResolved},
        {"some alerts resolved", reason::newResolved},
        {"repeat interval elapsed", reason::repeatInterval},
    }};
    const auto* found = std::ranges::find(known, words, &std::pair<std::string_view, std::string_view>::first);
    return found == known.end() ? std::string() : std::string(found->second);
}

} // namespace alertmanager_log_detail

AlertmanagerLog::AlertmanagerLog(const NodeSpec& spec, Host& host, Trace& trace)
    : m_spec(spec)
    , m_host(host)
    , m_trace(trace)
    , m_subscription(trace.subscribe(
          [this](const Event& event) {
              if (event.fieldText("from") == m_host.name())
                  m_deliveries[event.fieldText("group")] = {.to = event.node,
                      .status = event.fieldText("status"),
                      .reason = alertmanager_log_detail::reasonTold(event.fieldText("reason_told")),
                      .firing = event.fieldInteger("firing"),
                      .resolved = event.fieldInteger("resolved")};
          },
          kind::notificationReceived))
    , m_events({.peer = [this](const std::string& peer) { return nameOf(peer); },
          .receiver = {},
          .delivery = [this](const std::string& group) { return m_deliveries[group]; }})
{
}

AlertmanagerLog::~AlertmanagerLog() { m_trace.unsubscribe(m_subscription); }

void AlertmanagerLog::take(const json::Value& value)
{
    const auto line = explain::LogLine::from(value);
    if (!line)
        return;
    const auto message = line->text("msg");
    if (auto fact = explain::readFact(*line))
        return takeFact(*line, std::move(*fact));
    if (message.starts_with("extracted group key"))
        return begin(*line);
    if (auto silence = explain::readSilence(*line))
        return record(std::move(*silence));
    if (!message.starts_with("Notify for alerts failed"))
        return;
    explain::Fact ended; // cancelled by a reload or shutdown, which stories do not treat as a failure
    ended.what = explain::What::GaveUp;
    ended.target.group = line->text("aggrGroup");
    ended.text = line->text("err");
    takeFact(*line, std::move(ended));
}

void AlertmanagerLog::takeFact(const explain::LogLine& line, explain::Fact fact)
{
    using explain::What;
    fact.member = m_host.name();
    if (const auto address = line.text("addr"); fact.what == What::PeerSeen && !address.empty())
        m_peers[fact.peer] = address;
    if (fact.what == What::Flushed)
        conclude(fact.target.group);
    for (auto& event : m_events.take(fact, explain::alertLabels(line)))
        if (event.kind != kind::nodeStarted && event.kind != kind::nodeStopping && event.kind != kind::configReloaded)
            record(std::move(event)); // the node itself records the excluded kinds
    if (fact.what == What::Flushed)
        noteFlush(fact.target.group);
    else if (fact.what == What::PeerGone)
        m_peers.erase(fact.peer);
    else if (fact.what == What::Started)
        m_peers.clear();
}

/// A member waits for the peers before it. If it has logged no attempt after the longest possible wait, it sends
/// nothing.
void AlertmanagerLog::noteFlush(const std::string& group)
{
    using namespace alertmanager_log_detail;
    if (m_turns.size() < groupsMax || m_turns.contains(group))
        m_turns[group] = m_host.clock().after(longestTurn() + leeway, [this, group] { conclude(group); });
}

std::string AlertmanagerLog::nameOf(const std::string& peer) const
{
    const auto known = m_peers.find(peer);
    const auto address = SocketAddress::parse(known == m_peers.end() ? std::string() : known->second);
    return m_host.network().nameOf(address.value_or(SocketAddress{}));
}

Duration AlertmanagerLog::longestTurn() const
{
    constexpr std::string_view flag = "--cluster.peer-timeout=";
    Duration turn = alertmanager::defaultPeerTimeout;
    for (const auto& argument : m_spec.arguments)
        if (argument.starts_with(flag))
            turn = parseGoDuration(argument.substr(flag.size())).value_or(turn);
    return turn * std::max<std::int64_t>(0, std::ssize(m_peers) - 1);
}

void AlertmanagerLog::conclude(const std::string& group)
{
    auto event = m_events.conclude(m_host.name(), group, m_host.clock().now());
    if (!event)
        return;
    event->text = event->reason == reason::deduplicated
        ? Words::tr("Concluded from its log: it sent nothing, and a peer had told it of a notification.")
        : Words::tr("Concluded from its log: it sent nothing.");
    record(std::move(*event));
}

/// A send attempt means that the peer wait is over.
void AlertmanagerLog::begin(const explain::LogLine& line)
{
    const auto group = line.text("group_key");
    if (!m_events.isOpen(m_host.name(), group))
        return;
    stopTurn(group);
    m_host.trace().record(kind::notificationSend, {{"group", group}, {"integration", line.text("integration")}});
}

void AlertmanagerLog::stopTurn(const std::string& group)
{
    if (const auto turn = m_turns.find(group); turn != m_turns.end())
        turn->second.stop();
}

void AlertmanagerLog::record(Event event)
{
    if (event.kind == kind::decision)
        stopTurn(event.fieldText("group"));
    m_host.trace().record(event.kind, std::move(event.fields), event.reason, std::move(event.text));
}

} // namespace halab::lab
