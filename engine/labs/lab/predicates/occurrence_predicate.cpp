#include "lab/predicates/occurrence_predicate.h"

#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

std::vector<const Event*> OccurrencePredicate::matchingEvents(
    const EvidenceScope& scope, const Evidence& evidence) const
{
    std::vector<const Event*> out;
    const auto& events = evidence.events().of(eventKind());
    for (auto it = std::ranges::lower_bound(events, scope.since, {}, &Event::id); it != events.end(); ++it) {
        if (matches(*it, evidence))
            out.push_back(&*it);
    }
    return out;
}

PredicateResult OccurrencePredicate::evaluate(const EvidenceScope& scope, Evidence& evidence) const
{
    const auto events = matchingEvents(scope, evidence);
    if (events.empty())
        return PredicateResult::no();
    const auto& first = *events.front();
    auto out = PredicateResult::yes(first.at);
    out.templateValues["from"] = first.kind == kind::decision ? first.node : field::from(first);
    return out;
}

} // namespace halab::lab
