#include "deploy/sources/kubernetes/manifest.h"

#include "base/base64.h"
#include "base/regex.h"
#include "base/text.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::deploy::kubernetes {

namespace {

constexpr int listDepthMax = 4;

void addManifests(const SourceDocument& document, const std::shared_ptr<const yaml::Node>& node,
    std::vector<Manifest>& out, int depth)
{
    const std::string kind = memberText(node.get(), "kind");
    const std::string version = memberText(node.get(), "apiVersion");
    if (kind.empty() || version.empty())
        return;
    if (kind.ends_with("List") && memberOf(node.get(), "items") != nullptr) {
        if (depth < listDepthMax)
            for (const yaml::Node& item : itemsOf(memberOf(node.get(), "items")))
                addManifests(document, {node, &item}, out, depth + 1);
        return;
    }
    const auto* metadata = memberOf(node.get(), "metadata");
    Manifest manifest;
    const auto slash = version.find('/');
    manifest.group = slash == std::string::npos ? "" : version.substr(0, slash);
    manifest.kind = kind;
    manifest.name = memberText(metadata, "name");
    manifest.originalName = manifest.name;
    manifest.nameSpace = memberText(metadata, "namespace");
    if (isTemplate(manifest.nameSpace))
        manifest.nameSpace.clear();
    manifest.labels = stringMapOf(memberOf(metadata, "labels"));
    manifest.root = node;
    manifest.document = &document;
    manifest.location = locationOf(*node, document.location.file);
    out.push_back(std::move(manifest));
}

/// Returns the offset of the next line at or after `start` that begins with `key`, or npos.
std::size_t findTopLevelKey(std::string_view text, std::string_view key, std::size_t start = 0)
{
    for (auto at = text.find(key, start); at != std::string_view::npos; at = text.find(key, at + 1))
        if (at == 0 || text[at - 1] == '\n')
            return at;
    return std::string_view::npos;
}

SourceDocument decodeBase64Document(const SourceDocument& outer, const yaml::Node& value)
{
    const auto decoded = base64Decode(value.scalar);
    if (!decoded)
        return {.text = {}, .location = locationOf(value, outer.location.file), .root = nullptr, .known = false};
    yaml::Node plain = value;
    plain.scalar = *decoded;
    plain.quoted = false;
    return embeddedDocument(outer, plain);
}

} // namespace

std::vector<Manifest> manifestsOf(const SourceDocument& document)
{
    std::vector<Manifest> out;
    if (document.root)
        addManifests(document, document.root, out, 0);
    return out;
}

ServerSyntax syntaxOf(const Manifest& manifest)
{
    static const Regex version = *Regex::compile(R"(-([^a-z].*|v\d.*)?$)");
    const auto label = manifest.labels.find(manifest.labels.contains("chart") ? "chart" : "helm.sh/chart");
    const std::string chart = label == manifest.labels.end() ? std::string() : version.replaceAll(label->second, "");
    if (manifest.kind == "Prometheus" || manifest.kind == "Alertmanager")
        return chart == "kube-prometheus-stack" ? ServerSyntax::StackChart : ServerSyntax::Operator;
    if (chart == "prometheus")
        return ServerSyntax::PrometheusChart;
    if (chart == "alertmanager")
        return ServerSyntax::AlertmanagerChart;
    return manifest.kind == "Deployment" || manifest.kind == "StatefulSet" ? ServerSyntax::Workload
                                                                           : ServerSyntax::Other;
}

bool looksLikeManifest(std::string_view text)
{
    constexpr auto npos = std::string_view::npos;
    if (text.starts_with('{'))
        return text.contains("\"apiVersion\"") && text.contains("\"kind\"");
    return findTopLevelKey(text, "apiVersion:") != npos && findTopLevelKey(text, "kind:") != npos;
}

bool containsOnlyCrds(std::string_view text)
{
    constexpr std::string_view key = "kind:";
    bool hasCrd = false;
    for (auto at = findTopLevelKey(text, key); at != std::string_view::npos; at = findTopLevelKey(text, key, at + 1)) {
        auto kind = text.substr(at + key.size());
        kind.remove_prefix(std::min(kind.find_first_not_of(' '), kind.size()));
        if (!kind.starts_with("CustomResourceDefinition"))
            return false;
        hasCrd = true;
    }
    return hasCrd;
}

std::map<std::string, SourceDocument> filesOf(const Manifest& manifest)
{
    std::map<std::string, SourceDocument> out = manifest.files;
    if (manifest.document == nullptr)
        return out;
    const bool isSecret = manifest.kind == "Secret";
    const auto add = [&](std::string_view member, bool isEncoded) {
        const auto* entries = memberOf(manifest.root.get(), member);
        if (entries == nullptr || entries->kind != yaml::Node::Kind::Map)
            return;
        for (const auto& [key, value] : entries->members) {
            // SOPS replaces the value with "ENC[...]".
            const bool isEncrypted = value.scalar.starts_with("ENC[") || value.scalar.contains("{{ .Values");
            if (isEncrypted)
                out[key.scalar] = {
                    .text = {}, .location = locationOf(value, manifest.location.file), .root = nullptr, .known = false};
            else
                out[key.scalar] = isEncoded ? decodeBase64Document(*manifest.document, value)
                                            : embeddedDocument(*manifest.document, value);
        }
    };
    add("data", isSecret);
    add("binaryData", true);
    add("stringData", false);
    return out;
}

Tristate selects(const k8s::KubernetesSelector& selector, const k8s::Labels& labels)
{
    if (selector.matches(labels))
        return Tristate::Yes;
    auto certain = selector;
    std::erase_if(certain.requirements, [&](const k8s::KubernetesSelector::Requirement& requirement) {
        return std::ranges::any_of(requirement.values, isTemplate) ||
            (labels.contains(requirement.key) && isTemplate(labels.at(requirement.key)));
    });
    return certain.matches(labels) ? Tristate::Unknown : Tristate::No;
}

Tristate selects(const yaml::Node* selector, const k8s::Labels& labels)
{
    std::vector<k8s::ManifestError> errors;
    const auto parsed = k8s::readSelector(k8s::ManifestField::forUserDeployment(selector, errors));
    return errors.empty() ? selects(parsed, labels) : Tristate::Unknown;
}

Tristate matchesLabels(
    const std::map<std::string, std::string>& required, const std::map<std::string, std::string>& labels)
{
    return selects(k8s::KubernetesSelector::fromLabels(required), labels);
}

std::optional<int> numberOf(const yaml::Node* node)
{
    if (node == nullptr || node->kind != yaml::Node::Kind::Scalar)
        return std::nullopt;
    return parseWholeNumber<int>(node->scalar);
}

bool isTrue(const yaml::Node* node)
{
    yaml::Complaints ignored({});
    return node != nullptr &&
        (node->scalar == "true" || yaml::toBool(*node, ignored) == true); // Helm also accepts a quoted "true"
}

} // namespace halab::deploy::kubernetes
