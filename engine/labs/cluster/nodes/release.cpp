#include "cluster/nodes/release.h"

#include <string_view>

namespace halab::lab {

namespace {

constexpr std::string_view likeFlagPrefix = "--like=";

} // namespace

std::string_view likeFlagValue(const std::vector<std::string>& arguments)
{
    std::string_view like;
    for (const std::string& argument : arguments)
        if (argument.starts_with(likeFlagPrefix))
            like = std::string_view(argument).substr(likeFlagPrefix.size());
    return like;
}

const prometheus::Traits& prometheusReleaseOf(const NodeSpec& node)
{
    return prometheus::releaseFor(likeFlagValue(node.arguments));
}

const alertmanager::Traits& alertmanagerReleaseOf(const NodeSpec& node)
{
    return alertmanager::releaseFor(likeFlagValue(node.arguments));
}

std::string releaseNameOf(NodeKind kind, const std::vector<std::string>& arguments)
{
    const auto like = likeFlagValue(arguments);
    if (kind == NodeKind::Alertmanager)
        return std::string(alertmanager::releaseFor(like).name);
    return kind == NodeKind::Prometheus ? std::string(prometheus::releaseFor(like).name) : std::string();
}

std::string workshopReleaseFlag(NodeKind kind)
{
    const auto name = kind == NodeKind::Alertmanager ? alertmanager::newestVerifiedRelease().name
                                                     : prometheus::newestVerifiedRelease().name;
    return std::string(likeFlagPrefix).append(name);
}

} // namespace halab::lab
