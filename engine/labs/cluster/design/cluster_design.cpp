#include "cluster/design/cluster_design.h"

#include "base/i18n.h"
#include "cluster/design/cluster_scaling.h"
#include "cluster/design/design.h"
#include "cluster/design/forms/design_form.h"
#include "cluster/design/forms/route_order.h"
#include "cluster/design/link_edits.h"
#include "cluster/design/mock_edits.h"
#include "cluster/design/node_rename.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "settings/severities.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace halab::lab {

namespace {

/// Returns the form values of an edit with DesignEdit::defaultsVersion 0, completed by what was implied then.
FormValues withFirstDefaults(const DesignPart& part, FormValues values)
{
    if (part.kind == PartKind::Receiver && part.name.empty())
        values.try_emplace("matchers", R"(severity=~"critical|page")");
    if (values.contains("smarthost") && values.at("smarthost").ends_with(":465"))
        values.try_emplace("tls", "implicit");
    values.try_emplace("references", "keep");
    return values;
}

/// Applies one kind of edit to a design.
class DesignEditor {
public:
    DesignEditor(ClusterDesign& design, const DesignEdit& change, const DesignConstraints& constraints)
        : m_design(design)
        , m_change(change)
        , m_constraints(constraints)
    {
    }

    Result<std::string> addNode()
    {
        const auto* kind = kindNamed(m_change.name);
        if (!kind || kind->kind == NodeKind::Kubernetes)
            return fail(ErrorKind::InvalidInput, "“" + m_change.name + "” is no kind of node");
        const auto nodes = std::views::reverse(m_design.nodes);
        const auto last = std::ranges::find(nodes, kind->kind, &NodeSpec::kind);
        return add(kind->kind, last == nodes.end() || kind->kind == NodeKind::Receiver ? nullptr : &*last);
    }

    Result<std::string> addLinkedNode()
    {
        const auto* kind = kindNamed(m_change.name);
        if (!kind)
            return fail(ErrorKind::InvalidInput, "“" + m_change.name + "” is no kind of node");
        const bool isFirst = !std::ranges::contains(m_design.nodes, kind->kind, &NodeSpec::kind);
        auto node = makeNewNode(m_design, m_constraints, [&](const auto& knownNodes, const auto& reservedNames) {
            return makeAdditionalNode(knownNodes, kind->kind, reservedNames);
        });
        HALAB_TRY(node);
        if (isFirst)
            adaptDefaultNode(*node);
        HALAB_TRY(setNodes(withNodeAdded(m_design.nodes, *node)));
        return node->name;
    }

    Result<std::string> restore()
    {
        const auto found = m_constraints.nodesAtRemoval.find(m_change.name);
        if (found == m_constraints.nodesAtRemoval.end() || nodeNamed(m_change.name))
            return fail(ErrorKind::NotFound, "“" + m_change.name + "” was not removed from this cluster");
        ClusterDesign removed{.title = {}, .site = m_design.site, .nodes = found->second};
        const bool isUntouched = DesignEditor(removed, m_change, m_constraints).remove() &&
            std::ranges::equal(removed.nodes, m_design.nodes, [](const NodeSpec& first, const NodeSpec& second) {
                return std::tie(first.name, first.files, first.arguments, first.machine) ==
                    std::tie(second.name, second.files, second.arguments, second.machine);
            });
        HALAB_TRY(
            setNodes(isUntouched ? found->second : withNodeRestored(m_design.nodes, found->second, m_change.name)));
        m_design.site = m_design.site.completedBy(m_design.nodes); // its machine may have been removed
        return m_change.name;
    }

    Result<std::string> configure()
    {
        const auto part = partOfEdit(m_change);
        HALAB_TRY(part);
        HALAB_TRY(addMissingServer(part->kind));
        return writeForm(m_design, *part,
            m_change.defaultsVersion > 0 ? m_change.values : withFirstDefaults(*part, m_change.values),
            m_change.onlyNode);
    }

    Result<std::string> removePart()
    {
        const auto part = partOfEdit(m_change);
        HALAB_TRY(part);
        HALAB_TRY(removeDesignPart(m_design, *part, m_change.onlyNode));
        return m_change.name;
    }

