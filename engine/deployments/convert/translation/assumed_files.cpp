#include "convert/translation/assumed_files.h"

#include "base/i18n.h"
#include "base/text.h"
#include "convert/configuration_edits.h"
#include "convert/server_node.h"
#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/setups.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/programs.h"
#include "lint/server_facts.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <fnmatch.h>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace halab::convert {

namespace {

/// Returns a configuration among the server's own files, or else the input file that is closest to its definition.
std::optional<deploy::SourceDocument> findLikelyConfiguration(
    const deploy::DeploymentInput& input, const deploy::DeployedServer& server)
{
    for (const deploy::ServerFile& file : server.files)
        if (deploy::kindOfConfiguration(file.document.root.get()) == server.kind)
            return file.document;
    for (const deploy::SourceDocument& document : server.podFiles)
        if (deploy::kindOfConfiguration(document.root.get()) == server.kind)
            return document;
    std::set<std::string> mountedElsewhere;
    for (const deploy::DeployedServer& other : input.deployment.servers)
        if (const deploy::ServerFile* file = deploy::configurationFile(other);
            file != nullptr && other.site != deploy::standaloneSite)
            mountedElsewhere.insert(file->document.location.file);
    const auto closeness = [&](const std::string& name) {
        return std::pair(deploy::commonFolder(name, server.location.file).size(), -std::ssize(name));
    };
    std::optional<deploy::SourceDocument> best;
    for (const auto& [name, text] : input.files) {
        if (!text.contains(server.kind == deploy::ServerKind::Prometheus ? "_configs" : "receivers") ||
            mountedElsewhere.contains(name) || deploy::isSamplePath(input.files, folderOf(name) + "/") ||
            (best && closeness(name) <= closeness(best->location.file)))
            continue;
        if (auto document = deploy::makeDocument(text, {.file = name, .line = 1, .column = 1});
            deploy::kindOfConfiguration(document.root.get()) == server.kind)
            best = std::move(document);
    }
    return best;
}

/// Returns the input files that contain `keyword` and have the file name in `pattern`, from the one folder closest to
/// `origin`.
std::vector<std::string> findFilesNamedLike(
    const deploy::DeploymentInput& input, const std::string& pattern, const char* keyword, const std::string& origin)
{
    const std::string namePattern(fileNameOf(pattern));
    std::map<std::string, std::vector<std::string>> byFolder;
    for (const auto& [name, text] : input.files)
        if (::fnmatch(namePattern.c_str(), std::string(fileNameOf(name)).c_str(), 0) == 0 &&
            ("\n" + text).contains(keyword) && !deploy::isSamplePath(input.files, name))
            byFolder[folderOf(name)].push_back(name);
    const auto best = std::ranges::max_element(
        byFolder, {}, [&](const auto& entry) { return deploy::commonFolder(entry.second.front(), origin).size(); });
    return best == byFolder.end() ? std::vector<std::string>() : best->second;
}

void assumeConfigurations(const deploy::DeploymentInput& input, deploy::Deployment& deployment)
{
    for (deploy::DeployedServer& server : deployment.servers) {
        auto likely = lacksConfiguration(server) && server.operatorGeneratedFiles.empty()
            ? findLikelyConfiguration(input, server)
            : std::nullopt;
        if (!likely)
            continue;
        server.gaps.push_back({.reason = deploy::Gap::Reason::Assumed,
            .aspect = deploy::ServerAspect::Configuration,
            .location = server.location,
            .text =
                formatText(I18n::tr("The configuration of %1 was not read. HA Lab assumes that it is made from %2."),
                    {lint::kindName(server.kind, 1), likely->location.file}),
            .missingInput = formatText(I18n::tr("the file that is made from %1"), {likely->location.file})});
        setConfiguration(server, std::move(*likely));
    }
    deploy::readSetups(deployment);
}

void assumeReferencedFiles(const deploy::DeploymentInput& input, deploy::Deployment& deployment)
{
    for (deploy::DeployedServer& server : deployment.servers) {
        const deploy::ServerFile* found = deploy::configurationFile(server);
        const bool mayLackFiles =
            server.prometheus ? !server.prometheus->areRulesKnown : server.alertmanager && !server.areFilesKnown;
        if (found == nullptr || !mayLackFiles)
            continue;
        const deploy::ServerFile configuration = *found;
        const char* key = server.prometheus ? "rule_files" : "templates";
        if (std::ranges::any_of(
                deploy::referencedDocuments(server, configuration, key), &deploy::SourceDocument::known))
            continue;
        std::set<std::string> names;
        for (const yaml::Node& pattern : yaml::itemsOf(yaml::memberOf(configuration.document.root.get(), key)))
            for (const std::string& name : findFilesNamedLike(input, pattern.scalar,
                     server.prometheus ? "\ngroups:" : "define \"", configuration.document.location.file)) {
                if (!names.insert(name).second)
                    continue;
                const auto path = deploy::resolvePath(
                    folderOf(deploy::resolvePath(folderOf(configuration.path), pattern.scalar)), fileNameOf(name));
                std::erase_if(server.files, [&](const deploy::ServerFile& file) { return file.path == path; });
                server.files.push_back({.path = path,
                    .document = deploy::makeDocument(input.files.at(name), {.file = name, .line = 1, .column = 1}),
                    .isMountedAlone = true,
                    .mountLocation = server.location});
            }
        if (names.empty())
            continue;
        server.gaps.push_back({.reason = deploy::Gap::Reason::Assumed,
            .aspect = server.prometheus ? deploy::ServerAspect::Rules : deploy::ServerAspect::Other,
            .location = configuration.document.location,
            .text = formatText(
                I18n::tr("No file says what is installed for %1. HA Lab assumes: %2."), {key, joinAbbreviated(names)}),
            .impact = deploy::AlertingImpact::Delivery});
        server.prometheus.reset();
    }
    deploy::readSetups(deployment);
}

} // namespace

void assumeMissingFiles(const deploy::DeploymentInput& input, deploy::Deployment& deployment)
{
    assumeConfigurations(input, deployment);
    assumeReferencedFiles(input, deployment);
}

bool lacksConfiguration(const deploy::DeployedServer& server)
{
    if (server.kind == deploy::ServerKind::Other || server.prometheus || server.alertmanager)
        return false;
    const deploy::ServerFile* file = deploy::configurationFile(server);
    return file == nullptr || !file->document.known || deploy::isTemplateFile(file->document);
}

} // namespace halab::convert
