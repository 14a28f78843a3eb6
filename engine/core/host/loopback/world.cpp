// The world of labs: real sockets on loopback addresses, real files, the wall clock times a factor.

#include "host/world.h"

#include "host/fast_forward.h"
#include "host/loopback/connection.h"
#include "host/loopback/host.h"
#include "host/loopback/lab_timeline.h"
#include "host/loopback/names.h"
#include "host/loopback/programs/program_hosts.h"
#include "host/loopback/subnet.h"
#include "host/loopback/temporary_folder.h"

#include <QAbstractEventDispatcher>

#include <sys/resource.h>

#include <algorithm>
#include <cassert>
#include <cstdlib>
#include <filesystem>
#include <random>

namespace halab::loopback {

std::uint64_t systemSeed()
{
    std::random_device device;
    return static_cast<std::uint64_t>(device()) << 32 | device();
}

void raiseDescriptorLimit()
{
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur == limit.rlim_max)
        return;
    limit.rlim_cur = limit.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &limit);
}

namespace {

/// How often runUntil() looks at its condition at the latest: it may depend on another thread.
constexpr Duration lookEvery = std::chrono::milliseconds{20};
constexpr double requestedSpeedMax = 50;
/// Waiting for an external program looks like idle time, so its timeouts must not shrink too much.
constexpr double fastForwardSpeedWithEgress = 10;

/// A host's name as that of one folder, whatever it says.
std::string folderName(std::string name)
{
    std::replace(name.begin(), name.end(), '/', '_');
    return name.empty() || name == "." || name == ".." ? "_" + name : name;
}

class LoopbackWorld final : public World, public FastForwardControl {
public:
    explicit LoopbackWorld(const LoopbackOptions& options, const ProgramOptions* programs = nullptr)
        : m_speed(std::clamp(options.speed, 0.0, requestedSpeedMax)),
          m_fastForwardSpeed(options.reach == Reach::Lab ? fastForwardSpeed : fastForwardSpeedWithEgress),
          m_timeline(m_speed, options.clocks),
          m_trace([this] { return m_timeline.wall(); }),
          m_random(systemSeed()),
          m_fabric(std::make_shared<Fabric>(m_timeline, m_trace, programs ? m_healthyLinks : m_links, m_random)),
          m_folder(options.folder)
    {
        raiseDescriptorLimit();
        if (m_folder.empty())
            m_folder = m_temporary.emplace().path();
        if (m_folder.empty())
            m_folder = "/dev/null"; // there is no place: each write fails and says so
        m_fabric->border = EgressPolicy(options.reach);
        m_fabric->isOpenToPages = options.openToPages;
        if (options.reach == Reach::All)
            m_names.emplace(m_timeline.reactor(), m_trace);
        if (programs)
            m_programs.emplace(m_timeline, m_links, m_random, programs->folders, [this](const std::string& name) { return find(name); });
    }

    /// What the system does not allow is an error.
    Status beginPrograms() { return m_programs->start(); }

    ~LoopbackWorld() override
    {
        m_timeline.clear();
        m_fabric->closeAll();
        m_hosts.clear();
        m_timeline.clear();
    }

    Host& addHost(HostSpec spec) override
    {
        if (auto* known = find(spec.name))
            return *known;
        Place place;
        place.name = spec.name;
        place.own = m_subnets.next();
        place.published = spec.publishedPorts;
        place.names = m_names ? &*m_names : nullptr;
        place.machine = spec.machine;
        if (m_programs)
            m_programs->addHost(place, spec.aliases);
        m_fabric->aliases.add(spec);
        m_hosts.push_back(std::make_unique<SocketHost>(std::move(place), m_folder + "/" + folderName(spec.name), spec.mountedFiles,
            m_random(), m_timeline, m_trace, m_fabric));
        m_fabric->add(m_hosts.back()->place);
        return *m_hosts.back();
    }

    Host* host(const std::string& name) override { return find(name); }

    std::vector<std::string> hostNames() const override
    {
        std::vector<std::string> names;
        for (const auto& host : m_hosts)
            names.push_back(host->name());
        return names;
    }

    Trace& trace() override { return m_trace; }
    LinkTable& links() override { return m_links; }
    void linksChanged() override { m_fabric->linksChanged(); }
    Time now() const override { return m_timeline.wall(); }
    void setSpeed(double factor) override
    {
        if (m_programs) // which have no other time than the machine
            return;
        m_speed = std::clamp(factor, 0.0, requestedSpeedMax);
        m_timeline.setFactor(m_isFastForwarding && m_speed > 0 ? std::max(m_speed, m_fastForwardSpeed) : m_speed);
    }
    double speed() const override { return m_speed; }
    Pace pace() const override
    {
        return {.reached = m_isFastForwarding ? m_speed : m_timeline.achievedFactor(),
            .late = m_timeline.late(),
            .behind = m_timeline.lagBehindRealTime()};
    }

    void setFastForward(bool on) override
    {
        m_isFastForwarding = on && !m_programs;
        setSpeed(m_speed);
    }
    bool isFastForwarding() const override { return m_isFastForwarding; }
    void backdateClock(Duration duration) override
    {
        assert(m_hosts.empty());
        if (!m_programs)
            m_timeline.backdate(duration);
    }

