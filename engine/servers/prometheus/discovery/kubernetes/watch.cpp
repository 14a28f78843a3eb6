#include "prometheus/discovery/kubernetes/watch.h"

#include <algorithm>

namespace halab::prometheus::kubernetes {

namespace {

constexpr std::size_t objectsMax = 200'000;
constexpr std::size_t pageBytesMax = 256UL * 1024 * 1024;
constexpr std::size_t eventBytesMax = 16UL * 1024 * 1024;
constexpr char objectsPerPage[] = "500";
constexpr Duration listTimeout = std::chrono::seconds{60};
/// How long one Kubernetes watch request lasts. The API server then ends the watch, and the client starts a new one.
constexpr std::chrono::seconds watchTimeout{300};
/// How much longer than watchTimeout the client waits for the server to end a watch.
constexpr Duration watchGrace = std::chrono::seconds{30};
constexpr Duration backoffMin = std::chrono::seconds{1}, backoffMax = std::chrono::seconds{30};
constexpr int goneStatus = 410; ///< HTTP 410 Gone: the resource version is too old to watch from

std::string apiErrorMessage(const http::Response& response)
{
    const auto body = json::parse(response.body);
    const std::string message = body ? (*body)["message"].text() : "";
    return message.empty() ? "the server answered " + response.statusLine : message;
}

} // namespace

ResourceWatch::ResourceWatch(Services& services, outbound::Client& client, Url server, WatchedResource resource,
    ObjectCache& cache, Listener listener)
    : m_services(services)
    , m_client(client)
    , m_server(std::move(server))
    , m_resource(std::move(resource))
    , m_objects(cache)
    , m_listener(std::move(listener))
{
}

http::ClientRequest ResourceWatch::makeRequest(QueryValues query) const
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
    request.url.path += m_resource.apiPath;
    if (!m_resource.nameSpace.empty())
        request.url.path += "/namespaces/" + pathEscape(m_resource.nameSpace);
    request.url.path += "/" + m_resource.plural;
    for (const auto& [key, value] : query)
        request.url.query += (request.url.query.empty() ? "" : "&") + queryEscape(key) + "=" + queryEscape(value);
    request.headers = {{"User-Agent", m_services.options.traits().userAgent()}, {"Accept", "application/json"}};
    request.responseBytesMax = pageBytesMax;
    return request;
}

void ResourceWatch::requestListPage(const std::string& continueToken)
{
    if (continueToken.empty())
        m_listedObjects.clear();
    QueryValues query{{"limit", objectsPerPage}};
    if (!continueToken.empty())
        query.emplace_back("continue", continueToken);
    auto httpRequest = makeRequest(std::move(query));
    httpRequest.timeout = listTimeout;
    m_listStartedAt = m_services.host.clock().elapsed();
    m_pendingRequest = m_client.send(
        std::move(httpRequest), [this](const Result<http::Response>& response) { onListResponse(response); });
}

/// Records the status and duration of a request to the Kubernetes API. `startedAt` is the value of Clock::elapsed()
/// when it was sent.
void ResourceWatch::recordRequestMetrics(const Result<http::Response>& response, Duration startedAt) const
{
    auto& metrics = m_services.metrics;
    metrics
        .counter("prometheus_sd_kubernetes_http_request_total",
            "Total number of HTTP requests to the Kubernetes API by status code.", {"status_code"},
            {response ? std::to_string(response->status) : "<error>"})
        .add();
    metrics
        .summary("prometheus_sd_kubernetes_http_request_duration_seconds",
            "Summary of latencies for HTTP requests to the Kubernetes API by endpoint.", {}, {"endpoint"},
            {m_resource.apiPath + "/" + m_resource.plural})
        .observe(seconds(m_services.host.clock().elapsed() - startedAt));
}

void ResourceWatch::onListResponse(const Result<http::Response>& response)
{
    recordRequestMetrics(response, m_listStartedAt);
    if (!response)
        return failAndRetry(response.error().message);
    if (response->status != 200)
        return failAndRetry(apiErrorMessage(*response));
    if (response->bodyError)
        return failAndRetry(response->bodyError->message);
    const auto page = json::parse(response->body);
    if (!page)
        return failAndRetry(page.error().message);
    const json::Value& items = (*page)["items"];
    for (std::size_t i = 0; i < items.size(); ++i)
        m_listedObjects[keyOf(items.at(i))] = stripUnusedFields(items.at(i));
    if (m_listedObjects.size() > objectsMax)
        return failAndRetry("more than " + std::to_string(objectsMax) + " " + m_resource.plural);
    m_resourceVersion = (*page)["metadata"]["resourceVersion"].text();
    if (const std::string continueToken = (*page)["metadata"]["continue"].text(); !continueToken.empty())
        return requestListPage(continueToken);
    applyListToCache();
    startWatch();
}

