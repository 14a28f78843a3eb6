#include "running/asker.h"

#include "base/durations.h"
#include "base/words.h"
#include "host/http/reference.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <optional>
#include <utility>

namespace halab::running {

namespace asker_detail {

/// Parses a date such as "Sun, 06 Nov 1994 08:49:37 GMT". Returns std::nullopt for any other format.
std::optional<Time> readDate(std::string_view text)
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
    if (month == std::string_view::npos || month % 3 != 0 || std::ranges::count(parts, -1) > 0)
        return std::nullopt;
    const std::chrono::year_month_day day{std::chrono::year{parts[1]},
        std::chrono::month{static_cast<unsigned>(month / 3 + 1)}, std::chrono::day{static_cast<unsigned>(parts[0])}};
    return std::chrono::sys_days{day} + std::chrono::hours{parts[2]} + std::chrono::minutes{parts[3]} +
        std::chrono::seconds{parts[4]};
}

/// Reduces an error to one line without passwords: `Get "URL": connection refused` becomes "connection refused".
std::string reasonOf(std::string message)
{
    if (const auto url = message.find("\": "); message.starts_with("Get \"") && url != std::string::npos)
        message.erase(0, url + 3);
    message.erase(std::min(message.find('\n'), message.size()));
    return withoutPasswords(std::move(message));
}

std::string sizeText(std::size_t bytes)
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
std::string redirectOf(const Url& asked, const http::Response& response)
{
    const auto target = http::resolveReference(asked, response.headers.value("Location"));
    return target
        ? filled(Words::tr("it redirects to %1"), {target->scheme + "://" + target->authority() + target->path})
        : Words::tr("it redirects to another address");
}

} // namespace asker_detail

Asker::Asker(Host& host, AskerOptions options)
    : m_host(host)
    , m_options(std::move(options))
    , m_http(host)
    , m_client(host, m_http, asker_detail::withoutRedirects(m_options.client), {.proxies = m_options.proxies})
{
}

Asker::~Asker() = default;

void Asker::allow(const Address& address) { m_lines[address.text()].address = address; }

bool Asker::isAllowed(const Address& address) const { return m_lines.contains(address.text()); }

void Asker::get(const Address& address, const std::string& path, Callback done)
{
    const auto line = m_lines.find(address.text());
    if (line == m_lines.end()) {
        done({.trouble = Words::tr("nobody has allowed this address")});
        return;
    }
    line->second.waiting.push_back({.path = path, .done = std::move(done)});
    next(line->second);
}

void Asker::next(Line& line)
{
    if (line.isBusy || line.pause.isRunning() || line.waiting.empty())
        return;
    line.isBusy = true;
    line.pause = m_host.clock().after(m_options.pause, [this, &line] { next(line); });
    http::ClientRequest request;
    request.url = line.address.url;
    const auto& path = line.waiting.front().path;
    const auto query = std::min(path.find('?'), path.size());
    request.url.path += path.substr(0, query);
    request.url.query = path.substr(std::min(query + 1, path.size()));
    request.headers = {{"User-Agent", "halab/" HALAB_VERSION}, {"Accept-Encoding", "gzip"}};
    request.acceptGzip = true;
    request.timeout = m_options.timeout;
    request.responseBytesMax = m_options.answerBytesMax;
    line.call = m_client.send(std::move(request),
        [this, &line, asked = m_host.clock().now(), began = m_host.clock().elapsed()](
            Result<http::Response> response) { answered(line, asked, began, std::move(response)); });
}

void Asker::answered(Line& line, Time asked, Duration began, Result<http::Response> response)
{
    Answer answer{.asked = asked, .took = m_host.clock().elapsed() - began};
    const Error* error = !response ? &response.error() : response->bodyError ? &*response->bodyError : nullptr;
    answer.isCutOff = error != nullptr && error->kind == ErrorKind::Limit;
    if (answer.isCutOff) {
        answer.status = response ? response->status : 0;
        answer.trouble =
            filled(Words::tr("the answer is larger than %1"), {asker_detail::sizeText(m_options.answerBytesMax)});
    } else if (!response) {
        answer.trouble = response.error().kind == ErrorKind::Timeout
            ? filled(Words::tr("no answer within %1"), {formatDuration(m_options.timeout)})
            : asker_detail::reasonOf(response.error().message);
    } else {
        answer.status = response->status;
        answer.date = asker_detail::readDate(response->headers.value("Date"));
        if (response->bodyError)
            answer.trouble = asker_detail::reasonOf(response->bodyError->message);
        else if (response->status / 100 == 3)
            answer.trouble = asker_detail::redirectOf(line.address.url, *response);
        answer.body = withoutPasswords(std::move(response->body));
    }
    const auto done = std::move(line.waiting.front().done);
    line.waiting.pop_front();
    line.isBusy = false;
    next(line);
    done(std::move(answer)); // The callback may destroy this object.
}

} // namespace halab::running
