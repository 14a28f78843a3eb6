#pragma once

// Runs the real Prometheus and Alertmanager executables in a lab. Each host has its own network namespace, and one
// packet switch connects them. The programs can therefore use production addresses and ports, and see a partition as
// lost packets. Relays between loopback addresses would not achieve this: every program would send from 127.0.0.1, and
// advertise addresses that only its own relay knows.

#include "host/loopback/host.h"
#include "host/loopback/programs/namespaces.h"
#include "host/loopback/programs/packet_switch.h"
#include "host/loopback/programs/running_program.h"
#include "host/program.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::loopback {

class ProgramHosts final : public ProgramLauncher {
public:
    /// Creates the launcher that runs real programs on lab hosts. Programs are looked up in `searchFolders` first, then
    /// in the PATH. `findHost` returns a lab host by name.
    ProgramHosts(WallTimeline& timeline, const LinkTable& links, Random& random, std::vector<std::string> searchFolders,
        std::function<SocketHost*(const std::string&)> findHost);

    /// Starts the namespace helper and checks that it works. Error messages tell the user how to fix the problem.
    Status start();
    /// Creates a network namespace for the host, with an internal address derived from its loopback address.
    void addHost(Place& node, const std::vector<HostAlias>& aliases);
    /// Changes the IP address of `node` by moving the node into a new network namespace. `externalAddress` is the new
    /// loopback address at which the real machine reaches the node.
    Status changeAddress(Place& node, const IpAddress& externalAddress);
    /// Suspends or resumes the program that runs on `host`, if any.
    void setPaused(const std::string& host, bool isPaused);

    std::vector<InstalledProgram> find(const std::vector<std::string>& names) override;
    Result<std::unique_ptr<ProgramHandle>> run(const std::string& host, ProgramSpec spec) override;

private:
    struct HostEntry {
        HostNumber number = 0;
        IpAddress address;
        std::vector<std::string> names;
    };

    /// Records the host's namespace and addresses, and updates /etc/hosts for all running programs.
    void assignNamespace(Place& node, HostNumber number, const IpAddress& externalAddress);
    /// Returns the content of /etc/hosts, which lists all hosts.
    std::string hostsFile() const;
    /// Returns the cached version that `program --version` reports, or an empty string.
    const std::string& releaseOf(const std::string& program);

    WallTimeline& m_timeline;
    NamespaceManager m_namespaces;
    PacketSwitch m_switch;
    std::vector<std::string> m_searchFolders;
    std::function<SocketHost*(const std::string&)> m_findHost;
    std::map<std::string, HostEntry> m_hosts;
    HostNumber m_nextHostNumber = 0;
    /// The program that runs on each host, keyed by host name.
    std::map<std::string, std::weak_ptr<RunningProgram*>> m_running;
    std::map<std::string, std::string> m_releases; ///< Cache of releaseOf(), by program path.
};

} // namespace halab::loopback
