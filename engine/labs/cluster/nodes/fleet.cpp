#include "cluster/nodes/fleet.h"

#include "base/text.h"
#include "cluster/nodes/binaries.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/program_node.h"
#include "cluster/nodes/replay.h"
#include "cluster/nodes/shared_data_disk.h"
#include "exercise/substitute.h"
#include "host/vocabulary.h"
#include "receiver/receiver.h"
#include "redact/messages.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace fleet_detail {

Error refusal(const std::string& node, NodeState state, const char* verb)
{
    return {.kind = ErrorKind::InvalidInput,
        .message = node + " is " + std::string(nodeStateName(state)) + ", so it cannot be " + verb,
        .file = {}};
}

/// A program that is still starting: it listens nowhere and has nothing to save.
class NotYet final : public Node {
public:
    Status start() override { return {}; }
    void stop(std::function<void()> done) override { done(); }
    Status reload() override { return {}; }
};

/// Writes the files that the disk lacks, because a wipe erased those that an edit added, or because mounting failed.
/// Returns an error if the disk cannot store them. A file with an impossible path stays missing, as its reader reports.
Status writeMissingFiles(Disk& disk, const NodeSpec& spec)
{
    const std::string probe = "/.probe";
    for (const auto& [path, text] : spec.files) {
        const auto written = disk.exists(path) ? Status{} : disk.replace(path, text);
        if (!written && !(disk.replace(probe, text) && disk.remove(probe)))
            return fail(ErrorKind::Io,
                "the temporary folder is full or not writable (" + written.error().message +
                    "); free some space, or set TMPDIR to another folder");
    }
    return {};
}

} // namespace fleet_detail

std::string_view actorName(Actor actor)
{
    switch (actor) {
    case Actor::Student:
        return "student";
    case Actor::Solve:
        return "solve";
    case Actor::Lab:
        return "lab";
    case Actor::Setup:
        return "setup";
    case Actor::Kubernetes:
        return "kubernetes";
    }
    return {};
}

Fleet::Fleet(World& world, Host& student, Exercise& exercise, std::function<void(const std::string&)> onNodeDestroyed)
    : m_world(world)
    , m_exercise(exercise)
    , m_studentHost(student)
    , m_onNodeDestroyed(std::move(onNodeDestroyed))
    , m_isCluster(exercise.isCluster())
{
    for (auto& spec : exercise.nodes)
        m_slots.push_back(makeSlot(spec));
}

Fleet::NodeSlot Fleet::makeSlot(NodeSpec& spec)
{
    const auto hasCertificate = [](const std::string& argument) { return argument.starts_with("--web.config.file="); };
    NodeSlot slot;
    slot.spec = &spec;
    slot.host = &m_world.addHost({.name = spec.name,
        .publishedPorts = spec.publish,
        .mountedFiles = spec.files,
        .aliases = aliasesOf(spec),
        .machine = localhostOf(spec),
        .speaksPlainly = m_isCluster && std::ranges::none_of(spec.arguments, hasCertificate)});
    slot.stateSince = m_world.now();
    for (const auto& [other, what] : spec.blocked)
        m_world.links().set(
            spec.name, other, what == Blocked::All ? LinkFaults{.cut = true} : LinkFaults{.blocksUdp = true});
    if (!spec.sharesDisk)
        return slot;
    if (m_sharedDiskHostName.empty()) {
        m_sharedDiskHostName = spec.name;
        return slot;
    }
    auto disk =
        std::make_unique<SharedDataDisk>(slot.host->disk(), m_world.host(m_sharedDiskHostName)->disk(), spec.files);
    slot.sharedDiskHost = std::make_unique<HostWithDisk>(*slot.host, std::move(disk));
    slot.host = slot.sharedDiskHost.get();
    return slot;
}

const Fleet::NodeSlot* Fleet::findRunningDiskSharer(const NodeSlot& slot) const
{
    const auto found = std::ranges::find_if(m_slots, [&](const NodeSlot& one) {
        return slot.spec->sharesDisk && one.spec->sharesDisk && one.node && &one != &slot;
    });
    return found == m_slots.end() ? nullptr : &*found;
}

Fleet::~Fleet() = default;

const Fleet::NodeSlot* Fleet::find(const std::string& node) const
{
    const auto found = std::ranges::find_if(m_slots, [&](const NodeSlot& s) { return s.spec->name == node; });
    return found == m_slots.end() ? nullptr : &*found;
}

