// Reads Helm values that no Kubernetes object refers to. A script or helmfile may show how they are installed;
// otherwise that is inferred from their file names and content.

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/json.h"
#include "base/regex.h"
#include "deploy/fields/field_table.h"
#include "deploy/paths.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/rendering.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns the positional arguments of a `helm` command: verb, release and chart.
std::vector<SourceValue> positionalHelmArguments(const shell::ShellCommand& command)
{
    static constexpr std::array<std::string_view, 19> optionsWithValue{"-f", "-n", "--description", "--labels",
        "--set-json", "--set-literal", "--history-max", "--kube-context", "--kubeconfig", "--namespace", "--output-dir",
        "--post-renderer", "--repo", "--set", "--set-file", "--set-string", "--timeout", "--values", "--version"};
    std::vector<SourceValue> out;
    for (std::size_t i = 1; i < command.words.size(); ++i)
        if (!command.words[i].value.starts_with('-') &&
            !std::ranges::contains(optionsWithValue, command.words[i - 1].value))
            out.push_back(command.words[i]);
    return out;
}

/// Sets the release's chart. `chart` is a chart name or the folder of a local chart.
void setChart(DeploymentInput& input, HelmRelease& release, const std::string& folder, const SourceValue& chart)
{
    const auto chartFile = findFileUpwards(input, folder, chart.value + "/Chart.yaml");
    if (!chartFile.empty())
        loadLocalChart(input, release, folderOf(chartFile));
    if (chart.known && (chartFile.empty() || !supportedChartName(chart.value).empty()))
        release.chart = chart.value;
    if (chart.known && chartFile.empty() && !chart.value.starts_with('.'))
        release.repository = folderOf(chart.value);
}

/// Applies the --set flags of `command` in Helm's order of precedence.
void addSettingFlags(const shell::ShellCommand& command, HelmRelease& release)
{
    for (const SourceValue& setting : optionValues(command, {"--set-json"})) {
        const auto equals = setting.value.find('=');
        const std::string path = setting.value.substr(0, equals), text = setting.value.substr(equals + 1);
        if (!setting.known || equals == std::string::npos || path.find_first_of("{[\\") != std::string::npos ||
            !json::parse(text)) {
            release.unappliedSettings.push_back({.value = "--set-json=" + setting.value, .location = setting.location});
            continue;
        }
        std::string nested = "{" + path + ": ";
        replaceAll(nested, ".", ": {");
        ValuesLayer& layer = release.layers.emplace_back();
        layer.document.location = {.file = setting.location.file};
        layer.values.line = setting.location.line;
        layer.values = parseSnippetAt(nested + text + std::string(splitAt(path, '.').size(), '}'), layer.values);
    }
    for (const SourceValue& settings : optionValues(command, {"--set", "--set-string"})) {
        std::string setting;
        for (const std::string& part : splitAt(settings.value, ',')) {
            setting += (setting.empty() ? "" : ",") + part;
            if (setting.ends_with('\\') || std::ranges::count(setting, '{') > std::ranges::count(setting, '}'))
                continue; // the comma belongs to the value
            if (const auto equals = setting.find('='); equals != std::string::npos)
                addSetting(release, setting.substr(0, equals),
                    {.value = setting.substr(equals + 1),
                        .location = settings.location,
                        .known = !isTemplate(setting)});
            setting.clear();
        }
    }
    for (const SourceValue& setting : optionValues(command, {"--set-literal"}))
        release.unappliedSettings.push_back({.value = "--set-literal=" + setting.value, .location = setting.location});
}

/// Records each flag of `command` that is neither applied nor known to leave the manifests unchanged.
void addUnknownFlagGaps(const shell::ShellCommand& command, HelmRelease& release)
{
    static const Regex known = *Regex::compileAnchored(
        "-[fin]|--(values|set|set-string|set-json|set-literal|namespace|version|repo|reuse-values|reset-values|"
        "install|create-namespace|wait.*|timeout|atomic|rollback-on-failure|cleanup-on-fail|force.*|debug|dry-run|"
        "kube.*|history-max|description|labels|dependency-update|skip-crds|no-hooks|hide-notes|devel)");
    for (const SourceValue& word : command.words)
        if (const auto flag = word.value.substr(0, word.value.find('='));
            flag.size() > 1 && flag.starts_with('-') && !known.matches(flag))
            release.gaps.emplace_back(unappliedSettingGap(flag, word.location)).aspect = ServerAspect::All;
}

