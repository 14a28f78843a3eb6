#include "lab/runner/posted_alerts.h"

#include "base/json.h"
#include "base/rfc3339.h"
#include "cluster/nodes/fleet.h"
#include "lab/silence_request.h"
#include "prometheus/server.h"

#include <algorithm>
#include <memory>

namespace halab::lab {

namespace {

constexpr auto postTimeout = std::chrono::seconds{10};

/// Returns the `endsAt` to send. While a repeating alert fires, this is four resend intervals from now. Otherwise it is
/// the alert's real end, or Time::max() if the alert has no end.
Time alertEndsAt(const PostedAlert& alert, Time begin, Time now)
{
    const auto realEnd = alert.duration > Duration::zero() ? begin + alert.duration : Time::max();
    return alert.resendInterval > Duration::zero() && now < realEnd ? now + 4 * alert.resendInterval : realEnd;
}

std::string alertRequestBody(const PostedAlert& alert, Time begin, Time now)
{
    json::Writer body;
    body.beginArray()
        .beginObject()
        .key("labels")
        .objectOf(alert.labels)
        .field("startsAt", formatRfc3339Milli(begin - alert.age));
    if (const auto end = alertEndsAt(alert, begin, now); end != Time::max())
        body.field("endsAt", formatRfc3339Milli(end));
    body.endObject().endArray();
    return body.take();
}

} // namespace

std::uint64_t PostedAlerts::post(PostedAlert alert, std::function<void(Status)> done)
{
    const auto now = m_clock.now();
    if (alert.resendInterval <= Duration::zero()) {
        send(alert, alertRequestBody(alert, now, now), std::move(done));
        return 0;
    }
    // Posting the same alert again replaces it.
    std::erase_if(m_repeating, [&](const RepeatingAlert& other) {
        return other.alert.labels == alert.labels && other.alert.nodes == alert.nodes;
    });
    auto& repeating = m_repeating.emplace_back();
    repeating.alert = std::move(alert);
    repeating.firstPostedAt = now;
    const auto id = repeating.id = ++m_lastId;
    sendAndReschedule(repeating, std::move(done));
    return id;
}

Status PostedAlerts::resolve(std::uint64_t id)
{
    const auto found = std::ranges::find(m_repeating, id, &RepeatingAlert::id);
    if (found == m_repeating.end())
        return fail(ErrorKind::NotFound, "this alert is already resolved");
    // A duration of zero would mean that it never ends.
    found->alert.duration = std::max<Duration>(m_clock.now() - found->firstPostedAt, std::chrono::milliseconds{1});
    sendAndReschedule(*found, [](const Status& /*status*/) {});
    return {};
}

std::vector<FiredAlert> PostedAlerts::view() const
{
    std::vector<FiredAlert> out;
    for (const auto& [id, alert, begin, timer, servers, roundStart] : m_repeating)
        out.push_back({.id = id,
            .labels = alert.labels,
            .nodes = alert.nodes,
            .since = begin,
            .until = alert.duration > Duration::zero() ? begin + alert.duration : zeroTime});
    return out;
}

void PostedAlerts::sendAndReschedule(RepeatingAlert& repeating, std::function<void(Status)> done)
{
    const auto now = m_clock.now();
    const auto& alert = repeating.alert;
    const auto* first = m_fleet ? m_fleet->find(alert.nodes.front()) : nullptr;
    auto interval = alert.resendInterval;
    if (first && first->spec->kind == NodeKind::Prometheus) {
        sendThroughPrometheus(repeating);
        interval = std::chrono::seconds{2}; // a server that comes back sends the alert soon
        done({});
    } else {
        send(alert, alertRequestBody(alert, repeating.firstPostedAt, now), std::move(done));
    }
    const auto remaining = repeating.firstPostedAt + alert.duration - now;
    const bool hasEnd = alert.duration > Duration::zero();
    if (hasEnd && remaining <= Duration::zero()) {
        m_repeating.remove_if([&](const RepeatingAlert& other) { return &other == &repeating; });
        return;
    }
    repeating.resendTimer = m_clock.after(hasEnd ? std::min(interval, remaining) : interval,
        [this, &repeating] { sendAndReschedule(repeating, [](const Status& /*status*/) {}); });
}

/// Sends the alert from each running server once per resend interval. As with a real rule, a server that is down when
/// the alert ends never sends the resolution.
void PostedAlerts::sendThroughPrometheus(RepeatingAlert& repeating) const
{
    const auto& alert = repeating.alert;
    const Time begin = repeating.firstPostedAt, now = m_clock.now(), end = alertEndsAt(alert, begin, now);
    auto& servers = repeating.sendingServers;
    if (servers.empty() || end <= now || repeating.roundStart + alert.resendInterval <= now) {
        servers.clear();
        repeating.roundStart = now;
    }
    for (const auto& name : alert.nodes) {
        const auto* slot = m_fleet->find(name);
        if (!slot || slot->state != NodeState::Running) {
            servers.erase(name);
            continue;
        }
        const auto skew = slot->host->clock().now() - now;
        if (!servers.contains(name) &&
            prometheus::injectAlert(*slot->node, alert.labels, begin - alert.age + skew, end + skew, end <= now))
            servers.insert(name);
    }
}

void PostedAlerts::send(const PostedAlert& alert, const std::string& body, std::function<void(Status)> done)
{
    struct PendingPosts {
        std::size_t outstandingResponses;
        std::function<void(Status)> done;
    };
    const auto pending = std::make_shared<PendingPosts>(PendingPosts{alert.nodes.size(), std::move(done)});
    for (const auto& node : alert.nodes) {
        m_session.request(node, makeJsonPost("/api/v2/alerts", body), postTimeout,
            [pending, node](const Result<http::Response>& response) {
                if (!pending->done)
                    return;
                if (!response)
                    return std::exchange(pending->done, {})(
                        fail(response.error().kind, node + ": " + response.error().message));
                if (response->status != 200)
                    return std::exchange(pending->done, {})(fail(ErrorKind::InvalidInput,
                        node + " answered " + std::to_string(response->status) + ": " + response->body.substr(0, 200)));
                if (--pending->outstandingResponses == 0)
                    std::exchange(pending->done, {})({});
            });
    }
}

} // namespace halab::lab
