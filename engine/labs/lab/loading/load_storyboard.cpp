// Parses and validates the key `demo.scenes` of lab.yaml.

#include "cluster/nodes/kinds.h"
#include "exercise/question.h"
#include "lab/loading/loading.h"

#include <algorithm>

namespace halab::lab::loading {

namespace {

template <class Value>
std::optional<Value> readNamedValue(MapReader& fields, const char* key, const std::map<std::string, Value>& values)
{
    std::vector<std::string> names;
    names.reserve(values.size());
    for (const auto& [name, value] : values)
        names.push_back(name);
    std::string name;
    fields.choice(key, name, names);
    return values.contains(name) ? std::optional(values.at(name)) : std::nullopt;
}

void allowOneSceneKey(MapReader& fields, std::initializer_list<const char*> keys, Reading& reading)
{
    std::string first;
    for (const auto* key : keys) {
        const auto* node = fields.optional(key);
        if (node && !first.empty())
            reading.complain(*node, "a scene can have “" + first + "” or “" + key + "”, not both");
        else if (node)
            first = key;
    }
}

SceneTrigger readSceneTrigger(MapReader& fields, Reading& reading)
{
    using Kind = SceneTrigger::Kind;
    allowOneSceneKey(fields, {"before", "on", "check", "ask", "answer", "at"}, reading);
    SceneTrigger out;
    out.kind = readNamedValue<Kind>(fields, "at", {{"end", Kind::End}, {"moment", Kind::Moment}}).value_or(out.kind);
    const std::map<std::string, Kind> kindsWithId{
        {"before", Kind::Action}, {"check", Kind::Check}, {"ask", Kind::Question}, {"answer", Kind::Answer}};
    for (const auto& [key, kind] : kindsWithId)
        if (fields.string(key, out.id))
            out.kind = kind;
    if (const auto* on = fields.optional("on")) {
        out.kind = Kind::Event;
        eventPattern(*on, out.event, reading);
    }
    if (fields.duration("after", out.delay))
        fields.required("on");
    return out;
}

SceneFocus readSceneFocus(MapReader& fields, Reading& reading)
{
    using enum CardTopic;
    SceneFocus out;
    fields.strings("point", out.pointedParts);
    if (fields.strings("link", out.pointedLink) && out.pointedLink.size() != 2)
        reading.complain(*fields.optional("link"), "“link” must name two nodes");
    fields.strings("rows", out.rows);
    fields.strings("alerts", out.alerts);
    if (Duration range{}; fields.duration("range", range))
        out.range = std::chrono::ceil<std::chrono::milliseconds>(range);
    if (out.range > StepChart::queryRange)
        reading.complain(*fields.optional("range"), "“range” can be at most 1h");
    out.cardTopic =
        readNamedValue<CardTopic>(fields, "cards", {{"alerts", Alerts}, {"silences", Silences}, {"members", Members}})
            .value_or(out.alerts.empty() ? LatestChange : Alerts);
    return out;
}

void readSceneContent(MapReader& fields, SceneScript& out, Reading& reading)
{
    allowOneSceneKey(fields, {"show", "headline", "chart", "file"}, reading);
    out.subject = readSceneSubject(fields).value_or(SceneSubject::Picture);
    if (fields.text("headline", out.headline))
        out.subject = SceneSubject::Title;
    if (const auto* chart = fields.optional("chart")) {
        out.subject = SceneSubject::Chart;
        out.chart = readChart(*chart, reading);
    }
    if (const auto* node = fields.optional("file")) {
        out.subject = SceneSubject::File;
        MapReader file(*node, "the “file” of a scene", reading);
        file.strings("at", out.file.nodes);
        file.string("name", out.file.name);
        file.strings("lines", out.file.lines);
        file.finish();
    }
}

/// Returns why `trigger` cannot happen in `step`, or an empty string. `step` is nullptr for the opening.
std::string findTriggerProblem(const SceneTrigger& trigger, const Step* step)
{
    using Kind = SceneTrigger::Kind;
    if (!step)
        return trigger.kind == Kind::Previous ? "" : "this scene has a moment, so it belongs to the “demo” of a step";
    const auto hasAction = [&](const auto& list) { return std::ranges::contains(list, trigger.id, &Action::keyword); };
    const auto asks = [&](const Check& check) {
        return std::ranges::contains(check.predicate->questions(), trigger.id, &Question::id);
    };
    if (trigger.kind == Kind::Action && !hasAction(step->solve) && !hasAction(step->play))
        return "the solution of this step has no action “" + trigger.id + "”";
    if (trigger.kind == Kind::Check && !std::ranges::contains(step->checks, trigger.id, &Check::id))
        return "this step has no check “" + trigger.id + "”";
    if ((trigger.kind == Kind::Question || trigger.kind == Kind::Answer) && std::ranges::none_of(step->checks, asks))
        return "this step has no question “" + trigger.id + "”";
    return trigger.kind == Kind::Answer && step->kind.isPrediction ? "a prediction has no answer until a later step"
                                                                   : "";
}

/// Returns which node or file of `scene` the lab does not have, or an empty string.
std::string findSceneNameProblem(const SceneScript& scene, const Exercise& exercise)
{
    auto pointed = scene.focus.pointedParts;
    std::erase_if(
        pointed, [&](const auto& name) { return exercise.site.machine(name) || exercise.site.has(true, name); });
    for (const auto& names :
        {pointed, scene.focus.pointedLink, scene.focus.rows, scene.file.nodes, std::vector{scene.trigger.event.node}})
        for (const auto& name : names)
            if (!name.empty() && !name.starts_with("{{") && !isRole(name) && !exercise.node(name))
                return "there is no node “" + name + "”";
    const auto* queried = exercise.node(scene.chart.node);
    if (scene.subject == SceneSubject::Chart && (!queried || !kindOf(queried->kind).answersQueries))
        return "a chart must be “at” a Prometheus or a store, and “" + scene.chart.node + "” is neither";
    const auto& name = scene.file.name;
    const auto hasFile = [&](const NodeSpec& node) {
        return std::ranges::any_of(node.files, [&](const auto& file) { return file.first.ends_with(name); });
    };
    const bool exists = name.empty() || name == FileSelection::flags || std::ranges::any_of(exercise.nodes, hasFile);
    return exists ? "" : "no node has a file “" + name + "”";
}

} // namespace

std::optional<SceneSubject> readSceneSubject(MapReader& fields)
{
    using enum SceneSubject;
    return readNamedValue<SceneSubject>(fields, "show",
        {{"picture", Picture}, {"story", Story}, {"samples", Samples}, {"pods", Pods}, {"trials", Trials}});
}

Storyboard readStoryboard(const yaml::Node& list, Reading& reading)
{
    constexpr std::size_t scenesMax = 20;
    Storyboard out;
    if (list.kind != yaml::Node::Kind::Sequence || list.items.size() > scenesMax) {
        reading.complain(list, "“scenes” must be a list of at most " + std::to_string(scenesMax) + " scenes");
        return out;
    }
    for (const auto& item : list.items) {
        MapReader fields(item, "a scene", reading);
        auto& scene = out.emplace_back();
        if (fields.requiredString("id", scene.id) && std::ranges::count(out, scene.id, &SceneScript::id) > 1)
            reading.complain(item, "two scenes are called “" + scene.id + "”");
        scene.trigger = readSceneTrigger(fields, reading);
        if (scene.trigger.kind != SceneTrigger::Kind::Question)
            fields.required("say");
        fields.text("lead", scene.lead);
        fields.text("say", scene.caption);
        fields.text("notes", scene.notes);
        readSceneContent(fields, scene, reading);
        scene.focus = readSceneFocus(fields, reading);
        fields.finish();
    }
    return out;
}

void validateStoryboards(const yaml::Node& root, const Exercise& exercise, Reading& reading)
{
    const auto validate = [&](const Storyboard& scenes, const Step* step, const yaml::Node& owner) {
        for (const auto& scene : scenes) {
            const auto* demo = owner.find("demo");
            const auto* list = demo ? demo->find("scenes") : nullptr;
            for (const auto& problem : {findTriggerProblem(scene.trigger, step), findSceneNameProblem(scene, exercise)})
                if (!problem.empty())
                    reading.complain(list ? byId(*list, scene.id) : owner, problem);
        }
    };
    validate(exercise.demo.opening, nullptr, root);
    for (const auto& step : exercise.steps)
        if (step.storyboard)
            validate(*step.storyboard, &step, byId(*root.find("steps"), step.id));
}

} // namespace halab::lab::loading
