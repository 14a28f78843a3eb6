// Reads Helm values that no Kubernetes object refers to. A script or helmfile may show how they are installed;
// otherwise that is inferred from their file names and content.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns the positional arguments of a `helm` command: verb, release and chart.
std::vector<Text> argumentsOfHelm(const shell::Command& command)
{
    static constexpr std::array<std::string_view, 15> withValue{"-f", "-n", "--history-max", "--kube-context",
        "--kubeconfig", "--namespace", "--output-dir", "--post-renderer", "--repo", "--set", "--set-file",
        "--set-string", "--timeout", "--values", "--version"};
    std::vector<Text> out;
    for (std::size_t i = 1; i < command.words.size(); ++i)
        if (!command.words[i].value.starts_with('-') &&
            std::ranges::find(withValue, command.words[i - 1].value) == withValue.end())
            out.push_back(command.words[i]);
    return out;
}

/// Sets the release's chart. `chart` is a chart name or the folder of a local chart.
void setChart(Reading& reading, Release& release, const std::string& folder, const Text& chart)
{
    const auto own = fileNear(reading, folder, chart.value + "/Chart.yaml");
    if (!own.empty())
        takeOwnChart(reading, release, folderOf(own));
    if (chart.known && (own.empty() || !knownChart(chart.value).empty()))
        release.chart = chart.value;
}

void addReleasesOfScripts(Reading& reading, std::vector<Release>& out)
{
    for (const shell::Command& command : commandsOf(reading, "helm")) {
        const auto arguments = argumentsOfHelm(command);
        if (arguments.size() < 3 || (arguments[0].value != "install" && arguments[0].value != "upgrade"))
            continue;
        const auto files = optionsOf(command, {"-f", "--values"});
        if (!std::ranges::all_of(files, &Text::known)) // for "values-$STAGE.yaml", infer from file names instead
            continue;
        const auto last = [&](std::initializer_list<std::string_view> names) {
            const auto all = optionsOf(command, names);
            return all.empty() || !all.back().known ? std::string() : all.back().value;
        };
        Release& release = out.emplace_back();
        release.place = command.words.front().place;
        release.name = arguments[1].known ? arguments[1].value : "";
        release.nameSpace = last({"-n", "--namespace"});
        release.version = last({"--version"});
        setChart(reading, release, command.folder, arguments[2]);
        if (std::ranges::find(command.words, "--reuse-values", &Text::value) != command.words.end())
            addLayer(release, documentOf(reading, {}), "--reuse-values");
        for (const Text& file : files)
            addValuesFile(reading, release, command.folder, file);
        for (const Text& settings : optionsOf(command, {"--set", "--set-string"}))
            for (const std::string& one : splitAt(settings.value, ','))
                if (const auto equals = one.find('='); equals != std::string::npos)
                    addSetting(release, one.substr(0, equals),
                        {.value = one.substr(equals + 1), .place = settings.place, .known = !isTemplate(one)});
    }
}

void addReleaseOfHelmfile(Reading& reading, const Document& document, const yaml::Node& item, Release& release)
{
    const std::string& file = document.place.file;
    release.place = placeOf(item, file);
    release.name = memberText(&item, "name");
    release.nameSpace = memberText(&item, "namespace");
    release.version = memberText(&item, "version");
    setChart(reading, release, folderOf(file), textOf(memberOf(&item, "chart"), file));
    for (const auto* key : {"values", "secrets"})
        for (const auto& values : itemsOf(memberOf(&item, key))) {
            if (values.kind == yaml::Node::Kind::Map)
                release.layers.push_back({.document = document, .values = values});
            else
                addValuesFile(reading, release, folderOf(file), textOf(&values, file));
        }
    for (const auto& setting : itemsOf(memberOf(&item, "set")))
        if (const auto* value = memberOf(&setting, "value"))
            addSetting(release, memberText(&setting, "name"), textOf(value, file));
}

void addReleasesOfHelmfiles(Reading& reading, std::vector<Release>& out)
{
    for (const auto& file : reading.files)
        if (file.first.find("helmfile") != std::string::npos)
            for (const Document& document : documentsOf(reading, file.first))
                for (const auto& item : itemsOf(memberOf(document.root.get(), "releases")))
                    addReleaseOfHelmfile(reading, document, item, out.emplace_back());
}

bool mayHoldValues(std::string_view text)
{
    constexpr std::array<std::string_view, 13> words{"stringConfig", "defaultRules", "prometheusOperator",
        "prometheusSpec", "alertmanagerSpec", "alertManagerSpec", "additionalPrometheusRulesMap", "serverFiles",
        "receivers:", "server:", "alertmanager:", "prometheus:", "replicaCount:"};
    return !looksLikeManifest(text) &&
        std::ranges::any_of(words, [&](auto word) { return text.find(word) != std::string_view::npos; });
}

