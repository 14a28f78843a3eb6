#include "prometheus/remote/write_delivery.h"

#include "base/compression.h"
#include "base/golayout.h"
#include "base/text.h"

#include <algorithm>
#include <ranges>

namespace halab::prometheus {

namespace {

constexpr std::size_t errorBodyBytesMax = 1024;
constexpr std::size_t writeResponseBytesMax = 1024 * 1024;
/// A longer Retry-After is capped to this.
constexpr long long retryAfterSecondsMax = 24LL * 3600;

/// Parses a date such as "Sun, 06 Nov 1994 08:49:37 GMT" into Unix seconds. Returns std::nullopt if it is invalid.
std::optional<std::int64_t> parseHttpDate(const std::string& text)
{
    constexpr std::string_view months = "JanFebMarAprMayJunJulAugSepOctNovDec";
    constexpr std::size_t dateAt = 5, dateLength = 20, monthAt = 3, length = 29;
    if (text.size() != length)
        return std::nullopt;
    auto date = text.substr(dateAt, dateLength);
    const auto month = months.find(date.substr(monthAt, 3));
    if (month == std::string_view::npos || month % 3 != 0)
        return std::nullopt;
    const auto number = std::to_string(month / 3 + 1);
    date.replace(monthAt, 3, (number.size() == 1 ? "0" : "") + number);
    const auto instant = parseGoInstant("02 01 2006 15:04:05", date);
    return instant ? std::optional(instant->seconds) : std::nullopt;
}

/// Returns the delay that the Retry-After header requests, at most retryAfterSecondsMax. The header may hold seconds or
/// a date. Returns 0 if the header is missing, invalid or in the past.
Duration retryAfterDelay(const http::Response& response, Time now)
{
    const auto text = response.headers.value("Retry-After");
    auto wait = parseWholeNumber<long long>(text).value_or(0);
    if (const auto date = parseHttpDate(text))
        wait = *date - unixMilliseconds(now) / 1000;
    return std::chrono::seconds{std::clamp(wait, 0LL, retryAfterSecondsMax)};
}

/// Returns the first line of the response body, or all lines if `allLines` is set, as in Prometheus 3.0 and later. The
/// result is limited to errorBodyBytesMax.
std::string errorBodyExcerpt(const http::Response& response, bool allLines)
{
    const auto& body = response.body;
    if (allLines)
        return body.substr(0, std::min(body.size(), errorBodyBytesMax));
    auto line = body.substr(0, std::min(body.find('\n'), errorBodyBytesMax));
    if (line.ends_with('\r'))
        line.pop_back();
    return line;
}

/// Returns the count in the X-Prometheus-Remote-Write-KIND-Written header, or 0 if it is missing.
std::int64_t writtenCountHeader(const http::Response& response, const char* itemKind)
{
    const auto text = response.headers.value(std::string("X-Prometheus-Remote-Write-") + itemKind + "-Written");
    return parseWholeNumber<long long>(text).value_or(0);
}

} // namespace

void WriteRoute::log(std::string_view level, std::string_view message, Fields fields) const
{
    Fields allFields{{"remote_name", name}, {"url", redactedUrl}};
    allFields.append_range(std::views::as_rvalue(fields));
    services.host.trace().log(level, "remote", message, std::move(allFields));
}

WriteDelivery::WriteDelivery(const WriteRoute& route, Hooks hooks)
    : m_route(route)
    , m_hooks(std::move(hooks))
    , m_backoff(route.config.queue.minBackoff)
{
}

void WriteDelivery::sendAttempt()
{
    const auto message = m_hooks.makeMessage(m_attempt);
    if (message.empty()) {
        const auto callback = m_hooks.onNothingToSend;
        return callback();
    }
    const auto& traits = m_route.services.options.traits();
    http::ClientRequest request;
    request.method = "POST";
    request.url = m_route.url;
    const bool isV1 = m_route.protocol == WriteProtocol::V1;
    request.headers = {{"User-Agent", traits.userAgent()}, {"Content-Encoding", "snappy"},
        {"Content-Type",
            isV1 ? "application/x-protobuf" : "application/x-protobuf;proto=" + std::string(messageNameV2)},
        {"X-Prometheus-Remote-Write-Version", isV1 ? "0.1.0" : "2.0.0"}};
    for (const auto& [name, value] : m_route.config.headers)
        request.headers.set(outbound::canonicalHeader(name), value);
    if (m_attempt > 0 && traits.alwaysHonorsRetryAfter)
        request.headers.add("Retry-Attempt", std::to_string(m_attempt));
    request.body = snappy(message);
    request.timeout = m_route.config.remoteTimeout;
    request.responseBytesMax = writeResponseBytesMax;
    m_sentBytes = request.body.size();
    m_attemptStartedAt = m_route.services.host.clock().elapsed();
    m_pendingRequest = m_route.client.send(
        std::move(request), [this](const Result<http::Response>& response) { onResponse(response); });
}

WriteDelivery::AttemptResult WriteDelivery::classifyResponse(const Result<http::Response>& response) const
{
    if (!response)
        return {.error = response.error().message, .isFinal = false, .written = {}};
    if (response->status / 100 != 2)
        return classifyErrorStatus(*response);
    if (m_route.protocol == WriteProtocol::V1)
        return {.error = {}, .isFinal = true, .written = {}};
    return {.error = {},
        .isFinal = true,
        .written = OutgoingCount{writtenCountHeader(*response, "Samples"), writtenCountHeader(*response, "Exemplars")}};
}

WriteDelivery::AttemptResult WriteDelivery::classifyErrorStatus(const http::Response& response) const
{
    const auto& traits = m_route.services.options.traits();
    const bool isRateLimited = response.status == 429;
    AttemptResult result{.error = "server returned HTTP status " + response.statusLine + ": " +
            errorBodyExcerpt(response, traits.reportsFullErrorBody),
        .isFinal = response.status / 100 != 5 && !(isRateLimited && m_route.config.queue.retryOnRateLimit),
        .written = {}};
    if (result.isFinal && m_route.protocol == WriteProtocol::V2)
        result.written =
            OutgoingCount{writtenCountHeader(response, "Samples"), writtenCountHeader(response, "Exemplars")};
    if (!result.isFinal && (isRateLimited || traits.alwaysHonorsRetryAfter))
        result.retryDelay = retryAfterDelay(response, m_route.services.host.clock().now());
    return result;
}

/// Returns the delay before the next remote write attempt: `retryAfter` if positive, otherwise the current backoff.
/// Sets the backoff to twice the returned delay, capped at max_backoff.
Duration WriteDelivery::nextRetryDelay(Duration retryAfter)
{
    const auto delay = retryAfter > Duration::zero() ? retryAfter : m_backoff;
    if (retryAfter > Duration::zero())
        m_route.log("info", "Retrying after duration specified by Retry-After header",
            {{"duration", std::to_string(retryAfter / std::chrono::seconds{1}) + "s"}});
    m_backoff = std::min(delay * 2, m_route.config.queue.maxBackoff);
    return delay;
}

void WriteDelivery::onResponse(const Result<http::Response>& response)
{
    auto result = classifyResponse(response);
    result.duration = m_route.services.host.clock().elapsed() - m_attemptStartedAt;
    if (!result.isFinal) {
        result.retryDelay = nextRetryDelay(result.retryDelay);
        ++m_attempt;
        m_retryTimer = m_route.services.host.clock().after(result.retryDelay, [this] { sendAttempt(); });
    }
    const auto callback = m_hooks.onAttemptFinished; // a copy, because the callback may destroy this object
    callback(result);
}

} // namespace halab::prometheus
