#include "lab/runner/incident_repairs.h"

#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "exercise/substitute.h"
#include "host/vocabulary.h"
#include "lab/predicates/in_use.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <map>

namespace halab::lab {

namespace {

constexpr std::size_t hunkLinesMax = 12;

/// Returns `nodes` with the changes of files and flags among `actions`.
std::vector<NodeSpec> withEditsOf(const std::vector<Action>& actions, std::vector<NodeSpec> nodes)
{
    for (const auto& action : actions) {
        const auto& command = action.command;
        const auto node = std::ranges::find(nodes, command.node, &NodeSpec::name);
        if (node == nodes.end() || !changesConfiguration(command))
            continue;
        node->arguments = withFlags(node->arguments, command.flags);
        if (const auto file = node->files.find(command.file); file != node->files.end())
            file->second = command.path.empty()
                ? command.text
                : replaceValue(file->second, command.path, command.text).value_or(file->second);
    }
    return nodes;
}

void addRepairHunk(std::vector<RepairHunk>& hunks, RepairHunk hunk)
{
    for (auto* lines : {&hunk.removed, &hunk.added})
        if (lines->size() > hunkLinesMax) {
            lines->resize(hunkLinesMax);
            lines->back() = "…";
        }
    const auto same = std::ranges::find_if(
        hunks, [&](const RepairHunk& other) { return other.removed == hunk.removed && other.added == hunk.added; });
    if (same != hunks.end() && same->nodes.back() != hunk.nodes.front())
        same->nodes.push_back(hunk.nodes.front());
    else
        hunks.push_back(std::move(hunk));
}

/// Removes the indentation that all lines of `hunk` share, because the guide is narrow.
void unindentHunk(RepairHunk& hunk)
{
    auto shared = std::string::npos;
    for (const auto* lines : {&hunk.removed, &hunk.added})
        for (const auto& line : *lines)
            shared = std::min(shared, line.find_first_not_of(' '));
    for (auto* lines : {&hunk.removed, &hunk.added})
        for (auto& line : *lines)
            line.erase(0, shared);
}

void addFileHunks(std::vector<RepairHunk>& hunks, const std::string& node, const std::string& path,
    const std::string& before, const std::string& after)
{
    const auto oldLines = splitAt(before, '\n'), newLines = splitAt(after, '\n');
    for (const auto& range : edit::findHunks(newLines, oldLines)) {
        RepairHunk hunk{.location = formatText(I18n::tr("%1, line %2"),
                            {path.substr(path.rfind('/') + 1), std::to_string(range.originalFrom + 1)}),
            .nodes = {node},
            .removed = {oldLines.begin() + range.originalFrom, oldLines.begin() + range.originalTo},
            .added = {newLines.begin() + range.from, newLines.begin() + range.to}};
        unindentHunk(hunk);
        addRepairHunk(hunks, std::move(hunk));
    }
}

std::vector<std::string> listMissingFlags(const NodeSpec& node, const NodeSpec& other)
{
    auto out = node.arguments;
    std::erase_if(out, [&](const std::string& flag) { return std::ranges::contains(other.arguments, flag); });
    return out;
}

std::vector<RepairHunk> compareNodes(const std::vector<NodeSpec>& before, const std::vector<NodeSpec>& after)
{
    std::vector<RepairHunk> out;
    for (const auto& old : before) {
        const auto changed = std::ranges::find(after, old.name, &NodeSpec::name);
        if (changed == after.end())
            continue;
        for (const auto& [path, text] : old.files)
            if (const auto file = changed->files.find(path); file != changed->files.end() && file->second != text)
                addFileHunks(out, old.name, path, text, file->second);
        RepairHunk flags{.location = I18n::tr("Flags"),
            .nodes = {old.name},
            .removed = listMissingFlags(old, *changed),
            .added = listMissingFlags(*changed, old)};
        if (!flags.removed.empty() || !flags.added.empty())
            addRepairHunk(out, std::move(flags));
    }
    return out;
}

std::vector<std::string> describeRepairCommands(const std::vector<Action>& repair)
{
    std::vector<std::string> out;
    for (const auto& action : repair) {
        const auto& command = action.command;
        const auto* fault = faultNamed(command.fault);
        if (action.kind == Action::Kind::SilenceExpire)
            out.push_back(I18n::tr("expire the silence"));
        else if (fault != nullptr && !fault->plannedText.empty() && !changesConfiguration(command))
            out.push_back(formatText(I18n::tr(fault->plannedText.data()),
                {command.otherNode.empty() ? command.node + command.machineOrZone
                                           : formatText(I18n::tr("%1 and %2"), {command.node, command.otherNode})}));
    }
    return out;
}

/// Returns the last command for each link whose faults have changed.
std::vector<const Event*> findLinkChanges(const EventLog& events, EventId ready)
{
    const auto faultsOf = [](const Event* event) {
        return event == nullptr ? "healthy" : field::state(*event) + event->fieldText("blocked");
    };
    std::map<std::pair<std::string, std::string>, std::pair<const Event*, const Event*>> beforeAndAfter;
    for (const auto& event : events.of(kind::linkChanged)) {
        auto& [before, after] = beforeAndAfter[{field::from(event), field::to(event)}];
        (event.id < ready ? before : after) = &event;
    }
    std::vector<const Event*> out;
    for (const auto& [ends, change] : beforeAndAfter) {
        const auto isOtherDirection = [&](const Event* listed) {
            return field::from(*listed) == ends.second && field::to(*listed) == ends.first;
        };
        if (change.second != nullptr && faultsOf(change.first) != faultsOf(change.second) &&
            std::ranges::none_of(out, isOtherDirection))
            out.push_back(change.second);
    }
    return out;
}

/// Returns the expiry of each silence from before `ready`, and the creation of each later one that is still active.
std::vector<const Event*> findSilenceChanges(const EventLog& events, EventId ready)
{
    std::vector<const Event*> out;
    for (const auto& created : events.of(kind::silenceCreated)) {
        const auto* expired = events.first(kind::silenceExpired, created.id,
            [&](const Event& event) { return field::id(event) == field::id(created); });
        if (created.id < ready && expired != nullptr)
            out.push_back(expired);
        else if (created.id > ready && expired == nullptr && field::createdBy(created) != "lab")
            out.push_back(&created);
    }
    return out;
}

/// Returns the command that has ended a crash or a freeze of `node` from before `ready`, or nullptr.
const Event* findRevival(const EventLog& events, const std::string& node, EventId ready)
{
    const auto isOfNode = [&](const Event& event) { return event.node == node; };
    const auto findRunningAgain = [&](EventId since) {
        const auto* started = events.first(kind::nodeStarted, since, isOfNode);
        const auto* resumed = events.first(kind::nodeResumed, since, isOfNode);
        return resumed != nullptr && (started == nullptr || resumed->id < started->id) ? resumed : started;
    };
    for (const auto* failure : {kind::nodeKilled, kind::nodePaused, kind::nodeStopped}) {
        const auto* down =
            events.last(failure, [&](const Event& event) { return isOfNode(event) && event.id < ready; });
        if (const auto* up = down != nullptr ? findRunningAgain(down->id) : nullptr; up != nullptr && up->id > ready)
            return up;
    }
    return nullptr;
}

std::vector<std::string> listNetCommands(const Evidence& evidence, EventId ready)
{
    const auto& events = evidence.events();
    auto changes = findLinkChanges(events, ready);
    std::ranges::copy(findSilenceChanges(events, ready), std::back_inserter(changes));
    std::vector<std::string> out;
    for (const auto& node : evidence.exercise().nodes) {
        const auto isOfNode = [&](const Event& event) { return event.node == node.name; };
        changes.push_back(findRevival(events, node.name, ready));
        changes.push_back(events.first(kind::nodeWiped, ready, isOfNode));
        changes.push_back(events.last(kind::fault,
            [&](const Event& event) { return event.id > ready && event.fieldText("target") == node.name; }));
        // The setup writes a file only to leave it unloaded. Any other reload belongs to an edit.
        const auto* written = events.first(kind::configChanged, 0, isOfNode);
        if (written != nullptr && written->id < ready && hasReadFile(node.name, {}, evidence))
            out.push_back(formatText(I18n::tr("reloaded %1"), {node.name}));
    }
    for (const auto* change : changes)
        if (const auto command = change != nullptr ? formatEventAsCommand(*change) : std::nullopt)
            out.push_back(change->kind == kind::silenceExpired ? *command + ' ' + field::matchers(*change) : *command);
    return out;
}

} // namespace

RepairSummary summarizeLabRepair(const Exercise& exercise)
{
    const auto& incident = *exercise.incident;
    const auto faultyNodes = withEditsOf(exercise.setup, incident.initialNodes);
    return {.hunks = compareNodes(faultyNodes, withEditsOf(incident.repair, faultyNodes)),
        .commands = describeRepairCommands(incident.repair)};
}

RepairSummary summarizeOwnRepair(const Evidence& evidence, EventId ready)
{
    const auto& exercise = evidence.exercise();
    return {.hunks = compareNodes(withEditsOf(exercise.setup, exercise.incident->initialNodes), exercise.nodes),
        .commands = listNetCommands(evidence, ready)};
}

} // namespace halab::lab
