#pragma once

// Runs real executables on the hosts of a lab. Each is isolated as in a container: it has its host's name, address and
// disk, and can reach only the lab's network.

#include "base/result.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab {

/// Describes how to start an executable on a lab host.
struct ProgramSpec {
    std::string path; ///< Path of the executable on the real machine.
    std::vector<std::string> arguments{}; ///< The command-line arguments, without the program name.
    std::map<std::string, std::string> environment{};
    std::string diskHost{}; ///< The host whose disk the program uses. Empty means its own host.
    /// Folders that always come from the disk of the program's own host, even if `diskHost` is set. An example is
    /// "/etc/prometheus".
    std::vector<std::string> ownFolders{};
    std::vector<std::uint16_t> publishedPorts{}; ///< Ports that must also be reachable from the real machine.
    /// Called for each line of standard output and standard error.
    std::function<void(std::string_view line)> onOutputLine;
    std::function<void()> onExited; ///< Called when the program exits, by itself or after Signal::Terminate.
};

/// Handle to a started program. The destructor sends SIGKILL and waits until the process is gone.
class ProgramHandle {
public:
    enum class Signal { Terminate, Reload };

    virtual ~ProgramHandle() = default;
    virtual void sendSignal(Signal signal) = 0;
};

struct InstalledProgram {
    std::string path;
    std::string release; ///< The version that the program reports, such as "3.5.3".
};

/// Finds installed executables and starts them on lab hosts.
class ProgramLauncher {
public:
    virtual ~ProgramLauncher() = default;

    /// Returns the installed programs with one of these names, in order of preference.
    virtual std::vector<InstalledProgram> find(const std::vector<std::string>& names) = 0;
    /// Starts a real program on the lab's virtual host named `host`. Error messages are suitable for the user.
    virtual Result<std::unique_ptr<ProgramHandle>> run(const std::string& host, ProgramSpec spec) = 0;
};

} // namespace halab
