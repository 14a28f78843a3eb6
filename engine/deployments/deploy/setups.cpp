// Reads the configuration of each server in a deployment, resolving paths as that server would.

#include "deploy/setups.h"

#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace {

/// Converts a glob to a regular expression. As in Go, `*` and `?` do not match a slash. Prometheus allows `*` only in
/// the file name.
std::string globToRegex(std::string_view pattern)
{
    std::string expression;
    for (const char c : pattern) {
        if (c == '*' || c == '?')
            expression += c == '*' ? "[^/]*" : "[^/]";
        else if (std::string_view(".+()|{}^$").contains(c))
            expression += std::string("\\") + c;
        else
            expression += c;
    }
    return expression;
}

/// Returns true if the complete file list of the server's `folder` is known. Always false if the folder is inside an
/// unreadable mount.
bool isFolderKnown(const DeployedServer& server, const std::string& folder)
{
    bool isKnown = server.areFilesKnown;
    for (const ServerFile& file : server.files) {
        if (!file.document.known && (folder + "/").starts_with(file.path + "/"))
            return false;
        isKnown = isKnown || (!file.isMountedAlone && folderOf(file.path) == folder);
    }
    return isKnown;
}

/// Calls `visit` with the document of each server file that matches the glob `pattern`. Returns the number of matches.
template <class Visitor>
int forEachMatchingFile(const DeployedServer& server, const std::string& pattern, Visitor visit)
{
    const auto regex = Regex::compileAnchored(globToRegex(pattern));
    int count = 0;
    for (const ServerFile& file : server.files) {
        if (file.path != pattern && (!regex || !regex->matches(file.path)))
            continue;
        ++count;
        visit(file.document);
    }
    return count;
}

/// Reads the files that file_sd_configs refers to and adds their targets to `targets`.
void readFileSdTargets(const DeployedServer& server, const std::string& folder, TargetSources& targets)
{
    targets.isFileSdComplete = !targets.fileSdPatterns.empty() && targets.discoveryKeys.size() == 1;
    for (const std::string& name : targets.fileSdPatterns) {
        const int count = forEachMatchingFile(server, resolvePath(folder, name), [&](const SourceDocument& document) {
            targets.isFileSdComplete = targets.isFileSdComplete && document.root;
            for (const auto& group : itemsOf(document.root.get()))
                for (const auto& target : itemsOf(memberOf(&group, "targets")))
                    targets.fileSdTargets.insert(target.scalar);
        });
        targets.isFileSdComplete = targets.isFileSdComplete && count > 0;
    }
}

/// Returns true if `document` was parsed. If the document is missing, is invalid or has placeholders, records in
/// `server.gaps` which facts are therefore unknown. `reference` is the flag value or configuration entry that names the
/// file.
bool checkReadable(DeployedServer& server, const SourceDocument& document, FileRole role, const SourceValue& reference)
{
    const ServerAspect aspect = role == FileRole::Rules ? ServerAspect::Rules
        : role == FileRole::ScrapeJobs                  ? ServerAspect::Jobs
                                                        : ServerAspect::Configuration;
    std::vector<Gap> gaps = findPlaceholderGaps(document, role);
    if (!document.known && server.isOperatorManaged) // the operator reader already reported the Secret
        return false;
    if (!document.known)
        gaps.push_back({.reason = Gap::Reason::Unreadable,
            .aspect = aspect,
            .location = reference.location,
            .text = formatText(I18n::tr("%1 is not among the files that were read."), {reference.value}),
            .missingInput = reference.value});
    else if (!document.root)
        gaps.push_back({.reason = Gap::Reason::Unreadable,
            .aspect = aspect,
            .location = document.location,
            .text = isTemplateFile(document) ? I18n::tr("This file is a template. Check the file that is made of it.")
                                             : I18n::tr("This file is not valid YAML.")});
    for (Gap& gap : gaps)
        if (!std::ranges::contains(server.gaps, gap))
            server.gaps.push_back(std::move(gap));
    return document.root != nullptr;
}

/// Records the placeholders in the rules or configuration of an operator-managed server as missing information in
/// `server.gaps`.
void addOperatorPlaceholderGaps(DeployedServer& server)
{
    if (server.prometheus)
        for (const SourceDocument& rules : server.prometheus->ruleResources)
            checkReadable(server, rules, FileRole::Rules, {});
    else if (const ServerFile* file = configurationFile(server); file != nullptr && file->document.root)
        checkReadable(server, file->document, FileRole::AlertmanagerConfiguration, {});
}

/// Returns a shared document that represents a file whose content is not available.
const SourceDocument& unavailableDocument()
{
    static const SourceDocument document{.text = {}, .location = {}, .root = nullptr, .known = false};
    return document;
}

