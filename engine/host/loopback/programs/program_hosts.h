#pragma once

// Where a lab runs the real programs. Each host of such a lab has its own network namespace, and one switch connects
// them all, so that the programs need neither other addresses nor other ports than in production, and a cut is to them
// what it is there: packets that do not arrive. Relays between loopback addresses would have been the other way; a
// program there speaks from 127.0.0.1 whoever it is, and passes on addresses that only its own relay knows.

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

class ProgramHosts final : public Programs {
public:
    /// `folders`: where to look for programs before the PATH. `find` gives a host of the world by its name.
    ProgramHosts(WallTimeline& timeline, const LinkTable& links, Random& random, std::vector<std::string> folders,
        std::function<SocketHost*(const std::string&)> find);

    /// Errors are sentences for somebody who wants to know what to do.
    Status begin();
    /// Gives a place that has an address outside one in its own network.
    void join(Place& place, const std::vector<HostAlias>& aliases);
    /// Moves it into a new network, with this address outside.
    Status renumber(Place& place, const IpAddress& outside);
    void pause(const std::string& host, bool on);

    std::vector<FoundProgram> find(const std::vector<std::string>& names) override;
    Result<std::unique_ptr<Program>> run(const std::string& host, ProgramSpec spec) override;

private:
    struct Member {
        HostNumber number = 0;
        IpAddress address;
        std::vector<std::string> names;
    };

    void settle(Place& place, HostNumber number, const IpAddress& outside);
    std::string hostsFile() const;
    const std::string& releaseOf(const std::string& program);

    WallTimeline& m_timeline;
    Namespaces m_namespaces;
    PacketSwitch m_switch;
    std::vector<std::string> m_folders;
    std::function<SocketHost*(const std::string&)> m_find;
    std::map<std::string, Member> m_members;
    HostNumber m_next = 0;
    std::map<std::string, std::weak_ptr<RunningProgram*>> m_running; ///< by host
    std::map<std::string, std::string> m_releases; ///< of programs that were asked, by path
};

} // namespace halab::loopback
