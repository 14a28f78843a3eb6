#include "cluster/nodes/route_text.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/text.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Appends a text for each route at or below `route` that names one of `receivers`. `path` has the ancestors' matchers.
void collectRouteTexts(const deploy::DeployedRoute& route, const std::vector<std::string>& receivers,
    std::vector<std::string> path, std::vector<std::string>& out)
{
    for (const model::Matcher& matcher : route.writtenMatchers())
        path.push_back(matcher.name() + std::string(model::matcherOperator(matcher.type())) + matcher.value());
    if (!route.inheritsReceiver && std::ranges::contains(receivers, route.receiver.value)) {
        const std::string text = !path.empty() ? joined(path)
            : route.continues                  ? I18n::tr("all alerts")
                                               : I18n::tr("everything else");
        appendUnique(out, text);
    }
    for (const deploy::DeployedRoute& child : route.routes)
        collectRouteTexts(child, receivers, path, out);
}

} // namespace

std::string describeRoutesTo(const deploy::DeployedRoute& root, const std::vector<std::string>& receivers)
{
    std::vector<std::string> texts;
    if (!root.routes.empty())
        collectRouteTexts(root, receivers, {}, texts);
    return texts.size() > 1 ? formatText(I18n::tr("%1 routes"), {std::to_string(texts.size())}) : joined(texts);
}

} // namespace halab::lab
