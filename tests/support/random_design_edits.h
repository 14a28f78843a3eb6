#pragma once

// Chooses random gestures of the cluster editor, and the clusters to try them on.

#include "cluster/design/design_links.h"
#include "cluster/design/forms/design_form.h"
#include "convert/cluster.h"
#include "deploy/sources/source.h"
#include "support/examples.h"

#include <array>
#include <random>

namespace halab::test {

inline constexpr std::array editedClusterNames{"empty", "pair", "compose", "debian", "kubernetes"};

/// Returns one of editedClusterNames. The last three are imported deployments.
inline Result<convert::ClusterFiles> makeEditedCluster(const std::string& name)
{
    if (name == "empty" || name == "pair")
        return name == "empty" ? convert::buildEmptyCluster() : convert::buildCluster({.machines = 2});
    return convert::makeClusterFiles(deploy::readDeployment(examples::filesForTarget(name)).deployment, name);
}

/// Returns an edit that the editor could offer for `cluster`. It may still be refused.
inline halab::lab::DesignEdit randomDesignEdit(const halab::lab::Exercise& cluster, std::mt19937& random)
{
    using halab::lab::DesignEdit;
    const auto pick = [&](const auto& items) { return items[random() % items.size()]; };
    constexpr std::array kinds{"prometheus", "alertmanager", "receiver", "target", "store", "balancer"};
    constexpr std::array matchers{"", "", "severity=\"page\"", "team=~\"a|b: #c\", x!=y"};
    DesignEdit addition{.verb = DesignEdit::addNode, .name = pick(kinds)};
    if (cluster.nodes.size() < 3)
        return addition;
    const std::string node = pick(cluster.nodes).name;
    const auto possible = halab::lab::listPossibleLinks(cluster.nodes, node),
               existing = halab::lab::listDesignLinks(cluster.nodes);
    std::vector<DesignEdit> edits{addition, {.verb = DesignEdit::remove, .name = node},
        {.verb = DesignEdit::replicate, .name = node}, {.verb = DesignEdit::addMachine},
        {.verb = DesignEdit::rename, .name = node, .to = "name-" + std::to_string(random() % 20)},
        {.verb = DesignEdit::swap, .name = node, .to = pick(cluster.nodes).name}};
    if (!cluster.site.machines.empty()) {
        edits.push_back({.verb = DesignEdit::move, .name = node, .to = pick(cluster.site.machines).name});
        edits.push_back({.verb = DesignEdit::spread, .name = pick(cluster.site.machines).name});
    }
    for (int i = 0; i < 6 && !possible.empty(); ++i)
        edits.emplace_back(halab::lab::makeLinkEdit(DesignEdit::link, pick(possible))).matchers = pick(matchers);
    for (int i = 0; i < 4 && !existing.empty(); ++i)
        edits.push_back(halab::lab::makeLinkEdit(DesignEdit::unlink, pick(existing)));
    return pick(edits);
}

/// Returns an edit of a random form with random values, or the removal of a part. It may be refused.
inline halab::lab::DesignEdit randomFormEdit(const halab::lab::ClusterDesign& design, std::mt19937& random)
{
    using namespace halab::lab;
    const auto pick = [&](const auto& items) { return items[random() % items.size()]; };
    const std::string number = std::to_string(random() % 200);
    const std::map<std::string, std::vector<std::string>> examples{{"name", {"part" + number}},
        {"address", {"10.1.0." + number}}, {"zone", {"", "east"}},
        {"addresses", {"a" + number + ".example.org:9100, 10.2.0.1:80", "b.example.org:" + number + "1"}},
        {"path", {"", "/m"}}, {"expression", {R"({job="a: #b"} > 1)", "up == 0\nor vector(0) > 1"}},
        {"for", {"", "2m"}}, {"severity", {"critical", "true", ""}}, {"summary", {"it's {{ $labels.job }}: down", ""}},
        {"matchers", {R"(severity="critical")", R"(team=~"a|b", x!="y, z")"}}, {"channel", {"#a", ""}},
        {"to", {"a@example.org"}}, {"from", {"b@example.org"}}, {"smarthost", {"mail.example.org:587"}},
        {"auth_username", {"", "me"}}, {"chat_id", {"-100" + number}}, {"url", {"", "http://tickets.example.org/"}},
        {"prober", {"box.example.org:9115", "10.2.0.9:80"}}, {"module", {"tcp_connect"}},
        {"addresses.new", {"", "c" + number + ".example.org:9100"}}, {"labels.new", {"team=db"}},
        {"rules", {"", "MemoryLow,SiteDown", "DiskAlmostFull,SiteSlow"}}, {"source", {"alertname=A" + number}},
        {"target", {R"(severity=~"info|warning")"}}, {"equal", {"", "job, instance"}}, {"retention", {"240h"}},
        {"scrape_interval", {"5s", "45s"}}, {"group_wait", {"20s"}}};
    DesignPart part{.kind = PartKind(random() % 7)};
    const auto names = listDesignParts(design, part.kind);
    if (!names.empty() && (part.kind == PartKind::Server || random() % 2 == 0))
        part.name = pick(names);
    if (!part.name.empty() && serverKindOf(part.kind) && random() % 4 == 0)
        return makePartEdit(DesignEdit::removePart, part);
    FormValues values;
    for (int pass = 0; pass < 2; ++pass) // The first pass chooses a service, which brings fields of its own.
        for (const FormField& field : readForm(design, part, values).fields) {
            if (values.contains(field.key) || field.key == "release" || (field.problem.empty() && random() % 2 == 0))
                continue;
            if (field.input == FormField::Input::Choice)
                values[field.key] = pick(field.choices).value;
            else if (examples.contains(field.key))
                values[field.key] = pick(examples.at(field.key));
        }
    return makePartEdit(DesignEdit::configure, part, values);
}

} // namespace halab::test
