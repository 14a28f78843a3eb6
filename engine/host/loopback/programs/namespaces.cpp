#include "host/loopback/programs/namespaces.h"

#include "base/words.h"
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

constexpr char notAllowed[] =
    "this system does not let you run programs in namespaces of their own (%1). On Debian, allow it with "
    "“sudo sysctl kernel.unprivileged_userns_clone=1”. On Ubuntu, give HA Lab an AppArmor profile with the rule "
    "“userns,”, as docs/real-programs.md shows; “sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0” works, "
    "too, "
    "but turns this protection off for all programs. Or use --runtime=loopback";

/// See namespaces(7): each kind has a per-user limit, and 0 disables it.
constexpr char noMore[] =
    "this system allows you no more namespaces (%1). “sysctl user” shows the limits. If user.max_user_namespaces is 0, "
    "raise it with “sudo sysctl user.max_user_namespaces=10000”, and likewise the limit of any other kind. Or use "
    "--runtime=loopback";

constexpr char noCards[] =
    "cannot %1. Real programs need it for their network: allow it with “sudo modprobe tun && sudo chmod "
    "666 /dev/net/tun”, or use --runtime=loopback";

Error refusal(const Report& report)
{
    const auto why = std::string(report.step) + ": " + errnoText(report.error);
    if (std::string_view(report.step) == "open /dev/net/tun")
        return {.kind = ErrorKind::Unsupported, .message = filled(noCards, {why}), .file = {}};
    const bool isForbidden = report.error == EPERM || report.error == EACCES;
    const char* text = report.error == ENOSPC ? noMore : isForbidden ? notAllowed : "cannot %1";
    return {.kind = ErrorKind::Unsupported, .message = filled(text, {why}), .file = {}};
}

/// Starts the helper with a double fork, so that this process never has to reap it.
bool forkHelper(int socket)
{
    const auto child = ::fork();
    if (child == 0) {
        if (::fork() == 0)
            runHelper(socket);
        ::_exit(0);
    }
    if (child > 0)
        ::waitpid(child, nullptr, 0);
    return child > 0;
}

std::string asTexts(const std::vector<std::string>& texts)
{
    std::string out;
    for (const auto& text : texts)
        out += text.substr(0, text.find('\0')) + '\0';
    return out;
}

} // namespace

Status Namespaces::begin()
{
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0)
        return fail(ErrorKind::Io, "cannot open a socket: " + errnoText(errno));
    m_helper.reset(ends[0]);
    const Descriptor theirs(ends[1]);
    if (!forkHelper(theirs.get()))
        return fail(ErrorKind::Io, "cannot start a process: " + errnoText(errno));
    const auto answer = hear();
    if (answer.report.error != 0)
        return tl::unexpected(refusal(answer.report));
    return {};
}

Namespaces::Answer Namespaces::hear()
{
    Answer out;
    iovec part{.iov_base = &out.report, .iov_len = sizeof out.report};
    alignas(cmsghdr) std::array<char, CMSG_SPACE(2 * sizeof(int))> control{};
    msghdr message{};
    message.msg_iov = &part;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    ssize_t got = 0;
    do
        got = ::recvmsg(m_helper.get(), &message, MSG_CMSG_CLOEXEC);
    while (got < 0 && errno == EINTR);
    if (got != static_cast<ssize_t>(sizeof out.report)) {
        out.report.error = got < 0 ? errno : EPIPE;
        std::strcpy(out.report.step, "hear the helper");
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

Namespaces::Answer Namespaces::ask(const Order& order, const std::string& texts)
{
    std::string bytes(reinterpret_cast<const char*>(&order), sizeof order);
    bytes += texts;
    Answer out;
    if (bytes.size() > orderBytesMax)
        out.report.error = E2BIG;
    else if (::send(m_helper.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL) < 0)
        out.report.error = errno;
    else
        return hear();
    std::strcpy(out.report.step, "tell the helper");
    return out;
}

Result<Descriptor> Namespaces::addHost(HostNumber host, const IpAddress& address)
{
    Order order{.what = Order::What::AddHost, .host = host};
    std::memcpy(&order.address, address.bytes().data(), sizeof order.address);
    auto answer = ask(order);
    if (answer.report.error != 0)
        return tl::unexpected(refusal(answer.report));
    return std::move(answer.descriptors[0]);
}

Descriptor Namespaces::openSocket(HostNumber host, int family, int type)
{
    auto answer = ask({.what = Order::What::OpenSocket, .host = host, .family = family, .type = type});
    errno = answer.report.error;
    return std::move(answer.descriptors[0]);
}

Result<Namespaces::Process> Namespaces::run(HostNumber host, const Call& call)
{
    std::vector<std::string> places{call.program, call.folder, call.name};
    for (const auto& [folder, place] : call.folders)
        places.insert(places.end(), {folder, place});
    const Order order{.what = Order::What::Run,
        .host = host,
        .folders = static_cast<std::uint32_t>(2 * call.folders.size()),
        .arguments = static_cast<std::uint32_t>(call.arguments.size()),
        .variables = static_cast<std::uint32_t>(call.variables.size())};
    auto answer = ask(order, asTexts(places) + asTexts(call.arguments) + asTexts(call.variables));
    if (answer.report.error != 0)
        return tl::unexpected(refusal(answer.report));
    return Process{.log = std::move(answer.descriptors[0]), .process = std::move(answer.descriptors[1])};
}

} // namespace halab::loopback
