#pragma once

// Trace event kinds used by exercises, in addition to those in host/vocabulary.h.

namespace halab::kind {

/// Event kind: an exercise step has started one of its failure experiments (a round). Event fields: round, title.
inline constexpr char roundStarted[] = "round.started";

// Events of the simulated Kubernetes (nodes/kubernetes). Their reason is a Kubernetes event reason, such as
// FailedScheduling. The following are recorded on a pod.
/// Event: a pod's probe failed. Fields: probe (e.g. livenessProbe), failures (consecutive), error.
inline constexpr char probeFailed[] = "probe.failed";
/// Event: a container is being killed because a probe reached its failure threshold. Fields: probe, failures
/// (consecutive), error.
inline constexpr char containerKilling[] = "container.killing";
/// Event kind: Kubernetes delays the restart of a failed container (CrashLoopBackOff). The event field `wait` is the
/// delay in seconds.
inline constexpr char containerBackOff[] = "container.back_off";
inline constexpr char podReady[] = "pod.ready";
inline constexpr char podUnready[] = "pod.unready";
inline constexpr char podReplaced[] = "pod.replaced"; ///< The pod was deleted for a rolling update. Field: machine.
inline constexpr char podEvicted[] = "pod.evicted"; ///< Event kind: a pod was evicted. Event field: `machine`.
/// Event kind: a PodDisruptionBudget blocked a pod's eviction. Event fields: budget, needed, ready.
inline constexpr char evictionRefused[] = "eviction.refused";
/// The pod cannot be scheduled. Fields: closed (machines that are cordoned or off), taken (machines ruled out by pod
/// anti-affinity or topology spread constraints).
inline constexpr char podPending[] = "pod.pending";
/// A pod was scheduled onto a machine. Fields: machine, beside (other pods of its StatefulSet on that machine).
inline constexpr char podScheduled[] = "pod.scheduled";
/// The event that reports which traffic the NetworkPolicies allow into the pod. Fields:
/// - from: the source of the traffic
/// - open: the allowed ports, such as "TCP 9093, UDP 9094", or "-" for none
/// - surplus: true if a port is also allowed on which the pod does not listen
/// - by: the actor that caused the change
inline constexpr char podIngress[] = "pod.ingress";
// The following are recorded on the node `kubernetes`.
/// Event kind: a machine was cordoned, so no new pods are scheduled on it. Event field: `machine`.
inline constexpr char machineCordoned[] = "machine.cordoned";
/// Event recorded when a drain has removed all pods from a machine. Field: machine.
inline constexpr char machineDrained[] = "machine.drained";
/// Event kind: a machine was uncordoned, so pods can be scheduled on it again. Event field: `machine`.
inline constexpr char machineUncordoned[] = "machine.uncordoned";
/// Event that reports the status of a StatefulSet. Fields:
/// - statefulset: its name
/// - machines: the number of machines that its pods use
/// - kept_apart: true if its pods may not share a machine
/// - replicas, ready, serving, updated, pending: pod counts, where serving means actually working
inline constexpr char statefulSetStatus[] = "statefulset.status";
inline constexpr char move[] = "move"; ///< A player's command in a challenge. Has the fields of the `fault` event.
/// A try of an incident begins. Its verdict is about the state of the lab at this event.
inline constexpr char tryStarted[] = "try.started";
inline constexpr char drillStarted[] = "drill.started";
/// Event that reports the progress of a failure drill. Fields: done (number of finished runs), all (total number of
/// runs).
inline constexpr char drillProgress[] = "drill.progress";
/// The event for a finished drill. Fields: runs (the number of runs), findings (one per line; omitted if there are
/// none).
inline constexpr char drillEnded[] = "drill.ended";
/// The result of one trial, recorded just before drillEnded. Fields: title, finding (omitted if the trial passed).
inline constexpr char drillTrial[] = "drill.trial";

} // namespace halab::kind