    void pause(const std::string& name) override
    {
        auto* host = find(name);
        if (!host)
            return;
        host->gate.pause();
        if (m_programs)
            m_programs->setPaused(name, true);
        m_fabric->hostChanged(host->place);
    }

    void resume(const std::string& name) override
    {
        auto* host = find(name);
        if (!host)
            return;
        if (m_programs)
            m_programs->setPaused(name, false);
        host->gate.resume();
        m_fabric->hostChanged(host->place);
    }

    bool isPaused(const std::string& name) const override
    {
        const auto* host = find(name);
        return host && host->gate.isPaused();
    }

    void powerOff(const std::string& name, bool unsyncedIsLost) override
    {
        auto* host = find(name);
        if (!host)
            return;
        host->gate.clear();
        host->hostClock.clear();
        m_fabric->clear(host->place);
        if (unsyncedIsLost)
            host->fileDisk.loseUnsynced();
        resume(name); // what starts here next is not stopped
    }

    void wipeDisk(const std::string& name) override
    {
        if (auto* host = find(name))
            host->fileDisk.wipe();
    }

    void setSkew(const std::string& name, Duration skew) override
    {
        if (auto* host = find(name))
            host->hostClock.setSkew(skew);
    }

    Status renumber(const std::string& name) override
    {
        auto* host = find(name);
        if (!host)
            return {};
        const auto old = host->place.own, address = m_subnets.next();
        if (address.isUnspecified())
            return fail(ErrorKind::Limit, "this machine has no free loopback address left");
        if (m_programs)
            HALAB_TRY(m_programs->changeAddress(host->place, address));
        else
            host->place.own = address;
        m_fabric->renumbered(host->place, old);
        return {};
    }

    void setMachine(const std::string& name, const std::string& machine) override
    {
        if (auto* host = find(name))
            host->place.machine = machine;
        m_fabric->aliases.setMachine(name, machine);
    }
    void setAliases(const HostSpec& spec) override { m_fabric->aliases.add(spec); }

    std::vector<PortInfo> ports() const override
    {
        std::vector<PortInfo> out;
        for (const auto& [key, info] : m_fabric->ports())
            out.push_back(info);
        return out;
    }

    std::string kind() const override { return m_programs ? "binaries" : "loopback"; }
    ProgramLauncher* programs() override { return m_programs ? &*m_programs : nullptr; }

    bool runUntil(const std::function<bool()>& done, Duration limit) override
    {
        // A world that stands still has no time of its own to wait for: then the wall clock's counts.
        const auto passed = [this, wall = std::chrono::steady_clock::now(), begin = m_timeline.elapsed()] {
            return m_timeline.factor() > 0 ? m_timeline.elapsed() - begin
                                           : Duration(std::chrono::steady_clock::now() - wall);
        };
        m_timeline.setWakeLimit(lookEvery);
        const auto end = m_timeline.at(m_timeline.elapsed() + limit, [] {}); // time does not run past it unseen
        bool result = done();
        while (!result && passed() < limit) {
            if (auto* dispatcher = QAbstractEventDispatcher::instance())
                dispatcher->processEvents(QEventLoop::AllEvents | QEventLoop::WaitForMoreEvents);
            else
                m_timeline.reactor().wait(static_cast<int>(lookEvery / std::chrono::milliseconds{1}));
            result = done();
        }
        m_timeline.cancel(end);
        m_timeline.setWakeLimit(std::nullopt);
        return result;
    }

private:
    SocketHost* find(const std::string& name) const
    {
        const auto found = std::find_if(m_hosts.begin(), m_hosts.end(), [&](const auto& h) { return h->name() == name; });
        return found == m_hosts.end() ? nullptr : found->get();
    }

    double m_speed; ///< As requested. The timeline runs faster during a fast-forward.
    double m_fastForwardSpeed;
    bool m_isFastForwarding = false;
    LabTimeline m_timeline;
    Trace m_trace;
    LinkTable m_links;
    Random m_random;
    std::shared_ptr<Fabric> m_fabric;
    Subnets m_subnets;
    std::string m_folder;
    std::optional<AsyncResolver> m_names; ///< of the machine, where a lab may reach all
    std::optional<TemporaryFolder> m_temporary; ///< where nobody named a folder
    LinkTable m_healthyLinks; ///< of sockets whose packets meet the real links elsewhere
    std::optional<ProgramHosts> m_programs;
    std::vector<std::unique_ptr<SocketHost>> m_hosts;
};

} // namespace

} // namespace halab::loopback

namespace halab {

std::unique_ptr<World> makeLoopbackWorld(LoopbackOptions options)
{
    return std::make_unique<loopback::LoopbackWorld>(options);
}

Result<std::unique_ptr<World>> makeProgramWorld(const ProgramOptions& options)
{
    auto world = std::make_unique<loopback::LoopbackWorld>(
        LoopbackOptions{.reach = Reach::Lab, .openToPages = options.openToPages}, &options);
    HALAB_TRY(world->beginPrograms());
    return world;
}

} // namespace halab
