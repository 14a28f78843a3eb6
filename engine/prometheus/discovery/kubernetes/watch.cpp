#include "prometheus/discovery/kubernetes/watch.h"

#include <algorithm>

namespace halab::prometheus::kubernetes {

namespace {

constexpr std::size_t objectsMax = 200'000;
constexpr std::size_t pageBytesMax = 256UL * 1024 * 1024;
constexpr std::size_t eventBytesMax = 16UL * 1024 * 1024;
constexpr char pageObjects[] = "500";
constexpr Duration listTime = std::chrono::seconds{60};
constexpr std::chrono::seconds watchTime{300}; ///< the server then ends the watch, and we start a new one
/// How much longer than watchTimeout the client waits for the server to end a watch.
constexpr Duration watchGrace = std::chrono::seconds{30};
constexpr Duration patienceMin = std::chrono::seconds{1}, patienceMax = std::chrono::seconds{30};
constexpr int goneStatus = 410; ///< HTTP 410 Gone: the resource version is too old to watch from

std::string statusText(const http::Response& answer)
{
    const auto body = json::parse(answer.body);
    const std::string said = body ? (*body)["message"].text() : "";
    return said.empty() ? "the server answered " + answer.statusLine : said;
}

} // namespace

Watch::Watch(
    Services& services, outbound::Client& client, Url server, Resource resource, Objects& into, Listener listener)
    : m_services(services)
    , m_client(client)
    , m_server(std::move(server))
    , m_resource(std::move(resource))
    , m_objects(into)
    , m_listener(std::move(listener))
{
}

http::ClientRequest Watch::request(QueryValues query) const
{
    if (!m_resource.labelSelector.empty())
        query.emplace_back("labelSelector", m_resource.labelSelector);
    if (!m_resource.fieldSelector.empty())
        query.emplace_back("fieldSelector", m_resource.fieldSelector);
    std::ranges::sort(query);
    http::ClientRequest request;
    request.url = m_server;
    while (request.url.path.ends_with('/'))
        request.url.path.pop_back();
    request.url.path += m_resource.group;
    if (!m_resource.nameSpace.empty())
        request.url.path += "/namespaces/" + pathEscape(m_resource.nameSpace);
    request.url.path += "/" + m_resource.plural;
    for (const auto& [key, value] : query)
        request.url.query += (request.url.query.empty() ? "" : "&") + queryEscape(key) + "=" + queryEscape(value);
    request.headers = {{"User-Agent", m_services.options.traits().userAgent()}, {"Accept", "application/json"}};
    request.responseBytesMax = pageBytesMax;
    return request;
}

void Watch::list(const std::string& next)
{
    if (next.empty())
        m_listing.clear();
    QueryValues query{{"limit", pageObjects}};
    if (!next.empty())
        query.emplace_back("continue", next);
    auto wanted = request(std::move(query));
    wanted.timeout = listTime;
    m_listedAt = m_services.host.clock().elapsed();
    m_call = m_client.send(std::move(wanted), [this](const Result<http::Response>& answer) { listed(answer); });
}

/// `startedAt` is in elapsed time.
void Watch::count(const Result<http::Response>& answer, Duration began) const
{
    auto& metrics = m_services.metrics;
    metrics
        .counter("prometheus_sd_kubernetes_http_request_total",
            "Total number of HTTP requests to the Kubernetes API by status code.", {"status_code"},
            {answer ? std::to_string(answer->status) : "<error>"})
        .add();
    metrics
        .summary("prometheus_sd_kubernetes_http_request_duration_seconds",
            "Summary of latencies for HTTP requests to the Kubernetes API by endpoint.", {}, {"endpoint"},
            {m_resource.group + "/" + m_resource.plural})
        .observe(seconds(m_services.host.clock().elapsed() - began));
}

void Watch::listed(const Result<http::Response>& answer)
{
    count(answer, m_listedAt);
    if (!answer)
        return failWith(answer.error().message);
    if (answer->status != 200)
        return failWith(statusText(*answer));
    if (answer->bodyError)
        return failWith(answer->bodyError->message);
    const auto page = json::parse(answer->body);
    if (!page)
        return failWith(page.error().message);
    const json::Value& items = (*page)["items"];
    for (std::size_t i = 0; i < items.size(); ++i)
        m_listing[keyOf(items.at(i))] = withoutBallast(items.at(i));
    if (m_listing.size() > objectsMax)
        return failWith("more than " + std::to_string(objectsMax) + " " + m_resource.plural);
    m_version = (*page)["metadata"]["resourceVersion"].text();
    if (const std::string next = (*page)["metadata"]["continue"].text(); !next.empty())
        return list(next);
    replace();
    watch();
}

void Watch::replace()
{
    std::erase_if(m_objects, [this](const auto& object) {
        const bool isOurs = m_resource.nameSpace.empty() || object.first.nameSpace == m_resource.nameSpace;
        const bool isGone = isOurs && !m_listing.contains(object.first);
        if (isGone)
            m_listener.changed("delete");
        return isGone;
    });
    for (auto& [key, object] : m_listing) {
        const auto [known, isNew] = m_objects.try_emplace(key);
        if (isNew ||
            known->second["metadata"]["resourceVersion"].text() != object["metadata"]["resourceVersion"].text())
            m_listener.changed(isNew ? "add" : "update");
        known->second = std::move(object);
    }
    m_listing.clear();
    m_patience = {};
    if (!std::exchange(m_isComplete, true))
        m_listener.changed("list"); // even if the list is empty
}

void Watch::watch()
{
    auto wanted = request({{"watch", "true"}, {"allowWatchBookmarks", "true"}, {"resourceVersion", m_version},
        {"timeoutSeconds", std::to_string(watchTime.count())}});
    wanted.timeout = watchTime + watchGrace;
    wanted.received = [this](const std::string& bytes) { heard(bytes); };
    m_buffer.clear();
    m_isOutdated = false;
    m_watchedAt = m_services.host.clock().elapsed();
    m_call = m_client.send(std::move(wanted), [this](const Result<http::Response>& answer) { ended(answer); });
}

void Watch::heard(const std::string& bytes)
{
    if (m_isOutdated)
        return;
    m_buffer += bytes;
    std::size_t begin = 0;
    for (auto end = m_buffer.find('\n'); end != std::string::npos && !m_isOutdated; end = m_buffer.find('\n', begin)) {
        m_isOutdated = !heardEvent(std::string_view(m_buffer).substr(begin, end - begin));
        begin = end + 1;
    }
    m_buffer.erase(0, begin);
    if (m_buffer.size() > eventBytesMax)
        m_isOutdated = true;
    if (m_isOutdated)
        listSoon();
}

void Watch::listSoon()
{
    const Duration lasted = m_services.host.clock().elapsed() - m_watchedAt;
    m_again =
        m_services.host.clock().after(lasted < patienceMin ? patienceMin : Duration::zero(), [this] { list({}); });
}

bool Watch::heardEvent(std::string_view line)
{
    const auto event = json::parse(line);
    if (!event)
        return false;
    const std::string type = (*event)["type"].text();
    const json::Value& object = (*event)["object"];
    if (type == "ERROR")
        return false;
    m_version = object["metadata"]["resourceVersion"].text();
    if (type == "DELETED") {
        if (m_objects.erase(keyOf(object)) > 0)
            m_listener.changed("delete");
    } else if (type == "ADDED" || type == "MODIFIED") {
        if (m_objects.size() >= objectsMax)
            return false;
        const auto [known, isNew] = m_objects.insert_or_assign(keyOf(object), withoutBallast(object));
        m_listener.changed(isNew ? "add" : "update");
    }
    return true;
}

void Watch::ended(const Result<http::Response>& answer)
{
    count(answer, m_watchedAt);
    if (m_isOutdated)
        return;
    if (!answer)
        return failWith(answer.error().message);
    if (answer->status == goneStatus)
        return listSoon();
    if (answer->status != 200)
        return failWith(statusText(*answer));
    heard(answer->body);
    if (m_isOutdated)
        return;
    // Avoid a busy loop if the server ends every watch immediately.
    const Duration lasted = m_services.host.clock().elapsed() - m_watchedAt;
    m_again = m_services.host.clock().after(lasted < patienceMin ? patienceMin : Duration::zero(), [this] { watch(); });
}

void Watch::failWith(const std::string& error)
{
    m_patience = std::clamp(2 * m_patience, patienceMin, patienceMax);
    m_again = m_services.host.clock().after(m_patience, [this] { list({}); });
    m_listener.failed(error);
}

} // namespace halab::prometheus::kubernetes
