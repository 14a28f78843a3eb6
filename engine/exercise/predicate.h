#pragma once

// What an exercise can ask of a lab: what happened in it, and how things are. Each kind is a file in this folder, with
// its word in lab.yaml, its fields, what it needs, how it is judged and when it has to come true; table.cpp has them
// all.

#include "base/time.h"
#include "host/trace.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

class Evidence;
class Occurrence;
struct Intervals;
struct LintWish;
struct Question;

enum class Truth { Unknown, False, True };

struct Finding {
    Truth truth = Truth::Unknown;
    Time at = zeroTime; ///< when it became true, as far as the trace tells; else when it was seen
    std::map<std::string, std::string> facts; ///< for {{texts}}: from, count …
    // Of something that takes a while and then has a result. Only a check without a clock goes by these.
    std::string words = {}; ///< what it has to say itself
    double progress = 0; ///< 0–1
    bool isFinal = false; ///< it is false, and waiting does not change that

    static Finding unknown() { return {}; }
    static Finding no() { return {.truth = Truth::False, .facts = {}}; }
    static Finding never(const std::string& why)
    {
        return {.truth = Truth::False, .facts = {}, .words = why, .isFinal = true};
    }
    static Finding yes(Time at) { return {.truth = Truth::True, .at = at, .facts = {}}; }
};

/// From where on the evidence counts.
struct Scope {
    EventId since = 0; ///< events from this one on
    Time notBefore = zeroTime; ///< answers that were asked for then or later
};

/// What starts a step's clock, as far as times can be told from it.
enum class Moment {
    TargetEnds, ///< something that is scraped
    TargetStarts,
    MemberStops, ///< one of two Alertmanagers, with a goodbye
    MemberDies, ///< and without one: the other does not know yet when it is to tell
};

/// Between when and when something comes true.
struct Span {
    Duration from{}, to{};
};

class Predicate {
public:
    Predicate() = default;
    virtual ~Predicate() = default;
    Predicate(const Predicate&) = delete;
    Predicate& operator=(const Predicate&) = delete;

    /// How things are now. For occurrences: whether one happened in the scope.
    virtual Finding judge(const Scope& scope, Evidence& evidence) const = 0;

    /// Whether the nodes of this run say what it asks for, true or not.
    virtual bool canBeTold(const Evidence& /*evidence*/) const { return true; }

    /// The names of nodes in it, and the words that stand for some.
    virtual std::vector<std::string> names() const { return {}; }
    /// Those of them without whose answer or message it cannot come true.
    virtual std::vector<std::string> needs() const { return {}; }
    /// Those without which it stays untrue whatever happens. So where it never comes true, that proves nothing.
    virtual std::vector<std::string> silentWithout() const { return needs(); }
    /// Those that have to run where it holds for a whole exercise. In a step, to start them may be what is asked for.
    virtual std::vector<std::string> wantsUp() const { return needs(); }
    /// Whether it waits for what a Prometheus has scraped.
    virtual bool needsScrape() const { return false; }
    /// When it comes true after that moment; nothing where the theory does not know.
    virtual std::optional<Span> expected(Moment moment, const Intervals& intervals) const;

    /// Itself, if it asks for things that happen and can be counted, not for how things are.
    virtual const Occurrence* occurrence() const { return nullptr; }
    /// What it asks the student, if that is all it does.
    virtual const Question* question() const { return nullptr; }
    /// The same, with what its parts ask.
    virtual std::vector<const Question*> questions() const;
    /// What it wants to hear from the linter, if it asks that; what is found then stands below the check.
    virtual const LintWish* lintWish() const { return nullptr; }
};

using PredicatePtr = std::shared_ptr<const Predicate>;

} // namespace halab::lab
