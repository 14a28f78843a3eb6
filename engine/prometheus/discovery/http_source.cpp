#include "prometheus/discovery/http_source.h"

#include "base/gotext.h"
#include "base/letters.h"
#include "prometheus/discovery/target_list.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

/// Returns true for application/json without a charset or with charset=utf-8.
bool isJsonType(std::string_view type)
{
    const std::string plain = lowerCase(type);
    constexpr std::string_view media = "application/json";
    if (!plain.starts_with(media))
        return false;
    std::string_view rest = std::string_view(plain).substr(media.size());
    if (rest.empty())
        return true;
    if (!rest.starts_with(';'))
        return false;
    rest.remove_prefix(std::min(rest.find_first_not_of(" \t", 1), rest.size()));
    return rest == "charset=utf-8" || rest == R"(charset="utf-8")";
}

} // namespace

HttpSource::HttpSource(HttpDiscovery config, SourceSetting setting)
    : AskedSource(std::move(setting), "http", config.refreshInterval)
    , m_config(std::move(config))
    , m_client(makeClient(services(), m_config.client))
{
}

void HttpSource::ask()
{
    auto url = parseUrl(m_config.url);
    if (!url)
        return heard(tl::unexpected(url.error()));
    http::ClientRequest request;
    request.url = std::move(*url);
    request.headers = {{"User-Agent", services().options.traits().userAgent()}, {"Accept", "application/json"},
        {"X-Prometheus-Refresh-Interval-Seconds", goFormatF(seconds(interval()))}};
    request.timeout = interval();
    request.responseBytesMax = targetListBytesMax;
    m_call = m_client->send(std::move(request), [this](const Result<http::Response>& answer) { heard(answer); });
}

void HttpSource::heard(const Result<http::Response>& answer)
{
    auto groups = targetsIn(answer);
    if (!groups) {
        metrics()
            .counter("prometheus_sd_http_failures_total", "Number of HTTP service discovery refresh failures.")
            .add();
        return answeredWith(m_config.url, groups.error().message);
    }
    answered();
    addLabel(*groups, "__meta_url", m_config.url);
    found(m_config.url, std::move(*groups));
}

Result<std::vector<TargetGroup>> HttpSource::targetsIn(const Result<http::Response>& answer) const
{
    HALAB_TRY(answer);
    if (answer->status != 200)
        return fail(ErrorKind::Network, "server returned HTTP status " + answer->statusLine);
    if (const auto type = answer->headers.value("Content-Type"); !isJsonType(type))
        return fail(ErrorKind::Unsupported, "unsupported content type " + goQuote(type));
    if (answer->bodyError)
        return tl::unexpected(*answer->bodyError);
    return readJsonTargets(answer->body, services().options.traits().readsUtf8);
}

} // namespace halab::prometheus
