#include "deploy/sources/kubernetes/container.h"

#include "base/i18n.h"
#include "deploy/image_user.h"
#include "deploy/paths.h"
#include "deploy/sources/programs.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>

namespace halab::deploy::kubernetes {

namespace {

SourceValue resolveFieldRef(const PodIdentity& pod, const std::string& path, const SourceLocation& location)
{
    const auto known = [&](const std::string& value) { return SourceValue{.value = value, .location = location}; };
    if (path == "metadata.name")
        return known(pod.name);
    if (path == "metadata.namespace" && !pod.nameSpace.empty())
        return known(pod.nameSpace);
    constexpr std::string_view labels = "metadata.labels['";
    if (path.starts_with(labels) && path.ends_with("']")) {
        const std::string name = path.substr(labels.size(), path.size() - labels.size() - 2);

        if (const auto label = pod.labels.find(name); label != pod.labels.end() && !isTemplate(label->second))
            return known(label->second);
    }
    return {.value = {}, .location = location, .known = false};
}

/// Returns the ConfigMap or Secret entry that `reference` selects, or an unknown value.
SourceValue resolveKeyRef(const ManifestCluster& cluster, std::string_view kind, const PodIdentity& pod,
    const yaml::Node& reference, const SourceLocation& location)
{
    if (const auto* manifest = cluster.find(kind, pod.nameSpace, memberText(&reference, "name"))) {
        const auto files = filesOf(*manifest);
        const auto entry = files.find(memberText(&reference, "key"));
        if (entry != files.end() && entry->second.known)
            return {.value = entry->second.text, .location = location, .known = !isTemplate(entry->second.text)};
    }
    return {.value = {}, .location = location, .known = false};
}

void addEnvFrom(
    const ManifestCluster& cluster, const yaml::Node& source, const PodIdentity& pod, ContainerEnvironment& out)
{
    const std::string prefix = memberText(&source, "prefix");
    for (const auto& [member, kind] : {std::pair{"configMapRef", "ConfigMap"}, std::pair{"secretRef", "Secret"}}) {
        const auto* reference = memberOf(&source, member);
        if (reference == nullptr)
            continue;
        const auto* manifest = cluster.find(kind, pod.nameSpace, memberText(reference, "name"));
        out.isKnown = out.isKnown && manifest != nullptr;
        if (manifest == nullptr)
            continue;
        for (auto& [name, document] : filesOf(*manifest))
            out.variables[prefix + name] = {.value = document.text,
                .location = document.location,
                .known = document.known && !isTemplate(document.text)};
    }
}

bool isShell(std::string_view program)
{
    constexpr std::array<std::string_view, 4> shells{"sh", "bash", "ash", "dash"};
    return std::ranges::contains(shells, fileNameOf(program));
}

/// Splits the shell command `script` into words, removes their quotes and appends them to `out`. Skips words that would
/// need shell expansion.
void addLiteralWords(const SourceValue& script, std::vector<SourceValue>& out)
{
    std::string word;
    const auto flushWord = [&] {
        if (!word.empty() && word.find_first_of("$`\\") == std::string::npos)
            out.push_back({.value = word, .location = script.location});
        word.clear();
    };
    for (const char c : script.value) {
        if (c == ' ' || c == '\n' || c == '\t' || c == ';')
            flushWord();
        else if (c != '"' && c != '\'')
            word += c;
    }
    flushWord();
}

} // namespace

ContainerEnvironment environmentOf(
    const ManifestCluster& cluster, const yaml::Node& container, const PodIdentity& pod, const std::string& file)
{
    ContainerEnvironment out;
    out.variables["HOSTNAME"] = {.value = pod.name, .location = locationOf(container, file)};
    for (const auto& source : itemsOf(memberOf(&container, "envFrom")))
        addEnvFrom(cluster, source, pod, out);
    for (const auto& entry : itemsOf(memberOf(&container, "env"))) {
        const SourceLocation location = locationOf(entry, file);
        const auto* valueFrom = memberOf(&entry, "valueFrom");
        SourceValue value;
        if (const auto* field = memberOf(valueFrom, "fieldRef"))
            value = resolveFieldRef(pod, memberText(field, "fieldPath"), location);
        else if (const auto* key = memberOf(valueFrom, "configMapKeyRef"))
            value = resolveKeyRef(cluster, "ConfigMap", pod, *key, location);
        else if (const auto* secret = memberOf(valueFrom, "secretKeyRef"))
            value = resolveKeyRef(cluster, "Secret", pod, *secret, location);
        else if (valueFrom != nullptr)
            value = {.value = {}, .location = location, .known = false};
        else
            value = expandEnvReferences(scalarOf(memberOf(&entry, "value"), file), out);
        out.variables[memberText(&entry, "name")] = std::move(value);
    }
    return out;
}

SourceValue expandEnvReferences(SourceValue text, const ContainerEnvironment& environment)
{
    std::string out;
    std::string_view rest = text.value;
    while (!rest.empty()) {
        const auto end = rest.find(')');
        if (rest.starts_with("$$")) {
            out += '$';
            rest.remove_prefix(2);
        } else if (rest.starts_with("$(") && end != std::string_view::npos) {
            const auto found = environment.variables.find(std::string(rest.substr(2, end - 2)));
            const bool isDefined = found != environment.variables.end();
            text.known = text.known && (isDefined ? found->second.known : environment.isKnown);
            out += isDefined && found->second.known ? std::string_view(found->second.value) : rest.substr(0, end + 1);
            rest.remove_prefix(end + 1);
        } else {
            out += rest.front();
            rest.remove_prefix(1);
        }
    }
    text.value = std::move(out);
    return text;
}

ContainerCommand commandOf(
    const yaml::Node& container, const ContainerEnvironment& environment, const std::string& file)
{
    ContainerCommand out;
    const auto& program = itemsOf(memberOf(&container, "command"));
    const auto& arguments = itemsOf(memberOf(&container, "args"));
    const bool isScript = !program.empty() && isShell(program.front().scalar);
    for (const auto* list : {&program, &arguments}) {
        for (const auto& item : *list) {
            SourceValue word = expandEnvReferences(scalarOf(&item, file), environment);
            if (isScript)
                addLiteralWords(word, out.words);
            else
                out.words.push_back(std::move(word));
        }
    }
    out.isKnown = !isScript;
    out.usesImageDefaults = program.empty() && arguments.empty();
    out.hasEntrypoint = !program.empty();
    return out;
}

std::vector<Gap> findUnverifiableUser(
    const yaml::Node* pod, const yaml::Node* container, const std::string& image, const std::string& file)
{
    const auto findSetting = [&](std::string_view path) {
        const yaml::Node* own = memberAt(container, path);
        return own != nullptr ? own : memberAt(pod, path);
    };
    const yaml::Node* nonRoot = findSetting("securityContext.runAsNonRoot");
    const yaml::Node* user = findSetting("securityContext.runAsUser");
    const bool namesItsUser = hasDirectEntrypoint(image) && !isDistrolessImage(image);
    if (!isTrue(nonRoot) || (user != nullptr ? user->scalar != "0" : !namesItsUser))
        return {};
    return {{.location = locationOf(*nonRoot, file),
        .text = I18n::tr("With runAsNonRoot, this image needs a runAsUser such as 65534. Unless your cluster assigns "
                         "one, the pods do not start."),
        .impact = AlertingImpact::Delivery}};
}

} // namespace halab::deploy::kubernetes
