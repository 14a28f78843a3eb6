#pragma once

// What is applied together: loose manifests, or what a kustomization makes of them.

#include "deploy/sources/kubernetes/manifest.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::kubernetes {

struct Cluster {
    std::string site; ///< of `Server::site`
    std::vector<Manifest> objects;
    bool isWhole = true; ///< false: more belongs to it than can be read, so that nothing is missing for sure
    std::string file = {}; ///< what a user knows it by; empty = that of its first server
    std::vector<Gap> gaps = {}; ///< they hold for all its servers

    /// Something belongs to it that was not read.
    void leaveOut(Gap::Why why, Place place, std::string text, Aspect aspect = Aspect::Other);

    /// As another manifest of the namespace names it.
    const Manifest* find(std::string_view kind, std::string_view nameSpace, std::string_view name) const;
};

/// Of all files. What a kustomization takes is no manifest of its own.
std::vector<Cluster> clustersOf(Reading& reading);

/// One for each kustomization that no other one takes. Adds the files that they name to `taken`.
std::vector<Cluster> kustomizedClusters(Reading& reading, std::set<std::string>& taken);

} // namespace halab::deploy::kubernetes
