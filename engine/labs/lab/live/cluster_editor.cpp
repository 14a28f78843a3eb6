#include "lab/live/cluster_editor.h"

#include "cluster/design/mocks.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kinds.h"
#include "exercise/substitute.h"
#include "lab/live/session_view.h"

#include <algorithm>

namespace halab::lab {

ClusterEditor::ClusterEditor(World& world, Exercise& exercise, Fleet& fleet, SessionView& view,
    const SessionOptions& options, CommandRunner runCommand)
    : m_world(world)
    , m_exercise(exercise)
    , m_fleet(fleet)
    , m_view(view)
    , m_runCommand(std::move(runCommand))
    , m_options(options)
    , m_timing(exercise)
    , m_design(designOf(exercise))
    , m_applier(exercise, fleet)
    , m_baseline(editedNodes())
{
    m_derivedNodes = deriveNodes(m_design);
}

bool ClusterEditor::usesMocks(const Exercise& exercise, const SessionOptions& options)
{
    return exercise.isCluster() && options.reach == Reach::Lab && !options.usesLegacyEditing;
}

const std::vector<NodeSpec>& ClusterEditor::editedNodes() const
{
    return m_exercise.isCluster() ? m_design.nodes : m_exercise.nodes;
}

ClusterDesign ClusterEditor::design(const std::vector<LabCommand>& pendingEdits) const
{
    ClusterDesign out = m_design;
    for (NodeSpec& node : out.nodes) {
        const NodeSpec& running = *m_exercise.node(node.name);
        if (!m_exercise.isCluster())
            node = running;
        node.machine = running.machine; // Kubernetes moves its pods.
        for (const LabCommand& command : pendingEdits) {
            if (command.node != node.name)
                continue;
            if (node.files.contains(command.file))
                node.files[command.file] = node.originalFiles[command.file] = command.text;
            node.arguments = withFlags(std::move(node.arguments), command.flags);
        }
        if (!m_exercise.isCluster())
            node = m_timing.revert(std::move(node));
    }
    return out;
}

DesignState ClusterEditor::state(const std::vector<LabCommand>& pendingEdits) const
{
    DesignState out{.design = design(pendingEdits), .nodes = m_derivedNodes, .runsFaster = !m_timing.isEmpty()};
    m_history.fillState(out);
    return out;
}

bool ClusterEditor::isRemoved(const std::string& node) const
{
    const auto found = m_applier.removedNodes().find(node);
    return found != m_applier.removedNodes().end() && !found->second.isDerived;
}

DesignConstraints ClusterEditor::constraints() const
{
    DesignConstraints out{.nodesAtRemoval = m_nodesAtRemoval};
    for (const auto& [name, node] : m_applier.removedNodes())
        if (const auto atRemoval = m_nodesAtRemoval.find(name); atRemoval != m_nodesAtRemoval.end())
            out.formerNodes.push_back(*findNodeByName(atRemoval->second, name));
    for (const auto& name : m_world.hostNames())
        out.hostNames.insert(name);
    for (const MachineSpec& machine : m_exercise.site.machines)
        if (m_fleet.isOff(machine.name))
            out.unavailableMachines.insert(machine.name);
    return out;
}

std::vector<NodeSpec> ClusterEditor::deriveNodes(const ClusterDesign& design) const
{
    if (!usesMocks(m_exercise, m_options))
        return design.nodes;
    auto out = withMocks(design.nodes, design.site);
    const auto isLost = [&](const NodeSpec& node) { return node.isDerived && !findNodeByName(out, node.name); };
    // A server goes on with its last good configuration, so it still needs that one's mocks.
    if (std::ranges::any_of(m_derivedNodes, isLost) && !areConfigurationsReadable(design.nodes))
        for (const NodeSpec& node : m_derivedNodes)
            if (isLost(node))
                out.push_back(node);
    return out;
}

std::vector<NodeSpec> ClusterEditor::withTiming(std::vector<NodeSpec> nodes) const
{
    for (NodeSpec& node : nodes)
        node = m_timing.apply(std::move(node));
    return nodes;
}

Result<std::string> ClusterEditor::redesign(const DesignEdit& change, Actor by)
{
    if (!m_exercise.isCluster())
        return fail(ErrorKind::InvalidInput,
            "you can add, move and remove nodes only in a cluster of your own, not in an exercise");
    if (change.verb == DesignEdit::undo || change.verb == DesignEdit::redo) {
        HALAB_TRY(travel(change.verb == DesignEdit::undo, by));
        return std::string();
    }
    if (change.verb == DesignEdit::configure) // No older journal has this edit.
        m_options.usesLegacyEditing = false;
    const auto before = design();
    auto after = before;
    auto name = applyDesignEdit(after, change, constraints());
    HALAB_TRY(name);
    HALAB_TRY(commit(std::move(after), by));
    m_history.recordEdit(change, before, m_design);
    return name;
}

Status ClusterEditor::commit(ClusterDesign design, Actor by)
{
    auto nodes = deriveNodes(design);
    HALAB_TRY(m_applier.checkSite(design.site, nodes));
    for (const NodeSpec& node : m_design.nodes)
        if (!findNodeByName(design.nodes, node.name))
            m_nodesAtRemoval[node.name] = m_design.nodes;
    updateBaseline(design.nodes);
    m_design = std::move(design);
    m_derivedNodes = std::move(nodes);
    m_exercise.title = m_design.title;
    auto applied = m_applier.apply(m_design.site, withTiming(m_derivedNodes), by);
    m_view.rebuildLinks();
    return applied;
}

Status ClusterEditor::perform(const LabCommand& command, Actor by)
{
    const bool isUsers = m_exercise.isCluster() && by == Actor::Student && !m_options.usesLegacyEditing;
    const bool isTyped = changesConfiguration(command) && findNodeByName(m_design.nodes, command.node) != nullptr;
    if (isTyped && m_exercise.isCluster()) {
        const auto before = design();
        HALAB_TRY(performTypedChange(command, by));
        const NodeSpec &old = *findNodeByName(before.nodes, command.node),
                       &node = *findNodeByName(m_design.nodes, command.node);
        if (isUsers && std::tie(old.files, old.arguments) != std::tie(node.files, node.arguments))
            m_history.recordEdit(command, before, design());
    } else {
        auto before = isUsers ? captureFaultState(m_fleet, m_world) : FaultState();
        HALAB_TRY(m_runCommand(command, by));
        if (isUsers)
            m_history.recordFault(command, std::move(before), captureFaultState(m_fleet, m_world));
    }
    if (by == Actor::Setup)
        addToBaseline(command);
    return {};
}

Status ClusterEditor::performTypedChange(const LabCommand& command, Actor by)
{
    NodeSpec node = *findNodeByName(m_design.nodes, command.node);
    node.arguments = withFlags(std::move(node.arguments), command.flags);
    LabCommand timed = command;
    if (const auto file = node.files.find(command.file); file != node.files.end()) {
        auto text = command.path.empty() ? Result<std::string>(command.text)
                                         : replaceValue(file->second, command.path, command.text);
        HALAB_TRY(text);
        node.originalFiles[command.file] = file->second = std::move(*text);
        timed.path.clear();
        timed.text = m_timing.apply(node).files.at(command.file);
    }
    HALAB_TRY(m_runCommand(timed, by));
    *findNodeByName(m_design.nodes, command.node) = std::move(node);
    const auto previous = std::exchange(m_derivedNodes, deriveNodes(m_design));
    HALAB_TRY(m_applier.applyMocks(withTiming(m_derivedNodes), by));
    if (!std::ranges::equal(previous, m_derivedNodes, {}, &NodeSpec::name, &NodeSpec::name))
        m_view.rebuildLinks();
    return {};
}

Status ClusterEditor::travel(bool isBack, Actor by)
{
    const auto next = [&] { return isBack ? m_history.stepBack() : m_history.stepForward(); };
    for (auto step = next(); step; step = next()) {
        if (const auto* faults = std::get_if<DesignHistory::FaultChange>(&step->change)) {
            if (restoreFaults(*faults, by))
                return {};
            continue;
        }
        auto committed = commit(std::get<DesignChange>(step->change).applyTo(design()), by);
        if (!committed) // the step stays the next one
            (void)(isBack ? m_history.stepForward() : m_history.stepBack());
        return committed;
    }
    return fail(ErrorKind::InvalidInput, isBack ? "there is nothing to undo" : "there is nothing to redo");
}

bool ClusterEditor::restoreFaults(const DesignHistory::FaultChange& change, Actor by)
{
    bool hasEffect = false;
    const auto runAll = [&](const std::vector<LabCommand>& commands) {
        for (const LabCommand& command : commands)
            hasEffect = m_runCommand(command, by).has_value() || hasEffect;
    };
    runAll(listSiteRestorations(change.before, change.after));
    const auto nodeCommands = listNodeRestorations(captureFaultState(m_fleet, m_world), change.before, change.after);
    runAll(nodeCommands);
    return hasEffect || !nodeCommands.empty(); // a start that fails is still this step; the card shows its error
}

void ClusterEditor::updateBaseline(const std::vector<NodeSpec>& nodes)
{
    std::vector<NodeSpec> updated = nodes;
    for (NodeSpec& node : updated) {
        const NodeSpec *current = findNodeByName(m_design.nodes, node.name),
                       *baseline = findNodeByName(m_baseline, node.name);
        if (!current || !baseline)
            continue;
        for (auto& [path, text] : node.files)
            if (const auto old = baseline->files.find(path);
                old != baseline->files.end() && current->files.at(path) != old->second)
                text = old->second;
        if (current->arguments != baseline->arguments)
            node.arguments = baseline->arguments;
    }
    m_baseline = std::move(updated);
}

NodeSettings ClusterEditor::settings(const std::string& node) const
{
    NodeSettings out;
    const NodeSpec *current = findNodeByName(editedNodes(), node), *baseline = findNodeByName(m_baseline, node);
    if (!current || !baseline)
        return out;
    for (const auto& [path, text] : current->files)
        out.files.push_back({.path = path, .text = text, .given = baseline->files.at(path)});
    out.flags = current->arguments;
    out.givenFlags = baseline->arguments;
    return out;
}

void ClusterEditor::addToBaseline(const LabCommand& command)
{
    NodeSpec* baseline = findNodeByName(m_baseline, command.node);
    const NodeSpec* current = findNodeByName(editedNodes(), command.node);
    if (!current || !baseline)
        return;
    if (!command.file.empty())
        baseline->files[command.file] = current->files.at(command.file);
    if (!command.flags.empty())
        baseline->arguments = current->arguments;
}

} // namespace halab::lab
