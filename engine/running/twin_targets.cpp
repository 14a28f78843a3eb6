// A twin sends its alerts where the server does and scrapes what it scrapes, and fails where it fails.

#include "base/edit/line.h"
#include "base/text.h"
#include "base/url.h"
#include "base/words.h"
#include "base/yaml.h"
#include "deploy/cluster/cluster_nodes.h"
#include "deploy/cluster/server_node.h"
#include "running/address.h"
#include "running/signs.h"
#include "running/twin_lines.h"
#include "running/twin_texts.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::running {

namespace twin_targets {

using shown::Lines, shown::Part, shown::Parts;

constexpr std::size_t targetsMax = 30; ///< of a job; a lab needs no more to show how it goes

std::string placeOf(const Url& url) { return Endpoint{.host = url.host, .port = url.portOrDefault()}.toString(); }

std::string unreachable(const Url& url)
{
    std::string host = url.host;
    std::ranges::replace(host, ':', '-');
    return host + std::string(deploy::unreachableEnding) + ":" + std::to_string(url.portOrDefault());
}

/// Then its targets are not those that it lists.
bool isDiscovery(const Part& member) { return member.key.ends_with("_sd_configs") || member.key == "relabel_configs"; }

void setTargets(Parts& members, Lines found)
{
    std::erase_if(members, [](const Part& one) { return isDiscovery(one) || one.key == "static_configs"; });
    members.push_back({.key = "static_configs", .lines = std::move(found)});
}

/// The Alertmanager that a line of static_configs names.
auto namedIn(const std::string& line, const std::vector<Address>& all)
{
    const auto value = trimmed(line, " -'\"");
    return std::ranges::find_if(all, [&](const Address& one) {
        return value == placeOf(one.url) ||
            (value == one.host() && (one.url.portOrDefault() == 80 || one.url.portOrDefault() == 443));
    });
}

Lines withAlertmanagers(
    const Lines& lines, const PrometheusFacts& facts, const std::string& name, std::vector<std::string>& notes)
{
    const std::string head = "  alertmanagers:";
    std::vector<Address> found, failing;
    for (const std::string& one : facts.alertmanagers)
        if (const auto address = readAddress(one)) {
            found.push_back(*address);
            if (!doRequestsFail(facts, one))
                continue;
            failing.push_back(*address);
            notes.push_back(filled(Words::tr("%1 fails to send alerts to %2, so it fails here, too. To mend that, "
                                             "remove “%3” from its configuration and reload it."),
                {name, one, deploy::unreachableEnding}));
        }
    const auto eachListed = [](Parts& members, const std::function<void(std::string&)>& use) {
        for (Part& member : members)
            if (member.key == "static_configs" && std::ranges::none_of(members, isDiscovery))
                std::ranges::for_each(member.lines, use);
    };
    shown::withItems(lines, head, [&](Parts& members) { // what is left was discovered
        eachListed(members, [&](const std::string& line) {
            if (const auto listed = namedIn(line, found); listed != found.end())
                found.erase(listed);
        });
    });
    return shown::withItems(lines, head, [&](Parts& members) {
        if (facts.areAlertmanagersKnown && std::ranges::any_of(members, isDiscovery)) {
            Lines list{"    static_configs:", found.empty() ? "    - targets: []" : "    - targets:"};
            for (const Address& one : std::exchange(found, {}))
                list.push_back("      - " + yaml::quoteScalar(placeOf(one.url)));
            setTargets(members, std::move(list));
        }
        eachListed(members, [&](std::string& line) {
            if (const auto broken = namedIn(line, failing); broken != failing.end())
                line = line.substr(0, line.find('-')) + "- " + unreachable(broken->url);
        });
    });
}

bool isDown(const TargetFact& target) { return target.health == "down"; }

/// What the jobs of one server have become.
struct Jobs {
    std::set<std::string> fixed, down;
    std::vector<std::string> cut;

