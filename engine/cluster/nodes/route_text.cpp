#include "cluster/nodes/route_text.h"

#include "alertmanager/config/matcher_parser.h"
#include "base/i18n.h"
#include "base/ranges.h"
#include "base/text.h"

namespace halab::lab {

namespace {

/// Appends a text for each route at or below `route` that names one of `receivers`. `path` has the ancestors' matchers.
void collectRouteTexts(const yaml::Node& route, const std::vector<std::string>& receivers,
    std::vector<std::string> path, std::vector<std::string>& out)
{
    for (const model::Matcher& matcher : matchersOfRoute(route))
        path.push_back(matcher.name() + std::string(model::matcherOperator(matcher.type())) + matcher.value());
    if (const auto* receiver = route.find("receiver"); receiver && containsValue(receivers, receiver->scalar)) {
        const auto* continues = route.find("continue");
        const std::string text = !path.empty()         ? joined(path)
            : continues && continues->scalar == "true" ? I18n::tr("all alerts")
                                                       : I18n::tr("everything else");
        if (!containsValue(out, text))
            out.push_back(text);
    }
    if (const auto* children = route.find("routes"))
        for (const yaml::Node& child : children->items)
            collectRouteTexts(child, receivers, path, out);
}

} // namespace

std::vector<model::Matcher> matchersOfRoute(const yaml::Node& route)
{
    using Type = model::Matcher::Type;
    std::vector<model::Matcher> out;
    for (const auto& [key, value] : route.members) {
        if (key.scalar == "matchers")
            for (const yaml::Node& item : value.items)
                if (const auto parsed = alertmanager::parseMatchers(item.scalar))
                    out.insert(out.end(), parsed->begin(), parsed->end());
        if (key.scalar != "match" && key.scalar != "match_re")
            continue;
        for (const auto& [name, text] : value.members)
            if (auto made =
                    model::Matcher::make(key.scalar == "match" ? Type::Equal : Type::Regex, name.scalar, text.scalar))
                out.push_back(std::move(*made));
    }
    return out;
}

std::string describeRoutesTo(const yaml::Node& config, const std::vector<std::string>& receivers)
{
    const auto* root = config.find("route");
    const auto* children = root ? root->find("routes") : nullptr;
    std::vector<std::string> texts;
    if (children && !children->items.empty())
        collectRouteTexts(*root, receivers, {}, texts);
    return texts.size() > 1 ? formatText(I18n::tr("%1 routes"), {std::to_string(texts.size())}) : joined(texts);
}

} // namespace halab::lab
