#pragma once

// Says what a pair of pods leaves open.

#include "lint/finding.h"
#include "pairing/draft.h"

namespace halab::pairing {

/// Returns true if the finding says that pods lack separate nodes or a disruption budget.
bool isMissingSafeguard(const lint::CheckFinding& finding);
/// Returns true if two pods of one program may run on the same node.
bool mayShareNode(const PairDraft& draft);
/// Reports each program whose pods may share a node, with the reason and the remedy.
void reportSharedNodes(PairDraft& draft);
/// Returns true if the clients of an existing Service may get any of the servers of this kind.
bool isBehindOneService(const PairDraft& draft, ServerKind kind);

} // namespace halab::pairing
