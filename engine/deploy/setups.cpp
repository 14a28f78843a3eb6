// Reads the configuration of each server in a deployment, resolving paths as that server would.

#include "deploy/setups.h"

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace setups {

/// Converts a glob to a regular expression. As in Go, `*` and `?` do not match a slash. Prometheus allows `*` only in
/// the file name.
std::string expressionOf(std::string_view pattern)
{
    std::string expression;
    for (const char c : pattern) {
        if (c == '*' || c == '?')
            expression += c == '*' ? "[^/]*" : "[^/]";
        else if (std::string_view(".+()|{}^$").find(c) != std::string_view::npos)
            expression += std::string("\\") + c;
        else
            expression += c;
    }
    return expression;
}

/// Returns true if all files in the server's `folder` are known, which requires that no unreadable mount covers it.
bool isAtHand(const Server& server, const std::string& folder)
{
    bool isThere = server.areFilesKnown;
    for (const File& file : server.files) {
        if (!file.document.known && (folder + "/").starts_with(file.path + "/"))
            return false;
        isThere = isThere || (!file.isMountedAlone && folderOf(file.path) == folder);
    }
    return isThere;
}

/// Calls `visit` with the document of each server file that matches the glob `pattern`. Returns the number of matches.
template <class Use> int eachFile(const Server& server, const std::string& pattern, Use use)
{
    const auto wanted = Regex::compileAnchored(expressionOf(pattern));
    int count = 0;
    for (const File& file : server.files) {
        if (file.path != pattern && (!wanted || !wanted->matches(file.path)))
            continue;
        ++count;
        use(file.document);
    }
    return count;
}

/// Reads the files that file_sd_configs refers to and adds their targets to `targets`.
void readLists(const Server& server, const std::string& folder, Targets& targets)
{
    targets.areListsKnown = !targets.files.empty() && targets.discovered.size() == 1;
    for (const std::string& name : targets.files) {
        const int count = eachFile(server, pathFrom(folder, name), [&](const Document& document) {
            targets.areListsKnown = targets.areListsKnown && document.root;
            for (const auto& group : itemsOf(document.root.get()))
                for (const auto& target : itemsOf(memberOf(&group, "targets")))
                    targets.listed.insert(target.scalar);
        });
        targets.areListsKnown = targets.areListsKnown && count > 0;
    }
}

/// Returns true if `document` was parsed. Adds gaps to `server` if it is missing, invalid or has placeholders.
/// `reference` is the flag value or configuration entry that names the file.
bool isReadable(Server& server, const Document& document, FileRole role, const Text& named)
{
    const Aspect aspect = role == FileRole::Rules ? Aspect::Rules
        : role == FileRole::Jobs                  ? Aspect::Jobs
                                                  : Aspect::Configuration;
    std::vector<Gap> gaps = placeholdersIn(document, role);
    if (!document.known && server.isOperated) // the operator reader already reported the Secret
        return false;
    if (!document.known)
        gaps.push_back({.why = Gap::Why::Unreadable,
            .aspect = aspect,
            .place = named.place,
            .text = filled(Words::tr("%1 is not among the files that were read."), {named.value})});
    else if (!document.root)
        gaps.push_back({.why = Gap::Why::Unreadable,
            .aspect = aspect,
            .place = document.place,
            .text = isTemplateFile(document) ? Words::tr("This file is a template. Check the file that is made of it.")
                                             : Words::tr("This file is not valid YAML.")});
    for (Gap& gap : gaps)
        if (std::ranges::find(server.gaps, gap) == server.gaps.end())
            server.gaps.push_back(std::move(gap));
    return document.root != nullptr;
}

/// Adds gaps for placeholders in the rules or configuration of an operator-managed server.
void notePlaceholders(Server& server)
{
    if (server.prometheus)
        for (const Document& rules : server.prometheus->ruleResources)
            isReadable(server, rules, FileRole::Rules, {});
    else if (const File* file = configurationFile(server); file != nullptr && file->document.root)
        isReadable(server, file->document, FileRole::AlertmanagerConfiguration, {});
}

/// Returns a shared document that represents a file whose content is not available.
const Document& notAtHand()
{
    static const Document none{.text = {}, .place = {}, .root = nullptr, .known = false};
    return none;
}

/// Falls back to the prometheus.yml shipped in the official image, unless a mount may hide it. Returns true if the
/// fallback applies.
bool takeImagesFile(Server& server, const Text& named)
{
    const std::string path = "/etc/prometheus/prometheus.yml";
    const auto mayHideIt = [&](const File& file) {
        return (path + "/").starts_with(tidyPath(file.path) + "/") ||
            (!file.isMountedAlone && file.path.starts_with("/etc/"));
    };
    if (server.kind != Kind::Prometheus || named.value != path || !server.areFilesKnown || !isOfficial(server.image) ||
        std::ranges::any_of(server.files, mayHideIt))
        return false;
    const bool isOfToday = !server.version || *server.version >= Version{.major = 3, .minor = 14};
    const std::string text = "global:\n  scrape_interval: 15s\n  evaluation_interval: 15s\nscrape_configs:\n"
                             "- job_name: prometheus\n  static_configs:\n  - targets: [localhost:9090]\n";
    server.made = {{.path = path,
        .document = makeDocument(text + (isOfToday ? "  scrape_native_histograms: true\n" : ""), {.file = path}),
        .mount = server.place}};
    server.gaps.push_back({.why = Gap::Why::Unknown,
        .aspect = Aspect::Configuration,
        .place = named.place,
        .text =
            filled(Words::tr("Nothing is mounted at %1. The image's example file has no rules and no Alertmanagers."),
                {path})});
    return true;
}

/// Reads the rule, scrape config and file_sd files that `configuration` refers to into `setup`.
void readOtherFiles(Server& server, const File& configuration, PrometheusSetup& setup)
{
    const std::string folder = folderOf(configuration.path);
    const auto pathOf = [&](const std::string& name) { return pathFrom(folder, name); };
    for (const Text& name : setup.ruleFiles) {
        const std::string pattern = pathOf(name.value);
        const int count = eachFile(server, pattern, [&](const Document& document) {
            if (isReadable(server, document, FileRole::Rules, name))
                addRules(*document.root, document.place.file, setup);
            setup.areRulesKnown = setup.areRulesKnown && document.root;
        });
        if (count > 0)
            continue;
        if (!hasPlaceholder(name.value) && isAtHand(server, folderOf(pattern)))
            setup.missingRuleFiles.push_back(name);
        else
            setup.areRulesKnown = isReadable(server, notAtHand(), FileRole::Rules, name);
    }
    for (const auto& name : itemsOf(memberOf(configuration.document.root.get(), "scrape_config_files"))) {
        const std::string pattern = pathOf(name.scalar);
        const int count = eachFile(server, pattern, [&](const Document& document) {
            if (isReadable(server, document, FileRole::Jobs, textOf(&name, setup.place.file)))
                addJobs(*document.root, document.place.file, setup);
            setup.areJobsKnown = setup.areJobsKnown && document.root;
        });
        setup.areJobsKnown = setup.areJobsKnown && (count > 0 || isAtHand(server, folderOf(pattern)));
    }
    for (ScrapeJob& job : setup.jobs)
        readLists(server, folder, job.targets);
    for (AlertmanagerTargets& entry : setup.alertmanagers)
        readLists(server, folder, entry.targets);
}

} // namespace setups

