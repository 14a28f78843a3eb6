#include "prometheus/discovery/http_source.h"

#include "base/gotext.h"
#include "base/letters.h"
#include "prometheus/discovery/target_list.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

/// Returns true for application/json without a charset or with charset=utf-8.
bool isJsonContentType(std::string_view type)
{
    const std::string lowered = lowerCase(type);
    constexpr std::string_view media = "application/json";
    if (!lowered.starts_with(media))
        return false;
    std::string_view rest = std::string_view(lowered).substr(media.size());
    if (rest.empty())
        return true;
    if (!rest.starts_with(';'))
        return false;
    rest.remove_prefix(std::min(rest.find_first_not_of(" \t", 1), rest.size()));
    return rest == "charset=utf-8" || rest == R"(charset="utf-8")";
}

} // namespace

HttpSource::HttpSource(HttpDiscovery config, TargetSourceContext context)
    : RefreshingSource(std::move(context), "http", config.refreshInterval)
    , m_config(std::move(config))
    , m_client(makeClient(services(), m_config.client))
{
}

void HttpSource::refresh()
{
    auto url = parseUrl(m_config.url);
    if (!url)
        return onResponse(std::unexpected(url.error()));
    http::ClientRequest request;
    request.url = std::move(*url);
    request.headers = {{"User-Agent", services().options.traits().userAgent()}, {"Accept", "application/json"},
        {"X-Prometheus-Refresh-Interval-Seconds", goFormatF(seconds(interval()))}};
    request.timeout = interval();
    request.responseBytesMax = targetListBytesMax;
    m_pendingRequest =
        m_client->send(std::move(request), [this](const Result<http::Response>& response) { onResponse(response); });
}

void HttpSource::onResponse(const Result<http::Response>& response)
{
    auto groups = parseTargets(response);
    if (!groups) {
        metrics()
            .counter("prometheus_sd_http_failures_total", "Number of HTTP service discovery refresh failures.")
            .add();
        return failRefresh(m_config.url, groups.error().message);
    }
    finishRefresh();
    setLabelOnGroups(*groups, "__meta_url", m_config.url);
    reportTargets(m_config.url, std::move(*groups));
}

Result<std::vector<TargetGroup>> HttpSource::parseTargets(const Result<http::Response>& response) const
{
    HALAB_TRY(response);
    if (response->status != 200)
        return fail(ErrorKind::Network, "server returned HTTP status " + response->statusLine);
    if (const auto type = response->headers.value("Content-Type"); !isJsonContentType(type))
        return fail(ErrorKind::Unsupported, "unsupported content type " + goQuote(type));
    if (response->bodyError)
        return std::unexpected(*response->bodyError);
    return readJsonTargets(response->body, services().options.traits().allowsUtf8Names);
}

} // namespace halab::prometheus
