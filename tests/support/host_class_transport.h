#pragma once

// Connects a student's classroom client to the class server through the sockets of a real or simulated host.

#include "classroom/class_transport.h"
#include "classroom/messages.h"
#include "host/http/client.h"

#include <memory>
#include <utility>

namespace halab::test {

/// Returns a transport that posts from `host` to `server`. It must not outlive `host`.
inline classroom::ClassTransport makeHostTransport(Host& host, const Endpoint& server)
{
    const auto client = std::make_shared<http::Client>(host);
    const auto post = [client, server](
                          const char* path, std::string body, classroom::ClassTransport::ResponseCallback onResponse) {
        http::ClientRequest request;
        request.method = "POST";
        request.url = {.scheme = "http",
            .userInfo = {},
            .host = server.host,
            .port = server.port,
            .path = path,
            .query = {},
            .fragment = {}};
        request.headers = {{"Content-Type", "application/json"}};
        request.body = std::move(body);
        request.timeout = classroom::responseTimeout;
        request.responseBytesMax = 2 * classroom::bodyBytesMax;
        request.redirectsMax = 0;
        return client->send(
            std::move(request), [onResponse = std::move(onResponse)](const Result<http::Response>& response) {
                if (response)
                    onResponse(classroom::ClassTransport::Response{.status = response->status, .body = response->body});
                else
                    onResponse(std::unexpected(response.error()));
            });
    };
    return {.clock = host.clock(), .random = host.random(), .post = post};
}

} // namespace halab::test