const File* configurationFile(const Server& server)
{
    const std::string name = server.kind == Kind::Prometheus ? "prometheus" : "alertmanager";
    const Text* given = server.flag("config.file");
    if (given != nullptr && given->known) {
        if (const File* file = server.file(given->value))
            return file;
        const std::string wanted = tidyPath(given->value);
        const auto found =
            std::ranges::find_if(server.files, [&](const File& one) { return tidyPath(one.path) == wanted; });
        return found == server.files.end() ? nullptr : &*found;
    }
    if (given != nullptr)
        return nullptr;
    const File* only = nullptr;
    for (const File& file : server.files) {
        const std::string_view last = fileNameOf(file.path);
        if (last != name + ".yml" && last != name + ".yaml")
            continue;
        if (only != nullptr)
            return nullptr;
        only = &file;
    }
    return only;
}

std::vector<const Document*> documentsNamed(const Server& server, const File& configuration, std::string_view key)
{
    std::vector<const Document*> out;
    for (const auto& name : itemsOf(memberOf(configuration.document.root.get(), key)))
        setups::eachFile(server, pathFrom(folderOf(configuration.path), name.scalar),
            [&](const Document& document) { out.push_back(&document); });
    return out;
}

void readSetups(Deployment& deployment)
{
    for (Server& server : deployment.servers) {
        if (server.kind == Kind::Other)
            continue;
        if (server.prometheus || server.alertmanager) {
            setups::notePlaceholders(server);
            continue;
        }
        const bool isPrometheus = server.kind == Kind::Prometheus;
        const File* file = configurationFile(server);
        const Text* given = server.flag("config.file");
        if (file == nullptr && (given == nullptr || !given->known))
            continue;
        const Text named = given != nullptr ? *given : Text{.value = file->path, .place = file->mount};
        if (file == nullptr && setups::takeImagesFile(server, named))
            continue;
        const auto role = isPrometheus ? FileRole::PrometheusConfiguration : FileRole::AlertmanagerConfiguration;
        if (!setups::isReadable(server, file == nullptr ? setups::notAtHand() : file->document, role, named) ||
            file == nullptr)
            continue;
        if (isPrometheus) {
            server.prometheus = readPrometheusSetup(file->document);
            setups::readOtherFiles(server, *file, *server.prometheus);
        } else {
            server.alertmanager = readAlertmanagerSetup(file->document, server.alertmanagerRelease());
        }
    }
}

} // namespace halab::deploy
