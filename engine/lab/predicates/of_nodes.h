#pragma once

// What can be asked of a node, and so of several: it has to be true of all of them, of one where they are "any", or of
// so many as `exactly` says.

#include "exercise/predicate.h"
#include "lab/evidence/evidence.h"

#include <string>
#include <vector>

namespace halab::lab {

class MapReader;

/// Which nodes "any" stands for.
using NodeKinds = std::vector<NodeKind>;

/// The names that `at` stands for, roles resolved; empty while one is not known.
std::vector<std::string> namesOf(
    const std::vector<std::string>& at, const NodeKinds& kinds, const Evidence& evidence, bool& anyIsEnough);

/// True when all are, at the time of the last; one false is enough for false.
Finding allOf(const std::vector<Finding>& findings);
/// True as soon as one is, at the time of the first.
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
    int m_exactly = -1; ///< of how many of the nodes it has to be true; -1 = all
};

} // namespace halab::lab
