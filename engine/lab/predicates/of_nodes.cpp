#include "lab/predicates/of_nodes.h"

#include "exercise/map_reader.h"

#include <algorithm>

namespace halab::lab {

namespace of_nodes_detail {

/// Returns a true result if exactly `wanted` of the results are true. `holder` names a node for which the predicate
/// holds.
Finding exactly(int wanted, const std::vector<Finding>& findings, const std::string& holder)
{
    int held = 0;
    Finding out = Finding::yes(zeroTime);
    for (const auto& one : findings) {
        if (one.truth == Truth::Unknown)
            return Finding::unknown();
        if (one.truth == Truth::False)
            continue;
        ++held;
        out.at = std::max(out.at, one.at);
    }
    if (held != wanted || findings.empty())
        return Finding::no();
    out.facts["holder"] = holder;
    return out;
}

} // namespace of_nodes_detail

std::vector<std::string> namesOf(
    const std::vector<std::string>& at, const NodeKinds& kinds, const Evidence& evidence, bool& anyIsEnough)
{
    std::vector<std::string> out;
    for (const auto& reference : at) {
        if (reference == "any") {
            anyIsEnough = true;
            for (const auto& node : evidence.exercise().nodes) {
                if (std::find(kinds.begin(), kinds.end(), node.kind) != kinds.end())
                    out.push_back(node.name);
            }
            continue;
        }
        const auto name = resolveName(reference, evidence);
        if (!name)
            return {};
        out.push_back(*name);
    }
    return out;
}

Finding allOf(const std::vector<Finding>& findings)
{
    Finding out = Finding::yes(zeroTime);
    for (const auto& one : findings) {
        if (one.truth == Truth::False)
            return one;
        if (one.truth == Truth::Unknown)
            out.truth = Truth::Unknown;
        out.at = std::max(out.at, one.at);
        out.facts.insert(one.facts.begin(), one.facts.end());
    }
    return findings.empty() ? Finding::unknown() : out;
}

Finding anyOf(const std::vector<Finding>& findings)
{
    Finding out = Finding::no();
    for (const auto& one : findings) {
        const bool isEarlier = one.truth == Truth::True && (out.truth != Truth::True || one.at < out.at);
        if (isEarlier || (one.truth == Truth::Unknown && out.truth == Truth::False))
            out = one;
    }
    return findings.empty() ? Finding::unknown() : out;
}

void OfNodes::readNodes(MapReader& fields, std::string_view key)
{
    fields.required(key);
    fields.strings(key, m_at);
}

void OfNodes::readExactly(MapReader& fields) { fields.integer("exactly", m_exactly, 0, 1000); }

Finding OfNodes::judge(const Scope& scope, Evidence& evidence) const
{
    bool anyIsEnough = false;
    std::vector<Finding> findings;
    std::string holder;
    for (const auto& name : namesOf(m_at, m_kinds, evidence, anyIsEnough)) {
        findings.push_back(ofNode(name, scope, evidence));
        if (findings.back().truth == Truth::True)
            holder = name;
    }
    if (m_exactly >= 0)
        return of_nodes_detail::exactly(m_exactly, findings, holder);
    return anyIsEnough ? anyOf(findings) : allOf(findings);
}

} // namespace halab::lab
