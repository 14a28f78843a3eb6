#include "deploy/sources/kubernetes/sibling_clusters.h"

#include "base/text.h"
#include "deploy/sources/programs.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <string>

namespace halab::deploy::kubernetes {

namespace {

std::set<ServerKind> serverKindsOf(const ManifestCluster& cluster)
{
    std::set<ServerKind> out;
    for (const Manifest& manifest : cluster.objects) {
        if (manifest.kind == "Prometheus" || manifest.kind == "Alertmanager")
            out.insert(manifest.kind == "Prometheus" ? ServerKind::Prometheus : ServerKind::Alertmanager);
        for (const yaml::Node& container : itemsOf(memberAt(manifest.root.get(), "spec.template.spec.containers")))
            out.insert(detectServerKind(memberText(&container, "image"), {}));
    }
    out.erase(ServerKind::Other);
    return out;
}

void moveInto(ManifestCluster& target, ManifestCluster& source)
{
    for (Manifest& manifest : source.objects) {
        const auto isSameObject = [&](const Manifest& other) {
            return other.kind == manifest.kind && other.nameSpace == manifest.nameSpace && other.name == manifest.name;
        };
        if (std::ranges::none_of(target.objects, isSameObject)) // both may create the namespace
            target.objects.push_back(std::move(manifest));
    }
    std::ranges::move(source.gaps, std::back_inserter(target.gaps));
    target.joinedFiles.push_back(source.file);
    target.isComplete = target.isComplete && source.isComplete;
}

} // namespace

std::vector<ManifestCluster> joinSiblingClusters(std::vector<ManifestCluster> clusters)
{
    std::map<std::string, std::vector<std::size_t>> withServersByParent;
    for (std::size_t i = 0; i < clusters.size(); ++i)
        if (const std::string folder = folderOf(clusters[i].file);
            !folder.empty() && !serverKindsOf(clusters[i]).empty())
            withServersByParent[folderOf(folder)].push_back(i);
    std::set<std::size_t, std::greater<>> emptied;
    for (auto& [parent, siblings] : withServersByParent) {
        const auto hasOnly = [&](ServerKind kind) {
            return std::ranges::find(
                siblings, std::set{kind}, [&](std::size_t i) { return serverKindsOf(clusters[i]); });
        };
        const auto prometheus = hasOnly(ServerKind::Prometheus), alertmanager = hasOnly(ServerKind::Alertmanager);
        if (siblings.size() != 2 || prometheus == siblings.end() || alertmanager == siblings.end())
            continue;
        moveInto(clusters[*prometheus], clusters[*alertmanager]);
        emptied.insert(*alertmanager);
    }
    for (const std::size_t i : emptied)
        clusters.erase(clusters.begin() + static_cast<std::ptrdiff_t>(i));
    return clusters;
}

} // namespace halab::deploy::kubernetes
