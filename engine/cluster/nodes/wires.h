#pragma once

// The links between the nodes of a lab, and what is done to them; each change is an event with who asked.

#include "exercise/lab_command.h"
#include "host/world.h"

#include <optional>
#include <set>
#include <string>
#include <utility>

namespace halab::lab {

class Wires {
public:
    Wires(World& world, Host& student)
        : m_world(world)
        , m_student(student)
    {
    }

    /// What goes from one node to another. Errors: NotFound for an unknown name, InvalidInput for a node and itself.
    Status set(const std::string& from, const std::string& to, const LinkFaults& faults, Actor by);
    Status setBoth(const std::string& one, const std::string& other, const LinkFaults& faults, Actor by);
    /// Drops this port, or without one all UDP, both ways and on top of what the link has already.
    Status block(const std::string& one, const std::string& other, std::optional<std::uint16_t> port, Actor by);

    /// As it may be shown: what the lab did in secret looks healthy until somebody else does something to the link.
    LinkFaults shown(const std::string& from, const std::string& to) const;
    /// There are no secrets any more.
    void reveal() { m_secret.clear(); }

private:
    World& m_world;
    Host& m_student;
    std::set<std::pair<std::string, std::string>> m_secret;
};

/// "UDP, port 9094"; empty where nothing is blocked.
std::string blockedIn(const LinkFaults& faults);
/// Of the event link.changed.
Fields linkFields(const std::string& from, const std::string& to, const LinkFaults& faults, Actor by);

} // namespace halab::lab
