#include "alertmanager/notify/route_labels.h"

#include "base/gotext.h"

#include <map>

namespace halab::alertmanager {

Annotations renderRouteLabels(
    const Templates& templates, const MessageContext& context, const Alerts& alerts, Time now, Tracer* log)
{
    constexpr int referenceDepthMax = 20; // Longest chain of labels that refer to each other.
    const auto data = templateData(context, alerts, now, templates.traits());
    std::map<std::string, Result<std::string>> cache;
    int depth = 0;
    Templates::RouteLabel render;
    render = [&](const std::string& name) -> Result<std::string> {
        const auto source = context.routeLabels.find(name);
        if (source == context.routeLabels.end())
            return std::string();
        if (depth == referenceDepthMax)
            return fail(ErrorKind::Limit,
                "route labels refer to each other more than " + std::to_string(referenceDepthMax) + " deep");
        // A label that refers back to this one while it is being rendered gets this error.
        const auto [entry, isNew] = cache.try_emplace(
            name, fail(ErrorKind::InvalidInput, "route label " + goQuote(name) + " refers to itself"));
        if (isNew) {
            ++depth;
            entry->second = templates.routeLabel(source->second, data, render);
            --depth;
        }
        return entry->second;
    };
    Annotations rendered;
    for (const auto& [name, text] : context.routeLabels)
        if (auto value = render(name))
            rendered.emplace(name, std::move(*value));
        else if (log != nullptr)
            log->log("error", "dispatcher", "failed to render route label",
                {{"aggrGroup", context.groupKey}, {"label", name}, {"value", text}, {"err", value.error().message}});
    return rendered;
}

} // namespace halab::alertmanager
