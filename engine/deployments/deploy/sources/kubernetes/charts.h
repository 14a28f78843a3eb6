#pragma once

// Reads Helm values and emulates three charts: kube-prometheus-stack, prometheus and alertmanager.

#include "deploy/sources/kubernetes/cluster.h"

#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// The Helm values from one file or command-line option.
struct ValuesLayer {
    SourceDocument document;
    yaml::Node values; ///< The parsed Helm values. Their line and column numbers refer to the file of `document`.
};

/// A dependency of a chart.
struct Subchart {
    /// The subchart's name, the key of its values within the parent chart's values, and its version.
    std::string chart, valuesKey, version;
    std::string repository = {};
};

/// A chart with the values that it is installed with.
struct HelmRelease {
    std::string chart, name, nameSpace;
    SourceLocation location; ///< Location of the command or resource that installs this Helm release.
    /// The Helm values, with one layer per source, such as a values file or --set. Later layers override earlier ones.
    std::vector<ValuesLayer> layers;
    /// The chart's dependencies, limited to the charts that HA Lab supports. Used if the release installs the user's
    /// own chart.
    std::vector<Subchart> subcharts;
    std::vector<Gap> gaps;
    // `values` and `document` are filled in by mergeLayers().
    /// The Helm values that result from merging all `layers`. Their line and column numbers refer to the file of
    /// `document`.
    yaml::Node values;
    SourceDocument document;
    /// True if the Helm chart's defaults are known to apply. False if some Helm values could not be read, because they
    /// might override the defaults.
    bool areDefaultsKnown = true;
    std::string version = {}; ///< The chart version as written; empty means the latest.
    std::string repository = {}; ///< Its URL, or else its local name. Empty if no file names it.
    std::string chartFile = {}; ///< The path of Chart.yaml, if the chart is among the input files.
    /// Flags such as "--set=a[0]=b" that are not in `layers`, so that only the real Helm applies them.
    std::vector<SourceValue> unappliedSettings = {};
};

/// Installs the charts that the resources of `cluster` request, such as HelmReleases and Argo CD Applications. The
/// generated objects are added to `cluster`. A second installation of a chart in the same namespace is assumed to be
/// meant for another cluster. Returns these additional clusters.
std::vector<ManifestCluster> installCharts(DeploymentInput& input, ManifestCluster& cluster);

/// Returns one set of Kubernetes objects for each Helm release that a script or helmfile installs. A values file that
/// nothing references counts as a release too. An unnamed release is called `defaultReleaseName`. If that argument is
/// empty, the chart's name is used.
std::vector<ManifestCluster> readHelmClusters(DeploymentInput& input, const std::string& defaultReleaseName);

/// Adds the Kubernetes objects of a Helm release to `cluster`. Helm values that have no effect on the chart are
/// recorded in the deployment.
void installRelease(DeploymentInput& input, HelmRelease release, ManifestCluster& cluster);

/// Returns true if the templates of the chart in `folder` appear to define a Prometheus or an Alertmanager.
bool hasServerTemplates(const DeploymentInput& input, const std::string& folder);
/// Returns the chart name without its repository ("kube-prometheus-stack" for
/// "prometheus-community/kube-prometheus-stack"), or an empty string if the chart is not supported.
std::string supportedChartName(std::string_view name);
/// Detects the supported chart that `values` are for, from keys that only this chart has. Returns an empty string if no
/// chart matches.
std::string detectChart(const yaml::Node* values);

// Values layers.

