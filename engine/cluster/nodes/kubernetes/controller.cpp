#include "cluster/nodes/kubernetes/controller.h"

#include "base/text.h"
#include "base/words.h"
#include "cluster/nodes/kubernetes/api_node.h"
#include "exercise/vocabulary.h"
#include "kubernetes/worst_case.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

namespace halab::lab::kubernetes {

namespace {

constexpr auto lookEvery = std::chrono::milliseconds{200};
constexpr auto evictEvery = std::chrono::seconds{5}; ///< kubectl drain: "will retry after 5s"
constexpr auto upgradeTakes = std::chrono::seconds{5};

} // namespace

Controller::Controller(World& world, Host& student, const Exercise& exercise, Fleet& fleet, Wires& wires)
    : m_world(world)
    , m_student(student)
    , m_exercise(exercise)
    , m_fleet(fleet)
    , m_wires(wires)
    , m_client(student)
{
}

void Controller::wake()
{
    if (!m_tick.isRunning() && api() != nullptr)
        tick();
}

const Fleet::Slot* Controller::api() const
{
    const auto node = std::ranges::find(m_exercise.nodes, NodeKind::Kubernetes, &NodeSpec::kind);
    return node == m_exercise.nodes.end() ? nullptr : m_fleet.find(node->name);
}

void Controller::tick()
{
    const auto because = m_student.trace().because(0);
    m_tick = m_student.clock().after(lookEvery, [this] { tick(); });
    takeObjects();
    if (!m_objects)
        return;
    std::erase_if(m_pods, [&](const RunningPod& pod) { return m_fleet.find(pod.name) == nullptr; });
    for (RunningPod& pod : m_pods) {
        pod.machine = m_fleet.find(pod.name)->spec->machine;
        look(pod);
    }
    enforce(Actor::Kubernetes);
    if (m_fleet.isUp(m_apiName)) {
        for (const StatefulSet& set : m_objects->sets)
            update(set);
        for (RunningPod& pod : m_pods)
            if (pod.phase == Phase::Pending)
                place(pod);
        for (Drain& drain : m_drains)
            proceed(drain);
        const auto upgrade = std::ranges::find(m_drains, true, &Drain::isUpgrade);
        if (upgrade != m_drains.end() && upgrade->isOver && upgrade->next <= m_world.now())
            (void)uncordon(std::string(upgrade->machine));
    }
    for (const StatefulSet& set : m_objects->sets)
        report(set);
}

/// On the first apply, the pods already exist because the lab has started them.
void Controller::takeObjects()
{
    const auto* slot = api();
    const auto applied = slot != nullptr ? appliedBy(slot->node.get()) : nullptr;
    if (!applied || applied == m_objects)
        return;
    const bool isFirst = std::exchange(m_objects, applied) == nullptr;
    m_apiName = slot->spec->name;
    std::erase_if(m_pods, [&](const RunningPod& pod) { return !m_objects->names.contains("StatefulSet/" + pod.set); });
    for (const StatefulSet& set : m_objects->sets) {
        for (int i = 0; i < set.replicas; ++i) {
            if (podNamed(set.podName(i)) != nullptr || m_fleet.find(set.podName(i)) == nullptr)
                continue;
            auto& pod = m_pods.emplace_back();
            pod.name = set.podName(i);
            pod.set = set.name;
            pod.spec = set.pod;
        }
    }
    for (RunningPod& pod : m_pods)
        pod.obstacle.clear(); // so that it is reported again if it persists
    m_reported.clear();
    readPolicies(isFirst && !m_exercise.setup.empty() ? Actor::Setup : Actor::Kubernetes);
}

const Controller::RunningPod* Controller::podNamed(const std::string& name) const
{
    const auto found = std::ranges::find(m_pods, name, &RunningPod::name);
    return found == m_pods.end() ? nullptr : &*found;
}

const StatefulSet& Controller::setOf(const RunningPod& pod) const
{
    return *std::ranges::find(m_objects->sets, pod.set, &StatefulSet::name);
}

k8s::ClusterState Controller::clusterState() const
{
    k8s::ClusterState cluster;
    for (const auto& machine : machines())
        cluster.addNode(machine).isCordoned = isCordoned(machine) || m_fleet.isOff(machine);
    for (const RunningPod& pod : m_pods)
        if (pod.phase != Phase::Pending)
            cluster.pods.push_back(pod.toModel());
    return cluster;
}

std::vector<std::string> Controller::machines() const
{
    std::vector<std::string> out;
    out.reserve(m_exercise.site.machines.size());
    for (const MachineSpec& machine : m_exercise.site.machines)
        out.push_back(machine.name);
    return out;
}

EventId Controller::tell(
    const std::string& node, std::string_view kind, std::string_view reason, Fields fields, const std::string& words)
{
    m_world.host(m_apiName)->trace().log("info", node == m_apiName ? "" : node, words);
    return m_world.host(node)->trace().record(kind, std::move(fields), reason);
}

void Controller::remove(RunningPod& pod, std::string_view reason)
{
    const bool isEvicted = reason == "Evicted";
    const auto because = m_student.trace().because(tell(pod.name, isEvicted ? kind::podEvicted : kind::podReplaced,
        reason, {{"machine", pod.machine}}, isEvicted ? "evicting pod" : "deleting pod for an update"));
    pod.phase = Phase::Terminating;
    pod.obstacle.clear();
    terminate(pod);
}

/// Updates pods from the largest ordinal down, each only after the previous one is ready. Disruption budgets do not
/// apply. See kubernetes.io/docs/concepts/workloads/controllers/statefulset/#rolling-updates.
void Controller::update(const StatefulSet& set)
{
    for (RunningPod& pod : std::views::reverse(m_pods)) {
        if (pod.set != set.name)
            continue;
        if (pod.spec != set.pod && pod.phase == Phase::Pending)
            pod.spec = set.pod;
        else if (pod.spec != set.pod && pod.phase == Phase::Placed)
            remove(pod, "RollingUpdate");
        if (!pod.isReady)
            return;
    }
}

void Controller::place(RunningPod& pod)
{
    const auto all = machines();
    const auto cluster = clusterState();
    const auto model = pod.toModel();
    std::vector<std::string> fitting, closed, taken;
    for (const auto& machine : all)
        (cluster.nodes.at(machine).isCordoned         ? closed
                : cluster.canSchedule(model, machine) ? fitting
                                                      : taken)
            .push_back(machine);
    if (fitting.empty()) {
        const auto words = "0/" + std::to_string(all.size()) +
            " nodes are available: " + std::to_string(closed.size()) + " node(s) were unschedulable, " +
            std::to_string(taken.size()) +
            " node(s) didn't match pod anti-affinity rules or topology spread constraints";
        if (std::exchange(pod.obstacle, words) != words)
            tell(pod.name, kind::podPending, "FailedScheduling", {{"closed", joined(closed)}, {"taken", joined(taken)}},
                words);
        return;
    }
    pod.machine = std::ranges::min(fitting, {}, [&](const std::string& one) {
        // By default, the scheduler also spreads the replicas of a workload.
        return cluster.countAvoidedPods(model, one) + std::ranges::count_if(m_pods, [&](const RunningPod& other) {
            return other.phase != Phase::Pending && other.machine == one && other.spec.labels == pod.spec.labels;
        });
    });
    pod.phase = Phase::Placed;
    pod.obstacle.clear();
    std::vector<std::string> beside;
    for (const RunningPod& other : m_pods)
        if (&other != &pod && other.set == pod.set && other.machine == pod.machine)
            beside.push_back(other.name);
    const auto because = m_student.trace().because(tell(pod.name, kind::podScheduled, "Scheduled",
        {{"machine", pod.machine}, {"beside", joined(beside)}}, "Successfully assigned to " + pod.machine));
    m_fleet.place(pod.name, pod.machine);
    // a failure shows up as an event and in the node's state
    (void)m_fleet.restartElsewhere(pod.name, Actor::Kubernetes);
}

Status Controller::canChange(const std::string& machine) const
{
    if (!m_objects || !m_fleet.isUp(m_apiName))
        return fail(ErrorKind::InvalidInput, "this needs a running node of the kind kubernetes");
    return m_exercise.site.has(false, machine);
}

Status Controller::drain(const std::string& machine, bool isUpgrade)
{
    HALAB_TRY(canChange(machine));
    auto found = std::ranges::find(m_drains, machine, &Drain::machine);
    if (found == m_drains.end())
        found = m_drains.insert(found, {.machine = machine});
    found->isUpgrade = isUpgrade;
    return {};
}

Status Controller::uncordon(const std::string& machine)
{
    HALAB_TRY(canChange(machine));
    if (std::erase_if(m_drains, [&](const Drain& drain) { return drain.machine == machine; }) == 0)
        return fail(ErrorKind::InvalidInput, machine + " is not cordoned");
    for (RunningPod& pod : m_pods)
        if (pod.machine == machine)
            pod.obstacle.clear();
    tell(m_apiName, kind::machineUncordoned, "NodeSchedulable", {{"machine", machine}}, machine + " uncordoned");
    return {};
}

bool Controller::isCordoned(const std::string& machine) const
{
    const auto found = std::ranges::find(m_drains, machine, &Drain::machine);
    return found != m_drains.end() && (found->hasBegun || !found->isUpgrade);
}

bool Controller::isPending(const std::string& node) const
{
    const auto* pod = podNamed(node);
    return pod != nullptr && pod->phase == Phase::Pending;
}

/// kubernetes.io/docs/tasks/administer-cluster/safely-drain-node
void Controller::proceed(Drain& drain)
{
    const Fields fields{{"machine", drain.machine}};
    const bool waits = drain.isUpgrade && &*std::ranges::find(m_drains, true, &Drain::isUpgrade) != &drain;
    if (drain.isOver || (waits && !drain.hasBegun))
        return;
    if (!std::exchange(drain.hasBegun, true))
        tell(m_apiName, kind::machineCordoned, "NodeNotSchedulable", fields, drain.machine + " cordoned");
    if (std::ranges::count(m_pods, drain.machine, &RunningPod::machine) == 0) {
        drain.isOver = true;
        drain.next = m_world.now() + upgradeTakes;
        tell(m_apiName, kind::machineDrained, "Drained", fields, drain.machine + " drained");
    } else if (drain.next <= m_world.now()) {
        drain.next = m_world.now() + evictEvery;
        for (RunningPod& pod : m_pods)
            if (pod.machine == drain.machine && pod.phase == Phase::Placed)
                evict(pod);
    }
}

void Controller::evict(RunningPod& pod)
{
    std::vector<k8s::Pod> pods;
    std::ranges::transform(m_pods, std::back_inserter(pods), &RunningPod::toModel);
    const auto [isAllowed, budgets, desired, healthy] = k8s::decideEviction(pod.toModel(), pods, m_objects->budgets);
    if (isAllowed)
        return remove(pod, "Evicted");
    Fields fields{{"budget", joined(budgets, ", ", &k8s::Budget::name)}};
    std::string words = budgets.size() > 1
        ? "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
        : "Cannot evict pod as it would violate the pod's disruption budget.";
    if (desired) {
        fields.insert(fields.end(), {{"needed", std::int64_t{*desired}}, {"ready", std::int64_t{healthy}}});
        words += " It needs " + std::to_string(*desired) + " healthy pods and has " + std::to_string(healthy) + ".";
    }
    if (std::exchange(pod.obstacle, words) != words)
        tell(pod.name, kind::evictionRefused, "DisruptionBudget", std::move(fields), words + " Will retry after 5s.");
}

void Controller::report(const StatefulSet& set)
{
    std::int64_t ready = 0, serving = 0, updated = 0, pending = 0;
    std::set<std::string> used;
    bool isKeptApart = true;
    for (const RunningPod& pod : m_pods) {
        if (pod.set != set.name)
            continue;
        ready += pod.isReady ? 1 : 0;
        serving += m_fleet.find(pod.name)->state == NodeState::Running ? 1 : 0;
        updated += pod.spec == set.pod && pod.phase == Phase::Placed ? 1 : 0;
        pending += pod.phase == Phase::Pending ? 1 : 0;
        used.insert(pod.machine);
        const Pod twin{.name = set.podName(pod.name == set.podName(0) ? 1 : 0), .spec = pod.spec, .machine = {}};
        isKeptApart = isKeptApart && !k8s::canShareNode({twin.toModel(), pod.toModel()});
    }
    used.erase("");
    const Fields now{{"statefulset", set.name}, {"replicas", std::int64_t{set.replicas}}, {"ready", ready},
        {"serving", serving}, {"updated", updated}, {"pending", pending},
        {"machines", static_cast<std::int64_t>(used.size())}, {"kept_apart", isKeptApart}};
    if (std::exchange(m_reported[set.name], now) != now)
        m_world.host(m_apiName)->trace().record(kind::statefulSetStatus, now);
}

void Controller::describe(NodeView& view) const
{
    const auto say = [&](std::string text) {
        view.badge = std::move(text);
        view.badgeKind = "pending";
    };
    if (view.name == m_apiName && view.state == NodeState::Running) {
        view.stateText = filled(Words::tr("%1 of %2 pods ready"),
            {std::to_string(std::ranges::count(m_pods, true, &RunningPod::isReady)), std::to_string(m_pods.size())});
        const auto isBusy = [](const Drain& drain) { return drain.hasBegun && !drain.isOver; };
        if (const auto drain = std::ranges::find_if(m_drains, isBusy); drain != m_drains.end())
            say(filled(Words::tr("drains %1"), {drain->machine}));
        else if (std::ranges::any_of(m_pods, [&](const RunningPod& pod) { return pod.spec != setOf(pod).pod; }))
            say(Words::tr("rolling update"));
    }
    const auto* pod = podNamed(view.name);
    if (pod == nullptr || m_fleet.isOff(pod->machine))
        return;
    const auto& probes = pod->container.probes;
    const auto which = pod->container.hasStartedUp ? Liveness : Startup;
    if (pod->phase == Phase::Pending) {
        view.stateText = Words::tr("Pending: no machine");
    } else if (pod->restartAt) {
        const auto left = std::chrono::ceil<std::chrono::seconds>(*pod->restartAt - m_world.now()).count();
        view.stateText = filled(Words::tr("back-off, %1 s left"), {std::to_string(std::max<std::int64_t>(left, 0))});
    } else if (probes.at(which).failures > 0) {
        say(filled(which == Startup ? Words::tr("startup failed %1/%2") : Words::tr("liveness failed %1/%2"),
            {std::to_string(probes.at(which).failures),
                std::to_string(probeOf(*pod, which)->timing.failureThreshold)}));
    } else if (!pod->obstacle.empty()) {
        say(Words::tr("eviction refused"));
    }
}

} // namespace halab::lab::kubernetes
