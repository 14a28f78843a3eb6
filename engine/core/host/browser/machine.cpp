// Browser implementation of the machine host: it has the browser's clock and the bundled files, but no real network.
// Labs can run only in the simulated world.

#include "host/browser/timeline.h"
#include "host/clock_ahead.h"
#include "host/full_name.h"
#include "host/kernel/host_clock.h"
#include "host/loopback/file_disk.h"
#include "host/loopback/names.h"
#include "host/simulated/fabric.h"
#include "host/world.h"

#include <chrono>
#include <memory>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace halab {

namespace browser {

namespace {

constexpr char browserHostName[] = "localhost";
constexpr Duration latency = std::chrono::microseconds{200};

std::uint64_t randomSeed()
{
    std::random_device device;
    return std::uint64_t{device()} << 32U | device();
}

class BrowserHost final : public Host {
public:
    BrowserHost(BrowserTimeline& timeline, Trace& trace, std::uint64_t seed, std::shared_ptr<simulated::Fabric> fabric)
        : m_gate(timeline)
        , m_networkNode{.name = browserHostName, .address = IpAddress::v4(127, 0, 0, 1), .gate = &m_gate}
        , m_clock(timeline, m_gate, trace)
        , m_random(seed)
        , m_tracer(trace, browserHostName)
        , m_network(fabric, m_networkNode)
    {
        fabric->add(m_networkNode);
    }

    const std::string& name() const override { return m_networkNode.name; }
    Clock& clock() override { return m_clock; }
    Network& network() override { return m_network; }
    Disk& disk() override { return m_disk; }
    Random& random() override { return m_random; }
    Tracer& trace() override { return m_tracer; }

private:
    kernel::Gate m_gate;
    simulated::Place m_networkNode;
    kernel::HostClock m_clock;
    loopback::FileDisk m_disk{"", {}};
    Random m_random;
    Tracer m_tracer;
    simulated::SimulatedNetwork m_network;
};

class BrowserMachine final : public MachineHost {
public:
    explicit BrowserMachine(MachineClocks clocks)
        : m_timeline(std::move(clocks))
    {
        m_trace.keepNoDigest();
    }
    ~BrowserMachine() override { m_timeline.clear(); }

    Host& host() override { return m_host; }
    Trace& trace() override { return m_trace; }

private:
    BrowserTimeline m_timeline;
    Trace m_trace{[this] { return m_timeline.wall(); }};
    LinkTable m_links;
    Random m_random{randomSeed()};
    std::shared_ptr<simulated::Fabric> m_fabric =
        std::make_shared<simulated::Fabric>(m_timeline, m_trace, m_links, m_random, latency);
    BrowserHost m_host{m_timeline, m_trace, m_random(), m_fabric};
};

} // namespace

} // namespace browser

std::unique_ptr<MachineHost> makeMachineHost(MachineClocks clocks)
{
    return std::make_unique<browser::BrowserMachine>(std::move(clocks));
}

std::unique_ptr<World> makeLoopbackWorld(LoopbackOptions /*options*/) { return nullptr; }

Result<std::unique_ptr<World>> makeProgramWorld(const ProgramOptions& /*options*/)
{
    return fail(ErrorKind::Unsupported, "a browser cannot run other programs");
}

Duration steadyTime() { return std::chrono::steady_clock::now().time_since_epoch(); }

Time machineDate() { return std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now()); }

ClockOffset clockAhead(const Network& /*network*/, const SocketAddress& /*peer*/) { return {}; }

std::string machineFqdn() { return browser::browserHostName; }

Result<std::vector<IpAddress>> loopback::lookUp(const std::string& name)
{
    return fail(ErrorKind::NotFound, "lookup " + name + ": no such host");
}

} // namespace halab
