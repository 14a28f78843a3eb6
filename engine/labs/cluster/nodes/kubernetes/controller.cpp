#include "cluster/nodes/kubernetes/controller.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/kubernetes/api_node.h"
#include "exercise/vocabulary.h"
#include "kubernetes/worst_case.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

namespace halab::lab::kubernetes {

namespace {

constexpr auto tickInterval = std::chrono::milliseconds{200};
/// The delay before a rejected pod eviction is retried. Matches `kubectl drain`, which prints "will retry after 5s".
constexpr auto evictionRetryInterval = std::chrono::seconds{5};
constexpr auto upgradeDuration = std::chrono::seconds{5};

} // namespace

ClusterController::ClusterController(
    World& world, Host& student, const Exercise& exercise, Fleet& fleet, LinkFaultController& linkController)
    : m_world(world)
    , m_studentHost(student)
    , m_exercise(exercise)
    , m_fleet(fleet)
    , m_linkController(linkController)
    , m_client(student)
{
}

void ClusterController::startIfNeeded()
{
    if (!m_tickTimer.isRunning() && apiNodeSlot() != nullptr)
        tick();
}

const Fleet::NodeSlot* ClusterController::apiNodeSlot() const
{
    const auto node = std::ranges::find(m_exercise.nodes, NodeKind::Kubernetes, &NodeSpec::kind);
    return node == m_exercise.nodes.end() ? nullptr : m_fleet.find(node->name);
}

void ClusterController::tick()
{
    const auto causeScope = m_studentHost.trace().because(0);
    m_tickTimer = m_studentHost.clock().after(tickInterval, [this] { tick(); });
    syncAppliedObjects();
    if (!m_objects)
        return;
    std::erase_if(m_pods, [&](const ManagedPod& pod) { return m_fleet.find(pod.name) == nullptr; });
    for (ManagedPod& pod : m_pods) {
        pod.machine = m_fleet.find(pod.name)->spec->machine;
        syncPod(pod);
    }
    enforceNetworkPolicies(Actor::Kubernetes);
    if (m_fleet.isUp(m_apiNodeName)) {
        for (const StatefulSet& set : m_objects->statefulSets)
            advanceRollingUpdate(set);
        for (ManagedPod& pod : m_pods)
            if (pod.phase == Phase::Pending)
                schedulePod(pod);
        for (Drain& drain : m_drains)
            advanceDrain(drain);
        const auto upgrade = std::ranges::find(m_drains, true, &Drain::isUpgrade);
        if (upgrade != m_drains.end() && upgrade->isComplete && upgrade->nextActionAt <= m_world.now())
            (void)uncordon(std::string(upgrade->machine));
    }
    for (const StatefulSet& set : m_objects->statefulSets)
        recordStatusIfChanged(set);
}

/// Updates the managed pods and network policies from the most recently applied manifests. On the first apply, the pods
/// already exist because the lab has started them.
void ClusterController::syncAppliedObjects()
{
    const auto* slot = apiNodeSlot();
    const auto applied = slot != nullptr ? appliedObjectsOf(slot->node.get()) : nullptr;
    if (!applied || applied == m_objects)
        return;
    const bool isFirst = std::exchange(m_objects, applied) == nullptr;
    m_apiNodeName = slot->spec->name;
    std::erase_if(m_pods,
        [&](const ManagedPod& pod) { return !m_objects->names.contains("StatefulSet/" + pod.statefulSetName); });
    for (const StatefulSet& set : m_objects->statefulSets) {
        for (int i = 0; i < set.replicas; ++i) {
            if (podNamed(set.podName(i)) != nullptr || m_fleet.find(set.podName(i)) == nullptr)
                continue;
            auto& pod = m_pods.emplace_back();
            pod.name = set.podName(i);
            pod.statefulSetName = set.name;
            pod.spec = set.podTemplate;
        }
    }
    for (ManagedPod& pod : m_pods)
        pod.blockedReason.clear(); // so that a pod that is still blocked is reported again
    m_reportedStatus.clear();
    evaluateNetworkPolicies(isFirst && !m_exercise.setup.empty() ? Actor::Setup : Actor::Kubernetes);
}

const ClusterController::ManagedPod* ClusterController::podNamed(const std::string& name) const
{
    const auto found = std::ranges::find(m_pods, name, &ManagedPod::name);
    return found == m_pods.end() ? nullptr : &*found;
}

const StatefulSet& ClusterController::statefulSetOf(const ManagedPod& pod) const
{
    return *std::ranges::find(m_objects->statefulSets, pod.statefulSetName, &StatefulSet::name);
}

k8s::ClusterState ClusterController::clusterState() const
{
    k8s::ClusterState cluster;
    for (const MachineSpec& machine : m_exercise.site.machines)
        cluster.addNode(machine.name).isCordoned = isCordoned(machine.name) || m_fleet.isOff(machine.name);
    for (const ManagedPod& pod : m_pods)
        if (pod.phase != Phase::Pending)
            cluster.pods.push_back(pod.toModel());
    return cluster;
}

EventId ClusterController::recordAndLog(
    const std::string& node, std::string_view kind, std::string_view reason, Fields fields, const std::string& message)
{
    m_world.host(m_apiNodeName)->trace().log("info", node == m_apiNodeName ? "" : node, message);
    return m_world.host(node)->trace().record(kind, std::move(fields), reason);
}

void ClusterController::deletePod(ManagedPod& pod, std::string_view reason)
{
    const bool isEvicted = reason == "Evicted";
    const auto causeScope =
        m_studentHost.trace().because(recordAndLog(pod.name, isEvicted ? kind::podEvicted : kind::podReplaced, reason,
            {{"machine", pod.machine}}, isEvicted ? "evicting pod" : "deleting pod for an update"));
    pod.phase = Phase::Terminating;
    pod.blockedReason.clear();
    terminate(pod);
}

/// Updates pods from the largest ordinal down, each only after the previous one is ready. Disruption budgets do not
/// apply. See kubernetes.io/docs/concepts/workloads/controllers/statefulset/#rolling-updates.
void ClusterController::advanceRollingUpdate(const StatefulSet& set)
{
    for (ManagedPod& pod : std::views::reverse(m_pods)) {
        if (pod.statefulSetName != set.name)
            continue;
        if (pod.spec != set.podTemplate && pod.phase == Phase::Pending)
            pod.spec = set.podTemplate;
        else if (pod.spec != set.podTemplate && pod.phase == Phase::Scheduled)
            deletePod(pod, "RollingUpdate");
        if (!pod.isReady)
            return;
    }
}

void ClusterController::schedulePod(ManagedPod& pod)
{
    const auto cluster = clusterState();
    const auto model = pod.toModel();
    std::vector<std::string> feasible, cordoned, conflicting;
    for (const MachineSpec& machine : m_exercise.site.machines)
        (cluster.nodes.at(machine.name).isCordoned         ? cordoned
                : cluster.canSchedule(model, machine.name) ? feasible
                                                           : conflicting)
            .push_back(machine.name);
    if (feasible.empty()) {
        const auto message = "0/" + std::to_string(m_exercise.site.machines.size()) +
            " nodes are available: " + std::to_string(cordoned.size()) + " node(s) were unschedulable, " +
            std::to_string(conflicting.size()) +
            " node(s) didn't match pod anti-affinity rules or topology spread constraints";
        if (std::exchange(pod.blockedReason, message) != message)
            recordAndLog(pod.name, kind::podPending, "FailedScheduling",
                {{"closed", joined(cordoned)}, {"taken", joined(conflicting)}}, message);
        return;
    }
    pod.machine = std::ranges::min(feasible, {}, [&](const std::string& machine) {
        // By default, the scheduler also spreads the replicas of a workload.
        return cluster.countAvoidedPods(model, machine) + std::ranges::count_if(m_pods, [&](const ManagedPod& other) {
            return other.phase != Phase::Pending && other.machine == machine && other.spec.labels == pod.spec.labels;
        });
    });
    pod.phase = Phase::Scheduled;
    pod.blockedReason.clear();
    std::vector<std::string> colocated;
    for (const ManagedPod& other : m_pods)
        if (&other != &pod && other.statefulSetName == pod.statefulSetName && other.machine == pod.machine)
            colocated.push_back(other.name);
    const auto causeScope = m_studentHost.trace().because(recordAndLog(pod.name, kind::podScheduled, "Scheduled",
        {{"machine", pod.machine}, {"beside", joined(colocated)}}, "Successfully assigned to " + pod.machine));
    m_fleet.assignMachine(pod.name, pod.machine);
    // a failure shows up as an event and in the node's state
    (void)m_fleet.restartWithNewAddress(pod.name, Actor::Kubernetes);
}

Status ClusterController::checkMachineManageable(const std::string& machine) const
{
    if (!m_objects || !m_fleet.isUp(m_apiNodeName))
        return fail(ErrorKind::InvalidInput, "this needs a running node of the kind kubernetes");
    return m_exercise.site.has(false, machine);
}

Status ClusterController::deletePodNamed(const std::string& name)
{
    const auto pod = std::ranges::find(m_pods, name, &ManagedPod::name);
    if (pod == m_pods.end() || pod->phase != Phase::Scheduled)
        return fail(ErrorKind::InvalidInput, name + " is not a scheduled pod");
    if (!m_fleet.isUp(m_apiNodeName))
        return fail(ErrorKind::InvalidInput, "this needs a running node of the kind kubernetes");
    pod->phase = Phase::Terminating;
    pod->blockedReason.clear();
    terminate(*pod);
    return {};
}

Status ClusterController::drain(const std::string& machine, bool isUpgrade)
{
    HALAB_TRY(checkMachineManageable(machine));
    auto found = std::ranges::find(m_drains, machine, &Drain::machine);
    if (found == m_drains.end())
        found = m_drains.insert(found, {.machine = machine});
    found->isUpgrade = isUpgrade;
    return {};
}

Status ClusterController::uncordon(const std::string& machine)
{
    HALAB_TRY(checkMachineManageable(machine));
    if (std::erase_if(m_drains, [&](const Drain& drain) { return drain.machine == machine; }) == 0)
        return fail(ErrorKind::InvalidInput, machine + " is not cordoned");
    for (ManagedPod& pod : m_pods)
        if (pod.machine == machine)
            pod.blockedReason.clear();
    recordAndLog(
        m_apiNodeName, kind::machineUncordoned, "NodeSchedulable", {{"machine", machine}}, machine + " uncordoned");
    return {};
}

bool ClusterController::isCordoned(const std::string& machine) const
{
    const auto found = std::ranges::find(m_drains, machine, &Drain::machine);
    return found != m_drains.end() && (found->hasBegun || !found->isUpgrade);
}

bool ClusterController::isPending(const std::string& node) const
{
    const auto* pod = podNamed(node);
    return pod != nullptr && pod->phase == Phase::Pending;
}

/// Performs the next step of draining a machine. See kubernetes.io/docs/tasks/administer-cluster/safely-drain-node.
void ClusterController::advanceDrain(Drain& drain)
{
    const Fields fields{{"machine", drain.machine}};
    const bool waits = drain.isUpgrade && &*std::ranges::find(m_drains, true, &Drain::isUpgrade) != &drain;
    if (drain.isComplete || (waits && !drain.hasBegun))
        return;
    if (!std::exchange(drain.hasBegun, true))
        recordAndLog(m_apiNodeName, kind::machineCordoned, "NodeNotSchedulable", fields, drain.machine + " cordoned");
    if (!std::ranges::contains(m_pods, drain.machine, &ManagedPod::machine)) {
        drain.isComplete = true;
        drain.nextActionAt = m_world.now() + upgradeDuration;
        recordAndLog(m_apiNodeName, kind::machineDrained, "Drained", fields, drain.machine + " drained");
    } else if (drain.nextActionAt <= m_world.now()) {
        drain.nextActionAt = m_world.now() + evictionRetryInterval;
        for (ManagedPod& pod : m_pods)
            if (pod.machine == drain.machine && pod.phase == Phase::Scheduled)
                tryEvict(pod);
    }
}

void ClusterController::tryEvict(ManagedPod& pod)
{
    std::vector<k8s::Pod> pods;
    std::ranges::transform(m_pods, std::back_inserter(pods), &ManagedPod::toModel);
    const auto [isAllowed, budgets, desired, healthy] = k8s::decideEviction(pod.toModel(), pods, m_objects->budgets);
    if (isAllowed)
        return deletePod(pod, "Evicted");
    Fields fields{{"budget", joined(budgets, ", ", &k8s::PodDisruptionBudget::name)}};
    std::string message = budgets.size() > 1
        ? "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
        : "Cannot evict pod as it would violate the pod's disruption budget.";
    if (desired) {
        fields.insert(fields.end(), {{"needed", std::int64_t{*desired}}, {"ready", std::int64_t{healthy}}});
        message += " It needs " + std::to_string(*desired) + " healthy pods and has " + std::to_string(healthy) + ".";
    }
    if (std::exchange(pod.blockedReason, message) != message)
        recordAndLog(
            pod.name, kind::evictionRefused, "DisruptionBudget", std::move(fields), message + " Will retry after 5s.");
}

void ClusterController::recordStatusIfChanged(const StatefulSet& set)
{
    std::int64_t ready = 0, serving = 0, updated = 0, pending = 0;
    std::set<std::string> usedMachines;
    bool isKeptApart = true;
    for (const ManagedPod& pod : m_pods) {
        if (pod.statefulSetName != set.name)
            continue;
        ready += pod.isReady ? 1 : 0;
        serving += m_fleet.find(pod.name)->state == NodeState::Running ? 1 : 0;
        updated += pod.spec == set.podTemplate && pod.phase == Phase::Scheduled ? 1 : 0;
        pending += pod.phase == Phase::Pending ? 1 : 0;
        usedMachines.insert(pod.machine);
        const LabPod sibling{.name = set.podName(pod.name == set.podName(0) ? 1 : 0), .spec = pod.spec, .machine = {}};
        isKeptApart = isKeptApart && !k8s::canShareNode({sibling.toModel(), pod.toModel()});
    }
    usedMachines.erase("");
    const Fields status{{"statefulset", set.name}, {"replicas", std::int64_t{set.replicas}}, {"ready", ready},
        {"serving", serving}, {"updated", updated}, {"pending", pending},
        {"machines", static_cast<std::int64_t>(usedMachines.size())}, {"kept_apart", isKeptApart}};
    if (std::exchange(m_reportedStatus[set.name], status) != status)
        m_world.host(m_apiNodeName)->trace().record(kind::statefulSetStatus, status);
}

void ClusterController::annotateNodeView(NodeView& view) const
{
    const auto setBadge = [&](std::string text) {
        view.badge = std::move(text);
        view.badgeKind = "pending";
    };
    if (view.name == m_apiNodeName && view.state == NodeState::Running) {
        view.stateText = formatText(I18n::tr("%1 of %2 pods ready"),
            {std::to_string(std::ranges::count(m_pods, true, &ManagedPod::isReady)), std::to_string(m_pods.size())});
        const auto isBusy = [](const Drain& drain) { return drain.hasBegun && !drain.isComplete; };
        if (!m_pods.empty() && std::ranges::none_of(m_pods, &ManagedPod::isReady)) {
            view.badge = I18n::tr("no pod is ready");
            view.badgeKind = "alert";
        } else if (const auto drain = std::ranges::find_if(m_drains, isBusy); drain != m_drains.end())
            setBadge(formatText(I18n::tr("drains %1"), {drain->machine}));
        else if (std::ranges::any_of(
                     m_pods, [&](const ManagedPod& pod) { return pod.spec != statefulSetOf(pod).podTemplate; }))
            setBadge(I18n::tr("rolling update"));
    }
    const auto* pod = podNamed(view.name);
    if (pod == nullptr)
        return;
    view.pod = PodView{.statefulSet = pod->statefulSetName,
        .status = "Running",
        .isReady = pod->isReady,
        .restarts = std::max(0, pod->containerStarts - 1)};
    if (m_fleet.isOff(pod->machine)) {
        view.pod->status = "Unknown";
        return;
    }
    if (pod->phase != Phase::Scheduled)
        view.pod->status = pod->phase == Phase::Pending ? "Pending" : "Terminating";
    else if (pod->restartAt)
        view.pod->status = "CrashLoopBackOff";
    const auto& probes = pod->container.probes;
    const auto probeKind = pod->container.hasStartedUp ? Liveness : Startup;
    if (pod->phase == Phase::Pending) {
        view.stateText = I18n::tr("Pending: no machine");
    } else if (pod->restartAt) {
        const auto secondsLeft = std::chrono::ceil<std::chrono::seconds>(*pod->restartAt - m_world.now()).count();
        view.stateText =
            formatText(I18n::tr("back-off, %1 s left"), {std::to_string(std::max<std::int64_t>(secondsLeft, 0))});
    } else if (probes.at(probeKind).failures > 0) {
        setBadge(formatText(probeKind == Startup ? I18n::tr("startup failed %1/%2") : I18n::tr("liveness failed %1/%2"),
            {std::to_string(probes.at(probeKind).failures),
                std::to_string(probeOf(*pod, probeKind)->timing.failureThreshold)}));
    } else if (!pod->blockedReason.empty()) {
        setBadge(I18n::tr("eviction refused"));
    }
}

} // namespace halab::lab::kubernetes
