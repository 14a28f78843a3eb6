#pragma once

// The protocol between the lab's process and its namespace helper (helper.h). Each command and reply is one packet.

#include <cstddef>
#include <cstdint>

namespace halab::loopback {

struct HelperCommand {
    enum class Kind : std::uint32_t {
        /// Creates the network namespace for a lab host. The reply carries the file descriptor of the namespace's TUN
        /// device.
        AddHost,
        /// Opens a socket in a lab host's network namespace. The reply carries the socket's file descriptor.
        OpenSocket,
        Run, ///< Starts a program. The reply carries its log pipe and its pidfd.
    };

    Kind kind = Kind::AddHost;
    std::uint32_t host = 0; ///< The 0-based index of the lab host that the command applies to.
    std::uint32_t address = 0; ///< For AddHost: the IPv4 address in network byte order.
    std::int32_t family = 0, type = 0; ///< For OpenSocket: the arguments of socket().
    // For Run. Null-terminated strings follow this struct: the program's path, the host's root folder and the host
    // name; then alternating mount sources and mount points; the arguments, including the program name; and the
    // environment.
    std::uint32_t mountPathCount = 0, argumentCount = 0, variableCount = 0;
};

/// The reply to a command sent to the helper process, which manages the lab's network namespaces.
struct HelperStatus {
    std::int32_t error = 0; ///< The errno of the failed operation, or 0 on success.
    char step[60] = {}; ///< The operation that failed, such as "open /dev/net/tun".
};

constexpr std::size_t commandBytesMax = 128 * 1024;
constexpr std::size_t hostsMax = 1024;

} // namespace halab::loopback