void addReleasesOfScripts(DeploymentInput& input, std::vector<HelmRelease>& out)
{
    const auto commands = findScriptCommands(input, "helm");
    std::map<std::string, std::string> urlByRepository;
    for (const shell::ShellCommand& command : commands)
        if (const auto words = positionalHelmArguments(command);
            words.size() > 3 && words[0].value == "repo" && words[3].known)
            urlByRepository[words[2].value] = words[3].value;
    for (const shell::ShellCommand& command : commands) {
        const auto arguments = positionalHelmArguments(command);
        if (arguments.size() < 3 || (arguments[0].value != "install" && arguments[0].value != "upgrade"))
            continue;
        const auto files = optionValues(command, {"-f", "--values"});
        if (!std::ranges::all_of(files, &SourceValue::known)) // for "values-$STAGE.yaml", infer from file names instead
            continue;
        const auto lastOptionValue = [&](std::initializer_list<std::string_view> names) {
            const auto values = optionValues(command, names);
            return values.empty() || !values.back().known ? std::string() : values.back().value;
        };
        HelmRelease& release = out.emplace_back();
        release.location = command.words.front().location;
        release.name = arguments[1].known ? arguments[1].value : "";
        release.nameSpace = lastOptionValue({"-n", "--namespace"});
        release.version = lastOptionValue({"--version"});
        setChart(input, release, command.folder, arguments[2]);
        if (const std::string url = lastOptionValue({"--repo"}) + urlByRepository[release.repository]; !url.empty())
            release.repository = url;
        if (std::ranges::contains(command.words, "--reuse-values", &SourceValue::value))
            addLayer(release, documentOf(input, {}), "--reuse-values");
        for (const SourceValue& file : files)
            for (const std::string& name : splitAt(file.value, ','))
                addValuesFile(input, release, command.folder, {.value = name, .location = file.location});
        addSettingFlags(command, release);
        addUnknownFlagGaps(command, release);
    }
}

void addReleaseOfHelmfile(
    DeploymentInput& input, const SourceDocument& document, const yaml::Node& item, HelmRelease& release)
{
    const std::string& file = document.location.file;
    release.location = locationOf(item, file);
    release.name = memberText(&item, "name");
    release.nameSpace = memberText(&item, "namespace");
    release.version = memberText(&item, "version");
    setChart(input, release, folderOf(file), scalarOf(memberOf(&item, "chart"), file));
    for (const auto& repository : itemsOf(document.root.get(), "repositories"))
        if (memberText(&repository, "name") == release.repository)
            release.repository = memberText(&repository, "url");
    for (const auto* key : {"values", "secrets"})
        for (const auto& values : itemsOf(memberOf(&item, key))) {
            if (values.kind == yaml::Node::Kind::Map)
                release.layers.push_back({.document = document, .values = values});
            else
                addValuesFile(input, release, folderOf(file), scalarOf(&values, file));
        }
    for (const auto& setting : itemsOf(memberOf(&item, "set")))
        if (const auto* value = memberOf(&setting, "value"))
            addSetting(release, memberText(&setting, "name"), scalarOf(value, file));
}

/// Returns true for a helmfile that only serves to extract CRDs. Only `helm template` has the flag --include-crds.
bool extractsCrds(const SourceDocument& helmfile)
{
    return std::ranges::contains(
        itemsOf(memberAt(helmfile.root.get(), "helmDefaults.args")), "--include-crds", &yaml::Node::scalar);
}

void addReleasesOfHelmfiles(DeploymentInput& input, std::vector<HelmRelease>& out)
{
    for (const auto& file : input.files)
        if (file.first.contains("helmfile"))
            for (const SourceDocument& document : documentsOf(input, file.first))
                for (const auto& item : itemsOf(memberOf(document.root.get(), "releases")))
                    if (!extractsCrds(document))
                        addReleaseOfHelmfile(input, document, item, out.emplace_back());
}

