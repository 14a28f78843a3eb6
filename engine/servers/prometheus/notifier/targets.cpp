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
    const AlertmanagerConfig& config, const TargetGroup& group, const std::string& address, std::string& droppedUrl)
{
    model::Labels labels = group.labels;
    labels.set("__address__", address);
    labels.set("__scheme__", config.scheme);
    labels.set("__alerts_path__", alertsPath(config));
    const auto urlOf = [](const model::Labels& from) {
        return std::string(from.get("__scheme__")) + "://" + std::string(from.get("__address__")) +
            std::string(from.get("__alerts_path__"));
    };
    const std::string originalUrl = urlOf(labels);
    if (!relabel(labels, config.relabelConfigs)) {
        droppedUrl = originalUrl;
        return std::optional<AlertmanagerTarget>{};
    }
    const std::string_view finalAddress = labels.get("__address__");
    if (finalAddress.empty())
        return fail(ErrorKind::InvalidInput, "no address");
    if (finalAddress.contains('/'))
        return fail(ErrorKind::InvalidInput, goQuote(finalAddress) + " is not a valid hostname");
    return makeTargetUrl(
        "POST", labels.get("__scheme__"), finalAddress, std::string(labels.get("__alerts_path__")), {});
}

} // namespace

DiscoveredAlertmanagers findAlertmanagers(const AlertmanagerConfig& config, const std::vector<TargetGroup>& groups)
{
    DiscoveredAlertmanagers found;
    std::set<std::string> seen;
    for (const TargetGroup& group : groups) {
        for (const std::string& address : group.targets) {
            std::string droppedUrl;
            auto target = makeTarget(config, group, address, droppedUrl);
            if (!target)
                found.errors.push_back(target.error());
            else if (!*target)
                found.dropped.push_back(droppedUrl);
            else if (seen.insert((*target)->text).second)
                found.targets.push_back(**target);
        }
    }
    return found;
}

} // namespace halab::prometheus
