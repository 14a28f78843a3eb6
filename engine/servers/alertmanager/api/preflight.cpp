#include "alertmanager/api/preflight.h"

#include "base/ascii.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::alertmanager::api {

namespace {

/// Splits a comma-separated list of header names and returns each in Go's canonical form, such as Content-Type.
std::vector<std::string> canonicalHeaders(std::string_view list)
{
    std::vector<std::string> names;
    std::string name;
    for (std::size_t i = 0; i <= list.size(); ++i) {
        const char c = i < list.size() ? list[i] : ',';
        if (c == ',') {
            if (!name.empty())
                names.push_back(std::move(name));
            name.clear();
        } else if (c != ' ') {
            const bool startsWord = name.empty() || name.back() == '-';
            name += static_cast<char>(startsWord ? std::toupper(c) : std::tolower(c));
        }
    }
    return names;
}

/// Builds the preflight response of releases before 0.33, which accept methods and header names in any case.
http::Response lenientPreflightResponse(const http::Request& request)
{
    http::Response response;
    for (const char* field : {"Origin", "Access-Control-Request-Method", "Access-Control-Request-Headers"})
        response.headers.add("Vary", field);
    const auto method = upperAscii(request.headers.value("Access-Control-Request-Method"));
    if (request.headers.value("Origin").empty() || !isSimpleMethod(method))
        return response;
    const auto requestedHeaders = canonicalHeaders(request.headers.value("Access-Control-Request-Headers"));
    std::string allowedHeaders;
    for (const auto& name : requestedHeaders) {
        static const std::set<std::string, std::less<>> allowed{"Accept", "Content-Type", "Origin", "X-Requested-With"};
        if (!allowed.contains(name))
            return response;
        allowedHeaders += (allowedHeaders.empty() ? "" : ", ") + name;
    }
    response.headers.add("Access-Control-Allow-Origin", "*");
    response.headers.add("Access-Control-Allow-Methods", method);
    if (!allowedHeaders.empty())
        response.headers.add("Access-Control-Allow-Headers", allowedHeaders);
    return response;
}

/// Returns true if `list` names only allowed headers, written as browsers do: in lower case, sorted and without
/// duplicates.
bool areHeadersAllowed(std::string_view list)
{
    constexpr std::array<std::string_view, 3> allowed{"accept", "content-type", "x-requested-with"};
    constexpr int emptyMax = 16;
    const auto* next = allowed.begin();
    for (int emptyCount = 0; !list.empty();) {
        auto name = list.substr(0, list.find(','));
        list.remove_prefix(std::min(list.size(), name.size() + 1));
        if (name.starts_with(' '))
            name.remove_prefix(1);
        if (name.ends_with(' '))
            name.remove_suffix(1);
        if (name.empty()) {
            if (++emptyCount > emptyMax)
                return false;
            continue;
        }
        next = std::find(next, allowed.end(), name);
        if (next++ == allowed.end())
            return false;
    }
    return true;
}

/// Builds the CORS preflight response as Alertmanager 0.33 and later do. These releases match methods and header names
/// exactly.
http::Response strictPreflightResponse(const http::Request& request)
{
    http::Response response{.status = 204,
        .headers = {{"Vary", "Origin, Access-Control-Request-Method, Access-Control-Request-Headers"}},
        .body = {}};
    const auto method = request.headers.value("Access-Control-Request-Method");
    const auto requestedHeaders = request.headers.value("Access-Control-Request-Headers");
    if (request.headers.value("Origin").empty() || !isSimpleMethod(method) || !areHeadersAllowed(requestedHeaders))
        return response;
    response.headers.add("Access-Control-Allow-Origin", "*");
    response.headers.add("Access-Control-Allow-Methods", method);
    if (!requestedHeaders.empty())
        response.headers.add("Access-Control-Allow-Headers", requestedHeaders);
    return response;
}

} // namespace

bool isSimpleMethod(std::string_view method) { return method == "GET" || method == "POST" || method == "HEAD"; }

bool isPreflight(const http::Request& request)
{
    return request.method == "OPTIONS" && request.headers.find("Access-Control-Request-Method");
}

http::Response preflightResponse(const http::Request& request, const Traits& traits)
{
    return traits.hasStrictPreflight ? strictPreflightResponse(request) : lenientPreflightResponse(request);
}

} // namespace halab::alertmanager::api