bool mayHoldValues(std::string_view text)
{
    constexpr std::array<std::string_view, 13> words{"stringConfig", "defaultRules", "prometheusOperator",
        "prometheusSpec", "alertmanagerSpec", "alertManagerSpec", "additionalPrometheusRulesMap", "serverFiles",
        "receivers:", "server:", "alertmanager:", "prometheus:", "replicaCount:"};
    return !looksLikeManifest(text) && std::ranges::any_of(words, [&](auto word) { return text.contains(word); });
}

/// Replaces the labels that depend on the Helm release name with a placeholder, because a values file does not reveal
/// that name. Applies to the pod selectors under `affinity` and `topologySpreadConstraints`. Names made of `fullName`,
/// the fullnameOverride, are known.
void markReleaseNameUnknown(yaml::Node& node, const std::string& fullName, bool isSelector = false)
{
    static constexpr std::array<std::string_view, 4> releaseLabels{
        "app.kubernetes.io/instance", "release", "prometheus", "alertmanager"};
    const auto isReleaseLabel = [](std::string_view key) { return std::ranges::contains(releaseLabels, key); };
    if (isSelector && isReleaseLabel(memberText(&node, "key")))
        setScalar(ensureMember(node, "key"), "{{ .Release.Name }}");
    for (yaml::Node& item : node.items)
        markReleaseNameUnknown(item, fullName, isSelector);
    for (yaml::Member& member : node.members) {
        const std::string& key = member.key.scalar;
        const bool isInside = isSelector || key == "affinity" || key == "topologySpreadConstraints";
        const bool isOverridden = !fullName.empty() && member.value.scalar.starts_with(fullName + "-");
        if (isInside && !isOverridden && isReleaseLabel(key) && member.value.kind == yaml::Node::Kind::Scalar)
            setScalar(member.value, "{{ .Release.Name }}");
        else
            markReleaseNameUnknown(member.value, fullName, isInside);
    }
}

/// Returns true if `folder` holds a copy of a supported upstream Helm chart.
bool isVendoredChart(DeploymentInput& input, const std::string& folder)
{
    const auto& documents = documentsOf(input, resolvePath(folder, "Chart.yaml"));
    const auto chartName =
        documents.empty() ? std::string() : supportedChartName(memberText(documents.front().root.get(), "name"));
    // A wrapper chart often has the same name as its dependency.
    return !chartName.empty() && std::ranges::none_of(readSubcharts(input, folder), [&](const Subchart& subchart) {
        return subchart.chart == chartName;
    });
}

/// Builds a release from a single values file. HelmRelease::chart is empty if no chart is detected. The release has no
/// layers if the file does not look like Helm values.
HelmRelease releaseOfFile(DeploymentInput& input, const std::string& name)
{
    const SourceDocument document = documentOf(input, name);
    const yaml::Node* root = document.root.get();
    HelmRelease out;
    if (root == nullptr || root->kind != yaml::Node::Kind::Map)
        return out;
    const std::string stack = "kube-prometheus-stack";
    if (!isVendoredChart(input, folderOf(name))) {
        out.subcharts = readSubcharts(input, folderOf(name));
        if (out.subcharts.empty() && hasServerTemplates(input, folderOf(name)))
            return out; // only the chart's own templates say what these values mean
    }
    if (out.subcharts.empty())
        out.subcharts = {{.chart = stack, .valuesKey = stack, .version = {}}};
    if (std::ranges::none_of(
            out.subcharts, [&](const Subchart& subchart) { return memberOf(root, subchart.valuesKey) != nullptr; }))
        out.subcharts.clear();
    out.chart = out.subcharts.empty() ? detectChart(root) : out.subcharts.front().chart;
    if (out.chart.empty() && !fileNameOf(name).contains("values"))
        return {};
    out.location = {.file = name};
    if (const auto chartFile = resolvePath(folderOf(name), "Chart.yaml"); input.files.contains(chartFile))
        out.chartFile = chartFile;
    out.layers = {{.document = document, .values = *root}};
    return out;
}

