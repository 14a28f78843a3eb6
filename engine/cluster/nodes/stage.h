#pragma once

// Runs the nodes of a cluster in their own simulated world, without a lesson or a user interface. Runs are
// deterministic. Use it only on the thread that created it.

#include "base/result.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/wires.h"
#include "host/http/client.h"
#include "host/world.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

class Stage {
public:
    explicit Stage(std::vector<NodeSpec> nodes, Site site = {}, std::uint64_t seed = 1);
    ~Stage();
    Stage(const Stage&) = delete;
    Stage& operator=(const Stage&) = delete;

    /// Subscribes to events of one kind for the lifetime of this object.
    void listen(std::string_view kind, Trace::Subscriber listener);
    /// Starts all nodes that are configured to start. Returns the first error.
    Status start();
    Fleet& fleet() { return m_fleet; }
    World& world() { return *m_world; }
    /// Applies a fault from faults.h.
    Status perform(const LabCommand& command);

    Time now() const { return m_world->now(); }
    void pass(Duration span);
    /// Sends GET, or POST if `body` is not empty, and advances time until the response arrives. Returns its body, or an
    /// error unless the status is 200.
    Result<std::string> ask(const std::string& node, const std::string& path, const std::string& posted = {});
    /// Sends a request without advancing time, and ignores the response.
    void post(const std::string& node, const std::string& path, const std::string& posted);

private:
    Result<http::ClientRequest> requestTo(const std::string& node, const std::string& path, const std::string& posted);

    Exercise m_exercise;
    std::unique_ptr<World> m_world;
    Host& m_desk;
    http::Client m_client;
    Fleet m_fleet;
    Wires m_wires;
    std::vector<Call> m_posts;
    std::vector<int> m_subscriptions;
};

} // namespace halab::lab
