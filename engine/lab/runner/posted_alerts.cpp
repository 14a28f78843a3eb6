#include "lab/runner/posted_alerts.h"

#include "base/json.h"
#include "base/rfc3339.h"

#include <algorithm>
#include <memory>

namespace halab::lab {

namespace posted_alerts_detail {

constexpr auto answerWithin = std::chrono::seconds{10};

/// Returns the `endsAt` to send: four resend intervals ahead while a repeating alert fires, and otherwise its real end,
/// or Time::max() if it has none.
Time endOf(const PostedAlert& alert, Time begin, Time now)
{
    const auto over = alert.lasts > Duration::zero() ? begin + alert.lasts : Time::max();
    const auto believed = alert.every > Duration::zero() && now < over ? now + 4 * alert.every : over;
    return alert.every > Duration::zero() ? believed : over;
}

std::string bodyOf(const PostedAlert& alert, Time begin, Time now)
{
    json::Writer body;
    body.beginArray().beginObject().key("labels").beginObject();
    for (const auto& [name, value] : alert.labels)
        body.field(name, value);
    body.endObject().field("startsAt", formatRfc3339Milli(begin - alert.since));
    if (const auto end = endOf(alert, begin, now); end != Time::max())
        body.field("endsAt", formatRfc3339Milli(end));
    body.endObject().endArray();
    return body.take();
}

} // namespace posted_alerts_detail

std::uint64_t PostedAlerts::post(PostedAlert alert, std::function<void(Status)> done)
{
    const auto now = m_clock.now();
    if (alert.every <= Duration::zero()) {
        send(alert, posted_alerts_detail::bodyOf(alert, now, now), std::move(done));
        return 0;
    }
    // Posting the same alert again replaces it.
    std::erase_if(m_running,
        [&](const Running& one) { return one.alert.labels == alert.labels && one.alert.nodes == alert.nodes; });
    auto& running = m_running.emplace_back();
    running.alert = std::move(alert);
    running.begin = now;
    const auto id = running.id = ++m_lastId;
    round(running, std::move(done));
    return id;
}

Status PostedAlerts::end(std::uint64_t id)
{
    const auto found = std::ranges::find(m_running, id, &Running::id);
    if (found == m_running.end())
        return fail(ErrorKind::NotFound, "this alert is already resolved");
    // A duration of zero would mean that it never ends.
    found->alert.lasts = std::max<Duration>(m_clock.now() - found->begin, std::chrono::milliseconds{1});
    round(*found, [](const Status& /*status*/) {});
    return {};
}

std::vector<FiredAlert> PostedAlerts::view() const
{
    std::vector<FiredAlert> out;
    for (const auto& [id, alert, begin, next] : m_running)
        out.push_back({.id = id,
            .labels = alert.labels,
            .nodes = alert.nodes,
            .since = begin,
            .until = alert.lasts > Duration::zero() ? begin + alert.lasts : zeroTime});
    return out;
}

void PostedAlerts::round(Running& running, std::function<void(Status)> done)
{
    const auto now = m_clock.now();
    const auto& alert = running.alert;
    send(alert, posted_alerts_detail::bodyOf(alert, running.begin, now), std::move(done));
    const auto left = running.begin + alert.lasts - now;
    const bool hasEnd = alert.lasts > Duration::zero();
    if (hasEnd && left <= Duration::zero()) {
        m_running.remove_if([&](const Running& one) { return &one == &running; });
        return;
    }
    running.next = m_clock.after(hasEnd ? std::min(alert.every, left) : alert.every,
        [this, &running] { round(running, [](const Status& /*status*/) {}); });
}

void PostedAlerts::send(const PostedAlert& alert, const std::string& body, std::function<void(Status)> done)
{
    struct Answers {
        std::size_t missing;
        std::function<void(Status)> done;
    };
    const auto answers = std::make_shared<Answers>(Answers{alert.nodes.size(), std::move(done)});
    for (const auto& node : alert.nodes) {
        http::Request request;
        request.method = "POST";
        request.path = "/api/v2/alerts";
        request.headers = {{"Content-Type", "application/json"}};
        request.body = body;
        m_session.request(node, std::move(request), posted_alerts_detail::answerWithin,
            [answers, node](const Result<http::Response>& answer) {
                if (!answers->done)
                    return;
                if (!answer)
                    return std::exchange(answers->done, {})(
                        fail(answer.error().kind, node + ": " + answer.error().message));
                if (answer->status != 200)
                    return std::exchange(answers->done, {})(fail(ErrorKind::InvalidInput,
                        node + " answered " + std::to_string(answer->status) + ": " + answer->body.substr(0, 200)));
                if (--answers->missing == 0)
                    std::exchange(answers->done, {})({});
            });
    }
}

} // namespace halab::lab
