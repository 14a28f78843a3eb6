// The predicate `ui: {opened}`: true if the student has opened the named part of the UI.

#include "host/vocabulary.h"
#include "lab/evidence/evidence.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace ui_predicate_detail {

class Opened final : public Predicate {
public:
    Opened(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "a “ui” predicate", reading);
        fields.required("opened");
        fields.string("opened", m_what);
        fields.finish();
    }

    Finding judge(const Scope& scope, Evidence& evidence) const override
    {
        const auto what = resolveName(m_what, evidence);
        const auto isIt = [&](const Event& e) { return e.fieldText("what") == *what; };
        const auto* event = what ? evidence.events().first(kind::uiOpened, scope.since, isIt) : nullptr;
        return event ? Finding::yes(event->at) : Finding::no();
    }

private:
    std::string m_what;
};

} // namespace ui_predicate_detail

const PredicateKind uiPredicate{"ui", readPredicate<ui_predicate_detail::Opened>};

} // namespace halab::lab
