#include "settings/static_targets.h"

#include "base/url.h"

#include <optional>

namespace halab::deploy {

namespace {

/// Returns the labels of a target's series, or std::nullopt if relabelling drops the target.
std::optional<model::Labels> relabelTarget(
    model::Labels labels, const prometheus::RelabelConfigs& rules, bool addsDefaultPort)
{
    if (!prometheus::relabel(labels, rules))
        return std::nullopt;
    std::string instance(labels.get("__address__"));
    if (addsDefaultPort && !splitHostPort(instance))
        instance += labels.get("__scheme__") == "https" ? ":443" : ":80";
    std::vector<model::Labels::Pair> pairs{{"instance", instance}};
    for (const auto& [name, value] : labels)
        if (!name.starts_with("__"))
            pairs.emplace_back(name, value);
    return model::Labels::from(std::move(pairs)); // for a duplicate name, the last value wins
}

} // namespace

std::vector<StaticTarget> listStaticTargets(const std::vector<ScrapeJob>& jobs, bool addsDefaultPort)
{
    std::vector<StaticTarget> out;
    for (const ScrapeJob& job : jobs) {
        if (!job.relabelling || job.name.value.empty())
            continue;
        const prometheus::RelabelConfigs& rules = *job.relabelling;
        const auto metricRules = std::make_shared<const prometheus::RelabelConfigs>(
            job.metricRelabelling.value_or(prometheus::RelabelConfigs()));
        for (std::size_t i = 0; i < job.staticGroups.size(); ++i) {
            const StaticGroup& group = job.staticGroups[i];
            model::Labels labels{{"__scheme__", job.scheme}, {"__metrics_path__", "/metrics"}, {"job", job.name.value}};
            for (const auto& [label, value] : group.labels)
                labels.set(label, value);
            for (std::size_t k = 0; k < group.addresses.size(); ++k) {
                labels.set("__address__", group.addresses[k]);
                if (auto kept = relabelTarget(labels, rules, addsDefaultPort))
                    out.push_back({{job.name.value, i, k}, group.addresses[k], std::move(*kept), metricRules});
            }
        }
    }
    return out;
}

} // namespace halab::deploy
