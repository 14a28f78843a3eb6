#include "cluster/nodes/release.h"

#include <string_view>

namespace halab::lab {

namespace release_detail {

constexpr std::string_view flag = "--like=";

/// Returns the value of the last --like flag, which wins as it does in the programs.
std::string_view likeOf(const NodeSpec& node)
{
    std::string_view like;
    for (const std::string& argument : node.arguments)
        if (argument.starts_with(flag))
            like = std::string_view(argument).substr(flag.size());
    return like;
}

} // namespace release_detail

const prometheus::Traits& prometheusReleaseOf(const NodeSpec& node)
{
    return prometheus::releaseFor(release_detail::likeOf(node));
}

const alertmanager::Traits& alertmanagerReleaseOf(const NodeSpec& node)
{
    return alertmanager::releaseFor(release_detail::likeOf(node));
}

std::string workshopLike(NodeKind kind)
{
    const auto name = kind == NodeKind::Alertmanager ? alertmanager::newestComparedRelease().name
                                                     : prometheus::newestComparedRelease().name;
    return std::string(release_detail::flag).append(name);
}

} // namespace halab::lab
