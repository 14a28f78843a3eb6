#include "cluster/nodes/poller.h"

#include <algorithm>

namespace halab::lab {

namespace poller_detail {

constexpr auto gapMin = std::chrono::milliseconds{100}; ///< between two questions of one kind to one node
constexpr auto gapIdle = std::chrono::seconds{1}; ///< where nothing happens
constexpr auto forgetAfter = std::chrono::seconds{5};   ///< what nobody asks for any more
/// Of an answer that is only shown, where something has happened and where not. That about 500 targets has 250 kB.
constexpr double bytesPerSecondMax = 64'000, bytesPerSecondIdle = 16'000;

Duration times(Duration d, double factor) { return Duration{static_cast<Duration::rep>(static_cast<double>(d.count()) * factor)}; }

} // namespace poller_detail

Poller::Poller(Host& student, std::function<Web(const std::string&)> webOf, std::function<double()> pace)
    : m_student(student), m_webOf(std::move(webOf)), m_pace(std::move(pace)), m_client(student)
{
}

const ApiResponse* Poller::get(const std::string& node, const std::string& path)
{
    auto& resource = m_resources[{node, path}];
    resource.wantedAt = m_student.clock().now();
    return resource.answered ? &resource.sample : nullptr;
}

const ApiResponse* Poller::known(const std::string& node, const std::string& path) const
{
    const auto found = m_resources.find({node, path});
    return found != m_resources.end() && found->second.answered ? &found->second.sample : nullptr;
}

void Poller::keep(const std::string& node, const std::string& path, Duration every)
{
    auto& resource = m_resources[{node, path}];
    resource.keptAt = m_student.clock().now();
    resource.keptEvery = every;
}

std::vector<ResponseView> Poller::answers() const
{
    std::vector<ResponseView> out;
    for (const auto& [asked, resource] : m_resources)
        if (resource.kept)
            out.push_back({.node = asked.first, .path = asked.second, .body = resource.kept});
    return out;
}

void Poller::touch(const std::string& node)
{
    for (auto at = m_resources.lower_bound({node, ""}); at != m_resources.end() && at->first.first == node; ++at)
        at->second.changed = true;
}

void Poller::drop(const std::string& node)
{
    auto at = m_resources.lower_bound({node, ""});
    while (at != m_resources.end() && at->first.first == node)
        at = m_resources.erase(at);
}

Duration Poller::delay() const
{
    return poller_detail::times(poller_detail::gapIdle + poller_detail::gapMin * 2, std::max(1.0, m_pace()));
}

Duration Poller::gapOf(const Resource& resource, bool isWanted) const
{
    namespace detail = poller_detail;
    const bool isOld = resource.changed || !resource.answered;
    const Duration gap = isOld ? detail::gapMin : isWanted ? detail::gapIdle : resource.keptEvery;
    if (isWanted || m_student.clock().isVirtual()) // there each question is a part of the run
        return gap;
    const auto bytes = static_cast<double>(resource.sample.text.size());
    return std::max(gap,
        detail::times(std::chrono::seconds{1}, bytes / (isOld ? detail::bytesPerSecondMax : detail::bytesPerSecondIdle)));
}

void Poller::tick(const std::function<bool(const std::string&)>& isUp)
{
    const auto now = m_student.clock().now();
    const auto pace = std::max(1.0, m_pace());
    const bool standsStill = m_pace() <= 0; // then no gap ever ends, and nothing changes but by somebody's doing
    for (auto at = m_resources.begin(); at != m_resources.end();) {
        auto& [key, resource] = *at;
        const auto recently = now - poller_detail::times(poller_detail::forgetAfter, pace);
        const bool isWanted = resource.wantedAt >= recently;
        if (!isWanted && resource.keptAt < recently) {
            at = m_resources.erase(at);
            continue;
        }
        auto gap = poller_detail::times(gapOf(resource, isWanted), pace);
        if (isWanted) // a check's condition, such as a query over a range, may hold for only a few seconds of lab time
            gap = std::min<Duration>(gap, poller_detail::gapIdle);
        const bool due = resource.askedAt == zeroTime || now - resource.askedAt >= gap || (standsStill && resource.changed);
        if (!resource.call && due && isUp(key.first))
            ask(key.first, key.second, resource);
        ++at;
    }
}

void Poller::ask(const std::string& node, const std::string& path, Resource& resource)
{
    resource.askedAt = m_student.clock().now();
    const bool wasTouched = std::exchange(resource.changed, false);
    const auto question = path.find('?');
    const auto [port, prefix] = m_webOf(node);
    http::ClientRequest request;
    request.url = {.scheme = "http",
        .userInfo = {},
        .host = node,
        .port = port,
        .path = prefix + path.substr(0, question),
        .query = question == std::string::npos ? "" : path.substr(question + 1),
        .fragment = {}};
    request.timeout = poller_detail::times(std::chrono::seconds{5}, std::max(1.0, m_pace()));
    request.responseBytesMax = 8 * 1024 * 1024;
    const auto asked = resource.askedAt;
    resource.call = m_client.send(std::move(request), [this, node, path, asked, wasTouched](Result<http::Response> answer) {
        const auto found = m_resources.find({node, path});
        if (found == m_resources.end())
            return;
        auto& resource = found->second;
        resource.call.reset();
        m_versions += wasTouched ? 1 : 0;
        if (answer && !answer->bodyError)
            take(path, asked, std::move(*answer), resource);
    });
}

void Poller::take(const std::string& path, Time askedAt, http::Response answer, Resource& resource)
{
    ApiResponse& sample = resource.sample;
    sample.requestedAt = askedAt;
    if (std::exchange(resource.answered, true) && sample.status == answer.status && sample.text == answer.body)
        return;
    sample = {.requestedAt = askedAt, .status = answer.status, .json = {}, .text = std::move(answer.body), .version = ++m_versions};
    if (answer.headers.value("Content-Type").starts_with("application/json"))
        sample.json = json::parse(sample.text).value_or(json::Value{});
    const bool isPlain = path.starts_with("/api/") && path.find('?') == std::string::npos;
    if (isPlain && answer.status == 200 && (!resource.kept || *resource.kept != sample.text))
        resource.kept = std::make_shared<const std::string>(sample.text);
}

} // namespace halab::lab