    Result<std::string> moveRoute()
    {
        HALAB_TRY(moveDesignRoute(m_design, m_change));
        return m_change.name;
    }

    Result<std::string> replicate()
    {
        const auto* model = nodeNamed(m_change.name);
        return model ? add(model->kind, model) : unknownNode(m_change.name);
    }

    Result<std::string> remove()
    {
        if (!nodeNamed(m_change.name))
            return editSite();
        // Links from discovery cannot be deleted. Their addresses then lead nowhere, which the picture shows.
        for (const DesignLink& link : listDesignLinks(m_design.nodes))
            if (link.to == m_change.name && (link.layer == LinkLayer::Notification || link.layer == LinkLayer::Write))
                m_design.nodes = withLinkRemoved(m_design.nodes, link).value_or(m_design.nodes);
        return setNodes(withNodeRemoved(m_design.nodes, m_change.name));
    }

    Result<std::string> rename()
    {
        constexpr std::size_t titleMax = 100;
        if (m_change.name.empty()) {
            if (m_change.to.empty() || m_change.to.size() > titleMax)
                return fail(ErrorKind::InvalidInput, "the name of a cluster has 1 to 100 bytes");
            return m_design.title = m_change.to;
        }
        const auto* node = nodeNamed(m_change.name);
        if (!node)
            return editSite();
        HALAB_TRY(validateNewName(m_design.site, m_design.nodes, m_change.to));
        if (m_constraints.hostNames.contains(m_change.to) && !canReuseHost(*node))
            return fail(ErrorKind::InvalidInput,
                formatText(
                    I18n::tr("Another node had the name “%1” in this run. Choose another name."), {m_change.to}));
        renameNode(m_design.nodes, m_change.name, m_change.to);
        return m_change.to;
    }

    Result<std::string> swap()
    {
        auto *first = nodeNamed(m_change.name), *second = nodeNamed(m_change.to);
        if (!first || !second)
            return unknownNode(first ? m_change.to : m_change.name);
        auto& machines = m_design.site.machines;
        const auto firstMachine = std::ranges::find(machines, first->machine, &MachineSpec::name),
                   secondMachine = std::ranges::find(machines, second->machine, &MachineSpec::name);
        if (firstMachine != machines.end() && secondMachine != machines.end() && firstMachine != secondMachine)
            std::iter_swap(firstMachine, secondMachine);
        else
            std::swap(*first, *second);
        return m_change.name;
    }

    Result<std::string> spread()
    {
        Site& site = m_design.site;
        const auto isInside = [&](const MachineSpec* machine) {
            return machine && (machine->name == m_change.name || machine->zone == m_change.name);
        };
        std::string destination;
        for (const NodeKind kind : {NodeKind::Prometheus, NodeKind::Alertmanager}) {
            auto servers = m_design.nodes | std::views::filter([&](const NodeSpec& node) { return node.kind == kind; });
            if (std::ranges::distance(servers) < 2 || !std::ranges::all_of(servers, [&](const NodeSpec& node) {
                    return isInside(site.machine(node.machine));
                }))
                continue;
            Site outside = site;
            std::erase_if(outside.machines, [&](const MachineSpec& machine) {
                return isInside(&machine) || m_constraints.unavailableMachines.contains(machine.name);
            });
            auto machine =
                outside.machines.empty() ? addMachineOutside() : safestMachine(outside, m_design.nodes, kind);
            HALAB_TRY(machine);
            destination = *machine;
            HALAB_TRY(applySiteEdit(
                site, m_design.nodes, {.verb = DesignEdit::move, .name = servers.back().name, .to = destination}));
        }
        if (destination.empty())
            return fail(ErrorKind::InvalidInput,
                formatText(I18n::tr("No kind of server has all its replicas on %1."), {m_change.name}));
        return destination;
    }

