#pragma once

// The set of Hosts of one lab, and what may befall them. Three kinds: real sockets with the wall clock times a speed
// factor, virtual time with one seed, and containers for real programs.
//
// A world and all that is in it live on one thread.

#include "host/host.h"
#include "host/links.h"
#include "host/program.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab {

/// A further name or address by which the others reach a host, and where its ports lead.
struct HostAlias {
    std::string name;         ///< "hooks.slack.com", "192.0.2.11"; "localhost" counts on the host's machine, if it has one
    std::uint16_t port = 0;   ///< 0 = each for which nothing else is said
    std::uint16_t inside = 0; ///< the host's own port that it leads to; 0 = the same
};

struct HostSpec {
    std::string name;
    /// Container port → port on 127.0.0.1 of the student's machine (loopback only), as `docker run -p`.
    std::map<std::uint16_t, std::uint16_t> publishedPorts{};
    /// Files that exist from the start and that a wipe does not touch (mounted configurations).
    std::map<std::string, std::string> mountedFiles{};
    /// Where several hosts have the same one, it leads to each of them in turn.
    std::vector<HostAlias> aliases{};
    std::string machine{};      ///< hosts with the same one are localhost to each other
    bool speaksPlainly = false; ///< it has no certificate, and clients know: https leads to it without TLS
};

/// Where a port of a host really is.
struct PortInfo {
    std::string host;
    std::uint16_t port = 0;           ///< the port that the node asked for
    SocketAddress actual;             ///< where it listens
    std::uint16_t published = 0;      ///< on 127.0.0.1; 0 = not published
    std::string note;                 ///< why it is not where one would expect it; empty if it is
};

/// How a world keeps up with the machine it runs on, and the machine with it.
struct Pace {
    double reached = 1; ///< the speed of the last moments; less than speed() where the machine is too slow
    Duration late{};    ///< for how long, all in all, what was due had to wait for the machine, in the world's time
    Duration behind{};  ///< how far the machine's date is ahead of the world's; negative = the world is ahead
};

class World {
public:
    virtual ~World() = default;

    virtual Host& addHost(HostSpec spec) = 0;
    virtual Host* host(const std::string& name) = 0;
    virtual std::vector<std::string> hostNames() const = 0;

    virtual Trace& trace() = 0;
    virtual LinkTable& links() = 0;
    /// Call after links() was changed: what was held back by a cut goes on.
    virtual void linksChanged() = 0;

    virtual Time now() const = 0;
    /// The factor by which time runs; 0 = paused. Bounds: 0–50. Simulated worlds only know the pause.
    virtual void setSpeed(double factor) = 0;
    virtual double speed() const = 0;
    virtual Pace pace() const { return {.reached = speed()}; }

    // What may befall a host. The node on it is the caller's.
    virtual void pause(const std::string& host) = 0;   ///< SIGSTOP: sockets stay, nothing runs
    virtual void resume(const std::string& host) = 0;  ///< SIGCONT
    virtual bool isPaused(const std::string& host) const = 0;
    /// After its node was destroyed: every socket and timer of the host is gone, connections
    /// are closed (kill) and what was not synced to disk is lost.
    virtual void powerOff(const std::string& host, bool unsyncedIsLost) = 0;
    virtual void wipeDisk(const std::string& host) = 0;
    virtual void setSkew(const std::string& host, Duration skew) = 0;
    /// While no node is on it: the host gets another address, to which its names lead. At the old one, and at the
    /// addresses among its aliases, nobody answers any more.
    virtual Status renumber(const std::string& host) = 0;
    virtual void setMachine(const std::string& host, const std::string& machine) = 0; ///< HostSpec::machine
    /// Replaces HostSpec::aliases of the host that `spec` names. Real programs keep the aliases that they have.
    virtual void setAliases(const HostSpec& spec) = 0;

    virtual std::vector<PortInfo> ports() const = 0;
    /// "loopback", "simulated" or "binaries".
    virtual std::string kind() const = 0;
    /// Where programs of this machine can run on the hosts; null in other worlds.
    virtual ProgramLauncher* programs() { return nullptr; }

    /// Runs until `done` is true or `limit` of the world's time has passed; false on the limit.
    /// The loopback world runs the thread's event loop meanwhile.
    virtual bool runUntil(const std::function<bool()>& done, Duration limit) = 0;
};

/// What the hosts of a lab may connect and send to.
enum class Reach {
    Lab,      ///< each other, and who has reached one of them first (a real Alertmanager that joins)
    Loopback, ///< every program on this machine's loopback addresses, too
    All,      ///< every address, and names that only this machine's resolver knows
};

Duration steadyTime(); ///< of this machine, since it started
Time machineDate();

/// The machine's own clocks; tests bring theirs.
struct MachineClocks {
    /// Runs evenly, whatever the date is set to; stands still while the machine sleeps.
    std::function<Duration()> steady = steadyTime;
    /// The date.
    std::function<Time()> wall = machineDate;
};

struct LoopbackOptions {
    double speed = 1;
    std::string folder{}; ///< where hosts keep their disks; empty = a temporary folder, removed at the end
    Reach reach = Reach::Loopback;
    bool openToPages = false; ///< servers answer web pages of every origin, as the originals do
    MachineClocks clocks{};
};
std::unique_ptr<World> makeLoopbackWorld(LoopbackOptions options = {});

struct ProgramOptions {
    std::vector<std::string> folders{}; ///< where to look for programs before the PATH
    bool openToPages = false;
};
/// The hosts are containers without root, in which programs of this machine can run (program.h). Its time is the
/// machine's, at no other speed, and it reaches nobody outside. Where the system allows none, the error says what to do.
Result<std::unique_ptr<World>> makeProgramWorld(const ProgramOptions& options);

struct SimulatedOptions {
    std::uint64_t seed = 1;
    Time start{std::chrono::seconds{1'767'225'600}}; ///< 2026-01-01T00:00:00Z
    Duration latency{std::chrono::microseconds{200}}; ///< of every link, before faults
};
std::unique_ptr<World> makeSimulatedWorld(SimulatedOptions options = {});

/// The machine itself, for a node that is a program of its own: real names, real files, real
/// time, no faults. Log lines of the trace are the caller's to print (subscribe).
class MachineHost {
public:
    virtual ~MachineHost() = default;
    virtual Host& host() = 0;
    virtual Trace& trace() = 0;
};
std::unique_ptr<MachineHost> makeMachineHost(MachineClocks clocks = {});

} // namespace halab
