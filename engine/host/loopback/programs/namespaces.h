#pragma once

// Isolates the hosts of a lab like containers: each gets its own network namespace with one interface. A helper process
// creates them, without root if the system allows it.

#include "base/result.h"
#include "host/address.h"
#include "host/loopback/programs/orders.h"
#include "host/loopback/reactor.h"

#include <array>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace halab::loopback {

/// Identifies a host's network namespace in the helper process.
using HostNumber = std::uint32_t;

/// Starts the helper process and sends it commands. All calls block until it replies.
class Namespaces {
public:
    /// Starts the helper. An error explains what the system forbids, and how to allow it.
    Status begin();

    /// Creates a host with this address, and returns its TUN descriptor. Each read yields one IP packet that the host
    /// sent, and each write delivers one to it.
    Result<Descriptor> addHost(HostNumber host, const IpAddress& address);
    /// Opens a socket in the host's namespace. On failure, returns an invalid descriptor and sets errno.
    Descriptor openSocket(HostNumber host, int family, int type);

    struct Call {
        std::string program, folder, name;
        /// Pairs of a folder on the machine and its mount point in the host.
        std::vector<std::pair<std::string, std::string>> folders;
        /// `arguments` starts with the program name. `environment` has "NAME=value" entries.
        std::vector<std::string> arguments, variables;
    };
    struct Process {
        Descriptor log; ///< Read end of the pipe for standard output and standard error.
        Descriptor process; ///< Becomes readable when the process exits.
    };
    Result<Process> run(HostNumber host, const Call& call);

private:
    struct Answer {
        Report report;
        std::array<Descriptor, 2> descriptors;
    };

    Answer ask(const Order& order, const std::string& texts = {});
    Answer hear();

    Descriptor m_helper;
};

} // namespace halab::loopback
