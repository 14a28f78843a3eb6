#include "verdict/trace_query.h"

#include "alertmanager/config/matcher_utf8.h"
#include "base/text.h"
#include "drill/drill.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <map>

namespace halab::verdict {

namespace {

/// Maximum number of trace events that are stored. Later events are dropped.
constexpr std::size_t retainedEventsMax = 100'000;

/// Whether a trace event is about a node, an alert or an alert group. The scope determines how the event is filtered.
enum class EventScope { Node, Alert, Group };

const std::map<std::string_view, EventScope>& scopeByEventKind()
{
    using enum EventScope;
    static const std::map<std::string_view, EventScope> scopes{{kind::nodeStarted, Node}, {kind::nodeStopping, Node},
        {kind::nodeKilled, Node}, {kind::nodePaused, Node}, {kind::nodeResumed, Node}, {kind::nodeWiped, Node},
        {kind::targetDown, Node}, {kind::alertPost, Node}, {kind::alertPostOk, Node}, {kind::alertPostFailed, Node},
        {kind::clusterPosition, Node}, {kind::silenceCreated, Node}, {kind::silenceMerged, Node},
        {kind::alertPending, Alert}, {kind::alertFiring, Alert}, {kind::alertResolved, Alert},
        {kind::alertReceived, Alert}, {kind::notifyWait, Group}, {kind::decision, Group},
        {kind::notificationSend, Group}, {kind::notificationSent, Group}, {kind::notificationFailed, Group}};
    return scopes;
}

bool isAboutFindingAlert(const drill::Scenario& scenario, const drill::DrillFinding& finding, const Event& event)
{
    const std::string name = field::alertName(event), labels = field::labels(event);
    const auto hasLabel = [&](const std::string& label) { return labels.contains(label); };
    const bool isTest = hasLabel(std::string(drill::testLabel) + "=");
    if (finding.promise == drill::DrillPromise::Noticed)
        return !isTest &&
            (std::ranges::contains(finding.alerts, name) ||
                (event.kind == kind::alertPending && TraceQuery::timeOf(event) > finding.run.failureStart));
    if (!finding.alertIndex || !isTest)
        return isTest;
    const drill::DrillTestAlert& alert = scenario.alerts.at(*finding.alertIndex);
    const std::string number(alert.labels.get(drill::alertIndexLabel));
    return name == alert.name &&
        (number.empty() ? !hasLabel(drill::alertIndexLabel)
                        : hasLabel(std::string(drill::alertIndexLabel) + "=\"" + number + "\""));
}

/// Returns true if an alert with the labels `alert` belongs to the group with the labels `group`.
bool groupContainsAlert(const model::Labels& group, const model::Labels& alert)
{
    return group.has(drill::alertIndexLabel) == alert.has(drill::alertIndexLabel) &&
        std::ranges::all_of(group, [&](const auto& label) { return alert.get(label.first) == label.second; });
}

} // namespace

Result<TraceQuery> TraceQuery::replay(
    const drill::Scenario& scenario, const drill::DrillFinding& finding, const std::function<bool()>& isCancelled)
{
    TraceQuery out;
    std::map<std::string, model::Labels> received;
    const auto isGroupOfFinding = [&](const std::string& key) {
        const auto group = parseLabels(key);
        return std::ranges::any_of(
            received, [&](const auto& alert) { return groupContainsAlert(group, alert.second); });
    };
    const auto isRetained = [&](const Event& event, EventScope scope) {
        if (event.kind == kind::notificationFailed && finding.promise == drill::DrillPromise::Noticed &&
            finding.alerts.empty())
            return true; // A symptom that a rule could alert on.
        if (scope != EventScope::Group)
            return scope == EventScope::Node || isAboutFindingAlert(scenario, finding, event);
        return isGroupOfFinding(field::group(event));
    };
    const auto diagnosedKinds = explain::traceKinds();
    std::vector<Event> diagnosed;
    const auto onEvent = [&](const Event& event) {
        if (finding.promise == drill::DrillPromise::Once && diagnosed.size() < retainedEventsMax &&
            std::ranges::contains(diagnosedKinds, event.kind))
            diagnosed.push_back(event);
        const auto scope = scopeByEventKind().find(event.kind);
        if (scope == scopeByEventKind().end())
            return;
        if (event.kind == kind::notificationSent && timeOf(event) < finding.run.failureEnd)
            for (const std::string& name : field::firingNames(event))
                out.m_lastHeartbeat =
                    std::ranges::contains(scenario.heartbeats, name) ? timeOf(event) : out.m_lastHeartbeat;
        if (out.m_events.size() >= retainedEventsMax || !isRetained(event, scope->second))
            return;
        if (const auto labels = field::labels(event); event.kind == kind::alertReceived && !received.contains(labels))
            received[labels] = parseLabels(labels);
        out.m_events.push_back(event);
    };
    HALAB_TRY(drill::replayRun(scenario, finding.run, onEvent, isCancelled));
    out.m_duplicateCause = explain::findNotificationCause(diagnosed, finding.sender,
        SimulatedOptions{}.start + finding.violationAt, [&](const explain::NotificationTarget& target) {
            return target.receiver == finding.receiver && isGroupOfFinding(target.group);
        });
    return out;
}

TraceEventPointers TraceQuery::eventsOfKind(std::string_view kind, Duration from, Duration to) const
{
    TraceEventPointers out;
    for (const Event& event : m_events)
        if (event.kind == kind && timeOf(event) >= from && timeOf(event) <= to)
            out.push_back(&event);
    return out;
}

const Event* TraceQuery::lastEvent(
    const std::string& node, std::initializer_list<std::string_view> kinds, Duration to) const
{
    const Event* out = nullptr;
    for (const Event& event : m_events)
        if (event.node == node && timeOf(event) <= to && std::ranges::contains(kinds, event.kind))
            out = &event;
    return out;
}

bool TraceQuery::isUnavailable(const std::string& node, Duration at) const
{
    const Event* event = lastEvent(
        node, {kind::nodeStarted, kind::nodeResumed, kind::nodeStopping, kind::nodeKilled, kind::nodePaused}, at);
    return event != nullptr && event->kind != kind::nodeStarted && event->kind != kind::nodeResumed;
}

Duration TraceQuery::timeOf(const Event& event) { return event.at - SimulatedOptions{}.start; }

model::Labels TraceQuery::parseLabels(std::string_view text)
{
    if (const auto colon = text.rfind("}:{"); colon != std::string_view::npos)
        text.remove_prefix(colon + 2);
    model::Labels out;
    const auto matchers = alertmanager::parseMatchers(text, alertmanager::MatcherMode::Fallback);
    for (std::size_t i = 0; matchers && i < matchers->size(); ++i)
        out.set((*matchers)[i].name(), (*matchers)[i].value());
    return out;
}

} // namespace halab::verdict
