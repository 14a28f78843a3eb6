#include "observe/cluster_api_client.h"

#include "base/durations.h"
#include "base/i18n.h"
#include "host/http/reference.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <optional>
#include <utility>

namespace halab::observe {

namespace {

/// Parses a date such as "Sun, 06 Nov 1994 08:49:37 GMT". Returns std::nullopt for any other format.
std::optional<Time> parseHttpDate(std::string_view text)
{
    constexpr std::string_view months = "JanFebMarAprMayJunJulAugSepOctNovDec";
    constexpr std::size_t length = 29;
    if (text.size() != length || !text.ends_with(" GMT"))
        return std::nullopt;
    const auto number = [&](std::size_t at, std::size_t size) {
        int value = -1;
        std::from_chars(text.data() + at, text.data() + at + size, value);
        return value;
    };
    const auto month = months.find(text.substr(8, 3));
    const std::array<int, 5> parts{number(5, 2), number(12, 4), number(17, 2), number(20, 2), number(23, 2)};
    if (month == std::string_view::npos || month % 3 != 0 || std::ranges::contains(parts, -1))
        return std::nullopt;
    const std::chrono::year_month_day day{std::chrono::year{parts[1]},
        std::chrono::month{static_cast<unsigned>(month / 3 + 1)}, std::chrono::day{static_cast<unsigned>(parts[0])}};
    return std::chrono::sys_days{day} + std::chrono::hours{parts[2]} + std::chrono::minutes{parts[3]} +
        std::chrono::seconds{parts[4]};
}

/// Reduces an error to one line without passwords: `Get "URL": connection refused` becomes "connection refused".
std::string shortenRequestError(std::string message)
{
    if (const auto url = message.find("\": "); message.starts_with("Get \"") && url != std::string::npos)
        message.erase(0, url + 3);
    message.erase(std::min(message.find('\n'), message.size()));
    return redact::redactUrlPasswords(std::move(message));
}

std::string formatByteSize(std::size_t bytes)
{
    constexpr std::size_t mebibyte = 1024 * 1024;
    return bytes % mebibyte == 0 ? std::to_string(bytes / mebibyte) + " MiB" : std::to_string(bytes) + " B";
}

/// Disables redirects, which could lead to an address that the user has not allowed.
outbound::ClientConfig withoutRedirects(outbound::ClientConfig client)
{
    client.followRedirects = false;
    return client;
}

/// Returns an error message that names the target of a redirect. Redirects are not followed.
std::string describeRedirect(const Url& requestUrl, const http::Response& response)
{
    const auto target = http::resolveReference(requestUrl, response.headers.value("Location"));
    return target
        ? formatText(I18n::tr("it redirects to %1"), {target->scheme + "://" + target->authority() + target->path})
        : I18n::tr("it redirects to another address");
}

} // namespace

ClusterApiClient::ClusterApiClient(Host& host, ClusterApiClientOptions options)
    : m_host(host)
    , m_options(std::move(options))
    , m_http(host)
    , m_client(host, m_http, withoutRedirects(m_options.client), {.proxies = m_options.proxies})
{
}

void ClusterApiClient::allow(const ServerAddress& address) { m_queues[address.text()].address = address; }

bool ClusterApiClient::isAllowed(const ServerAddress& address) const { return m_queues.contains(address.text()); }

void ClusterApiClient::get(const ServerAddress& address, const std::string& path, Callback done)
{
    const auto queue = m_queues.find(address.text());
    if (queue == m_queues.end()) {
        done({.error = I18n::tr("nobody has allowed this address")});
        return;
    }
    queue->second.requests.push_back({.path = path, .done = std::move(done)});
    sendNext(queue->second);
}

void ClusterApiClient::sendNext(ServerQueue& queue)
{
    if (queue.isRequestInFlight || queue.rateLimitTimer.isRunning() || queue.requests.empty())
        return;
    queue.isRequestInFlight = true;
    queue.rateLimitTimer = m_host.clock().after(m_options.minRequestInterval, [this, &queue] { sendNext(queue); });
    http::ClientRequest request;
    request.url = queue.address.url;
    const auto& path = queue.requests.front().path;
    const auto query = std::min(path.find('?'), path.size());
    request.url.path += path.substr(0, query);
    request.url.query = path.substr(std::min(query + 1, path.size()));
    request.headers = {{"User-Agent", "halab/" HALAB_VERSION}, {"Accept-Encoding", "gzip"}};
    request.acceptGzip = true;
    request.timeout = m_options.timeout;
    request.responseBytesMax = m_options.responseBytesMax;
    queue.call = m_client.send(std::move(request),
        [this, &queue, requestedAt = m_host.clock().now(), elapsedAtStart = m_host.clock().elapsed()](
            Result<http::Response> response) { onResponse(queue, requestedAt, elapsedAtStart, std::move(response)); });
}

void ClusterApiClient::onResponse(
    ServerQueue& queue, Time requestedAt, Duration elapsedAtStart, Result<http::Response> response)
{
    ServerResponse result{.requestedAt = requestedAt, .latency = m_host.clock().elapsed() - elapsedAtStart};
    const Error* error = !response ? &response.error() : response->bodyError ? &*response->bodyError : nullptr;
    result.isTooLarge = error != nullptr && error->kind == ErrorKind::Limit;
    if (result.isTooLarge) {
        result.status = response ? response->status : 0;
        result.error =
            formatText(I18n::tr("the answer is larger than %1"), {formatByteSize(m_options.responseBytesMax)});
    } else if (!response) {
        result.error = response.error().kind == ErrorKind::Timeout
            ? formatText(I18n::tr("no answer within %1"), {formatDuration(m_options.timeout)})
            : shortenRequestError(response.error().message);
    } else {
        result.status = response->status;
        result.date = parseHttpDate(response->headers.value("Date"));
        if (response->bodyError)
            result.error = shortenRequestError(response->bodyError->message);
        else if (response->status / 100 == 3)
            result.error = describeRedirect(queue.address.url, *response);
        result.body = redact::redactUrlPasswords(std::move(response->body));
    }
    const auto done = std::move(queue.requests.front().done);
    queue.requests.pop_front();
    queue.isRequestInFlight = false;
    sendNext(queue);
    done(std::move(result)); // The callback may destroy this object.
}

} // namespace halab::observe
