#include "analysis/cluster/job_targets.h"

#include "base/url.h"
#include "deploy/paths.h"
#include "deploy/yaml_values.h"
#include "export/plan.h"

#include <algorithm>
#include <cstddef>
#include <fnmatch.h>
#include <optional>

namespace halab::deploy {

namespace job_targets_detail {

/// Returns the scrape config of `job` from the main configuration or a file that it refers to, or nullptr.
const yaml::Node* nodeOf(const Server& server, const File& main, const std::string& job)
{
    std::vector<const File*> files{&main};
    if (memberOf(main.document.root.get(), "scrape_config_files") != nullptr)
        std::ranges::copy(filesNamedBy(server, main), std::back_inserter(files));
    for (const File* file : files)
        for (const yaml::Node& one : itemsOf(memberOf(file->document.root.get(), "scrape_configs")))
            if (const auto* name = memberOf(&one, "job_name"); name != nullptr && name->scalar == job)
                return &one;
    return nullptr;
}

/// Returns the fixed address that the job's relabelling writes to __address__, or std::nullopt. Such a job queries an
/// exporter about its targets.
std::optional<std::string> askedInstead(const yaml::Node* job)
{
    for (const yaml::Node& rule : itemsOf(memberOf(job, "relabel_configs"))) {
        const auto* label = memberOf(&rule, "target_label");
        const auto* address = memberOf(&rule, "replacement");
        if (label && address && label->scalar == "__address__" && address->scalar.find('$') == std::string::npos)
            return address->scalar;
    }
    return std::nullopt;
}

void addFromFile(const File& file, std::vector<Text>& out)
{
    for (const yaml::Node& group : itemsOf(file.document.root.get()))
        for (const yaml::Node& target : itemsOf(memberOf(&group, "targets")))
            if (out.size() < listedTargetsMax)
                out.push_back({.value = target.scalar, .place = file.document.place});
}

void addFromFiles(const Server& server, const File& main, const yaml::Node* job, std::vector<Text>& out)
{
    for (const yaml::Node& source : itemsOf(memberOf(job, "file_sd_configs")))
        for (const yaml::Node& name : itemsOf(memberOf(&source, "files")))
            for (const File& file : server.files)
                if (isTargetFile(file) &&
                    ::fnmatch(pathFrom(folderOf(main.path), name.scalar).c_str(), file.path.c_str(), FNM_PATHNAME) == 0)
                    addFromFile(file, out);
}

} // namespace job_targets_detail

bool isTargetFile(const File& file)
{
    const auto& groups = itemsOf(file.document.root.get());
    return !groups.empty() &&
        std::ranges::all_of(groups, [](const yaml::Node& group) { return memberOf(&group, "targets") != nullptr; });
}

std::vector<Text> targetsOfJob(const Server& server, const ScrapeJob& job)
{
    using namespace job_targets_detail;
    auto out = job.targets.fixed;
    out.insert(out.end(), job.targets.lookedUp.begin(), job.targets.lookedUp.end());
    const File* main = mainFile(server);
    const yaml::Node* node = main == nullptr ? nullptr : nodeOf(server, *main, job.name.value);
    if (node == nullptr)
        return out;
    addFromFiles(server, *main, node, out);
    if (const auto instead = askedInstead(node); instead && !out.empty())
        out = {{.value = *instead, .place = job.place}};
    return out;
}

std::vector<std::string> storesOf(const Server& server)
{
    std::vector<std::string> out;
    const File* main = mainFile(server);
    for (const yaml::Node& one :
        itemsOf(main == nullptr ? nullptr : memberOf(main->document.root.get(), "remote_write")))
        if (const auto* address = memberOf(&one, "url"); address != nullptr)
            if (const auto url = parseUrl(address->scalar))
                out.push_back(url->host);
    return out;
}

} // namespace halab::deploy
