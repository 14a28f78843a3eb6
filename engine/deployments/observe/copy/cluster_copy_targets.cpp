// Rewrites prometheus.yml so that a cluster copy has the same Alertmanagers and scrape targets as the real server.
// Addresses that the real server cannot reach are unreachable in the copy, too.

#include "base/i18n.h"
#include "base/text.h"
#include "base/url.h"
#include "base/yaml.h"
#include "convert/cluster_nodes.h"
#include "convert/server_node.h"
#include "observe/address.h"
#include "observe/connection_health.h"
#include "observe/copy/cluster_copy_config.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::observe {

namespace {

using edit::YamlEditor;
using Lines = std::vector<std::string>;

/// Maximum number of targets per job that are copied into a lab. This is enough to show how a job behaves.
constexpr std::size_t targetsPerJobMax = 30;

std::string formatEndpoint(const Url& url)
{
    return Endpoint{.host = url.host, .port = url.portOrDefault()}.toString();
}

/// Returns "host:port" with a host suffix that makes it unreachable in a lab.
std::string unreachableEndpoint(const Url& url)
{
    std::string host = url.host;
    std::ranges::replace(host, ':', '-');
    return host + std::string(convert::unreachableHostSuffix) + ":" + std::to_string(url.portOrDefault());
}

/// Returns true if the YAML key of `member` is a `*_sd_configs` key or `relabel_configs`. With either key, the actual
/// targets can differ from the targets listed in `static_configs`.
bool isDiscoveryOrRelabelling(const yaml::Member& member)
{
    return member.key.scalar.ends_with("_sd_configs") || member.key.scalar == "relabel_configs";
}

Status replaceWithStaticConfigs(YamlEditor& entry, const Lines& staticConfigs)
{
    for (const yaml::Member& member : std::vector(entry.root().members))
        if (isDiscoveryOrRelabelling(member) || member.key.scalar == "static_configs")
            HALAB_TRY(entry.removeMember({member.key.scalar}));
    return entry.addMembers({}, joined(staticConfigs, "\n"), {});
}

/// Returns the targets in the `static_configs` of `entry`, keyed by their YAML path within it. Returns an empty map if
/// the entry uses service discovery or relabel_configs.
std::map<edit::YamlPath, std::string> staticTargets(const yaml::Node& entry)
{
    std::map<edit::YamlPath, std::string> targets;
    if (std::ranges::any_of(entry.members, isDiscoveryOrRelabelling))
        return targets;
    const auto& groups = yaml::itemsOf(yaml::memberOf(&entry, "static_configs"));
    for (std::size_t group = 0; group < groups.size(); ++group) {
        const auto& items = yaml::itemsOf(yaml::memberOf(&groups[group], "targets"));
        for (std::size_t i = 0; i < items.size(); ++i)
            targets[{"static_configs", std::to_string(group), "targets", std::to_string(i)}] = items[i].scalar;
    }
    return targets;
}

/// Returns an iterator to the element of `addresses` that matches the static target `value`, or end() if there is no
/// match.
auto findTargetAddress(const std::string& value, const std::vector<ServerAddress>& addresses)
{
    return std::ranges::find_if(addresses, [&](const ServerAddress& address) {
        return value == formatEndpoint(address.url) ||
            (value == address.host() && (address.url.portOrDefault() == 80 || address.url.portOrDefault() == 443));
    });
}

/// Replaces Alertmanager discovery in `file` with the discovered addresses, and makes the failing ones unreachable.
Status setAlertmanagers(
    YamlEditor& file, const PrometheusFacts& facts, const std::string& name, convert::ClusterNotes& notes)
{
    const edit::YamlPath list{"alerting", "alertmanagers"};
    std::vector<ServerAddress> found, failing;
    for (const std::string& url : facts.alertmanagers)
        if (const auto address = parseServerAddress(url)) {
            found.push_back(*address);
            if (!failsToSendAlertsTo(facts, url))
                continue;
            failing.push_back(*address);
            notes.emplace_back(
                formatText(I18n::tr("%1 fails to send alerts to %2, so it fails here, too. To mend that, "
                                    "remove “%3” from its configuration and reload it."),
                    {name, url, convert::unreachableHostSuffix}));
        }
    for (const yaml::Node& entry : yaml::itemsOf(file.at(list))) // The remaining addresses were discovered.
        for (const auto& [path, target] : staticTargets(entry))
            if (const auto listed = findTargetAddress(target, found); listed != found.end())
                found.erase(listed);
    return file.editItems(list, [&](YamlEditor& entry) -> Status {
        if (facts.areAlertmanagersKnown && std::ranges::any_of(entry.root().members, isDiscoveryOrRelabelling)) {
            Lines targets{"static_configs:", found.empty() ? "- targets: []" : "- targets:"};
            for (const ServerAddress& address : std::exchange(found, {}))
                targets.push_back("  - " + yaml::quoteScalar(formatEndpoint(address.url)));
            HALAB_TRY(replaceWithStaticConfigs(entry, targets));
        }
        for (const auto& [path, target] : staticTargets(entry.root()))
            if (const auto broken = findTargetAddress(target, failing); broken != failing.end())
                HALAB_TRY(entry.set(path, unreachableEndpoint(broken->url), {}));
        return {};
    });
}

bool isDown(const TargetFact& target) { return target.health == "down"; }

/// Turns the scrape targets of one live Prometheus into `static_configs` for the lab's copy of the cluster. Also
/// records what was changed, so that the user can be told.
struct JobRewriter {
    std::set<std::string> jobsMadeStatic, downInstances, jobsFromOtherFiles;
    std::vector<std::string> truncationNotes;

