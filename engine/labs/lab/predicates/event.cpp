// The predicate `event: {kind, at, reason, match, …}`: true if the trace has a matching event.

#include "lab/loading/loading.h"
#include "lab/predicates/occurrence_predicate.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace {

class EventPredicate final : public OccurrencePredicate {
public:
    EventPredicate(const yaml::Node& node, Reading& reading) { loading::eventPattern(node, m_pattern, reading); }

    std::vector<std::string> referencedNodes() const override
    {
        return m_pattern.node.empty() ? std::vector<std::string>{} : std::vector{m_pattern.node};
    }

private:
    std::string eventKind() const override { return m_pattern.kind; }
    bool matches(const Event& event, const Evidence& evidence) const override
    {
        return fits(event, m_pattern, evidence);
    }

    EventPattern m_pattern;
};

} // namespace

namespace loading {

void eventPattern(const yaml::Node& outer, EventPattern& out, Reading& reading)
{
    // {event: {kind: …}} and {kind: …} mean the same.
    const auto* inner =
        outer.kind == yaml::Node::Kind::Map && outer.members.size() == 1 ? outer.find("event") : nullptr;
    MapReader fields(inner ? *inner : outer, "an event pattern", reading);
    fields.required("kind");
    fields.eventKind("kind", out.kind);
    fields.string("at", out.node);
    fields.string("reason", out.reason);
    for (const auto* name : {"from", "to", "by", "node_kind", "status", "receiver", "outcome"}) {
        std::string value;
        if (fields.string(name, value))
            out.fields[name] = value;
    }
    fields.stringMap("match", out.fields);
    fields.finish();
}

} // namespace loading

const PredicateKind eventPredicate{"event", readPredicate<EventPredicate>};

} // namespace halab::lab
