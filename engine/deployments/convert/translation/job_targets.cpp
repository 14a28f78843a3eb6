#include "convert/translation/job_targets.h"

#include "base/url.h"
#include "cluster/design/mock_nodes.h"
#include "deploy/paths.h"
#include "export/plan.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <cstddef>
#include <fnmatch.h>
#include <optional>

namespace halab::convert {

namespace {

/// Returns the scrape config of `job` from the main configuration or a file that it refers to, or nullptr.
const yaml::Node* findScrapeConfigNode(
    const deploy::DeployedServer& server, const deploy::ServerFile& main, const std::string& job)
{
    std::vector<const deploy::ServerFile*> files{&main};
    if (yaml::memberOf(main.document.root.get(), "scrape_config_files") != nullptr)
        std::ranges::copy(exports::filesReferencedBy(server, main), std::back_inserter(files));
    for (const deploy::ServerFile* file : files)
        for (const yaml::Node& config : yaml::itemsOf(yaml::memberOf(file->document.root.get(), "scrape_configs")))
            if (const auto* name = yaml::memberOf(&config, "job_name"); name != nullptr && name->scalar == job)
                return &config;
    return nullptr;
}

void appendFileTargets(const deploy::ServerFile& file, std::vector<deploy::SourceValue>& out)
{
    for (const yaml::Node& group : yaml::itemsOf(file.document.root.get()))
        for (const yaml::Node& target : yaml::itemsOf(yaml::memberOf(&group, "targets")))
            if (out.size() < fileTargetsMax)
                out.push_back({.value = target.scalar, .location = file.document.location});
}

void appendFileSdTargets(const deploy::DeployedServer& server, const deploy::ServerFile& main, const yaml::Node* job,
    std::vector<deploy::SourceValue>& out)
{
    for (const yaml::Node& source : yaml::itemsOf(yaml::memberOf(job, "file_sd_configs")))
        for (const yaml::Node& name : yaml::itemsOf(yaml::memberOf(&source, "files")))
            for (const deploy::ServerFile& file : server.files)
                if (isTargetFile(file) &&
                    ::fnmatch(deploy::resolvePath(folderOf(main.path), name.scalar).c_str(), file.path.c_str(),
                        FNM_PATHNAME) == 0)
                    appendFileTargets(file, out);
}

} // namespace

bool isTargetFile(const deploy::ServerFile& file)
{
    const auto& groups = yaml::itemsOf(file.document.root.get());
    return !groups.empty() && std::ranges::all_of(groups, [](const yaml::Node& group) {
        return yaml::memberOf(&group, "targets") != nullptr;
    });
}

std::vector<deploy::SourceValue> targetsOfJob(const deploy::DeployedServer& server, const deploy::ScrapeJob& job)
{
    auto out = job.targets.staticTargets;
    out.append_range(job.targets.dnsTargets);
    const deploy::ServerFile* main = exports::mainConfigFile(server);
    const yaml::Node* node = main == nullptr ? nullptr : findScrapeConfigNode(server, *main, job.name.value);
    if (node == nullptr)
        return out;
    appendFileSdTargets(server, *main, node, out);
    if (job.exporterAddress && !out.empty())
        out = {{.value = *job.exporterAddress, .location = job.location}};
    return out;
}

std::vector<std::string> remoteWriteHosts(const deploy::DeployedServer& server)
{
    std::vector<std::string> out;
    const deploy::ServerFile* main = exports::mainConfigFile(server);
    for (const yaml::Node& config :
        yaml::itemsOf(main == nullptr ? nullptr : yaml::memberOf(main->document.root.get(), "remote_write")))
        if (const auto* address = yaml::memberOf(&config, "url"); address != nullptr)
            if (const auto url = parseUrl(address->scalar))
                out.push_back(url->host);
    return out;
}

} // namespace halab::convert
