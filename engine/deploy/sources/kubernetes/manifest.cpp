#include "deploy/sources/kubernetes/manifest.h"

#include "base/base64.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <charconv>

namespace halab::deploy::kubernetes {

namespace {

constexpr int listDepthMax = 4;

void addManifests(
    const Document& document, const std::shared_ptr<const yaml::Node>& node, std::vector<Manifest>& out, int depth)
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
    Manifest one;
    const auto slash = version.find('/');
    one.group = slash == std::string::npos ? "" : version.substr(0, slash);
    one.kind = kind;
    one.name = memberText(metadata, "name");
    one.writtenName = one.name;
    one.nameSpace = memberText(metadata, "namespace");
    if (isTemplate(one.nameSpace))
        one.nameSpace.clear();
    one.labels = textsOf(memberOf(metadata, "labels"));
    one.root = node;
    one.document = &document;
    one.place = placeOf(*node, document.place.file);
    out.push_back(std::move(one));
}

/// Returns the offset of the next line at or after `start` that begins with `key`, or npos.
std::size_t findKey(std::string_view text, std::string_view key, std::size_t start = 0)
{
    for (auto at = text.find(key, start); at != std::string_view::npos; at = text.find(key, at + 1))
        if (at == 0 || text[at - 1] == '\n')
            return at;
    return std::string_view::npos;
}

Document secretFile(const Document& outer, const yaml::Node& value)
{
    const auto decoded = base64Decode(value.scalar);
    if (!decoded)
        return {.text = {}, .place = placeOf(value, outer.place.file), .root = nullptr, .known = false};
    yaml::Node plain = value;
    plain.scalar = *decoded;
    plain.quoted = false;
    return embeddedDocument(outer, plain);
}

} // namespace

std::vector<Manifest> manifestsOf(const Document& document)
{
    std::vector<Manifest> out;
    if (document.root)
        addManifests(document, document.root, out, 0);
    return out;
}

bool looksLikeManifest(std::string_view text)
{
    constexpr auto nowhere = std::string_view::npos;
    if (text.starts_with('{'))
        return text.find("\"apiVersion\"") != nowhere && text.find("\"kind\"") != nowhere;
    return findKey(text, "apiVersion:") != nowhere && findKey(text, "kind:") != nowhere;
}

bool holdsOnlyDefinitions(std::string_view text)
{
    constexpr std::string_view key = "kind:";
    bool isAny = false;
    for (auto at = findKey(text, key); at != std::string_view::npos; at = findKey(text, key, at + 1)) {
        auto kind = text.substr(at + key.size());
        kind.remove_prefix(std::min(kind.find_first_not_of(' '), kind.size()));
        if (!kind.starts_with("CustomResourceDefinition"))
            return false;
        isAny = true;
    }
    return isAny;
}

std::map<std::string, Document> filesOf(const Manifest& manifest)
{
    std::map<std::string, Document> out = manifest.files;
    if (manifest.document == nullptr)
        return out;
    const bool isSecret = manifest.kind == "Secret";
    const auto add = [&](std::string_view member, bool isEncoded) {
        const auto* all = memberOf(manifest.root.get(), member);
        if (all == nullptr || all->kind != yaml::Node::Kind::Map)
            return;
        for (const auto& [key, value] : all->members) {
            // SOPS replaces the value with "ENC[...]".
            const bool isEncrypted =
                value.scalar.starts_with("ENC[") || value.scalar.find("{{ .Values") != std::string::npos;
            if (isEncrypted)
                out[key.scalar] = {
                    .text = {}, .place = placeOf(value, manifest.place.file), .root = nullptr, .known = false};
            else
                out[key.scalar] =
                    isEncoded ? secretFile(*manifest.document, value) : embeddedDocument(*manifest.document, value);
        }
    };
    add("data", isSecret);
    add("binaryData", true);
    add("stringData", false);
    return out;
}

Answer selects(const k8s::Selector& selector, const k8s::Labels& labels)
{
    if (selector.matches(labels))
        return Answer::Yes;
    auto certain = selector;
    std::erase_if(certain.requirements, [&](const k8s::Selector::Requirement& one) {
        return std::ranges::any_of(one.values, isTemplate) ||
            (labels.contains(one.key) && isTemplate(labels.at(one.key)));
    });
    return certain.matches(labels) ? Answer::Unknown : Answer::No;
}

Answer selects(const yaml::Node* selector, const k8s::Labels& labels)
{
    std::vector<k8s::Mistake> mistakes;
    const auto parsed = k8s::readSelector(k8s::Field::ofDeployment(selector, mistakes));
    return mistakes.empty() ? selects(parsed, labels) : Answer::Unknown;
}

Answer selectsAll(const std::map<std::string, std::string>& wanted, const std::map<std::string, std::string>& labels)
{
    return selects(k8s::Selector::ofLabels(wanted), labels);
}

std::optional<int> numberOf(const yaml::Node* node)
{
    if (node == nullptr || node->kind != yaml::Node::Kind::Scalar)
        return std::nullopt;
    int value = 0;
    const std::string& text = node->scalar;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    return error == std::errc{} && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

bool isTrue(const yaml::Node* node)
{
    yaml::Complaints ignored({});
    return node != nullptr &&
        (node->scalar == "true" || yaml::toBool(*node, ignored) == true); // Helm also accepts a quoted "true"
}

std::string memberText(const yaml::Node* node, std::string_view key)
{
    const auto* value = memberOf(node, key);
    return value != nullptr && value->kind == yaml::Node::Kind::Scalar ? value->scalar : std::string();
}

const yaml::Node* memberAt(const yaml::Node* node, std::string_view path)
{
    while (node != nullptr && !path.empty()) {
        const auto key = path.substr(0, path.find('.'));
        node = memberOf(node, key);
        path.remove_prefix(std::min(path.size(), key.size() + 1));
    }
    return node;
}

} // namespace halab::deploy::kubernetes
