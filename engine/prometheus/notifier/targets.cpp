#include "prometheus/notifier/targets.h"

#include "base/gotext.h"

#include <optional>
#include <set>

namespace halab::prometheus {

namespace {

std::string alertsPath(const AlertmanagerConfig& config)
{
    std::string path = config.pathPrefix;
    while (!path.empty() && path.back() == '/')
        path.pop_back();
    if (!path.empty() && path.front() != '/')
        path.insert(0, "/");
    return path + "/api/" + config.apiVersion + "/alerts";
}

/// Builds the target for one address. If relabelling drops it, returns std::nullopt and sets `droppedUrl`.
Result<std::optional<AlertmanagerTarget>> makeTarget(
    const AlertmanagerConfig& config, const TargetGroup& group, const std::string& address, std::string& dropped)
{
    model::Labels labels = group.labels;
    labels.set("__address__", address);
    labels.set("__scheme__", config.scheme);
    labels.set("__alerts_path__", alertsPath(config));
    const auto urlOf = [](const model::Labels& from) {
        return std::string(from.get("__scheme__")) + "://" + std::string(from.get("__address__")) +
            std::string(from.get("__alerts_path__"));
    };
    const std::string before = urlOf(labels);
    if (!relabel(labels, config.relabelConfigs)) {
        dropped = before;
        return std::optional<AlertmanagerTarget>{};
    }
    const std::string_view place = labels.get("__address__");
    if (place.empty())
        return fail(ErrorKind::InvalidInput, "no address");
    if (place.find('/') != std::string_view::npos)
        return fail(ErrorKind::InvalidInput, goQuote(place) + " is not a valid hostname");
    return placeUrl("POST", labels.get("__scheme__"), place, std::string(labels.get("__alerts_path__")), {});
}

} // namespace

FoundAlertmanagers findAlertmanagers(const AlertmanagerConfig& config, const std::vector<TargetGroup>& groups)
{
    FoundAlertmanagers found;
    std::set<std::string> seen;
    for (const TargetGroup& group : groups) {
        for (const std::string& address : group.targets) {
            std::string dropped;
            auto target = makeTarget(config, group, address, dropped);
            if (!target)
                found.faults.push_back(target.error());
            else if (!*target)
                found.dropped.push_back(dropped);
            else if (seen.insert((*target)->text).second)
                found.targets.push_back(**target);
        }
    }
    return found;
}

} // namespace halab::prometheus
