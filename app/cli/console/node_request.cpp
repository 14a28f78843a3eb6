#include "cli/console/node_request.h"

#include "cli/console/command_set.h"
#include "common/node_state/state_texts.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::app {

Result<http::Response> requestAndWait(lab::Session& session, const std::string& node, http::Request request)
{
    constexpr std::chrono::seconds timeout{3};
    std::optional<Result<http::Response>> response;
    const auto id = session.request(
        node, std::move(request), timeout, [&](Result<http::Response> result) { response = std::move(result); });
    auto& world = session.world();
    const bool isSimulated = world.kind() == "simulated";
    // Real sockets also work in a paused lab, but the request's timeout does not run then.
    const QDeadlineTimer deadline(2 * timeout);
    bool isPaused = false;
    while (!response && (isSimulated || !deadline.hasExpired())) {
        if (isSimulated && world.speed() <= 0) {
            isPaused = true;
            world.setSpeed(1);
        }
        world.runUntil([&] { return response || (isSimulated ? world.speed() <= 0 : deadline.hasExpired()); }, timeout);
    }
    if (isPaused)
        world.setSpeed(0);
    if (response && *response)
        return *response;
    session.cancelRequest(id);
    if (session.exercise().incident)
        session.opened(node + "/process"); // as an operator would now ask systemctl
    const auto nodes = session.snapshot().nodes;
    const auto view = std::ranges::find(nodes, node, &lab::NodeView::name);
    const bool isAway = view != nodes.end() && (isProcessDown(*view) || view->state == lab::NodeState::Paused);
    const auto reason = isAway ? view->stateText : response ? response->error().message : "timeout";
    return rejectCommand(node + " does not answer: " + reason + '.');
}

Result<http::Response> fetchPage(lab::Session& session, const std::string& node, const std::string& target)
{
    http::Request request;
    const auto queryStart = target.find('?');
    request.path = target.substr(0, queryStart);
    request.query = queryStart == std::string::npos ? std::string() : target.substr(queryStart + 1);
    return requestAndWait(session, node, std::move(request));
}

Result<json::Value> fetchJson(lab::Session& session, const std::string& node, const std::string& target)
{
    constexpr std::size_t quotedBytesMax = 200;
    const auto response = fetchPage(session, node, target);
    HALAB_TRY(response);
    auto body = json::parse(response->body);
    if (!body)
        return rejectCommand(
            node + " answers " + std::to_string(response->status) + ": " + response->body.substr(0, quotedBytesMax));
    return body;
}

} // namespace halab::app
