#include "settings/static_targets.h"

#include "base/url.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace halab::deploy {

namespace {

/// Returns the labels of a target's series, given its `labels` after relabelling.
model::Labels seriesLabelsOf(const model::Labels& labels, bool addsDefaultPort)
{
    std::string instance(labels.get("__address__"));
    if (addsDefaultPort && !splitHostPort(instance))
        instance += labels.get("__scheme__") == "https" ? ":443" : ":80";
    std::vector<model::Labels::Pair> pairs{{"instance", instance}};
    for (const auto& [name, value] : labels)
        if (!name.starts_with("__"))
            pairs.emplace_back(name, value);
    return model::Labels::from(std::move(pairs)); // for a duplicate name, the last value wins
}

std::string requestOf(const model::Labels& labels)
{
    std::string out;
    for (const auto& [name, value] : labels)
        if (name == "__address__" || name == "__scheme__" || name == "__metrics_path__" || name.starts_with("__param_"))
            out += std::string(name) + '=' + std::string(value) + '\n';
    return out;
}

} // namespace

std::vector<StaticTarget> listStaticTargets(
    const std::vector<ScrapeJob>& jobs, bool addsDefaultPort, const ServerLookup& findServer)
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
                if (model::Labels kept = labels; prometheus::relabel(kept, rules))
                    out.push_back({.position = {job.name.value, i, k},
                        .address = group.addresses[k],
                        .labels = seriesLabelsOf(kept, addsDefaultPort),
                        .metricRelabelling = metricRules,
                        .scrapedAddress = std::string(kept.get("__address__")),
                        .request = requestOf(kept),
                        .program = identifyProgram({.job = job.name.value,
                                                       .address = kept.get("__address__"),
                                                       .path = job.metricsPath,
                                                       .declaredExporter = labels.get(exporterLabel),
                                                       .isProbe = job.exporterAddress.has_value()},
                            findServer)});
            }
        }
    }
    return out;
}

std::vector<LocatedTarget> locateStaticTargets(const ScrapeJob& job)
{
    std::map<std::string_view, const SourceValue*> sources;
    for (const SourceValue& source : job.targets.staticTargets)
        if (source.known)
            sources.emplace(source.value, &source);
    std::vector<LocatedTarget> out;
    for (StaticTarget& target : listStaticTargets({job}))
        if (const auto source = sources.find(target.address); source != sources.end())
            out.push_back({std::move(target), source->second->location});
    return out;
}

std::vector<TargetClass> classifyTargets(const std::vector<StaticTarget>& targets, std::vector<model::Matcher> matchers)
{
    std::erase_if(matchers, [](const model::Matcher& matcher) { return matcher.name() != "instance"; });
    std::vector<TargetClass> out;
    std::map<std::pair<std::string, model::Labels>, std::size_t> indexByKey;
    for (const StaticTarget& target : targets) {
        std::string results;
        for (const model::Matcher& matcher : matchers)
            results += matcher.matches(target.labels) ? '1' : '0';
        std::pair key(std::get<std::string>(target.position), target.labels);
        key.second.set("instance", results);
        const auto [entry, isNew] = indexByKey.try_emplace(key, out.size());
        if (isNew)
            out.push_back({.job = key.first, .labels = target.labels});
        out[entry->second].addresses.push_back(target.address);
        out[entry->second].programs.insert(target.program);
    }
    return out;
}

bool areTargetLabelsKnown(const PrometheusSetup& setup)
{
    const auto onlyFilters = [](const prometheus::RelabelConfig& rule) {
        return rule.action == prometheus::RelabelAction::Keep || rule.action == prometheus::RelabelAction::Drop;
    };
    return setup.areJobsKnown && !setup.jobs.empty() && std::ranges::all_of(setup.jobs, [&](const ScrapeJob& job) {
        return job.name.known && job.targets.discoveryKeys.empty() && !job.honorsLabels && job.relabelling &&
            job.metricRelabelling && std::ranges::all_of(*job.metricRelabelling, onlyFilters);
    });
}

} // namespace halab::deploy
