// The part of ConfigurationPage that sends edits to the nodes and reloads or restarts them.

#include "cluster/nodes/faults.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_controller.h"

#include <QCheckBox>
#include <QPushButton>

#include <utility>

namespace halab::app {

void ConfigurationPage::perform(const std::vector<lab::LabCommand>& commands)
{
    ++m_generation;
    for (const auto& command : commands)
        m_controller.perform(command);
}

void ConfigurationPage::setReplicaFinder(ReplicaFinder finder)
{
    m_replicaFinder = std::move(finder);
    m_forAllReplicas->setChecked(bool(m_replicaFinder));
}

std::vector<std::string> ConfigurationPage::findReplicas(const QString& path) const
{
    if (m_replicaFinder)
        return m_replicaFinder(m_node.name, path.toStdString());
    const auto snapshot = m_controller.snapshot();
    std::vector<std::string> replicas;
    if (snapshot && (m_node.kind == lab::NodeKind::Prometheus || m_node.kind == lab::NodeKind::Alertmanager))
        for (const auto& node : snapshot->nodes)
            if (node.kind == m_node.kind && node.name != m_node.name && !node.isGuest)
                replicas.push_back(node.name);
    return replicas;
}

std::set<std::string> ConfigurationPage::copyChangeToReplicas()
{
    const auto source = m_nodeStates.value(QString::fromStdString(m_node.name)).draft;
    QStringList paths;
    for (const auto& file : source.files())
        paths << file.path;
    if (nodeFlagsError(m_node.name).isEmpty())
        paths << flagsTab;
    std::set<std::string> replicas;
    for (const auto& path : std::as_const(paths)) {
        for (const auto& replica : findReplicas(path)) {
            auto& draft = m_nodeStates[QString::fromStdString(replica)].draft;
            if (path == flagsTab ? draft.copyFlagChange(source) : draft.copyFileChange(source, path))
                replicas.insert(replica);
            else if (path == flagsTab || draft.file(path))
                Q_EMIT m_controller.refused(
                    tr("%1 differs where you made this change. Edit it separately.").arg(sanitizeLine(replica)));
        }
    }
    return replicas;
}

void ConfigurationPage::sendToReplicas(bool mayRestart)
{
    if (!isVisible() || !m_forAllReplicas->isChecked())
        return;
    for (const auto& replica : copyChangeToReplicas()) {
        auto& state = m_nodeStates[QString::fromStdString(replica)];
        const bool withFlags = !findReplicas(flagsTab).empty() && nodeFlagsError(replica).isEmpty();
        const bool restarts = mayRestart && withFlags && (state.draft.hasUnsentFlags() || state.needsRestart);
        const lab::LabCommand command{.fault = restarts ? "restart" : "reload", .node = replica, .otherNode = {}};
        if ((restarts || state.draft.hasUnsentFiles()) &&
            lab::isOffered(*lab::faultNamed(command.fault), *m_controller.snapshot(), command))
            sendToNode(command);
        else
            perform(state.draft.commit(replica, withFlags));
    }
}

std::vector<lab::LabCommand> ConfigurationPage::unsentCommands() const
{
    std::vector<lab::LabCommand> commands;
    if (const auto snapshot = m_controller.snapshot())
        for (const auto& node : snapshot->nodes) // Skips the drafts of removed nodes.
            for (auto& command :
                m_nodeStates.value(QString::fromStdString(node.name)).draft.unsentCommands(node.name, true))
                commands.push_back(std::move(command));
    return commands;
}

void ConfigurationPage::sendAllEdits()
{
    sendToReplicas(false);
    for (const auto& node : m_controller.snapshot()->nodes)
        if (const auto nodeState = m_nodeStates.find(QString::fromStdString(node.name));
            nodeState != m_nodeStates.end())
            perform(nodeState->draft.commit(node.name, true));
    m_flags->showDraft(m_nodeStates[QString::fromStdString(m_node.name)].draft);
    updateFooter();
}

QString ConfigurationPage::firstFlagsError() const
{
    if (const auto snapshot = m_controller.snapshot())
        for (const auto& node : snapshot->nodes)
            if (auto error = nodeFlagsError(node.name); !error.isEmpty())
                return error;
    return {};
}

QString ConfigurationPage::nodeFlagsError(const std::string& node) const
{
    const auto snapshot = m_controller.snapshot();
    const auto* view = snapshot ? snapshot->node(node) : nullptr;
    const auto draft = m_nodeStates.value(QString::fromStdString(node)).draft;
    const auto error = view && draft.hasUnsentFlags() ? draft.flagsError(view->kind) : QString();
    return error.isEmpty() ? QString()
                           : tr("%1 would not start with its flags: %2").arg(sanitizeLine(node), sanitizeText(error));
}

void ConfigurationPage::performWithEdits(const lab::LabCommand& command)
{
    const auto name = QString::fromStdString(command.node);
    using enum lab::FaultDefinition::Loads;
    const auto loads = lab::configurationLoadedBy(command);
    const auto draft = m_nodeStates.value(name).draft;
    if (loads == Nothing || !(draft.hasUnsentFlags() || draft.hasUnsentFiles()))
        return m_controller.perform(command);
    if (const auto error = loads == FilesAndFlags ? nodeFlagsError(command.node) : QString(); !error.isEmpty())
        return Q_EMIT m_controller.refused(error);
    sendAndPerform(command);
}

void ConfigurationPage::sendToNode(const lab::LabCommand& command)
{
    auto& nodeState = m_nodeStates[QString::fromStdString(command.node)];
    // Send valid flags even with a reload, although a reload does not apply flags. The guide can then tell the student
    // that a restart is needed.
    const bool withFlags = nodeFlagsError(command.node).isEmpty();
    // The lab confirms the flags later. Until then, the answer to an earlier reload must not make them look applied.
    nodeState.needsRestart = nodeState.needsRestart || (withFlags && nodeState.draft.hasUnsentFlags());
    auto commands = nodeState.draft.commit(command.node, withFlags);
    commands.push_back(command);
    nodeState.isLoading = true;
    nodeState.loadError.clear();
    perform(commands);
}

void ConfigurationPage::sendAndPerform(const lab::LabCommand& command)
{
    if (command.node != m_node.name)
        return sendToNode(command);
    sendToReplicas(isNodeUp() && lab::configurationLoadedBy(command) == lab::FaultDefinition::Loads::FilesAndFlags);
    sendToNode(command);
    m_editor->showAllFindings();
    m_flags->showDraft(m_nodeStates[QString::fromStdString(m_node.name)].draft);
    updateFooter();
}

void ConfigurationPage::reload()
{
    if (isNodeUp())
        return sendAndPerform({.fault = "reload", .node = m_node.name, .otherNode = {}});
    sendToReplicas(false);
    auto& nodeState = m_nodeStates[QString::fromStdString(m_node.name)];
    m_editor->showAllFindings();
    nodeState.isLoading = false;
    nodeState.loadError.clear();
    perform(nodeState.draft.commit(m_node.name, false));
    updateFooter();
}

void ConfigurationPage::restart()
{
    if (!m_restartButton->isEnabled())
        return;
    const auto& draft = m_nodeStates[QString::fromStdString(m_node.name)].draft;
    if (!draft.flagsError(m_node.kind).isEmpty()) {
        m_editor->showAllFindings();
        return updateFooter(); // The footer shows the error.
    }
    sendAndPerform({.fault = isNodeUp() ? "restart" : "start", .node = m_node.name, .otherNode = {}});
}

} // namespace halab::app
