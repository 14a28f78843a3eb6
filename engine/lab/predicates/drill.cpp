// The predicate `drill: passed`: true if the latest drill (started by the action `drill`) had no findings for the
// current files and flags. It reads only the trace, so a recording can be evaluated without running the drill again.

#include "base/words.h"
#include "drill/failure.h"
#include "drill/promise.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/evidence/evidence.h"
#include "lab/loading/loading.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace drill_predicate_detail {

class Drilled final : public Predicate {
public:
    Drilled(const yaml::Node& node, Reading& reading)
    {
        if (node.scalar != "passed")
            reading.complain(node, "write “drill: passed”; the action “drill” says what is tried");
    }

    Finding judge(const Scope& scope, Evidence& evidence) const override
    {
        const auto& events = evidence.events();
        const auto newest = [&](const char* name, EventId since) {
            const auto& all = events.of(name);
            return all.empty() || all.back().id < since ? nullptr : &all.back();
        };
        const auto* begun = newest(kind::drillStarted, scope.since);
        if (!begun)
            return Finding::unknown();
        if (newest(kind::configChanged, begun->id) || newest(kind::flagsChanged, begun->id))
            return Finding::never(Words::tr("You changed a file or a flag during the drill. Run it again."));
        if (const auto* ended = newest(kind::drillEnded, begun->id))
            return ended->field("findings") ? Finding::never(ended->fieldText("findings")) : Finding::yes(ended->at);
        auto out = Finding::unknown();
        out.words = Words::tr("The drill is trying the failures on a copy of your cluster.");
        if (const auto* news = newest(kind::drillProgress, begun->id))
            out.progress = news->fieldNumber("done") / std::max(1.0, news->fieldNumber("all"));
        return out;
    }
};

} // namespace drill_predicate_detail

void loading::drillAction(const yaml::Node& node, Action& out, Reading& reading)
{
    MapReader fields(node, "“drill”", reading);
    const auto read = [&](const char* key, std::vector<std::string>& words, auto named, const char* examples) {
        const auto* list = fields.required(key);
        fields.strings(key, words);
        for (const auto& word : words)
            if (!named(word))
                reading.complain(
                    *list, "the drill does not know “" + word + "”; it has " + key + " such as " + examples);
    };
    read("failures", out.drill.failures, drill::failureKindNamed, "kill, stop and machine-off");
    read("promises", out.drill.promises, drill::promiseNamed, "notified, in-time and once");
    fields.finish();
}

const PredicateKind drillPredicate{"drill", readPredicate<drill_predicate_detail::Drilled>};

} // namespace halab::lab
