// The predicate `drill`: true if the latest drill had no findings for the current files and flags. With `drill:
// passed`, the action `drill` starts the drill. With a map, the Autopilot does. The predicate reads only the trace, so
// a recording can be evaluated without running the drill again.

#include "lab/predicates/drill.h"

#include "base/i18n.h"
#include "drill/failure.h"
#include "drill/promise.h"
#include "exercise/scripted_trial.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/evidence/evidence.h"
#include "lab/evidence/node_availability.h"
#include "lab/loading/loading.h"
#include "lab/predicates/in_use.h"
#include "lab/predicates/notification.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace {

PagerPromises readPagerPromises(const yaml::Node& node, Reading& reading)
{
    PagerPromises out;
    MapReader fields(node, "“outages”", reading);
    for (const auto& [key, value] : {std::pair{"paged_within", &out.pagedWithin}, {"quiet_for", &out.quietFor},
             {"resolved_within", &out.resolvedWithin}})
        if (fields.required(key) != nullptr && fields.duration(key, *value) && *value > std::chrono::hours{4})
            reading.complain(node, "“" + std::string(key) + "” can be at most 4h");
    fields.finish();
    return out;
}

std::shared_ptr<const ScriptedTrial> readScriptedTrial(const yaml::Node& node, Reading& reading)
{
    auto out = std::make_shared<ScriptedTrial>();
    Step& step = out->step;
    step.id = "trial";
    step.kind = stepKindNamed("do");
    MapReader fields(node, "an entry of “trials”", reading);
    fields.requiredText("title", step.title);
    fields.duration("replay", out->walReplay);
    fields.strings("without", out->omitted);
    fields.stringMap("clones", out->clones);
    if (const auto* clones = node.find("clones")) {
        constexpr std::size_t clonesMax = 10;
        if (out->clones.size() > clonesMax)
            reading.complain(*clones, "an entry of “trials” can have at most " + std::to_string(clonesMax) + " clones");
        for (const auto& clone : clones->members)
            loading::validateNodeName(clone.key.scalar, clone.key, reading);
    }
    if (const auto* promises = fields.optional("outages"))
        out->outages = readPagerPromises(*promises, reading);
    else if (const auto* list = fields.required("do"))
        loading::actions(*list, step.solve, reading);
    if (const auto* anchor = fields.required("anchor"))
        loading::eventPattern(*anchor, step.anchor.emplace(), reading);
    if (const auto* list = fields.required("checks"))
        loading::checks(*list, "a check", step.checks, reading);
    fields.finish();
    const auto* selection = step.checks.empty() ? nullptr : step.checks.front().predicate.get();
    if (out->outages && reading.complaints.empty() &&
        (step.anchor->node.empty() || dynamic_cast<const NotificationPredicate*>(selection) == nullptr))
        reading.complain(node,
            "an entry of “trials” with “outages” needs “at” in its anchor, and “notification” in its first check");
    const auto needsGuide = [](const Action& action) {
        using enum Action::Kind;
        return action.kind == Drill || action.kind == Play || action.kind == Answer || action.kind == UiOpen ||
            action.kind == RunUntil;
    };
    const auto needsDrill = [](const Check& check) { return check.predicate && check.predicate->requiredDrill(); };
    if (std::ranges::any_of(step.solve, needsGuide) || std::ranges::any_of(step.checks, needsDrill))
        reading.complain(
            node, "an entry of “trials” cannot contain “drill”, “play”, “answer”, “ui.open” or “run_until”");
    return out;
}

void readDrillTrials(const yaml::Node& list, DrillWish& out, Reading& reading)
{
    using enum drill::DrillFailure::Kind;
    constexpr std::size_t trialsMax = 50;
    if (list.items.empty() || list.items.size() > trialsMax)
        return reading.complain(list, "“trials” must be a list of 1 to " + std::to_string(trialsMax) + " failures");
    for (const auto& item : list.items) {
        if (item.find("do") || item.find("title")) {
            out.scriptedTrials.push_back(readScriptedTrial(item, reading));
            continue;
        }
        auto& [keyword, targets] = out.trials.emplace_back();
        keyword = item.members.size() == 1 ? item.members.front().key.scalar : std::string();
        MapReader(item, "an entry of “trials”", reading).strings(keyword, targets);
        const auto failure = drill::parseFailureKind(keyword);
        const bool isNodeFailure = failure == Kill || failure == Stop || failure == Pause || failure == Restart;
        if (!(isNodeFailure && targets.size() == 1) && !((isNodeFailure || failure == Cut) && targets.size() == 2))
            reading.complain(item,
                "an entry of “trials” is kill, stop, pause or restart with one or two nodes, or cut with two nodes");
    }
}

