#pragma once

// Trace event kinds used by exercises, in addition to those in host/vocabulary.h.

namespace halab::kind {

inline constexpr char roundStarted[] = "round.started"; ///< Fields: round, title.

// Events of the simulated Kubernetes (nodes/kubernetes). Their reason is a Kubernetes event reason, such as
// FailedScheduling. The following are recorded on a pod.
/// Fields: probe (e.g. livenessProbe), failures (consecutive), error.
inline constexpr char probeFailed[] = "probe.failed";
/// A probe reached its failure threshold. Has the fields of probeFailed.
inline constexpr char containerKilling[] = "container.killing";
/// The restart of a container is delayed. Field: wait.
inline constexpr char containerBackOff[] = "container.back_off";
inline constexpr char podReady[] = "pod.ready";
inline constexpr char podUnready[] = "pod.unready";
inline constexpr char podReplaced[] = "pod.replaced"; ///< The pod was deleted for a rolling update. Field: machine.
inline constexpr char podEvicted[] = "pod.evicted"; ///< Field: machine.
/// A disruption budget blocked an eviction. Fields: budget, needed, ready.
inline constexpr char evictionRefused[] = "eviction.refused";
/// The pod cannot be scheduled. Fields: closed (machines that are cordoned or off), taken (machines ruled out by pod
/// anti-affinity or topology spread constraints).
inline constexpr char podPending[] = "pod.pending";
/// Fields: machine, beside (other pods of its StatefulSet on that machine).
inline constexpr char podScheduled[] = "pod.scheduled";
/// The traffic that is allowed into the pod. Fields: from, open ("TCP 9093, UDP 9094", or "-" for no port), by.
inline constexpr char podIngress[] = "pod.ingress";
// The following are recorded on the node `kubernetes`.
inline constexpr char machineCordoned[] = "machine.cordoned"; ///< Field: machine.
inline constexpr char machineDrained[] = "machine.drained"; ///< Field: machine.
inline constexpr char machineUncordoned[] = "machine.uncordoned"; ///< Field: machine.
/// Fields: statefulset, machines (how many its pods use), kept_apart (true if its pods may not share a machine), and
/// the pod counts replicas, ready, serving (actually working), updated and pending.
inline constexpr char statefulSetStatus[] = "statefulset.status";
inline constexpr char move[] = "move"; ///< A player's command in a challenge. Has the fields of the `fault` event.
inline constexpr char drillStarted[] = "drill.started";
inline constexpr char drillProgress[] = "drill.progress"; ///< Fields: done, all (numbers of runs).
inline constexpr char drillEnded[] = "drill.ended"; ///< Fields: runs and, if there are any, findings (one per line).

} // namespace halab::kind
