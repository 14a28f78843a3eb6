#pragma once

// Base class of predicates that match trace events of one kind, so that their occurrences can be counted.

#include "exercise/predicate.h"
#include "lab/evidence/evidence.h"

namespace halab::lab {

class OccurrencePredicate : public Predicate {
public:
    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const final;
    const OccurrencePredicate* asOccurrence() const final { return this; }
    bool isObservable(const Evidence& evidence) const final { return evidence.tells(eventKind()); }

    /// Returns all matching events in `scope`, in chronological order.
    std::vector<const Event*> matchingEvents(const EvidenceScope& scope, const Evidence& evidence) const;

protected:
    virtual std::string eventKind() const = 0; ///< Returns the kind of event to match, from host/vocabulary.h.
    virtual bool matches(const Event& event, const Evidence& evidence) const = 0;
};

} // namespace halab::lab
