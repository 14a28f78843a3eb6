#include "cluster/nodes/headless_cluster.h"

#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"

#include <optional>
#include <utility>

namespace halab::lab {

namespace {

/// The delay between starting two nodes. The order of start times determines the Alertmanagers' positions in their
/// cluster.
constexpr Duration startInterval = std::chrono::milliseconds{2};

Exercise makeBareExercise(std::vector<NodeSpec> nodes, Site site)
{
    Exercise out;
    out.nodes = std::move(nodes);
    out.site = std::move(site);
    return out;
}

} // namespace

HeadlessCluster::HeadlessCluster(std::vector<NodeSpec> nodes, Site site, std::uint64_t seed)
    : m_exercise(makeBareExercise(std::move(nodes), std::move(site)))
    , m_world(makeSimulatedWorld({.seed = seed}))
    , m_clientHost(m_world->addHost({.name = "student"}))
    , m_client(m_clientHost)
    , m_fleet(*m_world, m_clientHost, m_exercise, [](const std::string& /*node*/) {})
    , m_linkController(*m_world, m_clientHost)
{
    m_world->trace().keepNoDigest();
}

HeadlessCluster::~HeadlessCluster()
{
    for (const int handle : m_subscriptions)
        m_world->trace().unsubscribe(handle);
}

void HeadlessCluster::subscribe(std::string_view kind, Trace::Subscriber listener)
{
    m_subscriptions.push_back(m_world->trace().subscribe(std::move(listener), kind));
}

Status HeadlessCluster::start()
{
    for (const NodeSpec& node : m_exercise.nodes) {
        if (!node.start)
            continue;
        HALAB_TRY(m_fleet.start(node.name, Actor::Lab));
        advanceTime(startInterval);
    }
    return {};
}

void HeadlessCluster::advanceTime(Duration duration)
{
    m_world->runUntil([] { return false; }, duration);
}

Status HeadlessCluster::applyFault(const LabCommand& command)
{
    const FaultDefinition* fault = faultNamed(command.fault);
    if (fault == nullptr)
        return fail(ErrorKind::InvalidInput, "unknown action “" + command.fault + "”");
    return fault->apply(m_fleet, m_linkController, command, Actor::Lab);
}

Result<http::ClientRequest> HeadlessCluster::buildRequest(
    const std::string& node, const std::string& path, const std::string& body)
{
    const NodeSpec* spec = m_exercise.node(node);
    if (spec == nullptr)
        return fail(ErrorKind::NotFound, "there is no node " + node);
    const auto url = parseUrl("http://" + node + ":" + std::to_string(spec->webPort) + webPathOf(*spec) + path);
    HALAB_TRY(url);
    http::ClientRequest request;
    request.method = body.empty() ? "GET" : "POST";
    request.url = *url;
    request.headers.add("Content-Type", "application/json");
    request.body = body;
    return request;
}

void HeadlessCluster::post(const std::string& node, const std::string& path, const std::string& body)
{
    if (auto request = buildRequest(node, path, body))
        m_postRequests.push_back(m_client.send(std::move(*request), [](const Result<http::Response>& /*response*/) {}));
}

Result<std::string> HeadlessCluster::fetch(const std::string& node, const std::string& path, const std::string& body)
{
    auto request = buildRequest(node, path, body);
    HALAB_TRY(request);
    const Duration waitLimit = 2 * request->timeout;
    std::optional<Result<http::Response>> response;
    const Call call =
        m_client.send(std::move(*request), [&](Result<http::Response> result) { response = std::move(result); });
    if (!m_world->runUntil([&] { return response.has_value(); }, waitLimit))
        return fail(ErrorKind::Network, node + " does not answer");
    HALAB_TRY(*response);
    if ((*response)->status != 200)
        return fail(ErrorKind::Network, node + " answers with status " + std::to_string((*response)->status));
    return std::move((*response)->body);
}

} // namespace halab::lab
