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

constexpr int versionWithinMilliseconds = 30'000; ///< Generous, because the machine may be busy.

/// The machine's folders that a program needs for its executable, libraries, time zones and certificates.
constexpr std::array mountedFolders{
    "/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/nix", "/gnu", "/dev", "/proc", "/sys"};

using Mounts = std::vector<std::pair<std::string, std::string>>; ///< Pairs of source folder and mount point.

/// Creates mount points for the machine's folders under `root`, and returns the mounts to perform.
Mounts makePlaces(const fs::path& root)
{
    Mounts out;
    std::error_code ignored; // the program itself reports anything that is missing
    fs::create_directories(root / "tmp", ignored);
    for (const std::string folder : mountedFolders) {
        const auto place = root / folder.substr(1);
        if (fs::is_symlink(folder, ignored)) { // "/bin" is "/usr/bin" on most systems
            fs::copy_symlink(folder, place, ignored);
        } else if (fs::is_directory(folder, ignored)) {
            fs::create_directories(place, ignored);
            out.emplace_back(folder, folder.substr(1));
        }
    }
    return out;
}

/// Maps a loopback address to a private one, as containers have: 127.90.0.3 → 10.90.0.3.
IpAddress insideOf(const IpAddress& outside)
{
    auto bytes = outside.bytes();
    bytes[0] = 10;
    return *IpAddress::fromBytes(bytes);
}

/// Extracts the release: "prometheus, version 3.5.3+ds1 (branch: …" → "3.5.3".
std::string releaseIn(const std::string& text)
{
    constexpr std::string_view before = "version ";
    const auto at = text.find(before);
    if (at == std::string::npos)
        return {};
    const auto from = at + before.size();
    const auto end = std::min(text.find_first_not_of("0123456789.", from), text.size());
    return text.substr(from, end - from);
}

} // namespace

ProgramHosts::ProgramHosts(WallTimeline& timeline, const LinkTable& links, Random& random,
    std::vector<std::string> folders, std::function<SocketHost*(const std::string&)> find)
    : m_timeline(timeline)
    , m_switch(timeline, links, random)
    , m_folders(std::move(folders))
    , m_find(std::move(find))
{
}

Status ProgramHosts::begin()
{
    HALAB_TRY(m_namespaces.begin());
    // Create an unused host, to detect missing permissions before the lab starts.
    const auto card = m_namespaces.addHost(m_next++, IpAddress::v4(10, 90, 255, 254));
    HALAB_TRY(card);
    return {};
}

void ProgramHosts::join(Place& place, const std::vector<HostAlias>& aliases)
{
    const auto number = m_next++;
    const auto outside = place.own;
    if (auto card = m_namespaces.addHost(number, insideOf(outside)))
        m_switch.plug(place.name, insideOf(outside), std::move(*card));
    auto& member = m_members[place.name];
    member.names = {place.name};
    for (const auto& alias : aliases) {
        const bool isPlain = alias.inside == 0 || alias.inside == alias.port;
        const std::string name = alias.name.substr(0, alias.name.find('@')); // all programs share one hosts file
        if (isPlain && !IpAddress::parse(name) && std::ranges::find(member.names, name) == member.names.end())
            member.names.push_back(name);
    }
    settle(place, number, outside);
}

Status ProgramHosts::renumber(Place& place, const IpAddress& outside)
{
    auto card = m_namespaces.addHost(m_next, insideOf(outside));
    HALAB_TRY(card);
    m_switch.unplug(place.name);
    m_switch.plug(place.name, insideOf(outside), std::move(*card));
    settle(place, m_next++, outside);
    return {};
}

void ProgramHosts::settle(Place& place, HostNumber number, const IpAddress& outside)
{
    place.outside = outside;
    place.own = insideOf(outside);
    place.makeSocket = [this, number](int family, int type) { return m_namespaces.openSocket(number, family, type); };
    auto& member = m_members[place.name];
    member.number = number;
    member.address = place.own;
    for (const auto& [host, program] : m_running)
        if (!program.expired())
            (void)m_find(host)->fileDisk.replace("/etc/hosts", hostsFile());
}

std::string ProgramHosts::hostsFile() const
{
    std::string out = "127.0.0.1 localhost\n";
    for (const auto& [host, member] : m_members) {
        out += member.address.toString();
        for (const auto& name : member.names)
            out += " " + name;
        out += "\n";
    }
    return out;
}

void ProgramHosts::pause(const std::string& host, bool on)
{
    const auto found = m_running.find(host);
    if (const auto program = found == m_running.end() ? nullptr : found->second.lock())
        (*program)->pause(on);
}

const std::string& ProgramHosts::releaseOf(const std::string& program)
{
    const auto [known, isNew] = m_releases.try_emplace(program);
    if (!isNew)
        return known->second;
    QProcess asked;
    asked.setProcessChannelMode(QProcess::MergedChannels);
    asked.start(QString::fromStdString(program), {QStringLiteral("--version")});
    if (asked.waitForFinished(versionWithinMilliseconds))
        known->second = releaseIn(asked.readAll().toStdString());
    return known->second;
}

std::vector<FoundProgram> ProgramHosts::find(const std::vector<std::string>& names)
{
    std::vector<FoundProgram> out;
    const auto add = [&](const std::string& name, const QStringList& folders) {
        const auto path = QStandardPaths::findExecutable(QString::fromStdString(name), folders).toStdString();
        if (!path.empty() && std::ranges::find(out, path, &FoundProgram::path) == out.end())
            out.push_back({.path = path, .release = releaseOf(path)});
    };
    for (const auto& folder : m_folders)
        for (const auto& name : names)
            add(name, {QString::fromStdString(folder)});
    for (const auto& name : names)
        add(name, {});
    return out;
}

Result<std::unique_ptr<Program>> ProgramHosts::run(const std::string& host, ProgramSpec spec)
{
    auto* place = m_find(host);
    auto* owner = m_find(spec.disk.empty() ? host : spec.disk);
    const auto member = m_members.find(host);
    if (place == nullptr || owner == nullptr || member == m_members.end())
        return fail(ErrorKind::NotFound, "there is no host “" + host + "”");
    auto& disk = owner->fileDisk;
    HALAB_TRY(disk.replace("/etc/hosts", hostsFile()));
    HALAB_TRY(disk.replace("/etc/nsswitch.conf", "hosts: files\n"));
    Namespaces::Call call{.program = spec.path,
        .folder = fs::absolute(disk.root()).string(),
        .name = host,
        .folders = makePlaces(disk.root()),
        .arguments = {fs::path(spec.path).filename().string()},
        .variables = {"PATH=/usr/bin:/bin", "HOME=/", "HOSTNAME=" + host}};
    for (const auto& folder : spec.ownFolders) {
        std::error_code ignored; // the program itself reports a missing folder
        fs::create_directories(disk.root() + folder, ignored);
        call.folders.emplace_back(fs::absolute(place->fileDisk.root() + folder).string(), folder.substr(1));
    }
    call.arguments.insert(call.arguments.end(), spec.arguments.begin(), spec.arguments.end());
    for (const auto& [name, value] : spec.environment)
        call.variables.push_back(std::string(name).append("=").append(value));
    auto process = m_namespaces.run(member->second.number, call);
    HALAB_TRY(process);
    auto program = std::make_unique<RunningProgram>(
        m_timeline.reactor(), static_cast<SocketNetwork&>(place->network()), std::move(*process), std::move(spec));
    m_running[host] = program->self();
    return program;
}

} // namespace halab::loopback