Result<Fleet::NodeSlot*> Fleet::slot(const std::string& node)
{
    for (auto* slots : {&m_slots, &m_removedSlots}) // who is stopping may have been taken out
        for (auto& slot : *slots)
            if (slot.spec->name == node)
                return &slot;
    return fail(ErrorKind::NotFound, "there is no node “" + node + "” in this lab");
}

bool Fleet::isUp(const std::string& node) const
{
    const auto* found = find(node);
    return found && found->node && found->state != NodeState::Stopping && found->state != NodeState::Paused;
}

bool Fleet::isFormerAddress(const std::string& address) const
{
    return m_formerAddresses.contains(address.substr(0, address.rfind(':')));
}

void Fleet::setState(NodeSlot& slot, NodeState state, Actor by)
{
    slot.state = state;
    slot.stateSince = m_world.now();
    slot.changedBy = actorName(by);
}

EventId Fleet::record(NodeSlot& slot, std::string_view kind, Actor by, Fields extraFields)
{
    Fields fields{{"node_kind", std::string(kindOf(slot.spec->kind).keyword)}, {"by", std::string(actorName(by))}};
    fields.append_range(extraFields);
    return slot.host->trace().record(kind, std::move(fields));
}

Status Fleet::start(const std::string& node, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    if (slot.node && slot.state != NodeState::Stopping)
        return std::unexpected(fleet_detail::refusal(node, slot.state, "started"));
    return restartWith(node, {.starts = true}, by);
}

Status Fleet::restartWith(const std::string& node, const AfterStopActions& afterStop, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    HALAB_TRY(checkMachineAvailable(slot));
    if (!slot.node) {
        if (afterStop.changesAddress && slot.state != NodeState::Stopped)
            wipeIfNoVolume(slot);
        return runAfterStopActions(slot, afterStop, by);
    }
    if (slot.state != NodeState::Stopping)
        HALAB_TRY(stop(node, by));
    slot.afterStop = {.wipesDisk = slot.afterStop.wipesDisk,
        .changesAddress = slot.afterStop.changesAddress || afterStop.changesAddress,
        .starts = true,
        .startupTime = std::max(slot.afterStop.startupTime, afterStop.startupTime)};
    return {};
}

Status Fleet::runAfterStopActions(NodeSlot& slot, const AfterStopActions& afterStop, Actor by)
{
    if (afterStop.wipesDisk)
        HALAB_TRY(wipe(slot.spec->name, by));
    if (afterStop.changesAddress) {
        auto old = slot.host->network().ownAddress().toString();
        HALAB_TRY(m_world.renumber(slot.spec->name));
        m_formerAddresses.insert(std::move(old));
    }
    return afterStop.starts ? beginStart(slot, afterStop.startupTime, by) : Status{};
}

Status Fleet::beginStart(NodeSlot& slot, Duration startupTime, Actor by)
{
    Fields more;
    if (std::exchange(slot.startsWithMachine, false))
        more.emplace_back("place", slot.spec->machine);
    setState(slot, NodeState::Starting, by);
    slot.error.clear();
    slot.startedEvent = record(slot, kind::nodeStarted, by, std::move(more));
    slot.isReplayingWal = slot.hasData && slot.spec->replay > Duration::zero();
    if (startupTime == Duration::zero() && !slot.isReplayingWal)
        return launch(slot, by);
    slot.isReplayingWal = startupTime == Duration::zero();
    slot.node =
        slot.isReplayingWal ? makeWalReplayNode(*slot.host, *slot.spec) : std::make_unique<fleet_detail::NotYet>();
    (void)slot.node->start(); // where it cannot listen, the program will say so
    slot.launchTimer = slot.host->clock().after(
        slot.isReplayingWal ? slot.spec->replay : startupTime, [this, node = slot.spec->name, by] {
            (void)launch(**this->slot(node), by); // a failure is an event and the node's state
        });
    return {};
}

