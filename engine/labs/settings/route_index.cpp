#include "settings/route_index.h"

#include "alertmanager/dispatch/route.h"

#include <algorithm>

namespace halab::deploy {

namespace {

/// Converts `route` for the Alertmanager's own router, and lists the converted routes in `byIndex`, by Route::index().
/// A route with unknown matchers is made to match every alert, so that the caller can detect when an alert reaches it.
/// Routes that cannot match `labels` are left out, because building them is slow.
alertmanager::RouteConfig toRouterConfig(const DeployedRoute& route, const model::Labels& labels,
    const RouteIndex* index, std::vector<const DeployedRoute*>& byIndex)
{
    byIndex.push_back(&route);
    alertmanager::RouteConfig config;
    if (!route.areMatchersKnown)
        return config;
    config.matchers = route.matchers;
    config.continues = route.continues;
    const auto addIfMatching = [&](const DeployedRoute& child) {
        if (!child.areMatchersKnown || model::matchesAll(child.matchers, labels))
            config.routes.push_back(toRouterConfig(child, labels, index, byIndex));
    };
    if (index == nullptr)
        std::ranges::for_each(route.routes, addIfMatching);
    else
        for (const DeployedRoute* child : index->findCandidates(route, labels))
            addIfMatching(*child);
    return config;
}

} // namespace

RouteIndex::RouteIndex(const DeployedRoute& root)
    : m_root(&root)
{
    for (const DeployedRoute* parent : root.flattened()) {
        Children& children = m_children[parent];
        for (const DeployedRoute& child : parent->routes) {
            const auto equality = std::ranges::find(child.matchers, model::Matcher::Type::Equal, &model::Matcher::type);
            const bool isIndexed = child.areMatchersKnown && equality != child.matchers.end();
            (isIndexed ? children.byLabel[equality->name()][equality->value()] : children.others).push_back(&child);
        }
    }
}

std::vector<const DeployedRoute*> RouteIndex::findCandidates(const DeployedRoute& parent, const model::Labels& labels,
    const std::function<bool(const std::string&)>& isKnown) const
{
    const Children& children = m_children.at(&parent);
    RouteList out = children.others;
    for (const auto& [name, byValue] : children.byLabel) {
        auto [first, last] = byValue.equal_range(labels.get(name));
        if (isKnown && !isKnown(name)) {
            first = byValue.begin();
            last = byValue.end();
        }
        for (; first != last; ++first)
            out.append_range(first->second);
    }
    std::ranges::sort(out);
    return out;
}

std::vector<const DeployedRoute*> RouteIndex::match(const model::Labels& labels) const
{
    return matchRoutes(*m_root, labels, this);
}

std::vector<const DeployedRoute*> matchRoutes(
    const DeployedRoute& root, const model::Labels& labels, const RouteIndex* index)
{
    std::vector<const DeployedRoute*> byIndex, matched;
    const auto router = alertmanager::Route::build(toRouterConfig(root, labels, index, byIndex));
    for (const alertmanager::Route* match : router->match(labels))
        matched.push_back(byIndex[static_cast<std::size_t>(match->index())]);
    return std::ranges::all_of(matched, &DeployedRoute::areMatchersKnown) ? matched
                                                                          : std::vector<const DeployedRoute*>();
}

} // namespace halab::deploy
