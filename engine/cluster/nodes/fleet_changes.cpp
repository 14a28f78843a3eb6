// The Fleet methods that add, remove and change nodes while a cluster runs.

#include "cluster/nodes/fleet.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

void Fleet::follow(Exercise& exercise, std::map<std::string, NodeSpec>& away)
{
    // The spec pointers may be dangling by now, so identify slots by host name.
    auto known = std::exchange(m_slots, {});
    std::ranges::move(std::exchange(m_aside, {}), std::back_inserter(known));
    for (NodeSpec& spec : exercise.nodes) {
        const auto found = std::ranges::find_if(known, [&](const Slot& one) { return one.host->name() == spec.name; });
        m_slots.push_back(found == known.end() ? makeSlot(spec) : std::move(*found));
        m_slots.back().spec = &spec;
        if (found != known.end())
            known.erase(found);
    }
    for (Slot& slot : known) {
        slot.spec = &away.at(slot.host->name());
        m_aside.push_back(std::move(slot));
    }
    followSite();
}

Status Fleet::rearrange(const NodeSpec& wanted, Actor by)
{
    auto found = slot(wanted.name);
    HALAB_TRY(found);
    auto& slot = **found;
    if (wanted.machine != slot.spec->machine) {
        for (const auto& machine : {slot.spec->machine, wanted.machine})
            if (isOff(machine))
                return fail(ErrorKind::InvalidInput, "the machine " + machine + " is off; switch it on first");
    }
    const bool moves = wanted.machine != slot.spec->machine || wanted.hasOwnLocalhost != slot.spec->hasOwnLocalhost;
    slot.spec->machine = wanted.machine;
    slot.spec->hasOwnLocalhost = wanted.hasOwnLocalhost;
    slot.spec->mayShareMachine = wanted.mayShareMachine;
    slot.spec->hasVolume = wanted.hasVolume;
    if (moves)
        followSite();
    bool isNews = false;
    for (const auto& [path, text] : wanted.files) {
        const auto now = slot.spec->files.find(path);
        if (now == slot.spec->files.end() || now->second == text)
            continue;
        HALAB_TRY(configure(wanted.name, path, {}, text, by));
        isNews = true;
    }
    // peer flags for the next start; running members learn of changes by gossip
    slot.spec->arguments = wanted.arguments;
    if (isNews && isUp(wanted.name))
        return reload(wanted.name, by);
    return {};
}

Status Fleet::startSoon(const std::string& node, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    if (!isOff((*found)->spec->machine))
        return start(node, by);
    (*found)->startsWithMachine = true;
    return {};
}

void Fleet::tell(const std::string& node, std::string_view kind, Actor by)
{
    if (const auto found = slot(node))
        record(**found, kind, by);
}

} // namespace halab::lab
