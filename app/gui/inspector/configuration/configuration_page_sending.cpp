// The part of ConfigurationPage that sends edits to the nodes and reloads or restarts them.

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/lab_controller.h"

#include <QPushButton>

#include <utility>

namespace halab::app {

void ConfigurationPage::perform(const std::vector<lab::LabCommand>& commands)
{
    ++m_sent;
    for (const auto& command : commands)
        m_controller.perform(command);
}

std::vector<lab::LabCommand> ConfigurationPage::unsent() const
{
    std::vector<lab::LabCommand> commands;
    if (const auto snapshot = m_controller.snapshot())
        for (const auto& node : snapshot->nodes) // Skips the drafts of removed nodes.
            for (auto& command : m_kept.value(QString::fromStdString(node.name)).draft.unsent(node.name, true))
                commands.push_back(std::move(command));
    return commands;
}

void ConfigurationPage::send()
{
    for (const auto& node : m_controller.snapshot()->nodes)
        if (const auto kept = m_kept.find(QString::fromStdString(node.name)); kept != m_kept.end())
            perform(kept->draft.send(node.name, true));
    m_flags->show(m_kept[QString::fromStdString(m_node.name)].draft);
    showState();
}

QString ConfigurationPage::wrongFlags() const
{
    if (const auto snapshot = m_controller.snapshot())
        for (const auto& node : snapshot->nodes)
            if (auto wrong = wrongFlagsOf(node.name, node.kind); !wrong.isEmpty())
                return wrong;
    return {};
}

QString ConfigurationPage::wrongFlagsOf(const std::string& node, lab::NodeKind kind) const
{
    const auto draft = m_kept.value(QString::fromStdString(node)).draft;
    const auto wrong = draft.hasUnsentFlags() ? draft.flagsRefusal(kind) : QString();
    return wrong.isEmpty() ? QString()
                           : tr("%1 would not start with its flags: %2").arg(shownLine(node), shownText(wrong));
}

void ConfigurationPage::performWithEdits(const lab::LabCommand& command)
{
    const auto name = QString::fromStdString(command.node);
    const bool isStart = command.fault == "start" || command.fault.starts_with("restart"),
               isReload = command.fault == "reload";
    const auto draft = m_kept.value(name).draft;
    if (!(isStart || isReload) || !(draft.hasUnsentFlags() || draft.hasUnsentFiles()))
        return m_controller.perform(command);
    if (const auto wrong = isStart ? wrongFlagsOf(command.node, m_nodes.value(name)) : QString(); !wrong.isEmpty())
        return Q_EMIT m_controller.refused(wrong);
    sendAndPerform(command);
}

void ConfigurationPage::sendAndPerform(const lab::LabCommand& command)
{
    auto& kept = m_kept[QString::fromStdString(command.node)];
    // Send flags even with a reload, which ignores them, so that the guide can say that they need a restart.
    const bool withFlags = wrongFlagsOf(command.node, m_nodes.value(QString::fromStdString(command.node))).isEmpty();
    auto commands = kept.draft.send(command.node, withFlags);
    commands.push_back(command);
    kept.isAsked = true;
    kept.refusal.clear();
    perform(commands);
    if (command.node != m_node.name)
        return;
    m_editor->showAllFindings();
    m_flags->show(kept.draft);
    showState();
}

void ConfigurationPage::reload()
{
    if (isUp())
        return sendAndPerform({.fault = "reload", .node = m_node.name, .other = {}});
    auto& kept = m_kept[QString::fromStdString(m_node.name)];
    m_editor->showAllFindings();
    kept.isAsked = false;
    kept.refusal.clear();
    perform(kept.draft.send(m_node.name, false));
    showState();
}

void ConfigurationPage::restart()
{
    if (!m_restart->isEnabled())
        return;
    const auto& draft = m_kept[QString::fromStdString(m_node.name)].draft;
    if (!draft.flagsRefusal(m_node.kind).isEmpty()) {
        m_editor->showAllFindings();
        return showState(); // The footer shows the error.
    }
    sendAndPerform({.fault = isUp() ? "restart" : "start", .node = m_node.name, .other = {}});
}

void ConfigurationPage::apply()
{
    auto& kept = m_kept[QString::fromStdString(m_node.name)];
    const bool isOfFlags = kept.draft.hasUnsentFlags(), isOfFiles = kept.draft.hasUnsentFiles();
    showFile();
    m_flags->show(kept.draft);
    if (isOfFlags && isUp())
        return restart();
    if (isOfFiles || isOfFlags)
        perform(kept.draft.send(m_node.name, true));
    if (isOfFiles && isUp())
        return reload();
    showState();
}

} // namespace halab::app