void ResourceWatch::applyListToCache()
{
    std::erase_if(m_objects, [this](const auto& object) {
        const bool isInOurNamespace = m_resource.nameSpace.empty() || object.first.nameSpace == m_resource.nameSpace;
        const bool isGone = isInOurNamespace && !m_listedObjects.contains(object.first);
        if (isGone)
            m_listener.onChange("delete");
        return isGone;
    });
    for (auto& [key, object] : m_listedObjects) {
        const auto [entry, isNew] = m_objects.try_emplace(key);
        if (isNew ||
            entry->second["metadata"]["resourceVersion"].text() != object["metadata"]["resourceVersion"].text())
            m_listener.onChange(isNew ? "add" : "update");
        entry->second = std::move(object);
    }
    m_listedObjects.clear();
    m_backoff = {};
    if (!std::exchange(m_hasSynced, true))
        m_listener.onChange("list"); // even if the list is empty
}

void ResourceWatch::startWatch()
{
    auto httpRequest = makeRequest({{"watch", "true"}, {"allowWatchBookmarks", "true"},
        {"resourceVersion", m_resourceVersion}, {"timeoutSeconds", std::to_string(watchTimeout.count())}});
    httpRequest.timeout = watchTimeout + watchGrace;
    httpRequest.received = [this](const std::string& bytes) { onWatchData(bytes); };
    m_buffer.clear();
    m_needsRelist = false;
    m_watchStartedAt = m_services.host.clock().elapsed();
    m_pendingRequest = m_client.send(
        std::move(httpRequest), [this](const Result<http::Response>& response) { onWatchEnded(response); });
}

void ResourceWatch::onWatchData(const std::string& bytes)
{
    if (m_needsRelist)
        return;
    m_buffer += bytes;
    std::size_t begin = 0;
    for (auto end = m_buffer.find('\n'); end != std::string::npos && !m_needsRelist; end = m_buffer.find('\n', begin)) {
        m_needsRelist = !applyEvent(std::string_view(m_buffer).substr(begin, end - begin));
        begin = end + 1;
    }
    m_buffer.erase(0, begin);
    if (m_buffer.size() > eventBytesMax)
        m_needsRelist = true;
    if (m_needsRelist)
        scheduleRelist();
}

void ResourceWatch::scheduleRelist()
{
    const Duration watchDuration = m_services.host.clock().elapsed() - m_watchStartedAt;
    m_retryTimer = m_services.host.clock().after(
        watchDuration < backoffMin ? backoffMin : Duration::zero(), [this] { requestListPage({}); });
}

bool ResourceWatch::applyEvent(std::string_view line)
{
    const auto event = json::parse(line);
    if (!event)
        return false;
    const std::string type = (*event)["type"].text();
    const json::Value& object = (*event)["object"];
    if (type == "ERROR")
        return false;
    m_resourceVersion = object["metadata"]["resourceVersion"].text();
    if (type == "DELETED") {
        if (m_objects.erase(keyOf(object)) > 0)
            m_listener.onChange("delete");
    } else if (type == "ADDED" || type == "MODIFIED") {
        if (m_objects.size() >= objectsMax)
            return false;
        const auto [entry, isNew] = m_objects.insert_or_assign(keyOf(object), stripUnusedFields(object));
        m_listener.onChange(isNew ? "add" : "update");
    }
    return true;
}

void ResourceWatch::onWatchEnded(const Result<http::Response>& response)
{
    recordRequestMetrics(response, m_watchStartedAt);
    if (m_needsRelist)
        return;
    if (!response)
        return failAndRetry(response.error().message);
    if (response->status == goneStatus)
        return scheduleRelist();
    if (response->status != 200)
        return failAndRetry(apiErrorMessage(*response));
    onWatchData(response->body);
    if (m_needsRelist)
        return;
    // Avoid a busy loop if the server ends every watch immediately.
    const Duration watchDuration = m_services.host.clock().elapsed() - m_watchStartedAt;
    m_retryTimer = m_services.host.clock().after(
        watchDuration < backoffMin ? backoffMin : Duration::zero(), [this] { startWatch(); });
}

void ResourceWatch::failAndRetry(const std::string& error)
{
    m_backoff = std::clamp(2 * m_backoff, backoffMin, backoffMax);
    m_retryTimer = m_services.host.clock().after(m_backoff, [this] { requestListPage({}); });
    m_listener.onError(error);
}

} // namespace halab::prometheus::kubernetes
