// The Fleet methods that add, remove and change nodes while a cluster runs.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/names.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

void Fleet::syncNodes(Exercise& exercise, std::map<std::string, NodeSpec>& removedSpecs)
{
    // The spec pointers may be dangling by now, so identify slots by host name.
    auto oldSlots = std::exchange(m_slots, {});
    std::ranges::move(std::exchange(m_removedSlots, {}), std::back_inserter(oldSlots));
    for (NodeSpec& spec : exercise.nodes) {
        const auto found = std::ranges::find_if(
            oldSlots, [&](const NodeSlot& candidate) { return candidate.host->name() == spec.name; });
        m_slots.push_back(found == oldSlots.end() ? makeSlot(spec) : std::move(*found));
        m_slots.back().spec = &spec;
        if (found != oldSlots.end())
            oldSlots.erase(found);
    }
    for (NodeSlot& slot : oldSlots) {
        slot.spec = &removedSpecs.at(slot.host->name());
        m_removedSlots.push_back(std::move(slot));
    }
    syncSite();
}

Status Fleet::applySpec(const NodeSpec& newSpec, Actor by)
{
    auto found = slot(newSpec.name);
    HALAB_TRY(found);
    auto& slot = **found;
    if (newSpec.machine != slot.spec->machine) {
        for (const auto& machine : {slot.spec->machine, newSpec.machine})
            if (isOff(machine))
                return fail(ErrorKind::InvalidInput, "the machine " + machine + " is off; switch it on first");
    }
    const bool moves = newSpec.machine != slot.spec->machine || newSpec.hasOwnLocalhost != slot.spec->hasOwnLocalhost;
    slot.spec->machine = newSpec.machine;
    slot.spec->hasOwnLocalhost = newSpec.hasOwnLocalhost;
    slot.spec->mayShareMachine = newSpec.mayShareMachine;
    slot.spec->hasVolume = newSpec.hasVolume;
    slot.spec->blocked = newSpec.blocked;
    if (moves)
        syncSite();
    HALAB_TRY(syncFileSet(newSpec));
    bool haveFilesChanged = false;
    for (const auto& [path, text] : newSpec.files) {
        const auto current = slot.spec->files.find(path);
        if (current == slot.spec->files.end() || current->second == text)
            continue;
        HALAB_TRY(configure(newSpec.name, path, {}, text, by));
        haveFilesChanged = true;
    }
    // peer flags for the next start; running members learn of changes by gossip
    slot.spec->arguments = newSpec.arguments;
    if (haveFilesChanged && isUp(newSpec.name))
        return reload(newSpec.name, by);
    return {};
}

Status Fleet::syncFileSet(const NodeSpec& newSpec)
{
    auto found = slot(newSpec.name);
    HALAB_TRY(found);
    NodeSpec& spec = *(*found)->spec;
    // The file stays on the disk, because the node may not have loaded the configuration that drops it.
    std::erase_if(spec.files, [&](const auto& file) { return !newSpec.files.contains(file.first); });
    for (const auto& [path, text] : newSpec.files) {
        const bool isMock = !newSpec.originalFiles.contains(path);
        const auto [file, isNew] = spec.files.try_emplace(path, text);
        if (isNew || (isMock && file->second != text))
            HALAB_TRY((*found)->host->disk().replace(path, file->second = text));
    }
    spec.originalFiles = newSpec.originalFiles;
    spec.sources = newSpec.sources;
    return {};
}

void Fleet::syncAddresses(const std::set<std::string>& changedNodes, const std::set<std::string>& addedNodes)
{
    for (const NodeSlot& slot : m_removedSlots)
        m_world.setAliases({.name = slot.spec->name});
    for (const NodeSlot& slot : m_slots) {
        const NodeSpec& spec = *slot.spec;
        if (changedNodes.contains(spec.name))
            m_world.setAliases({.name = spec.name, .aliases = aliasesOf(spec), .machine = localhostOf(spec)});
        for (const auto& [other, what] : spec.blocked)
            if (addedNodes.contains(other))
                m_world.links().set(spec.name, other, {.cut = what == Blocked::All, .blocksUdp = what != Blocked::All});
    }
    m_world.linksChanged();
}

Status Fleet::startWhenPowered(const std::string& node, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    if (!isOff((*found)->spec->machine))
        return start(node, by);
    (*found)->startsWithMachine = true;
    return {};
}

void Fleet::recordNodeEvent(const std::string& node, std::string_view kind, Actor by)
{
    if (const auto found = slot(node))
        record(**found, kind, by);
}

} // namespace halab::lab
