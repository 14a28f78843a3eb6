#pragma once

// Reports what the platform supports.
//
// This folder holds everything that differs between the desktop and the browser: desktop/ and browser/ implement the
// same headers, and the build selects one of them. Other code need not know the platform.

#include <string>

namespace halab::app {

/// An optional platform feature. The UI does not offer what the platform lacks.
enum class Capability {
    /// Real network sockets. They are needed to make lab nodes reachable by other programs, to connect to live clusters
    /// and to host a class.
    Sockets,
    Programs, ///< Starting other programs, such as real servers or the file manager.
    Folders, ///< A real file system, in which saved files stay where the user put them.
    Windows, ///< The program can open a second window, for a projector.
    Threads, ///< Worker threads, on all cores.
    Quitting, ///< The program can exit by itself.
};
bool hasCapability(Capability capability);

/// Returns true if labs can use this runtime here: "loopback", "simulated" or "binaries".
inline bool supportsRuntime(const std::string& runtime)
{
    return runtime == "simulated" || hasCapability(runtime == "binaries" ? Capability::Programs : Capability::Sockets);
}

} // namespace halab::app
