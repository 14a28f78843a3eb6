#pragma once

// The nodes of a cluster in a simulated world of their own, without a lesson and without anybody who watches. The same
// nodes give the same run. It lives on the thread that made it.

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

    /// Events of one kind, until the stage ends.
    void listen(std::string_view kind, Trace::Subscriber listener);
    /// All nodes that run from the beginning. The error is that of the first one that does not start.
    Status start();
    Fleet& fleet() { return m_fleet; }
    World& world() { return *m_world; }
    /// A fault of faults.h.
    Status perform(const LabCommand& command);

    Time now() const { return m_world->now(); }
    void pass(Duration span);
    /// The body of a node's good answer to GET, or with `posted` to POST. Time passes until it has come.
    Result<std::string> ask(const std::string& node, const std::string& path, const std::string& posted = {});
    /// No time passes, and nobody looks at the answer.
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
