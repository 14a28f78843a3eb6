#pragma once

// Connects a student's classroom client to the class server through the sockets of a real or simulated host.

#include "classroom/line.h"
#include "classroom/messages.h"
#include "host/http/client.h"

#include <memory>
#include <utility>

namespace halab::test {

/// Returns a transport that posts from `host` to `server`. It must not outlive `host`.
inline classroom::Line lineOf(Host& host, const Endpoint& place)
{
    const auto client = std::make_shared<http::Client>(host);
    const auto post = [client, place](const char* path, std::string body, classroom::Line::Answered answered) {
        http::ClientRequest request;
        request.method = "POST";
        request.url = {.scheme = "http",
            .userInfo = {},
            .host = place.host,
            .port = place.port,
            .path = path,
            .query = {},
            .fragment = {}};
        request.headers = {{"Content-Type", "application/json"}};
        request.body = std::move(body);
        request.timeout = classroom::answerWithin;
        request.responseBytesMax = 2 * classroom::bodyBytesMax;
        request.redirectsMax = 0;
        return client->send(
            std::move(request), [answered = std::move(answered)](const Result<http::Response>& response) {
                if (response)
                    answered(classroom::Line::Answer{.status = response->status, .body = response->body});
                else
                    answered(tl::unexpected(response.error()));
            });
    };
    return {.clock = host.clock(), .random = host.random(), .post = post};
}

} // namespace halab::test
