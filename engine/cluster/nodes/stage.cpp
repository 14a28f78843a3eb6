#include "cluster/nodes/stage.h"

#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"

#include <optional>
#include <utility>

namespace halab::lab {

namespace stage_detail {

constexpr Duration startDistance = std::chrono::milliseconds{2}; ///< cluster positions follow the order of start times

Exercise exerciseOf(std::vector<NodeSpec> nodes, Site site)
{
    Exercise out;
    out.nodes = std::move(nodes);
    out.site = std::move(site);
    return out;
}

} // namespace stage_detail

Stage::Stage(std::vector<NodeSpec> nodes, Site site, std::uint64_t seed)
    : m_exercise(stage_detail::exerciseOf(std::move(nodes), std::move(site)))
    , m_world(makeSimulatedWorld({.seed = seed}))
    , m_desk(m_world->addHost({.name = "student"}))
    , m_client(m_desk)
    , m_fleet(*m_world, m_desk, m_exercise, [](const std::string& /*node*/) {})
    , m_wires(*m_world, m_desk)
{
    m_world->trace().keepNoDigest();
}

Stage::~Stage()
{
    for (const int handle : m_subscriptions)
        m_world->trace().unsubscribe(handle);
}

void Stage::listen(std::string_view kind, Trace::Subscriber listener)
{
    m_subscriptions.push_back(m_world->trace().subscribe(std::move(listener), kind));
}

Status Stage::start()
{
    for (const NodeSpec& node : m_exercise.nodes) {
        if (!node.start)
            continue;
        HALAB_TRY(m_fleet.start(node.name, Actor::Lab));
        pass(stage_detail::startDistance);
    }
    return {};
}

void Stage::pass(Duration span)
{
    m_world->runUntil([] { return false; }, span);
}

Status Stage::perform(const LabCommand& command)
{
    const Fault* fault = faultNamed(command.fault);
    if (fault == nullptr)
        return fail(ErrorKind::InvalidInput, "unknown action “" + command.fault + "”");
    return fault->apply(m_fleet, m_wires, command, Actor::Lab);
}

Result<http::ClientRequest> Stage::requestTo(
    const std::string& node, const std::string& path, const std::string& posted)
{
    const NodeSpec* spec = m_exercise.node(node);
    if (spec == nullptr)
        return fail(ErrorKind::NotFound, "there is no node " + node);
    const auto url = parseUrl("http://" + node + ":" + std::to_string(spec->webPort) + webPathOf(*spec) + path);
    HALAB_TRY(url);
    http::ClientRequest request;
    request.method = posted.empty() ? "GET" : "POST";
    request.url = *url;
    request.headers.add("Content-Type", "application/json");
    request.body = posted;
    return request;
}

void Stage::post(const std::string& node, const std::string& path, const std::string& posted)
{
    if (auto request = requestTo(node, path, posted))
        m_posts.push_back(m_client.send(std::move(*request), [](const Result<http::Response>& /*answer*/) {}));
}

Result<std::string> Stage::ask(const std::string& node, const std::string& path, const std::string& posted)
{
    auto request = requestTo(node, path, posted);
    HALAB_TRY(request);
    const Duration patience = 2 * request->timeout;
    std::optional<Result<http::Response>> answer;
    const Call call = m_client.send(std::move(*request), [&](Result<http::Response> got) { answer = std::move(got); });
    if (!m_world->runUntil([&] { return answer.has_value(); }, patience))
        return fail(ErrorKind::Network, node + " does not answer");
    HALAB_TRY(*answer);
    if ((*answer)->status != 200)
        return fail(ErrorKind::Network, node + " answers with status " + std::to_string((*answer)->status));
    return std::move((*answer)->body);
}

} // namespace halab::lab
