#include "lab/runner/long_outages.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "host/vocabulary.h"
#include "lab/predicates/occurrence_predicate.h"
#include "lab/runner/runner.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace {

constexpr int longOutageCount = 2;
/// Extra waiting time for network delay, a slow receiver, and two Prometheus servers that evaluate at different times.
constexpr Duration deliverySlack = std::chrono::seconds{2};
/// An Alertmanager that has waited for its peers sends what it flushed before the wait. Just after a recovery, that is
/// a page, and just after the next page, a “resolved”. Upstream's default timeout causes both, so they are accepted up
/// to the default wait of a third Alertmanager.
constexpr Duration acceptedPeerWait = 2 * alertmanager::defaultPeerTimeout;

std::string formatOutageTime(Duration time)
{
    return formatHumanDuration(std::chrono::round<std::chrono::seconds>(time));
}

bool isResolvedMessage(const Event* message) { return field::isResolved(*message); }

Duration findHoldDuration(const drill::ServerInventory& servers, const Event& pending)
{
    Duration out{};
    for (const auto& server : servers.prometheus)
        for (const auto& group : server.groups)
            for (const auto& rule : group.rules)
                if (server.name == pending.node && rule.alert == field::alertName(pending))
                    out = std::max(out, rule.holdDuration);
    return out;
}

} // namespace

LongOutages::LongOutages(Session& session, const PagerPromises& promises)
    : m_session(session)
    , m_promises(promises)
    , m_app(session.exercise().steps.front().anchor.value_or(EventPattern()).node)
{
}

std::optional<std::string> LongOutages::advance()
{
    if (m_outageCount > 0)
        return m_isAppDown ? advanceOutage() : advanceRecovery();
    auto servers = drill::readServerConfigurations(m_session.exercise().nodes, m_session.world());
    if (!servers)
        return servers.error().toString();
    m_servers = std::move(*servers);
    return switchApp();
}

std::optional<std::string> LongOutages::advanceOutage()
{
    auto messages = pagerMessages();
    const bool hasStaleResolution = m_outageCount > 1 && messages.size() > 1 && isResolvedMessage(messages[1]) &&
        messages[1]->at <= messages[0]->at + acceptedStaleTime();
    if (hasStaleResolution) // another page corrects it
        messages.erase(messages.begin() + 1, messages.begin() + std::min<std::ptrdiff_t>(3, std::ssize(messages)));
    const Duration elapsed = m_session.world().now() - m_phaseStart;
    const auto number = std::to_string(m_outageCount);
    if ((messages.empty() ? elapsed : messages.front()->at - m_phaseStart) > m_promises.pagedWithin)
        return formatText(
            I18n::tr("Outage %1 did not page within %2."), {number, formatOutageTime(m_promises.pagedWithin)});
    if (std::ranges::any_of(messages, isResolvedMessage))
        return formatText(I18n::tr("The pager said “resolved” while %1 was still down."), {m_app});
    if (messages.size() > 1 && messages[1]->at - m_phaseStart < m_promises.quietFor)
        return formatText(I18n::tr("Outage %1 paged again after %2. The team wants no second page within %3."),
            {number, formatOutageTime(messages[1]->at - m_phaseStart), formatOutageTime(m_promises.quietFor)});
    const Duration holdBack = findHoldBackTime();
    if (holdBack > m_promises.resolvedWithin)
        return formatText(
            I18n::tr("An Alertmanager can hold a notification back for %1. The team waits for at most %2."),
            {formatOutageTime(holdBack), formatOutageTime(m_promises.resolvedWithin)});
    const Duration length = std::max(m_promises.pagedWithin,
        std::min(m_promises.quietFor, findLastFiringTime() + holdBack + findEarlyReminderTime() + deliverySlack));
    return elapsed < length ? std::nullopt : switchApp();
}

