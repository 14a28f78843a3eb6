#include "host/loopback/programs/helper.h"

#include "host/loopback/programs/helper_protocol.h"

#include <algorithm>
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

constexpr char interfaceName[] = "eth0";
/// File descriptor of the socket on which the helper process receives commands. It is the first after stdin, stdout and
/// stderr.
constexpr int commandSocket = 3;

std::array<int, hostsMax> hostNamespaceFds; ///< Network namespace of each host, or -1 if the host does not exist.
alignas(HelperCommand) std::array<char, commandBytesMax> commandBuffer;
/// Storage for the null-terminated argument and environment arrays of the program to start. The entries point into
/// commandBuffer.
std::array<char*, 4096> commandStrings;

struct StepError {
    const char* step = nullptr; ///< The operation that failed, or nullptr on success.
    int error = 0;
};

StepError errorAtStep(const char* step) { return {.step = step, .error = errno}; }

bool writeText(const char* path, const char* text)
{
    const int fd = ::open(path, O_WRONLY | O_CLOEXEC);
    const auto size = static_cast<ssize_t>(std::strlen(text));
    const bool succeeded = fd >= 0 && ::write(fd, text, static_cast<std::size_t>(size)) == size;
    const int error = errno;
    if (fd >= 0)
        ::close(fd);
    errno = error;
    return succeeded;
}

