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

constexpr char pageName[] = "localhost";
constexpr Duration latency = std::chrono::microseconds{200};

std::uint64_t seedOfChance()
{
    std::random_device device;
    return std::uint64_t{device()} << 32U | device();
}

class PageHost final : public Host {
public:
    PageHost(PageTimeline& timeline, Trace& trace, std::uint64_t seed, std::shared_ptr<simulated::Fabric> fabric)
        : m_gate(timeline)
        , m_place{.name = pageName, .address = IpAddress::v4(127, 0, 0, 1), .gate = &m_gate}
        , m_clock(timeline, m_gate, trace)
        , m_random(seed)
        , m_tracer(trace, pageName)
        , m_network(fabric, m_place)
    {
        fabric->add(m_place);
    }

    const std::string& name() const override { return m_place.name; }
    Clock& clock() override { return m_clock; }
    Network& network() override { return m_network; }
    Disk& disk() override { return m_disk; }
    Random& random() override { return m_random; }
    Tracer& trace() override { return m_tracer; }

private:
    kernel::Gate m_gate;
    simulated::Place m_place;
    kernel::HostClock m_clock;
    loopback::FileDisk m_disk{"", {}};
    Random m_random;
    Tracer m_tracer;
    simulated::SimulatedNetwork m_network;
};

class Page final : public MachineHost {
public:
    explicit Page(MachineClocks clocks)
        : m_timeline(std::move(clocks))
    {
        m_trace.keepNoDigest();
    }
    ~Page() override { m_timeline.clear(); }

    Host& host() override { return m_host; }
    Trace& trace() override { return m_trace; }

private:
    PageTimeline m_timeline;
    Trace m_trace{[this] { return m_timeline.wall(); }};
    LinkTable m_links;
    Random m_random{seedOfChance()};
    std::shared_ptr<simulated::Fabric> m_fabric =
        std::make_shared<simulated::Fabric>(m_timeline, m_trace, m_links, m_random, latency);
    PageHost m_host{m_timeline, m_trace, m_random(), m_fabric};
};

} // namespace

} // namespace browser

std::unique_ptr<MachineHost> makeMachineHost(MachineClocks clocks)
{
    return std::make_unique<browser::Page>(std::move(clocks));
}

std::unique_ptr<World> makeLoopbackWorld(LoopbackOptions /*options*/) { return nullptr; }

Result<std::unique_ptr<World>> makeProgramWorld(const ProgramOptions& /*options*/)
{
    return fail(ErrorKind::Unsupported, "a browser cannot run other programs");
}

Duration steadyTime() { return std::chrono::steady_clock::now().time_since_epoch(); }

Time machineDate() { return std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now()); }

Duration clockAhead(const Network& /*network*/, const SocketAddress& /*of*/) { return {}; }

std::string machineFullName() { return browser::pageName; }

Result<std::vector<IpAddress>> loopback::lookUp(const std::string& name)
{
    return fail(ErrorKind::NotFound, "lookup " + name + ": no such host");
}

} // namespace halab
