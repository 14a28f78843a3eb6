#pragma once

// Helpers for predicates that read the nodes' API responses. The HTTP API gives the current state, and the trace gives
// the time at which it began.

#include "exercise/predicate.h"
#include "lab/evidence/evidence.h"

#include <functional>
#include <map>
#include <optional>
#include <string>

namespace halab::lab {

class MapReader;
struct Reading;

/// Returns the node's latest response for `path` if it has status 200 and was requested at or after `scope.notBefore`;
/// otherwise nullptr.
const ApiResponse* freshResponse(
    const std::string& node, const std::string& path, const EvidenceScope& scope, Evidence& evidence);

/// Returns whether `holds` accepts the response of each node in an `equal_on` list. Returns std::nullopt if one of them
/// has not responded yet.
std::optional<bool> holdsOnOtherNodes(const std::vector<std::string>& nodes, const std::string& path,
    const EvidenceScope& scope, Evidence& evidence, const std::function<bool(const json::Value&)>& holds);

/// Returns whether the JSON map `labels` contains all of `wanted`. A wanted value may refer to a node by its role, such
/// as the first Alertmanager. Returns std::nullopt if that node is not known yet.
std::optional<bool> hasLabels(
    const json::Value& labels, const std::map<std::string, std::string>& wanted, const Evidence& evidence);

/// Returns the first element of the JSON array `list` whose `key` equals `value`, or nullptr.
const json::Value* findElementWith(const json::Value& list, const char* key, const std::string& value);

inline constexpr char silencesPath[] = "/api/v2/silences";

/// Returns true if the JSON array `silences` has an identical copy of `silence`.
bool containsSilence(const json::Value& silences, const json::Value& silence);

/// A comparison with a constant, written as {op: ">=", value: 3}.
class NumericComparison {
public:
    void read(MapReader& fields);
    bool holds(double number) const;

private:
    std::string m_op = "==";
    double m_value = 0;
};

/// The optional `count: {op, value}` of a predicate: how many matching alerts or silences a node must have.
class CountCondition {
public:
    void read(MapReader& fields, Reading& reading);
    bool isSet() const { return m_comparison.has_value(); }
    PredicateResult evaluate(int count, const ApiResponse& response) const;

private:
    std::optional<NumericComparison> m_comparison;
};

} // namespace halab::lab