/// Replaces the release-dependent labels in affinity and spread selectors with a placeholder. Values alone do not
/// reveal the release name, so these pod labels are unknown.
void leaveNameOpen(yaml::Node& node, bool isSelector = false)
{
    static constexpr std::array<std::string_view, 4> named{
        "app.kubernetes.io/instance", "release", "prometheus", "alertmanager"};
    const auto isNamed = [](std::string_view key) { return std::ranges::find(named, key) != named.end(); };
    if (isSelector && isNamed(memberText(&node, "key")))
        setText(memberFor(node, "key"), "{{ .Release.Name }}");
    for (yaml::Node& item : node.items)
        leaveNameOpen(item, isSelector);
    for (yaml::Member& member : node.members) {
        const std::string& key = member.key.scalar;
        const bool isInside = isSelector || key == "affinity" || key == "topologySpreadConstraints";
        if (isInside && isNamed(key) && member.value.kind == yaml::Node::Kind::Scalar)
            setText(member.value, "{{ .Release.Name }}");
        else
            leaveNameOpen(member.value, isInside);
    }
}

/// Returns true if `folder` is a copy of a supported chart. Its values are then only defaults that nobody deploys.
bool isTheChartItself(Reading& reading, const std::string& folder)
{
    const auto& documents = documentsOf(reading, pathFrom(folder, "Chart.yaml"));
    const auto own = documents.empty() ? std::string() : knownChart(memberText(documents.front().root.get(), "name"));
    // A wrapper chart often has the same name as its dependency.
    return !own.empty() &&
        std::ranges::none_of(partsOf(reading, folder), [&](const Part& part) { return part.chart == own; });
}

/// Builds a release from a single values file. Its chart is empty if it cannot be detected, and it has no layers if the
/// file holds no values.
Release releaseOfFile(Reading& reading, const std::string& name)
{
    const Document document = documentOf(reading, name);
    const yaml::Node* root = document.root.get();
    Release out;
    if (root == nullptr || root->kind != yaml::Node::Kind::Map)
        return out;
    const std::string stack = "kube-prometheus-stack";
    out.parts = partsOf(reading, folderOf(name));
    if (out.parts.empty())
        out.parts = {{.chart = stack, .key = stack, .version = {}}};
    if (std::ranges::none_of(out.parts, [&](const Part& part) { return memberOf(root, part.key) != nullptr; }))
        out.parts.clear();
    out.chart = out.parts.empty() ? chartOfValues(root) : out.parts.front().chart;
    if (out.chart.empty() && fileNameOf(name).find("values") == std::string_view::npos)
        return {};
    out.place = {.file = name};
    out.layers = {{.document = document, .values = *root}};
    return out;
}

/// Returns true if `base` appears to hold the shared values that `file` overrides. Its name must suggest that, and it
/// must be next to `file`, in a parent folder, or in a sibling folder such as "base".
bool isBaseFor(const std::string& base, const std::string& file)
{
    const auto isShared = [](std::string_view word) {
        return word == "common" || word == "base" || word == "default" || word == "defaults" || word == "shared";
    };
    const auto wordsOf = [](const std::string& name) {
        std::string stem(fileNameOf(name).substr(0, fileNameOf(name).rfind('.')));
        std::ranges::replace_if(
            stem, [](char c) { return c == '.' || c == '_'; }, '-');
        const auto words = splitAt(stem, '-');
        std::set<std::string> out(words.begin(), words.end());
        out.erase("values");
        return out;
    };
    const auto own = wordsOf(base), its = wordsOf(file);
    const std::string folder = folderOf(base);
    const bool isCalledShared = std::ranges::any_of(own, isShared);
    if (folder == folderOf(file)) // "kps-values.yaml" for "kps-values-prod.yaml"
        return std::ranges::none_of(its, isShared) &&
            (isCalledShared || (own.size() < its.size() && std::ranges::includes(its, own)));
    const auto rest = below(isShared(fileNameOf(folder)) ? folderOf(folder) : folder, file);
    return (own.empty() || isCalledShared) && !rest.empty() && std::ranges::count(rest, '/') <= 2;
}