/// Returns true if `base` appears to hold shared values that `file` overrides. The name of `base` must be generic, such
/// as "common.yaml", or a shorter form of the name of `file`. `base` must also be next to `file`, in a parent folder,
/// or in a sibling folder such as "base".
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
    const auto baseWords = wordsOf(base), fileWords = wordsOf(file);
    const std::string folder = folderOf(base);
    const bool hasSharedName = std::ranges::any_of(baseWords, isShared);
    if (folder == folderOf(file)) // "kps-values.yaml" for "kps-values-prod.yaml"
        return std::ranges::none_of(fileWords, isShared) &&
            (hasSharedName || (baseWords.size() < fileWords.size() && std::ranges::includes(fileWords, baseWords)));
    const auto rest = relativeToFolder(isShared(fileNameOf(folder)) ? folderOf(folder) : folder, file);
    return (baseWords.empty() || hasSharedName) && !rest.empty() && std::ranges::count(rest, '/') <= 2;
}

/// Returns true if `base` and `upper` may hold values for the same chart. If both have a detected chart, the charts
/// must match. If only one has, the other file must be in the same folder and have a generic key such as
/// `replicaCount`. Returns false if neither has a detected chart.
bool canBeLayered(const HelmRelease& base, const HelmRelease& upper)
{
    const auto hasGenericValues = [](const HelmRelease& candidate) {
        const auto& values = candidate.layers.front().values;
        return candidate.chart.empty() &&
            std::ranges::any_of(std::array{"alertmanager", "prometheus", "server", "replicaCount"},
                [&](const char* key) { return memberOf(&values, key) != nullptr; });
    };
    if (base.chart.empty() == upper.chart.empty())
        return !base.chart.empty() && base.chart == upper.chart && base.subcharts.empty() == upper.subcharts.empty();
    return (hasGenericValues(base) || hasGenericValues(upper)) &&
        folderOf(base.location.file) == folderOf(upper.location.file);
}

/// Combines two Helm releases so that the values of `upper` override those of `base`. This order is a guess, so it is
/// recorded as an assumption in the result's `gaps`.
HelmRelease layerReleases(const HelmRelease& base, const HelmRelease& upper)
{
    HelmRelease out = base.chart.empty() ? upper : base;
    out.location = upper.location;
    out.layers = {base.layers.front(), upper.layers.front()};
    out.gaps.push_back({.reason = Gap::Reason::Assumed,
        .aspect = ServerAspect::Configuration,
        .location = upper.location,
        .text =
            formatText(I18n::tr("No file says how these values are installed. HA Lab assumes that they lie over %1, "
                                "and does not judge that file by itself."),
                {base.location.file})});
    return out;
}

/// Adds the values.yaml of a copied upstream chart to `files` if no values outside the chart are meant for it. Its
/// users then edit that file in place.
void addEditedCharts(DeploymentInput& input, const std::vector<HelmRelease>& vendored, std::vector<HelmRelease>& files)
{
    for (const HelmRelease& chart : vendored) {
        const std::string folder = folderOf(chart.location.file);
        const auto overridesChart = [&](const std::string& name) {
            const bool isInSubfolder = relativeToFolder(folder, name).contains('/');
            return !isInSubfolder && input.files.contains(name) && mayHoldValues(input.files.at(name)) &&
                releaseOfFile(input, name).chart == chart.chart;
        };
        const bool isSubchart =
            fileNameOf(folderOf(folder)) == "charts" && input.files.contains(resolvePath(folder, "../../Chart.yaml"));
        if (isSubchart || std::ranges::any_of(input.usedFiles, overridesChart) ||
            std::ranges::any_of(files, [&](const HelmRelease& other) { return overridesChart(other.location.file); }))
            input.deployment.gaps.push_back({.reason = Gap::Reason::Skipped,
                .location = chart.location,
                .text = I18n::tr("HA Lab takes these for the chart's own values, and does not judge them.")});
        else
            files.push_back(chart);
    }
}

