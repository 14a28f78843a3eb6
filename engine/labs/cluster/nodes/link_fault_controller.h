#pragma once

// Applies faults to the links between the nodes of a lab, and records each change as an event with its actor.

#include "exercise/lab_command.h"
#include "host/world.h"

#include <optional>
#include <set>
#include <string>
#include <utility>

namespace halab::lab {

class LinkFaultController {
public:
    LinkFaultController(World& world, Host& student)
        : m_world(world)
        , m_studentHost(student)
    {
    }

    /// Sets the faults of the network link in the direction `from` → `to`. Fails with NotFound for an unknown node, and
    /// with InvalidInput if `from` equals `to`.
    Status set(const std::string& from, const std::string& to, const LinkFaults& faults, Actor by);
    Status setBothDirections(const std::string& first, const std::string& second, const LinkFaults& faults, Actor by);
    /// Blocks `port`, or all UDP if it is std::nullopt, in both directions. Keeps the link's other faults.
    Status block(const std::string& first, const std::string& second, std::optional<std::uint16_t> port, Actor by);

    /// Returns the faults of the link from `from` to `to` that the student may see. Faults injected by the lab's hidden
    /// setup are omitted until someone else, such as the student, changes the link.
    LinkFaults visibleFaults(const std::string& from, const std::string& to) const;
    void revealHiddenFaults() { m_linksWithHiddenFaults.clear(); }

private:
    World& m_world;
    Host& m_studentHost;
    std::set<std::pair<std::string, std::string>> m_linksWithHiddenFaults;
};

/// Lists the protocols and ports that `faults` block, such as "UDP, port 9094". Returns an empty string if nothing is
/// blocked.
std::string describeBlockedTraffic(const LinkFaults& faults);
/// Returns the fields of a link.changed event.
Fields linkChangedFields(const std::string& from, const std::string& to, const LinkFaults& faults, Actor by);

} // namespace halab::lab
