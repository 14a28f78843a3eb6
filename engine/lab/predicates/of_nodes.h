#pragma once

// Base class of predicates that are evaluated per node. They must hold for all listed nodes, for at least one if the
// list has "any", or for the number given by `exactly`.

#include "exercise/predicate.h"
#include "lab/evidence/evidence.h"

#include <string>
#include <vector>

namespace halab::lab {

class MapReader;

/// The kinds of node to which "any" expands.
using NodeKinds = std::vector<NodeKind>;

/// Resolves the roles and "any" in `at` to node names. Returns an empty list if a role is not resolved yet. Sets
/// `anyIsEnough` if `at` has "any".
std::vector<std::string> namesOf(
    const std::vector<std::string>& at, const NodeKinds& kinds, const Evidence& evidence, bool& anyIsEnough);

/// Combines results with a three-valued AND. A true result has the latest of their times. An empty list is unknown.
Finding allOf(const std::vector<Finding>& findings);
/// Combines results with a three-valued OR. A true result is the earliest true one. An empty list is unknown.
Finding anyOf(const std::vector<Finding>& findings);

class OfNodes : public Predicate {
public:
    Finding judge(const Scope& scope, Evidence& evidence) const final;
    std::vector<std::string> names() const override { return m_at; }
    std::vector<std::string> needs() const override { return m_at; }

protected:
    explicit OfNodes(NodeKinds kinds)
        : m_kinds(std::move(kinds))
    {
    }

    void readNodes(MapReader& fields, std::string_view key = "at");
    void readExactly(MapReader& fields);

    virtual Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const = 0;

private:
    NodeKinds m_kinds;
    std::vector<std::string> m_at;
    int m_exactly = -1; ///< Number of nodes for which the predicate must hold; -1 if `exactly` is not set.
};

} // namespace halab::lab
