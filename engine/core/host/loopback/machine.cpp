// The machine itself as a host: real names, real files, real time.

#include "host/loopback/connection.h"
#include "host/loopback/host.h"
#include "host/loopback/machine_timeline.h"
#include "host/loopback/names.h"
#include "host/world.h"

#include <unistd.h>

namespace halab::loopback {

namespace {

std::string machineName()
{
    char name[256] = {};
    return ::gethostname(name, sizeof name - 1) == 0 && name[0] != '\0' ? name : "localhost";
}

class Machine final : public MachineHost {
public:
    explicit Machine(MachineClocks clocks)
        : m_timeline(std::move(clocks)),
          m_trace([this] { return m_timeline.wall(); }),
          m_random(systemSeed()),
          m_fabric(std::make_shared<Fabric>(m_timeline, m_trace, m_links, m_random)),
          m_host({.name = machineName(), .own = {}, .isMachine = true}, "", {}, m_random(), m_timeline, m_trace, m_fabric)
    {
        raiseDescriptorLimit();
        m_trace.keepNoDigest();
        m_host.place.names = &m_names;
        m_fabric->add(m_host.place);
    }
    ~Machine() override
    {
        m_timeline.clear();
        m_fabric->closeAll();
    }

    Host& host() override { return m_host; }
    Trace& trace() override { return m_trace; }

private:
    MachineTimeline m_timeline;
    Trace m_trace;
    LinkTable m_links;
    Random m_random;
    std::shared_ptr<Fabric> m_fabric;
    AsyncResolver m_names{m_timeline.reactor(), m_trace};
    SocketHost m_host;
};

} // namespace

} // namespace halab::loopback

namespace halab {

std::unique_ptr<MachineHost> makeMachineHost(MachineClocks clocks)
{
    return std::make_unique<loopback::Machine>(std::move(clocks));
}

} // namespace halab
