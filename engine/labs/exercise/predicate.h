#pragma once

// The interface for conditions that an exercise checks, on past events or on current state. Each kind of predicate has
// its own file, which defines its lab.yaml keyword, fields, required nodes, evaluation and expected timing. table.cpp
// lists all kinds.

#include "base/time.h"
#include "host/trace.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

class Evidence;
class OccurrencePredicate;
struct AlertingIntervals;
struct DrillWish;
struct LintFilter;
struct Question;

enum class Truth { Unknown, False, True };

/// The result of evaluating a Predicate.
struct PredicateResult {
    Truth truth = Truth::Unknown;
    /// The time at which the predicate became true. If the event trace does not show that time, this is the time at
    /// which the result was observed.
    Time at = zeroTime;
    /// Values for {{placeholders}} in the lab's texts, such as `from` and `count`.
    std::map<std::string, std::string> templateValues;
    // The next fields are for long-running predicates. Only checks without a timer use them.
    std::string message = {}; ///< The status text that a long-running predicate supplies for its check.
    double progress = 0; ///< The progress of a long-running predicate, from 0 to 1.
    bool isFinal = false; ///< True if the predicate does not hold and further waiting cannot change that.

    static PredicateResult unknown() { return {}; }
    static PredicateResult no() { return {.truth = Truth::False, .templateValues = {}}; }
    /// Returns a false result that waiting cannot change.
    static PredicateResult never(const std::string& reason)
    {
        return {.truth = Truth::False, .templateValues = {}, .message = reason, .isFinal = true};
    }
    static PredicateResult yes(Time at) { return {.truth = Truth::True, .at = at, .templateValues = {}}; }
};

/// Limits which trace events and API responses an exercise's predicate considers. Older data is ignored.
struct EvidenceScope {
    EventId since = 0; ///< The ID of the first trace event that the evaluation considers.
    Time notBefore = zeroTime; ///< The evaluation ignores API responses that were requested before this time.
};

/// The events that can start a step's timer. Predicate::expectedWindow() is calculated relative to such an event.
enum class AnchorKind {
    TargetStops, ///< A scrape target goes down.
    TargetStarts,
    MemberStops, ///< One of two Alertmanagers leaves the cluster gracefully.
    /// One of two Alertmanagers dies. The survivor has not yet noticed the death when its notification is due.
    MemberDies,
};

/// The earliest and latest time at which a predicate should become true, relative to the event that starts the step's
/// timer.
struct ExpectedWindow {
    Duration from{}, to{};
};

/// A condition on a running lab that a check evaluates.
class Predicate {
public:
    Predicate() = default;
    virtual ~Predicate() = default;
    Predicate(const Predicate&) = delete;
    Predicate& operator=(const Predicate&) = delete;

    /// Evaluates the predicate against the current state. An OccurrencePredicate instead tests whether its event
    /// happened within `scope`.
    virtual PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const = 0;

    /// Returns true if the nodes of this run report the data needed to evaluate the predicate.
    virtual bool isObservable(const Evidence& /*evidence*/) const { return true; }

    /// Returns the node names and roles that the predicate mentions.
    virtual std::vector<std::string> referencedNodes() const { return {}; }
    /// Returns the nodes that must respond or send a message for the predicate to become true.
    virtual std::vector<std::string> requiredNodes() const { return {}; }
    /// Returns the nodes that supply the evidence for this predicate. If such a node is down, the predicate is always
    /// false, so a false result proves nothing.
    virtual std::vector<std::string> evidenceSourceNodes() const { return requiredNodes(); }
    /// Returns the nodes that must be running when this predicate has to hold throughout the exercise. Unlike
    /// requiredNodes(), the result may include nodes that a step asks the student to start.
    virtual std::vector<std::string> nodesRequiredByInvariant() const { return requiredNodes(); }
    /// Returns true if the predicate depends on data that a Prometheus has scraped.
    virtual bool needsScrape() const { return false; }
    /// Returns the time window in which the predicate should become true, or std::nullopt if that cannot be calculated.
    /// The window is relative to `anchor`, the event that starts the step's timer.
    virtual std::optional<ExpectedWindow> expectedWindow(AnchorKind anchor, const AlertingIntervals& intervals) const;

    /// Returns this predicate if it tests countable events, or nullptr if it tests state.
    virtual const OccurrencePredicate* asOccurrence() const { return nullptr; }
    /// Returns the question if the predicate consists only of a question to the student, otherwise nullptr.
    virtual const Question* question() const { return nullptr; }
    /// Returns all questions, including those of nested predicates.
    virtual std::vector<const Question*> questions() const;
    /// Returns the filter for the lint findings to list below the check, or nullptr if the predicate does not use the
    /// linter.
    virtual const LintFilter* lintFilter() const { return nullptr; }
    /// Returns the drill that the lab has to run for this predicate, or nullptr if it needs none.
    virtual const DrillWish* requiredDrill() const { return nullptr; }
};

using PredicatePtr = std::shared_ptr<const Predicate>;

} // namespace halab::lab