    Result<std::string> editLink()
    {
        const auto link = linkOfEdit(m_change);
        if (!link)
            return fail(ErrorKind::InvalidInput, "“" + m_change.layer + "” is no kind of link");
        // A file without a source is shared with no other node.
        NodeSpec* only = m_change.onlyNode.empty() ? nullptr : nodeNamed(link->from);
        const auto sources = only ? std::exchange(only->sources, {}) : std::map<std::string, std::string>();
        HALAB_TRY(setNodes(m_change.verb == DesignEdit::link ? withLinkAdded(m_design.nodes, *link, m_change.matchers)
                                                             : withLinkRemoved(m_design.nodes, *link)));
        if (only)
            nodeNamed(link->from)->sources = sources;
        return m_change.name;
    }

    Result<std::string> editSite() { return applySiteEdit(m_design.site, m_design.nodes, m_change); }

private:
    NodeSpec* nodeNamed(const std::string& name) { return findNodeByName(m_design.nodes, name); }

    static Result<std::string> unknownNode(const std::string& name)
    {
        return fail(ErrorKind::NotFound, "there is no node “" + name + "” in this cluster");
    }

    Result<std::string> setNodes(Result<std::vector<NodeSpec>> nodes)
    {
        HALAB_TRY(nodes);
        m_design.nodes = std::move(*nodes);
        return m_change.name;
    }

    Result<std::string> add(NodeKind kind, const NodeSpec* model)
    {
        auto node = makeNewNode(m_design, m_constraints, [&](const auto& knownNodes, const auto& reservedNames) {
            return model ? makeReplica(knownNodes, *model, reservedNames)
                         : makeUnlinkedNode(knownNodes, kind, reservedNames);
        });
        HALAB_TRY(node);
        if (!m_change.to.empty()) {
            HALAB_TRY(m_design.site.has(false, m_change.to));
            node->machine = m_change.to;
        }
        if (!model) {
            adaptDefaultNode(*node);
            m_design.nodes.push_back(*node);
            if (m_change.defaultsVersion > 0)
                linkFirstServer(*node);
            return node->name;
        }
        const std::string original = model->name;
        HALAB_TRY(setNodes(withReplicaAdded(m_design.nodes, *node, original)));
        for (const DesignLink& link : listDesignLinks(m_design.nodes))
            if (link.to == original && link.layer == LinkLayer::Write) // fails if a shared file has it already
                m_design.nodes =
                    withLinkAdded(m_design.nodes, {.from = link.from, .to = node->name, .layer = link.layer})
                        .value_or(m_design.nodes);
        return node->name;
    }

    /// Prepares a node with the workshop's files for real use, if the design is meant for that.
    void adaptDefaultNode(NodeSpec& node) const
    {
        if (m_design.origin != DesignOrigin::Drawing)
            return;
        useRealIntervals(node);
        if (m_change.defaultsVersion > 0)
            useRealAlertLabels(node, findUrgentSeverity(m_design).value_or(deploy::defaultUrgentSeverity));
        if (m_change.defaultsVersion > 1)
            useRecommendedSettings(node);
    }

    /// Makes each Prometheus send its alerts to each Alertmanager and scrape it, where `server` is one of the two.
    void linkFirstServer(const NodeSpec& server)
    {
        for (const DesignLink& link : listPossibleLinks(m_design.nodes, server.name))
            if (nodeNamed(link.from)->kind == NodeKind::Prometheus &&
                nodeNamed(link.to)->kind == NodeKind::Alertmanager)
                m_design.nodes =
                    withLinkAdded(m_design.nodes, link).value_or(m_design.nodes); // a shared file may have it
    }

    /// Adds the first server of the kind whose files have parts of `kind`, if there is none.
    Status addMissingServer(PartKind kind)
    {
        const auto serverKind = serverKindOf(kind);
        if (serverKind && !std::ranges::contains(m_design.nodes, *serverKind, &NodeSpec::kind))
            HALAB_TRY(add(*serverKind, nullptr));
        return {};
    }

    /// Returns true if `node` can run on the host of the removed node that had its new name.
    bool canReuseHost(const NodeSpec& node) const
    {
        const auto former = std::ranges::find(m_constraints.formerNodes, m_change.to, &NodeSpec::name);
        return former != m_constraints.formerNodes.end() && former->kind == node.kind &&
            former->publish == node.publish &&
            std::ranges::equal(std::views::keys(former->files), std::views::keys(node.files));
    }

