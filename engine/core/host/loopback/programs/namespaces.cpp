#include "host/loopback/programs/namespaces.h"

#include "base/i18n.h"
#include "host/loopback/programs/helper.h"
#include "host/loopback/socket_calls.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

namespace halab::loopback {

namespace {

constexpr char namespacesForbiddenMessage[] =
    "this system does not let you run programs in namespaces of their own (%1). On Debian, allow it with "
    "“sudo sysctl kernel.unprivileged_userns_clone=1”. On Ubuntu, give HA Lab an AppArmor profile with the rule "
    "“userns,”, as docs/real-programs.md shows; “sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0” works, "
    "too, "
    "but turns this protection off for all programs. Or use --runtime=loopback";

/// The error message for reaching a namespace limit. Each kind of namespace has a per-user limit, and a limit of 0
/// disables that kind; see namespaces(7).
constexpr char namespaceLimitMessage[] =
    "this system allows you no more namespaces (%1). “sysctl user” shows the limits. If user.max_user_namespaces is 0, "
    "raise it with “sudo sysctl user.max_user_namespaces=10000”, and likewise the limit of any other kind. Or use "
    "--runtime=loopback";

constexpr char tunUnavailableMessage[] =
    "cannot %1. Real programs need it for their network: allow it with “sudo modprobe tun && sudo chmod "
    "666 /dev/net/tun”, or use --runtime=loopback";

Error toHelperError(const HelperStatus& status)
{
    const auto detail = std::string(status.step) + ": " + errnoText(status.error);
    if (std::string_view(status.step) == "open /dev/net/tun")
        return {.kind = ErrorKind::Unsupported, .message = formatText(tunUnavailableMessage, {detail}), .file = {}};
    const bool isForbidden = status.error == EPERM || status.error == EACCES;
    const char* text = status.error == ENOSPC ? namespaceLimitMessage
        : isForbidden                         ? namespacesForbiddenMessage
                                              : "cannot %1";
    return {.kind = ErrorKind::Unsupported, .message = formatText(text, {detail}), .file = {}};
}

/// Starts the helper process that manages Linux namespaces. Uses a double fork, so that this process never has to reap
/// the helper.
bool forkHelper(int socket)
{
    const auto child = ::fork();
    if (child == 0) {
        if (::fork() == 0)
            runNamespaceHelper(socket);
        ::_exit(0);
    }
    if (child > 0)
        ::waitpid(child, nullptr, 0);
    return child > 0;
}

std::string joinNullTerminated(const std::vector<std::string>& texts)
{
    std::string out;
    for (const auto& text : texts)
        out += text.substr(0, text.find('\0')) + '\0';
    return out;
}

} // namespace

Status NamespaceManager::start()
{
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0)
        return fail(ErrorKind::Io, "cannot open a socket: " + errnoText(errno));
    m_helperSocket.reset(ends[0]);
    const Descriptor helperEnd(ends[1]);
    if (!forkHelper(helperEnd.get()))
        return fail(ErrorKind::Io, "cannot start a process: " + errnoText(errno));
    const auto reply = receiveReply();
    if (reply.status.error != 0)
        return std::unexpected(toHelperError(reply.status));
    return {};
}

NamespaceManager::Reply NamespaceManager::receiveReply()
{
    Reply out;
    iovec part{.iov_base = &out.status, .iov_len = sizeof out.status};
    alignas(cmsghdr) std::array<char, CMSG_SPACE(2 * sizeof(int))> control{};
    msghdr message{};
    message.msg_iov = &part;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    ssize_t received = 0;
    do
        received = ::recvmsg(m_helperSocket.get(), &message, MSG_CMSG_CLOEXEC);
    while (received < 0 && errno == EINTR);
    if (received != static_cast<ssize_t>(sizeof out.status)) {
        out.status.error = received < 0 ? errno : EPIPE;
        std::strcpy(out.status.step, "hear the helper");
        return out;
    }
    const auto* header = CMSG_FIRSTHDR(&message);
    if (header == nullptr || header->cmsg_type != SCM_RIGHTS)
        return out;
    std::array<int, 2> descriptors{-1, -1};
    std::memcpy(descriptors.data(), CMSG_DATA(header), std::min(header->cmsg_len - CMSG_LEN(0), sizeof descriptors));
    for (std::size_t i = 0; i < descriptors.size(); ++i)
        out.descriptors[i].reset(descriptors[i]);
    return out;
}

NamespaceManager::Reply NamespaceManager::sendCommand(const HelperCommand& command, const std::string& payload)
{
    std::string bytes(reinterpret_cast<const char*>(&command), sizeof command);
    bytes += payload;
    Reply out;
    if (bytes.size() > commandBytesMax)
        out.status.error = E2BIG;
    else if (::send(m_helperSocket.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL) < 0)
        out.status.error = errno;
    else
        return receiveReply();
    std::strcpy(out.status.step, "tell the helper");
    return out;
}

Result<Descriptor> NamespaceManager::addHost(HostNumber host, const IpAddress& address)
{
    HelperCommand command{.kind = HelperCommand::Kind::AddHost, .host = host};
    std::memcpy(&command.address, address.bytes().data(), sizeof command.address);
    auto reply = sendCommand(command);
    if (reply.status.error != 0)
        return std::unexpected(toHelperError(reply.status));
    return std::move(reply.descriptors[0]);
}

Descriptor NamespaceManager::openSocket(HostNumber host, int family, int type)
{
    auto reply = sendCommand({.kind = HelperCommand::Kind::OpenSocket, .host = host, .family = family, .type = type});
    errno = reply.status.error;
    return std::move(reply.descriptors[0]);
}

Result<NamespaceManager::Process> NamespaceManager::run(HostNumber host, const LaunchRequest& request)
{
    std::vector<std::string> strings{request.program, request.rootFolder, request.hostName};
    for (const auto& [folder, mountPoint] : request.bindMounts)
        strings.insert(strings.end(), {folder, mountPoint});
    const HelperCommand command{.kind = HelperCommand::Kind::Run,
        .host = host,
        .mountPathCount = static_cast<std::uint32_t>(2 * request.bindMounts.size()),
        .argumentCount = static_cast<std::uint32_t>(request.arguments.size()),
        .variableCount = static_cast<std::uint32_t>(request.environment.size())};
    auto reply = sendCommand(command,
        joinNullTerminated(strings) + joinNullTerminated(request.arguments) + joinNullTerminated(request.environment));
    if (reply.status.error != 0)
        return std::unexpected(toHelperError(reply.status));
    return Process{.logPipe = std::move(reply.descriptors[0]), .pidFd = std::move(reply.descriptors[1])};
}

} // namespace halab::loopback
