#pragma once

// What predicates share that read the nodes' answers: how things are says their HTTP API, since when says the trace.

#include "exercise/predicate.h"
#include "lab/evidence/evidence.h"

#include <map>
#include <optional>
#include <string>

namespace halab::lab {

class MapReader;
struct Reading;

/// An answer that is young enough, or nullptr.
const Sample* freshAnswer(const std::string& node, const std::string& path, const Scope& scope, Evidence& evidence);

/// Whether all of `wanted` are in a JSON map of labels; nullopt while a role is unknown.
std::optional<bool> hasLabels(
    const json::Value& labels, const std::map<std::string, std::string>& wanted, const Evidence& evidence);

/// The element of a list that has this value under a key, or nullptr.
const json::Value* elementWith(const json::Value& list, const char* key, const std::string& value);

inline constexpr char silencesPath[] = "/api/v2/silences";

/// Whether two Alertmanagers tell the same of a silence.
bool isSameSilence(const json::Value& one, const json::Value& other);

/// {op: ">=", value: 3}
class Comparison {
public:
    void read(MapReader& fields);
    bool holds(double number) const;

private:
    std::string m_op = "==";
    double m_value = 0;
};

/// count: {op, value}: how many of the things that it holds have to be such.
class HeldCount {
public:
    void read(MapReader& fields, Reading& reading);
    bool isAsked() const { return m_wanted.has_value(); }
    Finding judge(int count, const Sample& sample) const;

private:
    std::optional<Comparison> m_wanted;
};

} // namespace halab::lab
