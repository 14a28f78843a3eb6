#pragma once

// What checks may look at: the trace, the answers of the nodes' public HTTP APIs, and which
// nodes run. A session provides it; tests provide it with what they like.

#include "base/json.h"
#include "base/time.h"
#include "exercise/api_response.h"
#include "exercise/exercise.h"
#include "exercise/lint_finding.h"
#include "lab/evidence/event_log.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::lab {

class Evidence {
public:
    virtual ~Evidence() = default;

    virtual Time now() const = 0;
    virtual const Exercise& exercise() const = 0;
    virtual std::uint64_t seed() const = 0;
    virtual const EventLog& events() const = 0;
    virtual NodeState state(const std::string& node) const = 0;
    /// The newest answer to GET `path` (with its query), or nullptr; asking for it keeps it coming.
    virtual const ApiResponse* sample(const std::string& node, const std::string& path) = 0;
    /// The longest it may take until an answer shows what the trace knows already.
    virtual Duration delay() const = 0;
    /// For how long since then, all in all, what was due had to wait for this machine.
    virtual Duration late(Time /*since*/) const { return {}; }
    /// Whether a member of a cluster ("127.90.0.3:9094") is none of the lab's: a real program that joined.
    virtual bool isGuest(const std::string& /*address*/) const { return false; }
    /// What the linter says about the nodes as they are now; nullptr where there is none.
    virtual const std::vector<LintFinding>* linted() { return nullptr; }
    /// By which time runs.
    virtual double speed() const { return 1; }
    /// Whether the nodes tell of events of this kind, so that none means that it did not happen.
    virtual bool tells(std::string_view /*kind*/) const { return true; }
    /// Returns true if the nodes use real sockets, so that they also reach each other at their published ports.
    virtual bool hasSockets() const { return false; }
    /// What a role stands for now.
    virtual std::optional<std::string> role(const std::string& name) const = 0;
};

/// The same of the real programs, which keep to themselves what neither their APIs nor their logs say.
bool isToldByPrograms(std::string_view kind);

/// Replaces {{variables}}, {{roles}} and {{role.web}} ("prometheus-2:9090"); what stands for
/// nothing yet makes the whole unknown.
std::optional<std::string> resolveName(const std::string& text, const Evidence& evidence);

/// The same for a value (of a label, an answer), in which "first" and "second" are words and no places.
std::optional<std::string> resolveValue(const std::string& text, const Evidence& evidence);

/// Whether `reference` (a name, a role, "any") stands for this node.
bool isNamed(const std::string& node, const std::string& reference, const Evidence& evidence);
/// The same when an event happened. The stop of the elected server remains that when another one is elected.
bool wasNamed(const std::string& node, const std::string& reference, const Event& when, const Evidence& evidence);

/// Whether an event fits a pattern. Unresolved roles fit nothing.
bool fits(const Event& event, const EventPattern& pattern, const Evidence& evidence);

/// The first event from `since` on that fits as an anchor. One on a stop takes a kill as well: to everybody else it
/// looks the same. One on a kill takes no stop, which says goodbye.
const Event* firstFit(const EventPattern& pattern, EventId since, const Evidence& evidence);

/// Whether the alert labels of an event (fields labels, alertname, instance, instances, group) hold `name`=`value`.
/// The event of a silence carries each label that its matchers select.
bool carriesLabel(const Event& event, const std::string& name, const std::string& value);

} // namespace halab::lab
