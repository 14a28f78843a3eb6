// The predicate `newest: {kind, at, match, is, not_followed_by}`: true if the run's latest matching event has the
// fields in `is`, and no event of kind `not_followed_by` came after it. Use it for state that lasts until the next
// event, such as that of a StatefulSet.

#include "lab/evidence/evidence.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace {

class NewestEventPredicate final : public Predicate {
public:
    NewestEventPredicate(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "a “newest” predicate", reading);
        fields.required("kind");
        fields.eventKind("kind", m_selectorPattern.kind);
        fields.string("at", m_selectorPattern.node);
        fields.stringMap("match", m_selectorPattern.fields);
        m_expectedPattern.kind = m_selectorPattern.kind;
        fields.stringMap("is", m_expectedPattern.fields);
        fields.eventKind("not_followed_by", m_supersedingKind);
        fields.finish();
    }

    std::vector<std::string> referencedNodes() const override
    {
        return m_selectorPattern.node.empty() ? std::vector<std::string>{} : std::vector{m_selectorPattern.node};
    }

    PredicateResult evaluate(const EvidenceScope& /*scope*/, Evidence& evidence) const override
    {
        const auto* event = evidence.events().last(m_selectorPattern.kind,
            [&](const Event& candidate) { return fits(candidate, m_selectorPattern, evidence); });
        const auto& superseding = evidence.events().of(m_supersedingKind);
        const bool isCurrent = event != nullptr && (superseding.empty() || superseding.back().id < event->id);
        if (!isCurrent || !fits(*event, m_expectedPattern, evidence))
            return PredicateResult::no();
        return PredicateResult::yes(evidence.now());
    }

private:
    EventPattern m_selectorPattern, m_expectedPattern;
    std::string m_supersedingKind;
};

} // namespace

const PredicateKind newestPredicate{"newest", readPredicate<NewestEventPredicate>};

} // namespace halab::lab
