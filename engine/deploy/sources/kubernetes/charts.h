#pragma once

// Values of charts, and the objects that three of them make: kube-prometheus-stack, prometheus and alertmanager.

#include "deploy/sources/kubernetes/cluster.h"

#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// Values as one file or command has them.
struct Layer {
    Document document;
    yaml::Node values; ///< with places of `document`'s file
};

/// A chart that another one depends on.
struct Part {
    std::string chart, key, version; ///< `key`: below which its values stand
};

/// A chart with the values that it is installed with.
struct Release {
    std::string chart, name, nameSpace;
    Place place; ///< of what installs it
    std::vector<Layer> layers; ///< each lies over those before it
    std::vector<Part> parts; ///< those that we know, of a chart of their own
    std::vector<Gap> gaps;
    // Filled in by placedAt().
    yaml::Node values; ///< of all layers, with places of `document`'s file
    Document document;
    bool areDefaultsKnown = true; ///< false: other values may say what these do not
    std::string version = {}; ///< of the chart, as it is written; empty = the newest
};

/// Adds what HelmReleases, Applications of Argo CD and the like install. A chart that is installed in the same
/// namespace again is meant for another cluster: these are returned.
std::vector<Cluster> installCharts(Reading& reading, Cluster& cluster);

/// What scripts and helmfiles install, and files of values that nobody names: each is a cluster of its own.
/// `likelyName` is taken for a release whose name nobody says; empty = that of its chart.
std::vector<Cluster> clustersOfValues(Reading& reading, const std::string& likelyName);

/// Adds the chart's objects, and notes what it does not read.
void install(Release release, Cluster& cluster, std::vector<Ignored>& ignored);

/// "kube-prometheus-stack" for "prometheus-community/kube-prometheus-stack"; empty for a chart that we do not know.
std::string knownChart(std::string_view name);
/// Each chart has values that no other one has. Empty if these show none that we know.
std::string chartOfValues(const yaml::Node* values);

// Layers.

/// A document that is not at hand or no YAML leaves all values open. `what` is its name for people.
void addLayer(Release& release, const Document& document, const std::string& what);
/// A file of values, named as from `folder` or one above it.
void addValuesFile(Reading& reading, Release& release, const std::string& folder, const Text& path);
/// "alertmanager.alertmanagerSpec.replicas" and its value, as `--set` has them.
void addSetting(Release& release, const std::string& path, const Text& value);
/// Of a folder with a Chart.yaml: what it depends on.
std::vector<Part> partsOf(Reading& reading, const std::string& folder);
/// The same into a release, with the folder's values.yaml as its lowest layer.
void takeOwnChart(Reading& reading, Release& release, const std::string& folder);
/// The release with its layers joined. A node has a line but no file, so all stand in the uppermost layer that has
/// `path`, or most of it. What other layers bring stands at the map that holds it.
Release placedAt(const Release& release, std::string_view path);

// The charts. Each adds its objects.

/// Notes what stands where the stack does not look, and moves it to where it does: then nothing else is said about it.
void putRight(const std::string& file, yaml::Node& values, std::vector<Ignored>& ignored);
void installStack(const Release& release, Cluster& cluster);
void installAlertmanager(const Release& release, Cluster& cluster);
void installPrometheus(const Release& release, Cluster& cluster);

// What they share.

/// Fills in what is missing, as Helm does: maps are joined, all else counts as a whole.
void addDefaults(yaml::Node& values, const yaml::Node& defaults);
/// A text of ours as a node, all of it at the place of another one.
yaml::Node written(std::string_view text, const yaml::Node& where);
/// An object that a chart makes. `where` is what a finding about it as a whole points to.
Manifest madeObject(const Release& release, std::string_view group, std::string_view kind, const std::string& name,
    const yaml::Node& where, yaml::Node spec);
/// A ConfigMap or a Secret with one file, which is a value of the chart.
Manifest madeFile(const Release& release, std::string_view kind, const std::string& name, const std::string& key,
    const yaml::Node& value);
/// A map that may be missing; an empty one then.
const yaml::Node& mapIn(const yaml::Node& values, std::string_view key);
/// The place of a key, or of the map where it is not written.
const yaml::Node& keyIn(const yaml::Node& values, std::string_view key);
/// Whether a value is there and says something: no "", {} or [].
bool isGiven(const yaml::Node* value);
/// `podAntiAffinity` of a chart ("soft", "hard" or "") as Kubernetes has it, beside what `affinity` says.
void setAntiAffinity(yaml::Node& pod, const std::string& strength, const std::map<std::string, std::string>& labels,
    const std::string& topologyKey);

} // namespace halab::deploy::kubernetes
