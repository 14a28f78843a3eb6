#include "lab/live/silence_preview.h"

#include "alertmanager/config/matcher_parser.h"
#include "host/vocabulary.h"
#include "lab/checks/judge.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// The poller asks within two ticks of the session, and the checks see the response in the third.
constexpr auto silenceCheckDelayMax = std::chrono::milliseconds{300};

json::Value silenceFromEvent(const Event& created)
{
    json::Writer out;
    out.beginObject().field("id", field::id(created)).key("matchers").beginArray();
    const auto matchers = alertmanager::parseMatchers(field::matchers(created));
    for (const auto& matcher : matchers.value_or(std::vector<model::Matcher>())) {
        out.beginObject().field("name", matcher.name()).field("value", matcher.value());
        out.field("isRegex", matcher.isRegex()).field("isEqual", matcher.isEqual()).endObject();
    }
    out.endArray().key("status").beginObject().field("state", field::state(created)).endObject().endObject();
    return json::parse(out.text()).value_or(json::Value());
}

} // namespace

const Event* findSilenceBeforePause(EventId pauseEvent, const Evidence& evidence)
{
    const auto& creations = evidence.events().of(kind::silenceCreated);
    if (creations.empty())
        return nullptr;
    const auto& last = creations.back();
    return last.id <= pauseEvent && evidence.now() - last.at < silenceCheckDelayMax ? &last : nullptr;
}

ApiResponse addSilenceToResponse(const ApiResponse* polled, const Event& created)
{
    const auto* known = polled ? polled->json.array() : nullptr;
    auto silences = known ? *known : json::Value::Array();
    const auto isCreated = [&](const json::Value& silence) { return silence["id"].text() == field::id(created); };
    if (std::ranges::none_of(silences, isCreated))
        silences.push_back(silenceFromEvent(created));
    return {.requestedAt = created.at, .status = 200, .json = json::Value(std::move(silences)), .text = {}};
}

void showSilenceCount(Snapshot& snapshot, const std::string& node, const ApiResponse& silences)
{
    const auto isActive = [](const json::Value& silence) { return silence["status"]["state"].text() == "active"; };
    const auto view = std::ranges::find(snapshot.nodes, node, &NodeView::name);
    if (const auto* list = silences.json.array(); list && view != snapshot.nodes.end())
        view->silencesActive = int(std::ranges::count_if(*list, isActive));
}

void showChecksPassedBy(const Event& created, const Step& step, Evidence& evidence, StepView& view)
{
    if (!step.anchor || !fits(created, *step.anchor, evidence))
        return;
    for (const auto& check : step.checks) {
        const auto shown = std::ranges::find(view.checks, check.id, &CheckView::id);
        if (shown == view.checks.end() || shown->verdict == ExerciseVerdict::Pass ||
            check.temporal.kind != Temporal::Kind::Eventually)
            continue;
        const auto isOtherNode = [&](const std::string& node) { return node != created.node; };
        if (std::ranges::any_of(check.predicate->referencedNodes(), isOtherNode))
            continue; // the picture still shows the silence on its way
        const auto result = check.predicate->evaluate({.since = created.id, .notBefore = created.at}, evidence);
        if (result.truth != Truth::True)
            continue;
        shown->verdict = ExerciseVerdict::Pass;
        shown->text = fillText(check.pass, result.templateValues, evidence);
        shown->elapsed = {};
        shown->running = shown->reportsMistake = false;
    }
}

} // namespace halab::lab
