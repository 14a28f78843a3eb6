#include "deploy/sources/kubernetes/cluster.h"

#include "base/words.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns the path of the Chart.yaml if the file `name` is a chart template, whose output is unknown. Otherwise
/// returns an empty string.
std::string chartOfTemplate(const Reading& reading, std::string_view name)
{
    for (auto at = name.find("templates/"); at != std::string_view::npos; at = name.find("templates/", at + 1))
        if ((at == 0 || name[at - 1] == '/') && reading.files.contains(std::string(name.substr(0, at)) + "Chart.yaml"))
            return std::string(name.substr(0, at)) + "Chart.yaml";
    return {};
}

/// Returns "Kind/name" for an object that may define a server, to detect duplicates. Returns an empty string for other
/// objects.
std::string identityOf(const Manifest& one)
{
    constexpr std::array<std::string_view, 5> named{
        "Prometheus", "Alertmanager", "HelmRelease", "HelmChart", "Application"};
    const auto* pod = memberAt(one.root.get(), one.kind == "Pod" ? "spec" : "spec.template.spec");
    const bool isOurs = std::ranges::find(named, one.kind) != named.end() ||
        std::ranges::any_of(itemsOf(memberOf(pod, "containers")),
            [](const auto& container) { return kindOf(memberText(&container, "image"), {}) != Kind::Other; });
    return isOurs ? one.kind + "/" + one.name : std::string();
}

std::string folderInCommon(std::string_view a, std::string_view b)
{
    std::size_t common = 0;
    for (std::size_t i = 0; i < std::min(a.size(), b.size()) && a[i] == b[i]; ++i)
        if (a[i] == '/')
            common = i + 1;
    return std::string(a.substr(0, common));
}

/// Appends `cluster` to `out`, split into one cluster per folder if several files define the same server.
void splitFolders(Cluster cluster, std::vector<Cluster>& out)
{
    std::map<std::string, std::string> files;
    std::optional<std::string> common;
    for (const Manifest& one : cluster.objects) {
        const std::string identity = identityOf(one);
        if (identity.empty())
            continue;
        const auto [known, isNew] = files.emplace(one.nameSpace + "/" + identity, one.place.file);
        if (isNew || known->second == one.place.file)
            continue;
        const std::string folder = folderInCommon(known->second, one.place.file);
        if (!common || folder.size() < common->size())
            common = folder;
    }
    if (!common) {
        out.push_back(std::move(cluster));
        return;
    }
    std::map<std::string, Cluster> parts;
    for (Manifest& one : cluster.objects) {
        const std::string& file = one.place.file;
        const bool isBelow = file.starts_with(*common);
        const auto slash = file.find('/', common->size());
        const std::string part = isBelow ? file.substr(0, slash) : std::string();
        Cluster& cut = parts[part];
        cut.site = cluster.site + ":" + part;
        cut.isWhole =
            cluster.isWhole && (!isBelow || slash != std::string::npos); // files of one folder may belong together
        cut.objects.push_back(std::move(one));
    }
    for (auto& [name, part] : parts)
        splitFolders(std::move(part), out);
}

/// Appends `cluster` to `out`, split by namespace if the same server exists in several. Other objects without a
/// namespace go into every part.
void splitNamespaces(Cluster cluster, std::vector<Cluster>& out)
{
    std::map<std::string, std::string> known;
    bool isTwice = false;
    std::set<std::string> all;
    for (const Manifest& one : cluster.objects) {
        const std::string identity = identityOf(one);
        if (!one.nameSpace.empty())
            all.insert(one.nameSpace);
        if (!identity.empty() && !one.nameSpace.empty())
            isTwice = isTwice || known.emplace(identity, one.nameSpace).first->second != one.nameSpace;
    }
    if (!isTwice) {
        out.push_back(std::move(cluster));
        return;
    }
    for (const std::string& nameSpace : all) {
        Cluster part{
            .site = cluster.site + "/" + nameSpace, .objects = {}, .isWhole = cluster.isWhole, .gaps = cluster.gaps};
        std::ranges::copy_if(cluster.objects, std::back_inserter(part.objects), [&](const Manifest& one) {
            return one.nameSpace == nameSpace || (one.nameSpace.empty() && identityOf(one).empty());
        });
        out.push_back(std::move(part));
    }
}

} // namespace

void Cluster::leaveOut(Gap::Why why, Place place, std::string text, Aspect aspect)
{
    isWhole = false;
    gaps.push_back({.why = why, .aspect = aspect, .place = std::move(place), .text = std::move(text)});
}

const Manifest* Cluster::find(std::string_view kind, std::string_view nameSpace, std::string_view name) const
{
    const auto found = std::ranges::find_if(objects, [&](const Manifest& one) {
        return one.kind == kind && (one.writtenName == name || one.name == name) &&
            mayBeSameNamespace(one.nameSpace, nameSpace);
    });
    return found == objects.end() || name.empty() ? nullptr : &*found;
}

std::vector<Cluster> clustersOf(Reading& reading)
{
    std::set<std::string> taken;
    auto found = kustomizedClusters(reading, taken);
    Cluster loose;
    loose.site = "kubernetes";
    for (const auto& [name, text] : reading.files) {
        if (taken.contains(name) || !looksLikeManifest(text) || holdsOnlyDefinitions(text))
            continue;
        if (const auto chart = chartOfTemplate(reading, name); !chart.empty()) {
            loose.isWhole = false;
            reading.used.insert(name);
            if (speaksOfServers(text) && reading.used.insert(chart).second)
                reading.deployment.gaps.push_back({.why = Gap::Why::PassedOver,
                    .place = {.file = chart},
                    .text = Words::tr(
                        "HA Lab does not render the templates of this chart. Check the output of helm template.")});
            continue;
        }
        for (const Document& document : documentsOf(reading, name)) {
            for (Manifest& one : manifestsOf(document)) {
                loose.isWhole = loose.isWhole && !isTemplate(one.name);
                loose.objects.push_back(std::move(one));
            }
            if (document.root != nullptr || !looksLikeManifest(document.text))
                continue;
            if (isTemplate(document.text))
                loose.isWhole = false;
            else if (auto fault = faultIn(document))
                reading.errors.push_back(std::move(*fault));
        }
    }
    if (!loose.objects.empty())
        splitFolders(std::move(loose), found);
    std::vector<Cluster> out;
    for (Cluster& cluster : found)
        splitNamespaces(std::move(cluster), out);
    return out;
}

} // namespace halab::deploy::kubernetes
