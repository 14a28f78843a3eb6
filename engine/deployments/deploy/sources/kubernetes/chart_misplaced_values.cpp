// Detects Helm values that kube-prometheus-stack ignores because they are misplaced or misspelled.

#include "base/ascii.h"
#include "base/edit/yaml_nodes.h"
#include "deploy/sources/kubernetes/charts.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

/// Finds keys in Helm values that differ from a known chart key only in letter case, and adds them to `ignored`. Also
/// corrects each such key in `values`, so that the typo causes no further findings. Leaves the key unchanged if the
/// correct spelling is present too.
void fixKeyCase(const std::string& file, Node& values, std::vector<IgnoredSetting>& ignored)
{
    struct KnownKey {
        std::string_view parentPath, key;
    };
    constexpr std::array<KnownKey, 14> knownKeys{{{"", "prometheus"}, {"", "alertmanager"}, {"", "prometheusSpec"},
        {"", "alertmanagerSpec"}, {"", "additionalPrometheusRulesMap"}, {"prometheus", "prometheusSpec"},
        {"prometheus", "podDisruptionBudget"}, {"alertmanager", "alertmanagerSpec"}, {"alertmanager", "config"},
        {"alertmanager", "podDisruptionBudget"}, {"prometheus.prometheusSpec", "replicas"},
        {"prometheus.prometheusSpec", "podAntiAffinity"}, {"alertmanager.alertmanagerSpec", "replicas"},
        {"alertmanager.alertmanagerSpec", "podAntiAffinity"}}};
    for (const auto& [path, key] : knownKeys) {
        Node* map = &values;
        for (std::string_view rest = path; !rest.empty() && map != nullptr;) {
            const auto part = rest.substr(0, rest.find('.'));
            rest.remove_prefix(std::min(part.size() + 1, rest.size()));
            map = memberOf(map, part) == nullptr ? nullptr : &ensureMember(*map, part);
        }
        if (map == nullptr || map->kind != Node::Kind::Map)
            continue;
        const bool isKeyAbsent = map->find(key) == nullptr;
        for (yaml::Member& member : map->members) {
            if (member.key.text() == key || !equalIgnoringCase(member.key.text(), key))
                continue;
            const std::string prefix = path.empty() ? std::string() : std::string(path) + ".";
            ignored.push_back({.reason = IgnoredSetting::Reason::NotReadByChart,
                .key = {.value = prefix + member.key.scalar, .location = locationOf(member.key, file)},
                .subject = std::string(path)});
            if (isKeyAbsent)
                member.key.scalar = key;
        }
    }
}

} // namespace

void findIgnoredRuleLists(const HelmRelease& release, std::vector<IgnoredSetting>& ignored)
{
    constexpr char listKey[] = "additionalPrometheusRules";
    const auto hasMap = [](const ValuesLayer& layer) {
        return isNonEmpty(memberOf(&layer.values, "additionalPrometheusRulesMap"));
    };
    for (const ValuesLayer& layer : release.layers)
        if (isNonEmpty(memberOf(&layer.values, listKey)) && std::ranges::any_of(release.layers, hasMap))
            ignored.push_back({.reason = IgnoredSetting::Reason::RuleListBesideMap,
                .key = {.value = listKey,
                    .location = locationOf(keyNodeOf(layer.values, listKey), layer.document.location.file)},
                .subject = {}});
}

void fixMisplacedValues(const std::string& file, Node& values, std::vector<IgnoredSetting>& ignored)
{
    fixKeyCase(file, values, ignored);
    /// The two keys that configure a server in Helm values: its top-level key, such as "prometheus", and the key of its
    /// spec, such as "prometheusSpec".
    struct ServerSection {
        std::string_view serverKey, specKey;
    };
    constexpr std::array<ServerSection, 2> sections{
        {{"prometheus", "prometheusSpec"}, {"alertmanager", "alertmanagerSpec"}}};
    const auto moveFrom = [&](Node& map, const std::string& path, const ServerSection& section) {
        for (auto member = map.members.begin(); member != map.members.end(); ++member) {
            if (member->key.text() != section.specKey || member->value.kind != Node::Kind::Map)
                continue;
            ignored.push_back({.reason = IgnoredSetting::Reason::NotReadByChart,
                .key = {.value = path + member->key.scalar, .location = locationOf(member->key, file)},
                .subject = std::string(section.serverKey)});
            const Node spec = std::move(member->value);
            map.members.erase(member);
            addDefaults(ensureMember(ensureMember(values, section.serverKey), section.specKey), spec);
            return;
        }
    };
    for (const auto& section : sections) {
        moveFrom(values, "", section);
        const auto& other = section.serverKey == "prometheus" ? sections[1] : sections[0];
        if (memberOf(&values, other.serverKey) != nullptr)
            moveFrom(ensureMember(values, other.serverKey), std::string(other.serverKey) + ".", section);
    }
    const auto* alertmanager = memberOf(&values, "alertmanager");
    const auto* stringConfig = memberOf(alertmanager, "stringConfig");
    if (!isNonEmpty(stringConfig) || isTrue(memberOf(alertmanager, "tplConfig")))
        return;
    ignored.push_back({.reason = IgnoredSetting::Reason::NotReadByChart,
        .key = {.value = "alertmanager.stringConfig",
            .location = locationOf(keyNodeOf(*alertmanager, "stringConfig"), file)},
        .subject = "alertmanager"});
}

} // namespace halab::deploy::kubernetes
