// Detects Helm values that kube-prometheus-stack ignores because they are misplaced or misspelled.

#include "base/ascii.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

/// Records keys with the wrong letter case in `ignored` and corrects them, so that they cause no follow-up findings.
void spellRight(const std::string& file, Node& values, std::vector<Ignored>& ignored)
{
    struct Known {
        std::string_view map, key;
    };
    constexpr std::array<Known, 14> all{{{"", "prometheus"}, {"", "alertmanager"}, {"", "prometheusSpec"},
        {"", "alertmanagerSpec"}, {"", "additionalPrometheusRulesMap"}, {"prometheus", "prometheusSpec"},
        {"prometheus", "podDisruptionBudget"}, {"alertmanager", "alertmanagerSpec"}, {"alertmanager", "config"},
        {"alertmanager", "podDisruptionBudget"}, {"prometheus.prometheusSpec", "replicas"},
        {"prometheus.prometheusSpec", "podAntiAffinity"}, {"alertmanager.alertmanagerSpec", "replicas"},
        {"alertmanager.alertmanagerSpec", "podAntiAffinity"}}};
    for (const auto& [path, key] : all) {
        Node* map = &values;
        for (std::string_view rest = path; !rest.empty() && map != nullptr;) {
            const auto part = rest.substr(0, rest.find('.'));
            rest.remove_prefix(std::min(part.size() + 1, rest.size()));
            map = memberOf(map, part) == nullptr ? nullptr : &memberFor(*map, part);
        }
        if (map == nullptr || map->kind != Node::Kind::Map)
            continue;
        const bool isFree = map->find(key) == nullptr;
        for (yaml::Member& member : map->members) {
            if (member.key.text() == key || !equalIgnoringCase(member.key.text(), key))
                continue;
            const std::string before = path.empty() ? std::string() : std::string(path) + ".";
            ignored.push_back({.why = Ignored::Why::ChartDoesNotReadIt,
                .key = {.value = before + member.key.scalar, .place = placeOf(member.key, file)},
                .about = std::string(path)});
            if (isFree)
                member.key.scalar = key;
        }
    }
}

} // namespace

void putRight(const std::string& file, Node& values, std::vector<Ignored>& ignored)
{
    spellRight(file, values, ignored);
    /// The top-level values key of a server and the key of its spec.
    struct Side {
        std::string_view server, spec;
    };
    constexpr std::array<Side, 2> parts{{{"prometheus", "prometheusSpec"}, {"alertmanager", "alertmanagerSpec"}}};
    const auto moveFrom = [&](Node& map, const std::string& path, const Side& part) {
        for (auto member = map.members.begin(); member != map.members.end(); ++member) {
            if (member->key.text() != part.spec || member->value.kind != Node::Kind::Map)
                continue;
            ignored.push_back({.why = Ignored::Why::ChartDoesNotReadIt,
                .key = {.value = path + member->key.scalar, .place = placeOf(member->key, file)},
                .about = std::string(part.server)});
            const Node spec = std::move(member->value);
            map.members.erase(member);
            addDefaults(memberFor(memberFor(values, part.server), part.spec), spec);
            return;
        }
    };
    for (const auto& part : parts) {
        moveFrom(values, "", part);
        const auto& other = part.server == "prometheus" ? parts[1] : parts[0];
        if (memberOf(&values, other.server) != nullptr)
            moveFrom(memberFor(values, other.server), std::string(other.server) + ".", part);
    }
    const auto* alertmanager = memberOf(&values, "alertmanager");
    const auto* text = memberOf(alertmanager, "stringConfig");
    if (!isGiven(text) || isTrue(memberOf(alertmanager, "tplConfig")))
        return;
    ignored.push_back({.why = Ignored::Why::ChartDoesNotReadIt,
        .key = {.value = "alertmanager.stringConfig", .place = placeOf(keyIn(*alertmanager, "stringConfig"), file)},
        .about = "alertmanager"});
}

} // namespace halab::deploy::kubernetes
