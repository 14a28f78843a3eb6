// Runs all deployment sources over the input files and post-processes their result.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/kubernetes/manifest.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace halab::deploy {

namespace {

bool isYaml(std::string_view name) { return name.ends_with(".yml") || name.ends_with(".yaml"); }

/// Returns true if the file name or the top-level keys suggest a format that one of the sources reads.
bool isMeantForReader(std::string_view name, std::string_view text)
{
    const auto has = [&](const std::string& key) {
        return text.starts_with(key) || text.find("\n" + key) != std::string_view::npos;
    };
    const auto holds = [&](std::string_view word) { return text.find(word) != std::string_view::npos; };
    const auto last = fileNameOf(name);
    const bool isValues = holds("prometheusSpec") || holds("alertmanagerSpec") || has("serverFiles:") ||
        (last.find("values") != std::string_view::npos &&
            (has("alertmanager:") || (has("config:") && holds("receivers:"))));
    return isValues || last.find("compose") != std::string_view::npos || last.starts_with("kustomization.") ||
        has("scrape_configs:") || has("rule_files:") || (has("route:") && has("receivers:")) ||
        ((has("services:") || (has("apiVersion:") && !kubernetes::holdsOnlyDefinitions(text))) &&
            speaksOfServers(text));
}

/// Reports invalid YAML in files that a source or server would read. A template need not be valid YAML, so it yields a
/// gap instead of an error.
void reportUnreadable(Reading& reading)
{
    std::set<std::pair<std::string, int>> reported;
    for (const Error& error : reading.errors)
        reported.emplace(error.file, error.line);
    const auto report = [&](const Document& document, bool isMounted) {
        auto fault = document.known && document.root == nullptr ? faultIn(document) : std::nullopt;
        if (!fault || !reported.emplace(fault->file, fault->line).second)
            return;
        if (document.text.find("{{") == std::string::npos && document.text.find("{%") == std::string::npos)
            reading.errors.push_back(std::move(*fault));
        else if (!isMounted)
            reading.deployment.gaps.push_back({.why = Gap::Why::Unreadable,
                .place = {.file = fault->file, .line = fault->line},
                .text = Words::tr(
                    "This is not valid YAML, so it was not read. If it is a template, check what is made of it.")});
    };
    for (const auto& [name, text] : reading.files)
        if (isYaml(name) && !reading.used.contains(name) && isMeantForReader(name, text))
            for (const Document& document : documentsOf(reading, name))
                report(document, false);
    for (const Server& server : reading.deployment.servers)
        for (const File& file : server.files)
            if (server.kind != Kind::Other && isYaml(file.path))
                report(file.document, true);
}

/// Returns true if an unrecognized container has a name such as "prometheus" or "alertmanager-2".
bool mayBeServer(const Server& other)
{
    std::string name = other.name.substr(0, other.name.find("-pod-"));
    std::erase_if(name, [](char c) { return c < 'a' || c > 'z'; });
    return name == "prometheus" || name == "alertmanager";
}

/// Adds the gaps that apply to all sources: unrecognized containers, and unknown releases and environments.
void noteOpenFacts(Deployment& deployment)
{
    for (Server& server : deployment.servers) {
        if (server.kind == Kind::Other) {
            if (mayBeServer(server))
                deployment.gaps.push_back({.why = Gap::Why::PassedOver,
                    .place = server.place,
                    .text = filled(Words::tr("%1 was not judged. Neither its image nor its command shows that it is a "
                                             "Prometheus or an Alertmanager."),
                        {server.name})});
            continue;
        }
        noteRelease(server);
        if (!server.isEnvironmentKnown && server.areNamesKnown &&
            std::ranges::find(server.gaps, Aspect::Environment, &Gap::aspect) == server.gaps.end())
            server.gaps.push_back({.why = Gap::Why::Unknown,
                .aspect = Aspect::Environment,
                .place = server.place,
                .text = Words::tr("Some of its variables come from what is not among the files.")});
    }
}

/// Returns a label for the server's machine, taken from the folder ("mon1" for "mon1/compose.yaml") or the file
/// ("vm1.sh") that defines it.
std::string machineWord(const Server& server, bool isByFile)
{
    const std::string folder = isByFile ? std::string() : namedFolder(folderOf(server.place.file));
    return std::string(fileNameOf(folder.empty() ? server.place.file : folder));
}

/// Appends " on <qualifier>" to duplicate server names. Each machine or variant may have its own "prometheus", and
/// findings and exports must identify which one they mean.
void tellApart(Reading& reading)
{
    std::map<std::string, std::vector<Server*>> byName;
    for (Server& server : reading.deployment.servers)
        if (server.kind != Kind::Other)
            byName[server.name].push_back(&server);
    const std::array<std::function<std::string(const Server&)>, 4> wordsFor{
        [](const Server& one) { return machineWord(one, false); },
        [](const Server& one) { return machineWord(one, true); },
        [&](const Server& one) {
            return reading.variants.contains(one.site) ? reading.variants.at(one.site).file : one.place.file;
        },
        [](const Server& one) { return one.site; }};
    for (const auto& named : byName) {
        const auto& servers = named.second;
        const auto wordFor = std::ranges::find_if(wordsFor, [&](const auto& word) {
            std::set<std::string> words;
            return std::ranges::all_of(servers, [&](const Server* one) { return words.insert(word(*one)).second; });
        });
        if (servers.size() < 2 || wordFor == wordsFor.end())
            continue;
        for (Server* server : servers) {
            const std::string full = named.first + " on " + (*wordFor)(*server);
            for (Front& front : reading.deployment.fronts)
                if (front.site == server->site)
                    std::ranges::replace(front.servers, named.first, full);
            server->name = full;
        }
    }
}

} // namespace

Reading readDeployment(Files files)
{
    Reading reading;
    reading.files = std::move(files.texts);
    reading.unread = std::move(files.unread);
    reading.alone = std::move(files.alone);
    reading.deployment.gaps = std::move(files.gaps);
    for (const Source& source : sources())
        source.read(reading);
    tellApart(reading);
    noteOpenFacts(reading.deployment);
    readSetups(reading.deployment);
    reportUnreadable(reading);
    noteOtherTools(reading);
    noteUnread(reading);
    return reading;
}

Reading readDeployment(std::map<std::string, std::string> texts)
{
    return readDeployment(Files{.texts = std::move(texts), .unread = {}, .alone = {}});
}

} // namespace halab::deploy