/// Enters new user and mount namespaces, keeping the same user and group IDs.
StepError enterUserNamespace()
{
    const auto user = ::geteuid();
    const auto group = ::getegid();
    if (::unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0)
        return errorAtStep("unshare");
    std::array<char, 64> line{};
    std::snprintf(line.data(), line.size(), "%u %u 1", group, group);
    if (!writeText("/proc/self/setgroups", "deny") || !writeText("/proc/self/gid_map", line.data()))
        return errorAtStep("gid_map");
    std::snprintf(line.data(), line.size(), "%u %u 1", user, user);
    if (!writeText("/proc/self/uid_map", line.data()))
        return errorAtStep("uid_map");
    // Mounts must never propagate out of this namespace. Otherwise, removing the lab's folders recursively would
    // descend into the mounted folders.
    if (::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
        return errorAtStep("mount --make-rprivate /");
    return {};
}

bool bringInterfaceUp(int socket, const char* device)
{
    ifreq request{};
    std::strncpy(request.ifr_name, device, IFNAMSIZ - 1);
    if (::ioctl(socket, SIOCGIFFLAGS, &request) != 0)
        return false;
    request.ifr_flags = static_cast<short>(request.ifr_flags | IFF_UP);
    return ::ioctl(socket, SIOCSIFFLAGS, &request) == 0;
}

sockaddr toSockaddr(std::uint32_t ip)
{
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = ip;
    sockaddr out{};
    std::memcpy(&out, &address, sizeof address);
    return out;
}

/// Assigns `address` to eth0, brings it up, and makes it the default route.
StepError configureInterface(int socket, std::uint32_t address)
{
    ifreq request{};
    std::strncpy(request.ifr_name, interfaceName, IFNAMSIZ - 1);
    request.ifr_addr = toSockaddr(address);
    if (::ioctl(socket, SIOCSIFADDR, &request) != 0)
        return errorAtStep("set the address of eth0");
    request.ifr_netmask = toSockaddr(htonl(0xffff0000U));
    if (::ioctl(socket, SIOCSIFNETMASK, &request) != 0)
        return errorAtStep("set the netmask of eth0");
    if (!bringInterfaceUp(socket, "lo") || !bringInterfaceUp(socket, interfaceName))
        return errorAtStep("bring up eth0");
    rtentry route{};
    std::array<char, sizeof interfaceName> device{};
    std::memcpy(device.data(), interfaceName, sizeof interfaceName);
    route.rt_dst = route.rt_gateway = route.rt_genmask = toSockaddr(0);
    route.rt_flags = RTF_UP;
    route.rt_dev = device.data();
    if (::ioctl(socket, SIOCADDRT, &route) != 0)
        return errorAtStep("set the default route");
    return {};
}

/// Creates a network namespace with one TUN interface, and stores the interface's descriptor in `tunFd`.
StepError createHostNamespace(const HelperCommand& command, int& tunFd)
{
    if (::unshare(CLONE_NEWNET) != 0)
        return errorAtStep("make a network namespace");
    hostNamespaceFds[command.host] = ::open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
    if (hostNamespaceFds[command.host] < 0)
        return errorAtStep("open /proc/self/ns/net");
    tunFd = ::open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (tunFd < 0)
        return errorAtStep("open /dev/net/tun");
    ifreq request{};
    std::strncpy(request.ifr_name, interfaceName, IFNAMSIZ - 1);
    request.ifr_flags = IFF_TUN | IFF_NO_PI;
    if (::ioctl(tunFd, TUNSETIFF, &request) != 0)
        return errorAtStep("make the network card eth0");
    const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (socket < 0)
        return errorAtStep("open a socket");
    const auto failure = configureInterface(socket, command.address);
    ::close(socket);
    return failure;
}

StepError openSocketInHost(const HelperCommand& command, int& socket)
{
    if (::setns(hostNamespaceFds[command.host], CLONE_NEWNET) != 0)
        return errorAtStep("enter a network namespace");
    socket = ::socket(command.family, command.type, 0);
    return socket < 0 ? errorAtStep("open a socket") : StepError{};
}

struct ExecParameters {
    char* program;
    char* rootFolder;
    char* hostName;
    char** mountPaths; ///< Alternating mount sources and mount points. Not null-terminated.
    std::uint32_t mountPathCount;
    char** arguments; ///< The program's argv array. Both this array and `environment` end with nullptr.
    char** environment;
};

/// Moves this process into a lab host's file system. Sets the host name, bind-mounts folders of the real machine, and
/// chroots into the lab host's folder.
StepError enterHostRoot(const ExecParameters& parameters)
{
    if (::unshare(CLONE_NEWNS | CLONE_NEWUTS) != 0)
        return errorAtStep("make a mount namespace");
    if (::sethostname(parameters.hostName, std::strlen(parameters.hostName)) != 0)
        return errorAtStep("set the host's name");
    if (::chdir(parameters.rootFolder) != 0)
        return errorAtStep("open the host's folder");
    for (std::uint32_t i = 0; i + 1 < parameters.mountPathCount; i += 2)
        if (::mount(parameters.mountPaths[i], parameters.mountPaths[i + 1], nullptr, MS_BIND | MS_REC, nullptr) != 0)
            return errorAtStep(parameters.mountPaths[i]);
    if (::chroot(".") != 0 || ::chdir("/") != 0)
        return errorAtStep("enter the host's folder");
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
[[noreturn]] void execProgram(const ExecParameters& parameters, std::uint32_t host, int log)
{
    const int devNull = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
    ::dup2(devNull, STDIN_FILENO);
    ::dup2(log, STDOUT_FILENO);
    ::dup2(log, STDERR_FILENO);
    const int program = ::open(parameters.program, O_RDONLY | O_CLOEXEC);
    StepError failure;
    if (program < 0)
        failure = errorAtStep("open the program");
    else if (::setns(hostNamespaceFds[host], CLONE_NEWNET) != 0)
        failure = errorAtStep("enter a network namespace");
    else
        failure = enterHostRoot(parameters);
    if (failure.step == nullptr) {
        ::prctl(PR_SET_PDEATHSIG, SIGKILL); // die with the helper, which exits with the lab
        ::syscall(SYS_execveat, program, "", parameters.arguments, parameters.environment, AT_EMPTY_PATH);
        failure = errorAtStep("start the program");
    }
    std::array<char, 256> line{};
    const int size =
        std::snprintf(line.data(), line.size(), "cannot %s: %s\n", failure.step, strerrordesc_np(failure.error));
    (void)!::write(STDERR_FILENO, line.data(), std::min(static_cast<std::size_t>(size), line.size() - 1));
    ::_exit(127);
}

/// Starts the program that a Run command describes. `bytes` is the command's size, including the strings that follow
/// it. Stores the program's log pipe and pidfd in `out`.
StepError spawnProgram(const HelperCommand& command, std::size_t bytes, std::array<int, 2>& out)
{
    const std::size_t stringCount = 3 + command.mountPathCount + command.argumentCount + command.variableCount;
    if (stringCount + 2 > commandStrings.size() || commandBuffer[bytes - 1] != '\0') {
        errno = E2BIG;
        return errorAtStep("read the order");
    }
    // Two extra slots hold the null terminators of the arguments and the environment.
    std::size_t index = 0;
    char* at = commandBuffer.data() + sizeof(HelperCommand);
    for (std::size_t i = 0; i < stringCount && at < commandBuffer.data() + bytes; ++i) {
        if (i == 3 + command.mountPathCount + command.argumentCount)
            commandStrings[index++] = nullptr;
        commandStrings[index++] = at;
        at += std::strlen(at) + 1;
    }
    if (command.variableCount == 0)
        commandStrings[index++] = nullptr;
    commandStrings[index] = nullptr;
    char** const strings = commandStrings.data();
    const ExecParameters parameters{.program = strings[0],
        .rootFolder = strings[1],
        .hostName = strings[2],
        .mountPaths = strings + 3,
        .mountPathCount = command.mountPathCount,
        .arguments = strings + 3 + command.mountPathCount,
        .environment = strings + 3 + command.mountPathCount + command.argumentCount + 1};
    std::array<int, 2> log{};
    if (::pipe2(log.data(), O_CLOEXEC) != 0)
        return errorAtStep("open a pipe");
    const auto child = ::fork();
    if (child == 0) {
        resetSignals();
        execProgram(parameters, command.host, log[1]);
    }
    const int error = errno;
    ::close(log[1]);
    out = {log[0], child < 0 ? -1 : static_cast<int>(::syscall(SYS_pidfd_open, child, 0))};
    if (child < 0)
        errno = error;
    return out[1] < 0 ? errorAtStep("start a process") : StepError{};
}

/// Sends the result of a command from this helper process to the lab's process. On success, the reply also carries the
/// file descriptors in `descriptors`. Closes those descriptors afterwards.
void sendReply(StepError failure, std::array<int, 2> descriptors)
{
    HelperStatus status{.error = failure.step == nullptr ? 0 : failure.error};
    if (failure.step != nullptr)
        std::strncpy(status.step, failure.step, sizeof status.step - 1);
    iovec part{.iov_base = &status, .iov_len = sizeof status};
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
    (void)::sendmsg(commandSocket, &message, MSG_NOSIGNAL);
    for (const int fd : descriptors)
        if (fd >= 0)
            ::close(fd);
}

void executeCommand(std::size_t bytes)
{
    HelperCommand command;
    std::memcpy(&command, commandBuffer.data(), sizeof command);
    std::array<int, 2> out{-1, -1};
    StepError failure;
    const bool isNew = command.kind == HelperCommand::Kind::AddHost;
    if (command.host >= hostNamespaceFds.size() || (hostNamespaceFds[command.host] >= 0) == isNew) {
        errno = EINVAL;
        failure = errorAtStep("find the host");
    } else if (isNew) {
        failure = createHostNamespace(command, out[0]);
    } else if (command.kind == HelperCommand::Kind::OpenSocket) {
        failure = openSocketInHost(command, out[0]);
    } else {
        failure = spawnProgram(command, bytes, out);
    }
    sendReply(failure, out);
}

void reapChildren()
{
    while (::waitpid(-1, nullptr, WNOHANG) > 0) { }
}

/// Moves `socket` to commandSocket, and closes all other inherited descriptors, such as the terminal and connections.
void closeAllBut(int socket)
{
    ::dup2(socket, commandSocket);
    ::syscall(SYS_close_range, commandSocket + 1, ~0U, 0);
    const int devNull = ::open("/dev/null", O_RDWR);
    for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        ::dup2(devNull, fd);
    if (devNull > commandSocket)
        ::close(devNull);
    ::fcntl(commandSocket, F_SETFD, FD_CLOEXEC);
}

} // namespace

void runNamespaceHelper(int socket)
{
    closeAllBut(socket);
    resetSignals();
    ::setsid(); // Ctrl+C should reach only the lab, which then stops its programs
    hostNamespaceFds.fill(-1);
    const auto failure = enterUserNamespace();
    sendReply(failure, {-1, -1});
    while (failure.step == nullptr) {
        const auto received = ::recv(commandSocket, commandBuffer.data(), commandBuffer.size(), 0);
        if (received < 0 && errno == EINTR)
            continue;
        if (received < static_cast<ssize_t>(sizeof(HelperCommand)))
            break;
        reapChildren();
        executeCommand(static_cast<std::size_t>(received));
    }
    reapChildren();
    ::_exit(0);
}

} // namespace halab::loopback
