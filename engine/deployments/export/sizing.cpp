// Chooses the resources, the volume and the environment variables of the exported servers.

#include "base/durations.h"
#include "base/edit/yaml_nodes.h"
#include "base/shell_quote.h"
#include "export/plan.h"
#include "export/targets/writers.h"
#include "prometheus/config/config.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace halab::exports {

namespace {

/// The variables that the programs or the Go runtime read, and that mean the same on every platform.
constexpr auto portableVariables = std::to_array<std::string_view>({"AWS_REGION", "GODEBUG", "GOGC", "GOMAXPROCS",
    "GOMEMLIMIT", "HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY", "TZ", "http_proxy", "https_proxy", "no_proxy"});

void keepLargerQuantity(std::string& quantity, const std::string& candidate)
{
    if (deploy::parseQuantity(candidate) > deploy::parseQuantity(quantity))
        quantity = candidate;
}

/// Adds the requests that the user has not set. Invents no limit, because one that is too low kills all replicas.
void addDefaultRequests(ServerGroup& group)
{
    const auto add = [&](const std::string& resource, const std::string& request) {
        const auto limit = group.resources.find("limits." + resource);
        const bool exceedsLimit =
            limit != group.resources.end() && deploy::parseQuantity(request) > deploy::parseQuantity(limit->second);
        group.resources.try_emplace("requests." + resource, exceedsLimit ? limit->second : request);
    };
    add("cpu", group.kind == deploy::ServerKind::Prometheus ? "100m" : "10m");
    add("memory", group.kind == deploy::ServerKind::Prometheus ? "512Mi" : "64Mi");
}

/// Makes the volume and the retention size fit each other. Compaction needs a fifth of the volume.
void sizePrometheusVolume(ServerGroup& group)
{
    constexpr double gibibyte = 0x1p30, usableShare = 0.8;
    constexpr double defaultGibibytes = 20, guessedGibibytesMax = 1000, defaultRetentionSeconds = 15 * 24 * 3600;
    const auto inGibibytes = [](double count) { return std::to_string(std::llround(std::ceil(count))) + "Gi"; };
    const std::string size = group.flagValue("storage.tsdb.retention.size", "");
    if (const auto bytes = static_cast<double>(prometheus::parseByteSize(size).value_or(0)); bytes > 0) {
        if (deploy::parseQuantity(group.volumeSize) <= bytes)
            group.volumeSize = inGibibytes(bytes / gibibyte / usableShare);
        return;
    }
    if (!group.volumeSize.empty())
        return; // the user has sized it for the retention time
    const std::string time = retentionTime(group);
    const std::chrono::duration<double> retention = parseDuration(time).value_or(Duration{});
    const double guess = std::clamp(
        defaultGibibytes * retention.count() / defaultRetentionSeconds, defaultGibibytes, guessedGibibytesMax);
    group.volumeSize = inGibibytes(guess);
    std::erase_if(
        group.arguments, [](const std::string& argument) { return argument.starts_with("--storage.tsdb.retention."); });
    group.arguments.push_back("--storage.tsdb.retention.time=" + time);
    group.arguments.push_back(
        "--storage.tsdb.retention.size=" + std::to_string(std::llround(guess * usableShare)) + "GB");
}

} // namespace

void planSizing(ExportPlan& plan, ServerGroup& group)
{
    for (const PlannedServer& member : group.members) {
        if (member.server == nullptr)
            continue;
        for (const auto& [key, quantity] : member.server->platform.resources)
            keepLargerQuantity(group.resources[key], quantity);
        keepLargerQuantity(group.volumeSize, member.server->storage.claimSize);
        if (group.storageClass.empty() && !deploy::isTemplate(member.server->storage.storageClass))
            group.storageClass = member.server->storage.storageClass;
        for (const auto& [name, variable] : member.server->environment)
            if (const std::string& value = variable.value; std::ranges::contains(portableVariables, name) &&
                variable.known && quotedForShell(value) == value &&
                plan.redactor.redactValue(member.name, name, value) == value)
                group.environment.try_emplace(name, value);
    }
    if (!plan.platform.isKubernetes)
        return;
    addDefaultRequests(group);
    if (group.kind == deploy::ServerKind::Prometheus)
        sizePrometheusVolume(group);
    else if (group.volumeSize.empty())
        group.volumeSize = "1Gi";
}

std::string kubernetesResourcesYaml(const ServerGroup& group, std::size_t indent)
{
    std::string out = "resources:\n";
    for (const std::string section : {"requests", "limits"}) {
        std::string members;
        for (const auto& [key, quantity] : group.resources)
            if (key.starts_with(section))
                members +=
                    (members.empty() ? "" : ", ") + key.substr(section.size() + 1) + ": " + quotedForYaml(quantity);
        if (!members.empty())
            out += "  " + section + ": {" + members + "}\n";
    }
    return yaml::indentedText(out, indent);
}

std::string claimSpecYaml(const ServerGroup& group, std::size_t indent)
{
    return yaml::indentedText(
        (group.storageClass.empty() ? "" : "storageClassName: " + quotedForYaml(group.storageClass) + "\n") +
            "resources:\n  requests: {storage: " + group.volumeSize + "}\n",
        indent);
}

std::string formatResourceLines(const ServerGroup& group, const ResourceLineTemplates& templates)
{
    std::string out;
    const auto addMemory = [&](const std::string& key, std::string_view line) {
        if (const auto found = group.resources.find(key); found != group.resources.end())
            out += fillPlaceholders(line, {{"SIZE", found->second.substr(0, found->second.find('i'))}});
    };
    addMemory("limits.memory", templates.memoryLimit);
    addMemory("requests.memory", templates.memoryRequest);
    if (const auto cpu = group.resources.find("limits.cpu"); cpu != group.resources.end()) {
        const auto percent = std::max(std::llround(deploy::parseQuantity(cpu->second).value_or(1) * 100), 1LL);
        out += fillPlaceholders(templates.cpuLimit,
            {{"PERCENT", std::to_string(percent)},
                {"CORES", std::to_string(percent / 100) + "." + std::to_string(100 + percent % 100).substr(1)}});
    }
    return out;
}

std::string formatEnvironment(const ServerGroup& group, std::string_view lineTemplate)
{
    std::string out;
    for (const auto& [name, value] : group.environment)
        out += fillPlaceholders(lineTemplate, {{"K", name}, {"V", value}});
    return out;
}

} // namespace halab::exports
