#pragma once

// The system's sockets in our types.

#include "base/result.h"
#include "host/address.h"
#include "host/loopback/reactor.h"

#include <sys/socket.h>

#include <functional>

namespace halab::loopback {

struct SystemAddress {
    /// For a socket of both families, IPv4 is written as a part of IPv6.
    explicit SystemAddress(SocketAddress address, bool forBothFamilies = false);
    SystemAddress() = default;
    SocketAddress value() const;
    sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }

    sockaddr_storage storage{};
    socklen_t size = sizeof(sockaddr_storage);
};

/// Makes sockets elsewhere than in this process' own network namespace: of a family and a type. Empty on failure, with errno.
using SocketMaker = std::function<Descriptor(int family, int type)>;

/// Non-blocking; SOCK_STREAM or SOCK_DGRAM. Empty on failure (errno is set).
Descriptor openSocket(const IpAddress& family, int type, const SocketMaker& make = {});
/// Bound, and for a stream listening; errno otherwise. Any address is any of both families, as Go's net.Listen has it,
/// and of IPv4 alone where the system has no IPv6.
Descriptor openBound(SocketAddress address, int type, const SocketMaker& make = {});
SocketAddress localAddress(int fd);
SocketAddress peerAddress(int fd);
/// The error that waits on a socket, 0 if none.
int pendingError(int fd);

} // namespace halab::loopback
