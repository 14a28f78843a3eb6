#include "alertmanager/api/answers.h"

#include "base/json.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::alertmanager::api {

namespace {

http::Response withJson(int status, std::string body)
{
    return {.status = status, .headers = {{"Content-Type", "application/json"}}, .body = std::move(body)};
}

} // namespace

http::Response jsonAnswer(std::string json) { return withJson(200, std::move(json) + "\n"); }

http::Response emptyAnswer(int status) { return {.status = status, .headers = {}, .body = {}}; }

http::Response handlerError(int status, std::string_view message)
{
    return withJson(status, json::quote(message) + "\n");
}

http::Response frameworkError(int status, int code, std::string_view message)
{
    json::Writer writer;
    writer.beginObject().field("code", code).field("message", message).endObject();
    return withJson(status, writer.take());
}

http::Response validationError(int code, std::string_view message) { return frameworkError(422, code, message); }

http::Response parseError(std::string_view body, std::string_view reason)
{
    return frameworkError(
        400, 400, "parsing " + std::string(body) + " body from \"\" failed, because " + std::string(reason));
}

std::string htmlAsWritten(std::string_view json)
{
    constexpr std::array<std::pair<std::string_view, char>, 3> escapes{
        {{"\\u003c", '<'}, {"\\u003e", '>'}, {"\\u0026", '&'}}};
    std::string out;
    out.reserve(json.size());
    for (auto rest = json; !rest.empty();) {
        const auto plain = std::min(rest.find('\\'), rest.size());
        out += rest.substr(0, plain);
        rest.remove_prefix(plain);
        const auto* escape = std::ranges::find_if(escapes, [&](const auto& one) { return rest.starts_with(one.first); });
        const auto size = escape != escapes.end() ? escape->first.size() : std::min<std::size_t>(rest.size(), 2);
        if (escape != escapes.end())
            out += escape->second;
        else
            out += rest.substr(0, size); // the character behind a backslash begins no escape
        rest.remove_prefix(size);
    }
    return out;
}

} // namespace halab::alertmanager::api