class DrillPredicate final : public Predicate {
public:
    DrillPredicate(const yaml::Node& node, Reading& reading)
    {
        if (node.kind == yaml::Node::Kind::Map) {
            Action action;
            loading::drillAction(node, action, reading);
            m_request = std::move(action.drill);
            m_request->startsAllNodes = true;
        } else if (node.scalar != "passed") {
            reading.complain(node, "write “drill: passed” after the action “drill”, or “drill: {failures, promises}”");
        }
    }

    const DrillWish* requiredDrill() const override { return m_request ? &*m_request : nullptr; }

    std::vector<std::string> referencedNodes() const override
    {
        if (!m_request)
            return {};
        auto out = m_request->omittedNodes;
        for (const auto& trial : m_request->trials)
            out.append_range(trial.targets);
        return out;
    }

    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto& events = evidence.events();
        const auto latestEvent = [&](const char* name, EventId since) {
            const auto& ofKind = events.of(name);
            return ofKind.empty() || ofKind.back().id < since ? nullptr : &ofKind.back();
        };
        auto out = PredicateResult::unknown();
        const auto* started = findCurrentDrill(scope.since, evidence);
        if (!started && m_request)
            out.message = describeUnloadedChange(evidence);
        else if (!started && latestEvent(kind::drillStarted, scope.since))
            return PredicateResult::never(I18n::tr("You changed a file or a flag during the drill. Run it again."));
        if (!started)
            return out;
        if (const auto* ended = latestEvent(kind::drillEnded, started->id))
            return ended->field("findings") ? PredicateResult::never(ended->fieldText("findings"))
                                            : PredicateResult::yes(ended->at);
        out.message = I18n::tr("The drill is trying the failures on a copy of your cluster.");
        if (const auto* progress = latestEvent(kind::drillProgress, started->id))
            out.progress = progress->fieldNumber("done") / std::max(1.0, progress->fieldNumber("all"));
        return out;
    }

private:
    std::optional<DrillWish> m_request;
};

} // namespace

const Event* findCurrentDrill(EventId since, const Evidence& evidence)
{
    for (const auto* change : {kind::configChanged, kind::flagsChanged})
        if (const auto& changes = evidence.events().of(change); !changes.empty())
            since = std::max(since, changes.back().id);
    const auto& starts = evidence.events().of(kind::drillStarted);
    return starts.empty() || starts.back().id < since ? nullptr : &starts.back();
}

std::string describeUnloadedChange(const Evidence& evidence)
{
    for (const auto& node : evidence.exercise().nodes) {
        if (isNodeUnavailable(evidence.state(node.name)))
            continue; // it loads everything when it starts
        if (!hasReadFlags(node.name, evidence))
            return formatText(I18n::tr("%1 still runs with its old flags. Restart it."), {node.name});
        if (!hasReadFile(node.name, {}, evidence))
            return formatText(I18n::tr("%1 has not loaded its changed file. Reload it."), {node.name});
    }
    return {};
}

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
    fields.strings("without", out.drill.omittedNodes);
    if (const auto* trials = fields.optional("trials"))
        readDrillTrials(*trials, out.drill, reading);
    else
        read("failures", out.drill.failures, drill::parseFailureKind, "kill, stop and machine-off");
    if (out.drill.scriptedTrials.empty() || !out.drill.trials.empty())
        read("promises", out.drill.promises, drill::parsePromise, "notified, in-time and once");
    fields.finish();
}

const PredicateKind drillPredicate{"drill", readPredicate<DrillPredicate>};

} // namespace halab::lab