    /// Adds a machine that is not in the machine or zone that the edit names.
    Result<std::string> addMachineOutside()
    {
        Site& site = m_design.site;
        Result<std::string> zone = std::string();
        if (!site.machine(m_change.name)) {
            const auto other =
                std::ranges::find_if(site.zones, [&](const auto& name) { return name != m_change.name; });
            zone =
                other != site.zones.end() ? *other : applySiteEdit(site, m_design.nodes, {.verb = DesignEdit::addZone});
        }
        HALAB_TRY(zone);
        return applySiteEdit(site, m_design.nodes, {.verb = DesignEdit::addMachine, .to = *zone});
    }

    ClusterDesign& m_design;
    const DesignEdit& m_change;
    const DesignConstraints& m_constraints;
};

struct DesignVerb {
    std::string_view verb;
    Result<std::string> (DesignEditor::*apply)();
};
/// The verbs that are not listed here concern only machines and zones.
constexpr std::array<DesignVerb, 13> designVerbs{{
    {DesignEdit::addLinkedNode, &DesignEditor::addLinkedNode},
    {DesignEdit::restore, &DesignEditor::restore},
    {DesignEdit::configure, &DesignEditor::configure},
    {DesignEdit::removePart, &DesignEditor::removePart},
    {DesignEdit::moveRoute, &DesignEditor::moveRoute},
    {DesignEdit::addNode, &DesignEditor::addNode},
    {DesignEdit::replicate, &DesignEditor::replicate},
    {DesignEdit::remove, &DesignEditor::remove},
    {DesignEdit::rename, &DesignEditor::rename},
    {DesignEdit::swap, &DesignEditor::swap},
    {DesignEdit::spread, &DesignEditor::spread},
    {DesignEdit::link, &DesignEditor::editLink},
    {DesignEdit::unlink, &DesignEditor::editLink},
}};

Result<std::string> applySingleEdit(
    ClusterDesign& design, const DesignEdit& change, const DesignConstraints& constraints)
{
    if (auto result = applyMockEdit(design, change))
        return std::move(*result);
    DesignEditor editor(design, change, constraints);
    for (const auto& [verb, apply] : designVerbs)
        if (verb == change.verb)
            return (editor.*apply)();
    return editor.editSite();
}

} // namespace

Result<std::string> applyDesignEdit(
    ClusterDesign& design, const DesignEdit& change, const DesignConstraints& constraints)
{
    auto out = applySingleEdit(design, change, constraints);
    HALAB_TRY(out);
    DesignEdit next = change;
    for (const std::string& name : change.others) {
        next.name = name;
        HALAB_TRY(applySingleEdit(design, next, constraints));
    }
    for (NodeSpec& node : design.nodes)
        node.originalFiles = node.files;
    return out;
}

Result<NodeSpec> makeNewNode(
    const ClusterDesign& design, const DesignConstraints& constraints, const NodeFactory& factory)
{
    if (design.nodes.size() >= designedNodesMax)
        return fail(ErrorKind::Limit,
            "the cluster already has " + std::to_string(design.nodes.size()) +
                " nodes, which is the limit for one machine");
    auto takenNames = constraints.hostNames;
    takenNames.insert(design.site.zones.begin(), design.site.zones.end());
    for (const MachineSpec& machine : design.site.machines)
        takenNames.insert(machine.name);
    auto knownNodes = constraints.formerNodes;
    knownNodes.append_range(design.nodes);
    auto node = factory(knownNodes, takenNames);
    const NodeKind kind = node.kind;
    Site site = kind == NodeKind::Prometheus || kind == NodeKind::Alertmanager ? design.site : Site{};
    std::erase_if(site.machines,
        [&](const MachineSpec& machine) { return constraints.unavailableMachines.contains(machine.name); });
    node.machine = safestMachine(site, design.nodes, kind);
    return node;
}

} // namespace halab::lab
