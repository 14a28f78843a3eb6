#pragma once

// Lets a lab see the requests that programs outside it, such as a browser or amtool, send to its nodes.

#include "host/http/message.h"
#include "host/network.h"

#include <functional>
#include <optional>
#include <string>

namespace halab::http {

/// Called with the node's name before the node gets the request. A returned response answers it in place of the node.
using OutsideHandler = std::function<std::optional<Response>(const std::string& node, const Request&)>;

/// The optional interface of a Network that programs outside its world can reach. All its hosts share one handler.
class OutsideGateway {
public:
    virtual ~OutsideGateway() = default;
    virtual OutsideHandler& outsideHandler() = 0;
};

/// Sets the handler for the world of `network`. Has no effect in a simulation, which has no outside.
inline void setOutsideHandler(Network& network, OutsideHandler handler)
{
    if (auto* gateway = dynamic_cast<OutsideGateway*>(&network))
        gateway->outsideHandler() = std::move(handler);
}

/// Returns the handler for the world of `network`, or nullptr if it has none.
inline const OutsideHandler* findOutsideHandler(Network& network)
{
    auto* gateway = dynamic_cast<OutsideGateway*>(&network);
    return gateway != nullptr && gateway->outsideHandler() ? &gateway->outsideHandler() : nullptr;
}

} // namespace halab::http
