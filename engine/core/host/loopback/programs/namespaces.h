#pragma once

// Isolates the hosts of a lab like containers. Each host gets its own network namespace with one interface. A helper
// process creates the namespaces, without root if the system allows it.

#include "base/result.h"
#include "host/address.h"
#include "host/loopback/programs/helper_protocol.h"
#include "host/loopback/reactor.h"

#include <array>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace halab::loopback {

/// Identifies a host's network namespace in the helper process.
using HostNumber = std::uint32_t;

/// Starts the helper process that owns the hosts' network namespaces, and sends commands to it. Each call blocks until
/// the helper replies.
class NamespaceManager {
public:
    /// Starts the helper process that manages the Linux namespaces. If the system forbids this, the error says how to
    /// allow it.
    Status start();

    /// Creates a host with this address, and returns its TUN descriptor. Each read yields one IP packet that the host
    /// sent. Each write delivers one packet to the host.
    Result<Descriptor> addHost(HostNumber host, const IpAddress& address);
    /// Opens a socket in the host's namespace. On failure, returns an invalid descriptor and sets errno.
    Descriptor openSocket(HostNumber host, int family, int type);

    struct LaunchRequest {
        std::string program, rootFolder, hostName;
        /// The folders to bind-mount. Each pair holds a folder on the real machine and the path at which the launched
        /// program sees that folder.
        std::vector<std::pair<std::string, std::string>> bindMounts;
        /// The command line and environment of the program to launch. `arguments` starts with the program name.
        /// `environment` has "NAME=value" entries.
        std::vector<std::string> arguments, environment;
    };
    struct Process {
        Descriptor logPipe; ///< Read end of the pipe for standard output and standard error.
        Descriptor pidFd; ///< Becomes readable when the process exits.
    };
    Result<Process> run(HostNumber host, const LaunchRequest& request);

private:
    struct Reply {
        HelperStatus status;
        std::array<Descriptor, 2> descriptors;
    };

    Reply sendCommand(const HelperCommand& command, const std::string& payload = {});
    Reply receiveReply();

    Descriptor m_helperSocket;
};

} // namespace halab::loopback
