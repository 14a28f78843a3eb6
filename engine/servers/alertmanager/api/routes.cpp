#include "alertmanager/api/routes.h"
#include "base/ascii.h"
#include "base/html.h"

#include "base/text.h"
#include "base/url.h"

#include <algorithm>
#include <cctype>

namespace halab::alertmanager::api {

namespace {

/// The parameter, where `path` fits. Without a parameter it is empty.
std::optional<std::string> fit(std::string_view pattern, std::string_view path, bool anyCase = false)
{
    const auto mark = pattern.find_first_of(":*");
    const auto fixed = pattern.substr(0, mark);
    if (anyCase ? !equalIgnoringCase(path.substr(0, fixed.size()), fixed) : !path.starts_with(fixed))
        return std::nullopt;
    const auto rest = path.substr(fixed.size());
    if (mark == std::string_view::npos)
        return rest.empty() ? std::optional<std::string>("") : std::nullopt;
    if (pattern[mark] == '*')
        return "/" + std::string(rest);
    if (rest.empty() || rest.find('/') != std::string_view::npos)
        return std::nullopt;
    return std::string(rest);
}

/// The pattern with a parameter put in.
std::string fillIn(const std::string& pattern, const std::string& parameter)
{
    const auto mark = pattern.find_first_of(":*");
    if (mark == std::string::npos)
        return pattern;
    return pattern.substr(0, mark) + (pattern[mark] == '*' ? parameter.substr(1) : parameter);
}

std::string withSlashToggled(const std::string& path)
{
    return path.ends_with('/') ? path.substr(0, path.size() - 1) : path + "/";
}

} // namespace

http::Response plainError(int status, std::string text)
{
    auto response = http::plainErrorResponse(status, std::move(text) + "\n");
    response.compression = http::Compression::Never;
    return response;
}

http::Response redirectTo(int status, const http::Request& request, const std::string& path, bool withQuery)
{
    auto to = escapePath(path);
    if (withQuery && !request.query.empty())
        to += "?" + request.query;
    http::Response response{.status = status, .headers = {{"Location", to}}, .body = {}};
    if (request.method == "GET" || request.method == "HEAD")
        response.headers.add("Content-Type", "text/html; charset=utf-8");
    if (request.method == "GET")
        response.body = "<a href=\"" + escapeHtml(to) + "\">" + std::string(http::statusText(status)) + "</a>.\n\n";
    response.compression = http::Compression::Never;
    return response;
}

/// "GET, OPTIONS", sorted; empty where no method knows the path.
std::string Routes::allowed(std::string_view path) const
{
    std::vector<std::string_view> methods;
    for (const auto& route : m_routes)
        if (route.method != "OPTIONS" && fit(route.pattern, path))
            methods.push_back(route.method);
    if (methods.empty())
        return {};
    methods.emplace_back("OPTIONS");
    std::ranges::sort(methods);
    return joined(methods);
}

/// Where the path is with another slash at its end, or with letters of another case.
std::optional<std::string> Routes::elsewhere(std::string_view method, const std::string& path) const
{
    const auto toggled = withSlashToggled(path);
    for (const auto& route : m_routes) {
        if (route.method != method)
            continue;
        // A parameter that is missing leads, as httprouter has it, to the path without it.
        const auto mark = route.pattern.find(':');
        if (fit(route.pattern, toggled) || (mark != std::string::npos && path == route.pattern.substr(0, mark)))
            return toggled;
    }
    for (const auto& candidate : {path, toggled})
        for (const auto& route : m_routes)
            if (route.method == method)
                if (const auto parameter = fit(route.pattern, candidate, true))
                    return fillIn(route.pattern, *parameter);
    return std::nullopt;
}

Routes::Found Routes::find(const http::Request& request) const
{
    const auto path = percentDecode(request.path);
    for (const auto& route : m_routes)
        if (route.method == request.method)
            if (auto parameter = fit(route.pattern, path))
                return {.route = &route, .parameter = std::move(*parameter), .answer = {}};
    Found found;
    if (request.method != "CONNECT" && path != "/")
        if (const auto better = elsewhere(request.method, path)) {
            found.answer = redirectTo(request.method == "GET" ? 301 : 307, request, *better);
            return found;
        }
    const auto methods = allowed(path);
    if (methods.empty())
        found.answer = plainError(404, "404 page not found");
    else if (request.method == "OPTIONS")
        found.answer = {.status = 200, .headers = {}, .body = {}};
    else
        found.answer = plainError(405, "Method Not Allowed");
    if (!methods.empty())
        found.answer.headers.add("Allow", methods);
    return found;
}

} // namespace halab::alertmanager::api
