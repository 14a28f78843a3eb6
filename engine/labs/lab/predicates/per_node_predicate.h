#pragma once

// Base class of predicates that are evaluated per node. By default, the predicate must hold on all listed nodes. If the
// list contains "any", one node is enough. With `exactly: N`, the predicate must hold on exactly N nodes.

#include "exercise/predicate.h"
#include "lab/evidence/evidence.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

class MapReader;

/// The kinds of node that a predicate examines if its `at` key says "any" instead of naming a node.
using NodeKinds = std::vector<NodeKind>;

/// Resolves a predicate's `at` list to node names. An entry is a node name, a role that stands for a node, or "any".
/// "any" expands to all nodes of `kinds` and sets `anyIsEnough`. Returns an empty list if a role has no node yet.
std::vector<std::string> resolveNodeNames(
    const std::vector<std::string>& at, const NodeKinds& kinds, const Evidence& evidence, bool& anyIsEnough);

/// Combines results with a three-valued AND. If all are true, the combined result has the latest of their times. An
/// empty list gives an unknown result.
PredicateResult allOf(const std::vector<PredicateResult>& findings);
/// Combines results with a three-valued OR. If several are true, returns the one with the earliest time. An empty list
/// gives an unknown result.
PredicateResult anyOf(const std::vector<PredicateResult>& findings);

class PerNodePredicate : public Predicate {
public:
    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const final;
    std::vector<std::string> referencedNodes() const override { return m_nodeReferences; }
    std::vector<std::string> requiredNodes() const override { return m_nodeReferences; }

protected:
    explicit PerNodePredicate(NodeKinds kinds)
        : m_kinds(std::move(kinds))
    {
    }

    void readNodes(MapReader& fields, std::string_view key = "at");
    void readExactNodeCount(MapReader& fields);

    virtual PredicateResult evaluateNode(
        const std::string& node, const EvidenceScope& scope, Evidence& evidence) const = 0;

private:
    NodeKinds m_kinds;
    std::vector<std::string> m_nodeReferences;
    int m_exactNodeCount = -1; ///< Number of nodes for which the predicate must hold; -1 if `exactly` is not set.
};

} // namespace halab::lab
