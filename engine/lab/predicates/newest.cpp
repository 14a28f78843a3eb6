// The predicate `newest: {kind, at, match, is, not_followed_by}`: true if the run's latest matching event has the
// fields in `is`, and no event of kind `not_followed_by` came after it. Use it for state that lasts until the next
// event, such as that of a StatefulSet.

#include "lab/evidence/evidence.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace newest_predicate_detail {

class Newest final : public Predicate {
public:
    Newest(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "a “newest” predicate", reading);
        fields.required("kind");
        fields.string("kind", m_which.kind);
        fields.string("at", m_which.at);
        fields.stringMap("match", m_which.fields);
        m_wanted.kind = m_which.kind;
        fields.stringMap("is", m_wanted.fields);
        fields.string("not_followed_by", m_ending);
        fields.finish();
    }

    std::vector<std::string> names() const override
    {
        return m_which.at.empty() ? std::vector<std::string>{} : std::vector{m_which.at};
    }

    Finding judge(const Scope& /*scope*/, Evidence& evidence) const override
    {
        const auto* event =
            evidence.events().last(m_which.kind, [&](const Event& one) { return fits(one, m_which, evidence); });
        const auto& endings = evidence.events().of(m_ending);
        const bool stands = event != nullptr && (endings.empty() || endings.back().id < event->id);
        return stands && fits(*event, m_wanted, evidence) ? Finding::yes(evidence.now()) : Finding::no();
    }

private:
    EventPattern m_which, m_wanted;
    std::string m_ending;
};

} // namespace newest_predicate_detail

const PredicateKind newestPredicate{"newest", readPredicate<newest_predicate_detail::Newest>};

} // namespace halab::lab
