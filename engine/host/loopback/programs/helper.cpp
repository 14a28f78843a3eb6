#include "host/loopback/programs/helper.h"

#include "host/loopback/programs/orders.h"

#include <arpa/inet.h>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <net/route.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace halab::loopback {

namespace {

// This process was forked from a multi-threaded one, so inherited locks are never released. This file therefore uses
// only system calls and preallocated memory.

constexpr char cardName[] = "eth0";
constexpr int ownSocket = 3; ///< The first descriptor after the standard streams.

std::array<int, hostsMax> hostSpaces; ///< Network namespace of each host, or -1 if the host does not exist.
alignas(Order) std::array<char, orderBytesMax> orderBytes;
std::array<char*, 4096> orderTexts; ///< Pointers into commandBuffer.

struct Failure {
    const char* step = nullptr; ///< The operation that failed, or nullptr on success.
    int error = 0;
};

Failure failed(const char* step) { return {.step = step, .error = errno}; }

bool writeText(const char* path, const char* text)
{
    const int fd = ::open(path, O_WRONLY | O_CLOEXEC);
    const auto size = static_cast<ssize_t>(std::strlen(text));
    const bool isDone = fd >= 0 && ::write(fd, text, static_cast<std::size_t>(size)) == size;
    const int error = errno;
    if (fd >= 0)
        ::close(fd);
    errno = error;
    return isDone;
}

/// Enters new user and mount namespaces, keeping the same user and group IDs.
Failure enterUserNamespace()
{
    const auto user = ::geteuid();
    const auto group = ::getegid();
    if (::unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0)
        return failed("unshare");
    std::array<char, 64> line{};
    std::snprintf(line.data(), line.size(), "%u %u 1", group, group);
    if (!writeText("/proc/self/setgroups", "deny") || !writeText("/proc/self/gid_map", line.data()))
        return failed("gid_map");
    std::snprintf(line.data(), line.size(), "%u %u 1", user, user);
    if (!writeText("/proc/self/uid_map", line.data()))
        return failed("uid_map");
    // Mounts must never propagate outside, where the lab's folders are removed recursively.
    if (::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
        return failed("mount --make-rprivate /");
    return {};
}

bool raise(int socket, const char* card)
{
    ifreq request{};
    std::strncpy(request.ifr_name, card, IFNAMSIZ - 1);
    if (::ioctl(socket, SIOCGIFFLAGS, &request) != 0)
        return false;
    request.ifr_flags = static_cast<short>(request.ifr_flags | IFF_UP);
    return ::ioctl(socket, SIOCSIFFLAGS, &request) == 0;
}

sockaddr addressOf(std::uint32_t ip)
{
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = ip;
    sockaddr out{};
    std::memcpy(&out, &address, sizeof address);
    return out;
}

/// Assigns `address` to eth0, brings it up, and makes it the default route.
Failure configure(int socket, std::uint32_t address)
{
    ifreq request{};
    std::strncpy(request.ifr_name, cardName, IFNAMSIZ - 1);
    request.ifr_addr = addressOf(address);
    if (::ioctl(socket, SIOCSIFADDR, &request) != 0)
        return failed("set the address of eth0");
    request.ifr_netmask = addressOf(htonl(0xffff0000U));
    if (::ioctl(socket, SIOCSIFNETMASK, &request) != 0)
        return failed("set the netmask of eth0");
    if (!raise(socket, "lo") || !raise(socket, cardName))
        return failed("bring up eth0");
    rtentry route{};
    std::array<char, sizeof cardName> card{};
    std::memcpy(card.data(), cardName, sizeof cardName);
    route.rt_dst = route.rt_gateway = route.rt_genmask = addressOf(0);
    route.rt_flags = RTF_UP;
    route.rt_dev = card.data();
    if (::ioctl(socket, SIOCADDRT, &route) != 0)
        return failed("set the default route");
    return {};
}

/// Creates a network namespace with one TUN interface, and stores the interface's descriptor in `tunFd`.
Failure addHost(const Order& order, int& card)
{
    if (::unshare(CLONE_NEWNET) != 0)
        return failed("make a network namespace");
    hostSpaces[order.host] = ::open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
    if (hostSpaces[order.host] < 0)
        return failed("open /proc/self/ns/net");
    card = ::open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (card < 0)
        return failed("open /dev/net/tun");
    ifreq request{};
    std::strncpy(request.ifr_name, cardName, IFNAMSIZ - 1);
    request.ifr_flags = IFF_TUN | IFF_NO_PI;
    if (::ioctl(card, TUNSETIFF, &request) != 0)
        return failed("make the network card eth0");
    const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (socket < 0)
        return failed("open a socket");
    const auto failure = configure(socket, order.address);
    ::close(socket);
    return failure;
}

Failure openSocketAt(const Order& order, int& socket)
{
    if (::setns(hostSpaces[order.host], CLONE_NEWNET) != 0)
        return failed("enter a network namespace");
    socket = ::socket(order.family, order.type, 0);
    return socket < 0 ? failed("open a socket") : Failure{};
}

struct Start {
    char* program;
    char* folder;
    char* name;
    char** folders; ///< Alternating mount sources and mount points. Not null-terminated.
    std::uint32_t foldersCount;
    char** arguments; ///< Null-terminated, as is `environment`.
    char** variables;
};

/// Sets the host name, bind-mounts the machine's folders, and makes the host's folder the root directory.
Failure enterFolder(const Start& start)
{
    if (::unshare(CLONE_NEWNS | CLONE_NEWUTS) != 0)
        return failed("make a mount namespace");
    if (::sethostname(start.name, std::strlen(start.name)) != 0)
        return failed("set the host's name");
    if (::chdir(start.folder) != 0)
        return failed("open the host's folder");
    for (std::uint32_t i = 0; i + 1 < start.foldersCount; i += 2)
        if (::mount(start.folders[i], start.folders[i + 1], nullptr, MS_BIND | MS_REC, nullptr) != 0)
            return failed(start.folders[i]);
    if (::chroot(".") != 0 || ::chdir("/") != 0)
        return failed("enter the host's folder");
    return {};
}

void resetSignals()
{
    sigset_t none;
    sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    for (const int signal : {SIGHUP, SIGINT, SIGQUIT, SIGPIPE, SIGTERM, SIGCHLD, SIGUSR1, SIGUSR2})
        std::signal(signal, SIG_DFL);
}

/// Enters the host's container and executes the program with its output sent to `log`. Exits with 127 on failure.
[[noreturn]] void become(const Start& start, std::uint32_t host, int log)
{
    const int nothing = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
    ::dup2(nothing, STDIN_FILENO);
    ::dup2(log, STDOUT_FILENO);
    ::dup2(log, STDERR_FILENO);
    const int program = ::open(start.program, O_RDONLY | O_CLOEXEC);
    Failure failure;
    if (program < 0)
        failure = failed("open the program");
    else if (::setns(hostSpaces[host], CLONE_NEWNET) != 0)
        failure = failed("enter a network namespace");
    else
        failure = enterFolder(start);
    if (failure.step == nullptr) {
        ::prctl(PR_SET_PDEATHSIG, SIGKILL); // die with the helper, which exits with the lab
        ::syscall(SYS_execveat, program, "", start.arguments, start.variables, AT_EMPTY_PATH);
        failure = failed("start the program");
    }
    std::array<char, 256> line{};
    const int size =
        std::snprintf(line.data(), line.size(), "cannot %s: %s\n", failure.step, strerrordesc_np(failure.error));
    (void)!::write(STDERR_FILENO, line.data(), static_cast<std::size_t>(size));
    ::_exit(127);
}

/// Executes a Run command of `bytes` bytes. Stores the log pipe and the pidfd in `out`.
Failure run(const Order& order, std::size_t bytes, std::array<int, 2>& out)
{
    const std::size_t wanted = 3 + order.folders + order.arguments + order.variables;
    if (wanted + 2 > orderTexts.size() || orderBytes[bytes - 1] != '\0') {
        errno = E2BIG;
        return failed("read the order");
    }
    // Two extra slots hold the null terminators of the arguments and the environment.
    std::size_t place = 0;
    char* at = orderBytes.data() + sizeof(Order);
    for (std::size_t i = 0; i < wanted && at < orderBytes.data() + bytes; ++i) {
        if (i == 3 + order.folders + order.arguments)
            orderTexts[place++] = nullptr;
        orderTexts[place++] = at;
        at += std::strlen(at) + 1;
    }
    if (order.variables == 0)
        orderTexts[place++] = nullptr;
    orderTexts[place] = nullptr;
    char** const texts = orderTexts.data();
    const Start start{.program = texts[0],
        .folder = texts[1],
        .name = texts[2],
        .folders = texts + 3,
        .foldersCount = order.folders,
        .arguments = texts + 3 + order.folders,
        .variables = texts + 3 + order.folders + order.arguments + 1};
    std::array<int, 2> log{};
    if (::pipe2(log.data(), O_CLOEXEC) != 0)
        return failed("open a pipe");
    const auto child = ::fork();
    if (child == 0) {
        resetSignals();
        become(start, order.host, log[1]);
    }
    const int error = errno;
    ::close(log[1]);
    out = {log[0], child < 0 ? -1 : static_cast<int>(::syscall(SYS_pidfd_open, child, 0))};
    if (child < 0)
        errno = error;
    return out[1] < 0 ? failed("start a process") : Failure{};
}

/// Sends the status and, on success, the descriptors to the lab's process. Closes the descriptors.
void answer(Failure failure, std::array<int, 2> descriptors)
{
    Report report{.error = failure.step == nullptr ? 0 : failure.error};
    if (failure.step != nullptr)
        std::strncpy(report.step, failure.step, sizeof report.step - 1);
    iovec part{.iov_base = &report, .iov_len = sizeof report};
    alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof descriptors)> control{};
    msghdr message{};
    message.msg_iov = &part;
    message.msg_iovlen = 1;
    const std::size_t count = descriptors[1] >= 0 ? 2 : descriptors[0] >= 0 ? 1 : 0;
    if (count > 0 && failure.step == nullptr) {
        message.msg_control = control.data();
        message.msg_controllen = CMSG_SPACE(count * sizeof(int));
        auto* header = CMSG_FIRSTHDR(&message);
        header->cmsg_level = SOL_SOCKET;
        header->cmsg_type = SCM_RIGHTS;
        header->cmsg_len = CMSG_LEN(count * sizeof(int));
        std::memcpy(CMSG_DATA(header), descriptors.data(), count * sizeof(int));
    }
    (void)::sendmsg(ownSocket, &message, MSG_NOSIGNAL);
    for (const int fd : descriptors)
        if (fd >= 0)
            ::close(fd);
}

void obey(std::size_t bytes)
{
    Order order;
    std::memcpy(&order, orderBytes.data(), sizeof order);
    std::array<int, 2> out{-1, -1};
    Failure failure;
    const bool isNew = order.what == Order::What::AddHost;
    if (order.host >= hostSpaces.size() || (hostSpaces[order.host] >= 0) == isNew) {
        errno = EINVAL;
        failure = failed("find the host");
    } else if (isNew) {
        failure = addHost(order, out[0]);
    } else if (order.what == Order::What::OpenSocket) {
        failure = openSocketAt(order, out[0]);
    } else {
        failure = run(order, bytes, out);
    }
    answer(failure, out);
}

void reap()
{
    while (::waitpid(-1, nullptr, WNOHANG) > 0) { }
}

/// Moves `socket` to commandSocket, and closes all other inherited descriptors, such as the terminal and connections.
void closeAllBut(int socket)
{
    ::dup2(socket, ownSocket);
    ::syscall(SYS_close_range, ownSocket + 1, ~0U, 0);
    const int nothing = ::open("/dev/null", O_RDWR);
    for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        ::dup2(nothing, fd);
    if (nothing > ownSocket)
        ::close(nothing);
    ::fcntl(ownSocket, F_SETFD, FD_CLOEXEC);
}

} // namespace

void runHelper(int socket)
{
    closeAllBut(socket);
    resetSignals();
    ::setsid(); // Ctrl+C should reach only the lab, which then stops its programs
    hostSpaces.fill(-1);
    const auto failure = enterUserNamespace();
    answer(failure, {-1, -1});
    while (failure.step == nullptr) {
        const auto got = ::recv(ownSocket, orderBytes.data(), orderBytes.size(), 0);
        if (got < 0 && errno == EINTR)
            continue;
        if (got < static_cast<ssize_t>(sizeof(Order)))
            break;
        reap();
        obey(static_cast<std::size_t>(got));
    }
    reap();
    ::_exit(0);
}

} // namespace halab::loopback
