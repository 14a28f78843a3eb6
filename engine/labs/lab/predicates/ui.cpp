// The predicate `ui: {opened}`: true if the student has opened the named part of the UI.

#include "host/vocabulary.h"
#include "lab/evidence/evidence.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace {

class UiOpenedPredicate final : public Predicate {
public:
    UiOpenedPredicate(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "a “ui” predicate", reading);
        fields.requiredString("opened", m_viewName);
        fields.finish();
    }

    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto viewName = resolveName(m_viewName, evidence);
        const auto opensView = [&](const Event& e) { return e.fieldText("what") == *viewName; };
        const auto* event = viewName ? evidence.events().first(kind::uiOpened, scope.since, opensView) : nullptr;
        return event ? PredicateResult::yes(event->at) : PredicateResult::no();
    }

private:
    std::string m_viewName;
};

} // namespace

const PredicateKind uiPredicate{"ui", readPredicate<UiOpenedPredicate>};

} // namespace halab::lab
