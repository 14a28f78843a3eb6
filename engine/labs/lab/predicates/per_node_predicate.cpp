#include "lab/predicates/per_node_predicate.h"

#include "exercise/map_reader.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Combines the per-node results in `findings`. The combined result is true if exactly `wanted` of them are true, and
/// unknown if any of them is unknown. `holder` names a node on which the predicate is true. A true result stores that
/// name for use in message templates.
PredicateResult exactlyNOf(int wanted, const std::vector<PredicateResult>& findings, const std::string& holder)
{
    int trueCount = 0;
    PredicateResult out = PredicateResult::yes(zeroTime);
    for (const auto& result : findings) {
        if (result.truth == Truth::Unknown)
            return PredicateResult::unknown();
        if (result.truth == Truth::False)
            continue;
        ++trueCount;
        out.at = std::max(out.at, result.at);
    }
    if (trueCount != wanted || findings.empty())
        return PredicateResult::no();
    out.templateValues["holder"] = holder;
    return out;
}

} // namespace

std::vector<std::string> resolveNodeNames(
    const std::vector<std::string>& at, const NodeKinds& kinds, const Evidence& evidence, bool& anyIsEnough)
{
    std::vector<std::string> out;
    for (const auto& reference : at) {
        if (reference == "any") {
            anyIsEnough = true;
            for (const auto& node : evidence.exercise().nodes) {
                if (std::ranges::contains(kinds, node.kind))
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

PredicateResult allOf(const std::vector<PredicateResult>& findings)
{
    PredicateResult out = PredicateResult::yes(zeroTime);
    for (const auto& result : findings) {
        if (result.truth == Truth::False)
            return result;
        if (result.truth == Truth::Unknown)
            out.truth = Truth::Unknown;
        out.at = std::max(out.at, result.at);
        out.templateValues.insert(result.templateValues.begin(), result.templateValues.end());
    }
    return findings.empty() ? PredicateResult::unknown() : out;
}

PredicateResult anyOf(const std::vector<PredicateResult>& findings)
{
    PredicateResult out = PredicateResult::no();
    for (const auto& result : findings) {
        const bool isEarlier = result.truth == Truth::True && (out.truth != Truth::True || result.at < out.at);
        if (isEarlier || (result.truth == Truth::Unknown && out.truth == Truth::False))
            out = result;
    }
    return findings.empty() ? PredicateResult::unknown() : out;
}

void PerNodePredicate::readNodes(MapReader& fields, std::string_view key)
{
    fields.requiredStrings(key, m_nodeReferences);
}

void PerNodePredicate::readExactNodeCount(MapReader& fields) { fields.integer("exactly", m_exactNodeCount, 0, 1000); }

PredicateResult PerNodePredicate::evaluate(const EvidenceScope& scope, Evidence& evidence) const
{
    bool anyIsEnough = false;
    std::vector<PredicateResult> findings;
    std::string holder;
    for (const auto& name : resolveNodeNames(m_nodeReferences, m_kinds, evidence, anyIsEnough)) {
        findings.push_back(evaluateNode(name, scope, evidence));
        if (findings.back().truth == Truth::True)
            holder = name;
    }
    if (m_exactNodeCount >= 0)
        return exactlyNOf(m_exactNodeCount, findings, holder);
    return anyIsEnough ? anyOf(findings) : allOf(findings);
}

} // namespace halab::lab
