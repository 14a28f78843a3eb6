#include "cluster/nodes/release.h"

#include <string_view>

namespace halab::lab {

namespace {

constexpr std::string_view likeFlagPrefix = "--like=";

/// Returns the value of the node's --like flag, which selects the release to emulate. If the flag is repeated, the last
/// value wins, as it does in the servers.
std::string_view likeFlagValue(const NodeSpec& node)
{
    std::string_view like;
    for (const std::string& argument : node.arguments)
        if (argument.starts_with(likeFlagPrefix))
            like = std::string_view(argument).substr(likeFlagPrefix.size());
    return like;
}

} // namespace

const prometheus::Traits& prometheusReleaseOf(const NodeSpec& node)
{
    return prometheus::releaseFor(likeFlagValue(node));
}

const alertmanager::Traits& alertmanagerReleaseOf(const NodeSpec& node)
{
    return alertmanager::releaseFor(likeFlagValue(node));
}

std::string workshopReleaseFlag(NodeKind kind)
{
    const auto name = kind == NodeKind::Alertmanager ? alertmanager::newestVerifiedRelease().name
                                                     : prometheus::newestVerifiedRelease().name;
    return std::string(likeFlagPrefix).append(name);
}

} // namespace halab::lab
