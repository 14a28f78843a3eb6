// The predicate `drill: passed`: true if the latest drill (started by the action `drill`) had no findings for the
// current files and flags. It reads only the trace, so a recording can be evaluated without running the drill again.

#include "base/i18n.h"
#include "drill/failure.h"
#include "drill/promise.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/evidence/evidence.h"
#include "lab/loading/loading.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace {

class DrillPredicate final : public Predicate {
public:
    DrillPredicate(const yaml::Node& node, Reading& reading)
    {
        if (node.scalar != "passed")
            reading.complain(node, "write “drill: passed”; the action “drill” says what is tried");
    }

    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto& events = evidence.events();
        const auto latestEvent = [&](const char* name, EventId since) {
            const auto& ofKind = events.of(name);
            return ofKind.empty() || ofKind.back().id < since ? nullptr : &ofKind.back();
        };
        const auto* started = latestEvent(kind::drillStarted, scope.since);
        if (!started)
            return PredicateResult::unknown();
        if (latestEvent(kind::configChanged, started->id) || latestEvent(kind::flagsChanged, started->id))
            return PredicateResult::never(I18n::tr("You changed a file or a flag during the drill. Run it again."));
        if (const auto* ended = latestEvent(kind::drillEnded, started->id))
            return ended->field("findings") ? PredicateResult::never(ended->fieldText("findings"))
                                            : PredicateResult::yes(ended->at);
        auto out = PredicateResult::unknown();
        out.message = I18n::tr("The drill is trying the failures on a copy of your cluster.");
        if (const auto* progress = latestEvent(kind::drillProgress, started->id))
            out.progress = progress->fieldNumber("done") / std::max(1.0, progress->fieldNumber("all"));
        return out;
    }
};

} // namespace

void loading::drillAction(const yaml::Node& node, Action& out, Reading& reading)
{
    MapReader fields(node, "“drill”", reading);
    const auto read = [&](const char* key, std::vector<std::string>& names, auto lookUp, const char* examples) {
        const auto* list = fields.required(key);
        fields.strings(key, names);
        for (const auto& name : names)
            if (!lookUp(name))
                reading.complain(
                    *list, "the drill does not know “" + name + "”; it has " + key + " such as " + examples);
    };
    read("failures", out.drill.failures, drill::parseFailureKind, "kill, stop and machine-off");
    read("promises", out.drill.promises, drill::parsePromise, "notified, in-time and once");
    fields.finish();
}

const PredicateKind drillPredicate{"drill", readPredicate<DrillPredicate>};

} // namespace halab::lab
