#pragma once

// A test fixture that runs the lab's remote-write store alone in a simulated world, with a client to write and query
// samples.

#include "base/json.h"
#include "cluster/nodes/store.h"
#include "host/http/client.h"
#include "host/world.h"
#include "support/remote_write.h"

#include <memory>
#include <string>
#include <vector>

namespace halab::test {

class StoreFixture {
public:
    StoreFixture()
    {
        for (const char* name : {"store", "sender"})
            m_world->addHost({.name = name, .publishedPorts = {}, .mountedFiles = {}});
    }

    /// Starts the store with command-line `arguments`. A store that is already running is killed first.
    Status start(const std::vector<std::string>& arguments)
    {
        if (std::exchange(m_node, nullptr))
            m_world->powerOff("store", true);
        halab::lab::StoreOptions options;
        Flags flags("store", "");
        halab::lab::bindFlags(flags, options);
        HALAB_TRY(flags.parse(arguments));
        m_node = halab::lab::makeStore(*m_world->host("store"), options);
        return m_node->start();
    }

    World& world() const { return *m_world; }
    /// Returns the simulated time in Unix milliseconds.
    std::int64_t now() const { return unixMilliseconds(m_world->now()); }
    void runFor(Duration duration)
    {
        m_world->runUntil([] { return false; }, duration);
    }

    /// Posts an encoded WriteRequest and returns the HTTP status code.
    int write(const std::string& message) { return sendRequest("POST", "/api/v1/write", wire::body(message)).status; }
    /// Runs an instant query at `timeMs`, truncated to seconds, and returns its `result` field.
    json::Value query(const std::string& expression, std::int64_t timeMs)
    {
        const auto target = "/api/v1/query?query=" + queryEscape(expression) + "&time=" + std::to_string(timeMs / 1000);
        const auto response = json::parse(sendRequest("GET", target, {}).body);
        return response ? (*response)["data"]["result"] : json::Value();
    }

private:
    http::Response sendRequest(const char* method, const std::string& target, std::string body)
    {
        http::Client client(*m_world->host("sender"));
        http::ClientRequest request;
        request.method = method;
        request.url = *parseUrl("http://store:9090" + target);
        request.body = std::move(body);
        http::Response out;
        out.status = 0;
        bool isDone = false;
        const auto call = client.send(std::move(request), [&](const Result<http::Response>& response) {
            out = response.value_or(out);
            isDone = true;
        });
        m_world->runUntil([&] { return isDone; }, std::chrono::seconds{2});
        return out;
    }

    std::unique_ptr<World> m_world = makeSimulatedWorld({});
    std::unique_ptr<Node> m_node;
};

} // namespace halab::test
