#include "analysis/causes/witness.h"

#include "alertmanager/config/matcher_utf8.h"
#include "base/ranges.h"
#include "base/text.h"
#include "drill/drill.h"
#include "host/vocabulary.h"
#include "host/world.h"

#include <algorithm>
#include <map>

namespace halab::deploy {

namespace witness_detail {

namespace drill = lab::drill;

constexpr std::size_t eventsMax = 100'000; ///< Later events are dropped.

/// What an event is about, which decides how it is filtered.
enum class About { Node, Alert, Group };

const std::map<std::string_view, About>& kinds()
{
    using enum About;
    static const std::map<std::string_view, About> all{{kind::nodeStarted, Node}, {kind::nodeStopping, Node},
        {kind::nodeKilled, Node}, {kind::nodePaused, Node}, {kind::nodeResumed, Node}, {kind::nodeWiped, Node},
        {kind::targetDown, Node}, {kind::alertPost, Node}, {kind::alertPostOk, Node}, {kind::alertPostFailed, Node},
        {kind::clusterPosition, Node}, {kind::silenceCreated, Node}, {kind::silenceMerged, Node},
        {kind::alertPending, Alert}, {kind::alertFiring, Alert}, {kind::alertResolved, Alert},
        {kind::alertReceived, Alert}, {kind::notifyWait, Group}, {kind::decision, Group},
        {kind::notificationSend, Group}, {kind::notificationSent, Group}, {kind::notificationFailed, Group}};
    return all;
}

bool isOfFinding(const drill::Scenario& scenario, const drill::Finding& finding, const Event& event)
{
    const std::string name = event.fieldText("alertname"), labels = event.fieldText("labels");
    const auto has = [&](const std::string& label) { return labels.find(label) != std::string::npos; };
    const bool isTest = has(std::string(drill::testLabel) + "=");
    if (finding.promise == drill::Promise::Noticed)
        return !isTest &&
            (containsValue(finding.alerts, name) ||
                (event.kind == kind::alertPending && Witness::timeOf(event) > finding.run.at));
    if (!finding.alert || !isTest)
        return isTest;
    const drill::TestAlert& alert = scenario.alerts.at(*finding.alert);
    const std::string number(alert.labels.get(drill::numberLabel));
    return name == alert.name &&
        (number.empty() ? !has(drill::numberLabel) : has(std::string(drill::numberLabel) + "=\"" + number + "\""));
}

/// Returns true if an alert with the labels `alert` belongs to the group with the labels `group`.
bool holds(const model::Labels& group, const model::Labels& alert)
{
    return group.has(drill::numberLabel) == alert.has(drill::numberLabel) &&
        std::ranges::all_of(group, [&](const auto& label) { return alert.get(label.first) == label.second; });
}

} // namespace witness_detail

Result<Witness> Witness::of(const lab::drill::Scenario& scenario, const lab::drill::Finding& finding)
{
    using namespace witness_detail;
    Witness out;
    std::map<std::string, model::Labels> received;
    const auto isGroupOfFinding = [&](const std::string& key) {
        const auto group = labelsIn(key);
        return std::ranges::any_of(received, [&](const auto& alert) { return holds(group, alert.second); });
    };
    const auto isKept = [&](const Event& event, About about) {
        if (event.kind == kind::notificationFailed && finding.promise == drill::Promise::Noticed &&
            finding.alerts.empty())
            return true; // A symptom that a rule could alert on.
        if (about != About::Group)
            return about == About::Node || isOfFinding(scenario, finding, event);
        return isGroupOfFinding(event.fieldText("group"));
    };
    const auto diagnosedKinds = explain::traceKinds();
    std::vector<Event> diagnosed;
    HALAB_TRY(drill::repeat(scenario, finding.run, [&](const Event& event) {
        if (finding.promise == drill::Promise::Once && diagnosed.size() < eventsMax &&
            containsValue(diagnosedKinds, event.kind))
            diagnosed.push_back(event);
        const auto about = kinds().find(event.kind);
        if (about == kinds().end())
            return;
        if (event.kind == kind::notificationSent)
            for (const std::string& name : splitAt(event.fieldText("firing_names"), ','))
                out.m_lastHeartbeat = containsValue(scenario.heartbeats, name) ? timeOf(event) : out.m_lastHeartbeat;
        if (out.m_events.size() >= eventsMax || !isKept(event, about->second))
            return;
        if (const auto labels = event.fieldText("labels");
            event.kind == kind::alertReceived && !received.contains(labels))
            received[labels] = labelsIn(labels);
        out.m_events.push_back(event);
    }));
    out.m_duplicateCause = explain::findNotificationCause(
        diagnosed, finding.sender, SimulatedOptions{}.start + finding.harmAt, [&](const explain::Target& target) {
            return target.receiver == finding.receiver && isGroupOfFinding(target.group);
        });
    return out;
}

SeenEvents Witness::all(std::string_view kind, Duration from, Duration to) const
{
    SeenEvents out;
    for (const Event& event : m_events)
        if (event.kind == kind && timeOf(event) >= from && timeOf(event) <= to)
            out.push_back(&event);
    return out;
}

const Event* Witness::last(const std::string& node, std::initializer_list<std::string_view> kinds, Duration to) const
{
    const Event* out = nullptr;
    for (const Event& event : m_events)
        if (event.node == node && timeOf(event) <= to && containsValue(kinds, event.kind))
            out = &event;
    return out;
}

bool Witness::isAway(const std::string& node, Duration at) const
{
    const Event* event =
        last(node, {kind::nodeStarted, kind::nodeResumed, kind::nodeStopping, kind::nodeKilled, kind::nodePaused}, at);
    return event != nullptr && event->kind != kind::nodeStarted && event->kind != kind::nodeResumed;
}

Duration Witness::timeOf(const Event& event) { return event.at - SimulatedOptions{}.start; }

model::Labels Witness::labelsIn(std::string_view text)
{
    if (const auto colon = text.rfind("}:{"); colon != std::string_view::npos)
        text.remove_prefix(colon + 2);
    model::Labels out;
    const auto matchers = alertmanager::parseMatchers(text, alertmanager::MatcherMode::Fallback);
    for (std::size_t i = 0; matchers && i < matchers->size(); ++i)
        out.set((*matchers)[i].name(), (*matchers)[i].value());
    return out;
}

} // namespace halab::deploy
