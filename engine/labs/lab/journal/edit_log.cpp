#include "lab/journal/edit_log.h"

#include "cluster/nodes/faults.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::lab::journal {

namespace {

/// A step with more commands keeps only the last version of each file, so that the saved edits stay small.
constexpr std::size_t fullHistoryCommandsMax = 60;

/// Removes the versions of the file that `edit` replaces, unless the node has loaded them.
void eraseReplacedDrafts(std::vector<LabCommand>& commands, const LabCommand& edit)
{
    const auto loadsFile = [&](const LabCommand& command) { return loadsEdit(command, edit); };
    const auto firstDraft = commands.size() > fullHistoryCommandsMax
        ? commands.begin()
        : std::ranges::find_if(std::views::reverse(commands), loadsFile).base();
    const auto isReplaced = [&](const LabCommand& old) { return old.node == edit.node && old.file == edit.file; };
    commands.erase(std::remove_if(firstDraft, commands.end(), isReplaced), commands.end());
}

} // namespace

bool loadsEdit(const LabCommand& load, const LabCommand& edit)
{
    using enum FaultDefinition::Loads;
    const auto loads = configurationLoadedBy(load);
    return load.node == edit.node && (loads == FilesAndFlags || (loads == Files && edit.flags.empty()));
}

void EditLog::add(const std::string& stepId, const LabCommand& command)
{
    if (changesConfiguration(command)) {
        std::erase_if(m_unloaded, [&](const LabCommand& edit) {
            return edit.node == command.node && edit.flags.empty() == command.flags.empty();
        });
        m_unloaded.push_back(command);
    } else if (std::erase_if(m_unloaded, [&](const LabCommand& edit) { return loadsEdit(command, edit); }) == 0) {
        return;
    }
    auto& shared = m_commandsByStep[stepId];
    auto commands = shared ? *shared : std::vector<LabCommand>();
    if (!command.file.empty() && command.path.empty())
        eraseReplacedDrafts(commands, command);
    commands.push_back(command);
    shared = std::make_shared<const std::vector<LabCommand>>(std::move(commands));
}

EditLog::Commands EditLog::ofStep(const std::string& stepId) const
{
    const auto found = m_commandsByStep.find(stepId);
    return found == m_commandsByStep.end() ? nullptr : found->second;
}

} // namespace halab::lab::journal
