#include "deploy/sources/kubernetes/container.h"

#include "deploy/paths.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>

namespace halab::deploy::kubernetes {

namespace {

Text fieldOf(const PodIdentity& pod, const std::string& path, const Place& place)
{
    const auto known = [&](const std::string& value) { return Text{.value = value, .place = place}; };
    if (path == "metadata.name")
        return known(pod.name);
    if (path == "metadata.namespace" && !pod.nameSpace.empty())
        return known(pod.nameSpace);
    constexpr std::string_view labels = "metadata.labels['";
    if (path.starts_with(labels) && path.ends_with("']")) {
        const std::string name = path.substr(labels.size(), path.size() - labels.size() - 2);
        if (name == "apps.kubernetes.io/pod-index" && pod.index)
            return known(std::to_string(*pod.index));
        if (name == "statefulset.kubernetes.io/pod-name" && pod.index)
            return known(pod.name);
        if (const auto label = pod.labels.find(name); label != pod.labels.end() && !isTemplate(label->second))
            return known(label->second);
    }
    return {.value = {}, .place = place, .known = false};
}

/// Returns the ConfigMap or Secret entry that `reference` selects, or an unknown value.
Text entryOf(const Cluster& cluster, std::string_view kind, const PodIdentity& pod, const yaml::Node& reference,
    const Place& place)
{
    if (const auto* manifest = cluster.find(kind, pod.nameSpace, memberText(&reference, "name"))) {
        const auto files = filesOf(*manifest);
        const auto entry = files.find(memberText(&reference, "key"));
        if (entry != files.end() && entry->second.known)
            return {.value = entry->second.text, .place = place, .known = !isTemplate(entry->second.text)};
    }
    return {.value = {}, .place = place, .known = false};
}

void addAll(const Cluster& cluster, const yaml::Node& source, const PodIdentity& pod, Environment& out)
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
            out.variables[prefix + name] = {
                .value = document.text, .place = document.place, .known = document.known && !isTemplate(document.text)};
    }
}

bool isShell(std::string_view program)
{
    constexpr std::array<std::string_view, 4> shells{"sh", "bash", "ash", "dash"};
    return std::ranges::find(shells, fileNameOf(program)) != shells.end();
}

/// Appends the words of `script` that need no shell expansion to `out`, without quotes.
void addPlainWords(const Text& script, std::vector<Text>& out)
{
    std::string word;
    const auto end = [&] {
        if (!word.empty() && word.find_first_of("$`\\") == std::string::npos)
            out.push_back({.value = word, .place = script.place});
        word.clear();
    };
    for (const char c : script.value) {
        if (c == ' ' || c == '\n' || c == '\t' || c == ';')
            end();
        else if (c != '"' && c != '\'')
            word += c;
    }
    end();
}

} // namespace

Environment environmentOf(
    const Cluster& cluster, const yaml::Node& container, const PodIdentity& pod, const std::string& file)
{
    Environment out;
    out.variables["HOSTNAME"] = {.value = pod.name, .place = placeOf(container, file)};
    for (const auto& source : itemsOf(memberOf(&container, "envFrom")))
        addAll(cluster, source, pod, out);
    for (const auto& entry : itemsOf(memberOf(&container, "env"))) {
        const Place place = placeOf(entry, file);
        const auto* from = memberOf(&entry, "valueFrom");
        Text value;
        if (const auto* field = memberOf(from, "fieldRef"))
            value = fieldOf(pod, memberText(field, "fieldPath"), place);
        else if (const auto* key = memberOf(from, "configMapKeyRef"))
            value = entryOf(cluster, "ConfigMap", pod, *key, place);
        else if (const auto* secret = memberOf(from, "secretKeyRef"))
            value = entryOf(cluster, "Secret", pod, *secret, place);
        else if (from != nullptr)
            value = {.value = {}, .place = place, .known = false};
        else
            value = filledIn(textOf(memberOf(&entry, "value"), file), out);
        out.variables[memberText(&entry, "name")] = std::move(value);
    }
    return out;
}

Text filledIn(Text text, const Environment& environment)
{
    std::string out;
    std::string_view left = text.value;
    while (!left.empty()) {
        const auto end = left.find(')');
        if (left.starts_with("$$")) {
            out += '$';
            left.remove_prefix(2);
        } else if (left.starts_with("$(") && end != std::string_view::npos) {
            const auto found = environment.variables.find(std::string(left.substr(2, end - 2)));
            const bool isThere = found != environment.variables.end();
            text.known = text.known && (isThere ? found->second.known : environment.isKnown);
            out += isThere && found->second.known ? std::string_view(found->second.value) : left.substr(0, end + 1);
            left.remove_prefix(end + 1);
        } else {
            out += left.front();
            left.remove_prefix(1);
        }
    }
    text.value = std::move(out);
    return text;
}

Command commandOf(const yaml::Node& container, const Environment& environment, const std::string& file)
{
    Command out;
    const auto& program = itemsOf(memberOf(&container, "command"));
    const auto& arguments = itemsOf(memberOf(&container, "args"));
    const bool isScript = !program.empty() && isShell(program.front().scalar);
    for (const auto* list : {&program, &arguments}) {
        for (const auto& item : *list) {
            Text word = filledIn(textOf(&item, file), environment);
            if (isScript)
                addPlainWords(word, out.words);
            else
                out.words.push_back(std::move(word));
        }
    }
    out.isKnown = !isScript;
    out.isOfTheImage = program.empty() && arguments.empty();
    out.hasProgram = !program.empty();
    return out;
}

} // namespace halab::deploy::kubernetes
