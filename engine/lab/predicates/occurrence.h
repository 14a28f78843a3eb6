#pragma once

// What happens, and can be counted: events of one kind that fit.

#include "exercise/predicate.h"
#include "lab/evidence/evidence.h"

namespace halab::lab {

class Occurrence : public Predicate {
public:
    Finding judge(const Scope& scope, Evidence& evidence) const final;
    const Occurrence* occurrence() const final { return this; }
    bool canBeTold(const Evidence& evidence) const final { return evidence.tells(eventKind()); }

    /// Every event in the scope that is one, in order of time.
    std::vector<const Event*> all(const Scope& scope, const Evidence& evidence) const;

protected:
    virtual std::string eventKind() const = 0; ///< a word of host/vocabulary.h
    virtual bool isOne(const Event& event, const Evidence& evidence) const = 0;
};

} // namespace halab::lab
