#include "host/loopback/programs/program_hosts.h"

#include <QProcess>
#include <QStandardPaths>

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

namespace halab::loopback {

namespace {

namespace fs = std::filesystem;

/// How long to wait for a program to print its version. It is generous, because the machine may be busy.
constexpr int versionTimeoutMs = 30'000;

/// The folders of the real machine that are mounted into each program's container. They provide the executable,
/// libraries, time zones and certificates.
constexpr std::array mountedFolders{
    "/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/nix", "/gnu", "/dev", "/proc", "/sys"};

using Mounts = std::vector<std::pair<std::string, std::string>>; ///< Pairs of source folder and mount point.

/// Creates mount points under `root` for this computer's system folders, such as /usr and /lib. Returns the mounts to
/// perform.
Mounts createMountPoints(const fs::path& root)
{
    Mounts out;
    std::error_code ignored; // the program itself reports anything that is missing
    fs::create_directories(root / "tmp", ignored);
    for (const std::string folder : mountedFolders) {
        const auto mountPoint = root / folder.substr(1);
        if (fs::is_symlink(folder, ignored)) { // "/bin" is "/usr/bin" on most systems
            fs::copy_symlink(folder, mountPoint, ignored);
        } else if (fs::is_directory(folder, ignored)) {
            fs::create_directories(mountPoint, ignored);
            out.emplace_back(folder, folder.substr(1));
        }
    }
    return out;
}

/// Maps a loopback address to a private one, as containers have: 127.90.0.3 → 10.90.0.3.
IpAddress internalAddressOf(const IpAddress& externalAddress)
{
    auto bytes = externalAddress.bytes();
    bytes[0] = 10;
    return *IpAddress::fromBytes(bytes);
}

/// Extracts the release: "prometheus, version 3.5.3+ds1 (branch: …" → "3.5.3".
std::string parseVersionOutput(const std::string& text)
{
    constexpr std::string_view marker = "version ";
    const auto at = text.find(marker);
    if (at == std::string::npos)
        return {};
    const auto from = at + marker.size();
    const auto end = std::min(text.find_first_not_of("0123456789.", from), text.size());
    return text.substr(from, end - from);
}

} // namespace

ProgramHosts::ProgramHosts(WallTimeline& timeline, const LinkTable& links, Random& random,
    std::vector<std::string> searchFolders, std::function<SocketHost*(const std::string&)> findHost)
    : m_timeline(timeline)
    , m_switch(timeline, links, random)
    , m_searchFolders(std::move(searchFolders))
    , m_findHost(std::move(findHost))
{
}

Status ProgramHosts::start()
{
    HALAB_TRY(m_namespaces.start());
    // Create an unused host, to detect missing permissions before the lab starts.
    const auto tun = m_namespaces.addHost(m_nextHostNumber++, IpAddress::v4(10, 90, 255, 254));
    HALAB_TRY(tun);
    return {};
}

void ProgramHosts::addHost(Place& node, const std::vector<HostAlias>& aliases)
{
    const auto number = m_nextHostNumber++;
    const auto externalAddress = node.own;
    if (auto tun = m_namespaces.addHost(number, internalAddressOf(externalAddress)))
        m_switch.attach(node.name, internalAddressOf(externalAddress), std::move(*tun));
    auto& entry = m_hosts[node.name];
    entry.names = {node.name};
    for (const auto& alias : aliases) {
        const bool keepsPort = alias.inside == 0 || alias.inside == alias.port;
        const std::string name = alias.name.substr(0, alias.name.find('@')); // all programs share one hosts file
        if (keepsPort && !IpAddress::parse(name) && !std::ranges::contains(entry.names, name))
            entry.names.push_back(name);
    }
    assignNamespace(node, number, externalAddress);
}

Status ProgramHosts::changeAddress(Place& node, const IpAddress& externalAddress)
{
    auto tun = m_namespaces.addHost(m_nextHostNumber, internalAddressOf(externalAddress));
    HALAB_TRY(tun);
    m_switch.detach(node.name);
    m_switch.attach(node.name, internalAddressOf(externalAddress), std::move(*tun));
    assignNamespace(node, m_nextHostNumber++, externalAddress);
    return {};
}

void ProgramHosts::assignNamespace(Place& node, HostNumber number, const IpAddress& externalAddress)
{
    node.outside = externalAddress;
    node.own = internalAddressOf(externalAddress);
    node.makeSocket = [this, number](int family, int type) { return m_namespaces.openSocket(number, family, type); };
    auto& entry = m_hosts[node.name];
    entry.number = number;
    entry.address = node.own;
    for (const auto& [host, program] : m_running)
        if (!program.expired())
            (void)m_findHost(host)->fileDisk.replace("/etc/hosts", hostsFile());
}

std::string ProgramHosts::hostsFile() const
{
    std::string out = "127.0.0.1 localhost\n";
    for (const auto& [host, entry] : m_hosts) {
        out += entry.address.toString();
        for (const auto& name : entry.names)
            out += " " + name;
        out += "\n";
    }
    return out;
}

void ProgramHosts::setPaused(const std::string& host, bool isPaused)
{
    const auto found = m_running.find(host);
    if (const auto program = found == m_running.end() ? nullptr : found->second.lock())
        (*program)->setPaused(isPaused);
}

const std::string& ProgramHosts::releaseOf(const std::string& program)
{
    const auto [cached, isNew] = m_releases.try_emplace(program);
    if (!isNew)
        return cached->second;
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(QString::fromStdString(program), {QStringLiteral("--version")});
    if (process.waitForFinished(versionTimeoutMs))
        cached->second = parseVersionOutput(process.readAll().toStdString());
    return cached->second;
}

std::vector<InstalledProgram> ProgramHosts::find(const std::vector<std::string>& names)
{
    std::vector<InstalledProgram> out;
    const auto add = [&](const std::string& name, const QStringList& folders) {
        const auto path = QStandardPaths::findExecutable(QString::fromStdString(name), folders).toStdString();
        if (!path.empty() && !std::ranges::contains(out, path, &InstalledProgram::path))
            out.push_back({.path = path, .release = releaseOf(path)});
    };
    for (const auto& folder : m_searchFolders)
        for (const auto& name : names)
            add(name, {QString::fromStdString(folder)});
    for (const auto& name : names)
        add(name, {});
    return out;
}

Result<std::unique_ptr<ProgramHandle>> ProgramHosts::run(const std::string& host, ProgramSpec spec)
{
    auto* socketHost = m_findHost(host);
    auto* diskOwner = m_findHost(spec.diskHost.empty() ? host : spec.diskHost);
    const auto entry = m_hosts.find(host);
    if (socketHost == nullptr || diskOwner == nullptr || entry == m_hosts.end())
        return fail(ErrorKind::NotFound, "there is no host “" + host + "”");
    auto& disk = diskOwner->fileDisk;
    HALAB_TRY(disk.replace("/etc/hosts", hostsFile()));
    HALAB_TRY(disk.replace("/etc/nsswitch.conf", "hosts: files\n"));
    NamespaceManager::LaunchRequest request{.program = spec.path,
        .rootFolder = fs::absolute(disk.root()).string(),
        .hostName = host,
        .bindMounts = createMountPoints(disk.root()),
        .arguments = {fs::path(spec.path).filename().string()},
        .environment = {"PATH=/usr/bin:/bin", "HOME=/", "HOSTNAME=" + host}};
    for (const auto& folder : spec.ownFolders) {
        std::error_code ignored; // the program itself reports a missing folder
        fs::create_directories(disk.root() + folder, ignored);
        request.bindMounts.emplace_back(fs::absolute(socketHost->fileDisk.root() + folder).string(), folder.substr(1));
    }
    request.arguments.append_range(spec.arguments);
    for (const auto& [name, value] : spec.environment)
        request.environment.push_back(std::string(name).append("=").append(value));
    auto process = m_namespaces.run(entry->second.number, request);
    HALAB_TRY(process);
    auto program = std::make_unique<RunningProgram>(
        m_timeline.reactor(), static_cast<SocketNetwork&>(socketHost->network()), std::move(*process), std::move(spec));
    m_running[host] = program->weakHandle();
    return program;
}

} // namespace halab::loopback