    /// Returns the lines of `static_configs` for `targets`, with their labels after relabelling. `path` is the job's
    /// metrics path.
    Lines formatStaticConfigs(const std::string& job, const std::string& path, std::vector<TargetFact> targets)
    {
        if (targets.size() > targetsPerJobMax) {
            truncationNotes.push_back(formatText(I18n::tr("The job %1 has %2 targets. Only the first %3 answer here."),
                {job, std::to_string(targets.size()), std::to_string(targetsPerJobMax)}));
            std::ranges::stable_partition(targets, isDown);
            targets.resize(targetsPerJobMax);
        }
        Lines out{targets.empty() ? "static_configs: []" : "static_configs:"};
        for (TargetFact& target : targets) {
            const auto url = parseUrl(target.url.empty() ? "http://" + target.address + path : target.url);
            const std::string address = !url ? target.address
                : isDown(target)             ? unreachableEndpoint(*url)
                                             : formatEndpoint(*url);
            if (!target.job.empty() && target.job != job)
                target.labels["job"] = target.job;
            if (!target.instance.empty() && target.instance != address)
                target.labels["instance"] = target.instance;
            if (url && url->path != path)
                target.labels["__metrics_path__"] = url->path;
            if (isDown(target))
                downInstances.insert(target.instance);
            out.push_back("- targets: [" + yaml::quoteScalar(address) + "]");
            if (!target.labels.empty())
                out.emplace_back("  labels:");
            for (const auto& [label, value] : target.labels)
                out.push_back("    " + yaml::quoteScalar(label) + ": " + yaml::quoteScalar(value));
        }
        return out;
    }
};

/// Replaces `scrape_config_files` with static jobs. Prometheus reports the targets of those jobs, but not their
/// settings.
Status inlineScrapeConfigFiles(
    YamlEditor& file, const std::map<std::string, std::vector<TargetFact>>& targetsByJob, JobRewriter& jobs)
{
    if (!file.has({"scrape_config_files"}))
        return {};
    HALAB_TRY(file.removeMember({"scrape_config_files"}));
    std::string items;
    for (const auto& [job, targets] : targetsByJob) {
        jobs.jobsFromOtherFiles.insert(job);
        items += "- job_name: " + yaml::quoteScalar(job) + "\n  " +
            joined(jobs.formatStaticConfigs(job, "/metrics", targets), "\n  ") + "\n";
    }
    return file.has({"scrape_configs"}) ? file.addItem({"scrape_configs"}, items, {}, YamlEditor::InsertAt::First)
                                        : file.addMembers({}, "scrape_configs:\n" + items, {});
}

Status setScrapeTargets(
    YamlEditor& file, std::map<std::string, std::vector<TargetFact>> targetsByJob, JobRewriter& jobs)
{
    const auto editJob = [&](YamlEditor& entry) -> Status {
        const yaml::Node *name = entry.at({"job_name"}), *path = entry.at({"metrics_path"});
        const std::string job = name != nullptr ? name->scalar : "";
        const auto found = targetsByJob.extract(job);
        const auto targets = found ? found.mapped() : std::vector<TargetFact>();
        if (std::ranges::any_of(entry.root().members, isDiscoveryOrRelabelling))
            jobs.jobsMadeStatic.insert(job);
        if (!jobs.jobsMadeStatic.contains(job) && std::ranges::none_of(targets, isDown))
            return {};
        return replaceWithStaticConfigs(entry,
            jobs.formatStaticConfigs(
                job, path == nullptr || path->scalar.empty() ? "/metrics" : path->scalar, targets));
    };
    HALAB_TRY(file.editItems({"scrape_configs"}, editJob));
    return inlineScrapeConfigFiles(file, targetsByJob, jobs);
}

} // namespace

std::string configWithStaticTargets(
    const PrometheusFacts& facts, const std::string& serverName, convert::ClusterNotes& notes)
{
    JobRewriter jobs;
    auto configuration = editConfiguration(facts.configuration, [&](YamlEditor& file) -> Status {
        HALAB_TRY(setAlertmanagers(file, facts, serverName, notes));
        return facts.areTargetsKnown ? setScrapeTargets(file, facts.targets, jobs) : Status{};
    });
    if (!jobs.downInstances.empty())
        notes.emplace_back(formatText(I18n::tr("%1 cannot scrape these targets, so they are down here, too: %2."),
            {serverName, convert::joinAbbreviated(jobs.downInstances)}));
    if (!jobs.jobsMadeStatic.empty())
        notes.emplace_back(
            formatText(I18n::tr("These jobs keep the targets and labels that they had when you copied them, "
                                "without discovery and relabelling: %1."),
                {convert::joinAbbreviated(jobs.jobsMadeStatic)}));
    if (!jobs.jobsFromOtherFiles.empty())
        notes.emplace_back(
            formatText(I18n::tr("Prometheus does not show the jobs of scrape_config_files. Here they have "
                                "their targets, and default settings: %1."),
                {convert::joinAbbreviated(jobs.jobsFromOtherFiles)}));
    notes.append_range(jobs.truncationNotes);
    return configuration;
}

} // namespace halab::observe
