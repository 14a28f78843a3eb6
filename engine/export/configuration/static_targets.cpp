#include "export/configuration/static_targets.h"

#include "deploy/prometheus_setup.h"
#include "export/targets/yaml_nodes.h"
#include "lint/server_facts.h"

#include <optional>

namespace halab::exports {

namespace {

/// Returns the labels of a target's series, or std::nullopt if relabelling drops the target.
std::optional<model::Labels> relabelTarget(
    model::Labels labels, const prometheus::RelabelConfigs& rules, bool addsDefaultPort)
{
    if (!prometheus::relabel(labels, rules))
        return std::nullopt;
    std::string instance(labels.get("__address__"));
    if (addsDefaultPort && lint::parseHostAndPort(instance).port == 0)
        instance += labels.get("__scheme__") == "https" ? ":443" : ":80";
    std::vector<model::Labels::Pair> pairs{{"instance", instance}};
    for (const auto& [name, value] : labels)
        if (!name.starts_with("__"))
            pairs.emplace_back(name, value);
    return model::Labels::from(std::move(pairs)); // for a duplicate name, the last value wins
}

} // namespace

std::vector<StaticTarget> listStaticTargets(const yaml::Node& configuration, bool addsDefaultPort)
{
    std::vector<StaticTarget> out;
    for (const yaml::Node& job : deploy::itemsOf(deploy::memberOf(&configuration, "scrape_configs"))) {
        const auto rules = deploy::readRelabelling(deploy::memberOf(&job, "relabel_configs"));
        const auto metricRules = std::make_shared<const prometheus::RelabelConfigs>(
            deploy::readRelabelling(deploy::memberOf(&job, "metric_relabel_configs"))
                .value_or(prometheus::RelabelConfigs()));
        const std::string name = memberText(&job, "job_name"), scheme = memberText(&job, "scheme");
        const auto& groups = deploy::itemsOf(deploy::memberOf(&job, "static_configs"));
        for (std::size_t i = 0; rules && !name.empty() && i < groups.size(); ++i) {
            model::Labels labels{
                {"__scheme__", scheme.empty() ? "http" : scheme}, {"__metrics_path__", "/metrics"}, {"job", name}};
            for (const auto& [label, value] : deploy::stringMapOf(deploy::memberOf(&groups[i], "labels")))
                labels.set(label, value);
            const auto& targets = deploy::itemsOf(deploy::memberOf(&groups[i], "targets"));
            for (std::size_t k = 0; k < targets.size(); ++k) {
                labels.set("__address__", targets[k].scalar);
                if (auto kept = relabelTarget(labels, *rules, addsDefaultPort))
                    out.push_back({{name, i, k}, targets[k].scalar, std::move(*kept), metricRules});
            }
        }
    }
    return out;
}

} // namespace halab::exports
