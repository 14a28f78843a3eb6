#include "prometheus/remote/write_delivery.h"

#include "base/compression.h"
#include "base/golayout.h"

#include <algorithm>
#include <charconv>

namespace halab::prometheus {

namespace {

constexpr std::size_t refusalBytesMax = 1024;
constexpr std::size_t answerBytesMax = 1024 * 1024;
/// A longer Retry-After is capped to this.
constexpr long long pauseSecondsMax = 24LL * 3600;

std::optional<long long> readNumber(const std::string& text)
{
    long long number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

/// Parses a date such as "Sun, 06 Nov 1994 08:49:37 GMT" into Unix seconds. Returns std::nullopt if it is invalid.
std::optional<std::int64_t> readHttpDate(const std::string& text)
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
    const auto at = parseGoInstant("02 01 2006 15:04:05", date);
    return at ? std::optional(at->seconds) : std::nullopt;
}

/// Returns the delay that Retry-After requests, as seconds or as a date. Returns 0 if the header is missing, invalid or
/// in the past.
Duration askedPause(const http::Response& response, Time now)
{
    const auto text = response.headers.value("Retry-After");
    auto wait = readNumber(text).value_or(0);
    if (const auto date = readHttpDate(text))
        wait = *date - unixMilliseconds(now) / 1000;
    return std::chrono::seconds{std::clamp(wait, 0LL, pauseSecondsMax)};
}

/// Returns the first line of the response body, or all lines as in 3.0 and later, up to errorBodyBytesMax.
std::string explanation(const http::Response& response, bool isWhole)
{
    const auto& body = response.body;
    if (isWhole)
        return body.substr(0, std::min(body.size(), refusalBytesMax));
    auto line = body.substr(0, std::min(body.find('\n'), refusalBytesMax));
    if (line.ends_with('\r'))
        line.pop_back();
    return line;
}

/// Returns the count in the X-Prometheus-Remote-Write-KIND-Written header, or 0 if it is missing.
std::int64_t written(const http::Response& response, const char* what)
{
    const auto text = response.headers.value(std::string("X-Prometheus-Remote-Write-") + what + "-Written");
    return readNumber(text).value_or(0);
}

} // namespace

void WriteRoute::log(std::string_view level, std::string_view message, Fields fields) const
{
    Fields all{{"remote_name", name}, {"url", shownUrl}};
    all.insert(all.end(), std::make_move_iterator(fields.begin()), std::make_move_iterator(fields.end()));
    services.host.trace().log(level, "remote", message, std::move(all));
}

WriteDelivery::WriteDelivery(const WriteRoute& route, Hooks hooks)
    : m_route(route)
    , m_hooks(std::move(hooks))
    , m_backoff(route.config.queue.minBackoff)
{
}

void WriteDelivery::attempt()
{
    const auto message = m_hooks.message(m_attempt);
    if (message.empty()) {
        const auto last = m_hooks.nothingLeft;
        return last();
    }
    const auto& traits = m_route.services.options.traits();
    http::ClientRequest request;
    request.method = "POST";
    request.url = m_route.url;
    const bool isFirst = m_route.protocol == WriteProtocol::V1;
    request.headers = {{"User-Agent", traits.userAgent()}, {"Content-Encoding", "snappy"},
        {"Content-Type", isFirst ? "application/x-protobuf" : "application/x-protobuf;proto=" + std::string(messageV2)},
        {"X-Prometheus-Remote-Write-Version", isFirst ? "0.1.0" : "2.0.0"}};
    for (const auto& [name, value] : m_route.config.headers)
        request.headers.set(outbound::canonicalHeader(name), value);
    if (m_attempt > 0 && traits.retriesAsAsked)
        request.headers.add("Retry-Attempt", std::to_string(m_attempt));
    request.body = snappy(message);
    request.timeout = m_route.config.remoteTimeout;
    request.responseBytesMax = answerBytesMax;
    m_bytes = request.body.size();
    m_began = m_route.services.host.clock().elapsed();
    m_call =
        m_route.client.send(std::move(request), [this](const Result<http::Response>& response) { answered(response); });
}

WriteDelivery::Answer WriteDelivery::judge(const Result<http::Response>& response) const
{
    if (!response)
        return {.error = response.error().message, .isFinal = false, .written = {}};
    if (response->status / 100 != 2)
        return judgeStatus(*response);
    if (m_route.protocol == WriteProtocol::V1)
        return {.error = {}, .isFinal = true, .written = {}};
    return {.error = {},
        .isFinal = true,
        .written = OutgoingCount{written(*response, "Samples"), written(*response, "Exemplars")}};
}

WriteDelivery::Answer WriteDelivery::judgeStatus(const http::Response& response) const
{
    const auto& traits = m_route.services.options.traits();
    const bool isBusy = response.status == 429;
    Answer answer{.error = "server returned HTTP status " + response.statusLine + ": " +
            explanation(response, traits.quotesRefusals),
        .isFinal = response.status / 100 != 5 && !(isBusy && m_route.config.queue.retryOnRateLimit),
        .written = {}};
    if (answer.isFinal && m_route.protocol == WriteProtocol::V2)
        answer.written = OutgoingCount{written(response, "Samples"), written(response, "Exemplars")};
    if (!answer.isFinal && (isBusy || traits.retriesAsAsked))
        answer.pause = askedPause(response, m_route.services.host.clock().now());
    return answer;
}

/// Returns `retryAfter` if it is positive, otherwise the current backoff. The next backoff is twice that, up to
/// max_backoff.
Duration WriteDelivery::pauseAfter(Duration asked)
{
    const auto pause = asked > Duration::zero() ? asked : m_backoff;
    if (asked > Duration::zero())
        m_route.log("info", "Retrying after duration specified by Retry-After header",
            {{"duration", std::to_string(asked / std::chrono::seconds{1}) + "s"}});
    m_backoff = std::min(pause * 2, m_route.config.queue.maxBackoff);
    return pause;
}

void WriteDelivery::answered(const Result<http::Response>& response)
{
    auto answer = judge(response);
    answer.took = m_route.services.host.clock().elapsed() - m_began;
    if (!answer.isFinal) {
        answer.pause = pauseAfter(answer.pause);
        ++m_attempt;
        m_again = m_route.services.host.clock().after(answer.pause, [this] { attempt(); });
    }
    const auto tell = m_hooks.answered; // a copy, because the callback may destroy this object
    tell(answer);
}

} // namespace halab::prometheus
