#pragma once

// Runs the nodes of a cluster in their own simulated world, without a lesson or a user interface. Runs are
// deterministic. Use it only on the thread that created it.

#include "base/result.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/link_fault_controller.h"
#include "host/http/client.h"
#include "host/world.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

class HeadlessCluster {
public:
    explicit HeadlessCluster(std::vector<NodeSpec> nodes, Site site = {}, std::uint64_t seed = 1);
    ~HeadlessCluster();
    HeadlessCluster(const HeadlessCluster&) = delete;
    HeadlessCluster& operator=(const HeadlessCluster&) = delete;

    /// Subscribes to events of one kind for the lifetime of this object.
    void subscribe(std::string_view kind, Trace::Subscriber listener);
    /// Starts all nodes that are configured to start. Returns the first error.
    Status start();
    Fleet& fleet() { return m_fleet; }
    World& world() { return *m_world; }
    /// Applies a fault from faults.h.
    Status applyFault(const LabCommand& command);

    Time now() const { return m_world->now(); }
    void advanceTime(Duration duration);
    /// Sends GET, or POST if `body` is not empty, and advances time until the response arrives. Returns its body, or an
    /// error unless the status is 200.
    Result<std::string> fetch(const std::string& node, const std::string& path, const std::string& body = {});
    /// Sends a request without advancing time, and ignores the response.
    void post(const std::string& node, const std::string& path, const std::string& body);

private:
    Result<http::ClientRequest> buildRequest(const std::string& node, const std::string& path, const std::string& body);

    Exercise m_exercise;
    std::unique_ptr<World> m_world;
    Host& m_clientHost;
    http::Client m_client;
    Fleet m_fleet;
    LinkFaultController m_linkController;
    std::vector<Call> m_postRequests;
    std::vector<int> m_subscriptions;
};

} // namespace halab::lab
