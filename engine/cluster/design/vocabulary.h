#pragma once

// Kinds of events of a cluster whose nodes come and go, beside those of host/vocabulary.h. Each has `by`.

namespace halab::kind {

inline constexpr char nodeAdded[] = "node.added";
inline constexpr char nodeRemoved[] = "node.removed";
inline constexpr char nodeMoved[] = "node.moved"; ///< to another machine
inline constexpr char nodeRestored[] = "node.restored"; ///< after it was removed

} // namespace halab::kind
