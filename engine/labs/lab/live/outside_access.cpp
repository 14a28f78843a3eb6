#include "lab/live/outside_access.h"

#include "base/json.h"
#include "host/http/outside_requests.h"
#include "host/vocabulary.h"
#include "host/web/page.h"
#include "lab/predicates/api_responses.h"

#include <utility>

namespace halab::lab {

namespace {

/// Writes where a browser reaches the node, and the addresses by which the other nodes name it.
void writeNodeLink(json::Writer& out, const Fleet::NodeSlot& slot, const std::string& url)
{
    const auto& spec = *slot.spec;
    const auto port = ':' + std::to_string(spec.webPort);
    const bool hasPage =
        spec.kind == NodeKind::Prometheus || spec.kind == NodeKind::Alertmanager || spec.kind == NodeKind::Receiver;
    out.beginObject().field("name", spec.name).field("url", url).field("hasPage", hasPage);
    out.key("addresses")
        .stringArray(std::vector{spec.name + port, slot.host->network().ownAddress().toString() + port});
    out.endObject();
}

/// Writes the kind of each notification that a receiver has got, by the ID of its event.
void writeNotificationKinds(json::Writer& out, const tracking::NotificationHistory::Entries& entries)
{
    out.beginObject();
    for (const auto& entry : entries) {
        const auto kind = entry.notification.kind;
        out.key(std::to_string(entry.notification.event)).beginObject();
        out.field("text", tracking::notificationKindText(kind)).field("isUnwanted", tracking::isUnwanted(kind));
        out.endObject();
    }
    out.endObject();
}

} // namespace

OutsideAccess::OutsideAccess(
    World& world, Host& student, const Fleet& fleet, const SessionView& view, const Runner& runner, StopPoints& stops)
    : m_world(world)
    , m_student(student)
    , m_fleet(fleet)
    , m_view(view)
    , m_runner(runner)
    , m_stops(stops)
{
    http::setOutsideHandler(student.network(),
        [this](const std::string& node, const http::Request& request) { return handle(node, request); });
}

OutsideAccess::~OutsideAccess() { http::setOutsideHandler(m_student.network(), {}); }

void OutsideAccess::pauseWorld()
{
    m_speedBeforePause = m_stops.lastPause().isChosenByLab() ? m_world.speed() : 0;
    m_world.setSpeed(0);
}

bool OutsideAccess::takeUnattendedPlay()
{
    const auto* step = m_runner.step();
    return std::exchange(m_lastStep, step) != step && step != nullptr && step->browser.plays && m_stops.isSuspended();
}

void OutsideAccess::linkBrowserWays(GuideView& guide, const Evidence& evidence) const
{
    if (m_world.kind() != "loopback") // the real programs have other pages
        return;
    for (std::size_t i = 0; i < guide.steps.size(); ++i) {
        const auto& way = evidence.exercise().steps.at(i).browser;
        auto& view = guide.steps[i].browser;
        for (const auto& name : way.nodes) {
            const auto* slot = m_fleet.find(resolveName(name, evidence).value_or(std::string()));
            const auto url = slot != nullptr && view.url.empty() ? m_view.webUrlOf(*slot) : std::string();
            if (!url.empty())
                view = {.node = slot->spec->name, .text = view.text, .url = url + way.page};
        }
    }
}

std::optional<http::Response> OutsideAccess::handle(const std::string& node, const http::Request& request)
{
    if (request.method != "GET" && request.method != "HEAD" && request.method != "OPTIONS") {
        m_stops.setSuspended(true);
        if (m_speedBeforePause > 0)
            m_world.setSpeed(std::exchange(m_speedBeforePause, 0));
    } else if (const auto* step = m_runner.step();
               step != nullptr && request.path.ends_with(silencesPath) && m_listedSilences.emplace(step, node).second) {
        m_student.trace().record(kind::uiOpened, {{"what", node + "/silences"}});
    }
    if (request.path != web::labStatusPath)
        return std::nullopt;
    return web::withoutCache({.headers = {{"Content-Type", "application/json"}}, .body = describeLab(node)});
}

std::string OutsideAccess::describeLab(const std::string& node) const
{
    const char* pausedBy = m_speedBeforePause > 0 ? "lab" : "user";
    json::Writer out;
    out.beginObject().field("node", node).field("pausedBy", m_world.speed() > 0 ? "" : pausedBy);
    out.key("now").integer(unixMilliseconds(m_world.host(node)->clock().now()));
    out.key("nodes").beginArray();
    for (const auto& slot : m_fleet.slots())
        writeNodeLink(out, slot, m_view.webUrlOf(slot));
    out.endArray();
    writeNotificationKinds(out.key("notifications"), m_view.model().notifications().entriesOf(node));
    return out.endObject().take();
}

} // namespace halab::lab