Status Fleet::launch(NodeSlot& slot, Actor by)
{
    const auto node = slot.spec->name;
    const auto because = slot.host->trace().because(slot.startedEvent);
    slot.hasData = true;
    slot.isReplayingWal = false;
    slot.startArguments = slot.spec->arguments;
    auto made =
        fleet_detail::writeMissingFiles(slot.host->disk(), *slot.spec).and_then([&] { return createNode(slot); });
    auto status = made ? Status{} : Status{std::unexpected(made.error())};
    if (made) {
        slot.node = std::move(*made);
        slot.node->onQuit([this, node, by](const Status& why) { onNodeQuit(node, why, by); });
        receiver::setAnswers(*slot.node, slot.responseDelay, slot.responseStatus);
        status = slot.node->start();
    }
    if (status)
        return {};
    slot.node.reset();
    m_world.powerOff(node, false);
    setState(slot, NodeState::Failed, by);
    slot.error = redact::redactMessage(status.error().toString(), redact::findSecretsInFiles(slot.spec->files));
    record(slot, kind::nodeFailed, by, {{"error", slot.error}});
    return std::unexpected(
        Error{.kind = status.error().kind, .message = node + " did not start: " + slot.error, .file = {}});
}

Result<std::unique_ptr<Node>> Fleet::createNode(const NodeSlot& slot)
{
    if (m_world.programs() == nullptr || !hasRealBinary(slot.spec->kind))
        return kindOf(slot.spec->kind).createNode(*slot.spec, *slot.host);
    return makeProgramNode(*slot.spec, *slot.host, m_world, slot.sharedDiskHost ? m_sharedDiskHostName : std::string());
}

/// It ends by itself: as if somebody had stopped it, or because it cannot go on. A program learns that only now.
void Fleet::onNodeQuit(const std::string& node, const Status& exitStatus, Actor by)
{
    auto& slot = **this->slot(node);
    if (exitStatus || m_world.programs() == nullptr)
        return (void)stop(node, by);
    slot.destroyTimer =
        m_studentHost.clock().after(Duration::zero(), [this, node, by, error = exitStatus.error().toString()] {
            auto& slot = **this->slot(node);
            destroyNode(slot, false);
            setState(slot, NodeState::Failed, by);
            slot.error = error;
            record(slot, kind::nodeFailed, by, {{"error", error}});
        });
}

Status Fleet::stop(const std::string& node, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    if (!slot.node || slot.state == NodeState::Stopping || slot.state == NodeState::Paused)
        return std::unexpected(fleet_detail::refusal(node, slot.state, "stopped"));
    slot.launchTimer.stop();
    setState(slot, NodeState::Stopping, by);
    const auto because = slot.host->trace().because(record(slot, kind::nodeStopping, by));
    slot.node->stop([this, node, by] {
        auto found = this->slot(node);
        if (!found || !(*found)->node)
            return;
        (*found)->destroyTimer = m_studentHost.clock().after(Duration::zero(), [this, node, by] {
            auto& slot = **this->slot(node);
            if (!slot.node)
                return;
            destroyNode(slot, false);
            setState(slot, NodeState::Stopped, by);
            record(slot, kind::nodeStopped, by);
            wipeIfNoVolume(slot);
            (void)runAfterStopActions(
                slot, std::exchange(slot.afterStop, {}), by); // a failed start is an event and the node's state
        });
    });
    return {};
}

Status Fleet::restart(const std::string& node, Actor by)
{
    HALAB_TRY(stop(node, by));
    (*slot(node))->afterStop.starts = true;
    return {};
}

Status Fleet::restartWithNewAddress(const std::string& node, Actor by)
{
    return restartWith(node, {.changesAddress = true, .starts = true}, by);
}

Status Fleet::restartSlowly(const std::string& node, Duration startupTime, Actor by)
{
    return restartWith(node, {.starts = true, .startupTime = startupTime}, by);
}

Status Fleet::setReceiverResponse(
    const std::string& node, std::optional<Duration> delay, std::optional<int> status, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    slot.responseDelay = delay ? delay : slot.responseDelay;
    slot.responseStatus = status ? status : slot.responseStatus;
    slot.isResponseFaultHidden = by == Actor::Setup;
    if (slot.node)
        receiver::setAnswers(*slot.node, delay, status);
    return {};
}

void Fleet::wipeIfNoVolume(NodeSlot& slot)
{
    if (slot.spec->hasVolume)
        return;
    slot.hasData = false;
    m_world.wipeDisk(slot.spec->name);
    record(slot, kind::nodeWiped, Actor::Lab, {{"no_volume", true}});
}

