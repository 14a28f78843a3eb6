#include "export/configuration/sample_jobs.h"

#include "base/edit/yaml_nodes.h"
#include "cluster/design/forms/yaml_settings.h"
#include "deploy/sources/source.h"
#include "export/configuration/pair_needs.h"
#include "export/plan.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::exports {

namespace {

/// Returns the hosts that a server sends anything to, such as a receiver, a balancer or a store.
std::set<std::string> listDestinationHosts(const deploy::Deployment& deployment)
{
    std::set<std::string> out;
    for (const deploy::DeployedServer& server : deployment.servers) {
        const deploy::ServerFile* file = server.prometheus || server.alertmanager ? mainConfigFile(server) : nullptr;
        if (file == nullptr || !file->document.root)
            continue;
        yaml::Node root = *file->document.root;
        std::erase_if(root.members, [](const yaml::Member& member) { return member.key.scalar == "scrape_configs"; });
        for (const std::string& address : listConnectedAddresses(root))
            out.insert(lint::parseHostAndPort(address).host);
    }
    return out;
}

bool hasOnlySamples(const deploy::ScrapeJob& job, const std::set<std::string>& samples)
{
    const auto addresses = job.staticAddresses();
    return !addresses.empty() && job.targets.discoveryKeys.empty() &&
        std::ranges::all_of(addresses, [&](const std::string& address) { return samples.contains(address); });
}

Status removeSamplesOfJob(edit::YamlEditor& file, const deploy::ScrapeJob& job, const std::set<std::string>& samples)
{
    if (hasOnlySamples(job, samples))
        return lab::removeYamlItem(file, job.path);
    for (std::size_t group = job.staticGroups.size(); group-- > 0;) {
        const edit::YamlPath list = job.path / "static_configs" / group / "targets";
        for (std::size_t i = yaml::itemsOf(file.at(list)).size(); i-- > 0;)
            if (samples.contains(file.at(list)->items[i].scalar))
                HALAB_TRY(lab::removeYamlItem(file, list / i));
    }
    return {};
}

} // namespace

SampleTargets findSampleTargets(const deploy::Deployment& deployment)
{
    if (!deployment.isLab && deployment.sampleTargets.empty())
        return {};
    std::set<std::string> hosts;
    for (const std::string& address : deployment.sampleTargets)
        hosts.insert(lint::parseHostAndPort(address).host);
    for (const deploy::DeployedServer* node : deployment.serversOfKind(deploy::ServerKind::Other))
        if (deployment.isLab)
            hosts.insert(node->names.begin(), node->names.end());
    for (const std::string& host : listDestinationHosts(deployment))
        hosts.erase(host);
    SampleTargets out;
    std::set<std::string> otherJobs;
    for (const deploy::DeployedServer& server : deployment.servers) {
        if (!server.prometheus)
            continue;
        for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
            for (const std::string& address : job.staticAddresses())
                if (hosts.contains(lint::parseHostAndPort(address).host))
                    out.addresses.insert(address);
            (hasOnlySamples(job, out.addresses) ? out.wholeJobs : otherJobs).insert(job.name.value);
        }
    }
    for (const std::string& job : otherJobs) // Another Prometheus may have real targets in a job of this name.
        out.wholeJobs.erase(job);
    return out;
}

Status removeSampleTargets(deploy::Deployment& deployment, const SampleTargets& samples)
{
    for (deploy::DeployedServer& server : deployment.servers) {
        if (!server.prometheus)
            continue;
        for (deploy::ServerFile& file : server.files) {
            if (yaml::memberOf(file.document.root.get(), "scrape_configs") == nullptr)
                continue;
            auto editor = edit::YamlEditor::open(file.document.text, file.path);
            HALAB_TRY(editor);
            auto jobs = deploy::readJobs(*file.document.root);
            std::ranges::reverse(jobs); // so that the paths of the remaining ones stay valid
            for (const deploy::ScrapeJob& job : jobs)
                HALAB_TRY(removeSamplesOfJob(*editor, job, samples.addresses));
            file.document = deploy::makeDocument(edit::textOf(editor->lines()), file.document.location);
        }
        server.prometheus.reset();
    }
    deploy::readSetups(deployment);
    return {};
}

} // namespace halab::exports
