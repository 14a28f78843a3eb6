// The part of ConfigurationPage that sends edits to the nodes and reloads or restarts them.

#include "cluster/nodes/faults.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_controller.h"

#include <QPushButton>

#include <utility>

namespace halab::app {

void ConfigurationPage::perform(const std::vector<lab::LabCommand>& commands)
{
    ++m_generation;
    for (const auto& command : commands) {
        if (isVisible() && command.node == m_node.name && !command.file.empty())
            Q_EMIT sendingFile(command);
        m_controller.perform(command);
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
            if (auto error = nodeFlagsError(node.name, node.kind); !error.isEmpty())
                return error;
    return {};
}

QString ConfigurationPage::nodeFlagsError(const std::string& node, lab::NodeKind kind) const
{
    const auto draft = m_nodeStates.value(QString::fromStdString(node)).draft;
    const auto error = draft.hasUnsentFlags() ? draft.flagsError(kind) : QString();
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
    if (const auto error = loads == FilesAndFlags ? nodeFlagsError(command.node, m_nodeKinds.value(name)) : QString();
        !error.isEmpty())
        return Q_EMIT m_controller.refused(error);
    sendAndPerform(command);
}

void ConfigurationPage::sendAndPerform(const lab::LabCommand& command)
{
    auto& nodeState = m_nodeStates[QString::fromStdString(command.node)];
    // Send valid flags even with a reload, although a reload does not apply flags. The guide can then tell the student
    // that a restart is needed.
    const bool withFlags =
        nodeFlagsError(command.node, m_nodeKinds.value(QString::fromStdString(command.node))).isEmpty();
    // The lab confirms the flags later. Until then, the answer to an earlier reload must not make them look applied.
    nodeState.needsRestart = nodeState.needsRestart || (withFlags && nodeState.draft.hasUnsentFlags());
    auto commands = nodeState.draft.commit(command.node, withFlags);
    commands.push_back(command);
    nodeState.isLoading = true;
    nodeState.loadError.clear();
    perform(commands);
    if (command.node != m_node.name)
        return;
    m_editor->showAllFindings();
    m_flags->showDraft(nodeState.draft);
    updateFooter();
}

void ConfigurationPage::reload()
{
    if (isNodeUp())
        return sendAndPerform({.fault = "reload", .node = m_node.name, .otherNode = {}});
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

void ConfigurationPage::apply()
{
    auto& nodeState = m_nodeStates[QString::fromStdString(m_node.name)];
    const bool flagsChanged = nodeState.draft.hasUnsentFlags(), filesChanged = nodeState.draft.hasUnsentFiles();
    showFile();
    m_flags->showDraft(nodeState.draft);
    if (flagsChanged && isNodeUp())
        return restart();
    if (filesChanged || flagsChanged)
        perform(nodeState.draft.commit(m_node.name, true));
    if (filesChanged && isNodeUp())
        return reload();
    updateFooter();
}

} // namespace halab::app