std::optional<std::string> LongOutages::advanceRecovery()
{
    const auto messages = pagerMessages();
    const Time now = m_session.world().now();
    const auto resolved = std::ranges::find_if(messages, isResolvedMessage);
    const Time acceptedUntil = (resolved == messages.end() ? m_phaseStart : (*resolved)->at) + acceptedStaleTime();
    for (const auto* message : messages) {
        if (!isResolvedMessage(message) && message->at > acceptedUntil)
            return formatText(I18n::tr("The pager rang %1 after %2 was back."),
                {formatOutageTime(message->at - m_phaseStart), m_app});
    }
    if (messages.empty() || !isResolvedMessage(messages.back())) {
        if (now - m_phaseStart <= m_promises.resolvedWithin)
            return std::nullopt;
        return formatText(I18n::tr("%1 was back for %2, but the pager had not said “resolved”."),
            {m_app, formatOutageTime(m_promises.resolvedWithin)});
    }
    if (now < messages.back()->at + peerWait() + deliverySlack)
        return std::nullopt;
    return m_outageCount < longOutageCount ? switchApp() : std::string();
}

std::optional<std::string> LongOutages::switchApp()
{
    const Time now = m_session.world().now();
    if (m_outageCount > 0)
        m_actions.emplace_back().duration = now - m_phaseStart;
    m_isAppDown = !m_isAppDown;
    m_outageCount += int(m_isAppDown);
    m_phaseStart = now;
    auto& action = m_actions.emplace_back();
    action.kind = Action::Kind::Fault;
    action.command = {.fault = m_isAppDown ? "stop" : "start", .node = m_app, .otherNode = {}};
    const auto done = m_session.perform(action.command, Actor::Solve);
    return done ? std::nullopt : std::optional(done.error().message);
}

std::vector<const Event*> LongOutages::pagerMessages() const
{
    const auto* selection = m_session.exercise().steps.front().checks.front().predicate->asOccurrence();
    auto out = selection->matchingEvents({}, m_session.runner().evidence());
    std::erase_if(out, [&](const Event* message) { return message->at <= m_phaseStart; });
    return out;
}

Duration LongOutages::findLastFiringTime() const
{
    Duration evaluation{};
    for (const auto& server : m_servers.prometheus)
        for (const auto& group : server.groups)
            evaluation = std::max(evaluation,
                group.interval > Duration::zero() ? group.interval : server.config.global.evaluationInterval);
    Duration out = evaluation;
    std::set<std::pair<std::string, std::string>> rules; // a rule whose labels keep changing counts only once
    for (const auto& pending : m_session.runner().evidence().events().of(kind::alertPending)) {
        if (pending.at < m_phaseStart || !rules.emplace(pending.node, field::alertName(pending)).second)
            continue;
        if (const Duration firing = pending.at - m_phaseStart + findHoldDuration(m_servers, pending);
            firing < m_promises.quietFor)
            out = std::max(out, firing + evaluation);
    }
    return out;
}

std::vector<alertmanager::RouteOptions> LongOutages::listUsedRoutes() const
{
    std::vector<alertmanager::RouteOptions> out;
    for (const auto& created : m_session.runner().evidence().events().of(kind::groupCreated)) {
        const auto server =
            std::ranges::find(m_servers.alertmanagers, created.node, &drill::ServerInventory::Alertmanager::name);
        if (created.at < m_phaseStart || server == m_servers.alertmanagers.end())
            continue;
        server->route->walk([&](const alertmanager::Route& route) {
            if (field::group(created).starts_with(route.key() + ':') &&
                field::receiver(created) == route.options().receiver)
                out.push_back(route.options());
        });
    }
    return out;
}

Duration LongOutages::findHoldBackTime() const
{
    Duration out{};
    for (const auto& route : listUsedRoutes())
        out = std::max(out, route.groupWait + route.groupInterval);
    return out + peerWait();
}

Duration LongOutages::findEarlyReminderTime() const
{
    Duration out{};
    for (const auto& route : listUsedRoutes())
        if (route.repeatInterval < m_promises.quietFor)
            out = std::max(out, route.repeatInterval);
    for (const auto& server : m_servers.alertmanagers)
        if (server.retention < m_promises.quietFor)
            out = std::max(out, server.retention + server.maintenanceInterval);
    return out;
}

Duration LongOutages::acceptedStaleTime() const { return std::min(peerWait(), acceptedPeerWait) + deliverySlack; }

Duration LongOutages::peerWait() const
{
    Duration out{};
    for (const auto& server : m_servers.alertmanagers)
        out = std::max(out, server.peerTimeout * (std::ssize(m_servers.alertmanagers) - 1));
    return out;
}

} // namespace halab::lab