/// Adds the Helm values in `document` to `release`, overriding earlier values. If the document is unavailable or
/// invalid, records it as missing information (a Gap) under `displayName`. The chart's defaults then count as unknown.
void addLayer(HelmRelease& release, const SourceDocument& document, const std::string& displayName);
/// Adds the Helm values file at `path` to `release`, overriding earlier values. `path` is resolved against `folder` or
/// one of that folder's parents.
void addValuesFile(DeploymentInput& input, HelmRelease& release, const std::string& folder, const SourceValue& path);
/// Overrides one Helm value of `release`, as `helm --set` does, by adding a new layer of values. `path` is the dotted
/// key, such as "alertmanager.alertmanagerSpec.replicas".
void addSetting(HelmRelease& release, const std::string& path, const SourceValue& value);
/// Returns the Helm chart dependencies listed in `folder`/Chart.yaml. Includes only charts that HA Lab supports.
std::vector<Subchart> readSubcharts(DeploymentInput& input, const std::string& folder);
/// Loads the Helm chart in `folder` into `release`. Sets the release's subcharts, and adds the chart's values.yaml with
/// the lowest priority.
void loadLocalChart(DeploymentInput& input, HelmRelease& release, const std::string& folder);
/// Returns a copy of `release` with its layers of Helm values (such as values files) merged into `values`.
/// YAML nodes store a line but no file, so only one layer can keep its source positions. That is the topmost layer
/// containing the key `path`. If no layer contains it, shorter prefixes of `path` are tried. Values from other layers
/// get the position of their parent map.
HelmRelease mergeLayers(const HelmRelease& release, std::string_view path);

// The emulated charts. Each install function adds the chart's objects to the cluster.

/// Finds Helm values that kube-prometheus-stack ignores, and adds them to `ignored`. To avoid follow-up findings, also
/// corrects two mistakes in `values`: a spec block in the wrong place, and a key in the wrong letter case.
void fixMisplacedValues(const std::string& file, yaml::Node& values, std::vector<IgnoredSetting>& ignored);
/// Adds each additionalPrometheusRules that kube-prometheus-stack ignores, because additionalPrometheusRulesMap is set.
void findIgnoredRuleLists(const HelmRelease& release, std::vector<IgnoredSetting>& ignored);
void installStackChart(const HelmRelease& release, ManifestCluster& cluster);
void installAlertmanagerChart(const HelmRelease& release, ManifestCluster& cluster);
void installPrometheusChart(const HelmRelease& release, ManifestCluster& cluster);
/// Returns true for the scrape job that stands for the discovery jobs of the chart `prometheus`.
bool isMockChartJob(const yaml::Node& job);
/// Adds the ConfigMap `name` of the chart `prometheus`, with prometheus.yml and the rule files. `alertmanagers` are the
/// addresses of the pods of its subchart.
void addPrometheusChartFiles(const HelmRelease& unmerged, const std::string& name,
    const std::vector<std::string>& alertmanagers, ManifestCluster& cluster);

// Helpers shared by the charts.

/// Fills in missing values as Helm does: maps are merged, while lists and scalars are not.
void addDefaults(yaml::Node& values, const yaml::Node& defaults);
/// Parses a built-in YAML snippet and gives all its nodes the position of `locationNode`.
yaml::Node parseSnippetAt(std::string_view text, const yaml::Node& locationNode);
/// Builds an object that a chart generates. Findings about the object as a whole point to `locationNode`.
Manifest makeChartObject(const HelmRelease& release, std::string_view group, std::string_view kind,
    const std::string& name, const yaml::Node& locationNode, yaml::Node spec);
/// Builds a ConfigMap or Secret with one file, named `key`, whose content is the chart value `value`.
Manifest makeFileObject(const HelmRelease& release, std::string_view kind, const std::string& name,
    const std::string& key, const yaml::Node& value);
/// Returns the map `values[key]`, or an empty node if it is missing.
const yaml::Node& mapOrEmpty(const yaml::Node& values, std::string_view key);
/// Returns the key node for `key`, or `values` itself if the key is missing. Used as a source location.
const yaml::Node& keyNodeOf(const yaml::Node& values, std::string_view key);
/// Returns true if `value` exists and is not "", {} or [].
bool isNonEmpty(const yaml::Node* value);
/// Sets the pod's `affinity.podAntiAffinity` from a chart's `podAntiAffinity` value (`strength`: "soft", "hard" or "").
/// Other kinds of affinity are retained.
void setAntiAffinity(yaml::Node& pod, const std::string& strength, const std::map<std::string, std::string>& labels,
    const std::string& topologyKey);

} // namespace halab::deploy::kubernetes