Status Fleet::skew(const std::string& node, Duration offset, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    if (m_world.programs() != nullptr && hasRealBinary((*found)->spec->kind))
        return fail(ErrorKind::Unsupported, node + " is a real program and has the clock of this machine");
    m_world.setSkew(node, offset);
    (*found)->skew = offset;
    record(**found, kind::nodeSkewed, by, {{"by_seconds", seconds(offset)}});
    return {};
}

Status Fleet::kill(const std::string& node, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    if (!slot.node)
        return std::unexpected(fleet_detail::refusal(node, slot.state, "killed"));
    crash(slot, by, {});
    return {};
}

void Fleet::crash(NodeSlot& slot, Actor by, Fields extraFields)
{
    slot.destroyTimer.stop();
    slot.launchTimer.stop();
    slot.afterStop = {};
    destroyNode(slot, true);
    setState(slot, NodeState::Killed, by);
    record(slot, kind::nodeKilled, by, std::move(extraFields));
}

void Fleet::destroyNode(NodeSlot& slot, bool killed)
{
    slot.node.reset();
    m_world.powerOff(slot.spec->name, killed);
    if (m_world.isPaused(slot.spec->name))
        m_world.resume(slot.spec->name);
    m_onNodeDestroyed(slot.spec->name);
}

Status Fleet::pause(const std::string& node, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    if (!slot.node || slot.state == NodeState::Paused)
        return std::unexpected(fleet_detail::refusal(node, slot.state, "paused"));
    slot.stateBeforePause = slot.state;
    m_world.pause(node);
    setState(slot, NodeState::Paused, by);
    record(slot, kind::nodePaused, by);
    return {};
}

Status Fleet::resume(const std::string& node, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    if (slot.state != NodeState::Paused)
        return std::unexpected(fleet_detail::refusal(node, slot.state, "resumed"));
    setState(slot, slot.stateBeforePause, by);
    record(slot, kind::nodeResumed, by);
    m_world.resume(node);
    return {};
}

Status Fleet::wipe(const std::string& node, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    if (slot.node && slot.state != NodeState::Stopping)
        return std::unexpected(fleet_detail::refusal(node, slot.state, "wiped; stop it first"));
    if (const auto* other = findRunningDiskSharer(slot))
        return fail(ErrorKind::InvalidInput,
            node + " shares its disk with " + other->spec->name + ", which is running; stop it first");
    if (slot.node) {
        slot.afterStop.wipesDisk = true;
        return {};
    }
    slot.hasData = false;
    m_world.wipeDisk(slot.spec->sharesDisk ? m_sharedDiskHostName : node);
    record(slot, kind::nodeWiped, by);
    return {};
}

Status Fleet::reload(const std::string& node, Actor /*by*/)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    if (!slot.node || slot.state == NodeState::Stopping || slot.state == NodeState::Paused)
        return std::unexpected(fleet_detail::refusal(node, slot.state, "reloaded"));
    (void)slot.node->reload();
    return {};
}

Status Fleet::configure(
    const std::string& node, const std::string& file, const std::string& path, const std::string& text, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    const auto mounted = slot.spec->files.find(file);
    if (mounted == slot.spec->files.end())
        return fail(ErrorKind::NotFound, node + " has no file “" + file + "”");
    auto whole = path.empty() ? Result<std::string>(text) : replaceValue(mounted->second, path, text);
    HALAB_TRY(whole);
    HALAB_TRY(slot.host->disk().replace(file, *whole));
    mounted->second = std::move(*whole);
    record(slot, kind::configChanged, by, {{"file", file}});
    return {};
}

Status Fleet::setFlags(const std::string& node, const FlagValues& flags, Actor by)
{
    auto found = slot(node);
    HALAB_TRY(found);
    auto& slot = **found;
    const auto arguments = withFlags(slot.spec->arguments, flags);
    HALAB_TRY(kindOf(slot.spec->kind).validateArguments(arguments));
    slot.spec->arguments = arguments;
    record(slot, kind::flagsChanged, by, {{"flags", joined(arguments, " ")}});
    return {};
}

void Fleet::markReady(const std::string& node)
{
    auto found = slot(node);
    if (!found || (*found)->state != NodeState::Starting)
        return;
    (*found)->state = NodeState::Running;
    (*found)->stateSince = m_world.now();
}

} // namespace halab::lab