/// Returns true if both may be values of the same chart, and at least one of them identifies that chart.
bool fitTogether(const Release& base, const Release& upper)
{
    const auto mayBeOfAny = [](const Release& one) {
        const auto& values = one.layers.front().values;
        return one.chart.empty() &&
            std::ranges::any_of(std::array{"alertmanager", "prometheus", "server", "replicaCount"},
                [&](const char* key) { return memberOf(&values, key) != nullptr; });
    };
    if (base.chart.empty() == upper.chart.empty())
        return !base.chart.empty() && base.chart == upper.chart && base.parts.empty() == upper.parts.empty();
    return (mayBeOfAny(base) || mayBeOfAny(upper)) && folderOf(base.place.file) == folderOf(upper.place.file);
}

/// Returns a release with the values of `upper` over those of `base`, and records that assumption as a gap.
Release laidOver(const Release& base, const Release& upper)
{
    Release out = base.chart.empty() ? upper : base;
    out.place = upper.place;
    out.layers = {base.layers.front(), upper.layers.front()};
    out.gaps.push_back({.why = Gap::Why::Assumed,
        .aspect = Aspect::Configuration,
        .place = upper.place,
        .text = filled(Words::tr("No file says how these values are installed. HA Lab assumes that they lie over %1, "
                                 "and does not judge that file by itself."),
            {base.place.file})});
    return out;
}

void addReleasesOfFiles(Reading& reading, std::vector<Release>& out)
{
    std::vector<std::string> names;
    for (const auto& [name, text] : reading.files)
        if ((name.ends_with(".yaml") || name.ends_with(".yml")) && !reading.used.contains(name) && mayHoldValues(text))
            names.push_back(name);
    std::vector<Release> files;
    for (const std::string& name : names) {
        auto one = releaseOfFile(reading, name);
        if (!one.layers.empty() && (fileNameOf(name) != "values.yaml" || !isTheChartItself(reading, folderOf(name))) &&
            !(fileNameOf(folderOf(name)) == "ci" && isTheChartItself(reading, folderOf(folderOf(name)))))
            files.push_back(std::move(one));
        else if (!one.chart.empty() && fileNameOf(name) == "values.yaml")
            reading.deployment.gaps.push_back({.why = Gap::Why::PassedOver,
                .place = one.place,
                .text = Words::tr("HA Lab takes these for the chart's own values, and does not judge them.")});
    }
    std::set<std::string> layered;
    for (const Release& upper : files) {
        const Release* nearest = nullptr;
        for (const Release& base : files)
            if (fitTogether(base, upper) && isBaseFor(base.place.file, upper.place.file) &&
                (nearest == nullptr || base.place.file.size() > nearest->place.file.size()))
                nearest = &base;
        if (nearest == nullptr)
            continue;
        out.push_back(laidOver(*nearest, upper));
        layered.insert({nearest->place.file, upper.place.file});
    }
    for (const Release& one : files) {
        if (one.chart.empty() || layered.contains(one.place.file))
            continue;
        const auto isBeside = [&](const Release& other) {
            return other.chart == one.chart && folderOf(other.place.file) == folderOf(one.place.file);
        };
        Release& release = out.emplace_back(one);
        release.areDefaultsKnown = std::ranges::count_if(files, isBeside) == 1;
        release.gaps.push_back({.why = Gap::Why::Assumed,
            .place = one.place,
            .text = release.areDefaultsKnown ? filled(Words::tr("No file says how these values are installed. HA Lab "
                                                                "assumes the chart %1, and no other values."),
                                                   {one.chart})
                                             : filled(Words::tr("No file says how these values of %1 are installed. "
                                                                "The files beside them may set what they leave out."),
                                                   {one.chart})});
    }
}

} // namespace

std::vector<Cluster> clustersOfValues(Reading& reading, const std::string& likelyName)
{
    std::vector<Release> releases;
    addReleasesOfScripts(reading, releases);
    addReleasesOfHelmfiles(reading, releases);
    addReleasesOfFiles(reading, releases);
    std::vector<Cluster> out;
    std::map<std::string, int> counts; // number of sites per file
    std::set<std::string> seen; // a script may install the same release in two branches
    for (Release& release : releases) {
        std::string all = release.chart;
        std::string file = release.place.file;
        for (Layer& layer : release.layers) {
            if (release.name.empty())
                leaveNameOpen(layer.values);
            all += settingsOf(layer.values);
            if (layer.document.root) {
                file = layer.document.place.file;
                reading.used.insert(file);
            }
        }
        if (!seen.insert(file + all).second)
            continue;
        if (release.name.empty())
            release.name = likelyName;
        const int count = ++counts[file];
        out.push_back(
            {.site = "helm:" + file + (count > 1 ? " " + std::to_string(count) : ""), .objects = {}, .file = file});
        install(std::move(release), out.back(), reading.deployment.ignored);
    }
    return out;
}

} // namespace halab::deploy::kubernetes