/// Gives the server the default prometheus.yml of the official image, and records this assumption as a Gap. Returns
/// false and changes nothing if the default does not apply, for example because a mount may hide the file.
bool useImageDefaultConfig(DeployedServer& server, const SourceValue& reference)
{
    const std::string path = "/etc/prometheus/prometheus.yml";
    const auto mayHideDefault = [&](const ServerFile& file) {
        return (path + "/").starts_with(normalizePath(file.path) + "/") ||
            (!file.isMountedAlone && file.path.starts_with("/etc/"));
    };
    if (server.kind != ServerKind::Prometheus || reference.value != path || !server.areFilesKnown ||
        !isOfficialImage(server.image) || std::ranges::any_of(server.files, mayHideDefault))
        return false;
    const bool scrapesNativeHistograms = !server.version || *server.version >= Version{.major = 3, .minor = 14};
    const std::string text = "global:\n  scrape_interval: 15s\n  evaluation_interval: 15s\nscrape_configs:\n"
                             "- job_name: prometheus\n  static_configs:\n  - targets: [localhost:9090]\n";
    server.operatorGeneratedFiles = {{.path = path,
        .document =
            makeDocument(text + (scrapesNativeHistograms ? "  scrape_native_histograms: true\n" : ""), {.file = path}),
        .mountLocation = server.location}};
    server.gaps.push_back({.reason = Gap::Reason::Unknown,
        .aspect = ServerAspect::Configuration,
        .location = reference.location,
        .text = formatText(
            I18n::tr("Nothing is mounted at %1. The image's example file has no rules and no Alertmanagers."), {path}),
        .missingInput = path});
    return true;
}

/// Reads the rule, scrape config and file_sd files that `configuration` refers to into `setup`.
void readReferencedFiles(DeployedServer& server, const ServerFile& configuration, PrometheusSetup& setup)
{
    const std::string folder = folderOf(configuration.path);
    const auto pathOf = [&](const std::string& name) { return resolvePath(folder, name); };
    for (const SourceValue& name : setup.ruleFiles) {
        const std::string pattern = pathOf(name.value);
        const int count = forEachMatchingFile(server, pattern, [&](const SourceDocument& document) {
            if (checkReadable(server, document, FileRole::Rules, name))
                addRules(*document.root, document.location.file, setup);
            setup.areRulesKnown = setup.areRulesKnown && document.root;
        });
        if (count > 0)
            continue;
        if (!hasPlaceholder(name.value) && isFolderKnown(server, folderOf(pattern)))
            setup.missingRuleFiles.push_back(name);
        else
            setup.areRulesKnown = checkReadable(server, unavailableDocument(), FileRole::Rules, name);
    }
    for (const auto& name : itemsOf(memberOf(configuration.document.root.get(), "scrape_config_files"))) {
        const std::string pattern = pathOf(name.scalar);
        const int count = forEachMatchingFile(server, pattern, [&](const SourceDocument& document) {
            if (checkReadable(server, document, FileRole::ScrapeJobs, scalarOf(&name, setup.location.file)))
                addJobs(*document.root, document.location.file, setup);
            setup.areJobsKnown = setup.areJobsKnown && document.root;
        });
        setup.areJobsKnown = setup.areJobsKnown && (count > 0 || isFolderKnown(server, folderOf(pattern)));
    }
    for (ScrapeJob& job : setup.jobs)
        readFileSdTargets(server, folder, job.targets);
    for (AlertmanagerTargets& entry : setup.alertmanagers)
        readFileSdTargets(server, folder, entry.targets);
}

} // namespace

const ServerFile* configurationFile(const DeployedServer& server)
{
    const std::string name = server.kind == ServerKind::Prometheus ? "prometheus" : "alertmanager";
    const SourceValue* configFlag = server.flag("config.file");
    if (configFlag != nullptr && configFlag->known) {
        if (const ServerFile* file = server.file(configFlag->value))
            return file;
        const std::string configPath = normalizePath(configFlag->value);
        const auto found = std::ranges::find_if(
            server.files, [&](const ServerFile& candidate) { return normalizePath(candidate.path) == configPath; });
        return found == server.files.end() ? nullptr : &*found;
    }
    if (configFlag != nullptr)
        return nullptr;
    const ServerFile* match = nullptr;
    for (const ServerFile& file : server.files) {
        const std::string_view fileName = fileNameOf(file.path);
        if (fileName != name + ".yml" && fileName != name + ".yaml")
            continue;
        if (match != nullptr)
            return nullptr;
        match = &file;
    }
    return match;
}

std::vector<const SourceDocument*> referencedDocuments(
    const DeployedServer& server, const ServerFile& configuration, std::string_view key)
{
    std::vector<const SourceDocument*> out;
    for (const auto& name : itemsOf(memberOf(configuration.document.root.get(), key)))
        forEachMatchingFile(server, resolvePath(folderOf(configuration.path), name.scalar),
            [&](const SourceDocument& document) { out.push_back(&document); });
    return out;
}

void readSetups(Deployment& deployment)
{
    for (DeployedServer& server : deployment.servers) {
        if (server.kind == ServerKind::Other)
            continue;
        if (server.prometheus || server.alertmanager) {
            addOperatorPlaceholderGaps(server);
            continue;
        }
        const bool isPrometheus = server.kind == ServerKind::Prometheus;
        const ServerFile* file = configurationFile(server);
        const SourceValue* configFlag = server.flag("config.file");
        if (file == nullptr && (configFlag == nullptr || !configFlag->known))
            continue;
        const SourceValue reference =
            configFlag != nullptr ? *configFlag : SourceValue{.value = file->path, .location = file->mountLocation};
        if (file == nullptr && useImageDefaultConfig(server, reference))
            continue;
        const auto role = isPrometheus ? FileRole::PrometheusConfiguration : FileRole::AlertmanagerConfiguration;
        if (!checkReadable(server, file == nullptr ? unavailableDocument() : file->document, role, reference) ||
            file == nullptr)
            continue;
        if (isPrometheus) {
            server.prometheus = readPrometheusSetup(file->document);
            readReferencedFiles(server, *file, *server.prometheus);
        } else {
            server.alertmanager = readAlertmanagerSetup(file->document, server.alertmanagerRelease());
        }
    }
}

} // namespace halab::deploy
