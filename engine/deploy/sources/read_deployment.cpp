#include "deploy/paths.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace halab::deploy {

namespace {

bool isYaml(std::string_view name) { return name.ends_with(".yml") || name.ends_with(".yaml"); }

/// By what stands at the start of its lines.
bool isMeantAsConfiguration(std::string_view text)
{
    const auto has = [&](const std::string& key) {
        return text.starts_with(key) || text.find("\n" + key) != std::string_view::npos;
    };
    return has("scrape_configs:") || has("rule_files:") || (has("route:") && has("receivers:"));
}

/// Tells about compose files and configurations that are no YAML. Templates are none, and need not be.
void reportUnreadable(Reading& reading)
{
    std::set<Place> reported;
    const auto report = [&](const Document& document) {
        const bool isTemplate =
            document.text.find("{{") != std::string::npos || document.text.find("{%") != std::string::npos;
        if (!document.known || document.root != nullptr || isTemplate || !reported.insert(document.place).second)
            return;
        if (auto fault = faultIn(document))
            reading.errors.push_back(std::move(*fault));
    };
    for (const auto& [name, text] : reading.files)
        if (isYaml(name) &&
            (fileNameOf(name).find("compose") != std::string_view::npos ||
                (!reading.used.contains(name) && isMeantAsConfiguration(text))))
            for (const Document& document : documentsOf(reading, name))
                report(document);
    for (const Server& server : reading.deployment.servers)
        for (const File& file : server.files)
            if (server.kind != Kind::Other && isYaml(file.path))
                report(file.document);
}

/// Where somebody wrote a machine down: "mon1" for "mon1/compose.yaml", "vm1.sh" for a script among others.
std::string machineWord(const Server& server, bool isByFile)
{
    const std::string folder = isByFile ? std::string() : namedFolder(folderOf(server.place.file));
    return std::string(fileNameOf(folder.empty() ? server.place.file : folder));
}

/// Each machine may have a "prometheus": findings and exports have to say which one they mean.
void tellApart(Deployment& deployment)
{
    std::map<std::string, std::vector<Server*>> byName;
    for (Server& server : deployment.servers)
        if (server.kind != Kind::Other && !server.machine.empty())
            byName[server.name].push_back(&server);
    for (const auto& [name, servers] : byName) {
        const auto areApart = [&](bool isByFile) {
            std::set<std::string> words;
            return std::ranges::all_of(
                servers, [&](const Server* one) { return words.insert(machineWord(*one, isByFile)).second; });
        };
        const bool isByFile = !areApart(false);
        if (servers.size() < 2 || (isByFile && !areApart(true)))
            continue;
        for (Server* server : servers) {
            const std::string full = name + " on " + machineWord(*server, isByFile);
            for (Front& front : deployment.fronts)
                if (front.site == server->site)
                    std::ranges::replace(front.servers, name, full);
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
    tellApart(reading.deployment);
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
