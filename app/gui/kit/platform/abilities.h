#pragma once

// Reports what the platform supports.
//
// This folder holds everything that differs between the desktop and the browser: desktop/ and browser/ implement the
// same headers, and the build selects one of them. Other code need not know the platform.

#include <string>

namespace halab::app {

/// An optional platform feature. The UI does not offer what the platform lacks.
enum class Ability {
    Sockets, ///< Real sockets: nodes that other programs can reach, running clusters, hosting a class.
    Programs, ///< Starting other programs, such as real servers or the file manager.
    Folders, ///< A real file system, in which saved files stay where the user put them.
    Windows, ///< A second window, for a projector.
    Threads, ///< Worker threads, on all cores.
    Quitting, ///< The program can exit by itself.
};
bool can(Ability ability);

/// Returns true if labs can use this runtime here: "loopback", "simulated" or "binaries".
inline bool hasWorld(const std::string& runtime)
{
    return runtime == "simulated" || can(runtime == "binaries" ? Ability::Programs : Ability::Sockets);
}

} // namespace halab::app