    /// With the labels that the targets have after relabelling.
    Lines listOf(const std::string& job, const std::string& path, std::vector<TargetFact> targets)
    {
        if (targets.size() > targetsMax) {
            cut.push_back(filled(Words::tr("The job %1 has %2 targets. Only the first %3 answer here."),
                {job, std::to_string(targets.size()), std::to_string(targetsMax)}));
            std::ranges::stable_partition(targets, isDown);
            targets.resize(targetsMax);
        }
        Lines out{targets.empty() ? "  static_configs: []" : "  static_configs:"};
        for (TargetFact& target : targets) {
            const auto url = parseUrl(target.url.empty() ? "http://" + target.address + path : target.url);
            const std::string address = !url ? target.address : isDown(target) ? unreachable(*url) : placeOf(*url);
            if (!target.job.empty() && target.job != job)
                target.labels["job"] = target.job;
            if (!target.instance.empty() && target.instance != address)
                target.labels["instance"] = target.instance;
            if (url && url->path != path)
                target.labels["__metrics_path__"] = url->path;
            if (isDown(target))
                down.insert(target.instance);
            out.push_back("  - targets: [" + yaml::quoteScalar(address) + "]");
            if (!target.labels.empty())
                out.emplace_back("    labels:");
            for (const auto& [label, value] : target.labels)
                out.push_back("      " + yaml::quoteScalar(label) + ": " + yaml::quoteScalar(value));
        }
        return out;
    }
};

/// The server shows the targets of jobs that stand in other files, and not the jobs.
void addOtherJobs(Lines& lines, const std::map<std::string, std::vector<TargetFact>>& others, Jobs& jobs)
{
    const auto first = std::ranges::find(lines, "scrape_config_files:");
    if (first == lines.end())
        return;
    lines.erase(
        first, std::find_if(first + 1, lines.end(), [](const std::string& one) { return !one.starts_with('-'); }));
    Lines more;
    for (const auto& [job, targets] : others) {
        more.push_back("- job_name: " + yaml::quoteScalar(job));
        std::ranges::move(jobs.listOf(job, "/metrics", targets), std::back_inserter(more));
    }
    auto head = std::ranges::find(lines, "scrape_configs:");
    if (head == lines.end())
        head = lines.insert(head, "scrape_configs:");
    lines.insert(head + 1, more.begin(), more.end());
}

} // namespace twin_targets

std::string withFoundTargets(const PrometheusFacts& facts, const std::string& name, std::vector<std::string>& notes)
{
    using namespace twin_targets;
    Lines lines = withAlertmanagers(edit::splitLines(facts.configuration), facts, name, notes);
    if (!facts.areTargetsKnown)
        return shown::textOf(lines);
    Jobs jobs;
    auto left = facts.targets;
    lines = shown::withItems(lines, "scrape_configs:", [&](Parts& members) {
        const std::string job = shown::valueOf(members, "job_name"), path = shown::valueOf(members, "metrics_path");
        const auto found = left.extract(job);
        const auto targets = found ? found.mapped() : std::vector<TargetFact>();
        if (std::ranges::any_of(members, isDiscovery))
            jobs.fixed.insert(job);
        if (jobs.fixed.contains(job) || std::ranges::any_of(targets, isDown))
            setTargets(members, jobs.listOf(job, path.empty() ? "/metrics" : path, targets));
    });
    std::set<std::string> others;
    if (std::ranges::find(lines, "scrape_config_files:") != lines.end())
        for (const auto& entry : left)
            others.insert(entry.first);
    addOtherJobs(lines, left, jobs);
    if (!jobs.down.empty())
        notes.push_back(filled(Words::tr("%1 cannot scrape these targets, so they are down here, too: %2."),
            {name, deploy::someOf(jobs.down)}));
    if (!jobs.fixed.empty())
        notes.push_back(filled(Words::tr("These jobs keep the targets and labels that they had when you copied them, "
                                         "without discovery and relabelling: %1."),
            {deploy::someOf(jobs.fixed)}));
    if (!others.empty())
        notes.push_back(filled(Words::tr("Prometheus does not show the jobs of scrape_config_files. Here they have "
                                         "their targets, and default settings: %1."),
            {deploy::someOf(others)}));
    notes.insert(notes.end(), jobs.cut.begin(), jobs.cut.end());
    return shown::textOf(lines);
}

} // namespace halab::running
