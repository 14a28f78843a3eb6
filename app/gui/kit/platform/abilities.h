#pragma once

// This folder holds all in which a program on a desktop differs from the same one in a browser's tab: desktop/ and
// browser/ implement the same headers, and the build takes one of them. Nobody else needs to know where it runs.

#include <string>

namespace halab::app {

/// What the program can do besides showing itself. What it cannot is not offered.
enum class Ability {
    Sockets, ///< nodes that other programs reach, running clusters, a class of one's own
    Programs, ///< starts others: real nodes, the machine's file manager
    Folders, ///< what it saves stays where the user has put it, and is found there again
    Windows, ///< a second one, for a projector
    Threads, ///< computes beside the window, on all cores
    Quitting, ///< ends itself
};
bool can(Ability ability);

/// Whether the nodes of a lab can live in this world: "loopback", "simulated" or "binaries".
inline bool hasWorld(const std::string& runtime)
{
    return runtime == "simulated" || can(runtime == "binaries" ? Ability::Programs : Ability::Sockets);
}

} // namespace halab::app
