// Finding the operation of a request, and what is common to all answers.

#include "alertmanager/api/api.h"

#include "alertmanager/api/answers.h"
#include "alertmanager/api/preflight.h"
#include "alertmanager/api/request_metrics.h"
#include "alertmanager/log_notice.h"
#include "base/ascii.h"
#include "base/text.h"

#include <algorithm>
#include <cctype>

namespace halab::alertmanager {

namespace {

/// The media type without parameters, in lower case.
std::string mediaType(const http::Request& request)
{
    auto type = request.headers.value("Content-Type");
    if (type.empty())
        return "application/octet-stream";
    return lowerAscii(std::string(trimmed(std::string_view(type).substr(0, type.find(';')))));
}

/// Whether the client takes JSON: no Accept at all, or a range that holds application/json and is not given q=0.
bool takesJson(const http::Request& request)
{
    bool isAsked = false;
    for (const auto& [name, value] : request.headers.all()) {
        if (!http::Headers{{name, ""}}.find("Accept"))
            continue;
        for (std::string_view rest = value; !rest.empty();) {
            const auto item = rest.substr(0, rest.find(','));
            rest.remove_prefix(std::min(rest.size(), item.size() + 1));
            isAsked = true;
            std::string range(item.substr(0, item.find(';')));
            std::erase_if(range, [](unsigned char c) { return std::isspace(c); });
            range = lowerAscii(std::move(range));
            const auto quality = item.find("q=");
            const bool isRefused = quality != std::string_view::npos &&
                item.substr(quality + 2).find_first_of("123456789") == std::string_view::npos;
            if (!isRefused && (range == "*/*" || range == "application/*" || range == "application/json"))
                return true;
        }
    }
    return !isAsked;
}

/// The rest of `path` behind a pattern's fixed part, where it fits the pattern.
bool fits(std::string_view pattern, std::string_view path, std::string& parameter)
{
    const auto brace = pattern.find('{');
    if (brace == std::string_view::npos)
        return path == pattern;
    if (!path.starts_with(pattern.substr(0, brace)))
        return false;
    const auto rest = path.substr(brace);
    if (rest.empty() || rest.find('/') != std::string_view::npos)
        return false;
    parameter = percentDecode(rest);
    return true;
}

} // namespace

ApiV2::ApiV2(Parts parts)
    : m_parts(parts)
    , m_silenceChanges(parts.host, parts.silences)
    , m_started(parts.host.clock().now())
{
    // Declared before the first alert comes, as the original does; v1 is counted for its sake.
    for (const char* version : {"v1", "v2"}) {
        if (!m_parts.traits.servesApiV1 && std::string_view(version) == "v1")
            continue;
        for (const char* status : {"firing", "resolved"})
            m_parts.metrics.counter("alertmanager_alerts_received_total", "The total number of received alerts.",
                {"status", "version"}, {status, version});
        m_parts.metrics.counter("alertmanager_alerts_invalid_total",
            "The total number of received alerts that were invalid.", {"version"}, {version});
    }
}

const std::vector<ApiV2::Operation>& ApiV2::operations()
{
    static const std::vector<Operation> all{
        {"GET", "/alerts", &ApiV2::getAlerts, "/api/v2/alerts"},
        {"POST", "/alerts", &ApiV2::postAlerts, "/api/v2/alerts", "alerts"},
        {"GET", "/alerts/groups", &ApiV2::getGroups, "/api/v2/alerts/groups"},
        {"GET", "/receivers", &ApiV2::getReceivers, "/api/v2/receivers"},
        {"DELETE", "/silence/{id}", &ApiV2::deleteSilence, "/api/v2/silence/{silenceID}"},
        {"GET", "/silence/{id}", &ApiV2::getSilence, "/api/v2/silence/{silenceID}"},
        {"GET", "/silences", &ApiV2::getSilences, "/api/v2/silences"},
        {"POST", "/silences", &ApiV2::postSilence, "/api/v2/silences", "silence"},
        {"GET", "/status", &ApiV2::getStatus, "/api/v2/status"},
    };
    return all;
}

api::DeferredResponse ApiV2::handle(const http::Request& request, std::string_view path)
{
    if (api::isPreflight(request))
        return answerPreflight(request, path);
    const bool isShared = request.headers.find("Origin") && api::isSimpleMethod(request.method);
    return dispatch(request, path).withEdit([isShared, &traits = m_parts.traits](http::Response& response) {
        response.compression = http::Compression::Never;
        if (response.body.starts_with('"')) // a complaint of ours, not the framework's
            response.body = api::htmlAsWritten(response.body);
        if (traits.forbidsCaching)
            response.headers.add("Cache-Control", "no-store");
        response.headers.add("Vary", "Origin");
        if (isShared)
            response.headers.add("Access-Control-Allow-Origin", "*");
    });
}

http::Response ApiV2::answerPreflight(const http::Request& request, std::string_view path)
{
    auto response = api::preflightResponse(request, m_parts.traits);
    std::string parameter;
    const auto asked = std::ranges::find_if(
        operations(), [&](const Operation& operation) { return fits(operation.path, path, parameter); });
    if (m_parts.traits.hasApiResponseMetrics && asked != operations().end())
        observe(asked->label, request.method, response.status, Duration{});
    return response;
}

api::DeferredResponse ApiV2::dispatch(const http::Request& request, std::string_view path)
{
    const Operation* found = nullptr;
    std::string parameter, allowed;
    auto cleaned = path; // "/alerts/" is /alerts
    while (cleaned.size() > 1 && cleaned.ends_with('/'))
        cleaned.remove_suffix(1);
    for (const auto& operation : operations()) {
        if (!fits(operation.path, cleaned, parameter))
            continue;
        allowed += (allowed.empty() ? "" : ",") + std::string(operation.method);
        if (operation.method == request.method)
            found = &operation;
    }
    if (allowed.empty())
        return api::frameworkError(404, 404, "path /api/v2" + std::string(path) + " was not found");
    if (!found) {
        auto response =
            api::frameworkError(405, 405, "method " + request.method + " is not allowed, but [" + allowed + "] are");
        response.headers.add("Allow", allowed);
        return response;
    }
    if (found->body && !request.body.empty())
        if (const auto type = mediaType(request); type != "application/json")
            return api::frameworkError(
                415, 415, "unsupported media type \"" + type + "\", only [application/json] are allowed");
    if (request.body.empty() && !takesJson(request))
        return api::frameworkError(
            406, 406, "unsupported media type requested, only [application/json] are available");
    if (!m_running)
        return api::handlerError(503, "no configuration is loaded");
    const auto began = m_parts.host.clock().elapsed();
    auto answer = (this->*found->handler)(request, parameter);
    if (!m_parts.traits.hasApiResponseMetrics)
        return answer;
    return std::move(answer).withEdit([this, began, label = found->label, method = request.method](const http::Response& response) {
        observe(label, method, response.status, m_parts.host.clock().elapsed() - began);
    });
}

void ApiV2::observe(const char* handler, const std::string& method, int status, Duration took)
{
    api::requestDuration(m_parts.metrics, m_parts.traits, handler, method, status).observe(seconds(took));
}

api::Checked<std::vector<model::Matcher>> ApiV2::readFilter(const api::Query& query) const
{
    MatcherNotices notices;
    auto matchers = query.filter(m_parts.matcherMode, &notices);
    for (const auto& notice : notices)
        logNotice(m_parts.host, notice, "api");
    return matchers;
}

exposition::Histogram& api::requestDuration(exposition::Registry& metrics, const Traits& traits, const std::string& handler,
    std::string method, int status)
{
    static const std::vector<double> before{.05, .1, .25, .5, .75, 1, 2, 5, 20, 60};
    static const std::vector<double> since030{.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10};
    constexpr const char* name = "alertmanager_http_request_duration_seconds";
    constexpr const char* help = "Histogram of latencies for HTTP requests.";
    method = lowerAscii(std::move(method));
    return traits.hasApiResponseMetrics
        ? metrics.histogram(name, help, since030, {"handler", "method", "code"}, {handler, method, std::to_string(status)})
        : metrics.histogram(name, help, before, {"handler", "method"}, {handler, method});
}

} // namespace halab::alertmanager
