#include "lab/live/incident_try.h"

#include "alertmanager/server.h"
#include "base/gotext.h"
#include "base/json.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "cluster/nodes/fleet.h"
#include "exercise/scripted_trial.h"
#include "exercise/vocabulary.h"
#include "lab/live/fault_state.h"
#include "lab/predicates/api_responses.h"
#include "prometheus/server.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::lab {

namespace {

constexpr Duration nodeWaitMax = std::chrono::seconds{15}, nodePollInterval = std::chrono::milliseconds{100};
/// Alerts that a Prometheus has just sent arrive within this time.
constexpr Duration alertTravelTime = std::chrono::milliseconds{100};
/// Real programs get this time to resolve the alerts of an earlier outage.
constexpr Duration programRestTime = std::chrono::seconds{8};
constexpr Duration silenceRequestTimeout = std::chrono::seconds{1};
/// The copy runs this long before its first outage, so that it has scraped each target and noticed each blocked peer.
constexpr Duration copyWarmUp = std::chrono::seconds{15};
constexpr std::size_t copiedSilencesMax = 50;

std::string formatSilenceMatcher(const json::Value& matcher)
{
    const bool isEqual = matcher["isEqual"].boolOr(true);
    const char* relation = matcher["isRegex"].boolOr(false) ? (isEqual ? "=~" : "!~") : isEqual ? "=" : "!=";
    return goQuote(matcher["name"].text()) + relation + goQuote(matcher["value"].text());
}

/// Returns the actions that create the silences of a response. A pending silence begins at once, because it would only
/// postpone its effect.
std::vector<Action> makeSilenceActions(const std::string& node, const std::string& response, Time now)
{
    std::vector<Action> out;
    const auto silences = json::parse(response).value_or(json::Value{});
    for (std::size_t i = 0; i < silences.size() && out.size() < copiedSilencesMax; ++i) {
        const auto& silence = silences.at(i);
        const auto end = parseRfc3339(silence["endsAt"].text());
        const auto* matchers = silence["matchers"].array();
        if (!end || end->instant <= now + std::chrono::seconds{1} || matchers == nullptr)
            continue;
        auto& action = out.emplace_back();
        action.kind = Action::Kind::SilenceCreate;
        action.node = node;
        action.value = '{' + joined(*matchers, ",", formatSilenceMatcher) + '}';
        action.duration = std::min<Duration>(end->instant - now, std::chrono::hours{24});
        action.comment = silence["comment"].text();
    }
    return out;
}

std::vector<Action> makeFaultActions(FaultState state)
{
    FaultState healthy;
    for (const auto& [name, node] : state.nodes)
        healthy.nodes[name] = {};
    state.offMachines.clear(); // their nodes are killed
    auto commands = listSiteRestorations(healthy, state);
    std::ranges::move(listNodeRestorations(healthy, healthy, state), std::back_inserter(commands));
    std::vector<Action> out;
    for (auto& command : commands) {
        out.emplace_back().kind = Action::Kind::Fault;
        out.back().command = std::move(command);
    }
    return out;
}

} // namespace

IncidentTry::IncidentTry(Session& session, const Fleet& fleet, Host& student)
    : m_session(session)
    , m_fleet(fleet)
    , m_student(student)
{
}

void IncidentTry::begin(std::function<void()> done)
{
    m_onBegun = std::move(done);
    waitForNodes(m_student.clock().now() + nodeWaitMax);
}

void IncidentTry::waitForNodes(Time deadline)
{
    const auto isChanging = [](const Fleet::NodeSlot& slot) {
        return slot.state == NodeState::Starting || slot.state == NodeState::Stopping;
    };
    auto& clock = m_student.clock();
    if (std::ranges::any_of(m_fleet.slots(), isChanging) && clock.now() < deadline) {
        m_timer = clock.after(nodePollInterval, [this, deadline] { waitForNodes(deadline); });
        return;
    }
    m_timer = clock.after(forgetAlerts(NodeKind::Prometheus) ? alertTravelTime : programRestTime, [this] {
        forgetAlerts(NodeKind::Alertmanager);
        captureState();
    });
}

bool IncidentTry::forgetAlerts(NodeKind kind) const
{
    bool hasForgotten = true;
    for (const auto& slot : m_fleet.slots())
        if (slot.spec->kind == kind && m_fleet.isUp(slot.spec->name))
            hasForgotten =
                (prometheus::forgetAlerts(*slot.node) || alertmanager::forgetAlerts(*slot.node)) && hasForgotten;
    return hasForgotten;
}

void IncidentTry::captureState()
{
    m_student.trace().record(kind::tryStarted, {});
    m_state = makeFaultActions(captureFaultState(m_fleet, m_session.world()));
    captureSilences(0);
}

/// Asks each running Alertmanager from this slot on. The copy gets the silences before the faults.
void IncidentTry::captureSilences(std::size_t slotIndex)
{
    if (slotIndex == m_fleet.slots().size())
        return m_onBegun();
    const auto& spec = *m_fleet.slots()[slotIndex].spec;
    if (spec.kind != NodeKind::Alertmanager || !m_fleet.isUp(spec.name))
        return captureSilences(slotIndex + 1);
    http::Request request;
    request.path = silencesPath;
    m_session.request(spec.name, std::move(request), silenceRequestTimeout,
        [this, slotIndex, node = spec.name](const Result<http::Response>& response) {
            const auto silences = makeSilenceActions(node, response ? response->body : "", m_student.clock().now());
            m_state->insert(m_state->begin(), silences.begin(), silences.end());
            captureSilences(slotIndex + 1);
        });
}

DrillWish IncidentTry::adaptDrill(DrillWish request) const
{
    if (!m_state)
        return request;
    for (auto& written : request.scriptedTrials) {
        auto trial = *written;
        auto& state = trial.state.emplace(*m_state);
        if (trial.outages)
            state.emplace_back().duration = copyWarmUp;
        written = std::make_shared<const ScriptedTrial>(std::move(trial));
    }
    return request;
}

} // namespace halab::lab
