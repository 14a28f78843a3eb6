#pragma once

// Event kinds for adding, removing and moving nodes, in addition to those of the host module. Each event has a `by`
// field.

namespace halab::kind {

inline constexpr char nodeAdded[] = "node.added";
inline constexpr char nodeRemoved[] = "node.removed";
inline constexpr char nodeMoved[] = "node.moved"; ///< the node moved to another machine
inline constexpr char nodeRestored[] = "node.restored"; ///< a removed node was brought back

} // namespace halab::kind