void addReleasesOfFiles(DeploymentInput& input, std::vector<HelmRelease>& out)
{
    std::vector<std::string> names;
    for (const auto& [name, text] : input.files)
        if (mayHoldYaml(input, name) && !input.usedFiles.contains(name) && mayHoldValues(text))
            names.push_back(name);
    std::vector<HelmRelease> files, vendored;
    for (const std::string& name : names) {
        auto candidate = releaseOfFile(input, name);
        if (candidate.layers.empty() ||
            (fileNameOf(folderOf(name)) == "ci" && isVendoredChart(input, folderOf(folderOf(name)))))
            continue;
        if (fileNameOf(name) != "values.yaml" || !isVendoredChart(input, folderOf(name)))
            files.push_back(std::move(candidate));
        else if (!candidate.chart.empty())
            vendored.push_back(std::move(candidate));
    }
    addEditedCharts(input, vendored, files);
    std::set<std::string> layered;
    for (const HelmRelease& upper : files) {
        const HelmRelease* nearest = nullptr;
        for (const HelmRelease& base : files)
            if (canBeLayered(base, upper) && isBaseFor(base.location.file, upper.location.file) &&
                (nearest == nullptr || base.location.file.size() > nearest->location.file.size()))
                nearest = &base;
        if (nearest == nullptr)
            continue;
        out.push_back(layerReleases(*nearest, upper));
        layered.insert({nearest->location.file, upper.location.file});
    }
    for (const HelmRelease& candidate : files) {
        if (candidate.chart.empty() || layered.contains(candidate.location.file))
            continue;
        const auto isSibling = [&](const HelmRelease& other) {
            return other.chart == candidate.chart && folderOf(other.location.file) == folderOf(candidate.location.file);
        };
        HelmRelease& release = out.emplace_back(candidate);
        release.areDefaultsKnown = std::ranges::count_if(files, isSibling) == 1;
        release.gaps.push_back({.reason = Gap::Reason::Assumed,
            .location = candidate.location,
            .text = release.areDefaultsKnown
                ? formatText(I18n::tr("No file says how these values are installed. HA Lab "
                                      "assumes the chart %1, and no other values."),
                      {candidate.chart})
                : formatText(I18n::tr("No file says how these values of %1 are installed. "
                                      "The files beside them may set what they leave out."),
                      {candidate.chart})});
    }
}

/// Adds a release for each of the user's own charts that nothing installs. Only the real Helm can read those.
void addReleasesOfCharts(DeploymentInput& input, std::vector<HelmRelease>& out)
{
    for (const auto& file : input.files) {
        const std::string folder = folderOf(file.first);
        if (fileNameOf(file.first) != "Chart.yaml" || !hasServerTemplates(input, folder) ||
            isVendoredChart(input, folder) || std::ranges::contains(out, file.first, &HelmRelease::chartFile))
            continue;
        out.emplace_back().location = {.file = file.first};
        loadLocalChart(input, out.back(), folder);
    }
}

} // namespace

std::vector<ManifestCluster> readHelmClusters(DeploymentInput& input, const std::string& defaultReleaseName)
{
    std::vector<HelmRelease> releases;
    addReleasesOfScripts(input, releases);
    addReleasesOfHelmfiles(input, releases);
    addReleasesOfFiles(input, releases);
    if (input.options.render)
        addReleasesOfCharts(input, releases);
    std::vector<ManifestCluster> out;
    std::map<std::string, int> counts; // number of sites per file
    std::set<std::string> seen; // a script may install the same release in two branches
    for (HelmRelease& release : releases) {
        std::string fingerprint = release.chart;
        std::string file = release.location.file;
        for (ValuesLayer& layer : release.layers) {
            if (release.name.empty() && !input.options.render)
                markReleaseNameUnknown(layer.values, memberText(&layer.values, "fullnameOverride"));
            fingerprint += canonicalYaml(layer.values);
            if (layer.document.root) {
                file = layer.document.location.file;
                input.usedFiles.insert(file);
            }
        }
        if (!seen.insert(file + fingerprint).second)
            continue;
        if (release.name.empty())
            release.name = defaultReleaseName;
        const int count = ++counts[file];
        out.push_back(
            {.site = "helm:" + file + (count > 1 ? " " + std::to_string(count) : ""), .objects = {}, .file = file});
        installRelease(input, std::move(release), out.back());
    }
    return out;
}

} // namespace halab::deploy::kubernetes
