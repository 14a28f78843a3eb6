#pragma once

// Kinds of events of an exercise, beside those of host/vocabulary.h.

namespace halab::kind {

inline constexpr char roundStarted[] = "round.started"; ///< round, title

// The model of Kubernetes (nodes/kubernetes). The reason of each is a word of Kubernetes, such as FailedScheduling.
// At a pod:
inline constexpr char probeFailed[] = "probe.failed"; ///< probe (livenessProbe …), failures (in a row), error
inline constexpr char containerKilling[] = "container.killing"; ///< the same, of the last one that it may fail
inline constexpr char containerBackOff[] = "container.back_off"; ///< wait
inline constexpr char podReady[] = "pod.ready";
inline constexpr char podUnready[] = "pod.unready";
inline constexpr char podReplaced[] = "pod.replaced"; ///< deleted for a rolling update: machine
inline constexpr char podEvicted[] = "pod.evicted"; ///< machine
inline constexpr char evictionRefused[] = "eviction.refused"; ///< budget; needed, ready
inline constexpr char podPending[] = "pod.pending"; ///< closed (machines that are cordoned or off), taken (the others)
inline constexpr char podScheduled[] = "pod.scheduled"; ///< machine, beside (its StatefulSet's other pods there)
inline constexpr char podIngress[] = "pod.ingress"; ///< from, open ("TCP 9093, UDP 9094"; "-" = nothing), by
// At the node `kubernetes`:
inline constexpr char machineCordoned[] = "machine.cordoned"; ///< machine
inline constexpr char machineDrained[] = "machine.drained"; ///< machine
inline constexpr char machineUncordoned[] = "machine.uncordoned"; ///< machine
/// statefulset, and numbers of its pods: replicas, ready, serving (really), updated, pending; machines, kept_apart
inline constexpr char statefulSetStatus[] = "statefulset.status";
inline constexpr char move[] = "move"; ///< a command in a challenge, with the fields of the event `fault`
inline constexpr char drillStarted[] = "drill.started";
inline constexpr char drillProgress[] = "drill.progress"; ///< done, all (runs)
inline constexpr char drillEnded[] = "drill.ended"; ///< runs; findings (one a line), if it has any

} // namespace halab::kind
